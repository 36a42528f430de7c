package pb

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"time"
)

// A CallOption changes one call.
type CallOption func(*http.Client)

// Timeout limits the duration of a call.
func Timeout(d time.Duration) CallOption {
	return func(c *http.Client) { c.Timeout = d }
}

// NewRaftClient returns a client of the server at a host and port.
func NewRaftClient(address string) RaftClient {
	return &client{url: "http://" + address}
}

type client struct{ url string }

func (c *client) RequestVote(ctx context.Context, in *VoteRequest, opts ...CallOption) (*VoteResponse, error) {
	return invoke[VoteResponse](ctx, c.url+"/RequestVote", in, opts)
}

func (c *client) AppendEntries(ctx context.Context, in *AppendRequest, opts ...CallOption) (*AppendResponse, error) {
	return invoke[AppendResponse](ctx, c.url+"/AppendEntries", in, opts)
}

func invoke[Response any](ctx context.Context, url string, in any, opts []CallOption) (*Response, error) {
	body, err := json.Marshal(in)
	if err != nil {
		return nil, err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, url, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}

	var caller http.Client
	for _, apply := range opts {
		apply(&caller)
	}
	response, err := caller.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()

	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("post %s: %s", url, response.Status)
	}
	out := new(Response)
	return out, json.NewDecoder(response.Body).Decode(out)
}

// NewHandler returns the HTTP handler that serves s.
func NewHandler(s RaftServer) http.Handler {
	mux := http.NewServeMux()
	mux.Handle("/RequestVote", serve(s.RequestVote))
	mux.Handle("/AppendEntries", serve(s.AppendEntries))
	return mux
}

func serve[Request, Response any](method func(context.Context, *Request) (*Response, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		in := new(Request)
		if err := json.NewDecoder(r.Body).Decode(in); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}

		out, err := method(r.Context(), in)
		if err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
			return
		}
		_ = json.NewEncoder(w).Encode(out) // the caller may have given up
	}
}
