name: raftdiag
description: Diagnose a stuck Raft cluster from its logs, with a job summary, annotations and the evidence as an artifact
author: The raftdiag authors
branding:
  icon: activity
  color: orange

inputs:
  logs:
    description: Files, directories or globs with the logs of the nodes, one per line. If empty, the action only installs raftdiag.
    default: ""
  version:
    description: The release to install, such as 1.2.3; latest for the newest one, none for the raftdiag in the PATH. By default the release whose tag the action is used at, else the newest.
    default: ""
  fail-on:
    description: "The least severe verdict that fails the step: degraded, undecided, fault, unsafe or never. Or the least severe state at the end of the logs that fails it: impaired or down."
    default: undecided
  args:
    description: More arguments for raftdiag analyze, one per line, such as --complete.
    default: ""
  redact:
    description: "Whether pseudonyms replace addresses and names in the summary, the annotations and the artifact: true, false, or auto for true unless the repository is private."
    default: auto
  artifact:
    description: Name of the artifact with the reports and the few log lines that prove the finding. Credentials and payloads in them are masked, unless args has --payloads. If empty, nothing is uploaded. In a matrix, the default becomes raftdiag-JOB-INDEX.
    default: raftdiag
  releases:
    description: Base URL of the releases, for mirrors.
    default: https://github.com/raftdiag/raftdiag/releases

outputs:
  verdict:
    description: "healthy, degraded, undecided, fault or unsafe; empty if no log was read"
    value: ${{ steps.analyze.outputs.verdict }}
  report:
    description: Directory with the reports
    value: ${{ steps.analyze.outputs.report }}
  artifact:
    description: Name of the artifact
    value: ${{ steps.analyze.outputs.artifact }}

runs:
  using: composite
  steps:
    - name: Install raftdiag
      if: inputs.version != 'none'
      shell: bash
      env:
        VERSION: ${{ inputs.version }}
        RELEASES: ${{ inputs.releases }}
        ACTION_REF: ${{ github.action_ref }}
      run: |
        set -euo pipefail
        case "$RUNNER_OS" in
          Linux) os=linux ;;
          macOS) os=darwin ;;
          Windows) os=windows ;;
          *) echo "::error title=raftdiag::There is no release for $RUNNER_OS."; exit 1 ;;
        esac
        case "$RUNNER_ARCH" in
          X64) arch=amd64 ;;
          ARM64) arch=arm64 ;;
          *) echo "::error title=raftdiag::There is no release for $RUNNER_ARCH."; exit 1 ;;
        esac
        fetch() { curl --fail --silent --show-error --location --retry 3 "$@"; }
        if [ -z "$VERSION" ] && [[ "$ACTION_REF" =~ ^v[0-9]+\.[0-9]+\.[0-9]+ ]]; then VERSION=$ACTION_REF; fi
        if [ "${VERSION:-latest}" = latest ]; then
          VERSION=$(fetch --output /dev/null --write-out '%{url_effective}' "$RELEASES/latest")
          VERSION=${VERSION##*/}
        fi
        VERSION=${VERSION#v}
        [[ "$VERSION" =~ ^[0-9]+\.[0-9]+\.[0-9]+[0-9A-Za-z.+-]*$ ]] || { echo "::error title=raftdiag::The input version is not a release number."; exit 1; }
        archive=raftdiag_${VERSION}_${os}_${arch}.tar.gz
        [ "$os" != windows ] || archive=${archive%.tar.gz}.zip
        dir="$RUNNER_TEMP/raftdiag-$VERSION"
        mkdir -p "$dir"
        cd "$dir"
        fetch --remote-name "$RELEASES/download/v$VERSION/$archive"
        fetch --remote-name "$RELEASES/download/v$VERSION/SHA256SUMS"
        awk -v name="$archive" '$2 == name' SHA256SUMS > "$archive.sha256"
        if command -v sha256sum > /dev/null; then sha256sum --check "$archive.sha256"; else shasum -a 256 --check "$archive.sha256"; fi
        case "$archive" in
          *.zip) unzip -q -o "$archive" ;;
          *) tar -xzf "$archive" ;;
        esac
        program=$(find "$dir" -type f \( -name raftdiag -o -name raftdiag.exe \) | head -n 1)
        [ -n "$program" ] || { echo "::error title=raftdiag::$archive does not contain raftdiag."; exit 1; }
        dirname "$program" >> "$GITHUB_PATH"

    - name: Diagnose the cluster
      id: analyze
      if: inputs.logs != ''
      shell: bash
      env:
        LOGS: ${{ inputs.logs }}
        ARGS: ${{ inputs.args }}
        FAIL_ON: ${{ inputs.fail-on }}
        REDACT: ${{ inputs.redact }}
        IS_PRIVATE: ${{ github.event.repository.private }}
        ARTIFACT: ${{ inputs.artifact }}
        JOB_INDEX: ${{ strategy.job-index }}
        JOB_TOTAL: ${{ strategy.job-total }}
      run: |
        set -uo pipefail
        words=()
        # Anybody can read the summary and the artifacts of a public repository.
        case "${REDACT:-auto}" in
          true) words+=(--redact) ;;
          auto) [ "${IS_PRIVATE:-}" = true ] || words+=(--redact) ;;
          false) ;;
          *) echo "::error title=raftdiag::The input redact must be true, false or auto."; exit 1 ;;
        esac
        while IFS= read -r line; do
          line=${line%$'\r'}
          [ -z "${line// /}" ] || words+=("$line")
        done <<< "$ARGS"
        words+=(--)
        while IFS= read -r line; do
          line=${line%$'\r'}
          [ -z "${line// /}" ] || words+=("$line")
        done <<< "$LOGS"
        out=$(mktemp -d "$RUNNER_TEMP/raftdiag-report-XXXXXX")
        echo "report=$out" >> "$GITHUB_OUTPUT"
        # A run takes each name of an artifact once.
        if [ "$ARTIFACT" = raftdiag ] && [ "${JOB_TOTAL:-1}" -gt 1 ]; then ARTIFACT=raftdiag-$GITHUB_JOB-$JOB_INDEX; fi
        echo "artifact=$ARTIFACT" >> "$GITHUB_OUTPUT"
        code=0
        raftdiag analyze --fail-on "$FAIL_ON" --evidence-out "$out/evidence" \
          -o summary -o github="$out/annotations.txt" -o markdown="$out/incident.md" \
          -o json="$out/report.json" -o html="$out/incident.html" -o junit="$out/junit.xml" \
          "${words[@]}" || code=$?
        if [ -s "$out/annotations.txt" ]; then cat "$out/annotations.txt"; fi
        rm -f "$out/annotations.txt"
        if [ -s "$out/incident.md" ]; then cat "$out/incident.md" >> "$GITHUB_STEP_SUMMARY"; fi
        if [ -s "$out/report.json" ]; then
          sed -n 's/^  "verdict": "\([a-z]*\)",*$/verdict=\1/p' "$out/report.json" | head -n 1 >> "$GITHUB_OUTPUT"
        fi
        exit "$code"

    - name: Keep the reports
      if: always() && inputs.artifact != '' && steps.analyze.outputs.report != ''
      uses: actions/upload-artifact@v7
      with:
        name: ${{ steps.analyze.outputs.artifact }}
        path: ${{ steps.analyze.outputs.report }}
        if-no-files-found: ignore
