// Package fromlogs has the tests of the judges that start from log files.
//
// They need the whole pipeline. Inside a judge's package, they would make go test compile that pipeline again for each judge.
package fromlogs
