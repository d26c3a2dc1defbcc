# shellcheck shell=bash
# ./dev arm64: a cross-build, and the soak's cluster of both architectures. Sourced by ./dev.

ARM64=$PWD/build/arm64

# Downloads arm64 packages and their dependencies from the machine's apt sources. apt gets a state of its own, so the
# machine needs no foreign architecture. The machine's hooks would act on its own cache, and are left out.
download_for_arm64() ( # folder package...
    export APT_CONFIG=$1/apt.conf
    mkdir -p "$1"/{lists,archives}/partial
    : >"$1/status"
    cat >"$APT_CONFIG" <<TEXT
#clear APT::Architectures;
#clear APT::Update;
APT { Architecture "arm64"; Architectures { "arm64"; }; Sandbox::User "root"; };
Dir { State "$1"; State::status "$1/status"; Cache "$1"; };
Acquire::Retries "3";
TEXT
    apt-get -qq -c "$APT_CONFIG" update
    local name pinned wanted=()
    for name in "${@:2}"; do
        if [[ -z ${AT_LEAST[$name]-} ]]; then
            wanted+=("$name")
            continue
        fi
        is_offered "$name" || die "no source in /etc/apt offers $name ${AT_LEAST[$name]} or newer for arm64"
        for pinned in $(with_version "$name"); do wanted+=("$pinned"); done
    done
    apt-get -qq -c "$APT_CONFIG" install --download-only --no-install-recommends "${wanted[@]}"
)

# Unpacks the build's libraries, unless the sysroot already has this list of them.
make_arm64_sysroot() {
    local sysroot=$ARM64/sysroot apt=$ARM64/apt libraries=() name file
    for name in "${BUILD_PACKAGES[@]}"; do
        if [[ $name == *-dev && $name != dpkg-dev ]]; then libraries+=("$name"); fi
    done
    if grep -qsxF "${libraries[*]}" "$sysroot/packages"; then return; fi
    say "downloading the libraries for arm64"
    rm -rf "$sysroot" "$apt"
    download_for_arm64 "$apt" "${libraries[@]}"
    # Packages expect the merged /usr of an installed system.
    mkdir -p "$sysroot/usr/lib"
    ln -s usr/lib "$sysroot/lib"
    for file in "$apt"/archives/*.deb; do
        dpkg-deb --fsys-tarfile "$file" | tar -x -C "$sysroot" --keep-directory-symlink
    done
    # An absolute link would lead to the host's files.
    find "$sysroot/usr/lib" -lname '/*' | while read -r file; do
        ln -sfnr "$sysroot$(readlink "$file")" "$file"
    done
    rm -rf "$apt"
    say "${libraries[*]}" >"$sysroot/packages"
}

dev_arm64() {
    (($# == 0)) || die "arm64 takes nothing"
    command -v apt-get >/dev/null || die "the cross-build takes its libraries from Debian, and needs apt"
    install_build_tools clang-22 g++-aarch64-linux-gnu # for its linker and C++ library
    make_arm64_sysroot
    cmake --preset release -B "$ARM64" --toolchain "$PWD/cmake/arm64.cmake" --log-level=WARNING
    cmake --build "$ARM64" --target cairnd cairnctl
    printf '%s\n' "$ARM64"/bin/{cairnd,cairnctl}
}

# qemu-user only recommends the package that registers it with the kernel, so that is not installed.
soak_arm64() {
    ./dev arm64
    cmake --build "$ARM64" --target installed # the packages' other programs must compile too
    install_missing qemu-user
    build release cairnd cairnctl
    tally_command env CAIRN_BIN="$BIN" tests/python tests/arm64/test_mixed_cluster.py "$ARM64"
}
