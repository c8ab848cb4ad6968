# CONTRIBUTING.md describes the workflows.
name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  ubuntu:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0  # The version counts commits.
          persist-credentials: false
      - run: ./dev build
      # Before the tests, so that a failed test does not cost the measurement.
      - run: build/release/agent/signet-agent bench --json build/bench.json >build/bench.md
      - uses: actions/upload-artifact@v7
        with:
          name: bench-${{ matrix.runner }}
          path: |
            build/bench.json
            build/bench.md
          if-no-files-found: error
      - run: ./dev test dev

  # Formatting, lint and warnings as errors depend on the tools of Debian 12.
  debian:
    runs-on: ubuntu-24.04
    container:
      image: debian:bookworm
      options: --init  # Tests wait for orphaned processes to disappear.
    timeout-minutes: 120
    steps:
      # Without git, the checkout would have no history.
      - run: apt-get update && apt-get install -y git ca-certificates procps
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      # The runner's user owns the folder, and the container runs as root.
      - run: chown -R 0:0 .
      - run: .ci/run

  conda:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
      - run: ./dev conda

  container:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: docker build -t signet-build -f Containerfile .
      - run: docker run --rm -v "$PWD:/signet" signet-build arm64 --no-tests

  macos:
    runs-on: macos-26
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: eval "$(sed -n '/^brew install /,/[^\\]$/p' docs/building.md)"
      - run: cmake -B build && cmake --build build -j 3
      - run: python3 tests/cli/install_test.py build cmake
