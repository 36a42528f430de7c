package termtext

import (
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"
	"pgregory.net/rapid"
)

func TestHang(t *testing.T) {
	for _, c := range []struct{ name, label, indent, text, want string }{
		{"flags and names stay whole", "", "", "then run it --full for more no-quorum", "then run it\n--full for more\nno-quorum"},
		{"a long word stays whole", "", "  ", "see /var/log/etcd-1/member.log now", "see\n  /var/log/etcd-1/member.log\n  now"},
		{"a hanging indent", "Fix: ", "     ", "log each message once", "Fix: log each\n     message\n     once"},
		{"no room beside the label", "A long label: ", "  ", "message", "A long label:\n  message"},
		{"wide characters", "", "", "a 写入失败写入失败 写入 失败", "a\n写入失败写入失败\n写入 失败"},
		{"inner spaces stay", "", "", "DOWN  since 16:00  no leader", "DOWN  since\n16:00  no leader"},
		{"a coloured label", "\x1b[1mFix:\x1b[0m ", "", "log it once", "\x1b[1mFix:\x1b[0m log it once"},
		{"no text", "Fix: ", "  ", "", "Fix:"},
	} {
		if got := Hang(c.label, c.indent, c.text, 16); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestClip(t *testing.T) {
	lines := []string{"one two", "three", "fourteen"}
	if got, want := Clip(lines, 2, 9, "…"), []string{"one two", "three fo…"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}

	for _, limit := range []int{0, 3} {
		if got, want := Clip(lines, limit, 9, "…"), []string{"one two", "three", "fourteen"}; !slices.Equal(got, want) {
			t.Errorf("limit %d: got %q", limit, got)
		}
	}
}

func TestTable(t *testing.T) {
	got := Table([][]string{{"NODE", "TERM", "STATE"}, {"节点-1", "7", "\x1b[31mdown\x1b[0m"}, {"b", "12"}}, 1)
	want := []string{"  NODE    TERM  STATE", "  节点-1     7  \x1b[31mdown\x1b[0m", "  b         12"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// drawText draws a line with hyphens, runs of spaces, and characters that take no, one and two columns.
func drawText(t *rapid.T) string {
	pieces := []string{"a", "quorum", "-", "--", " ", "  ", "写", "é", "e\u0301", "\u200d", "👩‍👩‍👧", "🇩🇪", "‼️", "1\ufe0f\u20e3", "\u3000"}
	return strings.Join(rapid.SliceOfN(rapid.SampledFrom(pieces), 0, 20).Draw(t, "pieces"), "")
}

// Wrapping loses only spaces, and a line is too wide only if it is one word.
func TestWrapKeepsTextAndWidth(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		text, width := drawText(t), rapid.IntRange(2, 30).Draw(t, "width")
		lines := Wrap(text, width, width)
		if got, want := Squeeze(strings.Join(lines, " ")), Squeeze(text); got != want {
			t.Fatalf("got %q, want %q", got, want)
		}

		for _, line := range lines {
			if strings.Trim(line, " ") != line || ansi.StringWidth(line) > width && strings.Contains(line, " ") {
				t.Fatalf("line %q at width %d", line, width)
			}
		}
		for _, line := range Wrap(SplitLongWords(text, width), width, width) {
			if ansi.StringWidth(line) > width {
				t.Fatalf("line %q of split words at width %d", line, width)
			}
		}
	})
}

// Each row is one line, with every cell whole and in the column that Measure gives it.
func TestTableAgreesWithMeasure(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		cell := rapid.OneOf(rapid.Just(""), rapid.Custom(drawText))
		rows := rapid.SliceOfN(rapid.SliceOfN(cell, 0, 4), 0, 4).Draw(t, "rows")
		widths := Measure(rows)

		var want []string
		for _, row := range rows {
			line := ""
			for i, cell := range row {
				line = Pad(line, widths[:i].Total()+Gap) + cell
			}
			want = append(want, strings.TrimRight(line, " "))
		}

		if got := Table(rows); !slices.Equal(got, want) {
			t.Fatalf("got %q, want %q", got, want)
		}
	})
}
