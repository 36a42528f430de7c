package say

import "strings"

// Format returns a template with its values in the place of each {}, in their order. A part in [[ ]] is left out if one of its values
// is missing. The result is empty if any other is.
func Format(template Phrase, values ...Value) string {
	var text strings.Builder

	// Required and optional parts alternate.
	for rest := string(template); rest != ""; {
		var required, optional string
		required, rest, _ = strings.Cut(rest, "[[")
		optional, rest, _ = strings.Cut(rest, "]]")

		filled, isComplete := fillNext(required, &values)
		if !isComplete {
			return ""
		}
		text.WriteString(filled)

		if filled, isComplete := fillNext(optional, &values); isComplete {
			text.WriteString(filled)
		}
	}
	return text.String()
}

// fillNext fills each {} of part with the next of values, which it removes. It reports false if one is missing.
func fillNext(part string, values *[]Value) (filled string, isComplete bool) {
	isComplete = true
	for {
		before, after, hasHole := strings.Cut(part, "{}")
		filled += before
		if !hasHole {
			return filled, isComplete
		}
		if len(*values) == 0 {
			return "", false
		}

		text, isKnown := (*values)[0].Text()
		filled += text
		isComplete = isComplete && isKnown
		part, *values = after, (*values)[1:]
	}
}

// Part returns a clause that another template has made, for use in a longer sentence. It is missing if it is empty.
func Part(clause string) Value {
	if clause == "" {
		return Value{}
	}
	return fixed(clause)
}
