package causes

import "cmp"

// A Row is one entry of the catalogue.
type Row struct {
	Name   string   `yaml:"name" required:"true"`
	ID     string   `yaml:"id"`    // H1 to H5
	Class  string   `yaml:"class"` // hypothesis, violation or note; empty for a cause
	Points []string `yaml:"under"` // the failure points that a cause can explain; none means any
	Title  string   `yaml:"title" required:"true"`
	Doc    string   `yaml:"doc" required:"true"` // what the logs show
	Needs  []string `yaml:"needs"`               // the log lines that decide a failure point
	Ask    string   `yaml:"ask"`                 // what to log if they are missing
	Traits []string `yaml:"traits"`              // see Trait

	Says         string `yaml:"says"`                   // a template for phrase.Values
	SaysOfMember string `yaml:"says_of_member"`         // where the nodes are known to be the affected end of their links
	Step         Step   `yaml:"step"`                   // for logs without messages
	Remedy       string `yaml:"remedy" required:"true"` // for any system
	RemediesOf   string `yaml:"remedies_of"`            // the cause whose remedies apply where no pack has one for this
	Code         string `yaml:"code"`                   // where a program's author should look, if Remedy is for operators
	LibraryCode  string `yaml:"library_code"`           // replaces Code on a library, if that names the library's own code
	Rule         string `yaml:"rule"`                   // the rule of the Raft paper that is at stake; [[ ]] is only for a library

	Observed Observation `yaml:"observed"` // for a cause that the lines suggest and do not show

	At          map[string]Wording `yaml:"at"`           // by failure point, where the wording differs
	AsViolation *Violation         `yaml:"as_violation"` // for a cause that is also an impossible state

	OwnLoop Variant `yaml:"own_loop"` // see RunsOwnLoop; for openraft it comes before Rust
	OwnRaft Variant `yaml:"own_raft"` // see OwnRaft; it comes before OwnLoop
	Rust    Variant `yaml:"rust"`
}

// A Variant has the texts of a Row that differ for some libraries by more than the placeholders of [Fill].
type Variant struct {
	Says   string            `yaml:"says"`
	Ask    string            `yaml:"ask"`
	Remedy string            `yaml:"remedy"`
	Code   string            `yaml:"code"`
	Rule   string            `yaml:"rule"`
	CodeAt map[string]string `yaml:"code_at"` // by failure point

	Observed Observation `yaml:"observed"` // its Possible and its Check
}

// An Observation is what an answer says in place of a cause. All its texts are templates for phrase.Values.
type Observation struct {
	Says     string            `yaml:"says"`     // what the lines show
	SaysAt   map[string]string `yaml:"says_at"`  // by failure point; an empty text if the headline says it all
	Possible []string          `yaml:"possible"` // two or three causes that fit
	Check    string            `yaml:"check"`    // separates them; empty if the row's step does. {what} is the sending nodes

	// These replace Possible and Check if every member is seen to run.
	IfAllRun      []string `yaml:"if_all_run"`
	CheckIfAllRun string   `yaml:"check_if_all_run"`
}

// Under returns the observation's sentence under a failure point, which may be empty.
func (o *Observation) Under(point string) string {
	if says, ok := o.SaysAt[point]; ok {
		return says
	}
	return o.Says
}

// A Step is what to check first. It destroys nothing.
type Step struct {
	Says string   `yaml:"says"`
	Run  []string `yaml:"run"` // with {host} and {port} of the peer
}

// A Wording is the part of a Row that can depend on the failure point.
type Wording struct {
	Says string `yaml:"says"`
	Code string `yaml:"code"`
}

// A Violation documents a cause as an impossible state.
type Violation struct {
	Title  string `yaml:"title" required:"true"`
	Doc    string `yaml:"doc" required:"true"`
	Remedy string `yaml:"remedy" required:"true"`
}

// Get returns the row with that name, or an empty row. The caller must not change it.
func Get(name string) *Row {
	for i := range Rows {
		if Rows[i].Name == name {
			return &Rows[i]
		}
	}
	return &Row{}
}

// MemberSentence returns the row's sentence for nodes that are known to be the affected ones.
func (r *Row) MemberSentence() string { return cmp.Or(r.SaysOfMember, r.Says) }

// Under returns the row's wording under a failure point, which may be empty.
func (r *Row) Under(point string) Wording {
	return Wording{Says: cmp.Or(r.At[point].Says, r.Says), Code: cmp.Or(r.At[point].Code, r.Code)}
}
