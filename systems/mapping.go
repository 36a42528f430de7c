package systems

// A Mapping says exactly what a program's own lines mean. Package parser validates its values.
type Mapping struct {
	At         Position      `yaml:"-"`
	Every      List[Text]    `yaml:"every" doc:"Patterns that are tried on each line, for holes such as {time} and {node}."`
	File       List[Text]    `yaml:"file" doc:"Patterns that take {node} from the name of a file, for lines without it."`
	Time       *Text         `yaml:"time" doc:"The unit of a {time} that is a number: s, ms, us, ns, or a duration such as 0.1ms."`
	FirstIndex *Text         `yaml:"first_index" doc:"The index of the first entry, if it is 0 and not 1."`
	Words      Pairs[Text]   `yaml:"words" doc:"For each of the program's words in {ok}, {reject} and {role}, its meaning."`
	Names      Pairs[Text]   `yaml:"names" doc:"For each second name of a node, such as its address, the name that it logs itself."`
	Rules      []MappingRule `yaml:"rules" required:"true" doc:"The first rule that fits a line reads it."`
}

// A MappingRule gives the lines that fit its patterns a meaning.
type MappingRule struct {
	At     Position    `yaml:"-"`
	Is     List[Text]  `yaml:"is" required:"true" doc:"What the lines are, such as append_sent or commit. Each item gives an event."`
	Text   List[Text]  `yaml:"text" required:"true" doc:"Patterns that must all occur in the line, in any order."`
	Maybe  List[Text]  `yaml:"maybe" doc:"Patterns for the parts that only some lines have."`
	Unless List[Text]  `yaml:"unless" doc:"The rule does not fit if one of these patterns occurs."`
	Each   List[Text]  `yaml:"each" doc:"Patterns that give an event for each occurrence."`
	Count  *Text       `yaml:"count" doc:"A pattern that occurs once for each entry of an append."`
	Set    Pairs[Text] `yaml:"set" doc:"Values for the holes that the line does not fill."`
	Carry  List[Text]  `yaml:"carry" doc:"Holes that are taken from the node's last mapped line that had them."`
}

// A Text is a string, and the place at which a file has it.
type Text struct {
	At    Position
	Value string
}

// UnmarshalText sets the value. [Decode] sets the position.
func (t *Text) UnmarshalText(value []byte) error {
	t.Value = string(value)
	return nil
}
