// Package peak measures the peak memory use of a command.
package peak
