package systems

import (
	"errors"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// Advice is the part of system.yaml that describes how to query a running system for its state.
type Advice struct {
	Logging     string       `yaml:"logging" doc:"How to make the system log more of its Raft, for raftdiag explain logging."`
	Client      string       `yaml:"client" doc:"The system's command-line client. With it, a distribution inherits only the remedies that call nothing else."`
	ClientSetup *Step        `yaml:"client_setup" doc:"For a distribution: the step before each inherited remedy that calls the client."`
	Adopts      List[string] `yaml:"adopts" doc:"The causes for which it inherits destructive remedies too."`
	DataFolder  string       `yaml:"data_folder" doc:"A folder in the data directory. What stands before it in a logged path fills DATA_DIR."`
	Settings    *Settings    `yaml:"settings" doc:"Where the commands of remedies get a node's data directory and id from, beside the logs."`
	Probes      []Probe      `yaml:"probes" doc:"Commands that only read and show where Raft stands, the most useful first."`
	Collect     *Collect     `yaml:"collect" doc:"Where the system usually runs, answers and logs, for raftdiag collect."`
}

// Settings describe where to find the per-node values that remedy commands need.
type Settings struct {
	FindDataDir string `yaml:"find_data_dir" doc:"A command that prints the data directory on a node, for logs that do not tell it."`
	IDFile      string `yaml:"id_file" doc:"The file with a server's Raft id, for PEERS. Without it, the id is the server's name."`
}

// Validate reports a command that could not be printed as it is.
func (s *Settings) Validate() error { return checkOneLine(s.FindDataDir, s.IDFile) }

// A Probe is a read-only command that shows a system's Raft state.
type Probe struct {
	At      Position     `yaml:"-"`
	Run     string       `yaml:"run" required:"true" doc:"The command as it is typed. raftdiag prints it and never runs it."`
	Twice   bool         `yaml:"twice" doc:"Print it in a loop that runs it twice, with the time: one output cannot show what stands still."`
	Shows   string       `yaml:"shows" required:"true" doc:"What its output has."`
	Where   string       `yaml:"where" required:"true" doc:"Where to run it. After a beginning such as 'every member', reports name the voters."`
	Takes   string       `yaml:"takes" required:"true" doc:"How long it takes."`
	Decides List[string] `yaml:"decides" doc:"The causes and hypotheses that its output confirms or rules out."`
	Hints   List[string] `yaml:"hints" doc:"Those that it only makes more or less likely."`
	Heed    string       `yaml:"heed" doc:"What misleads, or fails."`
	Status  string       `yaml:"status" doc:"The built-in reader of its output. Without it, the output is for people only."`
	Group   *GroupName   `yaml:"group" doc:"How the name of the Raft group fills placeholders of the command."`
	Script  string       `yaml:"script" doc:"The lines that run it in the script of raftdiag collect."`
}

// A GroupName takes values for placeholders from the name of a Raft group.
type GroupName struct {
	Match *regexp.Regexp `yaml:"match" required:"true" doc:"A regular expression that the group's name must match."`
	Fill  Pairs[string]  `yaml:"fill" required:"true" doc:"For each placeholder its value, in which $1 is the first submatch."`
}

// A Collect describes where a system usually runs, listens and logs.
type Collect struct {
	At    Position  `yaml:"-"`
	Via   string    `yaml:"via" required:"true" doc:"How the script reaches the nodes: ssh, local, docker or kubectl."`
	Unit  string    `yaml:"unit" doc:"The systemd unit that has the log."`
	Files []LogFile `yaml:"files" doc:"The log files, in place of a unit's journal."`
	Logs  string    `yaml:"logs" doc:"Lines of the script that copy the logs, in place of unit and files."`

	URL               string `yaml:"url" doc:"Where a node serves HTTP on its own machine: $url."`
	PeerURL           string `yaml:"peer_url" doc:"Where it serves HTTP to its peers, for get_peer."`
	TLS               TLS    `yaml:"tls" doc:"The files with which a client connects: $cacert, $cert and $key."`
	PeerTLS           TLS    `yaml:"peer_tls" doc:"The same for peer_url, if they differ."`
	ClientInContainer bool   `yaml:"client_in_container" doc:"The system's client exists only in its container: by ssh, only HTTP is asked."`
	Address           string `yaml:"address" doc:"Host and port, for clients that take no URL: $address."`
	Sockets           string `yaml:"sockets" doc:"The folder of its control sockets: $sockets."`
	Bin               string `yaml:"bin" doc:"The folder of its tools: $bin."`
	Group             string `yaml:"group" doc:"The Raft group to ask for, unless --group names one: $group."`
	GroupDoc          string `yaml:"group_doc" doc:"What a group is in this system, as a comment for the script."`

	Namespace    string `yaml:"namespace" doc:"The namespace of its pods."`
	Selector     string `yaml:"selector" doc:"The labels of its pods."`
	Container    string `yaml:"container" doc:"The container that is asked, or a part of the names of Docker's containers."`
	LogContainer string `yaml:"log_container" doc:"The container that has the log."`
	OnlyByName   bool   `yaml:"only_by_name" doc:"Pods of other systems have these labels too: kube looks for it only if it is named."`
}

// A LogFile is a log on a node.
type LogFile struct {
	Path  string `yaml:"path" required:"true" doc:"Its path, in which * stands for any text."`
	Under string `yaml:"under" doc:"A folder of the archive, where a node has the logs of several clusters."`
}

// TLS names the files on a node with which a client connects.
type TLS struct {
	CACert string `yaml:"cacert" doc:"The certificate of the authority."`
	Cert   string `yaml:"cert" doc:"The client's certificate."`
	Key    string `yaml:"key" doc:"The client's key."`
}

// Validate reports a probe that could never be chosen, or not be printed as it is.
func (p *Probe) Validate() error {
	if len(p.Decides)+len(p.Hints) == 0 {
		return errors.New("the probe needs decides or hints")
	}
	return errors.Join(checkOneLine(p.Run, p.Shows, p.Where, p.Takes, p.Heed), checkScript(p.Script))
}

// Validate reports settings with which the script could not collect logs.
func (c *Collect) Validate() error {
	if c.Unit == "" && len(c.Files) == 0 && c.Logs == "" {
		return errors.New("collect needs unit, files or logs")
	}
	for i, f := range c.Files {
		if slices.ContainsFunc(c.Files[:i], func(other LogFile) bool { return other.Under == f.Under }) {
			return errors.New("two files need different values of under: one would overwrite the other")
		}
	}
	return errors.Join(checkOneOf(c.Via, "ssh", "local", "docker", "kubectl"), checkOneLine(c.GroupDoc), checkScript(c.Logs))
}

// Validate reports a folder that the script could not use as it is.
func (f *LogFile) Validate() error {
	if strings.Trim(f.Under, "abcdefghijklmnopqrstuvwxyz0123456789-") != "" {
		return errors.New("under may have only lower-case letters, digits and hyphens")
	}
	return nil
}

func checkScript(script string) error {
	return checkOneLine(strings.FieldsFunc(script, func(r rune) bool { return r == '\n' || r == '\t' })...)
}

// checkAdvice reports the mistakes in the pack's remedies, and keys that would have no effect.
func (p *Pack) checkAdvice() error {
	_, err := p.Remedies()
	problems := []error{err}
	if err := checkOneLine(p.Title, p.Logging); err != nil { // the title appears in a comment in the script
		problems = append(problems, p.At.Errorf("%w", err))
	}

	packs := Set{p}
	probes, _ := packs.Probes(p.Name)
	collect, _ := packs.Collect(p.Name)
	if p.Collect != nil && !hasScript(probes) {
		problems = append(problems, p.Collect.At.Errorf("collect needs a probe with a script"))
	}

	for _, probe := range p.Probes {
		if probe.Script != "" && collect == nil {
			problems = append(problems, probe.At.Errorf("the probe has a script, so the system needs collect"))
		}
	}

	if len(p.Adopts) > 0 && p.Runs == "" {
		problems = append(problems, p.At.Errorf("adopts is for a distribution, so the system needs runs"))
	}
	if p.ClientSetup != nil && p.Runs == "" {
		problems = append(problems, p.At.Errorf("client_setup is for a distribution, so the system needs runs"))
	}
	return errors.Join(problems...)
}

func hasScript(probes []Probe) bool {
	return slices.ContainsFunc(probes, func(p Probe) bool { return p.Script != "" })
}

// CheckNames reports each name in the pack's conditions, remedies and probes that is not among the
// causes and hypotheses, or among the readers of status outputs. The packages that know
// those names are built on this one, so Check cannot do it.
func (p *Pack) CheckNames(causes, readers []string) error {
	var problems []error
	check := func(at Position, key string, names []string) {
		for _, name := range names {
			if !slices.Contains(causes, name) {
				problems = append(problems, at.Errorf("%s: unknown cause or hypothesis %q (hint: raftdiag explain lists them)", key, name))
			}
		}
	}

	for _, probe := range p.Probes {
		check(probe.At, "decides", probe.Decides)
		check(probe.At, "hints", probe.Hints)
		if err := checkOneOf(probe.Status, readers...); err != nil && probe.Status != "" {
			problems = append(problems, probe.At.Errorf("status: %w", err))
		}
	}

	check(p.At, "adopts", p.Adopts)
	check(p.At, "infer_only", p.InferOnly)
	remedies, _ := p.Remedies() // Check reports that error
	for _, r := range remedies {
		check(r.At, "causes", r.Causes)
	}

	messages, _ := p.Messages()
	for _, m := range messages {
		check(m.At, "cause", strings.Fields(m.Cause))
		for _, name := range m.Systems {
			if (Set{p}).Find(model.System(name)) == nil {
				problems = append(problems, m.At.Errorf("systems: unknown system %q (hint: raftdiag explain systems lists them)", name))
			}
		}
	}

	conditions, _ := p.Conditions()
	for _, name := range slices.Sorted(maps.Keys(conditions)) {
		c := conditions[name]
		check(c.At, "cause", strings.Fields(c.Cause))
		if c.Recurs != "" && (Set{p}).Condition(c.Recurs) == nil {
			problems = append(problems, c.At.Errorf("recurs: unknown condition %q", c.Recurs))
		}
	}
	return errors.Join(problems...)
}
