# shellcheck shell=bash
# Configures and builds CMake's presets. Sourced by ./dev.

# What all of the user's checkouts share, apart from ccache's own folder. Any of it can be deleted between commands.
CACHE=${XDG_CACHE_HOME:-${HOME-$PWD/build}/.cache}/cairn

# Compilers spend a sixth of their time in page faults, which huge pages and a heap that grows in large steps avoid.
COMPILER_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.top_pad=16777216
COMPILER_TUNABLES+=:glibc.malloc.mmap_threshold=33554432:glibc.malloc.trim_threshold=268435456

# The largest files take about 300 MB each to compile.
JOB_MEMORY_MB=400

# The user and system CPU time of each build and test of a run, in seconds, and its kind.
CPU_TIMES=build/cpu.txt

declare -A CONFIGURED=()

configure() { # preset
    [[ -z ${CONFIGURED[$1]-} ]] || return 0
    mkdir -p build
    if ! cmake --preset "$1" "-DCAIRN_CACHE=$CACHE" >"build/$1.configure" 2>&1; then
        cat "build/$1.configure"
        return 1
    fi
    CONFIGURED[$1]=yes
}

# Prints how many of the wanted jobs fit into the available memory, but at least 1.
jobs_that_fit() { # wanted megabytes-each meminfo-file
    local available_mb jobs=$1
    # A bare chroot has no /proc.
    available_mb=$(awk '$1 == "MemAvailable:" { print int($2 / 1024) }' "$3" 2>/dev/null) || true
    if [[ -n $available_mb ]] && ((available_mb / $2 < jobs)); then jobs=$((available_mb / $2)); fi
    echo $((jobs > 0 ? jobs : 1))
}

build_jobs() { echo "${CMAKE_BUILD_PARALLEL_LEVEL:-$(jobs_that_fit $(($(nproc) + 1)) $JOB_MEMORY_MB /proc/meminfo)}"; }

build() { # preset [target...]
    local TIMEFORMAT="%U %S build ($1)"
    configure "$1"
    { time GLIBC_TUNABLES=$COMPILER_TUNABLES cmake --build --preset "$1" --parallel "$(build_jobs)" \
        ${2+--target "${@:2}"} 2>&3; } 3>&2 2>>"$CPU_TIMES"
}
