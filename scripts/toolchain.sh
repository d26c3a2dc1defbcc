# shellcheck shell=bash
# GCC, CMake and Node.js, which Debian 12 and 13 have only in older versions. Those on the PATH are used if they are new
# enough. Otherwise they come from conda-forge, into a folder that all checkouts share. Sourced by ./dev.

TOOLCHAIN=$CACHE/toolchain
PATH=$TOOLCHAIN/bin:$PATH

from_conda_forge() { # title folder package...
    command -v micromamba >/dev/null ||
        die "$1 is needed. Put micromamba on the PATH to have it installed from conda-forge," \
            "or set CAIRN_CONTAINER=docker or podman to use a container"
    say "installing $1 from conda-forge into $2"
    micromamba create --yes --quiet --prefix "$2" --override-channels --channel conda-forge "${@:3}"
}

prints_at_least() { # version command...
    [[ $("${@:2}" 2>/dev/null) =~ [0-9]+(\.[0-9]+)* ]] && printf '%s\n' "$1" "${BASH_REMATCH[0]}" | sort -VC
}

# Only these programs go on the PATH: the folders also have a curl, an openssl and others that would hide Debian's.
expose_tools() { # folder program...
    local name
    mkdir -p "$TOOLCHAIN/bin"
    for name in "${@:2}"; do ln -sf "$1/bin/$name" "$TOOLCHAIN/bin/$name"; done
    hash -r
}

# Out of the box, this compiler uses conda's C library, and makes programs that load libraries from its folder. Cairn's
# must run on a plain Debian, so it gets the system's root, and loses the specs file that adds the search path.
get_gcc() {
    local folder=$TOOLCHAIN/gcc-16 target name
    if [[ -n ${CC-} ]] || { prints_at_least 16 cc -dumpversion && prints_at_least 16 c++ -dumpversion; }; then return; fi
    target=$(uname -m)
    from_conda_forge 'GCC 16' "$folder" "gxx_impl_linux-${target/x86_64/64}=16"
    rm -f "$folder"/lib/gcc/*/*/specs
    for name in cc c++ gcc g++; do
        printf '#!/bin/bash\nexec %q --sysroot=/ "$@"\n' "$folder/bin/$target-conda-linux-gnu-$name" >"$folder/bin/$name"
        chmod +x "$folder/bin/$name"
    done
    expose_tools "$folder" cc c++ gcc g++
}

get_cmake() {
    if prints_at_least 4.4 cmake --version; then return; fi
    from_conda_forge 'CMake 4.4' "$TOOLCHAIN/cmake-4.4" 'cmake=4.4'
    expose_tools "$TOOLCHAIN/cmake-4.4" cmake cpack ctest
}

get_nodejs() {
    if prints_at_least 26 node --version && command -v npm >/dev/null; then return; fi
    from_conda_forge 'Node.js 26' "$TOOLCHAIN/nodejs-26" 'nodejs=26'
    expose_tools "$TOOLCHAIN/nodejs-26" node npm npx
}
