name: toolchains
description: Installs the toolchains that the scripts in .ci need. Maven and the compilers for C and C++ are the runner's.
runs:
  using: composite
  steps:
    - uses: actions/setup-go@v7
      with:
        go-version-file: go.mod
    - uses: actions/setup-python@v7
      with:
        python-version-file: .python-version
    - uses: actions/setup-node@v7
      with:
        node-version-file: picture/web/package.json
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: 25
    - run: rustup toolchain install 1.100 --profile minimal --component clippy,rustfmt && rustup default 1.100
      shell: bash
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
