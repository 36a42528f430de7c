// Etcdclient is a client of etcd 3.4 or later for raftdiag stress. It uses etcd's JSON gateway, and only the standard library.
//
//	raftdiag stress Procfile --client './etcdclient http://127.0.0.1:2379$I'
//
// It answers each line of its input with one line:
//
//	put KEY VALUE   ok | error TEXT
//	get KEY         ok VALUE | none | error TEXT
//
// It needs no timeout, since stress replaces a client that does not answer. It never retries a put, which could then be applied twice.
package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
)

// A pair is a request, or an item of a response. JSON has its bytes in base64, as the gateway wants them.
type pair struct {
	Key          []byte `json:"key"`
	Value        []byte `json:"value,omitempty"`
	Serializable bool   `json:"serializable,omitempty"`
}

type client struct {
	http           *http.Client
	url            string
	isSerializable bool
}

func main() {
	isSerializable := flag.Bool("serializable", false, "read the member's own data, which may be stale")
	flag.Parse()
	if flag.NArg() != 1 {
		fmt.Fprintln(os.Stderr, "usage: etcdclient [-serializable] URL")
		os.Exit(2)
	}

	// A transport of its own uses no proxy.
	c := client{&http.Client{Transport: &http.Transport{}}, flag.Arg(0), *isSerializable}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		fmt.Println(c.answer(lines.Text()))
	}
}

func (c client) answer(line string) string {
	answer, err := "", errors.New("want put KEY VALUE or get KEY")
	switch words := strings.Fields(line); {
	case len(words) == 3 && words[0] == "put":
		answer = "ok"
		_, err = c.call("put", pair{Key: []byte(words[1]), Value: []byte(words[2])})
	case len(words) == 2 && words[0] == "get":
		answer, err = c.get(words[1])
	}

	if err != nil {
		return "error " + strings.Join(strings.Fields(err.Error()), " ")
	}
	return answer
}

func (c client) get(key string) (answer string, err error) {
	found, err := c.call("range", pair{Key: []byte(key), Serializable: c.isSerializable})
	if len(found) == 0 {
		return "none", err
	}
	return "ok " + string(found[0].Value), err
}

func (c client) call(method string, request pair) (found []pair, err error) {
	body, err := json.Marshal(request)
	if err != nil {
		return nil, err
	}

	response, err := c.http.Post(c.url+"/v3/kv/"+method, "application/json", bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()

	if body, err = io.ReadAll(response.Body); err != nil {
		return nil, err
	}
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("%s: %s", response.Status, body)
	}

	var result struct{ KVs []pair }
	err = json.Unmarshal(body, &result)
	return result.KVs, err
}
