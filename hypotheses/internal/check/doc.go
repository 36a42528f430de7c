// Package check holds what all judges share.
package check
