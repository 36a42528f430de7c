package cluster

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A Fault is one thing that goes wrong in a run. Its text form names it, then
// its parameters and schedule where they are not the defaults:
//
//	drop-responses:from=1+3,at=2s,for=3s
//
// A fault is injected At after the start, or later if it has to wait for a leader.
// It heals after For, or never if For is 0.
//
// With At 0 it is in effect before the first message. "leader" then means the
// first node, which campaigns ahead of the others. See FaultInfo.CanBeginAtBoot
// for the exceptions.
type Fault struct {
	Name   string
	Params map[string]string // those that are not the defaults
	At     time.Duration
	For    time.Duration
}

// A Param is a parameter of a fault.
type Param struct {
	Name    string
	Default string
	Doc     string
	kind    paramKind
}

type paramKind int

const (
	nodeSet  paramKind = iota // ids and words, joined by +
	idList                    // ids, joined by +
	duration                  // 300ms
	fraction                  // 0 to 1
	count                     // a whole number
	word                      // one of FaultInfo.words
	groupName
)

// A FaultInfo describes a fault and the expected diagnosis.
type FaultInfo struct {
	Name   string
	Doc    string
	Params []Param
	At     time.Duration // default injection time
	For    time.Duration // 0: until the end

	Verdict      model.RunVerdict
	OrVerdict    []model.RunVerdict // also acceptable
	Hypothesis   string             // the failure point, or empty if there is none
	OrHypothesis []string           // also acceptable
	Causes       []string           // acceptable names for the cause
	Example      string

	words    []string // the values of a parameter of kind word
	perGroup bool     // the script runs once per group, with that group's leader
	leader   bool     // waits until there is a leader
	check    func(f *Fault, o *options) error
	build    func(f *Fault, o *options) // changes how nodes are built
	first    func(f *Fault, c *cluster) // before the nodes boot
	inject   func(s *injection)
}

// DefaultSchedule returns the default at= and for= of the fault's text form.
func (i *FaultInfo) DefaultSchedule() string {
	s := "at=" + i.At.String()
	if i.For > 0 {
		s += ",for=" + i.For.String()
	}
	return s
}

// Default is the fault that a demonstration shows if none is asked for.
const Default = "drop-responses"

// byHypothesis gives each failure point the fault that shows it best.
var byHypothesis = map[string]string{
	"no-leader": "election-storm", "proposal-dropped": "forwarding-disabled",
	"no-broadcast": "dropped-before-send", "no-delivery": Default, "no-response": "answer-not-sent",
	"no-quorum": "dead-voters", "no-commit-advance": "log-regressed", "apply-stalled": "state-machine-blocked",
	"h1": "dropped-before-send", "h2": "answer-not-sent", "h3": Default, "h4": "dead-voters", "h5": "log-regressed",
}

// Faults lists every fault, in the order of the failure points that they lead
// to.
func Faults() []FaultInfo { return all() }

func all() []FaultInfo { return slices.Concat(catalogue(), more(), harmless()) }

// Lookup finds a fault by name. The name or number of a failure point selects the fault that demonstrates it best.
func Lookup(name string) (FaultInfo, bool) {
	list := all()
	find := func(name string) int {
		return slices.IndexFunc(list, func(i FaultInfo) bool { return i.Name == name })
	}
	at := find(name)
	if at < 0 {
		at = find(byHypothesis[strings.ToLower(name)])
	}
	if at < 0 {
		return FaultInfo{}, false
	}
	return list[at], true
}

// ParseFault parses a fault's text form. The name is resolved as by Lookup.
func ParseFault(s string) (Fault, error) {
	name, rest, _ := strings.Cut(s, ":")
	info, ok := Lookup(name)
	if !ok {
		return Fault{}, fmt.Errorf("unknown fault %q (hint: %s)", name, nearest(name))
	}

	f := Fault{Name: info.Name, At: info.At, For: info.For}
	if rest == "" {
		return f, nil
	}

	seen := map[string]bool{}
	for part := range strings.SplitSeq(rest, ",") {
		key, value, ok := strings.Cut(part, "=")
		if !ok {
			return Fault{}, fmt.Errorf("fault %s: invalid parameter %q (hint: as in %s)", name, part, info.Example)
		}
		if seen[key] {
			return Fault{}, fmt.Errorf("fault %s: %s is set twice", name, key)
		}
		seen[key] = true
		if err := f.set(&info, key, value); err != nil {
			return Fault{}, fmt.Errorf("fault %s: %s: %w", name, key, err)
		}
	}
	return f, nil
}

func (f *Fault) set(info *FaultInfo, key, value string) error {
	switch key {
	case "at", "for":
		d, err := parseDuration(value)
		if err != nil {
			return err
		}
		if key == "at" {
			f.At = d
		} else {
			f.For = d
		}
		return nil
	}

	i := slices.IndexFunc(info.Params, func(p Param) bool { return p.Name == key })
	if i < 0 {
		names := []string{"at", "for"}
		for _, p := range info.Params {
			names = append(names, p.Name)
		}
		return fmt.Errorf("unknown parameter (hint: %s)", strings.Join(names, ", "))
	}

	v, err := info.Params[i].read(value, info.words)
	if err != nil {
		return err
	}
	if v == info.Params[i].Default {
		return nil
	}
	if f.Params == nil {
		f.Params = map[string]string{}
	}

	f.Params[key] = v
	return nil
}

func parseDuration(s string) (time.Duration, error) {
	d, err := time.ParseDuration(s)
	if err != nil || d < 0 {
		return 0, fmt.Errorf("invalid duration %q (hint: 300ms, 2s)", s)
	}
	return d, nil
}

var nodeWords = []string{"all", "follower", "followers", "leader", "majority", "minority", "other", "others"}

// read validates a value and returns its canonical form.
func (p Param) read(s string, words []string) (string, error) {
	switch p.kind {
	case nodeSet, idList:
		for part := range strings.SplitSeq(s, "+") {
			if p.kind == nodeSet && slices.Contains(nodeWords, part) {
				continue
			}
			if _, err := strconv.ParseUint(part, 10, 32); err != nil || part[0] == '0' {
				hint := "IDs joined by +"
				if p.kind == nodeSet {
					hint += ", or " + strings.Join(nodeWords, ", ")
				}
				return "", fmt.Errorf("invalid node %q (hint: %s)", part, hint)
			}
		}
		return s, nil
	case duration:
		d, err := parseDuration(s)
		return d.String(), err
	case fraction:
		x, err := strconv.ParseFloat(s, 64)
		if err != nil || !(x >= 0 && x <= 1) {
			return "", fmt.Errorf("invalid fraction %q (hint: 0 to 1)", s)
		}
		return strconv.FormatFloat(x, 'g', -1, 64), nil
	case count:
		n, err := strconv.ParseUint(s, 10, 32)
		if err != nil {
			return "", fmt.Errorf("invalid number %q", s)
		}
		return strconv.FormatUint(n, 10), nil
	case word:
		if !slices.Contains(words, s) {
			return "", fmt.Errorf("unknown value %q (hint: %s)", s, strings.Join(words, " or "))
		}
		return s, nil
	}

	if s == "" || strings.ContainsAny(s, "=,: ") {
		return "", fmt.Errorf("invalid group %q", s)
	}
	return s, nil
}

// String is the fault's text form; ParseFault reads it back.
func (f Fault) String() string {
	var parts []string
	info, ok := Lookup(f.Name)
	if !ok {
		for _, k := range slices.Sorted(maps.Keys(f.Params)) {
			parts = append(parts, k+"="+f.Params[k])
		}
	}

	for _, p := range info.Params {
		if v, ok := f.Params[p.Name]; ok {
			parts = append(parts, p.Name+"="+v)
		}
	}

	if f.At != info.At {
		parts = append(parts, "at="+f.At.String())
	}
	if f.For != info.For {
		parts = append(parts, "for="+f.For.String())
	}
	if len(parts) == 0 {
		return f.Name
	}
	return f.Name + ":" + strings.Join(parts, ",")
}

func (f *Fault) info() *FaultInfo {
	info, _ := Lookup(f.Name)
	return &info
}

// param is the parameter's value, or its default.
func (f *Fault) param(name string) string {
	if v, ok := f.Params[name]; ok {
		return v
	}
	for _, p := range f.info().Params {
		if p.Name == name {
			return p.Default
		}
	}
	return ""
}

func (f *Fault) duration(name string) time.Duration {
	d, _ := time.ParseDuration(f.param(name)) // read checked it
	return d
}

func (f *Fault) number(name string) int {
	n, _ := strconv.Atoi(f.param(name)) // read checked it
	return n
}

func (f *Fault) ids(name string) []uint64 {
	var ids []uint64
	for part := range strings.SplitSeq(f.param(name), "+") {
		if n, err := strconv.ParseUint(part, 10, 64); err == nil {
			ids = append(ids, n)
		}
	}
	return ids
}

// check validates the fault against the cluster's configuration.
func (f *Fault) check(o *options) error {
	info, ok := Lookup(f.Name)
	if !ok || info.Name != f.Name {
		return fmt.Errorf("unknown fault (hint: %s)", nearest(f.Name))
	}

	for _, p := range info.Params {
		v := f.param(p.Name)
		if _, err := p.read(v, info.words); v != "" && err != nil {
			return fmt.Errorf("%s: %w", p.Name, err)
		}
		if p.kind != nodeSet {
			continue
		}
		for _, id := range f.ids(p.Name) {
			if !slices.Contains(o.ids, id) {
				return fmt.Errorf("%s: no node %d among %d", p.Name, id, o.Nodes)
			}
		}
	}

	if g := f.param("group"); g != "" {
		if !slices.Contains(o.groups, g) {
			return fmt.Errorf("unknown group %s", g)
		}
	}

	if o.Duration > 0 && f.At >= o.Duration {
		return fmt.Errorf("starts at %v, but the run lasts only %v (hint: use a longer run, or set at=)", f.At, o.Duration)
	}
	if info.check != nil {
		return info.check(f, o)
	}
	return nil
}

// nearest lists the fault names that share a word with the one that is
// unknown.
func nearest(name string) string {
	var near []string
	for _, i := range all() {
		for w := range strings.SplitSeq(strings.ToLower(name), "-") {
			if len(w) > 2 && strings.Contains(i.Name, w) {
				near = append(near, i.Name)
				break
			}
		}
	}

	if len(near) == 0 {
		return "raftdiag cluster --list-faults"
	}
	return strings.Join(near, ", ")
}
