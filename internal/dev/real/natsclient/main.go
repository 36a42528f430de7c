// Natsclient is a --client of raftdiag stress for a key-value bucket of NATS with three replicas. With -create, it is the --setup
// that makes that bucket. .ci/stress-nats runs it.
package main

import (
	"bufio"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

const (
	bucket  = "stress"
	timeout = 2 * time.Second
)

// A client stays with one server, and connects again at the call after a disconnect.
type client struct {
	url   string
	conn  *nats.Conn
	js    jetstream.JetStream
	store jetstream.KeyValue
}

func main() {
	creates := flag.Bool("create", false, "create the bucket, and exit")
	flag.Parse()
	c := &client{url: flag.Arg(0)}

	if *creates {
		for err := c.create(); err != nil; err = c.create() { // until stress gives up
			fmt.Fprintln(os.Stderr, err)
			time.Sleep(timeout / 4)
		}
		return
	}

	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		answer, err := c.answer(strings.Fields(lines.Text()))
		if err != nil {
			answer = "error " + strings.Join(strings.Fields(err.Error()), " ")
		}
		fmt.Println(answer)
	}
}

func (c *client) connect() (err error) {
	if c.conn != nil && !c.conn.IsClosed() {
		return nil
	}
	if c.conn, err = nats.Connect(c.url, nats.NoReconnect()); err != nil {
		return err
	}

	c.store = nil
	c.js, err = jetstream.New(c.conn)
	return err
}

func (c *client) create() error {
	if err := c.connect(); err != nil {
		return err
	}

	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	_, err := c.js.CreateKeyValue(ctx, jetstream.KeyValueConfig{Bucket: bucket, Replicas: 3})
	return err
}

func (c *client) answer(words []string) (answer string, err error) {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()

	if err = c.connect(); err == nil && c.store == nil {
		c.store, err = c.js.KeyValue(ctx, bucket)
	}
	switch {
	case err != nil:
		return "", err
	case len(words) == 3 && words[0] == "put":
		_, err := c.store.PutString(ctx, words[1], words[2])
		return "ok", err
	case len(words) != 2 || words[0] != "get":
		return "", errors.New("want put KEY VALUE or get KEY")
	}

	entry, err := c.store.Get(ctx, words[1])
	switch {
	case errors.Is(err, jetstream.ErrKeyNotFound):
		return "none", nil
	case err != nil:
		return "", err
	}
	return "ok " + string(entry.Value()), nil
}
