# shellcheck shell=bash
# ./dev test, lint and soak. tests/CMakeLists.txt gives each test its tier. Sourced by ./dev.

STEP=
STEP_COUNT=
STEP_TIMES=()
declare -A BACKGROUND_PIDS=()
LAST_BACKGROUND_PID=

clock() { printf '%2d:%02d' $(($1 / 60)) $(($1 % 60)); }

# Runs a step and records its duration. Failed tests do not end the run, so that it reports them
# all; a failed build does.
step() { # title command...
    local began=$SECONDS
    STEP=$1
    say
    say "== $(clock $SECONDS) ${STEP_COUNT:+step $((${#STEP_TIMES[@]} + 1)) of $STEP_COUNT: }$STEP"
    # Not `if ! "$@"`, which would turn off set -e inside the command.
    "${@:2}"
    STEP_TIMES+=("$(clock $((SECONDS - began)))  $STEP")
    STEP=
}

# A job leaves its exit code in a file. The tests start so many processes that its pid is soon reused.
has_ended() { [[ -s build/$1.code ]]; }

finish() {
    local code=$? job
    for job in "${!BACKGROUND_PIDS[@]}"; do
        has_ended "$job" || kill -- "-${BACKGROUND_PIDS[$job]}" 2>/dev/null || true
    done
    # After a signal, the code is that of the last command that completed.
    if [[ $code != 0 || -n $STEP ]]; then FAILURES+=("${STEP:-./dev}"); fi
    say
    printf '%s\n' "${STEP_TIMES[@]}" "$(clock $SECONDS)  in all"
    tally_cpu
    tally_summary
    exit $((${#FAILURES[@]} > 0))
}

begin() { # installer
    trap finish EXIT
    mkdir -p build
    : >"$CPU_TIMES"
    step 'install dependencies' "$1"
}

last_test_log() { say "build/$1/Testing/Temporary/LastTest.log"; }

# ctest's parallel level: 100 slots for each core, as tests/schedule.cmake explains. One core's tests take up to 1.5 GB.
# All tests sync to one disk, and beyond eight cores the longest test decides the duration anyway.
test_slots() { # cores meminfo-file
    say $((100 * $(jobs_that_fit $(($1 < 8 ? $1 : 8)) 1500 "$2")))
}

run_ctest() { # preset arguments...
    local preset=$1 log=build/$1.ctest prefix=() code=0
    # ThreadSanitizer's fixed shadow memory collides with the address randomisation of newer kernels.
    if [[ $preset == tsan ]] && setarch -R true 2>/dev/null; then prefix=(setarch -R); fi
    if [[ $preset =~ san|fuzz && ! -r /proc/self/maps ]]; then
        die "the sanitizers need /proc: mount -t proc proc /proc"
    fi
    "${prefix[@]}" ctest --preset "$preset" -j "$(test_slots "$(nproc)" /proc/meminfo)" --no-label-summary \
        "${@:2}" 2>&1 | tee "$log" || code=$?
    tally_ctest "$preset" "$code" "$log" "$(last_test_log "$preset")"
}

# Linters, simulations and builds do not depend on the clock. They run one job after another, at the lowest priority, on
# the CPU time that tests with real nodes leave. Where Linux shares the CPU among sessions (autogroup), a process's
# priority counts only within its session, so each job has a session of its own, and lowers that one's priority too.
start_background() { # job program [argument...]
    : >"build/$1.log" # await_background may open it before the job has started
    rm -f "build/$1.code"
    # shellcheck disable=SC2016 # for the other shell
    setsid nice -n 19 sh -c '
        # Without privileges, Linux accepts one such change in 0.1 s.
        for _ in 1 2 3; do echo 19 2>/dev/null >/proc/self/autogroup && break || sleep 0.15; done
        [ -z "$0" ] || tail -f -s 0.2 --pid="$0" /dev/null
        code=$1 && shift
        "$@"
        echo $? >"$code"' "$LAST_BACKGROUND_PID" "build/$1.code" "${@:2}" >"build/$1.log" 2>&1 </dev/null &
    BACKGROUND_PIDS[$1]=$!
    LAST_BACKGROUND_PID=$!
}

start_background_build() { # preset target
    # shellcheck disable=SC2016 # for the other shell
    start_background "$1-build" bash -ec '. scripts/build.sh; build "$0" "$1"' "$1" "$2"
}

# Prints a job's output until it ends, and returns its exit code.
await_background() { # job
    local pid=${BACKGROUND_PIDS[$1]}
    if has_ended "$1"; then
        cat "build/$1.log"
    else
        # No test runs beside it now, and it must not starve behind the machine's other sessions.
        echo 0 2>/dev/null >"/proc/$pid/autogroup" || true
        tail -n +1 -f -s 0.2 --pid="$pid" "build/$1.log"
    fi
    unset 'BACKGROUND_PIDS[$1]'
    has_ended "$1" && return "$(<"build/$1.code")"
}

# ctest keeps its logs in the folder that it runs in, so this is not the preset's own.
start_background_tests() { # preset arguments...
    start_background "$1" ctest --test-dir "build/$1/tests" --output-on-failure --no-tests=error \
        -j "$(test_slots "$(nproc)" /proc/meminfo)" --no-label-summary "${@:2}"
}

await_background_tests() { # preset...
    local preset code
    for preset in "$@"; do
        code=0
        await_background "$preset" || code=$?
        tally_ctest "$preset" "$code" "build/$preset.log" "$(last_test_log "$preset/tests")"
    done
}

test_names() { # preset [ctest arguments...]
    ctest --preset "$1" -N "${@:2}" 2>/dev/null | sed -n 's/^ *Test *#[0-9]*: \([^ ]*\).*/\1/p'
}

# Builds only what the selected tests need, and runs them.
build_and_run() { # preset ctest-arguments...
    local targets=() name
    configure "$1"
    for name in $(test_names "$@"); do targets+=("build_$name"); done
    build "$1" "${targets[@]}"
    run_ctest "$@"
}

# --- test ---------------------------------------------------------------------------------------

# An exact name selects that test alone. Anything else is a regular expression.
test_some() { # name preset
    local pattern=^$1\$
    configure "$2"
    [[ -n $(test_names "$2" -R "$pattern") ]] || pattern=$1
    [[ -n $(test_names "$2" -R "$pattern") ]] || die "no test matches '$1'; ./dev test list prints their names"
    build_and_run "$2" -R "$pattern"
}

UNIT=(-L '^(unit|fuzz|style)$')
INTEGRATION=(-L '^integration$')

test_quick() {
    step 'build' build release quick
    step 'tests' run_ctest release -L '^quick$'
}

test_fast() {
    step 'build' build release fast
    start_background_tests release -L '^(lint|sim)$' -L '^fast$'
    step 'unit tests' run_ctest release "${UNIT[@]}" -L '^fast$'
    step 'real clusters and browsers' run_ctest release "${INTEGRATION[@]}" -L '^fast$'
    step 'linters and simulator' await_background_tests release
}

build_gate() {
    # Later steps wait for the builds. clang-tidy comes last, because it uses every core until it ends.
    start_background_build tsan full
    start_background_build asan-quick full
    start_background_build dev build_lint_tidy
    build release fast full
    start_background_tests release -L '^(lint|sim)$' -LE '^soak$' -E '^lint_tidy$'
    GLIBC_TUNABLES=$COMPILER_TUNABLES start_background_tests dev -R '^lint_tidy$'
}

await_linters() {
    await_background dev-build
    await_background_tests release dev
}

# The whole gate on one machine. It runs the tests of all parts, in an order that keeps every core busy.
test_full() {
    step 'build' build_gate
    step 'unit tests' run_ctest release "${UNIT[@]}" -LE '^soak$'
    step 'chaos' run_ctest release -L '^chaos$' -LE '^soak$'
    step 'real clusters and browsers' run_ctest release "${INTEGRATION[@]}" -LE '^soak$'
    step 'build with ThreadSanitizer' await_background tsan-build
    step 'ThreadSanitizer' run_ctest tsan -L '^full$'
    step 'build with AddressSanitizer and UBSan' await_background asan-quick-build
    step 'AddressSanitizer and UBSan' run_ctest asan-quick -L '^full$'
    step 'linters and simulator' await_linters
}

# The gate in parts, for several machines. style_gate checks that each of its tests is in exactly one.
GATE_PARTS=(lint unit cluster browser upgrade tsan asan)
BROWSER_TESTS='^integration_browser_|^integration_clients_browser$'
# All that need the previous release.
UPGRADE_TESTS='_upgrade|_release$|^integration_(description|image)$'

# Some tests run programs that they do not declare.
gate_release() { # ctest arguments...
    build release programs installed
    build_and_run release -LE '^soak$' "$@"
}

gate_lint() { build_and_run dev -L '^lint$' -LE '^soak$'; }

gate_unit() { gate_release -L '^(unit|fuzz|style|sim)$'; }

gate_cluster() {
    gate_release -L '^chaos$'
    # Without -R, ctest would also exclude a fixture that one of these tests requires.
    gate_release "${INTEGRATION[@]}" -R . -E "$BROWSER_TESTS|$UPGRADE_TESTS"
}

gate_browser() { gate_release "${INTEGRATION[@]}" -R "$BROWSER_TESTS"; }

gate_upgrade() { gate_release "${INTEGRATION[@]}" -R "$UPGRADE_TESTS" -E "$BROWSER_TESTS"; }

gate_tsan() { build_and_run tsan -L '^full$'; }

gate_asan() { build_and_run asan-quick -L '^full$'; }

install_gate_tools() {
    install_test_tools
    get_history
}

dev_gate() { # [part...] [--no-skips]
    local chosen=() word
    for word in "$@"; do
        if [[ $word == --no-skips ]]; then
            tally_forbid_skips
        elif [[ $word != *' '* && " ${GATE_PARTS[*]} " == *" $word "* ]]; then
            chosen+=("$word")
        else
            die "test full takes --no-skips, and any of: ${GATE_PARTS[*]}"
        fi
    done
    case ${chosen[*]} in
    '')
        STEP_COUNT=10
        begin install_gate_tools
        test_full
        ;;
    lint) begin install_lint_tools ;;
    *upgrade*) begin install_gate_tools ;;
    *) begin install_test_tools ;;
    esac
    for word in "${chosen[@]}"; do step "$word" "gate_$word"; done
}

dev_lint() {
    (($# == 0)) || die "lint takes nothing"
    dev_gate lint
}

record_durations() {
    [[ -f $DURATIONS ]] || die "no durations were measured yet: run ./dev test full"
    configure release
    test_names release | tests/style/durations tests/durations.txt --update "$DURATIONS"
}

dev_test() {
    [[ $# -le 2 || $1 =~ ^(full|all)$ ]] || die "test takes at most two arguments; see ./dev help"
    case "${1-fast}" in
    fast)
        STEP_COUNT=5
        begin install_test_tools
        test_fast
        ;;
    full | all) dev_gate "${@:2}" ;;
    quick)
        STEP_COUNT=3
        begin install_build_tools
        test_quick
        ;;
    thorough) dev_gate cluster browser upgrade tsan asan ;;
    parts) printf '%s\n' "${GATE_PARTS[@]}" ;;
    durations) record_durations ;;
    list)
        install_build_tools >&2
        configure "${2-release}"
        test_names "${2-release}"
        ;;
    *)
        if [[ $1 == *:* ]]; then export CAIRN_ONLY=${1#*:}; fi
        begin install_test_tools
        step "$1" test_some "${1%%:*}" "${2-release}"
        ;;
    esac
}

# --- soak ---------------------------------------------------------------------------------------

soak_tests() {
    get_history
    build release all soak
    run_ctest release -L '^soak$' -LE '^(lint|package|kubernetes|dotnet|workerd)$' \
        -E '^integration_(cluster_large|journey_.*)$'
}

soak_asan() {
    build asan all soak
    start_background_tests asan -L '^sim$' -L '^soak$'
    run_ctest asan -L '^soak$' -LE '^sim$'
    await_background_tests asan
}

soak_tsan() {
    build tsan all soak
    run_ctest tsan -L '^threads$' -L '^soak$'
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

soak_clients() {
    install_dotnet
    install_workerd
    test_some '^(dotnet|workerd)_' release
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
    tally_command "$BIN/cairn-sim" --nodes 3 --seed "$(new_seed)" --seeds 250 --routes
    tally_command "$BIN/cairn-sim" --nodes 3 --seed "$(new_seed)" --seeds 250 --questions
    tally_command "$BIN/cairn-sim" --nodes 5 --seed "$(new_seed)" --seeds 150 --photos
    tally_command "$BIN/cairn-sim" --nodes 5 --seed "$(new_seed)" --seeds 300
    tally_command "$BIN/cairn-sim" --nodes 24 --seed "$(new_seed)" --seeds 30
    tally_command "$BIN/cairn-sim" --nodes 4 --seed "$(new_seed)" --seeds 100 --noisy
}

soak_recovery() {
    build release sim_recover_random
    tally_command env CAIRN_SEED="$(new_seed)" CAIRN_SEEDS=500 build/release/tests/test_sim_recover_random
}

# The gate runs these with a fixed seed.
soak_faults() {
    build release fast full
    run_ctest release "${INTEGRATION[@]}" -L '^seeded$' -LE '^soak$'
}

soak_chaos() { tally_command ./dev chaos --all; }

dev_soak() {
    local parts='tests asan tsan analyzer fuzz package kubernetes clients browsers nodes seeds recovery faults chaos'
    parts+=' arm64 workflows'
    local part
    if [[ $* == parts ]]; then
        tr ' ' '\n' <<<"$parts"
        return
    fi
    [[ $# == 0 || ($# == 1 && " $parts " == *" $1 "*) ]] || die "soak takes one of: $parts; or nothing for all"
    export CAIRN_FRESH_SEEDS=1
    begin dev_install
    for part in ${1-$parts}; do step "soak: $part" "soak_$part"; done
}
