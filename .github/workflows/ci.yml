name: ci
on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  ci:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # cmd/raftdiag/released_test.go reads the released commits
      - uses: ./.github/actions/toolchains
      - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0 # for the partitions of raftdiag stress
      - run: .ci/run
