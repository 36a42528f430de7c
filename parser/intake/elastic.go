package intake

import (
	"regexp"
	"slices"
	"strings"

	"github.com/tidwall/gjson"
)

// Elasticsearch's option fields flattens a document to a list of values for each dotted name. Kibana's CSV is made of those lists,
// formatted for display. This file turns both into the cells of an ordinary table.

// isHitOfFields reports whether an object is a hit that has only the flattened document.
func isHitOfFields(v gjson.Result) bool {
	return v.Get("_index").Exists() && v.Get("fields").IsObject() && !v.Get("_source").Exists()
}

// rowOfHit returns the cells of such a hit under the document's names. They keep their positions, and the longer lists follow.
func rowOfHit(hit gjson.Result, cells []cell) []cell {
	row := slices.Clone(cells)
	for i := range row {
		name, isOfDocument := strings.CutPrefix(row[i].name, "fields.")
		if !isOfDocument {
			name = ""
		}
		row[i].name = name
	}

	for name, values := range hit.Get("fields").ForEach {
		if values.IsArray() && values.Get("#").Int() > 1 {
			row = append(row, cell{name: name.Str, value: values.Raw})
		}
	}
	return row
}

// isOfKibana reports whether a cell shows that Kibana wrote its row: the index, or a time such as May 6, 2024 @ 10:11:12.000.
func isOfKibana(c cell) bool {
	if c.name == "_index" {
		return true
	}
	if !strings.Contains(c.value, " @ ") {
		return false
	}
	_, isTime := parseTimeCell(c.value)
	return isTime
}

var (
	groupedNumber = regexp.MustCompile(`^-?[1-9]\d{0,2}(?:,\d{3})+(?:\.\d+)?$`)
	// listItem needs a digit, as IDs and addresses have. Words with commas between them may be a sentence.
	listItem = regexp.MustCompile(`^[\w.:/@-]*\d[\w.:/@-]*$`)
)

// undoKibanaFormats restores the names and values of a row.
func undoKibanaFormats(cells []cell) {
	for i := range cells {
		c := &cells[i]
		c.name, c.value = unescapeFormula(c.name), ungroupDigits(unescapeFormula(c.value))
		if c.value == "(empty)" {
			c.value = ""
		} else if list, ok := kibanaList(c.value); ok && rankColumnName(messageRole, c.name) == 0 {
			c.value = list
		}
	}
}

// unescapeFormula removes the apostrophe that keeps a spreadsheet from computing a cell.
func unescapeFormula(s string) string {
	if len(s) > 1 && s[0] == '\'' && isOneOf(s[1], "=+-@") {
		return s[1:]
	}
	return s
}

func ungroupDigits(s string) string {
	if !strings.Contains(s, ",") || !groupedNumber.MatchString(s) {
		return s
	}
	return strings.ReplaceAll(s, ",", "")
}

// kibanaList converts values that were joined with commas to a JSON array.
func kibanaList(s string) (list string, ok bool) {
	if !strings.Contains(s, ", ") {
		return "", false
	}

	var items []string
	for item := range strings.SplitSeq(s, ", ") {
		item = ungroupDigits(item)
		if !listItem.MatchString(item) {
			return "", false
		}
		items = append(items, typedField("", item).value.Raw)
	}
	return "[" + strings.Join(items, ",") + "]", true
}
