package loggen

import (
	"io"
	"strconv"
)

// WriteCells writes the logs of a larger cluster as events: cells times Nodes nodes, of
// which each cell has c.Groups groups for itself. The groups of cell k are named k-g-N,
// and its nodes have the ids from k*Nodes+1 on. c.Size is that of all cells together.
func WriteCells(c Config, cells int, out func(id int) io.Writer) (Stats, error) {
	c.Form, c.Prefix = Events, false
	c.Size = max(c.Size/int64(cells), 1)
	var all Stats
	for k := range cells {
		c.Seed++
		s, err := Write(c, func(id int) io.Writer { return &cell{k, out(k*Nodes + id), nil} })
		if err != nil {
			return all, err
		}
		all.Bytes, all.Lines, all.Noise = all.Bytes+s.Bytes, all.Lines+s.Lines, all.Noise+s.Noise
		all.Sent, all.Received = all.Sent+s.Sent, all.Received+s.Received
	}
	return all, nil
}

// A cell renames the nodes and groups in the lines written to it.
type cell struct {
	no  int
	to  io.Writer
	buf []byte
}

func (c *cell) Write(lines []byte) (int, error) {
	out := c.buf[:0]
	from := 0
	for i := 0; i+3 < len(lines); i++ {
		if lines[i] != '"' {
			continue
		}

		switch {
		case lines[i+2] == '"' && lines[i+1] >= '1' && lines[i+1] <= '0'+Nodes: // ids are strings, and no other value has one digit
			out = append(out, lines[from:i+1]...)
			out = strconv.AppendInt(out, int64(c.no*Nodes)+int64(lines[i+1]-'0'), 10)
			from = i + 2
			i += 2
		case lines[i+1] == 'g' && lines[i+2] == '-':
			out = append(out, lines[from:i+1]...)
			out = strconv.AppendInt(out, int64(c.no), 10)
			out = append(out, '-')
			from = i + 1
		}
	}

	out = append(out, lines[from:]...)
	c.buf = out
	if _, err := c.to.Write(out); err != nil {
		return 0, err
	}
	return len(lines), nil
}
