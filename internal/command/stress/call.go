package stress

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/journal"
)

// noExit is the code of a client that timed out, or was ended by a signal.
const noExit = -1

// A result is how a call ended.
type result struct {
	ok     bool // the write succeeded, or the read found it
	code   int
	values []int  // the $N of each value in its output
	text   string // the start of its output, on one line
	output string // text, with the variables and the exit status

	reply journal.Reply // of a write that has succeeded

	isOfServer, isCut bool // see response
}

// isWhole reports whether a call has ended with all that the server had to say.
func (r result) isWhole() bool { return r.code != noExit && !r.isCut }

// A response is what a client has got, by any of the three ways to make a call.
type response struct {
	code       int
	status     string  // as in "exit status 1" or "HTTP 503"
	output     *output // may be nil
	isOfServer bool    // it has certainly come from a server; a shell command does not show that
	isCut      bool    // the reply has broken off, so it does not show that a value is missing
}

// call makes a write or a read through a node, and gives it up after limit.
func (c *clients) call(kind journal.Kind, target *node, x item, limit time.Duration) result {
	isWrite := kind == journal.Wrote
	c.silences.noteCall(route{kind, target})

	var got response
	switch requests := c.requests[kind]; {
	case c.IsLasting:
		got = c.callLasting(target, x, isWrite, limit)
	case requests != nil:
		got = c.callHTTP(requests[target.position-1].fill(c.workload, x), isWrite, limit)
	default:
		got = c.callShell(c.commandOf(kind), target, x, limit)
	}

	r := c.newResult(got, target, x)
	if r.code != noExit {
		c.silences.noteEnd(route{kind, target}, r)
	}

	switch {
	case !isWrite || !r.ok:
	case !got.output.hasSought:
		r.ok = false
		c.hasMissedOKText.Store(true)
	default:
		r.reply = journal.NewReply(r.text)
	}
	return r
}

func (c *clients) newResult(got response, target *node, x item) result {
	r := result{ok: got.code == 0, code: got.code, isOfServer: got.isOfServer, isCut: got.isCut}
	if got.output != nil {
		r.values, r.text = got.output.listValues(), got.output.quote()
	}
	r.output = fmt.Sprintf("I=%d %s, %s: %s", target.position, c.label(x), got.status, cmp.Or(r.text, "no output"))
	return r
}

// callShell runs a command, and kills it after limit.
func (c *clients) callShell(command string, target *node, x item, limit time.Duration) response {
	cmd := shellCommand(command, slices.Concat(c.Env, target.variables, c.workload.variables(x))...)
	cmd.Dir = c.Origin.Folder

	output := c.newOutput()
	g, err := c.siteOf(clientNamespace).startGroup(cmd, output)
	if err != nil {
		c.abort(fmt.Errorf("start a client: %w", err))
		return response{code: noExit}
	}

	code, status := noExit, "no exit within "+phrase.Duration(limit)
	select {
	case <-g.exited:
		code, status = g.exit.Code, g.exit.Status
	case <-time.After(limit):
	case <-c.ctx.Done():
	}
	g.close()
	return response{code: code, status: status, output: output, isCut: code == curlPartialReply}
}

// label returns the variable by which the user's commands know a write.
func (c *clients) label(x item) string {
	if c.HasKeys {
		return "K=" + x.key
	}
	return fmt.Sprint("N=", x.n)
}

// An ending is what stays the same among calls that end for the same reason.
type ending struct {
	code int
	text string
}

var (
	wordWithDigit = regexp.MustCompile(`\w*\d\w*`)
	httpError     = regexp.MustCompile(`^[45]\d\d$`)
)

// ending leaves out keys, times, ports and revisions. A status of HTTP stays, since only that tells 404 from 503.
func (r result) ending() ending {
	return ending{r.code, wordWithDigit.ReplaceAllStringFunc(r.text, func(word string) string {
		if httpError.MatchString(word) {
			return word
		}
		return "#"
	})}
}

// The shell's exit codes for a command that it cannot run.
const (
	notExecutable = 126
	notFound      = 127
)

// shellComplaint matches what dash and bash say of such a command. In a pipeline, its exit code is lost.
var shellComplaint = regexp.MustCompile(`^/bin/sh: (?:(?:line )?\d+: )?\S+: (?:(?:command )?not found|Permission denied)`)

func (r result) isUnrunnable() bool {
	hasComplaint := !r.ok && !r.isOfServer && shellComplaint.MatchString(r.text)
	return r.code == notExecutable || r.code == notFound || hasComplaint
}
