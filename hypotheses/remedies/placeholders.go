package remedies

import (
	"net"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/shell"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

var (
	hexID        = regexp.MustCompile(`^[0-9a-f]{12,16}$`)
	uuidID       = regexp.MustCompile(`^[0-9a-f]{8}-([0-9a-f]{4}-){3}[0-9a-f]{12}$`)
	address      = regexp.MustCompile(`^(\[[0-9a-fA-F:]+\]|[0-9A-Za-z.-]+):[0-9]{2,5}$`)
	absolutePath = regexp.MustCompile(`(?:^|[ "'=])(/[\w./-]+)`)
	// placeholder matches the words of a command that may be filled in. docs/FORMATS.md defines them.
	placeholder = regexp.MustCompile(`\b(SUCCESSOR_ID|NODE_ID|NODE_ADDR|NODE|HEALTHY|PEER_HOST|PEER_PORT|PEER_URL|MEMBERS|JOINED|PEERS)\b`)
	// dataDirWord matches the packs' placeholders for a data directory.
	dataDirWord = regexp.MustCompile(`\b(DATA_DIR|STORAGE_PATH|STORE_DIR)\b`)
)

// fillRemedy returns r with its placeholders replaced by the scene's nodes and values.
func (s *scene) fillRemedy(r systems.Remedy) model.Remedy {
	fill := func(text string) string { return s.fillProse(text, s.roles[concerned]) }
	r.Title = s.chooseTitle(&r)
	out := model.Remedy{Cause: s.cause, Title: fill(r.Title), On: fill(roleWord.FindString(r.Title)), If: fill(r.If),
		Destroys: fill(r.Destroys), NotWhen: fill(r.NotWhen), Keep: fill(r.Keep),
		Versions: r.Versions, Source: r.Source, Tried: strings.Join(r.Tried, ", "), Steps: []model.RemedyStep{}}
	if when, action, isSpecialCase := r.SplitTitle(); when != "" {
		out.When, out.Action, out.IsSpecialCase = fill(when), fill(action), isSpecialCase
	}

	steps := slices.DeleteFunc(slices.Clone(r.Steps), func(step systems.Step) bool { return step.Unless != "" && s.roles[role(step.Unless)] != nil })
	for len(steps) > 0 {
		n := 1
		for n < len(steps) && steps[n].Each == steps[0].Each {
			n++
		}
		out.Steps, steps = append(out.Steps, s.fillBlock(steps[:n])...), steps[n:]
	}
	return out
}

// fillBlock fills steps that have the same Each. They are repeated for each node of that role.
func (s *scene) fillBlock(block []systems.Step) (out []model.RemedyStep) {
	each := role(block[0].Each)
	nodes := s.roles[each]
	if each == "" || nodes == nil {
		subject := s.roles[concerned]
		if each != "" {
			subject = nil
		}
		for _, step := range block {
			if each != "" && each != concerned {
				step.Does = nodeWord.ReplaceAllString(step.Does, string(each))
			}
			out = append(out, s.fillStep(step, subject, nil))
		}
		return out
	}

	for i := range nodes {
		for _, step := range block {
			out = append(out, s.fillStep(step, nodes[i:i+1], nodes[:i+1]))
		}
	}
	return out
}

var nodeWord = regexp.MustCompile(`\bNODE\b`)

// fillStep fills a step, with subject as NODE. done lists the nodes that its block has already handled.
func (s *scene) fillStep(step systems.Step, subject, done []string) model.RemedyStep {
	run := placeholder.ReplaceAllStringFunc(step.Run, func(word string) string {
		if value := s.findValue(word, subject, done); value != "" && !s.isGuessed {
			return value
		}
		return word
	})

	fill := func(text string) string { return s.fillProse(text, subject) }
	out := model.RemedyStep{Run: run, Does: fill(step.Does), Destroys: fill(step.Destroys), ReadOnly: step.IsReadOnly()}
	if place, on, action := step.SplitDoes(); place != "" {
		out.Place, out.On, out.Action = fill(place), fill(on), fill(action)
	}
	return out
}

// findValue returns the value of a command's placeholder, or "" if it is unknown.
func (s *scene) findValue(word string, subject, done []string) string {
	switch word {
	case "HEALTHY":
		return s.findValue("NODE", s.roles[healthy], nil)
	case "SUCCESSOR_ID":
		return s.findValue("NODE_ID", s.findSuccessor(), nil)
	case "MEMBERS":
		removed := slices.DeleteFunc(slices.Clone(s.roles[concerned]), func(node string) bool { return slices.Contains(s.voters, node) })
		if len(s.voters) == 0 {
			return ""
		}
		return s.joinValues(slices.Concat(s.voters, removed), s.formatMember)
	case "JOINED":
		if s.roles[newest] == nil || done == nil {
			return ""
		}
		return s.joinValues(slices.Concat(s.roles[newest], done), s.formatMember)
	case "PEERS":
		return s.joinValues(s.roles[intact], s.formatPeer)
	}

	if len(subject) != 1 {
		return ""
	}

	node := subject[0]
	host, port, _ := net.SplitHostPort(s.findAlias(node, address)) // both are empty without an address
	switch word {
	case "NODE":
		return s.findName(node)
	case "NODE_ID":
		return s.findAlias(node, hexID, uuidID)
	case "NODE_ADDR":
		return s.findAlias(node, address)
	case "PEER_HOST":
		return host
	case "PEER_PORT":
		return port
	}
	return s.findPeerURL(node)
}

// joinValues is a list with a value for each node, or "" if one is missing.
func (s *scene) joinValues(nodes []string, value func(node string) string) string {
	var list []string
	for _, node := range nodes {
		list = append(list, value(node))
	}
	if slices.Contains(list, "") {
		return ""
	}
	return strings.Join(list, ",")
}

// formatMember is an entry of etcd's --initial-cluster.
func (s *scene) formatMember(node string) string {
	if name, url := s.findName(node), s.findPeerURL(node); name != "" && url != "" {
		return name + "=" + url
	}
	return ""
}

// formatPeer is an entry of hashicorp/raft's peers.json, for a command that has it within single quotes.
func (s *scene) formatPeer(node string) string {
	id, at := s.findAlias(node, uuidID), s.findAlias(node, address)
	switch {
	case s.settings.IDFile == "":
		id = s.findName(node)
	case len(s.roles[intact]) == 1: // the logs may name an id that an earlier peers.json got wrong
		id = `'"$(cat ` + s.settings.IDFile + `)"'`
	}

	if id == "" || at == "" {
		return ""
	}
	return `{"id":"` + id + `","address":"` + at + `","non_voter":false}`
}

// fillDataDir fills in the data directory if the logs give the same one for all available members. Otherwise it uses a shell
// variable, and inserts a step that sets it before its first use.
func (s *scene) fillDataDir(r *model.Remedy, proof []model.Quote) {
	first := slices.IndexFunc(r.Steps, func(step model.RemedyStep) bool { return dataDirWord.MatchString(step.Run) })
	dir := s.findDataDir()
	if dir == "" && r.Destroys == "" { // a path from an error never goes into a command that moves data
		dir = findDirInPaths(s.dataFolder, proof)
	}

	if dir != "" {
		texts := []*string{&r.Title, &r.When, &r.Action, &r.Destroys, &r.NotWhen, &r.Keep}
		for i := range r.Steps {
			texts = append(texts, &r.Steps[i].Run, &r.Steps[i].Does, &r.Steps[i].Action)
		}
		for _, text := range texts {
			*text = dataDirWord.ReplaceAllLiteralString(*text, dir)
		}
	} else if first >= 0 && s.settings.FindDataDir != "" {
		word := dataDirWord.FindString(r.Steps[first].Run)
		on := s.findNodesOfDataDir(r.Steps)
		action := "find the data directory, and save it in a shell variable. If it is wrong or empty, set " + word + " yourself"
		for i := range r.Steps {
			r.Steps[i].Run = dataDirWord.ReplaceAllString(r.Steps[i].Run, `"$${$1:?}"`)
		}
		r.Steps = slices.Insert(r.Steps, first, model.RemedyStep{Run: word + "=$(" + s.settings.FindDataDir + `); echo "$` + word + `"`,
			Does: "on " + on + ": " + action, Place: "on " + on, On: on, Action: action})
	}
}

// findNodesOfDataDir returns where the steps need the data directory: one place if all name it, else all available members.
func (s *scene) findNodesOfDataDir(steps []model.RemedyStep) string {
	var places []string
	for _, step := range steps {
		if dataDirWord.MatchString(step.Run) {
			places = append(places, step.On)
		}
	}

	places = slices.Compact(places)
	if len(places) == 1 && places[0] != "" {
		return places[0]
	}
	return s.fillProse("REMAINING", nil)
}

// findDirInPaths takes the data directory from the first line with a path into its folder:
//
//	write /var/lib/etcd/member/wal/0.tmp: no space left on device
func findDirInPaths(folder string, lines []model.Quote) string {
	for _, q := range lines {
		for _, path := range absolutePath.FindAllStringSubmatch(q.Text, -1) {
			if dir, _, found := strings.Cut(path[1]+"/", "/"+folder+"/"); found && folder != "" && isSafeDir(dir) {
				return dir
			}
		}
	}
	return ""
}

// isSafeArgument reports whether a word from a log may replace a placeholder. It must not need quoting, since the
// placeholder may already be inside quotes, and must not look like a flag or a relative path.
func isSafeArgument(word string) bool {
	return len(word) <= 128 && shell.IsPlain(word) && !strings.ContainsAny(word[:1], "-.")
}

// isSafeDir reports whether a path from a log is absolute, below the root, and a safe argument.
func isSafeDir(dir string) bool {
	return strings.HasPrefix(dir, "/") && strings.Trim(dir, "/.") != "" && !strings.Contains(dir, "..") && isSafeArgument(dir)
}

// fillGroup puts the name of a Raft group into a command, if the probe defines how.
func fillGroup(command string, how *systems.GroupName, group string) string {
	if how == nil {
		return command
	}

	match := how.Match.FindStringSubmatchIndex(group)
	if match == nil {
		return command
	}

	var pairs []string
	for _, p := range how.Fill {
		if word := string(how.Match.ExpandString(nil, p.Value, group, match)); isSafeArgument(word) {
			pairs = append(pairs, p.Key, word)
		}
	}
	return strings.NewReplacer(pairs...).Replace(command)
}
