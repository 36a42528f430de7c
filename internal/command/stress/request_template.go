package stress

import (
	"errors"
	"fmt"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/input/journal"
)

// A request is a client's command of the form METHOD URL BODY:
//
//	POST http://localhost:800$I/$K $V
//	PUT http://localhost:$((8000 + I))/kv {"key":"$K","value":"$V"}
//
// No shell reads it, so its quotes are data.
type request struct{ method, url, body string }

var requestLine = regexp.MustCompile(`(?s)^\s*(GET|POST|PUT|PATCH|DELETE)\s+(http://\S*)\s*(.*?)\s*$`)

func isRequest(command string) bool { return requestLine.MatchString(command) }

// These stand for what differs in each call, and for an escaped dollar sign. No argument or variable can have a zero byte.
const (
	keyMark    = "\x00K"
	valueMark  = "\x00V"
	numberMark = "\x00N"
	dollarMark = "\x00D"
)

// fill returns the request for one call.
func (q request) fill(w workload, x item) request {
	fill := func(text string) string {
		text = strings.ReplaceAll(text, keyMark, x.key)
		text = strings.ReplaceAll(text, valueMark, w.value(x.n))
		return strings.ReplaceAll(text, numberMark, strconv.Itoa(x.n))
	}
	return request{q.method, fill(q.url), fill(q.body)}
}

// listRequests returns the request of a kind of call for each process, or nil if that is no request. ports may be nil.
func (o *Options) listRequests(kind journal.Kind, ports []int) (requests []request, err error) {
	command := o.commandOf(kind)
	if o.IsLasting || !isRequest(command) {
		return nil, nil
	}

	for i := range o.Procfile.Names {
		marks := []string{"K=" + keyMark, "V=" + valueMark, "N=" + numberMark}
		q, err := parseRequest(command, slices.Concat(os.Environ(), o.Env, []string{"DATA="}, listNodeVariables(i, ports), marks))
		if err != nil {
			return nil, exit.Usagef("%s: %w", o.flagOf(kind), err)
		}
		requests = append(requests, q)
	}
	return requests, nil
}

// checkRequests finds a wrong request before anything has started.
func (o *Options) checkRequests() error {
	if _, err := o.listRequests(journal.Wrote, o.listPorts(o.firstPort)); err != nil {
		return err
	}
	_, err := o.listRequests(journal.ReadFrom, o.listPorts(o.firstPort))
	return err
}

// parseRequest expands a command for one node. Its errors do not quote the command, which may have a password.
func parseRequest(command string, env []string) (request, error) {
	text, err := expandStrictly(strings.ReplaceAll(command, `\$`, dollarMark), env)
	if err != nil {
		return request{}, err
	}

	m := requestLine.FindStringSubmatch(strings.ReplaceAll(text, dollarMark, "$"))
	q := request{method: m[1], url: m[2], body: m[3]}

	if address, err := url.Parse(q.fill(workload{}, item{key: "k"}).url); err != nil || address.Host == "" {
		return request{}, errors.New("the URL is not valid (hint: write it as in http://localhost:800$I/$K)")
	}
	if shellSyntax.MatchString(q.body) {
		return request{}, errors.New("a request takes no options, pipe or redirection (hint: the rest of its line is the body; or use curl)")
	}
	return q, nil
}

// shellSyntax matches a body that was meant for a shell, such as -d $V or | grep ok.
var shellSyntax = regexp.MustCompile(`^(--?[A-Za-z]|[|>;]|&&)`)

// expandStrictly is expand with an error for all that it cannot replace.
func expandStrictly(command string, env []string) (string, error) {
	values := mapVariables(env)
	var unset error
	lookUp := func(name, fallback string) string {
		if values[name] == "" && fallback == "" {
			unset = fmt.Errorf(`$%s is empty or not set (hint: export it, or write \$ for a dollar sign)`, name)
		}
		if values[name] == "" {
			return fallback
		}
		return values[name]
	}

	if strings.Contains(arithmetic.ReplaceAllString(command, ""), "$(") {
		return "", errors.New("a request runs no command, as in $(...) (hint: export its result, or use curl)")
	}

	var wrong error
	command = arithmetic.ReplaceAllStringFunc(command, func(text string) string {
		expression := strings.ReplaceAll(arithmetic.FindStringSubmatch(text)[1], "$", "")
		number := calculate(variableName.ReplaceAllStringFunc(expression, func(name string) string { return lookUp(name, "") }))
		if number == unknown {
			wrong = fmt.Errorf("%s cannot be calculated (hint: it may have numbers, $I and $PORT)", text)
		}
		return number
	})
	command = variable.ReplaceAllStringFunc(command, func(text string) string {
		m := variable.FindStringSubmatch(text)
		return lookUp(m[1]+m[2], m[3])
	})

	if unset != nil {
		return "", unset
	}
	return command, wrong
}
