package item

// A Part classifies a line in the output of etcd raft's Describe functions.
type Part uint8

const (
	NoPart       Part = iota
	ReadyHead         // Ready MustSync=true:
	SoftState         // Lead:1 State:StateLeader
	HardState         // HardState Term:1 Vote:1 Commit:2
	SectionHead       // Entries:, Messages: and so on; Row is the section
	EntryPart         // 1/3 EntryNormal "x"
	MessagePart       // 1->2 MsgApp ...; Row holds message bits
	ListEnd           // ], the end of a list over several lines
	SnapshotPart      // Snapshot Index:11 Term:1 ConfState:...
	NodeHead          // > 1 handling Ready; Row is the section
	CommandPart       // process-ready 1, in a transcript; Row is the section
	AnswerRule        // ----, between a command and its output
	ProgressPart      // 1: StateReplicate match=3 next=4
	TracePart         // the state that a state trace's line prints
)

// A Section identifies the list that a header line opens.
type Section uint8

const (
	NoSection         Section = iota
	ReadySection              // a Ready, above its lists
	EntriesSection            // entries to store
	CommittedSection          // entries to apply
	MessagesSection           // messages to send
	ReceivingSection          // messages that arrive
	ProcessingSection         // a storage thread's work
	ResponsesSection          // its responses
	StatusSection             // a leader's Progress
	OtherSection
)

// Bits of a message's Row.
const (
	EntriesOpen   = 1 << iota // its entries are on the lines below
	ResponsesOpen             // likewise its responses, which are sent once the entries are stored
	ToThread                  // it is for a storage thread
	FromThread                // or from one
	Failing                   // it could not be sent or stepped

	// A hash of the word that gave its direction, such as "sending"; 0 for a message in a list.
	WordingBits  = 0xffff << WordingShift
	WordingShift = 16
)
