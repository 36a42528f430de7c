package steps

import (
	"encoding/binary"
	"maps"
	"slices"

	"github.com/klauspost/compress/zstd"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// keptLines records which output files need each line of a source. It uses two bytes per line, since nearly every line
// belongs to a single file.
type keptLines struct {
	first []uint16        // by line: its first file plus fileBias; 0 if it has none
	more  map[int64][]int // by line: its other files
}

// fileBias makes the number of every file positive.
const fileBias = 1 - signsFile

func (k *keptLines) add(line int64, file int) {
	if line <= 0 {
		return
	}

	for int64(len(k.first)) <= line {
		k.first = append(k.first, 0)
	}

	switch code := uint16(file + fileBias); {
	case k.first[line] == 0:
		k.first[line] = code
	case k.first[line] != code && !slices.Contains(k.more[line], file):
		if k.more == nil {
			k.more = map[int64][]int{}
		}
		k.more[line] = append(k.more[line], file)
	}
}

// keep notes the lines of e that a report may quote.
func (f *feed) keep(file int, e *model.Event) {
	if !f.s.o.KeepLines {
		return
	}

	f.kept.add(e.Pos.Line, file)
	if st := e.Status; st != nil {
		f.kept.add(st.Begin, file)
		f.kept.add(st.LeaderLine, file)
		for _, line := range st.Lines {
			f.kept.add(line, file)
		}
		for i := range st.Peers {
			f.kept.add(st.Peers[i].Line, file)
		}
	}
}

// blockSize is the amount of text compressed at once. Quoting a line decompresses its whole block.
const blockSize = 1 << 15

// keepLines writes the lines that were noted.
func (s *scanner) keepLines(r *parser.Result) error {
	if !s.o.KeepLines {
		return nil
	}

	pack, err := zstd.NewWriter(nil, zstd.WithEncoderConcurrency(1), zstd.WithEncoderLevel(zstd.SpeedFastest))
	if err != nil {
		return err
	}
	defer pack.Close()

	for _, f := range s.feeds {
		f.kept.add(r.OngoingErrors(f.source).Last, signsFile) // it may have given no event
		f.writeLines(r, pack)
	}
	return s.firstErr
}

// writeLines rereads the source sequentially and writes the kept lines.
func (f *feed) writeLines(r *parser.Result, pack *zstd.Encoder) {
	type block struct {
		first, last int64
		text        []byte
	}

	open := map[int]*block{}
	end := func(file int) {
		b, to := open[file], f.s.files[file]
		f.s.flush(file, to)
		if f.s.firstErr != nil {
			return
		}
		head := appendString(nil, f.source)
		head = binary.AppendUvarint(head, uint64(b.first))
		head = binary.AppendUvarint(head, uint64(b.last))
		to.to.section(tagLines, pack.EncodeAll(b.text, head))
	}

	put := func(file int, line int64, text string) {
		b := open[file]
		switch {
		case b == nil:
			b = &block{first: line, last: line}
			open[file] = b
		case len(b.text) >= blockSize:
			end(file)
			*b = block{line, line, b.text[:0]}
		}
		b.text = appendString(binary.AppendUvarint(b.text, uint64(line-b.last)), text)
		b.last = line
	}

	for i, code := range f.kept.first {
		if code == 0 {
			continue
		}
		line := int64(i)
		text := r.Text(model.Position{Source: f.source, Line: line})
		put(int(code)-fileBias, line, text)
		for _, file := range f.kept.more[line] {
			put(file, line, text)
		}
	}

	for _, file := range slices.Sorted(maps.Keys(open)) {
		end(file)
	}
	f.kept = keptLines{}
}
