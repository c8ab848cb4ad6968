# CONTRIBUTING.md describes the workflows.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: write
  packages: write

jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0  # The version counts commits.
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
      # The Debian 12 in which the release is built gets its CMake 4.4 from micromamba.
      - run: sudo env "PATH=$PATH" ./dev release "$GITHUB_REF_NAME"
      - name: Push the images
        env:
          REGISTRY_AUTH_FILE: ${{ runner.temp }}/registry.json
          TOKEN: ${{ github.token }}
        run: |
          skopeo login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          ./dev push "ghcr.io/${GITHUB_REPOSITORY_OWNER,,}"
      - name: Publish the files
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh release create "$GITHUB_REF_NAME" --verify-tag --notes "CHANGELOG.md lists the changes." build/dist/*
