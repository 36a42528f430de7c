package intake

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"
)

// busyLog returns a log that has more than a head of lines in each of the seconds. With jitter, two seconds overlap by some lines.
func busyLog(hasJitter bool, seconds ...int) []string {
	var all []string
	for i, second := range seconds {
		for n := range 1500 {
			at := second
			if hasJitter && i > 0 && slices.Contains([]int{1, 3, 5, 7}, n) {
				at = seconds[i-1]
			}
			all = append(all, fmt.Sprintf("2025-03-04T05:06:%02dZ INFO committed node=1 commit=%d\n", at, len(all)))
		}
	}
	return all
}

func TestNewestFirstBeyondTheHead(t *testing.T) {
	for name, all := range map[string][]string{
		"three seconds": busyLog(false, 1, 2, 3),
		"many seconds":  busyLog(false, 1, 2, 3, 4, 5, 6),
		"threads":       busyLog(true, 1, 2, 3, 4, 5, 6),
		"two nodes":     busyLog(false, 1, 2, 3, 4, 5, 1, 2, 3, 4, 5),
	} {
		want := strings.Join(all, "")
		slices.Reverse(all)
		text := []byte(strings.Join(all, ""))
		wide, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().Bytes(text)

		for form, content := range map[string][]byte{
			"plain": text, "gzip": pack(t, Gzip, text), "tar": tarOf(t, member{"n1.log", string(text)}), "UTF-16": wide,
		} {
			f, err := take(t, content)
			if err != nil || f == nil || !f.Logs[0].Turned {
				t.Errorf("%s, %s: not reversed: %v", name, form, err)
				continue
			}
			if got, _ := io.ReadAll(f.Logs[0].Open()); string(got) != want {
				t.Errorf("%s, %s: the lines differ", name, form)
			}
		}
	}
}

// A log that is not reversed is left to the caller with all its bytes, since a pipe is read only once.
func TestBusyLogInOrderStays(t *testing.T) {
	for name, all := range map[string][]string{
		"in order":                busyLog(true, 1, 2, 3, 4, 5),
		"one time":                busyLog(false, 1, 1, 1),
		"concatenated":            busyLog(false, 5, 6, 7, 3, 4, 5, 1, 2, 3),
		"concatenated, short":     busyLog(false, 5, 3, 4, 1, 2),
		"clock set back":          busyLog(false, 30, 1, 2, 3),
		"clock set back, the end": busyLog(false, 30, 1),
	} {
		text := []byte(strings.Join(all, ""))
		for _, content := range [][]byte{text, pack(t, Gzip, text)} {
			d, in := New(Ordinary()), bufio.NewReaderSize(bytes.NewReader(content), headSize)
			if f, err := d.Take(t.Context(), in); f != nil || err != nil {
				t.Errorf("%s: got %+v, %v", name, f, err)
			}
			if rest, _ := io.ReadAll(in); !bytes.Equal(rest, content) {
				t.Errorf("%s: %d of %d bytes are left", name, len(rest), len(content))
			}
			d.Close()
		}
	}
}
