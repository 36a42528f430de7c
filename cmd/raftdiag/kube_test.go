package main

import (
	"strings"
	"testing"
)

// As a plugin of kubectl, the program runs kube unless another command is named.
func TestPluginCommand(t *testing.T) {
	for line, want := range map[string]string{
		"": "kube", "--dry-run": "kube --dry-run", "vault -n a": "kube vault -n a",
		"analyze a.log": "analyze a.log", "kube": "kube", "help": "help", "--version": "--version",
	} {
		if got := strings.Join(addPluginCommand(newRoot(), strings.Fields(line)), " "); got != want {
			t.Errorf("%q becomes %q, want %q", line, got, want)
		}
	}
}
