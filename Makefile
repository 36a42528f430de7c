# The commands of this repository. CI runs .ci/run, which needs no make.

GO          ?= go
FUZZTIME    ?= 120s
CHECKS      ?= 200
PORT        ?= 8080
VERSION     ?= $(shell git describe --tags --always --dirty 2>/dev/null)

.PHONY: rust build test full race lint golden fixtures fuzz promises same bench profile picture accuracy long real examples prune mutants clauses drills soak integration web site site-serve screenshots release ci nightly busy clean

build: ## bin/raftdiag
	$(GO) build -trimpath -ldflags "-X main.version=$(VERSION)" -o bin/raftdiag ./cmd/raftdiag

test: ## the quick tests, as the README says
	$(GO) test ./...

full: ## the same tests with all cases of their sweeps, as in CI
	RAFTDIAG_FULL=1 $(GO) test -timeout 30m ./...

long: ## the staged runs of make nightly, by the thousand
	RAFTDIAG_ALL=1 RAFTDIAG_WIDE=1 .ci/long

race: ## the quick tests with the race detector
	$(GO) test -race ./...

lint: ## gofmt, vet and staticcheck; ruff, mypy, shellcheck and actionlint
	.ci/lint
	.ci/scripts

golden: ## regenerate the expected outputs; review the diff
	.ci/golden

fixtures: ## record the incidents of fixtures/ again; review the diff
	fixtures/record.sh
	go run ./internal/dev/incidents

fuzz: ## every fuzz target for FUZZTIME, sequentially: half an hour and more; failing inputs are kept in testdata/fuzz
	.ci/fuzz $(FUZZTIME)

promises: ## every promise on CHECKS drawn runs of the lab, sequentially: hours; add failures to testdata/promises.jsonl
	$(GO) test -tags long ./cmd/raftdiag -run '^TestPromiseLab$$' -timeout 0 -v -rapid.nofailfile -rapid.checks=$(CHECKS)

bench: ## the whole program's speed and memory beside DuckDB, ripgrep and wc
	$(GO) run ./internal/dev/bench

profile: ## regenerate the PGO profile of releases and benchmarks; run it after changing hot code
	mkdir -p bin
	$(GO) test -trimpath ./cmd/raftdiag -run '^$$' -bench BenchmarkAnalyze -benchtime 10s -cpu 1 -cpuprofile bin/cpu.pprof -o bin/raftdiag.test
	@# Naming the binary replaces its temporary path in the profile.
	$(GO) tool pprof -proto -symbolize=none -output cmd/raftdiag/release.pgo bin/raftdiag.test bin/cpu.pprof

same: ## list the outputs that differ from those of BASE (the merge base with main); ARGS='-sample -diff FOLDER'
	$(GO) run ./internal/dev/same -base "$(BASE)" $(ARGS)

accuracy: ## grade at length and print the lab's full tables; an hour on two cores
	$(GO) run ./cmd/raftdiag grade --full -o markdown

real: ## record real systems with faults in bin/real, and grade raftdiag on them; takes hours, best as root
	$(GO) build -o bin/raftdiag ./cmd/raftdiag
	$(GO) -C internal/dev/real run . record -skip -o ../../../bin/real
	$(GO) -C internal/dev/real run . check -raftdiag ../../../bin/raftdiag ../../../bin/real

examples: ## record the example servers and their bugs again, and grade raftdiag on them; ARGS names runs, such as 'etcd-*'
	set -f; $(GO) -C examples run ./bugs $(ARGS)
	$(GO) -C examples test -count=1 ./bugs

prune: ## remove the runs that are no longer false from internal/lab/testdata/known-false.txt
	$(GO) test ./internal/lab -count=1 -timeout 40m -run '^Test(Ordinary|Bugs)$$' -nightly -prune

mutants: build ## mutation testing of run --trace on examples/ownkv, or on the Raft package in DIR; ARGS='-n 50 -j 8 -- -run 3B'; of the simulated Raft's logs with ARGS='-paper -n 200'
	$(GO) run ./internal/dev/mutants -dir "$(DIR)" $(ARGS)

clauses: ## drop each clause of the conditions in where and decision, and fail unless a test notices; ARGS='-match FILE'
	$(GO) run ./internal/dev/clauses $(ARGS) hypotheses/internal/where hypotheses/internal/decision

drills: ## stage outages on real servers and take raftdiag's steps; writes the results to docs/DRILLS.md and internal/dev/real/README.md, unless ARGS names drills
	$(GO) build -o bin/raftdiag ./cmd/raftdiag
	set -f; $(GO) -C internal/dev/real run . drill -raftdiag ../../../bin/raftdiag -o ../../../bin/drills $(or $(ARGS),-repaired 85 -table README.md -summary ../../../docs/DRILLS.md)

soak: ## grade analyze and watch against a client of real servers under overlapping faults; 12 minutes; ARGS='-seed 7 -nodes 5 nats'
	$(GO) build -o bin/raftdiag ./cmd/raftdiag
	$(GO) -C internal/dev/real run . soak -raftdiag ../../../bin/raftdiag -o ../../../bin/soak $(ARGS)

integration: ## test against real Kubernetes nodes, etcd, OpenSearch, S3 and Spark; needs Linux, root and micromamba; ARGS='-run TestS3' selects tests
	$(GO) -C internal/dev/integration test -count=1 -v -timeout 40m $(ARGS)

picture: ## the parts of the README that come from the program
	$(GO) test -count=1 -run TestREADME ./internal/dev/repo -update

web: ## build the page of -o html from picture/web/, and open every fixture in a browser; needs npm
	cd picture/web && npm ci --ignore-scripts && npm run build
	FIXTURES=all .ci/web

site: ## the paste page and the pages of lines and causes in bin/site; needs npm; SITE_URL adds a sitemap
	rm -rf bin/site
	cd picture/web && npm ci --ignore-scripts && GO="$(GO)" node site/build.mjs ../../bin/site

site-serve: site ## show the site at http://127.0.0.1:PORT
	node picture/web/site/serve.mjs bin/site $(PORT)

screenshots: build ## the README's pictures, from the demo's HTML report; needs npm, Chromium and pngquant
	cd picture/web && npm ci --ignore-scripts && node readme.mjs

release: ## archives, packages, manifests and checksums for all platforms in dist/; VERSION=v1.2.3
	$(GO) -C internal/dev/release run . -version "$(VERSION)" -out ../../../dist

rust: ## the Rust example and the tracing of Rust programs; needs cargo
	.ci/rust

ci: ## what CI runs on every change
	.ci/run

nightly: ## the slower suites, which CI runs once a day
	.ci/nightly

busy: ## look for flaky tests: repeat those with live programs beside a busy loop on each core; an hour and more; ARGS='3 libtrace'
	.ci/busy $(ARGS)

clean:
	rm -rf bin dist
