// Package catalogue names everything that a report can name: failure points, causes,
// impossible states and notes, each with its documentation.
package catalogue
