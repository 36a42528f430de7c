// Package events reads raftdiag's own events, as the reference cluster and package rafttrace write them
// (docs/event.schema.json).
//
// json.go decodes a JSON line in one pass, predicting its keys from the orders that keys.go has seen. spelling.go reads
// events that another tool re-exported, text.go the key=value form, and flaws.go finds the field that is missing or invalid.
package events
