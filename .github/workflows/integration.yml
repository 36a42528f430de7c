# Tests against real Kubernetes nodes, OpenSearch, S3 and Spark.
name: integration
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  integration:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with:
          go-version-file: go.mod
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: sudo apt-get update -qq
      # The Kubernetes nodes need root for their namespaces.
      - run: sudo --set-home env "PATH=$PATH" make integration
