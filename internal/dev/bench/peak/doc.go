// Package peak reports the peak memory use of a process that has exited.
package peak
