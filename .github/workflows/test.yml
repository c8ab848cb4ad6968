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
      - uses: mamba-org/setup-micromamba@v3
      - name: GCC 16, CMake 4.4 and Node.js 26
        run: ./dev tools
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

  # Debian 12 has the linters, and the compiler for boards.
  debian:
    strategy:
      fail-fast: false
      matrix:
        group: [default, asan, tsan, attacks, mutants, boards, nights, release]
    env:
      CCACHE_DIR: /var/cache/ccache
      CCACHE_MAXSIZE: 1G
    runs-on: ubuntu-24.04
    container:
      image: debian:bookworm
      # Tests wait for orphaned processes to disappear. The group release mounts a Debian 13 of its own.
      options: --init ${{ matrix.group == 'release' && '--privileged' || '' }}
    timeout-minutes: 180
    steps:
      # Without git, the checkout would have no history.
      - run: apt-get update && apt-get install -y git ca-certificates procps zstd curl bzip2
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      # The runner's user owns the folder, and the container runs as root.
      - run: chown -R 0:0 .
      - uses: mamba-org/setup-micromamba@v3
      - name: GCC 16, CMake 4.4 and Node.js 26
        run: ./dev tools
      - uses: actions/cache/restore@v5
        id: cache
        with:
          path: ${{ env.CCACHE_DIR }}
          key: ccache-${{ matrix.group }}-${{ github.sha }}
          restore-keys: ccache-${{ matrix.group }}-
      - run: .ci/run --minutes 170 ${{ matrix.group }}
      - uses: actions/cache/save@v5
        if: ${{ !cancelled() && steps.cache.outputs.cache-hit != 'true' }}
        with:
          path: ${{ env.CCACHE_DIR }}
          key: ${{ steps.cache.outputs.cache-primary-key }}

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
      - name: The manual's commands, with Docker
        run: eval "$(sed -n '/^podman build /,/ --no-tests$/{s/^podman/docker/; p}' docs/building.md)"
      - name: The packages belong to the user
        run: test -O build/packages/arm64/signet-agent_*.deb

  macos:
    runs-on: macos-26
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: eval "$(sed -n '/^brew install /,/[^\\]$/p' docs/building.md)"
      - run: echo "CC=$(brew --prefix llvm)/bin/clang" >>"$GITHUB_ENV"
      - run: echo "CXX=$CC++" >>"$GITHUB_ENV"
      - run: cmake -B build && cmake --build build -j 3
      - run: python3 tests/cli/install_test.py build cmake
