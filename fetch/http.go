package fetch

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"strings"
	"time"

	"github.com/hashicorp/go-retryablehttp"
)

// How long a server may make us wait.
const (
	attempts      = 8
	shortestWait  = 500 * time.Millisecond
	longestWait   = 30 * time.Second
	longestAsked  = 5 * time.Minute // the longest Retry-After that is honoured
	answerTimeout = 10 * time.Minute
)

// A client sends requests to one HTTP API. It retries transient failures: status 429 and 5xx, and broken connections.
type client struct {
	base   *url.URL
	header http.Header
	http   *retryablehttp.Client
	secret secrets
}

// A transport holds the proxy and TLS settings for a server.
type transport struct {
	CA, Cert, Key string // files in PEM
	SkipVerify    bool
	Proxy         string // its URL; empty: taken from the environment
}

func (t transport) config() (*tls.Config, error) {
	c := &tls.Config{InsecureSkipVerify: t.SkipVerify}
	if t.CA != "" {
		pem, err := os.ReadFile(t.CA)
		if err != nil {
			return nil, fmt.Errorf("read the CA certificate: %w", err)
		}
		c.RootCAs = x509.NewCertPool()
		if !c.RootCAs.AppendCertsFromPEM(pem) {
			return nil, fmt.Errorf("read the CA certificate: %s contains no PEM certificate", t.CA)
		}
	}

	if t.Cert != "" || t.Key != "" {
		pair, err := tls.LoadX509KeyPair(t.Cert, t.Key)
		if err != nil {
			return nil, fmt.Errorf("read the client certificate: %w", err)
		}
		c.Certificates = []tls.Certificate{pair}
	}
	return c, nil
}

func isHTTPURL(u *url.URL) bool { return u.Host != "" && (u.Scheme == "http" || u.Scheme == "https") }

// newClient returns a client for the API at address. A user and password in the
// address become a header, so that no error shows them.
func newClient(address string, t transport) (*client, error) {
	base, err := url.Parse(address)
	if err != nil || !isHTTPURL(base) {
		return nil, errors.New("the server's address is not a URL such as https://logs.example.com")
	}

	c := &client{base: base, header: http.Header{}}
	if base.User != nil {
		password, _ := base.User.Password()
		c.basicAuth(base.User.Username(), password)
		base.User = nil
	}

	config, err := t.config()
	if err != nil {
		return nil, err
	}

	wire := http.DefaultTransport.(*http.Transport).Clone()
	wire.TLSClientConfig = config
	if t.Proxy != "" {
		proxy, err := url.Parse(t.Proxy)
		if err != nil || proxy.Host == "" {
			return nil, errors.New("the proxy's address is not a URL such as http://proxy.example.com:3128")
		}
		wire.Proxy = http.ProxyURL(proxy)
	}

	reached := false
	c.http = &retryablehttp.Client{
		HTTPClient:   &http.Client{Transport: wire, Timeout: answerTimeout},
		RetryMax:     attempts,
		RetryWaitMin: shortestWait,
		RetryWaitMax: longestWait,
		Backoff:      retryablehttp.DefaultBackoff,
		ErrorHandler: retryablehttp.PassthroughErrorHandler,
		CheckRetry: func(ctx context.Context, resp *http.Response, err error) (bool, error) {
			if err != nil && !reached {
				return false, nil // report a wrong address at once
			}

			reached = true
			if err == nil {
				// A truncated response is retried.
				body, readErr := io.ReadAll(resp.Body)
				resp.Body.Close()
				resp.Body = io.NopCloser(bytes.NewReader(body))
				if readErr != nil {
					return ctx.Err() == nil, readErr
				}
				if wait := retryablehttp.DefaultBackoff(0, 0, 0, resp); wait > longestAsked {
					return false, nil
				}
			}

			again, _ := retryablehttp.DefaultRetryPolicy(ctx, resp, err)
			return again, ctx.Err()
		},
	}
	return c, nil
}

func (c *client) basicAuth(user, password string) {
	r := http.Request{Header: c.header}
	r.SetBasicAuth(user, password)
	c.secret.add(password, strings.TrimPrefix(c.header.Get("Authorization"), "Basic "))
}

func (c *client) authorize(scheme, token string) {
	c.header.Set("Authorization", scheme+" "+token)
	c.secret.add(token)
}

// moveLogin sends the credentials in a header other than Authorization. Like Authorization, it is dropped on a redirect to
// another host.
func (c *client) moveLogin(header string) {
	login := c.header.Get("Authorization")
	if login == "" {
		return
	}

	c.header.Del("Authorization")
	c.header.Set(header, login)
	c.http.HTTPClient.CheckRedirect = func(next *http.Request, via []*http.Request) error {
		if len(via) >= 10 {
			return errors.New("stopped after 10 redirects")
		}
		if next.URL.Host != c.base.Host {
			next.Header.Del(header)
		}
		return nil
	}
}

// A statusError is an HTTP error response.
type statusError struct {
	status int
	text   string // the server's explanation
	wait   string // its Retry-After
}

func (e *statusError) Error() string {
	s := fmt.Sprintf("the server responded with %d %s", e.status, http.StatusText(e.status))
	if e.text != "" {
		s += ": " + e.text
	}
	if e.wait != "" {
		s += " (Retry-After: " + e.wait + ")"
	}
	return s
}

// do sends a request and returns the response body.
func (c *client) do(ctx context.Context, method, path string, query url.Values, body []byte) ([]byte, error) {
	at := c.base.JoinPath(path)
	at.RawQuery = query.Encode()
	var content any
	if body != nil {
		content = body
	}

	req, err := retryablehttp.NewRequestWithContext(ctx, method, at.String(), content)
	if err != nil {
		return nil, c.secret.hide(err)
	}

	for name, values := range c.header {
		req.Header[name] = values
	}

	if body != nil {
		req.Header.Set("Content-Type", "application/json")
	}

	resp, err := c.http.Do(req)
	if err != nil {
		if u := (*url.Error)(nil); errors.As(err, &u) {
			err = u.Err // without the query, which may be long
		}
		return nil, c.secret.hide(fmt.Errorf("request to %s: %w", c.base.Host, err))
	}
	defer resp.Body.Close()

	answer, err := io.ReadAll(resp.Body)
	if err != nil {
		return nil, c.secret.hide(fmt.Errorf("read the response from %s: %w", c.base.Host, err))
	}

	if resp.StatusCode/100 != 2 {
		text := strings.Join(strings.Fields(string(answer)), " ")
		if len(text) > 600 {
			text = strings.ToValidUTF8(text[:600], "") + " ..."
		}
		return nil, &statusError{resp.StatusCode, c.secret.clear(text), c.secret.clear(resp.Header.Get("Retry-After"))}
	}
	return answer, nil
}
