// Package peak tells the most memory that an ended process had.
package peak
