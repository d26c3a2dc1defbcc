# shellcheck shell=bash
# ./dev test, lint and soak. tests/CMakeLists.txt decides which tests belong to the gate. Sourced by ./dev.

CORES=$(nproc)
STEP=
STEP_TIMES=()
declare -A BACKGROUND_PIDS=()

# Runs a step and records its duration. Failed tests do not end the run, so that it reports them
# all; a failed build does.
step() { # title command...
    local began=$SECONDS
    STEP=$1
    say
    say "== $STEP"
    # Not `if ! "$@"`, which would turn off set -e inside the command.
    "${@:2}"
    STEP_TIMES+=("$(printf '%5d s  %s' $((SECONDS - began)) "$STEP")")
    STEP=
}

finish() {
    local code=$? pid
    for pid in "${BACKGROUND_PIDS[@]}"; do kill -- "-$pid" 2>/dev/null || true; done
    # After a signal, the code is that of the last command that completed.
    if [[ $code != 0 || -n $STEP ]]; then FAILURES+=("${STEP:-./dev}"); fi
    say
    printf '%s\n' "${STEP_TIMES[@]}" "$(printf '%5d s  in all' "$SECONDS")"
    tally_summary
    exit $((${#FAILURES[@]} > 0))
}

begin() { # installer
    trap finish EXIT
    step 'install dependencies' "$1"
}

last_test_log() { say "build/$1/Testing/Temporary/LastTest.log"; }

run_ctest() { # preset arguments...
    local preset=$1 log=build/$1.ctest prefix=() code=0
    # ThreadSanitizer's fixed shadow memory collides with the address randomisation of newer kernels.
    if [[ $preset == tsan ]] && setarch -R true 2>/dev/null; then prefix=(setarch -R); fi
    if [[ $preset =~ san|fuzz && ! -r /proc/self/maps ]]; then
        die "the sanitizers need /proc: mount -t proc proc /proc"
    fi
    "${prefix[@]}" ctest --preset "$preset" -j "$CORES" "${@:2}" 2>&1 | tee "$log" || code=$?
    tally_ctest "$preset" "$code" "$log" "$(last_test_log "$preset")"
}

# Runs the tests of a build folder at the lowest priority, in a process group of their own. Each ctest
# needs its own folder, where it keeps its logs.
start_background() { # folder arguments...
    set -m
    nice -n 19 ctest --test-dir "build/$1" --output-on-failure --no-tests=error -j "$CORES" "${@:2}" \
        >"build/$1.ctest" 2>&1 </dev/null &
    BACKGROUND_PIDS[$1]=$!
    set +m
}

finish_background() {
    local folder code
    for folder in "${!BACKGROUND_PIDS[@]}"; do
        code=0
        wait "${BACKGROUND_PIDS[$folder]}" || code=$?
        unset 'BACKGROUND_PIDS[$folder]'
        cat "build/$folder.ctest"
        tally_ctest "${folder%/*}" "$code" "build/$folder.ctest" "$(last_test_log "$folder")"
    done
}

# --- lint ---------------------------------------------------------------------------------------

LINT_TESTS=(-L '^lint$' -L '^gate$')

lint() {
    build dev build_lint_tidy
    run_ctest dev "${LINT_TESTS[@]}"
}

dev_lint() {
    (($# == 0)) || die "lint takes nothing"
    begin install_lint_tools
    step 'lint' lint
}

# --- test ---------------------------------------------------------------------------------------

test_names() { # preset [ctest arguments...]
    ctest --preset "$1" -N "${@:2}" 2>/dev/null | sed -n 's/^ *Test *#[0-9]*: \([^ ]*\).*/\1/p'
}

# An exact name selects that test alone. Anything else is a regular expression.
test_some() { # name preset
    local pattern=^$1\$ names targets=() name
    configure "$2"
    names=$(test_names "$2" -R "$pattern")
    if [[ -z $names ]]; then
        pattern=$1
        names=$(test_names "$2" -R "$pattern")
    fi
    [[ -n $names ]] || die "no test matches '$1'; ./dev test list prints their names"
    for name in $names; do targets+=("build_$name"); done
    build "$2" "${targets[@]}"
    run_ctest "$2" -R "$pattern"
}

# Linters and simulations do not depend on the clock, so they run in the background, on the CPU time
# that the other steps leave while they wait.
test_quick() {
    build dev build_lint_tidy
    start_background dev "${LINT_TESTS[@]}"
    start_background release/tests -L '^sim$' -L '^gate$'
    run_ctest release -L '^(unit|fuzz|style)$' -L '^gate$'
}

test_thorough() {
    # Early, while there is background work for the idle cores. The rig skips itself if it lags.
    step 'chaos' run_ctest release -L '^chaos$'
    step 'build: TSan' build tsan gate
    step 'tests: TSan' run_ctest tsan -L '^gate$'
    # These tests mostly wait, so twice as many run at once as there are cores.
    step 'integration tests' run_ctest release -L '^integration$' -L '^gate$' -j $((2 * CORES))
    step 'build: ASan and UBSan' build asan gate
    step 'tests: ASan and UBSan' run_ctest asan -L '^gate$'
}

test_gate() { # all|quick|thorough
    step 'build: release' build release gate
    if [[ $1 != thorough ]]; then step 'unit tests' test_quick; fi
    if [[ $1 != quick ]]; then test_thorough; fi
    if [[ $1 != thorough ]]; then step 'lint and simulator (the rest)' finish_background; fi
}

dev_test() {
    (($# <= 2)) || die "test takes a name and a preset, quick, thorough, list, or nothing"
    case "${1-all}" in
    all | quick | thorough)
        begin install_test_tools
        test_gate "${1-all}"
        ;;
    list)
        install_missing "${BUILD_PACKAGES[@]}" >&2
        configure "${2-dev}"
        test_names "${2-dev}"
        ;;
    *)
        begin install_test_tools
        step "$1" test_some "$1" "${2-dev}"
        ;;
    esac
}

# --- soak ---------------------------------------------------------------------------------------

soak_tests() {
    build release
    run_ctest release -LE '^(gate|lint|package|kubernetes)$' -E '^integration_(cluster_large|journey_.*)$'
}

soak_asan() {
    build asan
    run_ctest asan -LE '^gate$'
}

soak_tsan() {
    build tsan
    run_ctest tsan -L '^threads$' -LE '^gate$'
}

soak_analyzer() { test_some lint_analyzer dev; }

soak_fuzz() {
    build fuzz
    run_ctest fuzz
}

soak_package() { test_some '^package_' release; }

soak_kubernetes() {
    install_kubernetes_tools
    test_some '^kubernetes_' release
}

# In Debian 13, webkit2gtk-driver is a transitional package for webkitgtk-webdriver.
soak_browsers() {
    install_missing firefox-esr webkit2gtk-driver gir1.2-webkit2-4.1 python3-gi xvfb
    test_some '^integration_journey_' release
}

soak_nodes() {
    local nodes
    build release integration_cluster_large
    for nodes in 24 40 64; do
        CAIRN_NODES=$nodes run_ctest release -R '^integration_cluster_large$' --verbose
    done
}

# Runs that start in different seconds share no seed.
new_seed() { say "$(date +%s)0000"; }

soak_seeds() {
    build release cairn-sim
    tally_command "$BIN/cairn-sim" --seed "$(new_seed)" --seeds 1000
    tally_command "$BIN/cairn-sim" --nodes 3 --seed "$(new_seed)" --seeds 1500
    tally_command "$BIN/cairn-sim" --nodes 3 --seed "$(new_seed)" --seeds 500 --routes
    tally_command "$BIN/cairn-sim" --nodes 5 --seed "$(new_seed)" --seeds 300
    tally_command "$BIN/cairn-sim" --nodes 24 --seed "$(new_seed)" --seeds 30
    tally_command "$BIN/cairn-sim" --nodes 4 --seed "$(new_seed)" --seeds 100 --noisy
    tally_command "$BIN/cairn-sim" --nodes 3 --seed "$(new_seed)" --seeds 20 --noisy --level 11
}

soak_recovery() {
    build release sim_recover_random
    tally_command env CAIRN_SEED="$(new_seed)" CAIRN_SEEDS=500 build/release/tests/test_sim_recover_random
}

soak_chaos() { tally_command ./dev chaos --all; }

dev_soak() {
    local parts='tests asan tsan analyzer fuzz package kubernetes browsers nodes seeds recovery chaos' part
    [[ $# == 0 || ($# == 1 && " $parts " == *" $1 "*) ]] || die "soak takes one of: $parts; or nothing for all"
    begin dev_install
    for part in ${1-$parts}; do step "soak: $part" "soak_$part"; done
}
