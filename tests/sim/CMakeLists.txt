cairn_library(cairn_sim SYSTEM
    LINKS cairn_engine_checks cairn_proto m
    SOURCES
        availability.c
        delays.c
        disk.c
        disk_snapshot.c
        exchange.c
        generate.c
        generate_routes.c
        group_checker.c
        group_disk.c
        group_world.c
        history.c
        mail.c
        members_report.c
        members_world.c
        model.c
        model_board.c
        model_correct.c
        model_distance.c
        model_ended.c
        model_frozen.c
        model_judge.c
        model_lines.c
        model_paths.c
        model_pause.c
        model_player_commands.c
        model_route.c
        model_seq.c
        model_versions.c
        model_view.c
        model_wide.c
        range_play.c
        recover_disks.c
        rig.c
        worklists_check.c
        world.c
        world_backups.c
        world_calls.c
        world_caps.c
        world_check.c
        world_clients.c
        world_corrections.c
        world_directories.c
        world_events.c
        world_faults.c
        world_files.c
        world_final.c
        world_frozen.c
        world_greedy.c
        world_greedy_queues.c
        world_greedy_system.c
        world_greedy_tables.c
        world_hunt_commands.c
        world_hunts.c
        world_lasting.c
        world_levels.c
        world_lies.c
        world_links.c
        world_memory.c
        world_moves.c
        world_net.c
        world_node.c
        world_noisy.c
        world_noisy_honest.c
        world_once.c
        world_outages.c
        world_play.c
        world_player_commands.c
        world_probes.c
        world_probes_changes.c
        world_quotas.c
        world_regions.c
        world_runs.c
        world_rush.c
        world_snapshot.c
        world_stops.c
        world_system_reads.c
        world_thief.c
        world_versions.c
        world_what_if.c)
set_property(SOURCE availability.c APPEND PROPERTY COMPILE_DEFINITIONS
    AVAILABILITY_PATH="${PROJECT_SOURCE_DIR}/chaos/availability.tsv")

# An object rather than a member of the archive, since nothing refers to its constructor.
add_library(cairn_sim_memory OBJECT)
cairn_sources(cairn_sim_memory memory.c)
target_link_libraries(cairn_sim_memory PRIVATE cairn_flags)
target_link_libraries(cairn_sim INTERFACE cairn_sim_memory $<TARGET_OBJECTS:cairn_sim_memory>)

cairn_program(cairn-sim LINKS cairn_sim cairn_option Threads::Threads SOURCES main.c)
set_target_properties(cairn-sim PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/bin")

cairn_test_program(sim_transcript transcript.c cairn_sim cairn_node)

# cairn_sim_run(NAME ARGUMENTS...): one run of cairn-sim.
function(cairn_sim_run name)
    cairn_test(${name} sim 240 COMMAND cairn-sim ${ARGN} NEEDS cairn-sim)
endfunction()

cairn_sim_run(sim_first_seeds --seed 1 --seeds 20)
cairn_sim_run(sim_three_nodes --seed 1 --seeds 4 --nodes 3)
cairn_sim_run(sim_more_three_nodes --seed 5 --seeds 26 --nodes 3)
cairn_sim_run(sim_three_nodes_long --seed 31 --seeds 50 --nodes 3)
cairn_sim_run(sim_five_nodes --seed 1 --seeds 10 --nodes 5)
cairn_sim_run(sim_six_nodes --seed 1 --seeds 10 --nodes 6)
cairn_sim_run(sim_routes --seed 1 --seeds 10 --nodes 3 --routes)
cairn_sim_run(sim_noisy --seed 1 --nodes 3 --noisy)
cairn_sim_run(sim_noisy_level_11 --seed 1 --nodes 3 --noisy --level 11)
cairn_sim_run(sim_members_report --members 8 --seconds 5 --json)
cairn_sim_run(sim_exchange_report --exchange 100 --players 100000 --json)

# Seeds that once failed. Each line has the arguments of cairn-sim, then # and the bug that it showed.
file(STRINGS seeds.txt seeds REGEX "^--")
foreach(line IN LISTS seeds)
    string(REGEX REPLACE " *#.*" "" line "${line}")
    string(MAKE_C_IDENTIFIER "sim${line}" test)
    separate_arguments(line)
    cairn_sim_run(${test} ${line})
endforeach()

# cairn_sim_test(NAME LIBS...): test_NAME.c, which runs whole groups or nodes in simulated time.
function(cairn_sim_test name)
    cairn_cmocka_test(sim ${name} 300 cairn_sim ${ARGN})
endfunction()

cairn_sim_test(backlog)
cairn_sim_test(backup)
cairn_sim_test(purge)
cairn_sim_test(batches)
cairn_sim_test(capacity cairn_node)
cairn_sim_test(caps)
cairn_sim_test(catch_up)
cairn_sim_test(churn)
cairn_sim_test(time_jump)
cairn_sim_test(cluster)
cairn_sim_test(deleting)
cairn_sim_test(differential)
cairn_sim_test(directories)
cairn_sim_test(discovery)
cairn_sim_test(effect_once)
cairn_sim_test(exchange)
cairn_sim_test(files)
cairn_test(integration_file_worlds_long integration 900 COMMAND sim_files --long NEEDS sim_files)
cairn_sim_test(following)
cairn_sim_test(forward)
cairn_sim_test(organiser_limits)
cairn_sim_test(organisers)
cairn_sim_test(hunt_shares)
cairn_sim_test(rerun)
cairn_sim_test(frozen)
cairn_sim_test(generate)
cairn_sim_test(group)
cairn_sim_test(group_caps)
cairn_sim_test(group_compact)
cairn_sim_test(group_random)
cairn_sim_test(group_receive)
cairn_sim_test(grow)
cairn_sim_test(holders)
cairn_sim_test(join_control)
cairn_sim_test(join_limit)
cairn_sim_test(large_hunt)
cairn_sim_test(level)
cairn_sim_test(lost_range)
cairn_sim_test(members)
cairn_sim_test(membership)
cairn_sim_test(pausing)
cairn_sim_test(player_commands)
cairn_sim_test(queries)
cairn_sim_test(queries_lists)
cairn_sim_test(queries_moves)
cairn_sim_test(quiesce)
cairn_sim_test(range_snapshot)
cairn_sim_test(read_index)
cairn_sim_test(readiness)
cairn_sim_test(rebalance)
cairn_sim_test(recover)
cairn_sim_test(recover_hunts)
cairn_sim_test(recover_random)
cairn_sim_test(recover_stale)
cairn_sim_test(regions cairn_node)
cairn_sim_test(rejoin)
cairn_sim_test(replace)
cairn_sim_test(rollout)
cairn_sim_test(settle_faults)
cairn_sim_test(settle_stories)
cairn_sim_test(settling)
cairn_sim_test(snapshot_send)
cairn_sim_test(snapshots)
cairn_sim_test(stalls cairn_node)
cairn_sim_test(summary_deltas)
cairn_sim_test(system_changes)
cairn_sim_test(tokens)
cairn_sim_test(traffic)
cairn_sim_test(unled)
cairn_sim_test(what_if)
cairn_sim_test(worklists)
cairn_sim_test(world)
cairn_sim_test(zones)

# Only ./dev soak runs these under a sanitizer, and it runs all rounds.
if(NOT CAIRN_SANITIZE)
    cairn_fewer_rounds(differential CAIRN_DIFFERENTIAL_ACTIONS=250000)
    cairn_fewer_rounds(members CAIRN_SEEDS=60)
endif()

cairn_slow_tests(sim_world 40 sim_what_if 15 sim_more_three_nodes 10 sim_members 10 sim_differential 10)
