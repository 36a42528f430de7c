package main

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestAnswers(t *testing.T) {
	// In base64, k is aw==, v is dg== and x is eA==.
	gateway := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		switch r.URL.Path + " " + string(body) {
		case `/v3/kv/put {"key":"aw==","value":"dg=="}`, `/v3/kv/range {"key":"eA=="}`:
			fmt.Fprint(w, `{"header":{}}`)
		case `/v3/kv/range {"key":"aw=="}`:
			fmt.Fprint(w, `{"kvs":[{"key":"aw==","value":"dg=="}]}`)
		default:
			http.Error(w, "no\nleader", http.StatusServiceUnavailable)
		}
	}))
	defer gateway.Close()

	for line, want := range map[string]string{
		"put k v": "ok", "get k": "ok v", "get x": "none", "delete k": "error want put KEY VALUE or get KEY",
		"put x v": "error 503 Service Unavailable: no leader", "get y": "error 503 Service Unavailable: no leader",
	} {
		if got := (client{http: gateway.Client(), url: gateway.URL}).answer(line); got != want || strings.Contains(got, "\n") {
			t.Errorf("%s: got %q, want %q", line, got, want)
		}
	}
}
