# The checker must judge by responses alone, so it may include and link nothing else of this project.
file(GLOB sources RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" CONFIGURE_DEPENDS checker/checker*)
foreach(source IN LISTS sources)
    file(STRINGS ${source} includes REGEX "#include (\"|<(cluster|proto|node|tests)/)")
    list(FILTER includes EXCLUDE REGEX "tests/sim/checker/")
    if(includes)
        message(FATAL_ERROR "${source} must not have ${includes}")
    endif()
endforeach()
list(FILTER sources INCLUDE REGEX "[.]c$")
cairn_library(cairn_checker SOURCES ${sources})
cairn_cmocka_test(sim checker/checker 60 cairn_checker)

# All sources of lib/ (the harnesses), model/ and world/, but for their own tests.
file(GLOB sources RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" CONFIGURE_DEPENDS lib/*.c model/*.c world/*.c)
list(FILTER sources EXCLUDE REGEX "/test_|/memory[.]c$")
cairn_library(cairn_sim SYSTEM LINKS cairn_checker cairn_engine_checks cairn_proto m
    SOURCES ${sources})
set_property(SOURCE world/availability.c APPEND PROPERTY COMPILE_DEFINITIONS
    AVAILABILITY_PATH="${PROJECT_SOURCE_DIR}/chaos/availability.tsv")

# An object rather than a member of the archive, since nothing refers to its constructor.
add_library(cairn_sim_memory OBJECT)
cairn_sources(cairn_sim_memory lib/memory.c)
target_link_libraries(cairn_sim_memory PRIVATE cairn_flags)
target_link_libraries(cairn_sim INTERFACE cairn_sim_memory $<TARGET_OBJECTS:cairn_sim_memory>)

cairn_program(cairn-sim LINKS cairn_sim cairn_option Threads::Threads SOURCES main.c)
set_target_properties(cairn-sim PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/bin")

cairn_test_program(sim_transcript transcript.c cairn_sim cairn_node)
cairn_test_program(sim_verdicts verdicts.c cairn_proto)

# cairn_sim_run(NAME ARGUMENTS...): one run of cairn-sim.
function(cairn_sim_run name)
    cairn_test(${name} sim 240 COMMAND cairn-sim ${ARGN} NEEDS cairn-sim)
endfunction()

cairn_sim_run(sim_first_seeds --seed 1 --seeds 20)
cairn_sim_run(sim_three_nodes --seed 1 --seeds 2 --nodes 3)
cairn_sim_run(sim_more_three_nodes --seed 3 --seeds 6 --nodes 3)
cairn_sim_run(sim_three_nodes_long --seed 9 --seeds 72 --nodes 3)
cairn_sim_run(sim_five_nodes --seed 1 --seeds 4 --nodes 5)
cairn_sim_run(sim_five_nodes_long --seed 5 --seeds 6 --nodes 5)
cairn_sim_run(sim_six_nodes --seed 1 --seeds 4 --nodes 6)
cairn_sim_run(sim_six_nodes_long --seed 5 --seeds 6 --nodes 6)
cairn_sim_run(sim_routes --seed 1 --seeds 4 --nodes 3 --routes)
cairn_sim_run(sim_questions --seed 1 --seeds 4 --nodes 5 --questions)
cairn_sim_run(sim_photos --seed 1 --seeds 3 --nodes 3 --photos)
cairn_sim_run(sim_timers --seed 1 --seeds 3 --nodes 3 --timers)
cairn_sim_run(sim_gifts --seed 1 --seeds 3 --nodes 5 --seconds 4 --gifts --outage splits)
cairn_sim_run(sim_broken_links --seed 1 --seeds 6 --nodes 5 --seconds 4 --outage links)
cairn_sim_run(sim_system_outage --seed 1 --seeds 6 --nodes 5 --seconds 4 --outage system)
cairn_sim_run(sim_noisy --seed 1 --nodes 3 --noisy)
cairn_sim_run(sim_two_releases --seed 1 --seeds 2 --nodes 3 --level 14)

# Seeds that once failed. Each line has the arguments of cairn-sim, then # and the bug that it showed. A seed
# whose world has timers or gifts needs --timers or --gifts.
file(STRINGS seeds.txt seeds REGEX "^--")
foreach(line IN LISTS seeds)
    string(REGEX REPLACE " *#.*" "" line "${line}")
    string(MAKE_C_IDENTIFIER "sim${line}" test)
    separate_arguments(line)
    cairn_sim_run(${test} --no-timers --no-gifts ${line})
endforeach()

# cairn_sim_tests(FOLDER NAMES... [LINKS libraries...]): each FOLDER/test_NAME.c runs in simulated time.
function(cairn_sim_tests folder)
    cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "LINKS")
    foreach(name IN LISTS arg_UNPARSED_ARGUMENTS)
        cairn_cmocka_test(sim ${folder}/${name} 300 cairn_sim ${arg_LINKS})
    endforeach()
endfunction()

cairn_sim_tests(cluster/members members)
cairn_sim_tests(cluster/hunt differential)
cairn_sim_tests(cluster/epochs settling)
cairn_sim_tests(cluster/raft group group_caps group_compact group_random group_receive)
cairn_sim_tests(cluster/ranges range_snapshot)
cairn_sim_tests(cluster/step batches caps cluster quiesce)
cairn_sim_tests(cluster/step regions stalls LINKS cairn_node)
cairn_sim_tests(cluster/step/requests effect_once forward holders hunt_shares join_control join_limit lost_range
    organiser_limits player_commands tokens)
cairn_sim_tests(cluster/step/reads queries queries_lists queries_moves queries_photos read_index restarted)
cairn_sim_tests(cluster/step/hunts backlog deleting exchange files following frozen large_hunt old_data organisers
    pausing rerun results rollout settle_faults settle_stories summary_deltas)
cairn_sim_tests(cluster/step/hunts capacity LINKS cairn_node)
cairn_sim_tests(cluster/step/nodes churn directories discovery grow leftovers level membership migration
    readiness rejoin restarts system_changes time_jump traffic detours)
cairn_sim_tests(cluster/step/replicas catch_up raise rebalance replace slow_disks unled worklists)
cairn_sim_tests(cluster/step/replicas zones LINKS cairn_node)
cairn_sim_tests(cluster/step/snapshots backup purge snapshot_send snapshots)
cairn_sim_tests(cluster/recovery recover recover_hunts recover_random recover_stale)
cairn_sim_tests(cluster/replay what_if)
cairn_sim_tests(world mutations rare_cases world)
cairn_sim_tests(lib generate)

cairn_sim_tests(planted planted)
cairn_sources(sim_planted planted/mistakes.c)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS planted/mistakes.c)
file(STRINGS planted/mistakes.c wrapped REGEX "^WRAP[(]")
list(TRANSFORM wrapped REPLACE "^[^,]*, ([a-z_]+),.*" "LINKER:--wrap=\\1")
target_link_options(sim_planted PRIVATE ${wrapped})

cairn_test(integration_file_worlds_long integration 900 COMMAND sim_files --long NEEDS sim_files)

# Only ./dev soak runs these under a sanitizer, and it runs all rounds.
if(NOT CAIRN_SANITIZE)
    cairn_fewer_rounds(differential CAIRN_DIFFERENTIAL_ACTIONS=250000)
    cairn_fewer_rounds(members CAIRN_SEEDS=60)
    cairn_fewer_rounds(planted CAIRN_PLANTED_ALL_WORLDS=0)
    cairn_fewer_rounds(what_if CAIRN_WHAT_IF_RARE=0)
    cairn_fewer_rounds(world CAIRN_SEEDS=3)
endif()
