// Package datadir reads what the data directory of a Raft server shows: its hard state, the
// ends and terms of its log, its members, and where damage begins. It knows etcd's member/
// and the raft.db of hashicorp/raft, Vault's included.
//
// Files are opened read-only, and are neither locked nor mapped. That is why the package has its
// own reader of bbolt files: bbolt's takes a lock that keeps a server from starting, and
// faults on a damaged page. Of the entries and of the application's buckets it keeps only checksums.
//
// [Directory.String] is the result as text, which package status reads like the output of a command.
package datadir

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
	"unicode"
)

// A Directory is what one data directory shows.
type Directory struct {
	Path    string
	Label   string // what the user calls its node; may be empty
	Host    string // the machine that holds it, if its text is to be read on another
	System  string // etcd, vault or hashicorp/raft
	Self    string // its id; empty if the directory does not hold it
	Cluster string
	Members []Member

	Term, Commit, Applied *uint64
	Vote                  string
	Snapshot              Entry // the last entry that its newest snapshot covers
	Log                   Log

	Damage    []string // what cannot be read, each a clause
	IsPartial bool     // the log may go on after its last entry here
	IsInUse   bool     // its files changed while they were read
}

// A Member is one of the members that a directory lists.
type Member struct {
	ID, Name, Address string
	IsLearner         bool
}

// An Entry is the place of an entry in a log, with a checksum of its content.
type Entry struct {
	Index, Term uint64
	Sum         uint32
}

// A Log holds entries with consecutive indexes.
type Log []Entry

// add appends an entry. As in Raft, it replaces those from its index on. After a gap, which a
// snapshot leaves, the log begins anew.
func (l *Log) add(e Entry) {
	if n := uint64(len(*l)); n > 0 && e.Index >= (*l)[0].Index && e.Index-(*l)[0].Index <= n {
		*l = append((*l)[:e.Index-(*l)[0].Index], e)
		return
	}
	*l = append((*l)[:0], e)
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// Last returns the last entry of the log or of the snapshot.
func (d *Directory) Last() Entry {
	if n := len(d.Log); n > 0 && d.Log[n-1].Index >= d.Snapshot.Index {
		return d.Log[n-1]
	}
	return d.Snapshot
}

// A damageError says what is wrong with the content of a file. Any other error is of the reading.
type damageError string

func (e damageError) Error() string { return string(e) }

func damagef(format string, args ...any) error { return damageError(fmt.Sprintf(format, args...)) }

// note keeps the damage of a file, and returns any other error.
func (d *Directory) note(file string, err error) error {
	if damage := damageError(""); errors.As(err, &damage) {
		d.Damage = append(d.Damage, fmt.Sprintf("%s is damaged (%s)", file, damage))
		return nil
	}
	return err
}

// Read reads a directory for which [Is] holds. Damage is a result and no error.
func Read(ctx context.Context, path string) (*Directory, error) {
	read := readHashicorp
	if isEtcd(path) {
		read = readEtcd
	}
	for tries := 1; ; tries++ {
		d, before := &Directory{Path: path}, listTimes(path)
		err := read(ctx, d)
		d.IsInUse = !maps.EqualFunc(before, listTimes(path), time.Time.Equal)
		switch {
		case d.IsInUse && tries < 3 && ctx.Err() == nil && (len(d.Damage) > 0 || errors.Is(err, fs.ErrNotExist)):
			continue
		case errors.Is(err, fs.ErrPermission):
			return nil, fmt.Errorf("read the data directory %s: %w (hint: run raftdiag as the server's user)", path, err)
		case err != nil:
			return nil, fmt.Errorf("read the data directory %s: %w", path, err)
		case d.IsInUse: // a page that is reused under the reader looks damaged
			d.Damage, d.IsPartial = nil, true
		}
		return d, nil
	}
}

// listTimes returns when each file of a directory that is read was last written.
func listTimes(path string) map[string]time.Time {
	times := map[string]time.Time{}
	for _, name := range slices.Concat(listFiles(path, "wal", ".wal"), []string{"snap/db", "raft.db", "../vault.db"}) {
		if info, err := os.Stat(filepath.Join(path, name)); err == nil {
			times[name] = info.ModTime()
		}
	}
	return times
}

// listFiles returns the regular files of a folder of dir with an ending, sorted, as paths from dir.
func listFiles(dir, folder, ending string) (names []string) {
	entries, _ := os.ReadDir(filepath.Join(dir, folder))
	for _, e := range entries {
		if name := folder + "/" + e.Name(); strings.HasSuffix(name, ending) && isFile(dir, name) {
			names = append(names, name)
		}
	}
	return names
}

func isFile(path ...string) bool {
	info, err := os.Stat(filepath.Join(path...))
	return err == nil && info.Mode().IsRegular()
}

// maxTerms is how many of a log's terms the text lists: the newest.
const maxTerms = 32

// String returns the lines that package status reads.
func (d *Directory) String() string {
	var b strings.Builder
	line := func(is bool, format string, args ...any) {
		if is {
			fmt.Fprintf(&b, format+"\n", args...)
		}
	}
	line(true, "raftdiag data directory: %s", toWord(d.Path))
	line(true, "system: %s", d.System)
	line(true, "self: %s", strings.Join(d.listOwnWords(), " "))
	line(d.Cluster != "", "cluster: %s", d.Cluster)
	for _, figure := range []struct {
		key string
		n   *uint64
	}{{"term", d.Term}, {"commit", d.Commit}, {"applied", d.Applied}} {
		if figure.n != nil {
			line(true, "%s: %d", figure.key, *figure.n)
		}
	}
	line(d.Vote != "", "vote: %s", toWord(d.Vote))
	line(d.Snapshot.Index > 0, "snapshot: index %d, term %d", d.Snapshot.Index, d.Snapshot.Term)
	last := d.Last()
	line(!d.IsPartial, "last entry: index %d, term %d", last.Index, last.Term)
	line(d.IsPartial, "last entry read: index %d, term %d", last.Index, last.Term)
	var runs []string
	for rest := d.Log; len(rest) > 0; {
		n, sum := 0, uint32(0)
		for ; n < len(rest) && rest[n].Term == rest[0].Term; n++ {
			sum = sum*16777619 + rest[n].Sum
		}
		runs, rest = append(runs,
			fmt.Sprintf("entries: %d to %d, term %d, checksum %08x", rest[0].Index, rest[n-1].Index, rest[0].Term, sum)), rest[n:]
	}
	for _, run := range runs[max(len(runs)-maxTerms, 0):] {
		line(true, "%s", run)
	}
	for _, m := range d.Members {
		line(!m.IsLearner, "voter: %s", strings.Join(m.listWords(), " "))
		line(m.IsLearner, "learner: %s", strings.Join(m.listWords(), " "))
	}
	for _, damage := range d.Damage {
		line(true, "damage: %s", strings.Map(toPrintable, damage))
	}
	line(d.IsInUse, "in use: a server wrote to the files while they were read, so they were not checked for damage")
	return b.String()
}

// listOwnWords returns the id, the name and the address of the directory's node. Without a file
// that holds the id, a folder may be called as a member is; else host and path stand for the node.
func (d *Directory) listOwnWords() []string {
	self := Member{ID: d.Self}
	folders := strings.Split(filepath.ToSlash(d.Path), "/")
	if i := slices.IndexFunc(d.Members, func(m Member) bool {
		return m.ID == d.Self || d.Self == "" && (m.ID == d.Label || d.Label == "" && slices.Contains(folders, m.ID))
	}); i >= 0 {
		self = d.Members[i]
	}
	if self.Name = cmp.Or(d.Label, self.Name); self.ID+self.Name == "" {
		self.Name = strings.TrimPrefix(d.Host+"@"+d.Path, "@")
	}
	return self.listWords()
}

func (m Member) listWords() (words []string) {
	for _, w := range []string{m.ID, m.Name, m.Address} {
		if w != "" && !slices.Contains(words, toWord(w)) {
			words = append(words, toWord(w))
		}
	}
	return words
}

// toWord makes one printable word of a name, which may come from a damaged file.
func toWord(s string) string {
	return strings.ReplaceAll(strings.Map(toPrintable, s[:min(len(s), 255)]), " ", "_")
}

func toPrintable(r rune) rune {
	if !unicode.IsPrint(r) {
		return '?'
	}
	return r
}
