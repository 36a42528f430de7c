package fetch

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
)

// S3 is a prefix of a bucket in Amazon S3 or a compatible store. Objects are copied unchanged, even compressed ones.
//
// Credentials come from AWS's environment variables or shared files. The machine's metadata service is never queried.
type S3 struct {
	URL      string // s3://BUCKET/PREFIX
	Endpoint string // the server's URL; empty: Amazon's
	Region   string // empty: the server is asked

	// Delay is how far an object's date may be from the times of its lines. It widens the range at both ends: an upload
	// follows its lines, but a multipart upload is dated when it began.
	Delay time.Duration
}

// Fetch lists the prefix and copies its objects.
func (s S3) Fetch(ctx context.Context, r Range, to Sink) error {
	at, ok := strings.CutPrefix(s.URL, "s3://")
	bucket, prefix, _ := strings.Cut(at, "/")
	if !ok || bucket == "" {
		return errors.New("the location must be s3://BUCKET/PREFIX")
	}

	where := s.Endpoint
	if where == "" {
		where = "https://s3.amazonaws.com"
	}

	endpoint, err := url.Parse(where)
	if err != nil || !isHTTPURL(endpoint) || endpoint.User != nil {
		return errors.New("the endpoint is not a URL such as https://minio.example.com:9000")
	}

	var secret secrets
	login, errLogin := findAWSLogin(&secret)
	if profile := os.Getenv("AWS_PROFILE"); errLogin != nil && profile != "" {
		return fmt.Errorf("log in with the profile %s: %w (hint: %s)", profile, errLogin, exportHint)
	}

	cl, err := minio.New(endpoint.Host,
		&minio.Options{Creds: login, Secure: endpoint.Scheme == "https", Region: s.Region, MaxRetries: attempts})
	if err != nil {
		return fmt.Errorf("connect to %s: %w", endpoint.Host, err)
	}

	err = s.copy(ctx, cl, bucket, prefix, r, to)
	if refusal := (minio.ErrorResponse{}); errLogin != nil && errors.As(err, &refusal) && refusal.StatusCode == http.StatusForbidden {
		err = fmt.Errorf("%w\nThe request was not signed. Neither the environment nor the default profile provided keys: %w (hint: %s)",
			err, errLogin, exportHint)
	}
	return secret.hide(err)
}

const exportHint = `log in, then run eval "$(aws configure export-credentials --format env)"`

// findAWSLogin returns the credentials from the environment or else the profile, and adds them to secret. If there are none,
// the error explains why; a public bucket can still be read.
func findAWSLogin(secret *secrets) (*credentials.Credentials, error) {
	var why error
	for _, from := range []credentials.Provider{&credentials.EnvAWS{}, &credentials.FileAWSCredentials{}} {
		login := credentials.New(from)
		v, err := login.GetWithContext(&credentials.CredContext{Client: http.DefaultClient})
		if err == nil && v.AccessKeyID != "" && v.SecretAccessKey != "" {
			secret.add(v.SecretAccessKey, v.SessionToken, v.AccessKeyID)
			return login, nil
		}
		why = err
	}

	if why == nil {
		why = errors.New("it has no keys, and role_arn is not supported")
	}
	return credentials.NewStatic("", "", "", credentials.SignatureAnonymous), why
}

func (s S3) copy(ctx context.Context, cl *minio.Client, bucket, prefix string, r Range, to Sink) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel() // ends the listing

	earliest, latest := r.Since.Add(-s.Delay), r.Until.Add(s.Delay)
	folder := prefix[:strings.LastIndexByte(prefix, '/')+1]
	for o := range cl.ListObjects(ctx, bucket, minio.ListObjectsOptions{Prefix: prefix, Recursive: true}) {
		if o.Err != nil {
			return fmt.Errorf("list s3://%s/%s: %w", bucket, prefix, o.Err)
		}
		isOutOfRange := o.LastModified.Before(earliest) || o.LastModified.After(latest)
		if strings.HasSuffix(o.Key, "/") || o.Size == 0 || isOutOfRange {
			continue
		}
		content := &object{ctx: ctx, cl: cl, bucket: bucket, info: o}
		err := to.Object(strings.TrimPrefix(o.Key, folder), o.LastModified, content)
		content.close()
		if err != nil {
			return fmt.Errorf("copy s3://%s/%s: %w", bucket, o.Key, err)
		}
	}
	return ctx.Err()
}

// An object reads one S3 object, and resumes after a broken connection.
type object struct {
	ctx    context.Context
	cl     *minio.Client
	bucket string
	info   minio.ObjectInfo

	body   io.ReadCloser
	at     int64
	broken int // consecutive failures
}

func (o *object) Read(p []byte) (int, error) {
	for {
		if o.at >= o.info.Size {
			return 0, io.EOF
		}

		if o.body == nil {
			if err := o.open(); err != nil {
				return 0, err
			}
		}

		n, err := o.body.Read(p)
		o.at += int64(n)
		if n > 0 {
			o.broken = 0
			return n, nil
		}
		if err == nil {
			continue
		}

		o.close()
		if o.at >= o.info.Size {
			return 0, io.EOF
		}

		o.broken++
		if o.broken > attempts || o.ctx.Err() != nil {
			return 0, fmt.Errorf("it ends after %d of %d bytes: %w", o.at, o.info.Size, err)
		}

		select {
		case <-o.ctx.Done():
			return 0, o.ctx.Err()
		case <-time.After(min(shortestWait<<(o.broken-1), longestWait)):
		}
	}
}

// open asks for the rest of the object. One that was replaced meanwhile is an error.
func (o *object) open() error {
	var options minio.GetObjectOptions
	options.Set("Accept-Encoding", "identity") // keep compressed files compressed
	if o.at > 0 {
		if err := options.SetRange(o.at, 0); err != nil {
			return err
		}
	}

	if o.info.ETag != "" {
		if err := options.SetMatchETag(o.info.ETag); err != nil {
			return err
		}
	}

	core := minio.Core{Client: o.cl}
	body, _, _, err := core.GetObject(o.ctx, o.bucket, o.info.Key, options)
	if e := minio.ToErrorResponse(err); err != nil && e.StatusCode == http.StatusPreconditionFailed {
		return errors.New("it was replaced while it was read")
	}
	if err != nil {
		return err
	}

	o.body = body
	return nil
}

func (o *object) close() {
	if o.body != nil {
		o.body.Close()
		o.body = nil
	}
}
