package stress

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
)

// The code of a request is 0 for a 2xx, and otherwise its status. Without a response, it is the exit code that curl would give.
const (
	curlNoConnection = 7
	curlNoResponse   = 56
)

// curlPartialReply is the exit code of curl for a body that has broken off.
const curlPartialReply = 18

// mostRedirects ends a loop among nodes that take each other for the leader.
const mostRedirects = 10

func (c *clients) newHTTPClient() *http.Client {
	// Without a field for it, a transport uses no proxy.
	transport := &http.Transport{MaxIdleConnsPerHost: 2 * mostFastWriters, DisableCompression: true,
		DialContext: func(ctx context.Context, network, address string) (net.Conn, error) {
			// A dial outlives its request, so it needs a limit of its own.
			ctx, cancel := context.WithTimeout(ctx, c.Timeout)
			defer cancel()
			return c.siteOf(clientNamespace).dial(ctx, network, address)
		}}
	return &http.Client{Transport: transport, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
}

// callHTTP sends a request, and follows its redirects.
func (c *clients) callHTTP(q request, isWrite bool, limit time.Duration) response {
	ctx, cancel := context.WithTimeout(c.ctx, limit)
	defer cancel()

	for redirects := 0; ; redirects++ {
		reply, body, err := c.send(ctx, q, isWrite)
		switch {
		case err != nil && ctx.Err() != nil:
			return response{code: noExit, status: "no response within " + phrase.Duration(limit)}
		case err != nil:
			broken := describeBrokenRequest(err)
			broken.isCut = reply != nil
			return broken
		}

		next, err := reply.Location()
		isFollowed := err == nil && next.Scheme == "http" && followsRedirect(reply.StatusCode, isWrite)
		if !isFollowed || redirects == mostRedirects {
			return describeReply(reply.StatusCode, body)
		}

		q.url = next.String()
		if reply.StatusCode == http.StatusSeeOther {
			q.method, q.body = http.MethodGet, ""
		}
	}
}

// followsRedirect is false for a write unless the status says that it was not handled, and is to be repeated as it is.
func followsRedirect(status int, isWrite bool) bool {
	switch status {
	case http.StatusTemporaryRedirect, http.StatusPermanentRedirect:
		return true
	case http.StatusMovedPermanently, http.StatusFound, http.StatusSeeOther:
		return !isWrite
	}
	return false
}

// send makes one exchange. The body of the reply is closed. If that breaks off, it returns the reply and an error.
func (c *clients) send(ctx context.Context, q request, isWrite bool) (reply *http.Response, body *output, err error) {
	message, err := http.NewRequestWithContext(ctx, q.method, q.url, strings.NewReader(q.body))
	if err != nil {
		return nil, nil, err
	}

	switch {
	case q.body == "":
	case json.Valid([]byte(q.body)):
		message.Header.Set("Content-Type", "application/json")
	default: // as with curl -d
		message.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	}

	// net/http repeats a GET whose connection breaks, unless it cannot rewind the body. That would apply a write twice.
	if isWrite && q.method == http.MethodGet {
		message.Body, message.GetBody = io.NopCloser(strings.NewReader(q.body)), nil
	}

	if reply, err = c.http.Do(message); err != nil {
		return nil, nil, err
	}
	defer reply.Body.Close()

	// A larger buffer would be allocated for each of thousands of short replies.
	const bufferBytes = 4 << 10
	body = c.newOutput()
	_, err = io.CopyBuffer(body, reply.Body, make([]byte, bufferBytes))
	return reply, body, err
}

func describeReply(status int, body *output) response {
	r := response{code: status, status: fmt.Sprint("HTTP ", status), output: body, isOfServer: true}
	if status >= http.StatusOK && status < http.StatusMultipleChoices {
		r.code = 0
	}
	return r
}

func describeBrokenRequest(err error) response {
	// The URL may have a password.
	if withURL, ok := errors.AsType[*url.Error](err); ok {
		err = cmp.Or(withURL.Err, err)
	}

	if failed, ok := errors.AsType[*net.OpError](err); ok && failed.Op == "dial" {
		return response{code: curlNoConnection, status: "no connection", output: outputOf([]byte(err.Error()))}
	}
	return response{code: curlNoResponse, status: "no response", output: outputOf([]byte(err.Error()))}
}
