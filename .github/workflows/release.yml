# A release from a tag; see CONTRIBUTING.md. Started by hand, it builds everything and publishes nothing.
name: Release

on:
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  check:
    if: github.event_name == 'push'
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: ./dev release check "$GITHUB_REF_NAME"

  gate:
    uses: ./.github/workflows/gate.yml

  packages:
    strategy:
      matrix:
        debian: [bookworm, trixie]
        architecture: [amd64, arm64]
    runs-on: ${{ matrix.architecture == 'arm64' && 'ubuntu-24.04-arm' || 'ubuntu-24.04' }}
    timeout-minutes: 60
    container: buildpack-deps:${{ matrix.debian }}-scm
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: ./dev release packages
      - uses: actions/upload-artifact@v7
        with:
          name: dist-${{ matrix.debian }}-${{ matrix.architecture }}
          path: build/dist
          if-no-files-found: error

  clients:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    container: buildpack-deps:trixie-scm
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: ./dev release clients
      - uses: actions/upload-artifact@v7
        with:
          name: dist-clients
          path: build/dist
          if-no-files-found: error

  image:
    needs: packages
    strategy:
      matrix:
        architecture: [amd64, arm64]
    runs-on: ${{ matrix.architecture == 'arm64' && 'ubuntu-24.04-arm' || 'ubuntu-24.04' }}
    timeout-minutes: 30
    # buildah mounts layers, which cannot be kept on the container's own overlay.
    container:
      image: buildpack-deps:trixie-scm
      options: --privileged --volume /var/lib/containers
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v7
        with:
          name: dist-trixie-${{ matrix.architecture }}
          path: build/dist
      - run: ./dev release image
      - uses: actions/upload-artifact@v7
        with:
          name: image-${{ matrix.architecture }}
          path: build/images
          if-no-files-found: error

  push:
    needs: [check, gate, clients, image]
    permissions:
      contents: read
      packages: write
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v7
        with:
          pattern: image-*
          merge-multiple: true
          path: build/images
      - run: ./dev release push "docker://ghcr.io/$GITHUB_REPOSITORY"
        env:
          REGISTRY_LOGIN: ${{ github.actor }}:${{ github.token }}

  publish:
    needs: push
    permissions:
      contents: write
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v7
        with:
          pattern: dist-*
          merge-multiple: true
          path: build/dist
      - run: ./dev release publish "$GITHUB_REPOSITORY"
        env:
          GH_TOKEN: ${{ github.token }}
