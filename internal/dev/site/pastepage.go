package main

import (
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"strings"

	"github.com/raftdiag/raftdiag/internal/dev/site/paste"
	"github.com/raftdiag/raftdiag/picture"
)

const (
	denyAll         = "default-src 'none'; base-uri 'none'; form-action 'none'; img-src data:"
	referencePolicy = denyAll + "; script-src 'self'; style-src 'self'"
)

// A packedProgram is the WebAssembly file, which picture/web/site/build.mjs has compressed.
type packedProgram struct {
	Name    string
	Content []byte
}

// nameProgram names the program by its hash, so that a cached one never runs with a newer page.
func nameProgram(compressed []byte) packedProgram {
	sum := sha256.Sum256(compressed)
	return packedProgram{fmt.Sprintf("raftdiag-%x.bin", sum[:6]), compressed}
}

// makePastePage returns the paste page with its two content security policies. The first lets it
// load its own files. Its script adds the second, which allows no address at all, before it reads
// a log. The frame of the answer inherits both, so they name the hashes of its script and its style.
func makePastePage(program packedProgram) (page, error) {
	var answer strings.Builder
	if err := picture.Write(&answer, &picture.Model{}); err != nil {
		return page{}, err
	}

	script, style := hashElement(answer.String(), "script"), hashElement(answer.String(), "style")
	const policy = denyAll + "; worker-src blob:; script-src 'wasm-unsafe-eval' %s; style-src %s"
	return page{Path: "index.html", template: "paste.html",
		Title: "Why is my Raft cluster down? Paste its logs",
		Description: "Paste the logs of etcd, Consul, Vault, NATS or another Raft system to see whether it is down, why, and what to do. " +
			"The logs stay in your browser.",
		Policy: fmt.Sprintf(policy, "'self' "+script, "'self' "+style) + "; connect-src 'self'",
		Body:   map[string]any{"Offline": fmt.Sprintf(policy, script, style), "Megabytes": paste.MaxMegabytes, "Program": program},
	}, nil
}

// hashElement returns the policy's expression for the first element with this tag and no attributes.
func hashElement(html, tag string) string {
	_, text, _ := strings.Cut(html, "<"+tag+">")
	text, _, _ = strings.Cut(text, "</"+tag+">")
	sum := sha256.Sum256([]byte(text))
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}
