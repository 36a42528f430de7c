# The suites that are too slow for every change.
name: nightly
on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  nightly:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/toolchains
      - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0 # for the partitions of raftdiag stress
      - run: make nightly
