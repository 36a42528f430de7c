package kinds

import (
	"cmp"
	"hash/maphash"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// A Sample is a line that stands for those with the same words, whose numbers are 0 or negative in the same places.
type Sample struct {
	At    model.Position
	Text  string // flat, and not masked
	Lines int64

	record string // as it was written; empty if that is too long
}

// Record returns the sample as it was written, or the empty string if that is too long to keep.
func (s *Sample) Record() string { return s.record }

// A sample is a Sample while the lines are counted.
type sample struct {
	Sample
	signs uint64
}

// typicalLine is which of its lines a sample shows. The first ones are from the start of the cluster, when all indexes are alike.
const typicalLine = 16

func (s *wordSet) addSample(signs uint64, at model.Position, text, record []byte) {
	i := slices.IndexFunc(s.samples, func(x *sample) bool { return x.signs == signs })
	if i < 0 && len(s.samples) == maxSamples {
		return
	}
	if i < 0 {
		i, s.samples = len(s.samples), append(s.samples, &sample{signs: signs})
	}

	x := s.samples[i]
	x.Lines++
	if isPowerOfTwo := x.Lines&(x.Lines-1) == 0; isPowerOfTwo && x.Lines <= typicalLine {
		x.At, x.Text, x.record = at, clip(text), ""
		if len(record) <= maxSampleBytes {
			x.record = string(record)
		}
	}
}

var beforeNumber = ascii.NewSet("=: [(")

// eachSign calls each with the word before each number that has one, and with '-', '0' or '+' for the number.
func eachSign(s []byte, each func(key []byte, sign byte)) {
	for i := 0; i < len(s); i++ {
		from := i
		for i < len(s) && (ascii.IsLetter(s[i]) || s[i] == '_') {
			i++
		}

		gap := beforeNumber.Span(s[i:], len(s))
		if i == from || gap == 0 {
			continue
		}

		switch c := ascii.At(s, i+gap); {
		case c == '-' && ascii.IsDigit(ascii.At(s, i+gap+1)):
			each(s[from:i], '-')
		case c == '0' && !ascii.IsDigit(ascii.At(s, i+gap+1)):
			each(s[from:i], '0')
		case ascii.IsDigit(c):
			each(s[from:i], '+')
		}
	}
}

// hashSigns returns a hash of the numbers of a line that are 0 or negative, by their keys.
func hashSigns(seed maphash.Seed, text []byte) (hash uint64) {
	eachSign(text, func(key []byte, sign byte) {
		if sign != '+' {
			hash += maphash.Bytes(seed, key) * uint64(sign)
		}
	})
	return hash
}

// A candidate is a sample with its words and signs.
type candidate struct {
	Sample
	traits []string // sorted
}

// mostSamples shows a usual line, and two variants such as a heartbeat and a rejection.
const mostSamples = 3

// ofOutcome matches the words of a rejection. It is rare in a healthy run, and a mapping must read it all the same.
var ofOutcome = regexp.MustCompile(`(?i)^(false|no|nack)$|reject|fail|denied|refus`)

// chooseSamples returns a line of the commonest variant, and then those that differ most from the ones chosen.
func chooseSamples(sets []*wordSet, isKept func(word string) bool) (chosen []Sample) {
	pool := listCandidates(sets, isKept)
	distances := make([]int, len(pool)) // from the nearest that is chosen
	for next := 0; len(pool) > 0 && len(chosen) < mostSamples; {
		for i := range pool {
			if d := distance(pool[i].traits, pool[next].traits); len(chosen) == 0 || d < distances[i] {
				distances[i] = d
			}
		}

		chosen = append(chosen, pool[next].Sample)
		if slices.Max(distances) == 0 {
			break
		}
		next = slices.Index(distances, slices.Max(distances))
	}
	return chosen
}

// listCandidates returns one sample for each variant, the most frequent first.
func listCandidates(sets []*wordSet, isKept func(word string) bool) (pool []candidate) {
	byTraits := map[string]int{}
	for _, s := range sets {
		for _, x := range s.samples {
			traits := slices.DeleteFunc(slices.Clone(s.words), func(w string) bool { return !isKept(w) })
			eachSign([]byte(x.Text), func(key []byte, sign byte) {
				if sign != '+' {
					traits = append(traits, string(key)+"="+string(sign))
				}
			})
			slices.Sort(traits)
			traits = slices.Compact(traits)

			key := strings.Join(traits, " ")
			if i, ok := byTraits[key]; ok {
				pool[i].Lines += x.Lines
			} else {
				byTraits[key], pool = len(pool), append(pool, candidate{x.Sample, traits})
			}
		}
	}

	const mostCandidates = 64 // beyond them, the variants differ in their payloads
	slices.SortStableFunc(pool, func(a, b candidate) int { return cmp.Compare(b.Lines, a.Lines) })
	return pool[:min(len(pool), mostCandidates)]
}

// distance counts the traits that only one of two lines has. Another outcome outweighs all others.
func distance(a, b []string) int {
	n := len(a) + len(b) - 2*countShared(a, b)
	outcomes := func(traits []string) []string {
		return slices.DeleteFunc(slices.Clone(traits), func(t string) bool { return !ofOutcome.MatchString(t) })
	}
	if !slices.Equal(outcomes(a), outcomes(b)) {
		n += 2 * maxLineWords
	}
	return n
}
