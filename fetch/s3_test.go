package fetch_test

import (
	"bytes"
	"compress/gzip"
	"io"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"
	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
	"github.com/raftdiag/raftdiag/fetch"
)

// startS3 starts gofakes3, a server with S3's interface, with a bucket called logs.
// The environment gets credentials for it, so no others are looked for.
func startS3(t *testing.T, objects map[string][]byte, around func(http.Handler) http.Handler) string {
	t.Helper()
	t.Setenv("AWS_ACCESS_KEY_ID", "a-key-for-the-test")
	t.Setenv("AWS_SECRET_ACCESS_KEY", "quite-secret")
	t.Setenv("AWS_SESSION_TOKEN", "")
	handler := gofakes3.New(s3mem.New()).Server()
	address := serve(t, handler.ServeHTTP)
	cl, err := minio.New(strings.TrimPrefix(address, "http://"), &minio.Options{Creds: credentials.NewEnvAWS(), Region: "us-east-1"})
	if err != nil {
		t.Fatal(err)
	}
	if err := cl.MakeBucket(t.Context(), "logs", minio.MakeBucketOptions{}); err != nil {
		t.Fatal(err)
	}
	for name, content := range objects {
		if _, err := cl.PutObject(t.Context(), "logs", name, bytes.NewReader(content), int64(len(content)), minio.PutObjectOptions{}); err != nil {
			t.Fatal(err)
		}
	}
	if around == nil {
		return address
	}
	return serve(t, around(handler).ServeHTTP)
}

func zipped(text string) []byte {
	var b bytes.Buffer
	z := gzip.NewWriter(&b)
	_, _ = io.WriteString(z, text)
	_ = z.Close()
	return b.Bytes()
}

// now is a range in which the objects of a test are written.
func now() fetch.Range {
	return fetch.Range{Since: time.Now().Add(-time.Hour), Until: time.Now().Add(time.Hour)}
}

// Objects arrive unchanged, in their folders. A download resumes after a broken connection.
func TestS3Objects(t *testing.T) {
	large := make([]byte, 300<<10)
	random := rand.New(rand.NewPCG(1, 2))
	for i := range large {
		large[i] = "abcdefg\n"[random.IntN(8)]
	}
	objects := map[string][]byte{
		"prod/etcd-0.log":         []byte("2026-12-01T10:00:00Z raft: L\n"),
		"prod/etcd-1.log.gz":      zipped("2026-12-01T10:00:00Z raft: L\n"),
		"prod/2026/12/etcd-2.log": large,
		"prod/2026/empty":         nil,
		"prod/odd #1 100%.log":    []byte("x"),
		"prod/same":               []byte("a file"),
		"prod/same/name.log":      []byte("and a folder of its name"),
		"test/etcd-0.log":         []byte("of another prefix"),
	}
	var broken atomic.Int32
	address := startS3(t, objects, func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if strings.HasSuffix(r.URL.Path, "etcd-2.log") && broken.Add(1) <= 2 {
				w = &breaking{ResponseWriter: w, left: 100 << 10}
			}
			next.ServeHTTP(w, r)
		})
	})
	out := t.TempDir()
	dir, err := fetch.NewDir(out)
	if err != nil {
		t.Fatal(err)
	}
	if err := (fetch.S3{URL: "s3://logs/prod/", Endpoint: address, Region: "us-east-1"}).Fetch(t.Context(), now(), dir); err != nil {
		t.Fatal(err)
	}
	if err := dir.Close(); err != nil {
		t.Fatal(err)
	}
	if broken.Load() != 3 {
		t.Errorf("the broken object was asked for %d times, want 3", broken.Load())
	}
	for name, file := range map[string]string{
		"prod/etcd-0.log": "etcd-0.log", "prod/etcd-1.log.gz": "etcd-1.log.gz", "prod/2026/12/etcd-2.log": "2026/12/etcd-2.log",
		"prod/odd #1 100%.log": "odd_#1_100%.log", "prod/same": "same", "prod/same/name.log": "same_name.log",
	} {
		b, err := os.ReadFile(filepath.Join(out, file))
		if err != nil || !bytes.Equal(b, objects[name]) {
			t.Errorf("%s: %d bytes, want %d; error %v", file, len(b), len(objects[name]), err)
		}
	}
	if files := filesIn(t, out); len(files) != 6 {
		t.Errorf("files: %v", files)
	}
}

// A breaking writer ends the connection after some bytes of the body.
type breaking struct {
	http.ResponseWriter
	left int
}

func (b *breaking) Write(p []byte) (int, error) {
	b.left -= len(p)
	if b.left < 0 {
		panic(http.ErrAbortHandler)
	}
	return b.ResponseWriter.Write(p)
}

func filesIn(t *testing.T, dir string) []string {
	t.Helper()
	var files []string
	err := filepath.WalkDir(dir, func(path string, d os.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			name, _ := filepath.Rel(dir, path)
			files = append(files, filepath.ToSlash(name))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// Objects that were dated long before or after the range are left out.
func TestS3Range(t *testing.T) {
	address := startS3(t, map[string][]byte{"a.log": []byte("x")}, nil)
	hour := time.Hour
	for _, x := range []struct {
		since, until time.Time
		want         int
	}{
		{time.Now().Add(-hour), time.Now().Add(hour), 1},
		{time.Now().Add(hour), time.Now().Add(2 * hour), 0},
		{time.Now().Add(-3 * hour), time.Now().Add(-2 * hour), 0},
		{time.Now().Add(-3 * hour), time.Now().Add(-hour / 2), 1},  // uploaded within the delay
		{time.Now().Add(5 * time.Minute), time.Now().Add(hour), 1}, // a multipart upload began before the range
	} {
		var out bytes.Buffer
		to := fetch.NewStream(&out)
		if err := (fetch.S3{URL: "s3://logs", Endpoint: address, Region: "us-east-1", Delay: hour}).Fetch(t.Context(), fetch.Range{Since: x.since, Until: x.until}, to); err != nil {
			t.Fatal(err)
		}
		if n, _ := to.Counts(); n != x.want {
			t.Errorf("from %v to %v: %d lines, want %d", x.since, x.until, n, x.want)
		}
	}
}

// Requests are signed with a profile's keys. Where it has none, the error says so.
func TestS3Profiles(t *testing.T) {
	address := startS3(t, map[string][]byte{"a.log": []byte("x")}, func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.Header.Get("Authorization") == "" {
				w.WriteHeader(http.StatusForbidden)
				return
			}
			next.ServeHTTP(w, r)
		})
	})
	home := t.TempDir()
	config := filepath.Join(home, "config")
	profiles := `[profile keys]
aws_access_key_id = a-key-for-the-test
aws_secret_access_key = quite-secret
[profile role]
role_arn = arn:aws:iam::123456789012:role/reader
source_profile = keys
[profile half]
aws_access_key_id = a-key-for-the-test
`
	if err := os.WriteFile(config, []byte(profiles), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"AWS_ACCESS_KEY_ID", "AWS_ACCESS_KEY", "AWS_SECRET_ACCESS_KEY", "AWS_SECRET_KEY"} {
		t.Setenv(name, "")
	}
	t.Setenv("AWS_CONFIG_FILE", config)
	t.Setenv("AWS_SHARED_CREDENTIALS_FILE", filepath.Join(home, "credentials"))
	for profile, want := range map[string]string{
		"keys": "",
		"role": "log in with the profile role: it has no keys, and role_arn is not supported",
		"half": "aws_secret_access_key must both be set",
		"typo": "log in with the profile typo",
		"":     "The request was not signed",
	} {
		t.Setenv("AWS_PROFILE", profile)
		err := fetch.S3{URL: "s3://logs", Endpoint: address, Region: "us-east-1"}.Fetch(t.Context(), now(), fetch.NewStream(io.Discard))
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("profile %q: error %v, want %q", profile, err, want)
		}
	}
}
