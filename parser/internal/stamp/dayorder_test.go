package stamp

import "testing"

func TestOrderOfDays(t *testing.T) {
	for text, want := range map[string]DayOrder{
		"2026-05-06 10:00:00 a":                                                    noSlashedDates,
		"05/06/2026 10:00:00 a\n05/06/2026 10:00:01 b":                             AmbiguousOrder,
		"05/06/2026 10:00:00 a\n13/06/2026 10:00:01 b":                             dayFirst,
		"05/06/2026 10:00:00 a\n05/13/2026 10:00:01 b":                             monthFirst,
		"05/06/2026 23:59:59 a\n06/06/2026 00:00:01 b":                             dayFirst,
		"05/06/2026 23:59:59 a\n05/07/2026 00:00:01 b":                             monthFirst,
		"12/05/2026 23:59:59 a\n01/06/2026 00:00:01 b":                             dayFirst, // otherwise time would jump back by months
		"06/06/2026 10:00:00 the reading makes no difference\n06/06/2026 10:00:01": monthFirst,
	} {
		if got := FindDayOrder([]byte(text)); got != want {
			t.Errorf("%q: %d, and not %d", text, got, want)
		}
	}
}
