package main

import (
	"errors"

	"github.com/raftdiag/raftdiag/fetch"
	"github.com/spf13/cobra"
)

func newKafka() *cobra.Command {
	var j job
	var config string
	var source fetch.Kafka
	cmd := &cobra.Command{
		Use:   "kafka TOPIC...",
		Short: "Fetch from Apache Kafka topics",
		Long: `Fetch the lines that a log collector wrote to topics, up to their current end.
No consumer group is used, so nothing changes on the cluster.

Credentials and PEM certificates come from a Kafka client properties file. The
supported properties are bootstrap.servers, security.protocol, sasl.mechanism
(PLAIN, SCRAM-SHA-256, SCRAM-SHA-512), sasl.jaas.config, ssl.truststore.*,
ssl.keystore.* and ssl.endpoint.identification.algorithm.`,
		Example: `  raftdiag-fetch kafka --command-config client.properties logs -o logs/
  raftdiag analyze logs/`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) == 0 {
				return errors.New("missing topic names")
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			source.Topics = args
			if config != "" {
				var err error
				if source.Config, err = fetch.ReadProperties(config); err != nil {
					return err
				}
			}
			if len(source.Brokers) == 0 && source.Config["bootstrap.servers"] == "" {
				return errors.New("no broker specified (hint: pass --bootstrap-server HOST:9092, or --command-config with bootstrap.servers)")
			}
			return j.run(cmd.Context(), cmd.ErrOrStderr(), cmd.OutOrStdout(), source)
		},
	}

	j.flags(cmd)
	cmd.Flags().StringSliceVar(&source.Brokers, "bootstrap-server", nil, "bootstrap brokers, as `HOST:PORT`")
	cmd.Flags().StringVar(&config, "command-config", "", "properties `FILE` of a Kafka client")
	cmd.Flags().StringVar(&source.By, "by", "",
		"`FIELD` of the collector's JSON that identifies the node, or key for the record's key "+
			"(default: the pod name, else the host name, else the partition)")
	return cmd
}
