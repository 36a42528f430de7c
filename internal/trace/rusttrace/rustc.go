package rusttrace

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/trace/shim"
)

// runRustc handles one call of the compiler, which is args[0].
func runRustc(args []string, stderr io.Writer) error {
	// Cargo starts by compiling the crate ___ to learn about the target. The cargo of a build script, which has OUT_DIR,
	// runs in the middle of another build.
	if option(args, "--crate-name") == "___" && os.Getenv("OUT_DIR") == "" && !isBuildSeparate() {
		if w, err := (cargoCommand{}).workspace(); err == nil {
			w.evictPlain()
		}
	}

	plain := args
	if next := os.Getenv(nextWrapperVariable); next != "" {
		plain = slices.Concat([]string{next}, args)
	}

	// The library's own unit tests are not a program on it, and cargo check builds nothing that runs.
	root := slices.IndexFunc(args, func(arg string) bool { return libraryAt(arg) != nil })
	if root < 0 || slices.Contains(args, "--test") || !strings.Contains(option(args, "--emit"), "link") {
		return shim.Become(plain...)
	}

	stem := filepath.Join(option(args, "--out-dir"), option(args, "--crate-name")+option(args, "extra-filename"))
	messages, reason := compileHooked(slices.Clone(args), root, stem)
	if reason == nil {
		_, err := stderr.Write(messages)
		return err
	}

	// A version that the hooks do not fit must still build.
	rustc := exec.Command(plain[0], plain[1:]...)
	rustc.Stderr = stderr
	if err := rustc.Run(); err != nil {
		return err
	}

	note(warningNotes, fmt.Sprintf("%s %s ran untraced: %v", os.Getenv("CARGO_PKG_NAME"), os.Getenv("CARGO_PKG_VERSION"), reason))

	// The directory differs in each run, so the next one tries again and can give the reason too.
	return editDependencies(stem, dirVariable)
}

// compileHooked compiles a hooked copy of the library whose crate root is args[root], to the files that start with stem.
// Cargo acts on the compiler's messages at once, so they are returned only on success. The previous wrapper is skipped,
// because a cache such as sccache must not keep the result.
func compileHooked(args []string, root int, stem string) (messages []byte, err error) {
	original := filepath.Dir(args[root])
	dir := stem + ".raftdiag"
	hooked := filepath.Join(dir, filepath.Base(original))
	defer os.RemoveAll(dir)

	if err := libraryAt(args[root]).copyHooked(original, hooked); err != nil {
		return nil, err
	}

	args[root] = filepath.Join(hooked, "lib.rs")
	args = append(args, "--remap-path-prefix", hooked+"="+original) // panics name the real source

	// A library may deny warnings, and cargo caps lints only for packages that are not local.
	if option(args, "--cap-lints") == "" {
		args = append(args, "--cap-lints", "allow")
	}

	if messages, err = exec.Command(args[0], args[1:]...).CombinedOutput(); err != nil {
		return nil, fmt.Errorf("the hooks do not compile: %s", firstError(messages, err))
	}

	escape := strings.NewReplacer(" ", `\ `).Replace
	return messages, editDependencies(stem, hooksVariable, escape(hooked), escape(original))
}

// editDependencies replaces pairs of paths in the files that cargo watches for a crate, and makes cargo rebuild the crate
// when an environment variable changes or is gone.
func editDependencies(stem, variable string, oldNew ...string) error {
	text, err := os.ReadFile(stem + ".d")
	if err != nil {
		return err
	}

	edited := strings.NewReplacer(oldNew...).Replace(string(text))
	value := strings.ReplaceAll(os.Getenv(variable), `\`, `\\`)
	return os.WriteFile(stem+".d", fmt.Appendf(nil, "%s\n# env-dep:%s=%s\n", edited, variable, value), 0o666)
}

// firstError returns the first error among rustc's JSON messages, or else how rustc exited.
func firstError(messages []byte, exit error) string {
	for line := range bytes.Lines(messages) {
		var m struct {
			Level, Message string
			Spans          []struct {
				File string `json:"file_name"`
				Line int    `json:"line_start"`
			}
		}

		if json.Unmarshal(line, &m) != nil || m.Level != "error" {
			continue
		}
		if len(m.Spans) == 0 {
			return m.Message
		}
		return fmt.Sprintf("%s:%d: %s", filepath.Base(m.Spans[0].File), m.Spans[0].Line, m.Message)
	}
	return exit.Error()
}
