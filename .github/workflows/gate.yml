# The parts of ./dev test full, side by side, for each change.
name: Gate

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

# A group keeps only one pending run, so each commit on main has its own.
concurrency:
  group: gate-${{ github.event_name == 'pull_request' && github.ref || github.run_id }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  gate:
    strategy:
      fail-fast: false
      matrix:
        part: [lint, unit, cluster, browser, upgrade, tsan, asan]
        debian: [bookworm, trixie]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # Debian with git. The tests make network namespaces, mounts and cgroups, and need a real file system in /tmp.
    container:
      image: buildpack-deps:${{ matrix.debian }}-scm
      options: --init --privileged --cgroupns=host --shm-size=2g --volume /tmp
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # the tests build the previous release
          persist-credentials: false
      - uses: ./.github/actions/prepare
        with:
          cache: ${{ matrix.debian }}-${{ matrix.part }}
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: ./dev test full "$PART" --no-skips
        env:
          PART: ${{ matrix.part }}
