// Package scan has the stateless functions with which several packages read parts of a line:
// key=value pairs (pairs.go), values of events (values.go), lists of voters (config.go), JSON
// without allocation (json.go), and the class of an error (errors.go).
package scan
