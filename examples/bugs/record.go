package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"github.com/klauspost/compress/zstd"
)

// attempts allows for runs in which the wrong node wins the election, or a busy machine causes another one.
const attempts = 6

// record builds the run's program and stores the first execution that shows the run's symptoms.
func record(r run) error {
	dir, err := os.MkdirTemp("", "raftdiag-examples")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	binary, err := build(r, dir, "build")
	if err != nil {
		return err
	}
	for i := 1; ; i++ {
		files, err := execute(r, &cluster{binary: binary, dir: filepath.Join(dir, fmt.Sprint(i))})
		if err == nil {
			return store(filepath.Join("bugs", "testdata", r.name), files)
		} else if i == attempts {
			return err
		}
		log.Printf("retrying %s: %v", r.name, err)
	}
}

// build compiles the program with the run's edits, using a go subcommand such as build. -trimpath keeps local paths out of
// stack traces.
func build(r run, dir string, command ...string) (string, error) {
	files, err := r.editedFiles(".")
	if err != nil {
		return "", err
	}
	replaced := map[string]string{}
	for path, text := range files {
		replaced[path] = filepath.Join(dir, filepath.Base(path))
		if err := os.WriteFile(replaced[path], []byte(text), 0o644); err != nil {
			return "", err
		}
	}
	overlay, binary := filepath.Join(dir, "overlay.json"), filepath.Join(dir, r.program())
	data, err := json.Marshal(map[string]any{"Replace": replaced})
	if err := errors.Join(err, os.WriteFile(overlay, data, 0o644)); err != nil {
		return "", err
	}
	command = append(command, "-trimpath", "-buildvcs=false", "-ldflags=-s", "-overlay", overlay, "-o", binary, "./"+r.program())
	cmd := exec.Command("go", command...)
	if out, err := cmd.CombinedOutput(); err != nil {
		return "", fmt.Errorf("go build: %w\n%s", err, out)
	}
	return binary, nil
}

// execute plays the scenario and returns the files of the recording. The logs are copied while the servers still run.
func execute(r run, c *cluster) (map[string][]byte, error) {
	defer c.requests.Wait()
	defer c.killAll()
	if r.scenario == nil {
		r.scenario = steady
	}
	if r.scenario(c); c.err != nil {
		return nil, c.err
	}
	c.ended = time.Now()
	o, files := c.outcome(), map[string][]byte{}
	for id := range c.nodes {
		text, err := os.ReadFile(c.logPath(id))
		if err != nil {
			return nil, err
		}
		files[filepath.Base(c.logPath(id))] = text[:bytes.LastIndexByte(text, '\n')+1]
	}
	summary, err := json.Marshal(o)
	if err != nil {
		return nil, err
	}
	for _, check := range r.shows {
		if !check.holds(o) {
			return nil, fmt.Errorf("want %q, got %s", check.says, summary)
		}
	}
	files["run.json"] = append(summary, '\n')
	return files, nil
}

// store replaces the contents of dir, and compresses the logs.
func store(dir string, files map[string][]byte) error {
	encoder, err := zstd.NewWriter(nil, zstd.WithEncoderLevel(zstd.SpeedBestCompression), zstd.WithEncoderConcurrency(1))
	if err := errors.Join(err, os.RemoveAll(dir), os.MkdirAll(dir, 0o755)); err != nil {
		return err
	}
	for name, data := range files {
		if filepath.Ext(name) == ".log" {
			name, data = name+".zst", encoder.EncodeAll(data, nil)
		}
		if err := os.WriteFile(filepath.Join(dir, name), data, 0o644); err != nil {
			return err
		}
	}
	return nil
}
