module github.com/raftdiag/raftdiag/internal/dev/integration

go 1.27.0
