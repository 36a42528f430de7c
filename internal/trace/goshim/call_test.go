package goshim

import (
	"fmt"
	"strings"
	"testing"
)

func TestArguments(t *testing.T) {
	for _, c := range []struct{ version, args, selected, want string }{
		{"go1.26", "test -run 2A -race -tags a,b ./raft -v", "[./raft] [-race -tags=a,b]",
			"test -overlay -count=1 -run 2A -race -tags a,b ./raft -v"},
		{"go1.26", "-C src test -count 5 . ./kv -args -race", "[. ./kv] []", "-C src test -overlay -count 5 . ./kv -args -race"},
		{"go1.26", "test -debug -run Two -seed 3", "[] []", "test -overlay -count=1 -debug -run Two -seed 3"},
		{"go1.23.4", "test -C src -vet all .", "[.] []", "test -C src -overlay -count=1 -vet all -vet=off ."},
		{"go1.19", "run a.go b.go -race c.go", "[a.go b.go] []", "run -overlay a.go b.go -race c.go"},
		{"go1.19", "run -race . serve", "[.] [-race]", "run -overlay -race . serve"},
	} {
		call := &Call{Args: strings.Fields(c.args)}
		call.GoEnv.GOVERSION = c.version
		isBuild := call.parse()
		got := strings.Join(new(Session).arguments(call, &build{overlayFlag: "-overlay"}), " ")
		if selected := fmt.Sprint(call.Patterns, call.BuildFlags); !isBuild || selected != c.selected || got != c.want {
			t.Errorf("go %s selects %s and becomes %q, want %s and %q", c.args, selected, got, c.selected, c.want)
		}
	}
	for _, args := range []string{"", "vet ./...", "mod tidy", "help test", "test -list .", "build -n"} {
		if (&Call{Args: strings.Fields(args)}).parse() {
			t.Errorf("go %s would be traced", args)
		}
	}
}

// runtime.RaceDisable exists only in a build with the race detector.
func TestRaceFlag(t *testing.T) {
	for flags, want := range map[string]bool{
		"": false, "-race": true, "--race=1": true, "-race=false": false, "-race=0": false, "-race -race=F": false,
	} {
		c := &Call{Args: strings.Fields("run " + flags + " main.go")}
		c.parse()
		if got := c.hasRaceDetector(); got != want {
			t.Errorf("%q: the build has the race detector: %t, want %t", flags, got, want)
		}
	}
}
