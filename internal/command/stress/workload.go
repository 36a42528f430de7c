package stress

import (
	"crypto/rand"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

// A workload numbers the writes of a run, and gives each its key and value. None of them is that of an earlier run, whose data
// the nodes may still have.
type workload struct {
	first int    // the $N of the first write
	tag   string // in each key and value
}

const (
	// Each $N has six digits at first, so a search for one does not match another.
	leastFirst  = 101_000
	firstRange  = 800_000
	unusedCount = 500 // the numbers below the first, which are never written

	// numberInterval is less than the time between two writes. So the numbers of consecutive runs do not overlap for two hours,
	// and later only by chance.
	numberInterval = 10 * time.Millisecond

	// Values grow by up to mostPadding bytes, in no order. That reveals a buffer that is reused, or a length that is kept.
	mostPadding   = 97
	paddingFactor = 37

	// longestValue is more than the padding, the tag and any number.
	longestValue = 2 * mostPadding
)

func newWorkload(now time.Time) workload {
	const tagLength = 6
	ticks := now.UnixMilli() / numberInterval.Milliseconds()
	return workload{first: leastFirst + int(ticks%firstRange), tag: strings.ToLower(rand.Text()[:tagLength])}
}

// unused returns the i-th number that is never written.
func (w workload) unused(i int) int { return w.first - 1 - i%unusedCount }

// key and value have only lower-case letters and digits, which need no quoting in a shell, a URL or JSON.
func (w workload) key(n int) string { return fmt.Sprintf("k%s%d", w.tag, n) }

// value ends its number with a letter, so that no value contains another.
func (w workload) value(n int) string {
	return fmt.Sprintf("v%s%d%sz", w.tag, n, strings.Repeat("x", n*paddingFactor%mostPadding))
}

// findValues returns the $N of each value of this run in a client's output, once.
func (w workload) findValues(output []byte) (numbers []int) {
	for _, rest := range strings.Split(string(output), "v"+w.tag)[1:] {
		n, err := strconv.Atoi(rest[:len(rest)-len(strings.TrimLeft(rest, "0123456789"))])
		if err == nil && strings.HasPrefix("v"+w.tag+rest, w.value(n)) {
			numbers = append(numbers, n)
		}
	}
	slices.Sort(numbers)
	return slices.Compact(numbers)
}

// An item is the $K and the $N of a call.
type item struct {
	key string
	n   int
}

// item returns that of a key which is written once.
func (w workload) item(n int) item { return item{w.key(n), n} }

// register returns the i-th key of --linearizable, which is overwritten.
func (w workload) register(i int) string { return fmt.Sprintf("r%d%s", i+1, w.tag) }

func (w workload) variables(x item) []string {
	return []string{fmt.Sprint("N=", x.n), "K=" + x.key, "V=" + w.value(x.n)}
}
