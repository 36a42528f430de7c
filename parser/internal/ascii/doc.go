// Package ascii classifies bytes, matches layouts, reads numbers and builds word tables for the stages of
// package parser. Most of its functions do not allocate, and are small enough to be inlined.
package ascii
