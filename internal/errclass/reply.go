package errclass

import "sync"

// ErrorReplies has the words of the send errors that the peer itself has returned.
type ErrorReplies struct {
	OfHandler []string `yaml:"of_handler"`
	Other     []string `yaml:"other"`
}

var loadErrorReplies = sync.OnceValue(func() *matcher { return newMatcher(Table.ErrorReplies.OfHandler, Table.ErrorReplies.Other) })

// IsErrorReply reports whether the error of a send is the peer's reply, which proves that the peer is reachable.
func IsErrorReply(text string) bool { return loadErrorReplies().find(text) >= 0 }

// IsHandlerError reports whether such a reply says that the peer's handler has failed.
func IsHandlerError(text string) bool { return loadErrorReplies().find(text) == 0 }
