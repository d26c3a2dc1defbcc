cairn_sources(cairn_node
    auth.c
    auth_organiser.c
    body_reader.c
    file_cache.c
    held_responses.c
    hunt_queue.c
    join_budget.c
    json_actions.c
    json_correction.c
    json_fast.c
    json_members.c
    json_preview.c
    json_results.c
    metrics_cluster.c
    metrics_http.c
    metrics_hunts.c
    origins.c
    page_cache.c
    page_treasures.c
    params.c
    prepared_actions.c
    proof_gather.c
    proof_text.c
    proofs.c
    routes.c
    routes_actions.c
    routes_around.c
    routes_audit.c
    routes_awards.c
    routes_backup.c
    routes_bans.c
    routes_boards.c
    routes_cluster.c
    routes_common.c
    routes_corrections.c
    routes_cursor.c
    routes_description.c
    routes_events.c
    routes_file_reads.c
    routes_file_writes.c
    routes_forward.c
    routes_frozen.c
    routes_hunt_list.c
    routes_hunts.c
    routes_import.c
    routes_join.c
    routes_level.c
    routes_lists.c
    routes_metrics.c
    routes_names.c
    routes_nodes.c
    routes_organiser.c
    routes_pause.c
    routes_players.c
    routes_preview.c
    routes_proof.c
    routes_reading.c
    routes_reply.c
    routes_runs.c
    routes_settings.c
    routes_site.c
    routes_stream.c
    routes_tokens.c
    routes_usage.c
    routes_wire.c
    shares.c
    signer.c
    throttling.c
    usage.c)

# The API description and the web pages are embedded in the program.
set(embedded "${CMAKE_CURRENT_BINARY_DIR}")
add_custom_command(
    OUTPUT "${embedded}/description.c"
    COMMAND "${CMAKE_COMMAND}" -D "IN=${PROJECT_SOURCE_DIR}/node/routes/openapi.yaml"
            -D "OUT=${embedded}/description.c" -D HEADER=node/routes/description.h -D NAME=description
            -P "${PROJECT_SOURCE_DIR}/cmake/embed.cmake"
    DEPENDS "${PROJECT_SOURCE_DIR}/node/routes/openapi.yaml" "${PROJECT_SOURCE_DIR}/cmake/embed.cmake"
    VERBATIM)
add_library(cairn_description STATIC "${embedded}/description.c")
target_link_libraries(cairn_description PRIVATE cairn_flags)
set_target_properties(cairn_description PROPERTIES EXPORT_COMPILE_COMMANDS OFF)

file(GLOB_RECURSE site CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/node/pages/*")
add_custom_command(
    OUTPUT "${embedded}/site.c"
    COMMAND "${CMAKE_COMMAND}" -D "FOLDER=${PROJECT_SOURCE_DIR}/node/pages" -D "OUT=${embedded}/site.c"
            -P "${PROJECT_SOURCE_DIR}/cmake/embed_site.cmake"
    DEPENDS ${site} "${PROJECT_SOURCE_DIR}/cmake/embed_site.cmake"
    VERBATIM)
add_library(cairn_site STATIC "${embedded}/site.c")
target_link_libraries(cairn_site PRIVATE cairn_flags)
set_target_properties(cairn_site PROPERTIES EXPORT_COMPILE_COMMANDS OFF)
