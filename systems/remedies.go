package systems

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"
)

// A Remedy is one entry of a pack's remedies.yaml: a way to repair some causes. Words in capitals are placeholders; package
// remedies fills in those whose values are in the logs.
type Remedy struct {
	At           Position     `yaml:"-"`
	Causes       List[string] `yaml:"causes" required:"true" doc:"The causes or hypotheses that it repairs: see raftdiag explain."`
	Cluster      ClusterSize  `yaml:"cluster" doc:"The clusters that it is for: one-voter, unknown-size, several-voters, can-remove-voter, cannot-remove-voter, with-quorum or all-damaged. Without it, all."`
	Errors       List[string] `yaml:"errors" doc:"It applies only if a quoted log line contains one of these texts, and then replaces the pack's other remedies."`
	ProductsOnly bool         `yaml:"products_only" doc:"It is only for those who run a known product, not for programs on a Raft library or of an unknown system."`
	OfLeader     bool         `yaml:"of_leader" doc:"It is only offered if NODE is a single node, and the leader of several voters."`
	Title        string       `yaml:"title" required:"true" doc:"What to do, in one sentence."`
	If           string       `yaml:"if" doc:"What the reader can check to be true, such as: NODE does not run. The steps stand under it where the cause is not proven."`
	Tried        List[string] `yaml:"tried" doc:"The servers on which a drill has run it, such as etcd 3.6."`
	Destroys     string       `yaml:"destroys" doc:"What is lost if all goes well. Without it, reports say that nothing is."`
	NotWhen      string       `yaml:"not_when" doc:"When not to do it."`
	Keep         string       `yaml:"keep" doc:"Whose data must stay."`
	Versions     string       `yaml:"versions" doc:"The releases for which it holds, where that matters."`
	Source       string       `yaml:"source" doc:"The address of the official page that describes it."`
	Steps        []Step       `yaml:"steps" required:"true" doc:"What to do, in order."`
}

// A Step is one thing to do, or to look at.
type Step struct {
	Run      string `yaml:"run" doc:"The command as it is typed, without a remark. raftdiag prints it and never runs it."`
	Does     string `yaml:"does" required:"true" doc:"An imperative, optionally after a place: on NODE: start etcd. Start it with check if the command is read-only."`
	Destroys string `yaml:"destroys" doc:"What this step destroys."`
	Each     string `yaml:"each" doc:"NODE, NEWEST or OTHERS. Steps in a row that have the same are repeated for each of those nodes, which NODE then stands for."`
	Unless   string `yaml:"unless" doc:"NEWEST: the step is left out where the logs tell that node."`
}

// The syntax of the fields title and does. It is split before any name from a log is filled in.
var (
	titleSyntax = regexp.MustCompile(`^(Only if|If) (.+?): (.+)$`)
	// on MISSING, once for each key: unseal it
	doesSyntax = regexp.MustCompile(`^((on|from|between|for) ([^:.,]+)(?:,[^:.]+)?)(?:: (.+))?$`)
)

// SplitTitle splits a title of the form "Only if CONDITION: ACTION" or "If CONDITION: ACTION". Any other is all action.
func (r *Remedy) SplitTitle() (when, action string, isSpecialCase bool) {
	if m := titleSyntax.FindStringSubmatch(r.Title); m != nil {
		return m[2], m[3], m[1] == "Only if"
	}
	return "", r.Title, false
}

// SplitDoes splits a text of the form "PLACE: ACTION". on are the nodes of a place that begins with "on". Each may be empty.
func (s *Step) SplitDoes() (place, on, action string) {
	m := doesSyntax.FindStringSubmatch(s.Does)
	switch {
	case m == nil:
		return "", "", s.Does
	case m[2] == "on":
		return m[1], m[3], m[4]
	}
	return m[1], "", m[4]
}

// IsReadOnly reports whether the step is a command that changes nothing. Packs mark one by starting its action with
// "check"; those of earlier releases use "shows".
func (s *Step) IsReadOnly() bool {
	_, _, action := s.SplitDoes()
	isCheck := strings.HasPrefix(action, "check ") || strings.HasPrefix(action, "shows ")
	return isCheck && s.Run != "" && s.Destroys == ""
}

// A ClusterSize restricts a remedy by the number and state of the voters.
type ClusterSize string

// The cluster sizes. If the logs do not show the voters, three or more are assumed.
const (
	AnyCluster        ClusterSize = ""
	OneVoter          ClusterSize = "one-voter"           // there are no peers to copy from
	UnknownSize       ClusterSize = "unknown-size"        // the logs do not list the voters; so there may be only one
	SeveralVoters     ClusterSize = "several-voters"      // two or more
	CanRemoveVoter    ClusterSize = "can-remove-voter"    // three or more, of which a majority runs
	CannotRemoveVoter ClusterSize = "cannot-remove-voter" // two, or more without a majority
	WithQuorum        ClusterSize = "with-quorum"         // any number, of which a majority runs
	AllDamaged        ClusterSize = "all-damaged"         // two or more, none of which has intact data
)

// Validate reports a size that does not exist.
func (s *ClusterSize) Validate() error {
	return checkOneOf(string(*s), string(OneVoter), string(UnknownSize), string(SeveralVoters), string(CanRemoveVoter),
		string(CannotRemoveVoter), string(WithQuorum), string(AllDamaged))
}

// Validate reports a remedy that could not be printed, or that hides what it destroys.
func (r *Remedy) Validate() error {
	switch {
	case len(r.Causes) == 0:
		return errors.New("the remedy has no causes")
	case r.Destroys == "" && slices.ContainsFunc(r.Steps, func(s Step) bool { return s.Destroys != "" }):
		return errors.New("a step is destructive, so the remedy needs destroys too")
	case len(r.Errors) > 0 && (r.If == "" || slices.Contains(r.Errors, "")):
		return errors.New("a remedy with errors needs if, and no error may be empty")
	case r.Destroys != "" && (r.NotWhen == "" || r.Keep == ""):
		return errors.New("a destructive remedy needs not_when and keep")
	}
	return checkOneLine(r.Title, r.If, strings.Join(r.Tried, ""), r.Destroys, r.NotWhen, r.Keep, r.Versions, r.Source)
}

// Validate reports a step that could not be printed as it is.
func (s *Step) Validate() error {
	switch {
	case !slices.Contains([]string{"", "NODE", "NEWEST", "OTHERS"}, s.Each):
		return fmt.Errorf("each is %q, but must be NODE, NEWEST or OTHERS", s.Each)
	case s.Unless != "" && s.Unless != "NEWEST":
		return fmt.Errorf("unless is %q, but must be NEWEST", s.Unless)
	}
	return checkOneLine(s.Run, s.Does, s.Destroys)
}

func checkOneOf(value string, allowed ...string) error {
	if !slices.Contains(allowed, value) {
		return fmt.Errorf("%q is not one of %s", value, strings.Join(allowed, ", "))
	}
	return nil
}

// checkOneLine reports a text with a line break, or with characters by which a printed
// command could look different from what is copied.
func checkOneLine(texts ...string) error {
	for _, text := range texts {
		if strings.ContainsFunc(text, func(r rune) bool { return !unicode.IsPrint(r) }) {
			return fmt.Errorf("%q must be one line of printable text (hint: >- joins the lines of a long text)", text)
		}
	}
	return nil
}

// remedyCache holds a pack's remedies once they have been read.
type remedyCache struct {
	once sync.Once
	list []Remedy
	err  error
}

// Remedies reads the pack's remedies.yaml, once. The list is empty if the pack has
// no such file or the file has mistakes. The caller must not change it.
func (p *Pack) Remedies() ([]Remedy, error) {
	c := &p.remedies
	c.once.Do(func() {
		_, c.err = p.Decode(RemediesFile, &c.list)
		if c.err != nil {
			c.list = nil
		}
	})
	return c.list, c.err
}
