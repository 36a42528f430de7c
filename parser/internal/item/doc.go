// Package item defines what the parser makes of one line. The packages events, messages, rules
// and guess each fill an [Item]; package parser then attributes the items in the order of their lines.
// A [Context] is the state that those packages share.
package item
