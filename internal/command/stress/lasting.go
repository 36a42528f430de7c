package stress

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
)

// A lastingClient is a process of --client. It has one call at a time:
//
//	put KEY VALUE   ok | error TEXT
//	get KEY         ok VALUE | none | error TEXT
type lastingClient struct {
	*group
	site    site
	input   *os.File
	output  *os.File
	answers chan *output // closed at the end of its output
	errors  tail         // its standard error; may be read once the group is closed
}

// The codes of the answers other than ok.
const (
	answeredNone  = 1
	answeredError = 2
)

// A tail keeps the last bytes that are written to it.
type tail []byte

func (t *tail) Write(p []byte) (int, error) {
	*t = append(*t, p...)
	*t = (*t)[max(len(*t)-mostQuoted, 0):]
	return len(p), nil
}

// A clientPool has the lasting clients that are idle. It grows to the most calls that a node has had at once.
type clientPool struct {
	mu   sync.Mutex
	idle map[*node][]*lastingClient
}

func (p *clientPool) take(n *node) *lastingClient {
	p.mu.Lock()
	defer p.mu.Unlock()

	idle := p.idle[n]
	if len(idle) == 0 {
		return nil
	}
	p.idle[n] = idle[:len(idle)-1]
	return idle[len(idle)-1]
}

func (p *clientPool) release(n *node, client *lastingClient) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.idle[n] = append(p.idle[n], client)
}

// close must follow the last call.
func (p *clientPool) close() {
	for _, idle := range p.idle {
		for _, client := range idle {
			client.close()
		}
	}
}

// callLasting has an idle or a new client make a call. One that has not answered is never used again: its late answer would be taken
// for that of the next call.
func (c *clients) callLasting(target *node, x item, isWrite bool, limit time.Duration) response {
	client, err := c.findClient(target)
	if err != nil {
		c.abort(err)
		return response{code: noExit}
	}

	line := "get " + x.key
	if isWrite {
		line = "put " + x.key + " " + c.workload.value(x.n)
	}
	_, _ = fmt.Fprintln(client.input, line) // if it has exited, its output ends too

	timeout := time.After(limit)
	select {
	case answer, hasAnswered := <-client.answers:
		if !hasAnswered {
			return c.describeExit(client, timeout)
		}

		r, isValid := parseAnswer(answer, isWrite)
		if !isValid {
			c.abort(refuseAnswer(answer, "to "+line[:len("get")]))
		}
		c.pool.release(target, client)
		return r
	case <-timeout:
	case <-c.ctx.Done():
	}

	client.close()
	return response{code: noExit, status: "no answer within " + phrase.Duration(limit), output: outputOf(client.errors)}
}

func parseAnswer(answer *output, isWrite bool) (r response, isValid bool) {
	rest := new(*answer)
	word, text, _ := bytes.Cut(bytes.TrimSpace(answer.head), []byte(" "))
	rest.head = text

	switch {
	case string(word) == "ok":
		return response{status: "ok", output: rest, isOfServer: true, isCut: answer.lacksEnd}, true
	case string(word) == "none" && !isWrite:
		return response{code: answeredNone, status: "none", isOfServer: true}, true
	case string(word) == "error":
		return response{code: answeredError, status: "error", output: rest}, true
	}
	return response{code: noExit}, false
}

func refuseAnswer(answer *output, when string) error {
	return exit.Usagef("--client answered %.100q %s (hint: print one line for each call: ok, ok VALUE, none or error TEXT; "+
		"print all else to standard error)", secrets.Hide(answer.quote()), when)
}

// describeExit returns the response of a client whose output has ended.
func (c *clients) describeExit(client *lastingClient, timeout <-chan time.Time) response {
	r := response{code: noExit, status: "no answer before the end of its output"}
	select {
	case <-client.exited:
		r.status = "no answer before " + client.exit.Status

		// Any other code could be taken for that of an answer.
		if code := client.exit.Code; code == notExecutable || code == notFound {
			r.code = code
		} else {
			r.code = answeredError
		}
	case <-timeout:
	case <-c.ctx.Done():
	}

	client.close()
	r.output = outputOf(client.errors)
	return r
}

// findClient returns a client that runs in the clients' present network.
func (c *clients) findClient(target *node) (*lastingClient, error) {
	here := c.siteOf(clientNamespace)
	for client := c.pool.take(target); client != nil; client = c.pool.take(target) {
		select {
		case answer, hasAnswered := <-client.answers:
			if hasAnswered {
				client.close()
				return nil, refuseAnswer(answer, "without a call")
			}
		default:
			if client.site == here {
				return client, nil
			}
		}
		client.close()
	}

	client, err := c.startClient(target, here)
	if err != nil {
		return nil, fmt.Errorf("start a client: %w", err)
	}
	return client, nil
}

func (c *clients) startClient(target *node, where site) (*lastingClient, error) {
	stdin, input, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer stdin.Close()

	answers, stdout, err := os.Pipe()
	if err != nil {
		return nil, errors.Join(err, input.Close())
	}
	defer stdout.Close()

	cmd := shellCommand(c.Write, slices.Concat(c.Env, target.variables, []string{unbufferedPython})...)
	cmd.Dir, cmd.Stdin, cmd.Stdout = c.Origin.Folder, stdin, stdout

	client := &lastingClient{site: where, input: input, output: answers, answers: make(chan *output)}
	if client.group, err = where.startGroup(cmd, &client.errors); err != nil {
		return nil, errors.Join(err, input.Close(), answers.Close())
	}

	go func() {
		defer abort.ExitOnPanic()
		defer close(client.answers)
		c.readAnswers(client)
	}()
	return client, nil
}

// readAnswers passes on each line that a client prints, of any length.
func (c *clients) readAnswers(client *lastingClient) {
	lines, answer := bufio.NewReader(client.output), c.newOutput()
	for {
		part, err := lines.ReadSlice('\n')
		_, _ = answer.Write(part)
		if errors.Is(err, bufio.ErrBufferFull) {
			continue
		}

		answer.lacksEnd = err != nil
		if len(answer.head) > 0 {
			client.answers <- answer
		}
		if err != nil {
			return
		}
		answer = c.newOutput()
	}
}

func (client *lastingClient) close() {
	client.group.close()
	client.input.Close()
	client.output.Close()
	for range client.answers { // which ends their reader
	}
}
