package parser

import (
	"bytes"
	"cmp"
	"io"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/logpath"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/intake"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// Log shippers and split(1) cut a log into files whose names do not show that they belong together.
// The files of one directory are one log if they follow each other in time, and either the directory
// is that of one node, or the first and the last file name the same node as their writer. Nothing
// outside the directory counts, so a Unit is joined in the same way when it is read alone.

const (
	pieceSample = 16 << 10                 // bytes that are parsed at each end of a file
	seamOverlap = model.Stamp(time.Second) // threads and loggers write slightly out of order
)

// dateFolders matches the directories in which a shipper files its uploads: 2025/04/08/06.
var dateFolders = regexp.MustCompile(`/20\d\d(?:/\d\d){2,4}$`)

func pieceFolder(s *source) string { return dateFolders.ReplaceAllString(logpath.Dir(s.name), "") }

// A piece is a file, summarised from its first and last lines.
type piece struct {
	src         *source
	first, last model.Stamp
	rank        int             // how reliable the lines with these times are
	envelopes   []envelope.Kind // of these lines
	selves      map[string]bool // the names by which its writer identifies itself
	namesFolder bool            // a line contains the name of its directory
	hasStart    bool            // a server starts or names itself in a line
	hasFailure  bool            // a line shows an error or an exit
}

// joinPieces marks the files that are pieces of one log, so that streams puts them together.
func joinPieces(all []*source, formats *Described) {
	folders := map[[2]string][]*source{}
	for _, st := range streams(all) {
		if s := st.sources[0]; len(st.sources) == 1 && !s.pipe {
			key := [2]string{s.label, pieceFolder(s)}
			folders[key] = append(folders[key], s)
		}
	}

	var p *reader
	for _, files := range folders {
		if len(files) < 2 || areNamedForNodes(files) {
			continue
		}
		if p == nil {
			p = formats.reader()
		}

		var pieces []*piece
		for _, s := range files {
			x := &piece{src: s, selves: map[string]bool{}}
			x.readHead(p)
			pieces = append(pieces, x)
		}

		chains := groupByEnvelope(pieces)
		for _, chain := range chains {
			if len(chain) > 1 && followEachOther(chain, p) {
				chain = insertUndated(chain, pieces)
				if len(chains) == 1 {
					chain = prependBanner(chain, pieces)
				}
				markPieces(chain)
			}
		}
	}
}

// markUploads marks the files in the date folders of one directory as pieces, in the order of their names.
func markUploads(all []*source) {
	folders := map[string][]*source{}
	for _, st := range streams(all) {
		if s := st.sources[0]; len(st.sources) == 1 && dateFolders.MatchString(logpath.Dir(s.name)) {
			folders[pieceFolder(s)] = append(folders[pieceFolder(s)], s)
		}
	}

	for _, files := range folders {
		if areNamedForNodes(files) {
			continue
		}
		for i, s := range files {
			s.piece, s.firstPiece = i+1, files[0].name
		}
	}
}

// areNamedForNodes reports whether the files have names such as node1.log and node2.log, or those of different pods.
func areNamedForNodes(files []*source) bool {
	numbers, writers := map[uint64]bool{}, map[string]bool{}
	for _, s := range files {
		if n := numberOf(path.Base(s.name), false); n.ok && n.n < 100 {
			numbers[n.n] = true
		}
		writers[s.writerName] = true
	}
	return len(numbers) > 1 || len(writers) > 1
}

// groupByEnvelope separates the files of different programs, and sorts each group by time.
func groupByEnvelope(pieces []*piece) (groups [][]*piece) {
	pieces = slices.DeleteFunc(slices.Clone(pieces), func(x *piece) bool { return x.rank == 0 })
	// With timestamps in whole seconds, a short piece can begin at the same time as the next.
	slices.SortStableFunc(pieces, func(a, b *piece) int { return cmp.Or(cmp.Compare(a.first, b.first), cmp.Compare(a.last, b.last)) })
	at := map[envelope.Kind]int{}
	for _, x := range pieces {
		i := len(groups)
		for _, env := range x.envelopes {
			if k, ok := at[env]; ok {
				i = min(i, k)
			}
		}
		if i == len(groups) {
			groups = append(groups, nil)
		}
		groups[i] = append(groups[i], x)
		for _, env := range x.envelopes {
			at[env] = i
		}
	}
	return groups
}

// followEachOther reports whether each file ends before the next begins.
func followEachOther(chain []*piece, p *reader) bool {
	for i, x := range chain[:len(chain)-1] {
		next := chain[i+1].first
		endsBeforeNext := func() bool { return x.last-next <= min(seamOverlap, (x.last-x.first)/2) }
		x.readTail(p, endsBeforeNext)
		if !endsBeforeNext() {
			return false
		}
	}
	return true
}

// insertUndated adds the files without timestamps, such as the rest of a stack trace, if the names
// of all files differ only in their digits and are in the order of time.
func insertUndated(chain, all []*piece) []*piece {
	byName := func(a, b *piece) int { return compareNatural(a.src.name, b.src.name) }
	series := logpath.Program(chain[0].src.name)
	if !slices.IsSortedFunc(chain, byName) || slices.ContainsFunc(chain, func(x *piece) bool { return logpath.Program(x.src.name) != series }) {
		return chain
	}

	for _, x := range all {
		if x.rank == 0 && x.src.piece == 0 && logpath.Program(x.src.name) == series {
			chain = append(chain, x)
		}
	}

	slices.SortFunc(chain, byName)
	return chain
}

// prependBanner prepends the file that has only a server's undated startup lines, if there is exactly one. A file that also
// shows a failure stays separate, since it may be the most recent.
func prependBanner(chain, all []*piece) []*piece {
	banners := slices.DeleteFunc(slices.Clone(all), func(x *piece) bool {
		isBanner := x.rank == 0 && x.hasStart && !x.hasFailure
		return !isBanner || slices.Contains(chain, x)
	})
	if len(banners) != 1 {
		return chain
	}
	maps.Copy(banners[0].selves, chain[0].selves)
	return append(banners, chain...)
}

// markPieces numbers the files of a chain, if they belong to one node.
func markPieces(chain []*piece) {
	first, last := chain[0], chain[len(chain)-1]
	folder := logpath.FolderName(path.Base(pieceFolder(first.src)))
	n := numberOf(folder, false)
	_, container := logpath.Container(first.src.name, "")
	isNodeFolder := n.ok && n.n < 100 || slices.ContainsFunc(chain, func(x *piece) bool { return x.namesFolder })
	hasOneWriter := slices.ContainsFunc(slices.Collect(maps.Keys(first.selves)), func(w string) bool { return last.selves[w] })
	if !isNodeFolder && container == "" && first.src.label == "" && !hasOneWriter {
		return
	}

	for i, x := range chain {
		x.src.piece, x.src.firstPiece = i+1, first.src.name
		if isNodeFolder {
			x.src.writerName = cmp.Or(x.src.writerName, folder)
		}
	}
}

// openText opens and decompresses a file. Errors are reported later, when it is read in full.
func (x *piece) openText() (text io.ReadCloser, file io.ReadSeekCloser, isPacked bool) {
	file, err := x.src.open()
	if err != nil {
		return nil, nil, false
	}

	head := make([]byte, 512)
	n, _ := io.ReadFull(file, head)
	packing := intake.PackingOf(head[:n])
	if text, err = intake.Unpack(io.MultiReader(bytes.NewReader(head[:n]), file), packing); err != nil {
		file.Close()
		return nil, nil, false
	}
	return text, file, packing != intake.Unpacked
}

func (x *piece) readHead(p *reader) {
	text, file, _ := x.openText()
	if text == nil {
		return
	}
	defer closerPair{text, file}.Close()
	data, _ := io.ReadAll(io.LimitReader(text, pieceSample))
	if len(data) == pieceSample {
		data = data[:bytes.LastIndexByte(data, '\n')+1]
	}
	x.addLines(p, data)
}

// readTail samples the end of a file. A compressed file has to be read through, which stops once isNeeded returns false.
func (x *piece) readTail(p *reader, isNeeded func() bool) {
	text, file, isPacked := x.openText()
	if text == nil {
		return
	}
	defer closerPair{text, file}.Close()

	var from io.Reader = text
	if !isPacked {
		if _, err := file.Seek(-pieceSample, io.SeekEnd); err == nil {
			from = file
		}
	}

	for isNeeded() {
		data, _ := io.ReadAll(io.LimitReader(from, 64*pieceSample))
		_, lines, _ := bytes.Cut(data[max(len(data)-pieceSample, 0):], []byte{'\n'})
		x.addLines(p, lines[:bytes.LastIndexByte(lines, '\n')+1])
		if len(data) < 64*pieceSample {
			return
		}
	}
}

// addLines takes the times of the most reliable lines: a known envelope outranks a date in a banner,
// and a full date one without a year.
func (x *piece) addLines(p *reader, data []byte) {
	if folder := path.Base(pieceFolder(x.src)); len(folder) > 3 && strings.ContainsAny(folder, "0123456789") && strings.Trim(folder, "0123456789-") != "" {
		x.namesFolder = x.namesFolder || bytes.Contains(data, []byte(folder))
	}

	p.Clock.Written = x.src.written()
	for line := range bytes.Lines(data) {
		var it item.Item
		p.readLine(bytes.TrimSuffix(line, []byte{'\n'}), &it)
		p.Extra = p.Extra[:0]
		if y := it.Event.Symptom; y != nil && len(y.Self) > 0 && !isOnEveryHost.MatchString(y.Self[0]) {
			x.selves[strings.Clone(y.Self[0])] = true
		}

		if y := it.Event.Symptom; y != nil {
			x.hasStart = x.hasStart || y.Sign == model.StartedUp || y.Sign == model.NamesItself
			isExit := y.Sign == model.Died || y.Sign == model.ShuttingDown
			x.hasFailure = x.hasFailure || y.Level >= model.Error || isExit
		}

		rank := 1
		if it.Envelope != envelope.Bare {
			rank += 2
		}
		if it.Guess == stamp.Exact {
			rank++
		}
		if it.Event.Time == model.NoStamp || rank < x.rank {
			continue
		}
		if rank > x.rank {
			x.rank, x.first, x.envelopes = rank, it.Event.Time, nil
		}

		x.last = it.Event.Time
		if !slices.Contains(x.envelopes, it.Envelope) {
			x.envelopes = append(x.envelopes, it.Envelope)
		}
	}
}

// isOnEveryHost matches names and addresses that do not identify a node.
var isOnEveryHost = regexp.MustCompile(`^(?:127\.|0\.0\.0\.0|\[::|:|localhost|default$|$)`)

// IsPieceOfReadLog reports whether any file of the log that a source belongs to has events.
func (r *Result) IsPieceOfReadLog(name string) bool { return r.hasEvents(r.sources[name]) }

// nameNumber returns the node number in the source's path. The number in a piece's file name is only a sequence number.
func (s *source) nameNumber() nameNumber {
	if s.piece > 0 {
		return fileNumber(pieceFolder(s) + "/log")
	}
	return fileNumber(s.name)
}
