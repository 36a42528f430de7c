package intake

import "bytes"

// eachLineReversed calls each with every line and its number, from last to first.
func (t *storedText) eachLineReversed(lines int64, each func(line []byte, n int64) error) error {
	var rest, buf []byte // rest is the tail of a line that starts in an earlier frame
	n := lines
	ended := true // the final newline does not start another line
	for i := len(t.frames) - 1; i >= 0; i-- {
		data, _, err := t.frameAt(t.frames[i].from, buf)
		if err != nil {
			return err
		}

		buf = data[:0]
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
	reversed := &Log{Name: l.Name, Written: l.Written, Counted: l.Counted, Turned: true, last: l.last, text: &storedText{in: l.text.in}}
	s := &logWriter{log: reversed}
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

	e := reversed.text.finish()
	if err == nil {
		err = e
	}
	if err != nil {
		return err
	}

	*l = *reversed
	return nil
}
