//go:build ignore

package hooks

import (
	"io"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"strings"
)

// The calls of the program's code that must return.
const (
	raftdiagApplying = iota
	raftdiagSnapshotting
	raftdiagPersisting
	raftdiagRestoring
	raftdiagStoring
	raftdiagNotifying
)

var raftdiagWatched = [...]string{
	"FSM.Apply", "FSM.Snapshot", "FSMSnapshot.Persist", "FSM.Restore", "LogStore.StoreLogs", "Config.NotifyCh",
}

func (t *raftdiagTracer) claim(work int) {
	if t != nil {
		t.watches[work].claim()
	}
}

// run makes a watched call of a method of receiver. The frequent ones always run on one goroutine, which has claimed them.
// facts has the entry up to which it stores or applies if it succeeds.
func (t *raftdiagTracer) run(work int, receiver interface{}, fields raftdiagJSON, facts raftdiagFacts, call func() error) error {
	if t == nil {
		return call()
	}

	method := raftdiagWatched[work]
	isFrequent := work == raftdiagApplying || work == raftdiagStoring
	if !isFrequent {
		t.claim(work)
	}

	facts.work = work
	facts.isWatched = true
	facts.text = `,"method":"` + method + `"` + string(fields)
	t.noteFacts("enter", raftdiagJSON(facts.text), facts)
	t.update(1, false)
	defer t.update(-1, false)

	t.watches[work].begin()
	err := call()
	t.watches[work].end()

	var at raftdiagSite
	if err != nil || !isFrequent { // locate uses reflection, which is too slow for every entry
		at = t.locate(receiver, method)
	}
	if isFrequent {
		fields = nil
	}
	if err != nil {
		facts.index = 0
	}

	t.write(at, "return", fields.text("method", method).failure(err), facts)
	return err
}

// result traces the outcome of a call that is not watched, and returns err.
func (t *raftdiagTracer) result(receiver interface{}, method string, fields raftdiagJSON, err error) error {
	if t != nil {
		t.call(t.locate(receiver, method), "return", fields.text("method", method).failure(err))
	}
	return err
}

// locate returns the declaration of a method. For one of the library or of a dependency, it returns the call of NewRaft.
func (t *raftdiagTracer) locate(receiver interface{}, method string) raftdiagSite {
	// Through a pointer, a method with a value receiver is a generated wrapper without a source file.
	for typ := reflect.TypeOf(receiver); typ != nil; typ = typ.Elem() {
		if m, ok := typ.MethodByName(method[strings.IndexByte(method, '.')+1:]); ok {
			at := raftdiagSite{m.Func.Pointer() + 1} // like a return address
			f, _ := runtime.CallersFrames(at[:1]).Next()
			isDependency := strings.Contains(f.File, "@v") || strings.Contains(f.File, "/vendor/")
			if strings.HasSuffix(f.File, ".go") && !isDependency && !strings.HasPrefix(f.Function, raftdiagPackage) {
				return at
			}
		}

		if typ.Kind() != reflect.Ptr {
			break
		}
	}
	return t.at
}

func (t *raftdiagTracer) notifying() {
	if t != nil {
		t.watches[raftdiagNotifying].begin()
	}
}

func (t *raftdiagTracer) notified() {
	if t != nil {
		t.watches[raftdiagNotifying].end()
		t.note("return", raftdiagJSON(nil).text("method", raftdiagWatched[raftdiagNotifying]))
	}
}

func (t *raftdiagTracer) queue(e *Log) *Log {
	if t != nil && e.Type == LogCommand {
		t.lastCommand = e.Index
	}
	return e
}

// dispatched records that all entries up to index are applied once the last command is. The others bypass the FSM.
func (t *raftdiagTracer) dispatched(index uint64) {
	if t != nil {
		t.noteFacts("dispatch", raftdiagIndex(index).num("command", t.lastCommand), raftdiagFacts{index: index, command: t.lastCommand})
	}
}

func raftdiagIndex(index uint64) raftdiagJSON { return raftdiagJSON(nil).num("index", index) }

func (r *Raft) raftdiagApply(e *Log) interface{} {
	if r.raftdiag == nil {
		return r.fsm.Apply(e)
	}
	return r.raftdiagApplyBatch(func([]*Log) []interface{} { return []interface{}{r.fsm.Apply(e)} }, []*Log{e})[0]
}

func (r *Raft) raftdiagApplyBatch(apply func([]*Log) []interface{}, entries []*Log) (results []interface{}) {
	if r.raftdiag == nil {
		return apply(entries)
	}

	fields := raftdiagJSON(nil).key("committed_entries").logs(entries)
	_ = r.raftdiag.run(raftdiagApplying, r.fsm, fields, raftdiagLastOf(entries), func() error {
		results = apply(entries)
		r.raftdiag.noteErrors(r.fsm, entries, results)
		return nil
	})
	return results
}

// noteErrors records the results that are errors. The library passes them to a future that nobody may read.
func (t *raftdiagTracer) noteErrors(fsm FSM, entries []*Log, results []interface{}) {
	for i := 0; t != nil && i < len(results) && i < len(entries); i++ {
		if err, ok := results[i].(error); ok {
			b := t.node.openRecord("apply_error").num("index", entries[i].Index)
			b = b.key("errors").raw(`[{"content":`).quoted(raftdiagErrorText(err)).raw("}]")
			t.node.record(t.locate(fsm, "FSM.Apply"), b)
		}
	}
}

func (r *Raft) raftdiagSnapshot() (s FSMSnapshot, err error) {
	_ = r.raftdiag.run(raftdiagSnapshotting, r.fsm, nil, raftdiagFacts{}, func() error {
		if s, err = r.fsm.Snapshot(); err == ErrNothingNewToSnapshot { // an FSM may decline
			return nil
		}
		return err
	})
	return s, err
}

func (r *Raft) raftdiagPersist(req *reqSnapshotFuture, sink SnapshotSink) error {
	return r.raftdiag.run(raftdiagPersisting, req.snapshot, raftdiagIndex(req.index), raftdiagFacts{}, func() error {
		return req.snapshot.Persist(sink)
	})
}

type raftdiagRestorer struct {
	FSM
	t    *raftdiagTracer
	meta *SnapshotMeta
}

func (r *Raft) raftdiagRestorer(meta *SnapshotMeta) FSM {
	return raftdiagRestorer{r.fsm, r.raftdiag, meta}
}

func (f raftdiagRestorer) Restore(data io.ReadCloser) error {
	fields := raftdiagIndex(f.meta.Index).num("size", uint64(f.meta.Size))
	return f.t.run(raftdiagRestoring, f.FSM, fields, raftdiagFacts{index: f.meta.Index}, func() error { return f.FSM.Restore(data) })
}

func (r *Raft) raftdiagCreate(v SnapshotVersion, index, term uint64, c Configuration, cIndex uint64,
	trans Transport) (SnapshotSink, error) {
	sink, err := r.snapshots.Create(v, index, term, c, cIndex, trans)
	return sink, r.raftdiag.result(r.snapshots, "SnapshotStore.Create", raftdiagIndex(index), err)
}

// raftdiagClose also notes a snapshot that is missing from the library's store, whose Close succeeds after Cancel.
func (r *Raft) raftdiagClose(sink SnapshotSink) error {
	err := sink.Close()

	isMissing := false
	if own, ok := sink.(*FileSnapshotSink); ok && err == nil {
		_, statErr := os.Stat(filepath.Join(own.store.path, own.ID()))
		_, storeErr := os.Stat(own.store.path) // a test's cleanup may have removed the whole store
		isMissing = os.IsNotExist(statErr) && storeErr == nil
	}
	return r.raftdiag.result(sink, "SnapshotSink.Close", raftdiagJSON(nil).flag("failed", isMissing), err)
}

func (r *Raft) raftdiagOpen(id string) (*SnapshotMeta, io.ReadCloser, error) {
	meta, data, err := r.snapshots.Open(id)
	return meta, data, r.raftdiag.result(r.snapshots, "SnapshotStore.Open", nil, err)
}

// raftdiagList is called when a follower needs a snapshot.
func (r *Raft) raftdiagList() ([]*SnapshotMeta, error) {
	list, err := r.snapshots.List()
	return list, r.raftdiag.result(r.snapshots, "SnapshotStore.List", raftdiagJSON(nil).flag("failed", err == nil && len(list) == 0), err)
}

func (r *Raft) raftdiagStoreLogs(entries []*Log) error {
	if r.raftdiag == nil {
		return r.logs.StoreLogs(entries)
	}
	return r.raftdiag.run(raftdiagStoring, r.logs, raftdiagJSON(nil).key("entries").logs(entries), raftdiagLastOf(entries), func() error {
		return r.logs.StoreLogs(entries)
	})
}

// raftdiagGetLog traces only wrong results. An entry may be missing after the end of the log, or in a snapshot.
func (r *Raft) raftdiagGetLog(index uint64, e *Log) error {
	err := r.logs.GetLog(index, e)
	if err == nil && e.Index == index {
		return nil
	}

	if snapshot, _ := r.getLastSnapshot(); index > r.getLastIndex() || index <= snapshot && err == ErrLogNotFound {
		return err
	}
	return r.raftdiag.result(r.logs, "LogStore.GetLog", raftdiagIndex(index).flag("failed", err == nil), err)
}

func (r *Raft) raftdiagDeleteRange(from, to uint64) error {
	return r.raftdiag.result(r.logs, "LogStore.DeleteRange", raftdiagIndex(to).num("first", from), r.logs.DeleteRange(from, to))
}

func (r *Raft) raftdiagSet(key, value []byte) error {
	return r.raftdiag.result(r.stable, "StableStore.Set", nil, r.stable.Set(key, value))
}

func (r *Raft) raftdiagSetUint64(key []byte, value uint64) error {
	return r.raftdiag.result(r.stable, "StableStore.SetUint64", nil, r.stable.SetUint64(key, value))
}
