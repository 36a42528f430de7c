// Package rustbugs tests raftdiag on fresh runs of raftrscounter and openraftcounter, with and without their bugs.
// The tests need cargo and protoc, and use 127.0.0.1 only. Most of their time is spent waiting, so run many at once:
//
//	go test -tags cargo -parallel 16 ./rustbugs
//
// RAFTDIAG names a prebuilt binary. With -artifacts, the log of each run is kept.
package rustbugs
