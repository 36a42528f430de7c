package workload

import (
	"bufio"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
)

// A Recording maps file names to their lines, including the newlines.
type Recording map[string][]string

var timestampPattern = regexp.MustCompile(`\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d`)

// ReadRecording reads the logs in a folder of fixtures/real.
func ReadRecording(dir string) (Recording, error) {
	names, _ := filepath.Glob(filepath.Join(dir, "*.log.gz"))
	if len(names) == 0 {
		return nil, fmt.Errorf("read %s: no recorded logs", dir)
	}

	r := Recording{}
	for _, name := range names {
		text, err := readPacked(name)
		if err != nil {
			return nil, fmt.Errorf("read %s: %w", name, err)
		}
		r[strings.TrimSuffix(filepath.Base(name), ".gz")] = slices.Collect(strings.Lines(string(text)))
	}
	return r, nil
}

func readPacked(name string) ([]byte, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	unpacked, err := gzip.NewReader(f)
	if err != nil {
		return nil, err
	}
	return io.ReadAll(unpacked)
}

// parseTimestamp returns the first timestamp in text, to the second, and its layout. Without one the time is zero.
func parseTimestamp(text string) (at time.Time, layout string) {
	stamp := timestampPattern.FindString(text)
	if stamp == "" {
		return at, ""
	}
	layout = fmt.Sprintf("2006%c01%[1]c02%c15:04:05", stamp[4], stamp[10])
	at, _ = time.Parse(layout, stamp)
	return at, layout
}

// period is the end of a recording that is repeated.
const period = 10 * time.Second

// Prolong writes the logs into dir, repeating their last ten seconds with increasing timestamps until they have about size
// bytes. It returns the files and their actual size.
func (r Recording) Prolong(dir string, size int64) (files []string, written int64, err error) {
	var end time.Time
	for _, lines := range r {
		for _, line := range lines {
			if at, _ := parseTimestamp(line); at.After(end) {
				end = at
			}
		}
	}

	heads, tails, round := map[string]string{}, map[string]string{}, 0
	for name, lines := range r {
		cut := slices.IndexFunc(lines, func(line string) bool { at, _ := parseTimestamp(line); return end.Sub(at) < period })
		if cut < 0 {
			cut = len(lines)
		}
		heads[name], tails[name] = strings.Join(lines[:cut], ""), strings.Join(lines[cut:], "")
		round += len(tails[name])
	}

	if end.IsZero() {
		return nil, 0, errors.New("prolong a recording: it has no stamps")
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, 0, err
	}

	rounds := int(size)/round + 1
	for name := range r {
		file := filepath.Join(dir, name)
		if err := writeRounds(file, heads[name], tails[name], rounds); err != nil {
			return nil, 0, err
		}
		files, written = append(files, file), written+int64(len(heads[name])+rounds*len(tails[name]))
	}

	slices.Sort(files)
	return files, written, nil
}

// writeRounds writes a head, and a tail again and again, each time one period later.
func writeRounds(file, head, tail string, rounds int) error {
	f, err := os.Create(file)
	if err != nil {
		return err
	}

	places := map[string][]int{}
	for _, span := range timestampPattern.FindAllStringIndex(tail, -1) {
		places[tail[span[0]:span[1]]] = append(places[tail[span[0]:span[1]]], span[0])
	}

	type stamp struct {
		at     time.Time
		layout string
		places []int
	}

	var stamps []stamp
	for text, list := range places {
		at, layout := parseTimestamp(text)
		stamps = append(stamps, stamp{at, layout, list})
	}

	w, text := bufio.NewWriterSize(f, 1<<16), []byte(tail)
	w.WriteString(head)
	for i := range rounds {
		for _, s := range stamps {
			later := s.at.Add(time.Duration(i) * period).Format(s.layout)
			for _, place := range s.places {
				copy(text[place:], later)
			}
		}
		w.Write(text) // Flush returns the error
	}
	return errors.Join(w.Flush(), f.Close())
}

// InJournal returns the logs as the journals of k3s nodes, with 49 lines of other programs after each line.
func (r Recording) InJournal() Recording {
	journals := Recording{}
	for name, lines := range r {
		random := rand.New(rand.NewPCG(1, uint64(len(lines))))
		for _, line := range lines {
			at, layout := parseTimestamp(line)
			if layout == "" {
				continue
			}
			prefix := at.Format("2006-01-02T15:04:05-07:00 ") + strings.TrimSuffix(name, ".log") + " "
			journals[name] = append(journals[name], prefix+"k3s[812]: "+line)
			for range 49 {
				journals[name] = append(journals[name], prefix+drawBystander(random, at)+"\n")
			}
		}
	}
	return journals
}

// drawBystander returns a line of another program on a node of Kubernetes.
func drawBystander(random *rand.Rand, at time.Time) string {
	klog, iso := at.Format("0102 15:04:05.000000")+"     812", at.Format(time.RFC3339)
	id, n := fmt.Sprintf("%012x", random.Uint64()>>16), random.IntN(99999)
	switch random.IntN(6) {
	case 0:
		return fmt.Sprintf(`k3s[812]: I%s reconciler_common.go:247] "operationExecutor.VerifyControllerAttachedVolume started for volume \"kube-api-access-%s\"" pod="default/web-%d"`, klog, id[:5], n)
	case 1:
		return fmt.Sprintf(`k3s[812]: E%s pod_workers.go:1298] "Error syncing pod, skipping" err="failed to \"StartContainer\" for \"app\" with CrashLoopBackOff" pod="default/app-%d"`, klog, n)
	case 2:
		return fmt.Sprintf(`k3s[812]: time="%s" level=info msg="Updating TLS secret for kube-system/k3s-serving (count: %d)"`, iso, n%20)
	case 3:
		return fmt.Sprintf("systemd[1]: run-containerd-runc-k8s.io-%s-runc.%s.mount: Deactivated successfully.", strings.Repeat(id, 4), id[:6])
	case 4:
		return fmt.Sprintf("kernel: cni0: port %d(veth%s) entered forwarding state", n%30, id[:8])
	}
	return fmt.Sprintf(`containerd[640]: time="%s" level=info msg="StartContainer for \"%s\" returns successfully"`, iso, strings.Repeat(id, 5))
}

// KafkaServers returns the logs of two KRaft servers whose third is down. One line in five is about
// Raft, and the others are the broker's.
func KafkaServers() Recording {
	r, random := Recording{}, rand.New(rand.NewPCG(1, 1))
	for i, role := range []string{"Leader(localId=1, epoch=5, epochStartOffset=90)", "FollowerState(fetchTimeoutMs=2000, epoch=5, leaderId=1, voters=[1, 2, 3])"} {
		node := i + 1
		lines := []string{fmt.Sprintf("[2026-01-01 00:00:00,000] INFO [RaftManager id=%d] Completed transition to %s from Unattached(epoch=5, voters=[1, 2, 3], electionTimeoutMs=1500) (org.apache.kafka.raft.QuorumState)\n", node, role)}
		for tick := 100; tick < 3000; tick++ {
			var text string
			switch partition, n, sort := random.IntN(50), random.IntN(1e7), random.IntN(3); {
			case tick%5 == 0:
				text = fmt.Sprintf("WARN [RaftManager id=%d] Connection to node 3 (kafka-3/192.0.2.3:9093) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)", node)
			case sort == 0:
				text = fmt.Sprintf("INFO [LocalLog partition=orders-%d, dir=/var/lib/kafka/data] Rolled new log segment at offset %d in 1 ms. (kafka.log.LocalLog)", partition, n)
			case sort == 1:
				text = fmt.Sprintf("INFO [GroupCoordinator %d]: Stabilized group billing-%d generation %d (__consumer_offsets-12) with 4 members (kafka.coordinator.group.GroupCoordinator)", node, n%40, n%900)
			default:
				text = fmt.Sprintf("INFO [Partition orders-%d broker=%d] ISR updated to 1,2 and version updated to %d (kafka.cluster.Partition)", partition, node, n%500)
			}
			lines = append(lines, fmt.Sprintf("[2026-01-01 00:00:%02d,%03d] %s\n", tick/100, tick%100*10, text))
		}
		r[fmt.Sprintf("node%d.log", node)] = lines
	}
	return r
}
