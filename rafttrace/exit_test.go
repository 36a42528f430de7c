package rafttrace

import (
	"log"
	"os"
	"os/exec"
	"regexp"
	"testing"
)

// inChild runs body in a new test binary and returns its output.
func inChild(t *testing.T, body func(), flags ...string) string {
	if os.Getenv("IS_CHILD") != "" {
		body()
		t.SkipNow()
	}
	setUp(t, "")
	cmd := exec.Command(os.Args[0], append(flags, "-test.run=^"+t.Name()+"$")...)
	cmd.Env = append(os.Environ(), "IS_CHILD=1")
	out, _ := cmd.CombinedOutput() // most are meant to fail
	return string(out)
}

func TestPathSurvivesTheProcess(t *testing.T) {
	for name, end := range map[string]func(){
		"fatal": func() { log.Fatal("boom") },
		"panic": func() { go panic("boom"); select {} },
		"pass":  func() {},
	} {
		t.Run(name, func(t *testing.T) {
			out := inChild(t, func() {
				Test(t)
				Start(Config{ID: 1})
				end()
			})
			_, err := os.Stat(regexp.MustCompile(`\S+trace\.log`).FindString(out))
			if hasPath := err == nil; hasPath == (name == "pass") {
				t.Errorf("output: %s", out)
			}
		})
	}
}
