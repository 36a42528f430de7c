module github.com/raftdiag/raftdiag/rafttrace

go 1.22
