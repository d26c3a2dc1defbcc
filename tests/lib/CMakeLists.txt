cairn_library(cairn_test SYSTEM LINKS cairn_test_flags PkgConfig::CMOCKA SOURCES capture.c folder.c test.c)
cairn_library(cairn_engine_checks LINKS cairn_test_flags cairn_cluster
    SOURCES engine_checks.c range_fixture.c sample_records.c)
cairn_library(cairn_certificates SYSTEM LINKS cairn_test PkgConfig::OPENSSL SOURCES certificates.c)
cairn_library(cairn_fake_node SYSTEM LINKS cairn_test cairn_node SOURCES fake_node.c fake_node_tool.c)
cairn_library(cairn_fsync_fault SYSTEM LINKS cairn_test_flags SOURCES fsync_fault.c)
cairn_library(cairn_scratch SYSTEM LINKS cairn_test cairn_node SOURCES scratch.c)

# Nodes as child processes, and players whose results are known in advance.
cairn_library(cairn_process SYSTEM
    LINKS cairn_cluster cairn_test PkgConfig::JANSSON
    SOURCES
        process.c
        process_aged.c
        process_cluster.c
        process_compare.c
        process_fleet.c
        process_gold.c
        process_http.c
        process_load.c
        process_network.c
        process_players.c
        process_single.c
        process_state.c
        process_trio.c)

# cairn_in_memory(TESTS...): their temporary folders are on a tmpfs, where an fsync takes no CPU. This is not for tests
# of durability, or of what is in flight during a write. Tests named *_long stay on the disk, and so do all unless
# /dev/shm allows programs and has room for the nodes' disk reserve, which it does not in most containers.
execute_process(COMMAND findmnt --noheadings --first-only --direction backward --bytes --output SIZE,OPTIONS /dev/shm
    OUTPUT_VARIABLE shm ERROR_QUIET)
if(shm MATCHES "([0-9]+) +rw" AND CMAKE_MATCH_1 GREATER 4000000000 AND NOT shm MATCHES "noexec")
    set_property(GLOBAL PROPERTY cairn_memory_folder /dev/shm)
endif()
function(cairn_in_memory)
    get_property(folder GLOBAL PROPERTY cairn_memory_folder)
    list(FILTER ARGN EXCLUDE REGEX "_long$")
    if(folder AND ARGN)
        set_property(TEST ${ARGN} APPEND PROPERTY ENVIRONMENT TMPDIR=${folder})
    endif()
endfunction()
