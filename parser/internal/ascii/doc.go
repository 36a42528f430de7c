// Package ascii classifies bytes, reads numbers and converts between bytes and strings for the
// stages of package parser. Most of its functions do not allocate, and are small enough to be inlined.
package ascii
