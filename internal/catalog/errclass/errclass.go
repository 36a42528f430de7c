package errclass

import (
	"cmp"
	"strings"
	"sync"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

// A File is the content of errors.yaml.
type File struct {
	Classes         []Class      `yaml:"classes" required:"true"` // by precedence
	AboutStorage    []string     `yaml:"about_storage"`
	AboutNetwork    []string     `yaml:"about_network"`
	AboutConnecting []string     `yaml:"about_connecting"`
	ClientErrors    ClientErrors `yaml:"client_errors"`
	ErrorReplies    ErrorReplies `yaml:"error_replies"`
}

// A Class is a kind of error, independent of how a program words it.
type Class struct {
	Name    string   `yaml:"name" required:"true"`
	Trouble string   `yaml:"trouble"` // the model.Trouble of its events, if that is not Name
	Label   string   `yaml:"label"`   // a few words for lists and pictures
	Words   []string `yaml:"words" required:"true"`

	InTransport string `yaml:"in_transport"` // the cause if a send fails with it
	InStorage   string `yaml:"in_storage"`   // the cause if Raft's storage fails with it

	Advice string `yaml:"advice"` // the first step of a condition that lists the class in Follows

	// The rest is what the class adds to a condition that takes its Family.
	Family          string `yaml:"family"`
	Rank            int    `yaml:"rank"`
	Proves          bool   `yaml:"proves"`          // one such error proves that a peer is unreachable
	Majority        string `yaml:"majority"`        // the cause if it affects a majority of the voters
	SaysOfRequest   string `yaml:"says_of_request"` // replaces Says unless the error is that of an attempt to connect
	SaysIfImplied   string `yaml:"says_if_implied"` // replaces Says if a rule sets the class, and the text does not state it
	systems.Meaning `yaml:",inline"`
}

// SentenceFor returns what the class says about the text of an error.
func (c *Class) SentenceFor(text string) string {
	if c.SaysOfRequest != "" && load().connecting.find(text) < 0 {
		return c.SaysOfRequest
	}
	if c.SaysIfImplied != "" && Trouble(text).String() != c.Name {
		return c.SaysIfImplied
	}
	return c.Says
}

// FaultRank is the rank from which an error names the fault itself, so that one line is enough.
const FaultRank = 75

// IsFault reports whether the error names a fault, and not a symptom such as a refused connection.
func (c *Class) IsFault() bool { return c.Rank >= FaultRank }

// IsLocal reports whether the error is a fault of the machine that logs it.
func (c *Class) IsLocal() bool { return c.IsFault() && (c.Family == "disk" || c.Family == "host") }

// compiled is Table, prepared for searching.
type compiled struct {
	classes, storage, network, connecting *matcher
	troubles                              []model.Trouble // by the index of a class
	byTrouble                             [256]*Class
}

var load = sync.OnceValue(func() *compiled {
	c := &compiled{storage: newMatcher(Table.AboutStorage), network: newMatcher(Table.AboutNetwork), connecting: newMatcher(Table.AboutConnecting)}
	var lists [][]string
	for i := range Table.Classes {
		class := &Table.Classes[i]
		trouble, _ := model.TroubleByName(cmp.Or(class.Trouble, class.Name))
		lists, c.troubles = append(lists, class.Words), append(c.troubles, trouble)
		if class.Trouble == "" {
			c.byTrouble[trouble] = class
		}
	}
	c.classes = newMatcher(lists...)
	return c
})

// Of returns the class of an error, or an empty class. The caller must not change it.
func Of(text string) *Class {
	if i := load().classes.find(text); i >= 0 {
		return &Table.Classes[i]
	}
	return &Class{}
}

// For returns the class that is named like t, or an empty class. The caller must not change it.
func For(t model.Trouble) *Class {
	if class := load().byTrouble[t]; class != nil {
		return class
	}
	return &Class{}
}

// Trouble returns the error class that events carry for text: UnclearTrouble for an unknown error, and NoTrouble for a
// blank text.
func Trouble(text string) model.Trouble {
	if strings.TrimSpace(text) == "" {
		return model.NoTrouble
	}
	c := load()
	if i := c.classes.find(text); i >= 0 {
		return c.troubles[i]
	}
	return model.UnclearTrouble
}

// OfPanic is Trouble for the message of a panic. It returns NoTrouble unless the disk, the data or the memory failed.
func OfPanic(text string) model.Trouble {
	switch t := Trouble(text); t {
	case model.DiskFull, model.DiskBroken, model.Corrupted, model.OutOfMemory:
		return t
	}
	return model.NoTrouble
}

// IsAboutStorage reports whether text names a part of a node's storage.
func IsAboutStorage(text string) bool { return load().storage.find(text) >= 0 }

// IsAboutNetwork reports whether text names a connection, or a message between nodes.
func IsAboutNetwork(text string) bool { return load().network.find(text) >= 0 }

// ShowsNoConnection reports whether an error on a link shows that the peer cannot be reached. A timeout or a full disk does not.
func (c *Class) ShowsNoConnection() bool { return c.Family == "net" && c.Proves }
