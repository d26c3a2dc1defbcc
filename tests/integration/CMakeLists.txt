# Real processes and sockets. Programs are found in $CAIRN_BIN.
set(node_programs cairnd cairnctl cairn-load)
set(all_programs ${node_programs} cairn-follow cairn-bench cairn-attack cairn-replay)
if(TARGET cairn-relay)
    list(APPEND all_programs cairn-relay)
endif()

# cairn_integration_test(NAME LIBS...): test_NAME.c.
function(cairn_integration_test name)
    cairn_cmocka_test(integration ${name} 240 ${ARGN})
    add_dependencies(integration_${name} ${node_programs})
    if(cairn_process IN_LIST ARGN)
        set_property(TEST integration_${name} APPEND PROPERTY LABELS seeded)
    endif()
endfunction()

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
cairn_integration_test(cluster_rpc cairn_process)
cairn_integration_test(cluster_stale cairn_process)
cairn_integration_test(cluster_status cairn_process)
cairn_integration_test(cluster_used cairn_process)
cairn_integration_test(directories cairn_process cairn_scratch)
cairn_integration_test(disk_errors cairn_process cairn_scratch)
cairn_integration_test(disk_full cairn_process m)
cairn_integration_test(engine_bench PkgConfig::JANSSON)
cairn_integration_test(help cairn_ctl)
cairn_integration_test(kill cairn_process)
cairn_integration_test(limits cairn_process cairn_bad)
cairn_integration_test(metrics cairn_process m)
cairn_integration_test(node cairn_process cairn_scratch)
cairn_integration_test(operating cairn_process)
cairn_integration_test(overload cairn_process)
cairn_integration_test(peers cairn_node)
cairn_integration_test(peers_messages cairn_node)
cairn_integration_test(peers_names cairn_node)
cairn_integration_test(power cairn_process)
cairn_integration_test(promtool cairn_process)
cairn_integration_test(record cairn_process m)
cairn_integration_test(recover cairn_process)
cairn_integration_test(recover_stale cairn_process)
cairn_integration_test(snapshot_damage cairn_process)
cairn_integration_test(snapshot_kill cairn_process cairn_node Threads::Threads)
cairn_integration_test(stop cairn_process)
cairn_integration_test(store_flip cairn_scratch)
cairn_integration_test(store_space cairn_scratch)
cairn_integration_test(stored_records cairn_process cairn_replay)
cairn_integration_test(tls cairn_process cairn_certificates cairn_node)
cairn_integration_test(tool_limits cairn_node)
cairn_integration_test(tools_ctl cairn_fake_node)
cairn_integration_test(tools_load cairn_fake_node)
cairn_integration_test(transport cairn_node)

foreach(name IN ITEMS bad_clients engine_bench tls tool_limits tools_ctl tools_load)
    add_dependencies(integration_${name} ${all_programs})
endforeach()

cairn_bounds_latency(integration_cluster_kill integration_cluster_pause integration_overload integration_snapshot_kill)

cairn_fewer_rounds(cluster_kill CAIRN_KILLS=8)
cairn_fewer_rounds(kill CAIRN_KILLS=25)
cairn_fewer_rounds(power CAIRN_CUTS=6)
if(CAIRN_SANITIZE STREQUAL "thread")
    set_property(TEST integration_snapshot_kill APPEND PROPERTY ENVIRONMENT CAIRN_KILLS=2)
    cairn_test(integration_snapshot_kill_long integration 240
        COMMAND integration_snapshot_kill NEEDS integration_snapshot_kill)
    set_property(TEST integration_snapshot_kill_long APPEND PROPERTY LABELS threads)
    cairn_bounds_latency(integration_snapshot_kill_long)
endif()

# It opens the store a hundred thousand times: a minute on a quiet machine, many on a busy one.
set_tests_properties(integration_store_flip PROPERTIES TIMEOUT 2400)

cairn_python_test(integration_contract integration 240 integration/test_contract.py NEEDS ${node_programs})
cairn_python_test(integration_generated_code integration 240 integration/test_generated_code.py)
foreach(name IN ITEMS against backup backup_command capacity clients codes description events_live import
                      isolated_leader late monitoring organiser pass_on permissions player_pages poll proof public_hunt
                      results roles save_commands scale settings stored_data tables teams typed_text usage what_if zones)
    cairn_python_test(integration_${name} integration 240 integration/test_${name}.py NEEDS ${all_programs})
endforeach()

cairn_python_test(integration_backup_command_long integration 240 integration/test_backup_command.py --long
    NEEDS cairnctl)
cairn_python_test(integration_stored_data_long integration 240 integration/test_stored_data.py --long NEEDS cairnd)
foreach(name IN ITEMS access team_codes)
    cairn_python_test(integration_${name} integration 240 integration/test_${name}.py NEEDS cairnd)
endforeach()
cairn_python_test(integration_desk integration 240 integration/test_desk.py NEEDS cairnd cairnctl)
cairn_python_test(integration_decisions integration 240 integration/test_decisions.py
    NEEDS cairnd cairnctl cairn-replay)
cairn_python_test(integration_timers integration 240 integration/test_timers.py NEEDS cairnd cairnctl cairn-replay)
cairn_python_test(integration_timer_commands integration 240 integration/test_timer_commands.py NEEDS cairnd cairnctl)
cairn_python_test(integration_photo_store integration 240 integration/test_photo_store.py
    $<TARGET_FILE:unit_photo_store> NEEDS cairnd cairnctl unit_photo_store)
cairn_python_test(integration_rerun integration 240 integration/test_rerun.py NEEDS ${all_programs})
cairn_python_test(integration_replay_routes integration 240 integration/test_replay_routes.py NEEDS ${all_programs})
cairn_python_test(integration_replay_questions integration 240 integration/test_replay_questions.py
    NEEDS ${all_programs})
cairn_python_test(integration_replay_timers integration 240 integration/test_replay_timers.py
    NEEDS cairnd cairnctl cairn-replay)
cairn_python_test(integration_editions integration 240 integration/test_editions.py NEEDS cairnd cairnctl cairn-replay)
cairn_python_test(integration_write_budget integration 240 integration/test_write_budget.py NEEDS cairnd cairn-load)
cairn_python_test(integration_busy_event integration 240 integration/test_busy_event.py NEEDS cairnd)
cairn_python_test(integration_rescue_commands integration 240 integration/test_rescue_commands.py
    NEEDS cairnd cairnctl)
cairn_python_test(integration_runbooks integration 240 integration/test_runbooks.py NEEDS cairnd cairnctl)
cairn_python_test(integration_manual_hunt integration 240 integration/test_manual_hunt.py NEEDS cairnd cairnctl)
cairn_python_test(integration_photo_backup integration 240 integration/test_photo_backup.py NEEDS cairnd cairnctl)
if(TARGET cairn-relay)
    cairn_python_test(integration_manual_operations integration 240 integration/test_manual_operations.py
        NEEDS cairnd cairnctl cairn-replay cairn-relay)
endif()
cairn_python_test(integration_kinds integration 240 integration/test_kinds.py NEEDS cairnd cairnctl)
cairn_python_test(integration_environment integration 240 integration/test_environment.py NEEDS cairnd cairnctl)
cairn_python_test(integration_tokens integration 240 integration/test_tokens.py NEEDS cairnd cairnctl)
cairn_python_test(integration_stalled_log integration 240 integration/test_stalled_log.py NEEDS cairnd)
cairn_python_test(integration_game integration 240 integration/test_game.py NEEDS cairnd cairnctl)
cairn_python_test(integration_resends integration 240 integration/test_resends.py NEEDS cairnd)
cairn_python_test(integration_rescue integration 240 integration/test_rescue.py NEEDS cairnd)
cairn_python_test(integration_event_end integration 240 integration/test_event_end.py NEEDS cairnd)
cairn_python_test(integration_photo_routes integration 240 integration/test_photo_routes.py NEEDS cairnd cairnctl)
cairn_python_test(integration_files integration 240 integration/test_files.py NEEDS cairnd cairnctl)
cairn_python_test(integration_saved_hunts integration 240 integration/test_saved_hunts.py NEEDS cairnd)
cairn_python_test(integration_import_route integration 240 integration/test_import_route.py NEEDS cairnd cairnctl)
cairn_python_test(integration_leader_change integration 240 integration/test_leader_change.py NEEDS cairnd)
cairn_python_test(integration_outage_restarts integration 240 integration/test_outage_restarts.py NEEDS cairnd cairnctl)
cairn_python_test(integration_rolling_changes integration 240 integration/test_rolling_changes.py NEEDS cairnd)
cairn_python_test(integration_restarted_reads integration 240 integration/test_restarted_reads.py NEEDS cairnd)
cairn_python_test(integration_system_group integration 240 integration/test_system_group.py NEEDS cairnd cairnctl)
cairn_python_test(integration_leftovers integration 240 integration/test_leftovers.py NEEDS cairnd)
cairn_python_test(integration_health integration 240 integration/test_health.py NEEDS cairnd cairnctl cairn-load)
cairn_python_test(integration_reload integration 240 integration/test_reload.py NEEDS cairnd)
cairn_python_test(integration_reload_long integration 240 integration/test_reload.py --long NEEDS cairnd)
set_property(TEST integration_reload_long APPEND PROPERTY ENVIRONMENT CAIRN_HTTP_THREADS=3)
set_property(TEST integration_reload_long APPEND PROPERTY LABELS threads)

# Preloaded libraries and a memory limit do not go with a sanitizer.
if(NOT CAIRN_SANITIZE)
    add_library(kernel_clock MODULE EXCLUDE_FROM_ALL)
    cairn_sources(kernel_clock kernel_clock.c)
    target_link_libraries(kernel_clock PRIVATE cairn_test_flags)
    target_compile_definitions(kernel_clock PRIVATE ${CAIRN_SYSTEM_DEFINITIONS})
    cairn_python_test(integration_single_node integration 240 integration/test_single_node.py NEEDS cairnd cairnctl)
    cairn_python_test(integration_year_off integration 240 integration/test_year_off.py $<TARGET_FILE:kernel_clock>
        NEEDS cairnd kernel_clock)
    cairn_python_test(integration_year_off_long integration 240 integration/test_year_off.py
        $<TARGET_FILE:kernel_clock> --long NEEDS cairnd kernel_clock)
    cairn_python_test(integration_scale_scheme integration 240 integration/test_scale_scheme.py NEEDS cairnd cairnctl)
    cairn_python_test(integration_many_hunts integration 400 integration/test_many_hunts.py NEEDS cairnd)
    cairn_python_test(integration_many_hunts_long integration 900 integration/test_many_hunts.py --long NEEDS cairnd)
    cairn_python_test(integration_memory_limit integration 240 integration/test_memory_limit.py NEEDS cairnd cairnctl)
    cairn_python_test(integration_photo_collector integration 400 integration/test_photo_collector.py
        NEEDS cairnd cairnctl)
    cairn_python_test(integration_photo_collector_long integration 1600 integration/test_photo_collector.py --long
        NEEDS cairnd)
else()
    cairn_python_test(integration_photo_collector integration 240 integration/test_photo_collector.py --only unshared
        NEEDS cairnd cairnctl)
    cairn_listed(kernel_clock.c)
endif()

cairn_python_test(integration_purge integration 400 integration/test_purge.py NEEDS ${all_programs})
if(NOT CAIRN_SANITIZE)
    cairn_python_test(integration_purge_long integration 600 integration/test_purge.py --long NEEDS ${all_programs})
endif()

# They measure memory and open thousands of connections, which a sanitizer would distort. ThreadSanitizer runs the
# short form without the memory checks.
if(NOT CAIRN_SANITIZE)
    foreach(options IN ITEMS "" "--tls" "--long" "--tls;--long")
        string(REGEX REPLACE ";?--" "_" suffix "${options}")
        cairn_python_test(integration_shedding${suffix} integration 400 integration/test_shedding.py ${options}
            NEEDS ${node_programs} cairn-follow)
        cairn_python_test(integration_shedding${suffix}_threads integration 400 integration/test_shedding.py ${options}
            NEEDS ${node_programs} cairn-follow)
        set_property(TEST integration_shedding${suffix}_threads APPEND PROPERTY ENVIRONMENT CAIRN_HTTP_THREADS=3)
    endforeach()
    set_tests_properties(integration_shedding_long integration_shedding_tls_long integration_shedding_long_threads
        integration_shedding_tls_long_threads PROPERTIES RUN_SERIAL ON)
elseif(CAIRN_SANITIZE STREQUAL "thread")
    foreach(name IN ITEMS integration_shedding integration_shedding_threads)
        cairn_python_test(${name} integration 400 integration/test_shedding.py NEEDS ${node_programs} cairn-follow)
        set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT CAIRN_SANITIZED=1)
        set_property(TEST ${name} APPEND PROPERTY LABELS threads)
    endforeach()
    set_property(TEST integration_shedding_threads APPEND PROPERTY ENVIRONMENT CAIRN_HTTP_THREADS=3)
endif()

# A sanitizer checks the tool; a whole cluster under one would only be slow.
if(NOT CAIRN_SANITIZE)
    set(with_cluster cluster)
endif()
cairn_python_test(integration_replay integration 240 integration/test_replay.py ${with_cluster} NEEDS ${all_programs})
if(TARGET cairn-relay)
    cairn_python_test(integration_relay integration 240 integration/test_relay.py ${with_cluster} NEEDS ${all_programs})
    cairn_python_test(integration_relay_erasure integration 240 integration/test_relay_erasure.py ${with_cluster}
        NEEDS cairnd cairn-relay)
    if(NOT CAIRN_SANITIZE)
        cairn_python_test(integration_proxy_long integration 900 integration/test_proxy.py
            NEEDS ${all_programs} cairn-follow)
        set_tests_properties(integration_proxy_long PROPERTIES RUN_SERIAL ON)
    endif()
    cairn_python_test(integration_relay_new_run integration 240 integration/test_relay_new_run.py NEEDS ${all_programs})
    cairn_python_test(integration_relay_settings integration 240 integration/test_relay_settings.py NEEDS cairn-relay)
    cairn_python_test(integration_relay_trust integration 240 integration/test_relay_trust.py NEEDS cairn-relay)
    cairn_python_test(integration_relay_sinks integration 240 integration/test_relay_sinks.py NEEDS cairn-relay)
    cairn_python_test(integration_relay_sinks_long integration 240 integration/test_relay_sinks.py --long
        NEEDS cairn-relay)
    cairn_python_test(integration_relay_network_long integration 240 integration/test_relay_network.py
        NEEDS cairnd cairn-relay)
endif()

# The tests of the HTTP interface again, as NAME_threads, with three HTTP worker threads in each node.
set(with_threads)
foreach(name IN ITEMS bad_clients bad_input cluster_rpc limits overload stop tls)
    cairn_test(integration_${name}_threads integration 240 COMMAND integration_${name} NEEDS integration_${name})
    list(APPEND with_threads ${name})
endforeach()
foreach(name IN ITEMS contract events_live proof public_hunt)
    cairn_python_test(integration_${name}_threads integration 240 integration/test_${name}.py NEEDS ${all_programs})
    list(APPEND with_threads ${name})
endforeach()
foreach(name IN LISTS with_threads)
    set_property(TEST integration_${name}_threads APPEND PROPERTY ENVIRONMENT CAIRN_HTTP_THREADS=3)
    set_property(TEST integration_${name} integration_${name}_threads APPEND PROPERTY LABELS threads)
endforeach()

cairn_bounds_latency(integration_overload_threads)

# Other tests in which threads and nodes interact, for ThreadSanitizer.
foreach(name IN ITEMS recover cluster_behind cluster_hunts cluster_kill cluster_parted cluster_pause cluster_peers
                      cluster_return disk_errors kill node peers peers_messages peers_names snapshot_kill transport
                      stalled_log tokens)
    set_property(TEST integration_${name} APPEND PROPERTY LABELS threads)
endforeach()

if(CAIRN_SANITIZE)
    cairn_listed(test_cluster_large.c test_upgrade.c test_upgrade_five.c)
else()
    # Two dozen nodes need the whole machine.
    cairn_integration_test(cluster_large cairn_process)
    set_tests_properties(integration_cluster_large PROPERTIES RUN_SERIAL ON)

    # Earlier releases are built from this repository's history, and upgraded.
    set(earlier "${PROJECT_BINARY_DIR}/earlier")
    if(TARGET cairn-relay)
        set(tools cairnctl cairn-relay)
    endif()

    # cairn_earlier_release(NAME COMMIT [TOOLS...]): a fixture that builds its cairnd and those tools.
    function(cairn_earlier_release name commit)
        cairn_test(integration_${name} integration 600
            COMMAND "${PROJECT_SOURCE_DIR}/tests/earlier/build" "${PROJECT_SOURCE_DIR}" ${commit} "${earlier}/${commit}"
                cairnd ${ARGN})
        set_tests_properties(integration_${name} PROPERTIES FIXTURES_SETUP ${name})
    endfunction()
    cairn_earlier_release(first_release f6ad2cb)
    cairn_earlier_release(level_5_release bb513f9 ${tools})
    cairn_earlier_release(level_11_release 065bc301 ${tools})
    cairn_earlier_release(level_12_release e120b04f ${tools})
    cairn_earlier_release(latest_release a16455e0 ${tools})
    set(level_5 "${earlier}/bb513f9")
    set(level_11 "${earlier}/065bc301")
    set(level_12 "${earlier}/e120b04f")
    set(latest "${earlier}/a16455e0")

    # cairn_earlier_tools(NAME FOLDER LEVEL [SUFFIX]): a release's tools and clients, at the newest level and at LEVEL,
    # if any.
    function(cairn_earlier_tools name folder level)
        foreach(tool IN ITEMS cairnctl clients)
            foreach(at IN LISTS level ITEMS newest)
                set(test integration_upgrade_${tool}_${name}_at_${at}${ARGN})
                cairn_python_test(${test} integration 400 integration/test_upgrade_${tool}.py "${folder}" ${at}
                    NEEDS ${all_programs})
                set_tests_properties(${test} PROPERTIES FIXTURES_REQUIRED ${name}_release)
            endforeach()
        endforeach()
    endfunction()
    if(TARGET cairn-relay)
        cairn_earlier_tools(level_5 "${level_5}" "" _long)
        cairn_earlier_tools(level_11 "${level_11}" 11 _long)
        cairn_earlier_tools(level_12 "${level_12}" 12 _long)
        cairn_earlier_tools(latest "${latest}" 13)
        cairn_python_test(integration_relay_upgrade integration 240 integration/test_relay_erasure.py
            upgrade "${level_5}/bin/cairn-relay" NEEDS cairnd cairn-relay)
        set_tests_properties(integration_relay_upgrade PROPERTIES FIXTURES_REQUIRED level_5_release)
    endif()

    set(browser "${nodejs}" "${PROJECT_SOURCE_DIR}/tests/browser/run.js")
    cairn_test(integration_upgrade_page integration 300
        COMMAND ${browser} "--earlier=${latest}/bin/cairnd" rolling_upgrade upgrade_play saved_hunts
        NEEDS cairnd cairnctl)
    set_tests_properties(integration_upgrade_page PROPERTIES FIXTURES_REQUIRED latest_release)
    cairn_test(integration_upgrade_page_long integration 300
        COMMAND ${browser} "--earlier=${level_5}/bin/cairnd" upgrade NEEDS cairnd cairnctl)
    set_tests_properties(integration_upgrade_page_long PROPERTIES FIXTURES_REQUIRED level_5_release)
    cairn_test(integration_upgrade_tabs_long integration 300
        COMMAND ${browser} "--earlier=${level_11}/bin/cairnd" upgrade_answers upgrade_tabs
        NEEDS cairnd cairnctl cairn-replay)
    set_tests_properties(integration_upgrade_tabs_long PROPERTIES FIXTURES_REQUIRED level_11_release)

    cairn_python_test(integration_upgrade_boards integration 240 integration/test_upgrade_boards.py
        "${latest}/bin/cairnd" NEEDS cairnd)
    cairn_python_test(integration_upgrade_boards_long integration 240 integration/test_upgrade_boards.py
        "${latest}/bin/cairnd" 5 NEEDS cairnd)
    cairn_python_test(integration_upgrade_results integration 240 integration/test_upgrade_results.py
        "${latest}/bin/cairnd" NEEDS cairnd cairnctl cairn-replay)
    cairn_python_test(integration_upgrade_resends integration 240 integration/test_resends.py
        "${latest}/bin/cairnd" NEEDS cairnd)
    set_tests_properties(integration_upgrade_resends PROPERTIES FIXTURES_REQUIRED latest_release)
    set(importers unit_import unit_import_maps unit_import_notations unit_import_quiz unit_import_tables
        unit_import_workbooks)
    list(TRANSFORM importers REPLACE ".+" "$<TARGET_FILE:\\0>" OUTPUT_VARIABLE importer_files)
    cairn_python_test(integration_upgrade_imports integration 240 integration/test_upgrade_imports.py
        "${latest}/bin/cairnctl" ${importer_files} NEEDS cairnctl ${importers})
    set_tests_properties(integration_upgrade_imports PROPERTIES FIXTURES_REQUIRED latest_release)
    cairn_python_test(integration_files_upgrade integration 240 integration/test_files.py
        "${latest}/bin/cairnd" NEEDS cairnd cairnctl cairn-replay)
    cairn_python_test(integration_files_upgrade_long integration 900 integration/test_files.py
        "${latest}/bin/cairnd" --long NEEDS cairnd cairnctl cairn-replay)
    set_tests_properties(integration_upgrade_boards integration_upgrade_results integration_files_upgrade
        integration_upgrade_boards_long integration_files_upgrade_long PROPERTIES FIXTURES_REQUIRED latest_release)
    cairn_python_test(chaos_target_long chaos 600 chaos/test_target_long.py "${level_11}/bin/cairnd"
        NEEDS cairnd cairn-load)
    set_tests_properties(chaos_target_long PROPERTIES FIXTURES_REQUIRED level_11_release)
    cairn_python_test(integration_saved_hunts_upgrade integration 240 integration/test_saved_hunts.py
        "${latest}/bin/cairnd" NEEDS cairnd)
    set_tests_properties(integration_saved_hunts_upgrade PROPERTIES FIXTURES_REQUIRED latest_release)
    cairn_python_test(integration_poll_upgrade integration 240 integration/test_poll.py
        "${latest}/bin/cairnd" NEEDS cairnd)
    set_tests_properties(integration_poll_upgrade PROPERTIES FIXTURES_REQUIRED latest_release)
    cairn_python_test(integration_upgrade_decisions integration 240 integration/test_decisions.py
        "${latest}/bin/cairnd" NEEDS cairnd)
    set_tests_properties(integration_upgrade_decisions PROPERTIES FIXTURES_REQUIRED latest_release)
    cairn_python_test(integration_upgrade_desk integration 240 integration/test_upgrade_desk.py
        "${latest}/bin/cairnd" NEEDS cairnd)
    set_tests_properties(integration_upgrade_desk PROPERTIES FIXTURES_REQUIRED latest_release)
    cairn_python_test(integration_upgrade_prizes integration 240 integration/test_pass_on.py
        "${latest}/bin" --only during_an_upgrade NEEDS cairnd cairnctl)
    set_tests_properties(integration_upgrade_prizes PROPERTIES FIXTURES_REQUIRED latest_release)
    cairn_python_test(integration_upgrade_timers integration 240 integration/test_upgrade_timers.py
        "${latest}/bin/cairnd" NEEDS cairnd cairnctl)
    set_tests_properties(integration_upgrade_timers PROPERTIES FIXTURES_REQUIRED latest_release)
    cairn_python_test(integration_image integration 120 package/test_image.py "${latest}/bin/cairnd" NEEDS cairnd cairnctl)
    set_tests_properties(integration_image PROPERTIES FIXTURES_REQUIRED latest_release)

    # The oldest release whose nodes work beside this build's: its pages, its image's volume, and the rise to level 13.
    set(oldest_peer "${level_12}/bin/cairnd")
    cairn_test(integration_level_12_page integration 300
        COMMAND ${browser} "--earlier=${oldest_peer}" rolling_upgrade upgrade_rally photo_phone NEEDS cairnd cairnctl)
    foreach(name IN ITEMS upgrade_boards upgrade_results files poll)
        cairn_python_test(integration_level_12_${name} integration 240 integration/test_${name}.py "${oldest_peer}"
            NEEDS cairnd cairnctl cairn-replay)
        set_tests_properties(integration_level_12_${name} PROPERTIES FIXTURES_REQUIRED level_12_release)
    endforeach()
    cairn_python_test(integration_level_12_image integration 120 package/test_image.py "${oldest_peer}"
        --only a_volume_of_the_previous_image NEEDS cairnd cairnctl)
    cairn_python_test(chaos_level_12_long chaos 600 chaos/test_short.py
        "${PROJECT_SOURCE_DIR}/chaos/scenarios/upgrade-under-faults" --earlier "${oldest_peer}"
        --bin "${PROJECT_BINARY_DIR}/bin" --out "${PROJECT_BINARY_DIR}/chaos-level-12" NEEDS programs)
    set_tests_properties(integration_level_12_page integration_level_12_image chaos_level_12_long
        PROPERTIES FIXTURES_REQUIRED level_12_release)

    cairn_python_test(integration_upgrade_outdated_long integration 240 integration/test_upgrade_outdated.py
        "${earlier}/f6ad2cb/bin/cairnd" "${level_5}/bin/cairnd" "${level_11}/bin/cairnd" NEEDS cairnd)
    set_tests_properties(integration_upgrade_outdated_long PROPERTIES
        FIXTURES_REQUIRED "first_release;level_5_release;level_11_release")

    cairn_integration_test(upgrade cairn_process)
    cairn_integration_test(upgrade_five cairn_process)
    set_tests_properties(integration_upgrade PROPERTIES FIXTURES_REQUIRED "first_release;latest_release")
    set_tests_properties(integration_upgrade_five PROPERTIES FIXTURES_REQUIRED latest_release)
    cairn_test(integration_upgrade_five_long integration 900
        COMMAND integration_upgrade_five --long NEEDS integration_upgrade_five)
    set_tests_properties(integration_upgrade_five_long PROPERTIES
        FIXTURES_REQUIRED "first_release;level_5_release;level_11_release;level_12_release;latest_release")
    set_property(TEST integration_upgrade integration_upgrade_five integration_upgrade_five_long APPEND PROPERTY ENVIRONMENT
        "CAIRN_FIRST_RELEASE=${earlier}/f6ad2cb/bin/cairnd" "CAIRN_LEVEL_5_RELEASE=${level_5}/bin/cairnd"
        "CAIRN_LEVEL_11_RELEASE=${level_11}/bin/cairnd" "CAIRN_LEVEL_12_RELEASE=${oldest_peer}"
        "CAIRN_LATEST_RELEASE=${latest}/bin/cairnd")
endif()
