package raftdiagtest

// Timeout simulates the timer that fires shortly before go test's deadline.
func (r *Recorder) Timeout() { r.timeout() }
