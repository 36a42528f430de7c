package main

import (
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/raftdiag/raftdiag/fetch"
	"github.com/spf13/cobra"
)

func newLoki() *cobra.Command {
	var j job
	var address string
	var source fetch.Loki
	cmd := &cobra.Command{
		Use:   "loki QUERY",
		Short: "Fetch from Grafana Loki, by log query",
		Long: `Fetch the lines that match a LogQL query from Grafana Loki.

Environment variables, as for logcli: LOKI_ADDR, LOKI_USERNAME and
LOKI_PASSWORD, LOKI_BEARER_TOKEN or LOKI_BEARER_TOKEN_FILE, LOKI_ORG_ID,
LOKI_CA_CERT_PATH, LOKI_CLIENT_CERT_PATH and LOKI_CLIENT_KEY_PATH,
LOKI_TLS_SKIP_VERIFY, LOKI_AUTH_HEADER, LOKI_HTTP_PROXY_URL.`,
		Example: `  export LOKI_ADDR=https://loki.example.com
  raftdiag-fetch loki --since 1h '{app="etcd"}' -o logs/
  raftdiag analyze logs/`,
		Args: oneArgument("a query, as in '{app=\"etcd\"}'"),
		RunE: func(cmd *cobra.Command, args []string) error {
			source.Query = args[0]
			source.Address = firstOf(address, os.Getenv("LOKI_ADDR"))
			if source.Address == "" {
				return errors.New("no server specified (hint: set LOKI_ADDR or pass --addr)")
			}

			source.Username, source.Password = os.Getenv("LOKI_USERNAME"), os.Getenv("LOKI_PASSWORD")
			source.BearerToken, source.Tenant = os.Getenv("LOKI_BEARER_TOKEN"), os.Getenv("LOKI_ORG_ID")
			if file := os.Getenv("LOKI_BEARER_TOKEN_FILE"); file != "" && source.BearerToken == "" {
				b, err := os.ReadFile(file)
				if err != nil {
					return fmt.Errorf("read the bearer token: %w", err)
				}
				source.BearerToken = strings.TrimSpace(string(b))
			}

			source.CA, source.Cert, source.Key = os.Getenv("LOKI_CA_CERT_PATH"),
				os.Getenv("LOKI_CLIENT_CERT_PATH"), os.Getenv("LOKI_CLIENT_KEY_PATH")
			source.AuthHeader, source.Proxy = os.Getenv("LOKI_AUTH_HEADER"), os.Getenv("LOKI_HTTP_PROXY_URL")
			source.SkipVerify = truth(os.Getenv("LOKI_TLS_SKIP_VERIFY"))
			return j.run(cmd.Context(), cmd.ErrOrStderr(), cmd.OutOrStdout(), source)
		},
	}

	j.flags(cmd)
	cmd.Flags().StringVar(&address, "addr", "", "the server's `URL` (default: LOKI_ADDR)")
	cmd.Flags().StringVar(&source.By, "by", "", "`LABEL` that identifies the node (default: the pod, else the host)")
	cmd.Flags().IntVar(&source.Page, "page", 5000, "lines per request")
	return cmd
}

func oneArgument(what string) cobra.PositionalArgs {
	return func(_ *cobra.Command, args []string) error {
		if len(args) != 1 {
			return fmt.Errorf("expected one argument: %s", what)
		}
		return nil
	}
}

func firstOf(values ...string) string {
	for _, v := range values {
		if v != "" {
			return v
		}
	}
	return ""
}

func truth(text string) bool {
	switch strings.ToLower(text) {
	case "1", "t", "true", "yes":
		return true
	}
	return false
}
