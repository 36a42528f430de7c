package steps

import (
	"bytes"
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"runtime"
	"slices"
	"strings"
	"sync"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/timeline"
)

// A scanned describes one log's scan output.
type scanned struct {
	facts
	from fs.FS
	name string // the name of its files, without their extensions
	head []byte
}

// has reports whether the log has a file for part.
func (s *scanned) has(part int) bool {
	if part == signsFile && s.Signs {
		return true
	}
	return part == factsFile || slices.Contains(s.Holds, part)
}

// A scanSet combines the logs of several scans.
type scanSet struct {
	logs   []*scanned
	parts  int
	result *parser.Result
	lines  *lines

	following sync.Mutex // serializes calls to result.Follow
}

// load reads the facts of all logs of the scans.
func load(ctx context.Context, scans []fs.FS, formats *parser.Described) (*scanSet, error) {
	l := &scanSet{}
	byName := map[string]*scanned{}
	for _, from := range scans {
		names, err := fs.Glob(from, "*"+factsEnd)
		if err != nil {
			return nil, err
		}

		for _, name := range names {
			if err := ctx.Err(); err != nil {
				return nil, err
			}

			s := &scanned{from: from, name: strings.TrimSuffix(name, factsEnd)}
			err := sections(from, name, string(rune(tagHeader)), func(_ byte, b []byte) error {
				s.head = b
				return json.Unmarshal(b, &s.facts)
			})

			if err != nil {
				return nil, err
			}
			if same := byName[s.name]; same != nil && bytes.Equal(same.head, s.head) {
				continue // the log was scanned twice
			}

			byName[s.name] = s
			l.logs = append(l.logs, s)
		}
	}

	if len(l.logs) == 0 {
		return nil, errors.New("no scan found (hint: raftdiag scan LOG... -o DIR writes one)")
	}

	l.parts = l.logs[0].Parts
	var states []*parser.State
	for _, s := range l.logs {
		if s.Parts != l.parts {
			return nil, fmt.Errorf("%s was scanned in %d parts, but %s in %d (hint: use the same --parts for all scans)",
				l.logs[0].Log, l.parts, s.Log, s.Parts)
		}
		states = append(states, s.State)
		s.State = nil
	}

	l.lines = &lines{blocks: map[string][]lineBlock{}}
	var err error
	if l.result, err = parser.Join(states, formats, l.lines.text); err != nil {
		return nil, err
	}

	for _, s := range l.logs {
		for _, x := range s.Samples {
			if x.Trace != nil {
				l.result.Follow(x.Source, x.Writer, x.Group, *x.Trace)
			}
		}
	}
	return l, nil
}

type sink = func(*model.Event)

// replay adds the events in the given files of every log to store. If only is not nil, it skips all other named groups.
// tap, which may be nil, gets the events of each source before store.
func (l *scanSet) replay(ctx context.Context, store *timeline.Store, files []int, only *string, workers int, tap func(sink) sink) error {
	add := map[string]func(*model.Event){}
	for _, t := range l.result.Turns() {
		open := store.Open
		if t.GoesOn {
			open = store.Continue
		}
		add[t.Source] = open(t.Source, t.Order)
		if tap != nil {
			add[t.Source] = tap(add[t.Source])
		}
	}

	each := func(s *scanned) error {
		for _, part := range files {
			if !s.has(part) {
				continue
			}
			if err := ctx.Err(); err != nil {
				return err
			}
			if err := l.replayFile(s, part, add, only); err != nil {
				return err
			}
		}
		return nil
	}

	if workers <= 0 {
		workers = runtime.GOMAXPROCS(0)
	}

	next := make(chan *scanned)
	errs := make([]error, min(workers, len(l.logs)))
	var wg sync.WaitGroup
	for i := range errs {
		wg.Go(func() {
			defer abort.ExitOnPanic()
			for s := range next {
				if errs[i] == nil {
					errs[i] = each(s)
				}
			}
		})
	}

	for _, s := range l.logs {
		next <- s
	}

	close(next)
	wg.Wait()
	return errors.Join(errs...)
}

func (l *scanSet) replayFile(s *scanned, part int, add map[string]func(*model.Event), only *string) error {
	name := fileName(s.name, part)
	d := &decoder{}
	source := ""
	var to func(*model.Event)
	err := sections(s.from, name, string([]rune{tagEvents, tagTraces, tagLines}), func(tag byte, b []byte) error {
		switch tag {
		case tagTraces:
			return l.follow(d, b)
		case tagLines:
			return l.lines.add(b)
		}

		return d.events(b, func(e *model.Event) {
			if only != nil && e.Group != "" && e.Group != *only {
				return
			}
			if to == nil || e.Pos.Source != source {
				source, to = e.Pos.Source, add[e.Pos.Source]
				if to == nil {
					d.bad = true
					return
				}
			}
			to(e)
		})
	})

	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("the scan of %s is incomplete: %s is missing (hint: copy that file too, or scan the log again)", s.Log, path.Base(name))
	}
	return err
}

// follow reads a traces section, which identifies the nodes of lanes whose lines name none.
func (l *scanSet) follow(d *decoder, b []byte) error {
	l.following.Lock()
	defer l.following.Unlock()

	for len(b) > 0 {
		var v [4]uint64
		for i := range v {
			n := 0
			if v[i], n = binary.Uvarint(b); n <= 0 {
				return errDamaged
			}
			b = b[n:]
		}
		if v[0] == 0 || v[0] > uint64(len(d.lanes)) {
			return errDamaged
		}
		lane := d.lanes[v[0]-1]
		l.result.Follow(lane.source, lane.writer, lane.group, parser.Trace{Self: v[1], To: v[2], ToAll: v[3] != 0})
	}
	return nil
}

// shard configures store as one shard, with samples of the groups in the others.
func (l *scanSet) shard(store *timeline.Store, first bool) {
	samples := map[string][]timeline.Sample{}
	for _, s := range l.logs {
		for _, x := range s.Samples {
			samples[x.Source] = append(samples[x.Source], timeline.Sample{Writer: x.Writer, Group: x.Group, Node: model.NodeID(x.Node)})
		}
	}
	store.Apart(first, samples)
}

// quoteError returns an error if a line could not be quoted, since that would change the report.
func (l *scanSet) quoteError() error {
	if err := l.lines.err(); err != nil {
		return err
	}
	if err := l.result.Lost(); err != nil {
		return fmt.Errorf("quote lines: %w (hint: run this step where the logs are, or scan with --keep-lines)", err)
	}
	return nil
}
