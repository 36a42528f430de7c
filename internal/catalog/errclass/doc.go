// Package errclass classifies the text of an error by systems/common/errors.yaml, which
// go generate ./systems compiles into Table. It is the only classifier: one text has one class.
//
// # Adding a phrase or a class
//
// Edit the file, add a case to errclass_test.go, and run go generate ./systems.
//
// The first class with a matching entry in words wins. Words match whole and in any case, also inside CamelCase and snake_case. They do
// not match in a path, a key or a longer listed phrase. A final * matches any suffix. The other keys of a [Class] are:
//
//	name          the class
//	trouble       the trouble of its events, if that differs from the name
//	label         a few words for lists and diagrams
//	in_transport  in logs with messages, the cause when a send fails with this error
//	in_storage    the same, when a write to Raft's storage fails with it
//	family        the row's cause, says, step and similar keys override those of a condition that takes this family
//	says_of_request  replaces says, unless the error has one of the words of about_connecting
//	says_if_implied  replaces says, if a rule gives the class to a line that has none of its words
//	rank          from 75, the error identifies the fault by itself
//	advice        the first step of a condition that follows this class
//	proves        one line proves that the peer is unreachable
//	majority      the cause to report if the unreachable peers cost the majority
package errclass
