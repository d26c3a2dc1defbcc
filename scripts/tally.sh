# shellcheck shell=bash
# Counts passed, failed and skipped tests over several ctest runs. Sourced by ./dev.

PASSED=0
FAILURES=()
SKIPS=()
SKIPS_FAIL=

# The name, wall time and CPU time of each test that has passed, latest last.
DURATIONS=build/durations.txt

# The end of each failed test's output. The summary repeats it, because CI shows only the end of a log.
FAILURE_OUTPUT=

# For a machine that has every tool and privilege, where a skip means lost coverage.
tally_forbid_skips() { SKIPS_FAIL=yes; }

# Adds the results of one ctest run. A cmocka case that skips itself counts as a skip of its own,
# although ctest reports its program as passed.
tally_ctest() { # preset exit-code ctest-output LastTest.log
    local before=${#FAILURES[@]} result name seconds
    local -A cpu=()
    while read -r result name seconds; do
        case $result in
        used)
            cpu[$name]=$seconds
            [[ $name =~ ^(integration_browser|lint_tidy|[a-z]*) ]]
            say "$seconds 0 ${BASH_REMATCH[0]} ($1)" >>"$CPU_TIMES"
            ;;
        passed)
            PASSED=$((PASSED + 1))
            if [[ ($1 == release || $name == lint_*) && -z ${CAIRN_ONLY-} ]]; then
                say "$name $seconds ${cpu[$name]-}" >>"$DURATIONS"
            fi
            ;;
        skipped) if [[ -n $SKIPS_FAIL ]]; then FAILURES+=("$name ($1) was skipped"); else SKIPS+=("$name ($1)"); fi ;;
        failed) FAILURES+=("$name ($1)") ;;
        esac
    done <<<"$(
        if [[ -f $4 ]]; then
            awk '/^[0-9]+\/[0-9]+ Test: / { test = $3 }
                 /^CPU time: [0-9.]+ s$/ { print "used", test, $3 }
                 /^\[  SKIPPED \] [a-z_][a-z0-9_]*$/ && !seen[test, $4]++ { print "skipped", test ":" $4 }' "$4"
        fi
        awk '/^ *[0-9]+\/[0-9]+ +Test +#[0-9]+: / {
            print (/ Passed +[0-9.]+ sec$/ ? "passed" : /\*\*\*Skipped/ ? "skipped" : "failed"), $4, $(NF - 1)
        }' "$3"
    )"
    if (($2 != 0 && ${#FAILURES[@]} == before)); then FAILURES+=("ctest ($1)"); fi
    FAILURE_OUTPUT+=$(awk '
        function flush(    i) {
            for (i = count > 20 ? count - 20 : 0; i < count; i++) print substr(lines[i], 1, 300)
            count = failed = 0
        }
        /^ *[0-9]+\/[0-9]+ +Test +#|^ +Start +[0-9]+: |% tests passed/ {
            flush()
            if (/ Test +#.*\*\*\*/ && !/\*\*\*Skipped/) { failed = 1; print "\n" $0 }
            next
        }
        failed && NF && !/^\[ +(RUN|OK) +\]/ { lines[count++] = $0 }
        END { flush() }' "$3")
}

# Runs a command, and counts it as one test.
tally_command() { # command...
    say "$*"
    if "$@"; then
        PASSED=$((PASSED + 1))
    else
        FAILURES+=("$*")
    fi
}

# Prints the CPU time of the builds, and of the tests by the start of their names.
tally_cpu() {
    say
    say 'CPU seconds:'
    awk '{ used[$3 " " $4] += $1 + $2 } END { for (kind in used) printf "%5.0f  %s\n", used[kind], kind }' \
        "$CPU_TIMES" | sort -nr
}

tally_summary() {
    local name
    say "$FAILURE_OUTPUT"
    for name in "${SKIPS[@]}"; do say "skipped: $name"; done
    for name in "${FAILURES[@]}"; do say "failed: $name"; done
    say "$PASSED passed, ${#FAILURES[@]} failed, ${#SKIPS[@]} skipped"
}
