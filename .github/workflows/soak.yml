# The parts of ./dev soak, side by side, every night. Each run draws fresh seeds, and prints them.
name: Soak

on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  soak:
    strategy:
      fail-fast: false
      matrix:
        part: [tests, asan, tsan, analyzer, fuzz, package, kubernetes, clients, browsers, nodes, seeds, recovery,
               faults, chaos, arm64, workflows]
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    # As in gate.yml.
    container:
      image: buildpack-deps:bookworm-scm
      options: --init --privileged --cgroupns=host --shm-size=2g --volume /tmp
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # the tests build earlier releases
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: ./dev soak "$PART"
        env:
          PART: ${{ matrix.part }}
