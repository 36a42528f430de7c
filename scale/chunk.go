package scale

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"reflect"

	"github.com/apache/beam/sdks/v2/go/pkg/beam"
)

// A chunk is a range of a file on its way between two tasks. Engines limit the size of
// an element, and a part with a very busy group can be of any size.
type chunk struct {
	File   string
	Offset int64
	Data   []byte
}

const chunkSize = 1 << 20

func init() { beam.RegisterType(reflect.TypeFor[chunk]()) }

// send emits content as the chunks of a file.
func send(file string, content io.Reader, emit func(chunk)) error {
	for offset := int64(0); ; offset += chunkSize {
		data, err := io.ReadAll(io.LimitReader(content, chunkSize))
		if err != nil || len(data) == 0 {
			return err
		}
		emit(chunk{file, offset, data})
	}
}

// eachFile calls do with the files of dir that match a pattern, in the order of their names.
func eachFile(dir, pattern string, do func(name string, content io.Reader) error) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return err
	}

	for _, e := range entries {
		if ok, _ := filepath.Match(pattern, e.Name()); !ok {
			continue
		}
		f, err := os.Open(filepath.Join(dir, e.Name()))
		if err != nil {
			return err
		}
		if err := errors.Join(do(e.Name(), f), f.Close()); err != nil {
			return err
		}
	}
	return nil
}

// receive puts chunks together as files in dir.
func receive(dir string, next func(*chunk) bool) error {
	for c := (chunk{}); next(&c); {
		f, err := os.OpenFile(filepath.Join(dir, c.File), os.O_CREATE|os.O_WRONLY, 0o600)
		if err != nil {
			return err
		}
		_, err = f.WriteAt(c.Data, c.Offset)
		if err := errors.Join(err, f.Close()); err != nil {
			return err
		}
	}
	return nil
}
