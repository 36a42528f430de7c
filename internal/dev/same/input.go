package main

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/rogpeppe/go-internal/txtar"
)

// An input is logs to analyze, or a command that prints a page.
type input struct {
	name   string
	isPage bool
	args   []string // the whole command line of a page; otherwise the arguments of analyze
	extra  []string // "args" of want.json; kept apart because events rejects the flags of analyze
	files  []txtar.File
	stdin  []byte
}

// isInSample depends on the name alone, so new cases do not move the sample.
func (in input) isInSample() bool { return crc32.ChecksumIEEE([]byte(in.name))%sampleStep == 0 }

// hash covers all that a run on the input depends on, apart from the binary.
func (in input) hash() string {
	h := sha256.New()
	fmt.Fprintf(h, "%q %q %d\n%s", environment(), in.commands(), len(in.stdin), in.stdin)
	for _, f := range in.files {
		fmt.Fprintf(h, "%q %d\n%s", f.Name, len(f.Data), f.Data)
	}
	return fmt.Sprintf("%.12x", h.Sum(nil))
}

// commands returns the command lines of the input, by the name of what they
// print. They run in a folder beside the folder "out".
func (in input) commands() map[string][]string {
	if in.isPage {
		return map[string][]string{"page": in.args}
	}
	logs := slices.DeleteFunc(slices.Clone(in.args), isFlag)
	analyze := []string{"analyze", "-o", "text", "-o", "text=../out/full", "-o", "json=../out/json", "-o", "markdown=../out/markdown"}
	return map[string][]string{
		"screen": slices.Concat(analyze, in.extra, in.args),
		"events": append([]string{"events"}, logs...),
	}
}

func isFlag(arg string) bool { return strings.HasPrefix(arg, "--") }

// readCases returns the cases below the folders, each with its variants. A case
// is a txtar file, a folder that holds an expectation, or a folder of logs only.
func readCases(folders []string) ([]input, error) {
	var inputs []input
	for _, folder := range folders {
		err := filepath.WalkDir(folder, func(path string, d fs.DirEntry, err error) error {
			var in input
			var next error
			switch {
			case err != nil:
				return err
			case strings.HasSuffix(path, ".txtar"):
				in, err = readTextCase(path)
			case d.IsDir() && isCaseFolder(path):
				in, err = readCaseFolder(path)
				next = fs.SkipDir
			default:
				return nil
			}

			if err != nil {
				return fmt.Errorf("read the case %s: %w", path, err)
			}

			inputs = append(inputs, in.withVariants()...)
			return next
		})

		if err != nil {
			return nil, err
		}
	}
	return inputs, nil
}

// readTextCase reads the format that cmd/raftdiag/cases_test.go describes.
func readTextCase(path string) (input, error) {
	archive, err := txtar.ParseFile(path)
	if err != nil {
		return input{}, err
	}

	unescape := strings.NewReplacer("<ESC>", "\x1b", "<NUL>", "\x00", "<CR>", "\r", "<BAD>", "\xff\xfe")
	in := input{name: filepath.ToSlash(path)}
	var names []string
	for _, f := range archive.Files {
		text, _, _ := strings.Cut(unescape.Replace(string(f.Data)), "<CUT>")
		switch f.Name {
		case "want":
		case "args":
			in.args = strings.Fields(text)
		case "stdin":
			in.stdin = []byte(text)
		default:
			if !filepath.IsLocal(f.Name) {
				return input{}, fmt.Errorf("the file %s lies outside the case", f.Name)
			}
			in.files, names = append(in.files, txtar.File{Name: f.Name, Data: []byte(text)}), append(names, f.Name)
		}
	}

	if in.args == nil {
		in.args = names
	}
	return in, nil
}

func isExpectation(name string) bool {
	return slices.Contains([]string{"expect.json", "truth.json", "want.json", "cmd"}, name)
}

func isCaseFolder(path string) bool {
	entries, _ := os.ReadDir(path) // the walk reports the error
	return slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return isExpectation(e.Name()) }) ||
		len(entries) > 0 && !slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return e.IsDir() || strings.HasSuffix(e.Name(), ".txtar") })
}

func readCaseFolder(folder string) (input, error) {
	in := input{name: filepath.ToSlash(folder)}
	files := os.DirFS(folder)
	var err error
	if in.extra, err = readExtraArgs(files); err != nil {
		return input{}, fmt.Errorf("want.json: %w", err)
	}

	err = fs.WalkDir(files, ".", func(name string, d fs.DirEntry, err error) error {
		isMetadata := isExpectation(name) || name == "README.md"
		if err != nil || !d.Type().IsRegular() || isMetadata {
			return err
		}
		data, err := fs.ReadFile(files, name)
		in.files, in.args = append(in.files, txtar.File{Name: name, Data: data}), append(in.args, name)
		return err
	})
	return in, err
}

// readExtraArgs returns "args" of the folder's want.json, if it has one, such as ["--test-outcome", "failed"].
func readExtraArgs(folder fs.FS) ([]string, error) {
	data, err := fs.ReadFile(folder, "want.json")
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	var want struct{ Args []string }
	err = json.Unmarshal(data, &want)
	return want.Args, err
}

// withVariants returns the input, its first half, and its first log alone if it has several.
func (in input) withVariants() []input {
	half := input{name: in.name + " (half)", args: in.args, extra: in.extra, stdin: cutInHalf(in.stdin)}
	for _, f := range in.files {
		half.files = append(half.files, txtar.File{Name: f.Name, Data: cutInHalf(f.Data)})
	}

	if len(in.files) < 2 {
		return []input{in, half}
	}

	one := input{name: in.name + " (one log)", extra: in.extra, files: in.files[:1]}
	one.args = slices.DeleteFunc(slices.Clone(in.args), func(arg string) bool {
		return slices.ContainsFunc(in.files[1:], func(f txtar.File) bool { return arg == f.Name || strings.HasSuffix(arg, "="+f.Name) })
	})
	return []input{in, half, one}
}

// cutInHalf returns the first half of the lines of a log, unpacked if it was gzip.
// raftdiag detects compression by content, so the file can keep its name.
func cutInHalf(log []byte) []byte {
	if z, err := gzip.NewReader(bytes.NewReader(log)); err == nil {
		log, _ = io.ReadAll(z) // the readable part of a damaged file is a valid input
	}
	lines := bytes.SplitAfter(log, []byte("\n"))
	return bytes.Join(lines[:len(lines)/2], nil)
}
