# A tag publishes archives, packages, manifests, checksums and the debug image.
name: release
on:
  push:
    tags: ["v*"]

permissions:
  contents: write
  packages: write

jobs:
  release:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    env:
      TAG: ${{ github.ref_name }}
      GH_TOKEN: ${{ github.token }}
      IMAGE: ghcr.io/${{ github.repository }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: actions/setup-go@v7
        with:
          go-version: 1.27.x # go.mod names the first patch, which lacks the later fixes
          check-latest: true
      - run: make release VERSION="$TAG"
      - name: the program runs
        run: |
          sudo dpkg -i "dist/raftdiag_${TAG#v}_linux_amd64.deb"
          cd /tmp && raftdiag version && raftdiag demo
      - name: image
        run: |
          docker login ghcr.io -u "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          docker buildx create --use
          tags=(-t "$IMAGE:${TAG#v}")
          [[ $TAG == *-* ]] || tags+=(-t "$IMAGE:latest")
          docker buildx build --push --platform linux/amd64,linux/arm64 -f internal/dev/packaging/Dockerfile "${tags[@]}" dist
      - name: publish
        run: |
          flags=(--verify-tag --title "$TAG" --notes-file docs/RELEASE-NOTES.md)
          [[ $TAG != *-* ]] || flags+=(--prerelease)
          gh release create "$TAG" "${flags[@]}" dist/raftdiag* dist/SHA256SUMS
      - name: tags of the modules
        run: |
          for file in $(git ls-files '*/go.mod' ':!internal/' ':!examples/' ':!*/testdata/*'); do
            git push origin "$TAG^{}:refs/tags/${file%/go.mod}/$TAG"
          done
