package main

import (
	"errors"
	"os"

	"github.com/raftdiag/raftdiag/fetch"
	"github.com/spf13/cobra"
)

func newElastic() *cobra.Command {
	var j job
	var address string
	var source fetch.Elastic
	cmd := &cobra.Command{
		Use:     "elastic INDEX [QUERY]",
		Aliases: []string{"elasticsearch", "opensearch"},
		Short:   "Fetch from Elasticsearch or OpenSearch, by index and query",
		Long: `Fetch the lines of the documents that match a query in Lucene syntax.

Environment variables: ELASTICSEARCH_URL, ELASTICSEARCH_API_KEY or
ELASTICSEARCH_USERNAME and ELASTICSEARCH_PASSWORD, ELASTICSEARCH_CA (a PEM
file). The user needs permission to read the index and to open a point in time.`,
		Example: `  export ELASTICSEARCH_URL=https://es.example.com:9200
  raftdiag-fetch elastic 'filebeat-*' 'kubernetes.labels.app:etcd' -o logs/
  raftdiag analyze logs/`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) < 1 || len(args) > 2 {
				return errors.New("expected an index, such as 'filebeat-*', and an optional query, such as 'kubernetes.labels.app:etcd'")
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			source.Index = args[0]
			if len(args) > 1 {
				source.Query = args[1]
			}
			source.Address = firstOf(address, os.Getenv("ELASTICSEARCH_URL"))
			if source.Address == "" {
				return errors.New("no server specified (hint: set ELASTICSEARCH_URL or pass --addr)")
			}
			source.APIKey = firstOf(os.Getenv("ELASTICSEARCH_API_KEY"), os.Getenv("ELASTIC_API_KEY"))
			source.Username, source.Password = os.Getenv("ELASTICSEARCH_USERNAME"), os.Getenv("ELASTICSEARCH_PASSWORD")
			source.CA = os.Getenv("ELASTICSEARCH_CA")
			return j.run(cmd.Context(), cmd.ErrOrStderr(), cmd.OutOrStdout(), source)
		},
	}

	j.flags(cmd)
	cmd.Flags().StringVar(&address, "addr", "", "the server's `URL` (default: ELASTICSEARCH_URL)")
	cmd.Flags().StringVar(&source.By, "by", "", "`FIELD` that identifies the node (default: the pod name, else the host name)")
	cmd.Flags().StringVar(&source.Time, "time", "@timestamp", "`FIELD` that contains the timestamp")
	cmd.Flags().IntVar(&source.Page, "page", 2000, "documents per request")
	return cmd
}
