package events

import "testing"

// Thousands separators are accepted unless they could also be a decimal point.
func TestWholeNumbers(t *testing.T) {
	for text, want := range map[string]string{
		"17,138,210": "17138210", "17.138.210": "17138210", "17 138 210": "17138210", "1\u00a0234": "1234", "1,234": "1234", "-5": "-5", "5.0": "5",
		"1E+03": "1000", "1.5e1": "15", "1.50E+01": "15", "5.000": "", "1.23457E+06": "", "1.23E+06": "", "1e30": "", "1,23": "", "12,3456": "", "": "", "5.": "",
	} {
		if got, ok := wholeNumber(text); got != want || ok != (want != "") {
			t.Errorf("%q is %q, not %q", text, got, want)
		}
	}
}
