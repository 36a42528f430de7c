// Package phrase puts numbers, times and nodes into words for reports.
package phrase
