// Package ascii classifies bytes and reads numbers for the stages of package parser. Its
// functions do not allocate, and most are small enough to be inlined.
package ascii
