# Every test is declared in one line and has a label (unit sim parity integration fuzz chaos style
# soak) and a time limit. Test programs lie in build/<preset>/tests.
pkg_check_modules(CMOCKA REQUIRED IMPORTED_TARGET cmocka)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/tests")

# The limits are there to catch what hangs, not what is slow: machines are busy, and sanitizers slow
# everything down.
set(slowdown 3)
if(CAIRN_SANITIZE)
    set(slowdown 8)
endif()

# cairn_test_properties(TEST LABELS TIMEOUT_S)
function(cairn_test_properties test labels timeout_s)
    math(EXPR timeout_s "${timeout_s} * ${slowdown}")
    set_tests_properties(${test} PROPERTIES
        LABELS "${labels}"
        TIMEOUT ${timeout_s}
        SKIP_RETURN_CODE 77
        WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}"
        ENVIRONMENT "CAIRN_BIN=${PROJECT_BINARY_DIR}/bin;CAIRN_SOURCE=${PROJECT_SOURCE_DIR};ASAN_OPTIONS=detect_stack_use_after_return=1:strict_string_checks=1:clear_shadow_mmap_threshold=16777216;LSAN_OPTIONS=suppressions='${PROJECT_SOURCE_DIR}/tests/lsan.supp':print_suppressions=0;UBSAN_OPTIONS=print_stacktrace=1;TSAN_OPTIONS=suppressions='${PROJECT_SOURCE_DIR}/tests/tsan.supp':halt_on_error=1:second_deadlock_stack=1")
endfunction()

# cairn_soak(TESTS...): ./dev soak runs these. The label replaces all others, so no stage of
# ./dev test selects them.
function(cairn_soak)
    set_tests_properties(${ARGN} PROPERTIES LABELS soak)
endfunction()

# What tests of all kinds use.
cairn_library(cairn_test SYSTEM LINKS PkgConfig::CMOCKA SOURCES lib/capture.c lib/folder.c)
cairn_library(cairn_engine_checks LINKS cairn_cluster SOURCES lib/engine_checks.c)
cairn_library(cairn_certificates SYSTEM LINKS cairn_test PkgConfig::OPENSSL SOURCES lib/certificates.c)
cairn_library(cairn_scratch SYSTEM LINKS cairn_test cairn_node SOURCES lib/scratch.c)

# A cmocka program tests/FOLDER/test_NAME.c, for the three functions below.
function(cairn_cmocka_test folder name timeout_s libs)
    set(file "${folder}/test_${name}.c")
    cairn_listed(${file})
    set(test "${folder}_${name}")
    add_executable(${test} ${file})
    target_link_options(${test} PRIVATE "$<${CAIRN_LTO}:-fno-lto>")
    set_target_properties(${test} PROPERTIES OUTPUT_NAME "test_${folder}_${name}")
    target_link_libraries(${test} PRIVATE cairn_flags ${libs} cairn_test)
    target_compile_definitions(${test} PRIVATE ${CAIRN_SYSTEM_DEFINITIONS})
    add_test(NAME ${test} COMMAND ${test})
    cairn_test_properties(${test} ${folder} ${timeout_s})
endfunction()

# cairn_unit_test(NAME LIBS...): tests/unit/test_NAME.c, a second or so.
function(cairn_unit_test name)
    cairn_cmocka_test(unit ${name} 20 "${ARGN}")
endfunction()

# cairn_sim_test(NAME LIBS...): sim/test_NAME.c, whole groups or nodes in simulated time.
function(cairn_sim_test name)
    cairn_cmocka_test(sim ${name} 300 "cairn_sim;${ARGN}")
endfunction()

# cairn_integration_test(NAME LIBS...): integration/test_NAME.c, real processes and sockets;
# programs are found in $CAIRN_BIN.
function(cairn_integration_test name)
    cairn_cmocka_test(integration ${name} 240 "${ARGN}")
    foreach(program IN ITEMS cairnd cairnctl cairn-load cairn-follow cairn-bench cairn-attack)
        if(TARGET integration_${name} AND TARGET ${program})
            add_dependencies(integration_${name} ${program})
        endif()
    endforeach()
endfunction()

# --- Unit ---------------------------------------------------------------------------------------

cairn_unit_test(action cairn_cluster)
cairn_unit_test(actions cairn_node)
cairn_unit_test(admission cairn_node)
cairn_unit_test(against cairn_replay)
cairn_unit_test(allocations cairn_node)
# The same under another allocator, which a sanitizer does not tolerate.
if(NOT CAIRN_SANITIZE)
    add_test(NAME unit_allocations_jemalloc
        COMMAND env LD_PRELOAD=libjemalloc.so.2 $<TARGET_FILE:unit_allocations> jemalloc)
    cairn_test_properties(unit_allocations_jemalloc unit 20)
endif()
cairn_unit_test(archive cairn_scratch)
cairn_unit_test(archive_file cairn_node)
cairn_unit_test(arena cairn_cluster)
cairn_unit_test(backup_file cairn_node)
cairn_unit_test(body_reader cairn_node)
cairn_unit_test(base cairn_cluster)
cairn_unit_test(bench cairn_bench)
cairn_unit_test(board cairn_cluster)
cairn_unit_test(certificate cairn_certificates cairn_node)
cairn_unit_test(clock cairn_node)
cairn_unit_test(closer cairn_node)
cairn_unit_test(csv_file cairn_ctl)
cairn_unit_test(codes cairn_node)
cairn_unit_test(config cairn_node)
cairn_unit_test(configuration_page cairn_node)
cairn_unit_test(contacts cairn_scratch)
cairn_unit_test(corrections cairn_engine_checks)
cairn_unit_test(cut cairn_cluster)
cairn_unit_test(definition cairn_cluster)
cairn_unit_test(effects cairn_cluster)
cairn_unit_test(engine cairn_engine_checks)
cairn_unit_test(engine_events cairn_engine_checks)
cairn_unit_test(engine_rank cairn_engine_checks)
cairn_unit_test(engine_scan cairn_engine_checks)
cairn_unit_test(engine_delete_hunt cairn_engine_checks)
cairn_unit_test(envelope cairn_proto)
cairn_unit_test(event_cursor cairn_node)
cairn_unit_test(flow cairn_cluster)
cairn_unit_test(feeds cairn_certificates cairn_node)
# The same over TLS.
add_test(NAME unit_feeds_secure COMMAND unit_feeds secure)
cairn_test_properties(unit_feeds_secure unit 20)
cairn_unit_test(frame_lz4 cairn_proto)
cairn_unit_test(geo cairn_cluster m)
cairn_unit_test(histogram cairn_node)
cairn_unit_test(gossip cairn_proto)
cairn_unit_test(hlc cairn_cluster)
cairn_unit_test(http cairn_certificates cairn_node)
# The same over TLS.
add_test(NAME unit_http_secure COMMAND unit_http secure)
cairn_test_properties(unit_http_secure unit 20)
cairn_unit_test(http_client cairn_node)
cairn_unit_test(http_last cairn_node)
cairn_unit_test(http_received cairn_node)
cairn_unit_test(hunt_file cairn_node)
cairn_unit_test(hunt_forms cairn_node)
cairn_unit_test(hunt_summary cairn_node)
cairn_unit_test(identity cairn_scratch)
cairn_unit_test(import cairn_import)
cairn_unit_test(import_words cairn_import)
cairn_unit_test(joined cairn_replay)
cairn_unit_test(json_actions cairn_node)
cairn_unit_test(key_ring cairn_node)
cairn_unit_test(ledger cairn_cluster)
cairn_unit_test(ledgers cairn_cluster)
cairn_unit_test(load_leaders cairn_load)
cairn_unit_test(load_players cairn_load)
cairn_unit_test(log cairn_node)
cairn_unit_test(loop cairn_node)
cairn_unit_test(members cairn_cluster)
cairn_unit_test(merge cairn_cluster)
cairn_unit_test(metrics cairn_node m)
cairn_unit_test(model cairn_sim)
cairn_unit_test(names cairn_cluster)
cairn_unit_test(nearest cairn_cluster)
cairn_unit_test(node_peers cairn_node)
cairn_unit_test(node_requests cairn_node)
cairn_unit_test(pace cairn_node)
cairn_unit_test(store_pace cairn_node)
cairn_unit_test(peer_message cairn_proto)
cairn_unit_test(peer_query cairn_proto)
cairn_unit_test(proof cairn_proto)
cairn_unit_test(proxy cairn_node)
cairn_unit_test(places cairn_cluster)
cairn_unit_test(player_name cairn_node)
cairn_unit_test(player_token cairn_proto)
cairn_unit_test(players cairn_cluster)
cairn_unit_test(placement cairn_cluster)
cairn_unit_test(plan cairn_cluster)
cairn_unit_test(reshape cairn_cluster)
cairn_unit_test(rpc cairn_node)
cairn_unit_test(range_ended cairn_cluster)
cairn_unit_test(relay cairn_events)
cairn_unit_test(delivery cairn_events)
cairn_unit_test(range_ledger cairn_engine_checks)
cairn_unit_test(range_settle cairn_engine_checks)
cairn_unit_test(range_runs cairn_cluster)
cairn_unit_test(range_state cairn_engine_checks)
cairn_unit_test(record cairn_cluster)
cairn_unit_test(recovery_choose cairn_cluster)
cairn_unit_test(replica_set cairn_cluster)
cairn_unit_test(disk_space cairn_scratch)
cairn_unit_test(baseline cairn_baseline)
cairn_unit_test(router cairn_cluster)
cairn_unit_test(routes cairn_node)
cairn_unit_test(routes_codes cairn_node)
cairn_unit_test(routes_codings cairn_node)
cairn_unit_test(routes_corrections cairn_node)
cairn_unit_test(routes_cors cairn_node)
cairn_unit_test(routes_description cairn_node)
cairn_unit_test(routes_events cairn_node)
cairn_unit_test(routes_formats cairn_node)
cairn_unit_test(routes_frozen cairn_node)
cairn_unit_test(routes_join cairn_node)
cairn_unit_test(routes_large cairn_node m)
cairn_unit_test(routes_metrics cairn_node m)
cairn_unit_test(routes_pause cairn_node)
cairn_unit_test(routes_pages cairn_node)
cairn_unit_test(routes_forward cairn_node)
cairn_unit_test(routes_proof cairn_node)
cairn_unit_test(routes_remote cairn_node)
cairn_unit_test(routes_rules cairn_node)
cairn_unit_test(routes_site cairn_node)
cairn_unit_test(routes_stream cairn_node)
cairn_unit_test(routes_versions cairn_node)
cairn_unit_test(rules cairn_cluster)
cairn_unit_test(seeds cairn_node)
cairn_unit_test(settle cairn_cluster)
cairn_unit_test(settling cairn_engine_checks)
cairn_unit_test(settling_parts cairn_cluster)
cairn_unit_test(skew cairn_cluster)
cairn_unit_test(snapshots cairn_node)
cairn_unit_test(start cairn_cluster)
cairn_unit_test(store cairn_node)
set_tests_properties(unit_store PROPERTIES TIMEOUT 120) # it waits for hundreds of syncs
cairn_unit_test(store_fill cairn_scratch)
cairn_unit_test(store_marks cairn_scratch)
cairn_unit_test(store_recovery cairn_scratch)
cairn_unit_test(summary cairn_cluster)
cairn_unit_test(supervisor cairn_scratch)
cairn_unit_test(system_state cairn_cluster)
cairn_unit_test(table cairn_cluster)
cairn_unit_test(tail cairn_cluster)
cairn_unit_test(tap_pool cairn_cluster)
cairn_unit_test(terms cairn_cluster)
cairn_unit_test(unfinished cairn_node)
cairn_unit_test(watch cairn_ctl)
cairn_unit_test(what_if cairn_cluster)

# --- Simulator ----------------------------------------------------------------------------------

cairn_library(cairn_sim SYSTEM
    LINKS cairn_engine_checks cairn_proto m
    SOURCES
        sim/disk.c
        sim/disk_snapshot.c
        sim/generate.c
        sim/group_disk.c
        sim/group_checker.c
        sim/group_world.c
        sim/history.c
        sim/mail.c
        sim/exchange.c
        sim/members_report.c
        sim/members_world.c
        sim/model.c
        sim/model_board.c
        sim/model_player_commands.c
        sim/model_distance.c
        sim/model_correct.c
        sim/model_judge.c
        sim/model_lines.c
        sim/model_pause.c
        sim/model_ended.c
        sim/model_seq.c
        sim/model_wide.c
        sim/range_play.c
        sim/recover_disks.c
        sim/rig.c
        sim/world.c
        sim/world_caps.c
        sim/world_check.c
        sim/delays.c
        sim/world_snapshot.c
        sim/world_clients.c
        sim/world_player_commands.c
        sim/world_corrections.c
        sim/world_events.c
        sim/world_hunts.c
        sim/world_directories.c
        sim/world_faults.c
        sim/world_levels.c
        sim/world_lies.c
        sim/world_links.c
        sim/world_moves.c
        sim/world_hunt_commands.c
        sim/world_outages.c
        sim/world_thief.c
        sim/world_net.c
        sim/world_node.c
        sim/world_play.c
        sim/world_what_if.c)

set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/bin")
cairn_program(cairn-sim LINKS cairn_sim cairn_option Threads::Threads SOURCES sim/main.c)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/tests")

add_test(NAME sim_first_seeds COMMAND cairn-sim --seed 1 --seeds 20)
cairn_test_properties(sim_first_seeds sim 240)
add_test(NAME sim_members_report COMMAND cairn-sim --members 8 --seconds 5 --json)
cairn_test_properties(sim_members_report sim 120)
add_test(NAME sim_exchange_report COMMAND cairn-sim --exchange 100 --players 100000 --json)
cairn_test_properties(sim_exchange_report sim 120)
add_test(NAME sim_three_nodes COMMAND cairn-sim --seed 1 --seeds 10 --nodes 3)
cairn_test_properties(sim_three_nodes sim 240)
add_test(NAME sim_six_nodes COMMAND cairn-sim --seed 1 --seeds 10 --nodes 6)
cairn_test_properties(sim_six_nodes sim 240)
# Seeds that once failed: a line holds the arguments of cairn-sim, then # and what it showed.
file(STRINGS sim/seeds.txt seeds REGEX "^--")
foreach(line IN LISTS seeds)
    string(REGEX REPLACE " *#.*" "" line "${line}")
    string(MAKE_C_IDENTIFIER "sim${line}" test)
    separate_arguments(line)
    add_test(NAME ${test} COMMAND cairn-sim ${line})
    cairn_test_properties(${test} sim 120)
endforeach()

cairn_sim_test(backlog)
cairn_sim_test(backup)
cairn_sim_test(batches)
cairn_sim_test(caps)
cairn_sim_test(catch_up)
cairn_sim_test(churn)
cairn_sim_test(cluster)
cairn_sim_test(deleting)
cairn_sim_test(differential)
cairn_sim_test(player_commands)
cairn_sim_test(directories)
cairn_sim_test(discovery)
cairn_sim_test(generate)
cairn_sim_test(exchange)
cairn_sim_test(forward)
cairn_sim_test(group)
cairn_sim_test(group_caps)
cairn_sim_test(group_compact)
cairn_sim_test(grow)
cairn_sim_test(group_random)
cairn_sim_test(group_receive)
cairn_sim_test(recover)
cairn_sim_test(recover_hunts)
cairn_sim_test(recover_random)
cairn_sim_test(recover_stale)
cairn_sim_test(rejoin)
cairn_sim_test(replace)
cairn_sim_test(range_snapshot)
cairn_sim_test(holders)
cairn_sim_test(level)
cairn_sim_test(members)
cairn_sim_test(membership)
cairn_sim_test(pausing)
cairn_sim_test(quiesce)
cairn_sim_test(queries)
cairn_sim_test(queries_lists)
cairn_sim_test(queries_moves)
cairn_sim_test(settle_faults)
cairn_sim_test(settle_stories)
cairn_sim_test(settling)
cairn_sim_test(snapshots)
cairn_sim_test(stalls cairn_node)
cairn_sim_test(snapshot_send)
cairn_sim_test(tokens)
cairn_sim_test(unled)
cairn_sim_test(what_if)
cairn_sim_test(world)

# What people run: ./dev up needs no tests.
add_custom_target(programs DEPENDS cairnd cairnctl cairn-replay cairn-load cairn-follow cairn-bench cairn-attack cairn-sim cairn-rival cairn-syncs)

# --- Integration --------------------------------------------------------------------------------

# A node as a process, and players whose answers are known beforehand.
cairn_library(cairn_process SYSTEM
    LINKS cairn_cluster cairn_test PkgConfig::JANSSON
    SOURCES
        lib/process.c
        lib/process_aged.c
        lib/process_http.c
        lib/process_players.c
        lib/process_load.c
        lib/process_single.c
        lib/process_compare.c
        lib/process_cluster.c
        lib/process_fleet.c
        lib/process_gold.c
        lib/process_network.c
        lib/process_trio.c
        lib/process_state.c)

cairn_integration_test(bad_clients cairn_process)
cairn_integration_test(bad_input cairn_process cairn_bad)
cairn_integration_test(cluster_aged cairn_process)
cairn_integration_test(cluster_behind cairn_process)
cairn_integration_test(cluster_hunts cairn_process)
cairn_integration_test(cluster_kill cairn_process)
cairn_integration_test(cluster_moves cairn_process)
cairn_integration_test(cluster_names cairn_process)
cairn_integration_test(cluster_parted cairn_process)
cairn_integration_test(cluster_pause cairn_process)
cairn_integration_test(cluster_peers cairn_process)
cairn_integration_test(cluster_ranges cairn_process)
cairn_integration_test(cluster_return cairn_process)
cairn_integration_test(cluster_stale cairn_process)
cairn_integration_test(cluster_status cairn_process)
cairn_integration_test(cluster_rpc cairn_process)
cairn_integration_test(cluster_used cairn_process)
cairn_integration_test(directories cairn_process cairn_scratch)
cairn_integration_test(recover cairn_process)
cairn_integration_test(recover_stale cairn_process)
cairn_integration_test(disk_errors cairn_process cairn_scratch)
cairn_integration_test(disk_full cairn_process m)
cairn_integration_test(engine_bench PkgConfig::JANSSON)
cairn_integration_test(kill cairn_process)
cairn_integration_test(limits cairn_process cairn_bad)
cairn_integration_test(snapshot_damage cairn_process)
cairn_integration_test(snapshot_kill cairn_process cairn_node Threads::Threads)
cairn_integration_test(metrics cairn_process m)
cairn_integration_test(overload cairn_process)
cairn_integration_test(peers cairn_node)
cairn_integration_test(peers_messages cairn_node)
cairn_integration_test(peers_names cairn_node)
cairn_integration_test(power cairn_process)
cairn_integration_test(promtool cairn_process)
cairn_integration_test(record cairn_process m)
cairn_integration_test(stop cairn_process)
cairn_integration_test(tls cairn_process cairn_certificates cairn_node)
cairn_integration_test(tool_limits cairn_node)
if(TARGET cairn-relay)
    add_dependencies(integration_tool_limits cairn-relay)
endif()
cairn_integration_test(tools cairn_node)
cairn_integration_test(transport cairn_node)
cairn_integration_test(node cairn_process cairn_scratch)
cairn_integration_test(operating cairn_process)
cairn_integration_test(store_flip cairn_scratch)
# A hundred thousand openings: a minute on a machine of its own, many where others work too.
set_tests_properties(integration_store_flip PROPERTIES TIMEOUT 1200)
cairn_integration_test(store_space cairn_scratch)

# Two dozen nodes take the whole machine, and more than that under a sanitizer.
if(CAIRN_SANITIZE)
    cairn_listed(integration/test_cluster_large.c)
else()
    cairn_integration_test(cluster_large cairn_process)
    set_tests_properties(integration_cluster_large PROPERTIES RUN_SERIAL ON)
    cairn_soak(integration_cluster_large)
endif()

# Under the sanitizers each runs once: these, where threads and nodes meet, with ThreadSanitizer, the
# others with AddressSanitizer.
foreach(name IN ITEMS recover cluster_behind cluster_hunts cluster_kill cluster_parted cluster_pause cluster_peers
                      cluster_rpc cluster_return disk_errors kill node overload peers peers_messages
                      peers_names snapshot_kill stop transport)
    set_property(TEST integration_${name} APPEND PROPERTY LABELS threads)
endforeach()

# The slowest under each sanitizer. ./dev test still runs them without one.
if(CAIRN_SANITIZE STREQUAL "thread")
    cairn_soak(integration_cluster_kill integration_cluster_peers)
elseif(CAIRN_SANITIZE)
    cairn_soak(integration_store_flip sim_differential sim_members)
endif()

# The first release, which is built from this tree's history: its cairnd is upgraded, and its core plays
# beside this one in simulated worlds. Sanitizers see one build only.
set(first_release f6ad2cb)
set(level_5_release bb513f9)
set(first_sources integration/test_upgrade.c integration/test_upgrade_five.c mixed/actor.c
    mixed/world.c)
if(CAIRN_SANITIZE)
    cairn_listed(${first_sources})
else()
    set(earlier "${PROJECT_BINARY_DIR}/earlier/${first_release}")
    add_test(NAME integration_first_release
        COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/earlier/build" "${PROJECT_SOURCE_DIR}" ${first_release} "${earlier}")
    cairn_test_properties(integration_first_release integration 600)
    set_tests_properties(integration_first_release PROPERTIES FIXTURES_SETUP first_release)

    cairn_integration_test(upgrade cairn_process)
    set_tests_properties(integration_upgrade PROPERTIES FIXTURES_REQUIRED first_release)
    set_property(TEST integration_upgrade APPEND PROPERTY
        ENVIRONMENT "CAIRN_FIRST_RELEASE=${earlier}/bin/cairnd")

    set(level_5 "${PROJECT_BINARY_DIR}/earlier/${level_5_release}")
    add_test(NAME integration_level_5_release
        COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/earlier/build" "${PROJECT_SOURCE_DIR}" ${level_5_release} "${level_5}")
    cairn_test_properties(integration_level_5_release integration 600)
    set_tests_properties(integration_level_5_release PROPERTIES FIXTURES_SETUP level_5_release)

    cairn_integration_test(upgrade_five cairn_process)
    set_tests_properties(integration_upgrade_five PROPERTIES FIXTURES_REQUIRED "first_release;level_5_release")
    set_property(TEST integration_upgrade_five APPEND PROPERTY
        ENVIRONMENT "CAIRN_FIRST_RELEASE=${earlier}/bin/cairnd;CAIRN_LEVEL_5_RELEASE=${level_5}/bin/cairnd")

    # Built by its test, behind the first release.
    set(first_core "${PROJECT_BINARY_DIR}/earlier/core.o")
    add_custom_command(OUTPUT "${first_core}"
        COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/mixed/build" "${PROJECT_SOURCE_DIR}" "${earlier}" "${first_core}"
        DEPENDS mixed/build mixed/actor.c mixed/actor.h
        VERBATIM)
    cairn_program(mixed
        LINKS cairn_sim cairn_proto
        SOURCES mixed/actor.c mixed/world.c)
    target_sources(mixed PRIVATE "${first_core}")
    set_target_properties(mixed PROPERTIES EXCLUDE_FROM_ALL ON)
    add_test(NAME integration_mixed
        COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/mixed/run" "${earlier}" "${CMAKE_COMMAND}" "${PROJECT_BINARY_DIR}")
    cairn_test_properties(integration_mixed integration 600)
    set_tests_properties(integration_mixed PROPERTIES FIXTURES_REQUIRED first_release)
endif()

# --- Fuzzing ------------------------------------------------------------------------------------

# cairn_fuzz_target(NAME LIBS...): fuzz/fuzz_NAME.c, with the seeds of tests/fuzz/corpus/NAME,
# those that seeds.c writes under that name, and tests/fuzz/NAME.dict where there is one. In the
# preset `fuzz` libFuzzer runs it for CAIRN_FUZZ_SECONDS, and keeps what it learned and what it
# found under build/fuzz/fuzz; everywhere else the test replays the seeds. One more target is one
# more line.
set(CAIRN_FUZZ_SECONDS 30 CACHE STRING "How long a fuzz test runs")
set(CAIRN_FUZZ_MEGABYTES 1024)
string(FIND "${CAIRN_SANITIZE}" "fuzzer" with_fuzzer)

cairn_library(cairn_fuzz LINKS cairn_node SOURCES fuzz/replay.c)
cairn_program(fuzz_seeds LINKS cairn_node SOURCES fuzz/seeds.c)
add_custom_target(fuzzers DEPENDS fuzz_seeds)
file(MAKE_DIRECTORY "${PROJECT_BINARY_DIR}/fuzz/seeds")
add_test(NAME fuzz_seeds COMMAND fuzz_seeds "${PROJECT_BINARY_DIR}/fuzz/seeds")
cairn_test_properties(fuzz_seeds fuzz 60)
set_tests_properties(fuzz_seeds PROPERTIES FIXTURES_SETUP fuzz_seeds)

function(cairn_fuzz_target name)
    set(file "fuzz/fuzz_${name}.c")
    set(target fuzz_${name})
    cairn_listed(${file})
    add_executable(${target} ${file})
    target_link_libraries(${target} PRIVATE cairn_flags ${ARGN})
    target_compile_definitions(${target} PRIVATE ${CAIRN_SYSTEM_DEFINITIONS})
    set(seeds "${PROJECT_BINARY_DIR}/fuzz/seeds/${name}")
    if(IS_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}/fuzz/corpus/${name}")
        list(APPEND seeds "${CMAKE_CURRENT_SOURCE_DIR}/fuzz/corpus/${name}")
    endif()
    if(with_fuzzer EQUAL -1)
        target_link_libraries(${target} PRIVATE cairn_fuzz)
        add_test(NAME ${target} COMMAND ${target} ${seeds})
        cairn_test_properties(${target} unit 60)
    else()
        target_link_options(${target} PRIVATE -fsanitize=fuzzer)
        set(learned "${PROJECT_BINARY_DIR}/fuzz/learned/${name}")
        set(found "${PROJECT_BINARY_DIR}/fuzz/found")
        file(MAKE_DIRECTORY "${learned}" "${found}" "${PROJECT_BINARY_DIR}/fuzz/seeds/${name}")
        set(dictionary "${CMAKE_CURRENT_SOURCE_DIR}/fuzz/${name}.dict")
        if(EXISTS "${dictionary}")
            list(PREPEND seeds "-dict=${dictionary}")
        endif()
        add_test(NAME ${target}
            COMMAND ${target} -max_total_time=${CAIRN_FUZZ_SECONDS} -rss_limit_mb=${CAIRN_FUZZ_MEGABYTES}
                    -max_len=8192 -timeout=10 -error_exitcode=1 -print_final_stats=1 "-artifact_prefix=${found}/${name}-"
                    "${learned}" ${seeds})
        math(EXPR timeout_s "${CAIRN_FUZZ_SECONDS} + 60")
        cairn_test_properties(${target} fuzz ${timeout_s})
        # Large blocks come and go with every input: their shadow is better kept.
        set_property(TEST ${target} APPEND PROPERTY ENVIRONMENT
            "ASAN_OPTIONS=clear_shadow_mmap_threshold=16777216:quarantine_size_mb=4")
        add_dependencies(fuzzers ${target})
    endif()
    set_tests_properties(${target} PROPERTIES FIXTURES_REQUIRED fuzz_seeds)
endfunction()

cairn_fuzz_target(archive_file cairn_node)
cairn_fuzz_target(backup_file cairn_node)
cairn_fuzz_target(envelope cairn_proto)
cairn_fuzz_target(frame_lz4 cairn_proto)
cairn_fuzz_target(gossip cairn_proto)
cairn_fuzz_target(http cairn_node)
cairn_fuzz_target(hunt_file cairn_node)
cairn_fuzz_target(json_actions cairn_node)
cairn_fuzz_target(peer_message cairn_proto)
cairn_fuzz_target(player_token cairn_proto)
cairn_fuzz_target(proof cairn_proto)
cairn_fuzz_target(protobuf_actions cairn_proto)
cairn_fuzz_target(rpc cairn_node)
cairn_fuzz_target(range_log cairn_engine_checks)
cairn_fuzz_target(settle cairn_cluster)
cairn_fuzz_target(snapshot cairn_engine_checks)
cairn_fuzz_target(snapshot_file cairn_node)
cairn_fuzz_target(sp cairn_node)
cairn_fuzz_target(summary cairn_cluster)
cairn_fuzz_target(system_log cairn_cluster)
# They read what whoever runs them has chosen: files of his own, servers that a bench has started.
set(CAIRN_FUZZ_SECONDS 5)
cairn_fuzz_target(against cairn_replay)
cairn_fuzz_target(import cairn_import)
cairn_fuzz_target(baseline cairn_baseline)
cairn_fuzz_target(relay cairn_events)
unset(CAIRN_FUZZ_SECONDS)

# Debian's own Python has the packages that ./dev installs; another one in the PATH has not.
find_program(python python3 PATHS /usr/bin NO_DEFAULT_PATH NO_CACHE)
find_program(python python3 NO_CACHE)
if(python)
    add_test(NAME integration_contract
        COMMAND "${python}" "${CMAKE_CURRENT_SOURCE_DIR}/integration/test_contract.py")
    cairn_test_properties(integration_contract integration 240)
    add_test(NAME integration_clients
        COMMAND "${python}" -B "${CMAKE_CURRENT_SOURCE_DIR}/integration/test_clients.py")
    cairn_test_properties(integration_clients integration 240)
    add_test(NAME integration_against
        COMMAND "${python}" -B "${CMAKE_CURRENT_SOURCE_DIR}/integration/test_against.py")
    cairn_test_properties(integration_against integration 60)
    add_test(NAME integration_backup
        COMMAND "${python}" -B "${CMAKE_CURRENT_SOURCE_DIR}/integration/test_backup.py")
    cairn_test_properties(integration_backup integration 240)
    add_test(NAME integration_backup_command
        COMMAND "${python}" -B "${CMAKE_CURRENT_SOURCE_DIR}/integration/test_backup_command.py")
    cairn_test_properties(integration_backup_command integration 120)
    add_test(NAME integration_what_if
        COMMAND "${python}" -B "${CMAKE_CURRENT_SOURCE_DIR}/integration/test_what_if.py")
    cairn_test_properties(integration_what_if integration 60)
    add_test(NAME integration_codes
        COMMAND "${python}" -B "${CMAKE_CURRENT_SOURCE_DIR}/integration/test_codes.py")
    cairn_test_properties(integration_codes integration 60)
    add_test(NAME integration_events_live
        COMMAND "${python}" -B "${CMAKE_CURRENT_SOURCE_DIR}/integration/test_events_live.py")
    cairn_test_properties(integration_events_live integration 120)
    add_test(NAME integration_import
        COMMAND "${python}" -B "${CMAKE_CURRENT_SOURCE_DIR}/integration/test_import.py")
    cairn_test_properties(integration_import integration 60)
    add_test(NAME integration_proof
        COMMAND "${python}" -B "${CMAKE_CURRENT_SOURCE_DIR}/integration/test_proof.py")
    cairn_test_properties(integration_proof integration 60)
    # Sanitizers see the program; four nodes with one would only be slow.
    set(replay_with cluster)
    if(CAIRN_SANITIZE)
        set(replay_with "")
    endif()
    add_test(NAME integration_replay
        COMMAND "${python}" -B "${CMAKE_CURRENT_SOURCE_DIR}/integration/test_replay.py" ${replay_with})
    cairn_test_properties(integration_replay integration 240)
    add_test(NAME integration_late
        COMMAND "${python}" -B "${CMAKE_CURRENT_SOURCE_DIR}/integration/test_late.py")
    cairn_test_properties(integration_late integration 60)
    add_test(NAME integration_results
        COMMAND "${python}" -B "${CMAKE_CURRENT_SOURCE_DIR}/integration/test_results.py")
    cairn_test_properties(integration_results integration 120)
    if(TARGET cairn-relay)
        # Sanitizers see the relay; three nodes with one would only be slow.
        set(relay_with cluster)
        if(CAIRN_SANITIZE)
            set(relay_with "")
        endif()
        add_test(NAME integration_relay
            COMMAND "${python}" -B "${CMAKE_CURRENT_SOURCE_DIR}/integration/test_relay.py" ${relay_with})
        cairn_test_properties(integration_relay integration 240)
    endif()
    add_test(NAME integration_description
        COMMAND "${python}" -B "${CMAKE_CURRENT_SOURCE_DIR}/integration/test_description.py")
    cairn_test_properties(integration_description integration 240)
    add_test(NAME integration_stored_data
        COMMAND "${python}" -B "${CMAKE_CURRENT_SOURCE_DIR}/integration/test_stored_data.py")
    cairn_test_properties(integration_stored_data integration 240)
    add_test(NAME integration_monitoring
        COMMAND "${python}" -B "${CMAKE_CURRENT_SOURCE_DIR}/integration/test_monitoring.py")
    cairn_test_properties(integration_monitoring integration 60)
    add_test(NAME unit_up COMMAND "${python}" -B "${CMAKE_CURRENT_SOURCE_DIR}/up/test_up.py")
    cairn_test_properties(unit_up unit 60)
    add_test(NAME unit_install
        COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/up/test_install" "${PROJECT_SOURCE_DIR}/dev")
    cairn_test_properties(unit_install unit 60)
    add_test(NAME unit_chaos_judge
        COMMAND "${python}" -B "${CMAKE_CURRENT_SOURCE_DIR}/chaos/test_judge.py")
    cairn_test_properties(unit_chaos_judge unit 120)
    add_test(NAME unit_chaos_judge_hand
        COMMAND "${python}" -B "${CMAKE_CURRENT_SOURCE_DIR}/chaos/test_judge_hand.py")
    cairn_test_properties(unit_chaos_judge_hand unit 120)
    add_test(NAME unit_chaos_organiser
        COMMAND "${python}" -B "${CMAKE_CURRENT_SOURCE_DIR}/chaos/test_organiser.py")
    cairn_test_properties(unit_chaos_organiser unit 60)
    add_test(NAME unit_chaos_scenario
        COMMAND "${python}" -B "${CMAKE_CURRENT_SOURCE_DIR}/chaos/test_scenario.py")
    cairn_test_properties(unit_chaos_scenario unit 60)
    add_test(NAME chaos_leftovers
        COMMAND "${python}" -B "${CMAKE_CURRENT_SOURCE_DIR}/chaos/test_disk.py")
    cairn_test_properties(chaos_leftovers chaos 60)
    add_test(NAME chaos_short
        COMMAND "${python}" -B "${PROJECT_SOURCE_DIR}/chaos/rig/cairn-chaos" run
            "${PROJECT_SOURCE_DIR}/chaos/scenarios/short" --seed 1 --bin "${PROJECT_BINARY_DIR}/bin"
            --out "${PROJECT_BINARY_DIR}/chaos")
    cairn_test_properties(chaos_short chaos 240)
endif()

# What ./dev bench runs, as short as it can be: it must measure everything, however slow. And a
# minute's soak. Sanitizers change what memory looks like.
if(python AND NOT CAIRN_SANITIZE)
    set(bench "${python}" -B "${CMAKE_CURRENT_SOURCE_DIR}/bench/bench.py")
    set(bench_bin --bin "${PROJECT_BINARY_DIR}/bin")
    add_test(NAME integration_bench
        COMMAND ${bench} smoke ${bench_bin} --out "${PROJECT_BINARY_DIR}/bench")
    cairn_test_properties(integration_bench integration 240)
    add_test(NAME integration_bench_cluster
        COMMAND ${bench} cluster-smoke ${bench_bin} --out "${PROJECT_BINARY_DIR}/bench_cluster")
    cairn_test_properties(integration_bench_cluster integration 240)
    add_test(NAME unit_bench_scale
        COMMAND "${python}" -B "${CMAKE_CURRENT_SOURCE_DIR}/bench/test_scale.py")
    cairn_test_properties(unit_bench_scale unit 60)
    add_test(NAME unit_bench_versus
        COMMAND "${python}" -B "${CMAKE_CURRENT_SOURCE_DIR}/bench/test_versus.py")
    cairn_test_properties(unit_bench_versus unit 60)
    add_test(NAME unit_bench_moves
        COMMAND "${python}" -B "${CMAKE_CURRENT_SOURCE_DIR}/bench/test_moves.py")
    cairn_test_properties(unit_bench_moves unit 60)
    add_test(NAME integration_bench_scale
        COMMAND ${bench} scale-smoke ${bench_bin} --out "${PROJECT_BINARY_DIR}/bench_scale")
    cairn_test_properties(integration_bench_scale integration 240)
    set_property(TEST integration_bench_scale PROPERTY
        SKIP_REGULAR_EXPRESSION "nodes cannot be held")
    add_test(NAME integration_soak
        COMMAND ${bench} soak 1 --players 5000 --growth-max 2 ${bench_bin}
            --out "${PROJECT_BINARY_DIR}/soak")
    cairn_test_properties(integration_soak integration 240)
    cairn_soak(integration_bench_cluster integration_bench_scale integration_soak)
endif()

# --- The package --------------------------------------------------------------------------------

# On bare machines of this release, whose tree is made once and kept for all presets; and what a plain
# clone comes to. ./dev test runs them with the release build, which is the one that is installed.
if(python AND NOT CAIRN_SANITIZE)
    set(package "${CMAKE_CURRENT_SOURCE_DIR}/package")
    set(machines "${PROJECT_SOURCE_DIR}/build/package")
    function(cairn_package_test name timeout_s)
        add_test(NAME package_${name} COMMAND ${ARGN})
        cairn_test_properties(package_${name} package ${timeout_s})
    endfunction()
    cairn_package_test(tree 300 "${package}/tree" "${machines}")
    cairn_package_test(made 120 "${PROJECT_SOURCE_DIR}/packaging/debian/build" "${PROJECT_BINARY_DIR}")
    set_tests_properties(package_tree package_made PROPERTIES FIXTURES_SETUP package)
    cairn_package_test(installed 240 "${python}" -B "${package}/test_package.py" "${machines}" "${PROJECT_BINARY_DIR}/package")
    set_tests_properties(package_installed PROPERTIES FIXTURES_REQUIRED package)
    cairn_package_test(clone 240 "${package}/test_clone" "${PROJECT_SOURCE_DIR}" "${PROJECT_BINARY_DIR}/clone")
endif()

# --- Style --------------------------------------------------------------------------------------

set(style "${CMAKE_CURRENT_SOURCE_DIR}/style")
function(cairn_style_test name)
    add_test(NAME style_${name} COMMAND ${ARGN})
    cairn_test_properties(style_${name} style 60)
endfunction()

cairn_style_test(layers "${style}/layers" "${PROJECT_SOURCE_DIR}")
cairn_style_test(paths "${style}/paths" "${PROJECT_SOURCE_DIR}")
if(python)
    cairn_style_test(pages "${python}" "${style}/pages" "${PROJECT_SOURCE_DIR}")
endif()
cairn_style_test(format "${style}/format" "${PROJECT_SOURCE_DIR}")
cairn_style_test(python "${style}/python" "${PROJECT_SOURCE_DIR}")
cairn_style_test(checks "${style}/test_checks" "${CMAKE_C_COMPILER}" "${CMAKE_NM}" "${CMAKE_AR}")
cairn_style_test(symbols "${style}/symbols" "${CMAKE_NM}" "$<TARGET_FILE:cairn_cluster>")
cairn_style_test(symbols_proto "${style}/symbols" "${CMAKE_NM}" "$<TARGET_FILE:cairn_proto>")
# clang-tidy takes minutes: the quick round leaves it out with -LE thorough.
add_test(NAME style_tidy COMMAND "${style}/tidy" "${PROJECT_SOURCE_DIR}" "${PROJECT_BINARY_DIR}")
cairn_test_properties(style_tidy "style;thorough" 2400)

# The pages for browsers.
find_program(tsc tsc NO_CACHE)
if(tsc)
    cairn_style_test(pages_types "${tsc}" -p "${CMAKE_CURRENT_SOURCE_DIR}/browser/types.json")
endif()
find_program(nodejs node NO_CACHE)
if(nodejs)
    cairn_style_test(pages_format "${nodejs}" "${CMAKE_CURRENT_SOURCE_DIR}/browser/format.js")
    add_test(NAME unit_play_rules COMMAND "${nodejs}" "${CMAKE_CURRENT_SOURCE_DIR}/browser/rules.js")
    cairn_test_properties(unit_play_rules unit 20)
    # What it tests is not compiled.
    if(NOT CAIRN_SANITIZE)
        add_test(NAME integration_browser COMMAND "${nodejs}" "${CMAKE_CURRENT_SOURCE_DIR}/browser/run.js")
        cairn_test_properties(integration_browser integration 240)
    endif()
    add_test(NAME unit_screen_rules COMMAND "${nodejs}" "${CMAKE_CURRENT_SOURCE_DIR}/browser/screen_rules.js")
    cairn_test_properties(unit_screen_rules unit 20)
endif()
if(python)
    cairn_style_test(vendor "${python}" -B "${style}/vendor" "${PROJECT_SOURCE_DIR}")
endif()

# The rig's types. It is named by its folder: the modules lie beside each other.
find_program(mypy mypy NO_CACHE)
if(mypy)
    add_test(NAME style_chaos_types
        COMMAND "${mypy}" --strict --explicit-package-bases --python-version 3.11
            --cache-dir=/dev/null "${PROJECT_SOURCE_DIR}/chaos/rig" "${PROJECT_SOURCE_DIR}/chaos/rig/cairn-chaos")
    cairn_test_properties(style_chaos_types "style;thorough" 240)
    set_property(TEST style_chaos_types APPEND PROPERTY
        ENVIRONMENT "MYPYPATH=${PROJECT_SOURCE_DIR}/chaos/rig")
endif()
