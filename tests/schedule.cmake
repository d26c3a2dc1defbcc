# The order of tests, and how many run at once, from the times in durations.txt.
#
# ./dev gives ctest 100 slots for each core, and a test takes one for each per cent of a core that it uses. So many
# tests that wait run side by side, and few that compute. The longest start first.
set(slots_per_core 100)

# At most six tests for each core, which also limits their memory and their concurrent fsyncs.
set(slots_min 16)

# A test with real nodes uses the CPU in bursts, and has timeouts. Linters, simulations and builds use what it leaves.
set(burst_percent 110)

# How much more CPU a test needs under a sanitizer than durations.txt says.
set(sanitizer_percent 400)

# cairn_read_durations(FILE): sets durations_of_NAME to the wall and CPU time, in tenths of a second.
macro(cairn_read_durations file)
    file(STRINGS ${file} durations REGEX "^[a-z]")
    foreach(line IN LISTS durations)
        string(REPLACE "." "" line "${line}")
        separate_arguments(line)
        set(durations_of_${line})
    endforeach()
endmacro()

# cairn_schedule(NAME KIND TIMEOUT_S RET_COST RET_SLOTS): ctest's COST and PROCESSORS of a test.
function(cairn_schedule name kind timeout_s ret_cost ret_slots)
    set(slots ${slots_per_core})
    list(POP_FRONT durations_of_${name} wall cpu)
    if(NOT DEFINED cpu)
        math(EXPR wall "${timeout_s} * 10")
    elseif(kind MATCHES "^(lint|sim)$")
        # They only compute, at the lowest priority, so their wall time is mostly that of other tests.
        set(wall ${cpu})
    elseif(NOT kind STREQUAL "chaos") # The rig judges latencies, so its tests keep a core each.
        # The times are rounded, so a test of a few milliseconds counts as computing.
        math(EXPR slots "${slots_per_core} * (${cpu} + 1) / (${wall} + 1)")
        if(CAIRN_SANITIZE)
            math(EXPR slots "${slots} * ${sanitizer_percent} / 100")
        endif()
        if(kind STREQUAL "integration")
            math(EXPR slots "${slots} * ${burst_percent} / 100")
        endif()
        # No test takes more than a core, so that at least one runs on each.
        if(slots GREATER slots_per_core)
            set(slots ${slots_per_core})
        elseif(slots LESS slots_min)
            set(slots ${slots_min})
        endif()
    endif()
    math(EXPR ${ret_cost} "${wall}")
    set(${ret_slots} ${slots})
    return(PROPAGATE ${ret_cost} ${ret_slots})
endfunction()

# cairn_bounds_latency(TESTS...): these get a core each, or two if they are unmeasured or under a sanitizer. They start
# first, because ctest would otherwise fill every gap with smaller tests, and run them alone at the end.
function(cairn_bounds_latency)
    foreach(name IN LISTS ARGN)
        set(slots ${slots_per_core})
        if(CAIRN_SANITIZE OR NOT DEFINED durations_of_${name})
            math(EXPR slots "2 * ${slots}")
        endif()
        set_tests_properties(${name} PROPERTIES PROCESSORS ${slots} COST 100000)
    endforeach()
endfunction()
