module github.com/raftdiag/raftdiag/integration

go 1.26.0
