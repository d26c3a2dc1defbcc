# The parts of ./dev soak, side by side. Each run draws fresh seeds, and prints them. It would soon use up a private
# repository's minutes, so it runs every night only if the repository's variable NIGHTLY_SOAK is true.
name: Soak

on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  soak:
    if: github.event_name == 'workflow_dispatch' || vars.NIGHTLY_SOAK == 'true'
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
          fetch-depth: 0 # the tests build the previous release
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: ./dev soak "$PART"
        env:
          PART: ${{ matrix.part }}
