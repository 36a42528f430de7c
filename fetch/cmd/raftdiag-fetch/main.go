// Raftdiag-fetch downloads the logs of a time range from Loki, Elasticsearch, OpenSearch, Kafka or S3 into files for
// raftdiag.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"strings"
	"syscall"

	"github.com/spf13/cobra"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := newRoot().ExecuteContext(ctx); err != nil {
		if errors.Is(err, context.Canceled) {
			err = errors.New("interrupted")
		}
		fmt.Fprintln(os.Stderr, "raftdiag-fetch:", err)
		os.Exit(1)
	}
}

func newRoot() *cobra.Command {
	root := &cobra.Command{
		Use:   "raftdiag-fetch",
		Short: "Fetch a time range of logs from a log store, for raftdiag analyze",
		Long: `Fetch a time range of logs from a log store into one file per node, for raftdiag
analyze. It is read-only. Credentials come from the environment and from files,
never from flags; the help of each command lists them.`,
		Example: `  raftdiag-fetch loki --since 1h '{app="etcd"}' -o logs/ && raftdiag logs/
  raftdiag-fetch elastic 'filebeat-*' 'kubernetes.labels.app:etcd' | raftdiag -`,
		SilenceUsage: true, SilenceErrors: true,
		CompletionOptions: cobra.CompletionOptions{HiddenDefaultCmd: true},
	}

	root.SetUsageTemplate(strings.ReplaceAll(root.UsageTemplate(), ".FlagUsages ", ".FlagUsagesWrapped 80 "))
	root.AddCommand(newLoki(), newElastic(), newKafka(), newS3())
	return root
}
