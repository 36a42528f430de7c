package picture

import (
	"bytes"
	"compress/gzip"
	_ "embed"
	"encoding/base64"
	"encoding/json"
	"errors"
	"io"
	"reflect"

	"github.com/raftdiag/raftdiag/report"
)

// page is the page without a model. It is built from web/ by `make web`.
//
//go:embed page.html
var page []byte

// hole is where the model goes in the page.
var hole = []byte("<!--model-->")

// packFrom is the size from which the model is compressed. A smaller one stays readable in the page's source.
const packFrom = 1 << 20

// Write writes a self-contained page that shows m.
func Write(w io.Writer, m *Model) error {
	before, after, ok := bytes.Cut(page, hole)
	if !ok {
		return errors.New("the page has no place for a model")
	}

	safe(reflect.ValueOf(m).Elem())

	// Marshal escapes <, > and &: log text cannot end the element that it is in.
	data, err := json.Marshal(m)
	if err != nil {
		return err
	}

	data = report.Harmless(data)
	kind := "application/json"
	if len(data) >= packFrom {
		if data, err = pack(data); err != nil {
			return err
		}
		kind = "application/gzip"
	}

	for _, part := range [][]byte{before, []byte(`<script type="` + kind + `" id="model">`), data, []byte("</script>"), after} {
		if _, err := w.Write(part); err != nil {
			return err
		}
	}
	return nil
}

// safe sanitises all strings of a model for display.
func safe(v reflect.Value) {
	switch v.Kind() {
	case reflect.String:
		if v.CanSet() {
			v.SetString(report.Safe(v.String()))
		}
	case reflect.Pointer:
		if !v.IsNil() {
			safe(v.Elem())
		}
	case reflect.Slice:
		switch v.Type().Elem().Kind() {
		case reflect.String, reflect.Struct, reflect.Slice:
			for i := range v.Len() {
				safe(v.Index(i))
			}
		}
	case reflect.Struct:
		for i := range v.NumField() {
			safe(v.Field(i))
		}
	}
}

// pack compresses the model, in base64.
func pack(data []byte) ([]byte, error) {
	var out bytes.Buffer
	text := base64.NewEncoder(base64.StdEncoding, &out)
	z := gzip.NewWriter(text)
	if _, err := z.Write(data); err != nil {
		return nil, err
	}
	if err := errors.Join(z.Close(), text.Close()); err != nil {
		return nil, err
	}
	return out.Bytes(), nil
}
