# Injected bugs that the rig must find, and crash points.
option(CAIRN_PLANTED "Build a cairnd with injected bugs, for tests only" OFF)
cairn_library(cairn_planted SYSTEM
    LINKS cairn_node
    SOURCES points.c forget.c pardon.c wraps.c)
if(CAIRN_PLANTED)
    if(CMAKE_BUILD_TYPE STREQUAL "Release")
        message(FATAL_ERROR "CAIRN_PLANTED is never for a release: use the preset `planted`")
    endif()
    target_sources(cairnd PRIVATE "$<TARGET_OBJECTS:cairn_planted>")
    foreach(name
            store_append rocksdb_write group_persisted group_next_committed range_state_new
            range_restore_take range_state_apply requests_result requests_deliver snapshots_commit group_compact
            engine_close_epoch engine_settle engine_correct group_transfer purge_needs_snapshot)
        target_link_options(cairnd PRIVATE "LINKER:--wrap=${name}")
    endforeach()
endif()
