# shellcheck shell=bash
# Configures and builds CMake's presets. Sourced by ./dev.

# On a cache miss, ccache would otherwise preprocess each file twice.
export CCACHE_DEPEND=1

# The largest files take about 300 MB each to compile.
JOB_MEMORY_MB=400

declare -A CONFIGURED=()

configure() { # preset
    [[ -z ${CONFIGURED[$1]-} ]] || return 0
    mkdir -p build
    if ! cmake --preset "$1" >"build/$1.configure" 2>&1; then
        cat "build/$1.configure"
        return 1
    fi
    CONFIGURED[$1]=yes
}

# Prints how many compilers to run at once: one more than there are cores, unless memory is short.
build_jobs() { # cores meminfo-file
    local available_mb jobs=$(($1 + 1))
    # A bare chroot has no /proc.
    available_mb=$(awk '$1 == "MemAvailable:" { print int($2 / 1024) }' "$2" 2>/dev/null) || true
    if [[ -n $available_mb ]] && ((available_mb / JOB_MEMORY_MB < jobs)); then
        jobs=$((available_mb / JOB_MEMORY_MB))
    fi
    say $((jobs > 0 ? jobs : 1))
}

build() { # preset [target...]
    configure "$1"
    cmake --build --preset "$1" --parallel "${CMAKE_BUILD_PARALLEL_LEVEL:-$(build_jobs "$(nproc)" /proc/meminfo)}" \
        ${2+--target "${@:2}"}
}
