# Functions that declare tests, and the choice of what ./dev test runs. The tests themselves are declared in the
# subfolders. Each has a kind (unit, sim, integration, chaos, fuzz, package, kubernetes, dotnet, workerd, lint,
# style) and a tier as its labels, and a target build_NAME that builds what it needs. Test programs go to
# build/<preset>/tests.
pkg_check_modules(CMOCKA REQUIRED IMPORTED_TARGET cmocka)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/tests")

find_program(nodejs node NO_CACHE)
find_program(python python3 HINTS /usr/bin NO_CACHE)

# --- Tiers --------------------------------------------------------------------------------------

# Each test is in one tier, so none can be left out: ./dev test runs `fast`, ./dev test full adds `full`, and
# ./dev soak runs `soak`. A tier is a label, and a target that builds what its tests need. The rules are pairs of a
# tier and a regular expression for the whole name, and the first that matches decides.
if(CAIRN_SANITIZE STREQUAL "thread")
    set(tier_rules
        full "unit_(http_limits_threads|http_upload_threads|http_workers|routes_workers)"
        full "integration_(cluster_rpc_threads|overload_threads|peers_messages|snapshot_kill|transport)"
        soak ".*")
elseif(CAIRN_SANITIZE)
    set(tier_rules
        # The gate runs these cases with neither TLS nor threads, and with both.
        soak "unit_http(_limits)?_(secure|threads)"
        full "(unit|fuzz)_.*|integration_(bad_input|cluster_rpc_threads)|sim_three_nodes"
        soak ".*")
else()
    set(tier_rules
        soak "(dotnet|kubernetes|package|workerd)_.*|.*_long|lint_analyzer"
        soak "integration_(bench.*|cluster_large|journey_.*|shedding_tls|soak|store_flip|store_space)"
        soak "integration_(bad_clients|cluster_rpc|contract|events_live|overload|proof|public_hunt)_threads"
        soak "integration_(shedding.*_threads|stop_threads|cluster_aged|up_rivals)"
        soak "chaos_(hunt_file|watch)|integration_tools_load|sim_(mutations|rare_cases)"
        # The seeds of sim/seeds.txt, whose bugs also have scripted tests.
        soak "sim__.*"
        fast "integration_browser_(finale|import|play|rally|riddles)"
        fast "integration_(cluster_(hunts|kill|rpc|status)|contract)"
        fast "integration_(bad_input|files|kill|limits|metrics|node|power|recover|tls|tools_ctl|transport)"
        fast "integration_(codes|import|late|organiser|proof|results|teams|up_island)"
        full "(integration|chaos)_.*|lint_(tidy|javascript|pages_format|.*_types)"
        full "sim_(more_three_nodes|five_nodes|six_nodes|noisy.*|photos|routes|differential|what_if|world)"
        full "sim_(backlog|chaos_.*|churn|organiser_limits|regions|replace|rollout|tokens|zones)"
        fast ".*")
endif()
foreach(tier IN ITEMS quick fast full soak)
    add_custom_target(${tier})
endforeach()

# ./dev test quick runs a part of `fast` that needs only the packages of ./dev up: these, and the unit tests that are
# C programs, apart from unit_against, which needs Lua and Redis.
set(quick_tests "fuzz_.*|sim_three_nodes|integration_(kill|results)")

# --- Scheduling ---------------------------------------------------------------------------------

include(schedule.cmake)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS durations.txt)
cairn_read_durations(durations.txt)

# --- Build time ---------------------------------------------------------------------------------

# Hundreds of test programs dominate the build. They need no debug information, and lld links them
# several times faster than ld. Links run side by side, so each has one thread, and -O0 leaves equal strings unmerged.
find_program(lld ld.lld NO_CACHE) # ./dev test may have installed it since ./dev up
add_library(cairn_test_flags INTERFACE)
target_link_libraries(cairn_test_flags INTERFACE cairn_flags)
target_link_options(cairn_test_flags INTERFACE
    -Wl,--build-id=none "$<$<CONFIG:Release>:-Wl,--strip-debug>"
    "$<$<BOOL:${lld}>:-fuse-ld=lld;-Wl,--threads=1;-Wl,-O0>")
if(CAIRN_SANITIZE MATCHES "address")
    # UBSan's tables need so many relocations that a position-independent program takes half as long again to link.
    set(CMAKE_POSITION_INDEPENDENT_CODE OFF)
endif()

# cairn_test_program(TARGET FILE LIBS...)
function(cairn_test_program target file)
    add_executable(${target})
    cairn_sources(${target} ${file})
    target_link_libraries(${target} PRIVATE cairn_flags cairn_test_flags ${ARGN})
    target_compile_definitions(${target} PRIVATE ${CAIRN_SYSTEM_DEFINITIONS})
    if(CAIRN_SANITIZE)
        set_source_files_properties(${file} PROPERTIES COMPILE_OPTIONS -O0)
    elseif(CMAKE_BUILD_TYPE STREQUAL "Release")
        set_source_files_properties(${file} PROPERTIES COMPILE_OPTIONS -Og)
    endif()
endfunction()

# --- Declaring tests ----------------------------------------------------------------------------

# Timeouts catch hangs, not slowness: machines are busy, and sanitizers are slow.
set(slowdown 3)
if(CAIRN_SANITIZE)
    set(slowdown 8)
endif()

set(environment
    "CAIRN_BIN=${PROJECT_BINARY_DIR}/bin"
    "CAIRN_SOURCE=${PROJECT_SOURCE_DIR}"
    "PYTHONPYCACHEPREFIX=${PROJECT_BINARY_DIR}/pycache"
    "ASAN_OPTIONS=detect_stack_use_after_return=1:strict_string_checks=1:clear_shadow_mmap_threshold=16777216"
    "UBSAN_OPTIONS=print_stacktrace=1"
    "TSAN_OPTIONS=suppressions='${CMAKE_CURRENT_SOURCE_DIR}/tsan.supp':halt_on_error=1:second_deadlock_stack=1")

# cairn_test(NAME KIND TIMEOUT_S COMMAND command... [NEEDS targets...]). Exit code 77 means skipped.
function(cairn_test name kind timeout_s)
    cmake_parse_arguments(PARSE_ARGV 3 arg "" "" "COMMAND;NEEDS")
    list(POP_FRONT arg_COMMAND program)
    set(launcher "${python}" -I -S "${PROJECT_SOURCE_DIR}/tests/measure.py")
    if(kind MATCHES "^(integration|chaos)$")
        list(APPEND launcher --session)
    endif()
    if(TARGET "${program}")
        add_test(NAME ${name} COMMAND ${launcher} $<TARGET_FILE:${program}> ${arg_COMMAND})
    else()
        add_test(NAME ${name} COMMAND ${launcher} "${program}" ${arg_COMMAND})
    endif()
    add_custom_target(build_${name})
    if(arg_NEEDS)
        add_dependencies(build_${name} ${arg_NEEDS})
    endif()
    while(tier_rules)
        list(POP_FRONT tier_rules tier pattern)
        if(name MATCHES "^(${pattern})$")
            break()
        endif()
    endwhile()
    add_dependencies(${tier} build_${name})
    set(labels ${kind} ${tier})
    if(name MATCHES "^(${quick_tests})$" OR
       (kind STREQUAL "unit" AND TARGET "${program}" AND NOT name MATCHES "^unit_against$|_long$"))
        list(APPEND labels quick)
        add_dependencies(quick build_${name})
    endif()
    cairn_schedule(${name} ${kind} ${timeout_s} cost slots)
    math(EXPR timeout_s "${timeout_s} * ${slowdown}")
    # The gate runs these at the lowest priority, so they may wait for the CPU until its other tests have ended.
    if(kind MATCHES "^(lint|sim)$")
        math(EXPR timeout_s "${timeout_s} + 3000")
    endif()
    set_tests_properties(${name} PROPERTIES
        LABELS "${labels}"
        COST ${cost}
        PROCESSORS ${slots}
        TIMEOUT ${timeout_s}
        SKIP_RETURN_CODE 77
        WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}"
        ENVIRONMENT "${environment}")
endfunction()

# cairn_cmocka_test(KIND [FOLDER/]NAME TIMEOUT_S LIBS...): [FOLDER/]test_NAME.c, as KIND_NAME.
function(cairn_cmocka_test kind path timeout_s)
    cmake_path(GET path FILENAME name)
    cmake_path(REPLACE_FILENAME path test_${name}.c)
    set(test "${kind}_${name}")
    cairn_test_program(${test} ${path} ${ARGN} cairn_test)
    set_target_properties(${test} PROPERTIES OUTPUT_NAME "test_${test}")
    cairn_test(${test} ${kind} ${timeout_s} COMMAND ${test} NEEDS ${test})
endfunction()

# cairn_python_test(NAME KIND TIMEOUT_S SCRIPT arguments... [NEEDS targets...]): SCRIPT is relative to tests/.
function(cairn_python_test name kind timeout_s script)
    cairn_test(${name} ${kind} ${timeout_s}
        COMMAND "${PROJECT_SOURCE_DIR}/tests/python" "${PROJECT_SOURCE_DIR}/tests/${script}" ${ARGN})
endfunction()

# cairn_fewer_rounds(NAME VARIABLE=ROUNDS): the gate runs fewer rounds of the current folder's test_NAME.c, and
# ./dev soak all, as KIND_NAME_long.
function(cairn_fewer_rounds name setting)
    cmake_path(GET CMAKE_CURRENT_SOURCE_DIR FILENAME kind)
    set(test "${kind}_${name}")
    set_property(TEST ${test} APPEND PROPERTY ENVIRONMENT ${setting})
    if(NOT CAIRN_SANITIZE)
        cairn_test(${test}_long ${kind} 240 COMMAND ${test} NEEDS ${test})
    endif()
endfunction()

# What ./dev bench and chaos run.
add_custom_target(programs DEPENDS
    cairnd cairnctl cairn-replay cairn-load cairn-follow cairn-bench cairn-attack cairn-sim cairn-rival)

add_subdirectory(lib)
add_subdirectory(sim)
add_subdirectory(unit)
add_subdirectory(integration)
add_subdirectory(fuzz)

# Tests link single files of these libraries, and replace others or leave them out. style_calls reads single files too.
foreach(library IN ITEMS cairn_node cairn_process cairn_replay)
    get_target_property(sources ${library} SOURCES)
    set_source_files_properties(${sources} TARGET_DIRECTORY ${library} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endforeach()

# These test scripts, pages and packages, or measure memory: a sanitizer adds nothing, or is in the way.
if(NOT CAIRN_SANITIZE)
    foreach(folder IN ITEMS bench browser chaos clients harness kubernetes package style up)
        add_subdirectory(${folder})
    endforeach()
endif()
