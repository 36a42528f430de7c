package diagnose

import "github.com/raftdiag/raftdiag/internal/limit"

// mostServers is how many servers' logs are judged together. That many take up to 1 GiB of memory.
const mostServers = 5000

// checkSize refuses logs that would take too long to judge.
func (l *Logs) checkSize() error {
	if len(l.Timelines.Speakers()) > mostServers {
		return &limit.Error{Most: mostServers, What: "servers", Hint: "pass the logs of one cluster, without those of its clients"}
	}
	return nil
}
