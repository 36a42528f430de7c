package systems

import "go.yaml.in/yaml/v4"

// A FormatFile is the content of a pack's lines.yaml, or of a standalone format file. Package parser validates its values.
type FormatFile struct {
	Shared    yaml.Node      `yaml:"shared" doc:"A place for YAML anchors that several rules use."`
	Envelopes []Envelope     `yaml:"envelopes" doc:"When, who and where a line was written."`
	Dialects  []Dialect      `yaml:"dialects" doc:"What the words of lines mean."`
	Harmless  []HarmlessLine `yaml:"harmless" doc:"Lines that look alarming and are often harmless."`
	Fields    *FieldMapping  `yaml:"fields" doc:"Corrections to the way in which structured records are read."`
	Mapping   *Mapping       `yaml:"mapping" doc:"What a program's own lines mean, exactly. Nothing else in its logs is guessed."`
}

// A FieldMapping says what the keys and texts of a program's structured records mean. What it omits keeps its built-in meaning.
type FieldMapping struct {
	At      Position      `yaml:"-"`
	Keys    Pairs[string] `yaml:"keys" doc:"For each key, with dots if it is nested, its meaning, such as to, prev_log_index or ignore."`
	Types   Pairs[string] `yaml:"types" doc:"For each value of the type's key, the message type, such as MsgApp or AppendEntries."`
	Texts   Pairs[string] `yaml:"texts" doc:"For each text, the kind of its event, such as sent, applied or ignore."`
	Nodes   Pairs[string] `yaml:"nodes" doc:"For each other spelling of a node, such as its address, the node's ID."`
	Samples []Sample      `yaml:"samples" doc:"Lines and their expected events."`
}

// An Envelope describes how a logger wraps a message. It has one of Line, JSON and Logfmt.
type Envelope struct {
	At      Position         `yaml:"-"`
	Name    string           `yaml:"name" required:"true" doc:"The name in errors and tests."`
	Doc     string           `yaml:"doc" doc:"What writes this envelope."`
	Line    string           `yaml:"line" doc:"A template with {msg} and any of {time}, {level}, {logger}, {self}, {writer}, {group} and {fields}."`
	JSON    Pairs[string]    `yaml:"json" doc:"For each part (msg, time, level, logger, self, writer, group), its key in a JSON object."`
	Logfmt  Pairs[string]    `yaml:"logfmt" doc:"For each part, its key among key=value pairs."`
	Time    string           `yaml:"time" doc:"The layout of the stamp, in the form of Go's time package."`
	Samples []EnvelopeSample `yaml:"samples" doc:"Lines, and the parts that they must come to."`
}

// An EnvelopeSample is a line and the parts that an envelope must find in it.
type EnvelopeSample struct {
	At     Position      `yaml:"-"`
	Line   string        `yaml:"line" required:"true" doc:"A line of a real log."`
	Time   *string       `yaml:"time" doc:"Its time, as 2025-10-20T12:00:00.123Z."`
	Level  *string       `yaml:"level" doc:"Its level."`
	Logger *string       `yaml:"logger" doc:"The name of its logger."`
	Writer *string       `yaml:"writer" doc:"The process, as a collector calls it."`
	Self   *string       `yaml:"self" doc:"The node that wrote it."`
	Group  *string       `yaml:"group" doc:"Its Raft group."`
	Msg    *string       `yaml:"msg" doc:"Its message."`
	Fields Pairs[string] `yaml:"fields" doc:"Fields beside the message."`
}

// A Dialect is the rules for the lines of one program or library.
type Dialect struct {
	At          Position                     `yaml:"-"`
	Name        string                       `yaml:"name" required:"true" doc:"The name that raftdiag formats lists."`
	Doc         string                       `yaml:"doc" doc:"Which programs and versions print these lines."`
	Family      string                       `yaml:"family" doc:"The format under which reports count these lines. Without it, the lines show that a log is of this pack's system."`
	Applies     List[Condition]              `yaml:"applies" doc:"The rules are only for lines for which one of these conditions holds."`
	Logger      string                       `yaml:"logger" doc:"The logger of every rule that names none."`
	Messages    bool                         `yaml:"messages" doc:"The lines print whole Raft messages, which are also read by their words."`
	Distinctive bool                         `yaml:"distinctive" doc:"Only one library or server has these wordings, so the other lines of its logs are not parsed heuristically."`
	Keys        Pairs[string]                `yaml:"keys" doc:"For fields beside the message, the holes that they fill in every rule."`
	Words       map[string]map[string]string `yaml:"words" doc:"For a hole, what the system's own words mean."`
	Hook        string                       `yaml:"hook" doc:"A built-in function that sees each event before the rule's cases."`
	Finish      string                       `yaml:"finish" doc:"A built-in function that sees each event last."`
	Like        string                       `yaml:"like" doc:"In files of earlier releases: the built-in dialect whose conditions and hooks this one shares."`
	Rules       []Rule                       `yaml:"rules" doc:"One rule for each sort of line."`
	Otherwise   *Rule                        `yaml:"otherwise" doc:"A rule without text, for lines that no rule fits."`
	Samples     []Sample                     `yaml:"samples" doc:"Lines that belong to no single rule."`
}

// A Rule maps one line pattern to an event.
type Rule struct {
	At         Position `yaml:"-"`
	Text       string   `yaml:"text" doc:"The message from its start, with {holes} for what varies."`
	Logger     string   `yaml:"logger" doc:"A text that the logger's name must hold, where the line has one."`
	Kind       string   `yaml:"kind" doc:"The fact that the line states, in place of a sign: see raftdiag formats kinds."`
	Effect     `yaml:",inline"`
	Keys       Pairs[string]   `yaml:"keys" doc:"For fields beside the message, the holes that they fill."`
	When       Pairs[string]   `yaml:"when" doc:"Fields beside the message, and the values that they must have."`
	Applies    List[Condition] `yaml:"applies" doc:"The rule is skipped unless one of these conditions holds."`
	Read       List[Condition] `yaml:"read" doc:"Templates for values. The holes of those that fit are filled."`
	Cases      []Case          `yaml:"cases" doc:"The first case whose condition holds changes the event."`
	Like       string          `yaml:"like" doc:"In files of earlier releases: the text of the built-in rule whose cases and hook this one shares."`
	Note       string          `yaml:"note" doc:"What the line means, in whole sentences, where its sign and condition do not say it. For noise: why it is harmless."`
	Source     string          `yaml:"source" doc:"The file of the system's source that prints it, and the versions that were read."`
	Samples    []Sample        `yaml:"samples" doc:"Real lines that reach this rule, and what they mean."`
	Unverified bool            `yaml:"unverified" doc:"No real line for this rule is at hand."`
}

// An Effect holds the event fields that a rule or a case sets.
type Effect struct {
	Sign    string        `yaml:"sign" doc:"What the line is a sign of: see raftdiag formats signs."`
	Trouble string        `yaml:"trouble" doc:"The class of the error. The hole {err} finds it by its words."`
	Way     string        `yaml:"way" doc:"The direction of a link: in or out."`
	Role    string        `yaml:"role" doc:"The role that the node has."`
	What    string        `yaml:"what" doc:"What the line is about, in a word or two."`
	Raises  string        `yaml:"raises" doc:"The condition that the line raises in place of its sign's, or the signal that it shows: see docs/FORMATS.md."`
	Set     Pairs[string] `yaml:"set" doc:"Values for holes that the line does not print."`
	Quote   bool          `yaml:"quote" doc:"The message itself is the text of the event."`
	Hook    string        `yaml:"hook" doc:"A built-in function that finishes the event."`
}

// A Case changes the event of a rule if its condition holds.
type Case struct {
	At     Position     `yaml:"-"`
	If     Condition    `yaml:"if" doc:"What must hold. A case without it always applies."`
	Clear  List[string] `yaml:"clear" doc:"What the event loses first: trouble, way, what, peer or text."`
	Effect `yaml:",inline"`
	Skip   bool `yaml:"skip" doc:"The line is not of this rule after all."`
}

// A Condition names values of a line, each with templates. It holds if every
// value fits one of its templates from beginning to end.
type Condition = Pairs[[]string]

// A Sample is a line and its expected result.
type Sample struct {
	At    Position `yaml:"-"`
	Line  string   `yaml:"line" doc:"A line of a real log, or one rendered from the statement in the system's source."`
	Means string   `yaml:"means" doc:"The event, as raftdiag formats test prints it, or nothing."`
	Node  string   `yaml:"node" doc:"The node of the event."`
	Group string   `yaml:"group" doc:"The group of the event."`
	Time  string   `yaml:"time" doc:"The time of the event, as 2025-10-20T12:00:00.123Z."`
	As    string   `yaml:"as" doc:"The format that reads the line, if it is not this dialect's family."`
}

// A HarmlessLine is a kind of line that is often mistaken for the cause of an incident.
type HarmlessLine struct {
	At       Position     `yaml:"-"`
	Text     string       `yaml:"text" required:"true" doc:"Words that the texts of its rules in this file hold, in any case. The report names it by them."`
	System   string       `yaml:"system" doc:"The system that prints it, if that is not this pack's."`
	When     string       `yaml:"when" required:"true" doc:"When it is harmless: always, passing (if it stops while the log goes on) or rarely."`
	Troubles List[string] `yaml:"troubles" doc:"It is harmless only with one of these errors."`
	Why      string       `yaml:"why" required:"true" doc:"Why it is harmless."`
	Unless   string       `yaml:"unless" required:"true" doc:"When it counts."`
}
