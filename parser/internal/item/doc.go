// Package item defines the result of parsing one line. The packages events, messages, rules and guess each fill an [Item];
// package parser then attributes the items in line order. A [Context] is the state that those packages share.
package item
