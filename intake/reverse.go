package intake

import "bytes"

// eachLineReversed calls each with every line and its number, from last to first.
func (t *storedText) eachLineReversed(lines int64, each func(line []byte, n int64) error) error {
	var rest, room []byte // the start of the frame behind, whose line goes on in front
	n := lines
	ended := true // the text's own last newline ends no line of its own
	for i := len(t.frames) - 1; i >= 0; i-- {
		data, _, err := t.frameAt(t.frames[i].from, room)
		if err != nil {
			return err
		}
		room = data[:0]
		if ended {
			data = bytes.TrimSuffix(data, []byte{'\n'})
			ended = false
		}
		for {
			nl := bytes.LastIndexByte(data, '\n')
			if nl < 0 {
				rest = append(bytes.Clone(data), rest...)
				break
			}
			line := data[nl+1:]
			if len(rest) > 0 {
				line = append(bytes.Clone(line), rest...)
				rest = nil
			}
			if err := each(line, n); err != nil {
				return err
			}
			n--
			data = data[:nl]
		}
	}
	if n == 1 {
		return each(rest, 1)
	}
	return nil
}

// reverseRecords reverses the order of a log's records. The lines within a record keep their order.
func (d *Desk) reverseRecords(l *Log) error {
	turned := &Log{Name: l.Name, Written: l.Written, Counted: l.Counted, Turned: true, last: l.last, text: &storedText{in: l.text.in}}
	s := &logWriter{log: turned}
	type kept struct {
		line []byte
		n    int64
	}
	var record []kept
	err := l.text.eachLineReversed(l.lines, func(line []byte, n int64) error {
		record = append(record, kept{bytes.Clone(line), n})
		if l.joined.has(n-1) && len(record) < 1<<16 {
			return nil
		}
		for i := len(record) - 1; i >= 0; i-- {
			if err := s.writeLine(record[i].line, l.Place(record[i].n), i < len(record)-1); err != nil {
				return err
			}
		}
		record = record[:0]
		return nil
	})
	if e := turned.text.finish(); err == nil {
		err = e
	}
	if err != nil {
		return err
	}
	*l = *turned
	return nil
}
