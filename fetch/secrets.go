package fetch

import "strings"

// secrets are the credentials of a source. They never appear in a message, even if a server or a library echoes them.
type secrets []string

func (s *secrets) add(values ...string) {
	for _, v := range values {
		if len(v) > 3 { // a shorter one would blank ordinary words
			*s = append(*s, v)
		}
	}
}

func (s secrets) clear(text string) string {
	for _, v := range s {
		text = strings.ReplaceAll(text, v, "[hidden]")
	}
	return text
}

// hide returns an error whose message has no secret in it.
func (s secrets) hide(err error) error {
	if err == nil {
		return nil
	}
	if text := err.Error(); s.clear(text) != text {
		return hidden{s.clear(text), err}
	}
	return err
}

type hidden struct {
	text string
	err  error
}

func (h hidden) Error() string { return h.text }
func (h hidden) Unwrap() error { return h.err }
