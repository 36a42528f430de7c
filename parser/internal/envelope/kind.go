package envelope

// A Kind identifies an envelope format.
type Kind uint8

const (
	Bare Kind = iota
	Tracing
	JSON
	Text // a logger recognised only by its timestamp or level
	ZapConsole
	Capnslog
	Hclog
	Logfmt
	Klog
	TiKV
	CockroachDB
	NATS
	GoLog
	Syslog
	Journald
	Container // docker, CRI, compose, kubectl
	OTLP
	Log4j
	Erlang
	OVS
	Tail
	Count
)

// Names are the envelopes as reports and packs call them.
var Names = [Count]string{"", "tracing", "JSON", "", "zap console", "capnslog", "hclog", "logfmt", "klog", "TiKV log", "CockroachDB log",
	"NATS log", "Go log", "syslog", "journald", "container log", "OTLP", "log4j", "Erlang logger", "Open vSwitch log", ""}

// collected marks the envelopes of log collectors, which may wrap any program.
var collected = [Count]bool{Syslog: true, Journald: true, Container: true, OTLP: true}

// systemLogs marks the envelopes that only systems with built-in rules write, so an unmatched line in one does not come from
// a hand-written Raft.
var systemLogs = [Count]bool{NATS: true, TiKV: true, CockroachDB: true, Capnslog: true, OVS: true}

// envelopeDocs are the descriptions shown to users.
var envelopeDocs = map[Kind]string{
	ZapConsole:  "the console format of Go's zap: timestamp, level, logger, caller, message and a JSON object, separated by tabs",
	Capnslog:    "the format of etcd before 3.4: timestamp, level letter, package",
	Hclog:       "the hclog format, used by Consul, Nomad and Vault",
	Logfmt:      "key=value pairs, with the message in msg or message",
	Klog:        "the klog and glog format: level letter, month and day, time, thread and source location",
	TiKV:        "the unified log format of TiKV and PD: timestamp, level, source location, message and fields in brackets",
	CockroachDB: "the CockroachDB log format",
	NATS:        "the NATS server log format",
	GoLog:       "the format of Go's log package",
	Syslog:      "syslog (RFC 3164 and RFC 5424), and journalctl's short format",
	Journald:    "journalctl's other timestamp formats, and Unix timestamps",
	Container:   "line prefixes added by Loki's logcli, stern and GitHub's runners",
	OTLP:        "lines with many records: OpenTelemetry JSON and Loki query responses",
	Log4j:       "the usual pattern of log4j, logback and java.util.logging",
	Erlang:      "the format of Erlang's logger",
	OVS:         "the Open vSwitch log format: timestamp, sequence number, module and level, separated by |",
	Tail:        "the headers and prefixes that tail and grep add",
}

// Descriptions yields the name and the description of each documented envelope. A name may repeat.
func Descriptions(yield func(name, doc string) bool) {
	for _, e := range envelopeReaders {
		if doc := envelopeDocs[e.env]; doc != "" && !yield(e.name, doc) {
			return
		}
	}
}
