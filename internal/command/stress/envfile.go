package stress

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

var (
	// assignment matches NAME=VALUE up to the end of its line. A quoted value may span lines, and a comment follows a blank.
	assignment = regexp.MustCompile(`^[ \t]*(?:export[ \t]+)?([A-Za-z_]\w*)[ \t]*=[ \t]*?` +
		`(?:'([^'\x00]*)'|"((?:[^"\\\x00]|\\[^\x00])*)"|((?:[^'"\s\x00][^\n\x00]*?)??))[ \t]*(?:[ \t]#.*)?(?:\n|$)`)

	escapes = strings.NewReplacer(`\n`, "\n", `\"`, `"`, `\\`, `\`, `\$`, `$`)
)

// readEnvFile returns the variables of a .env file, apart from our own. Their values are not expanded. A line that is no assignment
// is an error if isNeeded holds for its first word. The other lines may be meant for another tool.
func readEnvFile(path string, isNeeded func(name string) bool) (map[string]string, error) {
	text, err := readTextFile(path)
	if err != nil {
		return nil, err
	}

	values := map[string]string{}
	for rest := text; rest != ""; {
		if m := assignment.FindStringSubmatch(rest); m != nil {
			if !slices.Contains(ownVariables, m[1]) {
				values[m[1]] = m[2] + escapes.Replace(m[3]) + m[4]
			}
			rest = rest[len(m[0]):]
			continue
		}

		// The error does not quote the line, which may have a secret.
		line, next, _ := strings.Cut(rest, "\n")
		line = strings.TrimSpace(line)
		if name := variableName.FindString(strings.TrimPrefix(line, "export ")); line != "" && line[0] != '#' && isNeeded(name) {
			return nil, fmt.Errorf("%s:%d: want NAME=VALUE, with each quote closed", path, 1+strings.Count(text[:len(text)-len(rest)], "\n"))
		}
		rest = next
	}
	return values, nil
}
