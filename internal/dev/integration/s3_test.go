package integration

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

const s3AccessKey, s3SecretKey = "integration-key", "integration-secret"

// A bucketShape is how one shipper stores a node's log.
type bucketShape struct {
	name    string
	uploads int // objects for each node
	packed  bool
	key     func(node string, upload int, first time.Time) string
	record  func(t *testing.T, node string, l logLine) string
}

var bucketShapes = []bucketShape{
	{"files", 1, true, func(node string, _ int, _ time.Time) string { return node + ".log.gz" }, plainRecord},
	{"fluentbit-one-upload", 1, false, fluentBitKey, fluentBitRecord},
	{"fluentbit-three-uploads", 3, true, fluentBitKey, fluentBitRecord},
	{"fluentbit-kubernetes-tag", 3, false, kubernetesKey, fluentBitRecord},
	{"fluentbit-plain-lines", 3, false, fluentBitKey, plainRecord},
}

func plainRecord(_ *testing.T, _ string, l logLine) string { return l.text + "\n" }

func fluentBitRecord(t *testing.T, node string, l logLine) string {
	return fmt.Sprintf(`{"date":%q,`, l.time.Format("2006-01-02T15:04:05.000000Z")) +
		jsonLine(t, jsonObject{"log": l.text, "kubernetes": jsonObject{"pod_name": node, "namespace_name": "prod"}})[1:]
}

// fluentBitKey is TAG/Y/m/d/H/M/S-objectID. The tag is the node's name, and the ID says nothing about the order.
func fluentBitKey(node string, upload int, first time.Time) string {
	return fmt.Sprintf("%s/%s-object%s", node, first.Format("2006/01/02/15/04/05"), []string{"xQ7rTb2K", "Lm0aZ9pe", "c4WnYs8d"}[upload])
}

// kubernetesKey has the tag that Fluent Bit derives from the path of a container's log.
func kubernetesKey(node string, upload int, first time.Time) string {
	return fluentBitKey(fmt.Sprintf("kube.var.log.containers.%s_prod_server-%x.log", node, sha256.Sum256([]byte(node))), upload, first)
}

func TestS3(t *testing.T) {
	Binary(t, "raftdiag")
	Binary(t, "raftdiag-fetch")
	server := startSeaweedFS(t)
	fetch := func(t *testing.T, secret string, args ...string) *exec.Cmd {
		env := []string{"AWS_ACCESS_KEY_ID=" + s3AccessKey, "AWS_SECRET_ACCESS_KEY=" + secret}
		return fetchCommand(t, env, append([]string{"s3", "--endpoint-url", string(server), "--until", "0s"}, args...)...)
	}
	for _, shape := range bucketShapes {
		for _, name := range storedRecordings {
			t.Run(shape.name+"/"+name, func(t *testing.T) {
				r, prefix := readRecording(t, name), "logs/"+shape.name+"/"+name+"/"
				objects := shape.objects(t, r)
				for key, content := range objects {
					Must(t, server.put(prefix+key, content))
				}
				out := t.TempDir()
				Run(t, fetch(t, s3SecretKey, "s3://"+prefix, "-o", out))
				for key, content := range objects {
					if got, err := os.ReadFile(filepath.Join(out, key)); err != nil || !bytes.Equal(got, content) {
						t.Errorf("%s: got %d bytes, want the %d that were uploaded: %v", key, len(got), len(content), err)
					}
				}
				r.checkSameDiagnosis(t, out)
			})
		}
	}
	for _, c := range []struct{ name, secret, args, want string }{
		{"wrong key", "wrong-secret", "s3://logs/files/", "signature"},
		{"unknown bucket", s3SecretKey, "s3://nosuch/files/", "bucket does not exist"},
		{"unknown prefix", s3SecretKey, "s3://logs/nosuch/", "nothing found"},
		{"objects outside the range", s3SecretKey, "s3://logs/files/ --until 3h", "nothing found"},
	} {
		t.Run(c.name, func(t *testing.T) { checkFetchFails(t, fetch(t, c.secret, strings.Fields(c.args)...), c.want) })
	}
}

// objects returns the objects of a recording by their keys.
func (s bucketShape) objects(t *testing.T, r recording) map[string][]byte {
	objects := map[string][]byte{}
	for _, log := range r.logs {
		for upload, lines := range slices.Collect(slices.Chunk(log.lines, (len(log.lines)+s.uploads-1)/s.uploads)) {
			var text, packed bytes.Buffer
			for _, line := range lines {
				text.WriteString(s.record(t, log.node, line))
			}
			if s.packed {
				w := gzip.NewWriter(&packed)
				_, err := text.WriteTo(w)
				Must(t, err)
				Must(t, w.Close())
				text = packed
			}
			objects[s.key(log.node, upload, lines[0].time)] = text.Bytes()
		}
	}
	return objects
}

// seaweedFS is the S3 endpoint of a running server, which has the bucket "logs".
type seaweedFS string

func startSeaweedFS(t *testing.T) seaweedFS {
	Require(t, "curl", "it signs the uploads")
	weed := filepath.Join(Conda(t, "seaweedfs=4.18"), "bin", "weed")
	dir := t.TempDir()
	identities := jsonLine(t, jsonObject{"identities": []jsonObject{{"name": "test", "actions": []string{"Admin", "Read", "List", "Write"},
		"credentials": []jsonObject{{"accessKey": s3AccessKey, "secretKey": s3SecretKey}}}}})
	Must(t, os.WriteFile(filepath.Join(dir, "s3.json"), []byte(identities), 0o600))

	cmd := exec.Command(weed, "server", "-dir="+dir, "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false",
		"-master.volumeSizeLimitMB=64", "-volume.max=20", "-volume.minFreeSpace=0", "-filer.localSocket=filer.sock",
		"-s3", "-s3.config=s3.json", "-s3.port.iceberg=0", "-s3.localSocket=s3.sock")
	ports := FreePorts(t, 8)
	for i, service := range []string{"s3", "master", "volume", "filer"} {
		cmd.Args = append(cmd.Args, "-"+service+".port="+ports[2*i], "-"+service+".port.grpc="+ports[2*i+1])
		t.Cleanup(func() { os.Remove("/tmp/seaweedfs-" + service + "-grpc-" + ports[2*i+1] + ".sock") }) // it ignores TMPDIR
	}
	cmd.Dir, cmd.Env = dir, []string{"HOME=" + dir, "TMPDIR=" + dir, "WEED_MASTER_VOLUME_GROWTH_COPY_1=1"}
	server, p := seaweedFS("http://127.0.0.1:"+ports[0]), Start(t, "SeaweedFS", cmd)
	p.Await(t, "the bucket", 3*time.Minute, func() error { return server.put("logs", nil) })
	p.Await(t, "a writable volume", 3*time.Minute, func() error { return server.put("logs/ready", []byte("ready")) })
	return server
}

// put creates a bucket, or uploads an object to BUCKET/KEY.
func (s seaweedFS) put(path string, content []byte) error {
	cmd := exec.Command("curl", "--silent", "--show-error", "--fail-with-body", "--noproxy", "*", "--max-time", "60", "--request", "PUT",
		"--aws-sigv4", "aws:amz:us-east-1:s3", "--user", s3AccessKey+":"+s3SecretKey, "--header", "Content-Type: application/octet-stream",
		"--header", fmt.Sprintf("x-amz-content-sha256: %x", sha256.Sum256(content)), "--data-binary", "@-", string(s)+"/"+path)
	cmd.Stdin = bytes.NewReader(content)
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("upload %s: %w: %s", path, err, out)
	}
	return nil
}
