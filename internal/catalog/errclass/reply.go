package errclass

import (
	"strings"
	"sync"

	"github.com/raftdiag/raftdiag/model"
)

// ErrorReplies has the words of the send errors that the peer itself has returned.
type ErrorReplies struct {
	OfHandler []string `yaml:"of_handler"`
	Other     []string `yaml:"other"`

	OfTransport []string `yaml:"of_transport"` // rule out that an unknown error is the peer's
}

var loadErrorReplies = sync.OnceValue(func() *matcher { return newMatcher(Table.ErrorReplies.OfHandler, Table.ErrorReplies.Other) })

// IsErrorReply reports whether the error of a send is the peer's reply, which proves that the peer is reachable.
func IsErrorReply(text string) bool { return loadErrorReplies().find(text) >= 0 }

// IsHandlerError reports whether such a reply says that the peer's handler has failed.
func IsHandlerError(text string) bool { return loadErrorReplies().find(text) == 0 }

var loadTransportWords = sync.OnceValue(func() *matcher { return newMatcher(Table.ErrorReplies.OfTransport) })

// MayBeOfHandler reports whether the error of a send has nothing of a transport's, such as "position is past the end of the log". An RPC
// library passes on the error of the peer's handler like that. It proves nothing unless the peer logs the request.
func MayBeOfHandler(text string) bool {
	const leastWords = 3 // the name of an exception does not say who raised it

	isClassified := Of(text).InTransport != "" || Trouble(text) == model.TimedOut
	hasTransportWord := IsAboutNetwork(text) || loadTransportWords().find(text) >= 0
	hasReason := len(strings.Fields(text)) >= leastWords && !strings.HasSuffix(strings.TrimSpace(text), ":") // or that is on the next line
	return hasReason && !isClassified && !hasTransportWord
}
