package main

import (
	"os"
	"time"

	"github.com/raftdiag/raftdiag/fetch"
	"github.com/spf13/cobra"
)

func newS3() *cobra.Command {
	var j job
	var endpoint string
	var source fetch.S3
	cmd := &cobra.Command{
		Use:   "s3 s3://BUCKET/PREFIX",
		Short: "Fetch from Amazon S3 or a compatible store, by prefix",
		Long: `Copy the objects under a prefix that are dated within the time range, or within
--upload-delay of it. Compressed objects stay compressed; raftdiag reads them.

Credentials come from the environment (AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY,
AWS_SESSION_TOKEN) or from the shared AWS files with AWS_PROFILE. The instance
metadata service is not queried, and a profile's role_arn is not assumed. To use
a role, first run eval "$(aws configure export-credentials --format env)".
AWS_REGION and AWS_ENDPOINT_URL_S3 or AWS_ENDPOINT_URL are also supported.`,
		Example: `  raftdiag-fetch s3 --since 2h s3://my-logs/prod/etcd/ -o logs/
  raftdiag analyze logs/`,
		Args: oneArgument("s3://BUCKET/PREFIX"),
		RunE: func(cmd *cobra.Command, args []string) error {
			source.URL = args[0]
			source.Endpoint = firstOf(endpoint, os.Getenv("AWS_ENDPOINT_URL_S3"), os.Getenv("AWS_ENDPOINT_URL"))
			source.Region = firstOf(os.Getenv("AWS_REGION"), os.Getenv("AWS_DEFAULT_REGION"))
			return j.run(cmd.Context(), cmd.ErrOrStderr(), cmd.OutOrStdout(), source)
		},
	}

	j.flags(cmd)
	cmd.Flags().StringVar(&endpoint, "endpoint-url", "", "the server's `URL`, if it is not Amazon's")
	cmd.Flags().DurationVar(&source.Delay, "upload-delay", time.Hour, "include objects dated up to this long before or after the range")
	return cmd
}
