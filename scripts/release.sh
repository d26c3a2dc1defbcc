# shellcheck shell=bash
# ./dev release: one step for each job of .github/workflows/release.yml; see CONTRIBUTING.md. Sourced by ./dev.

DIST=$PWD/build/dist     # the files to download
IMAGES=$PWD/build/images # one archive for each architecture

project_version() { sed -n 's/^set(CAIRN_VERSION \([^ ]*\) .*/\1/p' CMakeLists.txt; }

release_check() { # tag
    local version
    version=$(project_version)
    [[ $version =~ ^[0-9]+\.[0-9]+\.[0-9]+$ ]] || die "$version is not a release: set the version in CMakeLists.txt"
    [[ $1 == "v$version" ]] || die "the tag is $1, but version $version needs the tag v$version"
    [[ -n $(git tag --points-at HEAD --list "$1") ]] || die "the tag $1 is not on this commit: check it out"
    git diff --quiet HEAD || die "the checkout differs from $1: undo the changes"
    if ! grep -F "## $version (" CHANGELOG.md | grep -qv unreleased; then
        die "CHANGELOG.md needs a heading with the date, such as '## $version (May 2027)'"
    fi
}

# A package depends on the libraries of one Debian release, so its file is named after that too.
release_packages() {
    local system file name
    # shellcheck source=/dev/null
    system=$(. /etc/os-release && say "$ID${VERSION_ID-}")
    dev_package
    mkdir -p "$DIST"
    for file in build/release/package/*.deb; do
        name=${file##*/}
        cp -v "$file" "$DIST/${name%_*}_${system}_${name##*_}"
    done
}

release_clients() {
    install_missing python3 python3-pip python3-setuptools python3-wheel
    get_browser_tools
    install_dotnet
    tests/python scripts/client_packages.py "$DIST"
}

# The image holds the released packages: they replace the Dockerfile's first stage. chroot needs no container runtime.
release_image() {
    local architecture stage=build/image-stage image packages container
    architecture=$(dpkg --print-architecture)
    image=cairn:$(project_version)
    packages=("$DIST"/*_debian13_"$architecture".deb)
    [[ -f ${packages[0]} ]] || die "build/dist lacks the packages: run ./dev release packages on Debian 13"
    install_missing buildah ca-certificates
    rm -rf $stage "$IMAGES/$architecture.tar"
    install -D -t $stage/src/build/release/package "${packages[@]}"
    mkdir -p "$IMAGES"
    as_root buildah build --isolation chroot --format docker --build-context "build=$stage" --tag "$image" .
    container=$(as_root buildah from --pull-never "$image")
    as_root buildah run --isolation chroot "$container" cairnd --version
    as_root buildah rm "$container"
    as_root buildah push "$image" "docker-archive:$IMAGES/$architecture.tar:$image"
}

# buildah names a registry docker://HOST/NAME, and a folder oci:PATH.
release_push() { # destination
    local version list architecture
    version=$(project_version)
    release_check "v$version"
    install_missing buildah ca-certificates
    list=$(as_root buildah manifest create "cairn-list-$$")
    for architecture in amd64 arm64; do
        as_root buildah manifest add "$list" "docker-archive:$IMAGES/$architecture.tar"
    done
    # A registry accepts only lower case, and a repository on GitHub may have capitals.
    if [[ $1 == docker://* ]]; then set -- "${1,,}"; fi
    as_root buildah manifest push --all --rm ${REGISTRY_LOGIN:+--creds "$REGISTRY_LOGIN"} "$list" "$1:$version"
}

release_publish() { # owner/repository
    local version
    version=$(project_version)
    release_check "v$version"
    install_missing gh
    (cd "$DIST" && rm -f SHA256SUMS && sha256sum -- [Cc]airn* >SHA256SUMS)
    gh release create "v$version" --repo "$1" --verify-tag --title "Cairn $version" \
        --notes "Read the upgrade notes in [the changelog](/$1/blob/v$version/CHANGELOG.md) first." "$DIST"/*
}

dev_release() {
    case "${1-}:$#" in
    packages:1 | clients:1 | image:1 | check:2 | push:2 | publish:2) "release_$1" "${@:2}" ;;
    *) die "release takes check TAG, packages, clients, image, push DESTINATION or publish OWNER/REPOSITORY" ;;
    esac
}

# Debian does not package actionlint. It also runs ShellCheck on the workflows' commands.
soak_workflows() {
    local prefix=$PWD/build/tools/actionlint
    [[ -x $prefix/bin/actionlint ]] || from_conda_forge actionlint "$prefix" 'actionlint=1.7'
    tally_command "$prefix/bin/actionlint"
}
