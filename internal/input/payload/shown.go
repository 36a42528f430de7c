package payload

import (
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
)

// This file lists what a statement or a mapped line may show. A key alone is not enough, since a program may use it for something
// else, as in source=ann. So the value must have the form of that key too.

// A scope is a kind of object, with its own list of fields.
type scope uint8

const (
	inRecord   scope = iota // the line, and the objects in which a logger or a collector puts its fields
	inSpan                  // of tracing
	inSource                // the caller, as an object
	inError                 // an error, as an object
	inMessage               // the value of the key raft
	inSnapshot              // of that message
	inEntry
	inOther // an object of the program's own
)

// All keys are as spell returns them.
var (
	// messageKeys hold the text of a statement. The other textKeys do so only in a line without those.
	messageKeys = setOf("msg message event")
	textKeys    = setOf("msg message event action name formattedmessage shortmessage log line body text m mt textpayload")

	timeKeys   = setOf("time timestamp ts t asctime timemillis instant realtimetimestamp sourcerealtimetimestamp datetime")
	levelKeys  = setOf("level levelname lvl l loglevel severity severitytext priority")
	loggerKeys = setOf("logger loggername module")
	callerKeys = setOf("caller source src file filename pathname location callsite callerfilename")
	lineKeys   = setOf("line lineno linenumber callerlinenumber")

	// objects has the keys whose values are searched for fields, by the scope of the key.
	objects = map[scope]map[string]scope{
		inRecord: {
			"fields": inRecord, "attributes": inRecord, "attrs": inRecord, "labels": inRecord, "extra": inRecord, "mdc": inRecord,
			"kvplist": inRecord, "properties": inRecord, "log": inRecord, "span": inSpan, "spans": inSpan,
			"source": inSource, "src": inSource, "caller": inSource, "origin": inSource, "callsite": inSource,
			"error": inError, "err": inError, "raft": inMessage, "kubernetes": inOther, "resource": inOther,
		},
		inSource:   {"file": inSource},
		inMessage:  {"snapshot": inSnapshot},
		inSnapshot: {"metadata": inSnapshot, "confstate": inSnapshot},
	}

	messageNumbers = setOf("type msgtype to from term logterm log index commit committerm reject rejecthint hint vote " +
		"requestsnapshot priority deprecatedpriority")
	snapshotNumbers = setOf("index term voters learners votersoutgoing learnersnext autoleave")
	entryNumbers    = setOf("term index type entrytype synclog")
)

var documentedKeys = func() map[string]stage.Key {
	keys := map[string]stage.Key{"err": stage.Error}
	for k := range stage.NumKeys {
		keys[spell(k.String())] = k
	}
	return keys
}()

var typeNames = func() map[string]bool {
	names := map[string]bool{}
	for _, t := range stage.Types {
		names[spell(t.Name)] = true
	}
	return names
}()

var (
	blank      = regexp.MustCompile(`^(?:null|nil|<nil>|None|\[\]|\{\}|)$`)
	flag       = regexp.MustCompile(`^(?i:true|false|[01])$`)
	oneWord    = regexp.MustCompile(`^[^\s"'{}=,]{1,128}$`)
	nodeList   = regexp.MustCompile(`^[\[({]?[^{}=]*[\])}]?$`)
	roleName   = regexp.MustCompile(`^(?i:(?:\w+(?:\.|::)|state)?(?:leader|follower|(?:pre_?)?candidate|learner))$`)
	enumName   = regexp.MustCompile(`^(?:Msg|Entry)[A-Z][A-Za-z]+\d?$`)
	numberList = regexp.MustCompile(`^\[?(?:[[:xdigit:]]+[ ,/]*)+\]?$`)
	sourceFile = regexp.MustCompile(`^[\w@./\\:+~-]*\.` +
		`(?:go|rs|py|java|kt|scala|[cm]?[jt]s|c|cc|cpp|cxx|h|hpp|cs|exs?|erl|rb|zig|swift)(?::\d+){0,2}$`)
	timeOfDay = regexp.MustCompile(`\d:\d\d:\d\d`)
	clock     = regexp.MustCompile(`^(?:[\d\s:.,/+TZ-]|[A-Z][a-z]{2}\b|[A-Z]{2,4}\b|"(?:epochSecond|nanoOfSecond)"|[{}])+$`)
)

// isShown reports whether the line may show a field with a name, in a scope. value has no quotes.
func (m *masker) isShown(in scope, name, value string) bool {
	switch in {
	case inRecord:
		return m.isDocumented(name, value) || m.isOfLogger(name, value)
	case inSpan:
		return m.isDocumented(name, value) || name == "name" && oneWord.MatchString(value)
	case inSource:
		return sourceFile.MatchString(value) || lineKeys[name] && isNumber(value) || name == "function" || name == "func"
	case inError:
		return name == "message" || name == "type" || name == "name" || name == "code"
	case inMessage:
		return messageNumbers[name] && isLibraryValue(value)
	case inSnapshot:
		return snapshotNumbers[name] && isLibraryValue(value)
	case inEntry:
		return entryNumbers[name] && isLibraryValue(value)
	}
	return false
}

func isLibraryValue(value string) bool {
	return isNumber(value) || flag.MatchString(value) || enumName.MatchString(value) || numberList.MatchString(value)
}

// isDocumented reports whether a field is in the manual. A key of the statement itself may have a bad value, which raftdiag check
// quotes. That of another statement must have a value that is about Raft.
func (m *masker) isDocumented(name, value string) bool {
	key, ok := documentedKeys[name]
	if !ok {
		return false
	}

	isOwn := m.hasOwnKey(key)
	switch key.Form() {
	case stage.AnyText:
		return !strings.HasPrefix(value, "{")
	case stage.NodeList:
		return isOwn && nodeList.MatchString(value) || numberList.MatchString(value)
	case stage.LibraryMessage:
		return false
	case stage.Count:
		return isNumber(value) || isOwn && flag.MatchString(value)
	case stage.Checksum:
		return isOwn && oneWord.MatchString(value)
	}

	if isOwn {
		return isNumber(value) || oneWord.MatchString(value) && !opensGroup(value) || key.Form() == stage.NodeID && isAddress(value)
	}

	switch key.Form() {
	case stage.Flag:
		return flag.MatchString(value)
	case stage.TypeName:
		return typeNames[spell(value)] || enumName.MatchString(value)
	case stage.RoleName, stage.ProgressState:
		return roleName.MatchString(value)
	}
	return isNumber(value)
}

// isAddress reports whether a value is an address of IPv6 with its port.
func isAddress(value string) bool { return oneWord.MatchString(value) && strings.Contains(value, "]:") }

// hasOwnKey reports whether the manual gives the statement a key.
func (m *masker) hasOwnKey(key stage.Key) bool {
	st := m.statement.Stage
	switch {
	case st == nil:
		return false
	case key == stage.Node || slices.Contains(st.Keys, key) || slices.Contains(st.Optional, key):
		return true
	}
	return st.HasMessage() && slices.ContainsFunc(stage.Types, func(t *stage.Type) bool {
		return slices.Contains(t.Keys, key) || slices.Contains(t.Optional, key)
	})
}

// isOfLogger reports whether a field is the time, the level, the logger or the caller.
func (m *masker) isOfLogger(name, value string) bool {
	switch {
	case timeKeys[name]:
		// A record has one time, and a further number under such a key is the program's.
		isTime := clock.MatchString(value) && (!m.hasTime || strings.Contains(value, ":"))
		m.hasTime = m.hasTime || isTime
		return isTime
	case levelKeys[name]:
		return isLevel(value) || isNumber(value) && len(value) <= 2
	case loggerKeys[name]:
		return oneWord.MatchString(value) && !isNumber(value)
	case name == "target": // the logger of tracing, and a usual name for a field
		return oneWord.MatchString(value) && strings.Contains(value, "::")
	case callerKeys[name]:
		return sourceFile.MatchString(value)
	case lineKeys[name]:
		return isNumber(value) && len(value) <= len("99999")
	}
	return false
}

func isLevel(word string) bool {
	name, _, _ := strings.Cut(word, "+") // slog's INFO+2
	_, ok := model.LevelByName(name)
	return ok
}

func isNumber(value string) bool {
	digits := strings.TrimSuffix(strings.TrimPrefix(value, "-"), ".0")
	return digits != "" && strings.Trim(digits, "0123456789") == ""
}

// lastName returns the last part of a dotted key, as spell does.
func lastName(key string) string { return spell(key[strings.LastIndexByte(key, '.')+1:]) }

func setOf(words string) map[string]bool {
	set := map[string]bool{}
	for word := range strings.FieldsSeq(words) {
		set[word] = true
	}
	return set
}
