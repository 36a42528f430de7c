package instrument

import (
	"encoding/binary"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"github.com/raftdiag/raftdiag/internal/trace/goshim"
	"github.com/raftdiag/raftdiag/internal/trace/instrument/probe"
	"github.com/raftdiag/raftdiag/model"
)

// A record is one observation of a probe.
type record struct {
	what, site                   int
	incarnation, goroutine, time int64
	values                       []int64

	position int          // among the records of the group that is being converted
	start    *record      // of a boot: the harness's call that led to it, or nil
	node     *incarnation // nil if it is unknown
	state    *probe.State // of the node after this record
	call     *call        // that the record is part of
	events   []event      // that the trace has at this position
}

// A goroutineKey identifies a goroutine while it works for one node.
type goroutineKey struct{ incarnation, goroutine int64 }

func (e *record) goroutineKey() goroutineKey { return goroutineKey{e.incarnation, e.goroutine} }

// An incarnation is a node from one start until it stops.
type incarnation struct {
	id          int64
	subject     string // the JSON members that name it and its group
	boot, stop  *record
	records     []*record
	hasReceiver bool // the receiving end of its apply channel is traced
	isActive    bool // it has sent or received a request
}

// A call is an RPC or a proposal. Any of its records may be missing.
type call struct {
	built, sent, returned *record // by the caller
	entered, left         *record // by the handler
	first, last           *record // of the handler's work
	hasAssigned           bool    // the handler changed the state
	hasFailed             bool    // the handler returned an error
	abandoned             *record // that return, if the handler had changed the state
	number                int
	to                    int64
}

// A run is the records of one test run or of one of its groups, and what is concluded from them.
type run struct {
	*overlay
	test   *goshim.Test // nil in a group
	groups []*run
	conventions
	records  []*record
	nodes    []*incarnation
	calls    []*call
	names    map[int64]string  // by ID
	untraced map[string]string // the reason, by word of covers
}

func newRun(o *overlay, records []*record) *run {
	return &run{overlay: o, records: records, names: map[int64]string{}, untraced: map[string]string{}}
}

// Finish replaces the records of a test run with its trace. It writes none if no node started, or if the messages fail their checks.
func (t *Tracer) Finish(test *goshim.Test) {
	path := filepath.Join(test.Dir, probe.FileName)
	defer os.Remove(path) // Windows refuses while the process has it open, which does no harm

	recorded := slices.DeleteFunc(test.All(), func(sub *goshim.Test) bool { return !slices.Contains(t.recordedSubtests, sub) })
	if test.Parent == nil {
		t.recordedSubtests = nil
	} else if _, err := os.Stat(path); err == nil {
		t.recordedSubtests = append(t.recordedSubtests, test)
	}

	var booted []*overlay
	for _, o := range t.overlays {
		if os.Remove(path+"."+o.id) == nil {
			booted = append(booted, o)
		}
	}

	// A trace that nobody reads is converted only for its warnings, and once is enough for those.
	name := test.Package + " " + test.Name
	if len(booted) == 0 || test.IsDiscarded && slices.Contains(t.converted, name) {
		return
	}
	if test.IsDiscarded {
		t.converted = append(t.converted, name)
	}

	r := newRun(booted[0], nil)
	r.test = test
	data, err := os.ReadFile(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		test.HasFailedWrite = true
		err = errors.New("a write to " + filepath.Dir(test.Dir) + " failed (hint: if its disk is full, set RAFTDIAG_ARTIFACTS)")
	case test.Overlaps:
		err = errors.New("tests ran in parallel (hint: go test -parallel=1)")
	case len(booted) > 1:
		err = errors.New("its nodes come from different Raft packages or builds")
	case err == nil:
		err = r.decode(data)
	}

	r.endAt(test.Ended)
	if i := slices.IndexFunc(recorded, r.isInterruptedBy); err == nil && i >= 0 {
		err = r.endAtSubtest(recorded[i])
	}
	if err == nil && len(r.records) > 0 {
		if err = r.convert(); err == nil {
			err = r.writeTraces(test, recorded)
		}
	}
	if err != nil {
		t.warn("no trace was written", err.Error())
	}
}

// isInterruptedBy takes a subtest with records of its own. A process records one test at a time, so the nodes of its parent
// would seem to fall silent.
func (r *run) isInterruptedBy(sub *goshim.Test) bool {
	if len(r.records) == 0 || r.records[0].isAfter(sub.Began) {
		return false
	}
	return r.endsAfter(sub.Began) || r.records[len(r.records)-1].what != probe.Dismantled
}

// endAtSubtest keeps the records from before an interruption. It returns an error if those cannot show why the test failed.
func (r *run) endAtSubtest(sub *goshim.Test) error {
	const reason = "a subtest started a node while those of its parent ran (hint: start and restart the nodes in one test)"
	if failed := r.test.Failed; r.test.Outcome == model.TestFailed && (failed.IsZero() || failed.After(sub.Began)) {
		return errors.New(reason)
	}

	r.warn("the trace ends early", reason)
	r.endAt(sub.Began)
	return nil
}

// endAt drops what the nodes did after their test, and marks its end. ended is zero if the process ended first.
func (r *run) endAt(ended time.Time) {
	if ended.IsZero() {
		return
	}

	if i := slices.IndexFunc(r.records, func(e *record) bool { return e.time > ended.UnixNano() }); i >= 0 {
		r.records = r.records[:i]
	}

	if n := len(r.records); n > 0 && r.records[n-1].what != probe.Dismantled {
		end := &record{what: probe.Dismantled, time: ended.UnixNano(), position: n}
		if last := r.records[n-1].time; last < ended.AddDate(-1, 0, 0).UnixNano() { // the clock of testing/synctest
			end.time = last
		}
		r.records = append(r.records, end)
	}
}

// convert adds the events to the records.
func (r *run) convert() error {
	if err := r.checkLimits(); err != nil {
		return err
	}
	if err := r.dropEarlyChunks(); err != nil {
		return err
	}
	if r.program.isUntagged || r.hasLostTags() {
		if err := r.pairByContent(); err != nil {
			return err
		}
	}

	r.countTermsFromZero()
	for _, g := range splitGroups(r.records, r.records[0].failureOf(r.test)) {
		for i, e := range g.records {
			e.position = i
		}

		part := newRun(r.overlay, g.records)
		if err := part.convertGroup(); err != nil { // the other groups alone could clear Raft wrongly
			return err
		}

		for _, n := range part.nodes {
			n.subject = `"node":` + toJSON(part.names[n.id])
			if g.name != "" {
				n.subject += `,"group":` + toJSON(g.name)
			}
		}
		maps.Copy(r.untraced, part.untraced)
		r.groups = append(r.groups, part)
	}

	r.warnOfUnchecked()
	return nil
}

func (r *run) warnOfUnchecked() {
	for _, word := range coverWords {
		if reason := r.untraced[word]; reason != "" {
			r.warn("the "+word+" rules were not checked", reason)
		}
	}

	if r.hasFakeClock() {
		r.warn("the timeouts were not checked", "the nodes have a fake clock, so the trace has a constant time")
	}
	if r.program.hasEncodedEntries() {
		r.warn("most rules on logs were not checked", "AppendEntries carries encoded entries, which cannot be counted")
	}
}

// convertGroup adds the events of one group to its records.
func (r *run) convertGroup() error {
	for _, step := range []func() error{r.linkNodes, r.linkCalls, r.checkMessages} {
		if err := step(); err != nil {
			return err
		}
	}

	r.makeCommitInclusive()
	r.findPreVotes()
	r.calibrate()
	r.check()

	// A test that sets the term starts from a state that Raft did not reach, and then even the way of counting is in doubt.
	if reason := r.untraced["term"]; reason != "" && r.program.isUntagged {
		return errors.New(reason)
	}

	r.addEvents()
	return nil
}

// leastValues is the number of values that each kind of record must have.
var leastValues = [probe.Overflowed + 1]int{
	probe.Booted:       probe.Slots + 2,
	probe.Assigned:     probe.Slots + 1,
	probe.Unlocked:     probe.Slots,
	probe.Saved:        probe.Slots + 1,
	probe.Progressed:   3,
	probe.Built:        1,
	probe.Called:       probe.HeaderSlots + 2,
	probe.Returned:     probe.ResponseSlots + 2,
	probe.Entered:      probe.HeaderSlots,
	probe.Answered:     probe.ResponseSlots + 1,
	probe.Proposing:    1,
	probe.Offered:      len(probe.Delivery{}),
	probe.Taken:        len(probe.Delivery{}),
	probe.Declined:     1,
	probe.Compacted:    1,
	probe.Limited:      1,
	probe.Starting:     4,
	probe.Connected:    4,
	probe.Disconnected: 4,
	probe.Crashed:      4,
}

// parseRecord takes the numbers of a record after its count. It returns nil if they are too few.
func parseRecord(v []int64) *record {
	const headLength = 5
	if len(v) < headLength || uint64(v[0]) > probe.Overflowed || len(v) < headLength+leastValues[v[0]] {
		return nil
	}
	return &record{what: int(v[0]), site: int(v[1]), incarnation: v[2], goroutine: v[3], time: v[4], values: v[headLength:]}
}

// decode keeps the records of the last cluster that the test started.
func (r *run) decode(data []byte) error {
	var numbers []int64
	for v, n := binary.Varint(data); n > 0; v, n = binary.Varint(data) {
		numbers = append(numbers, v)
		data = data[n:]
	}

	var starts []*record
	isRunning := false

	// A process that was killed may leave a part of its last record.
	for len(numbers) > 0 && numbers[0] < int64(len(numbers)) {
		end := 1 + max(numbers[0], 0)
		e := parseRecord(numbers[1:end])
		if e == nil {
			return errors.New("its records are damaged")
		}
		numbers = numbers[end:]

		switch {
		case e.what == probe.Overflowed && isRunning:
			return errors.New("a process reached the size limit " +
				"(hint: look for a loop that sends RPCs without waiting, or raise " + goshim.LimitVariable + ")")
		case e.what == probe.Starting:
			starts = append(starts, e)
		case e.what == probe.Booted:
			e.start = findStart(starts, e)
			if !isRunning && !e.isAfter(e.failureOf(r.test)) { // the test was content with the cluster that it has dismantled
				r.records = nil
			}
			isRunning = true
		}

		if isRunning {
			e.position = len(r.records)
			r.records = append(r.records, e)
			isRunning = e.what != probe.Dismantled
		}
	}
	return nil
}

// linkNodes gives each record its node and that node's state.
func (r *run) linkNodes() error {
	boots := map[int64]*record{}
	for _, e := range r.records {
		if e.what == probe.Booted {
			boots[e.incarnation] = e // the outermost constructor's
		}
	}

	byNumber := map[int64]*incarnation{}
	byID := map[int64]*incarnation{} // the latest
	for _, e := range r.records {
		e.node = byNumber[e.incarnation]
		switch {
		case e == boots[e.incarnation]:
			n := &incarnation{id: e.bootID(), boot: e}
			if err := r.checkRestart(byID[n.id], e); err != nil {
				return err
			}

			e.node = n
			byNumber[e.incarnation] = n
			byID[n.id] = n
			r.nodes = append(r.nodes, n)
			r.names[n.id] = r.nameOf(n)
		case e.isFault():
			e.node = byID[e.targetID()]
		case e.node != nil && byID[e.node.id] != e.node && e.what != probe.Called: // some harnesses deliver the requests of a replaced node
			e.node = nil
		}

		if n := e.node; n != nil {
			r.add(n, e)
		}
	}
	return nil
}

// checkRestart returns an error if a boot may not be a restart of old, which is the last node with its ID or nil.
func (r *run) checkRestart(old *incarnation, boot *record) error {
	tracesStops := r.harness.hasFaults || r.program.stop != nil
	switch {
	case old == nil:
	case old.stop == nil && tracesStops:
		return errors.New("two running nodes have the same ID (hint: name each Raft group with rafttrace.Group)")
	case r.startsNewCluster(boot):
		return errors.New("all nodes restart without state, which may be a new cluster (hint: start each cluster in its own t.Run)")
	}
	return nil
}

func (r *run) startsNewCluster(boot *record) bool {
	isEmpty := boot.values[probe.SlotTerm] == r.nodes[0].boot.values[probe.SlotTerm]
	hasPeers := r.program.stop != nil && slices.ContainsFunc(r.nodes, func(n *incarnation) bool { return n.stop == nil })
	return isEmpty && !hasPeers && !r.harness.hasFaults
}

// nameOf returns a node's ID in the trace. That must be a number, so any other string is hashed, and the boot event has its text.
func (r *run) nameOf(n *incarnation) string {
	switch id := n.stringID(); {
	case id == "":
		return strconv.FormatUint(uint64(n.id), 10)
	case matches(`^(0|[1-9]\d{0,17})$`, id): // up to 18 digits always fit in 64 bits; a leading zero would not survive
		return id
	default:
		return model.HashName(id).String()
	}
}

// stringID returns the node's own ID, if that is a string.
func (n *incarnation) stringID() string {
	var text []byte
	for _, b := range n.boot.idText() {
		text = append(text, byte(b))
	}
	return string(text)
}

func (r *run) add(n *incarnation, e *record) {
	if e.what == probe.Booted || e.what == probe.Assigned {
		e.state = (*probe.State)(e.values)
	} else {
		e.state = n.records[len(n.records)-1].state
	}

	switch e.what {
	case probe.Assigned:
		if !n.isActive && r.isPartOfBoot(n, e) { // after the constructor has returned
			n.boot.state = e.state
			n.records = n.records[:1]
		}
	case probe.Called, probe.Entered:
		n.isActive = true
	case probe.Taken:
		n.hasReceiver = true
	case probe.Stopped, probe.Crashed:
		if n.stop == nil {
			n.stop = e
		}
	}
	n.records = append(n.records, e)
}

// linkCalls joins the records of each call by its tag, and those of a handler by its goroutine.
func (r *run) linkCalls() error {
	built := map[int64]*record{} // by tag
	byTag := map[int64]*call{}
	running := map[goroutineKey]*call{}

	for _, e := range r.records {
		goroutine := e.goroutineKey()
		switch c := running[goroutine]; {
		case e.what == probe.Built:
			built[e.builtTag()] = e

		case e.what == probe.Returned:
			c = byTag[e.returnedTag()]
			if c != nil {
				c.returned = e
			}

		case e.node == nil:
		case e.what == probe.Called && e.values[probe.HeaderType] == 0:
			if r.program.isCourseLab() { // another transport may also carry the requests of clients
				return errors.New("the RPC at " + r.where(e) + " is not RequestVote, AppendEntries or InstallSnapshot")
			}

		case e.what == probe.Called:
			c = &call{built: built[e.sentBuiltTag()], sent: e, number: len(byTag) + 1, to: e.destination()}
			byTag[e.values[probe.HeaderTag]] = c
			r.calls = append(r.calls, c)

		case e.what == probe.Entered:
			c = byTag[e.values[probe.HeaderTag]]
			if c == nil {
				return errors.New("the handler at " + r.where(e) + " got a request that no traced call sent")
			}
			if c.entered != nil { // the network has duplicated it
				c = &call{sent: c.sent, number: c.number, to: c.to}
				r.calls = append(r.calls, c)
			}
			c.entered = e
			running[goroutine] = c

		case e.what == probe.Proposing:
			running[goroutine] = &call{entered: e}

		case c == nil:
		case e.what == probe.Answered || e.what == probe.Proposed:
			e.call = c
			c.left = e
			if e.what == probe.Answered && e.returnsError() {
				c.fail()
			}
			delete(running, goroutine)

		default:
			e.call = c
			c.addWork(e)
		}
	}
	return nil
}

func (c *call) addWork(e *record) {
	if c.first == nil {
		c.first = e
	}
	c.last = e
	c.hasAssigned = c.hasAssigned || e.what == probe.Assigned
}

// fail handles a handler that returns an error, so that no reply is sent.
func (c *call) fail() {
	switch {
	case c.left.values[probe.ResponseOK] == 1: // it did all its work, as if the reply were lost
		return
	case c.hasAssigned:
		c.abandoned = c.left
	}

	c.left = nil
	c.hasFailed = true
}

func (r *run) where(e *record) string {
	if p := r.places[e.site]; p != nil {
		return p.File + ":" + strconv.Itoa(p.Line)
	}
	return "an unknown line"
}
