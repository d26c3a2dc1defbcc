# A cairnd with crash points, and with injected bugs that the rig must find. It is built from the sources of the real
# one, without LTO, which would bypass the wrappers. It is never installed.
cairn_program(cairnd-planted LINKS cairn_node cairn_option SOURCES points.c forget.c pardon.c wraps.c)
target_sources(cairnd-planted PRIVATE "$<TARGET_PROPERTY:cairnd,SOURCES>")
set_target_properties(cairnd-planted PROPERTIES
    OUTPUT_NAME cairnd RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/planted" EXCLUDE_FROM_ALL ON)
foreach(name
        store_append rocksdb_write group_persisted group_next_committed range_state_new
        range_restore_finish range_state_begin_apply requests_result requests_deliver snapshots_commit
        group_compact engine_close_epoch engine_settle engine_correct group_transfer purge_need
        query_list_read photo_past_claiming)
    target_link_options(cairnd-planted PRIVATE "LINKER:--wrap=${name}")
endforeach()

# tests/chaos links this into the unit test of the collector.
cairn_listed(stale_page.c)
