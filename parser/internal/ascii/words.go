package ascii

import "strings"

// WordSet returns the set of the words in list, which white space separates.
func WordSet(list string) map[string]bool { return WordMap(map[bool]string{true: list}) }

// WordMap maps each word to the key of its list. A word must occur in only one list.
func WordMap[K comparable](lists map[K]string) map[string]K {
	keys := map[string]K{}
	for key, list := range lists {
		for word := range strings.FieldsSeq(list) {
			keys[word] = key
		}
	}
	return keys
}
