package redact

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// ordinary lists the words that do not identify a cluster. Nodes, files and directories with these names keep them.
var ordinary = set(`
	a an and at by for from in is it no not of on or the to with
	address agent all alive apply available backend blocked candidate client close closed cluster command commit committed config confirmed
	connection container current data database db default degraded disk down election entry entries error events false fault
	follower group healthy host index instance id key leader leadership learner lease local localhost log logs machine main
	majority member members message messages meta metadata name network node nodes none null ok other others peer peers pod primary
	process quorum raft read ready replica role root running secondary server servers service snapshot state status storage
	store stopped stuck system term test timeout true unknown up user value vote voter voters worker write writer
	rabbit cockroach ovsdb
	ovn_northbound ovn_southbound ovnnb ovnsb ovsdb-server ovsdb-server-nb ovsdb-server-sb kubernetes kubelet rancher docker containerd containers pods kube-system kube
	app application apps bin boot cache certs conf config.yaml dev etc go health healthz home incident incidents input inputs jetstream
	lib library live livez logs lost+found manifests metrics mnt msgapp opt out output out previous pki pprof probing proc readyz registry
	run sbin snap src srv ssl stderr stdin stdout stream sys syslog journal tls tmp tmpfs usr users v1 v2 v3 var version volumes wal
	etcd.yaml ca cert server.crt server.key peer.crt peer.key tests nginx systemd kernel debug info warn warning
	ubuntu admin administrator ec2-user core debian postgres nobody grpc http https tcp unix udp file` + systemWords())

// systemWords returns the words in the names of all systems, each after a space. Pods and
// commands are named after them.
func systemWords() string {
	var words strings.Builder
	for _, s := range model.Systems() {
		words.WriteString(" " + strings.ReplaceAll(string(s.System), "-", " "))
	}
	return words.String()
}

func set(words string) map[string]bool {
	m := map[string]bool{}
	for _, w := range strings.Fields(words) {
		m[w] = true
	}
	return m
}

// isOrdinaryPhrase reports whether all words of a name are ordinary, as in "RabbitMQ metadata store".
func isOrdinaryPhrase(name string) bool {
	return !slices.ContainsFunc(strings.Fields(strings.ToLower(name)), func(w string) bool { return !ordinary[w] })
}

// isOrdinary reports whether a word, or each hyphenated part of it without its number, needs no redaction.
func isOrdinary(w string) bool {
	w = strings.ToLower(w)
	if ordinary[w] || len(w) <= 2 && !strings.ContainsAny(w, "0123456789") {
		return true
	}
	for _, part := range strings.FieldsFunc(w, func(c rune) bool { return c == '-' || c == '.' || c == '_' }) {
		if base, _ := ordinal(part); base != "" && !ordinary[base] && !strings.HasPrefix(part, "00000000") { // the number of a file
			return false
		}
	}
	return true
}

// The top-level domains of host names. Other dotted names are those of files and functions.
var (
	domains = set(`com net org io dev cloud local internal lan corp svc home arpa example invalid localdomain intra intranet private
		info biz edu gov mil de uk fr nl eu ch jp cn br au ca ru se es cz dk fi kr us be`)
	// ambiguousDomains mark a host only if the name has a digit or more than two labels.
	ambiguousDomains = set(`app test int ai co at in it no is me pl sh py rs md id to tv site online tech xyz`)
)

// published are hosts of documentation and of packages.
var published = []string{"etcd.io", "github.com", "golang.org", "go.dev", "kubernetes.io", "k8s.io", "uber.org", "gopkg.in", "hashicorp.com", "nats.io",
	"docker.com", "tikv.org", "cockroachlabs.com", "rabbitmq.com", "openvswitch.org", "ovn.org", "rust-lang.org", "apache.org", "w3.org"}

func isPublished(host string) bool {
	host = strings.ToLower(host)
	return slices.ContainsFunc(published, func(p string) bool { return host == p || strings.HasSuffix(host, "."+p) })
}

// sourceFiles and plainFiles are the file extensions that are kept.
var (
	sourceFiles = set(`.go .rs .c .cc .cpp .h .java .erl .ex .py .ts .js`)
	plainFiles  = set(`.log .txt .out .err .json .jsonl .ndjson .gz .zst .zstd .xz .bz2 .zip .tar .tgz .yaml .yml .toml .conf .cfg .pem .crt .key .csr
		.db .snap .wal .tmp .sock .pid .stdout .stderr .md .xml .html .csv .broken .service`)
)

// splitFile splits a file name into its stem and extensions: node1, .log.gz.
func splitFile(name string) (stem, ends string) {
	for {
		i := strings.LastIndexByte(name, '.')
		if i <= 0 || !plainFiles[strings.ToLower(name[i:])] {
			return name, ends
		}
		name, ends = name[:i], name[i:]+ends
	}
}

// ordinal splits off a trailing number of up to three digits, with its separator: raft, -0. The base must contain a letter
// and no address.
func ordinal(w string) (base, number string) {
	i := len(w)
	for i > 0 && isDigit(w[i-1]) {
		i--
	}

	if len(w)-i > 3 || i == len(w) {
		return w, ""
	}
	if i > 0 && strings.IndexByte("-_.", w[i-1]) >= 0 {
		i--
	}
	if i > 0 && strings.Count(w[:i], "-") > 2 && strings.ContainsAny(w[:i], "0123456789") {
		return w, ""
	}
	return w[:i], w[i:]
}

func isDigit(c byte) bool { return '0' <= c && c <= '9' }

func isLetter(c byte) bool { return 'a' <= c|0x20 && c|0x20 <= 'z' }

func isWordByte(c byte) bool { return isDigit(c) || isLetter(c) || c >= 0x80 }

// classes counts the digits and the letters of a word, and reports whether it is hexadecimal.
func classes(w string) (digits, letters int, hex bool) {
	hex = true
	for i := range len(w) {
		switch c := w[i]; {
		case isDigit(c):
			digits++
		case isLetter(c):
			letters++
			hex = hex && c|0x20 <= 'f'
		default:
			hex = false
		}
	}
	return digits, letters, hex
}
