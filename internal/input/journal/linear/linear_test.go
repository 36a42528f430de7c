package linear

import (
	"math"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
)

func put(value int, began, ended time.Duration) Operation {
	return Operation{IsWrite: true, Value: value, Began: began, Ended: ended}
}

func failedPut(value int, began, ended time.Duration) Operation {
	return Operation{IsWrite: true, Value: value, Began: began, Ended: ended, IsOpen: true}
}

func get(value int, began, ended time.Duration) Operation {
	return Operation{Value: value, Began: began, Ended: ended}
}

func TestCheck(t *testing.T) {
	for name, c := range map[string]struct {
		history []Operation
		want    *Violation
	}{
		"a read during a write":     {[]Operation{put(1, 0, 1), put(2, 2, 5), get(1, 3, 6)}, nil},
		"a failed write lands late": {[]Operation{failedPut(1, 0, 1), put(2, 2, 3), get(2, 4, 5), get(1, 6, 7)}, nil},

		"stale":   {[]Operation{put(1, 0, 3), get(1, 1, 2), put(2, 4, 5), get(1, 6, 7)}, &Violation{Stale, 3, []int{0, 2, 3}}},
		"missing": {[]Operation{put(1, 0, 1), get(Missing, 2, 3)}, &Violation{Stale, 1, []int{0, 1}}},
		"stale after a failed write was read": {[]Operation{put(1, 0, 1), failedPut(2, 2, 3), get(2, 4, 5), get(1, 6, 7)},
			&Violation{Stale, 3, []int{0, 1, 2, 3}}},
		"two orders": {[]Operation{put(1, 0, 2), put(2, 1, 3), get(1, 4, 5), get(2, 6, 7)}, &Violation{Reordered, 2, []int{0, 1, 2, 3}}},
		"unwritten":  {[]Operation{get(1, 0, 1), put(1, 2, 3)}, &Violation{Unwritten, 0, []int{0, 1}}},
	} {
		if got := Check(c.history); !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
	}
}

func isLinearizable(h []Operation) bool {
	var operations []porcupine.Operation
	for _, o := range h {
		ended := int64(o.Ended)
		if o.IsOpen {
			ended = math.MaxInt64
		}
		operations = append(operations, porcupine.Operation{Input: o, Call: int64(o.Began), Return: ended})
	}

	return porcupine.CheckOperations(porcupine.Model{
		Init: func() any { return Missing },
		Step: func(state, input, _ any) (bool, any) {
			o := input.(Operation)
			return o.IsWrite || state == o.Value, o.Value
		},
	}, operations)
}

// drawHistory runs a register that sometimes returns another value. Its times are coarse, so that many touch.
func drawHistory(random *rand.Rand) (h []Operation) {
	current, written := Missing, 0
	for at := range time.Duration(2 + random.IntN(12)) {
		began, ended := 2*at-time.Duration(random.IntN(5)), 2*at+time.Duration(random.IntN(5))
		switch n := random.IntN(10); {
		case n < 3:
			written++
			current, h = written, append(h, put(written, began, ended))
		case n == 3:
			written++
			h = append(h, failedPut(written, began, ended))
		case n < 6:
			h = append(h, get(max(written+1-random.IntN(4), Missing), began, ended))
		default:
			h = append(h, get(current, began, ended))
		}
	}
	random.Shuffle(len(h), func(i, j int) { h[i], h[j] = h[j], h[i] })
	return h
}

func TestAgreesWithPorcupine(t *testing.T) {
	const histories = 20_000
	random, kinds, legal := rand.New(rand.NewPCG(1, 2)), map[Kind]int{}, 0

	for range histories {
		h := drawHistory(random)
		v := Check(h)
		if isLinearizable(h) != (v == nil) {
			t.Fatalf("got %+v for %+v", v, h)
		}
		if v == nil {
			legal++
			continue
		}
		kinds[v.Kind]++

		// The witness must be enough, if each other write may take effect at any time after it began.
		var witness []Operation
		for i, o := range h {
			if slices.Contains(v.Witness, i) {
				witness = append(witness, o)
			} else if o.IsWrite {
				witness = append(witness, failedPut(o.Value, o.Began, o.Ended))
			}
		}
		if len(v.Witness) > 4 || isLinearizable(witness) {
			t.Fatalf("%+v proves nothing about %+v", v, h)
		}
	}

	if rarest := min(legal, kinds[Unwritten], kinds[Stale], kinds[Reordered]); rarest < histories/200 {
		t.Errorf("the histories are one-sided: %d are legal, and the others have the kinds %v", legal, kinds)
	}
}
