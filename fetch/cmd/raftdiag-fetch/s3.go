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
		Short: "From Amazon S3 or a store with its interface, by prefix",
		Long: `Copy the objects below a prefix that are dated in the time range, or within --upload-delay
of it. Compressed objects stay so; raftdiag reads them.

Credentials come from AWS's environment (AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY,
AWS_SESSION_TOKEN) or its shared files with AWS_PROFILE. The machine's metadata service
is not asked, and a profile's role_arn is not assumed. For a role, run first
eval "$(aws configure export-credentials --format env)".
Also read are AWS_REGION and AWS_ENDPOINT_URL_S3 or AWS_ENDPOINT_URL.`,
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
	cmd.Flags().DurationVar(&source.Delay, "upload-delay", time.Hour, "take objects that are dated up to this long before or after the range")
	return cmd
}
