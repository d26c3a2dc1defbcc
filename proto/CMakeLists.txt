# Generated code is exempt from our warnings and from clang-tidy.
find_program(CAIRN_PROTOC_C protoc-c REQUIRED)
set(schema "${PROJECT_BINARY_DIR}/schema")
file(MAKE_DIRECTORY "${schema}/proto")
set(schema_sources)
foreach(name IN ITEMS cairn peer)
    set(made "${schema}/proto/${name}.pb-c.c" "${schema}/proto/${name}.pb-c.h")
    add_custom_command(
        OUTPUT ${made}
        COMMAND "${CAIRN_PROTOC_C}" "--c_out=${schema}" "--proto_path=${PROJECT_SOURCE_DIR}" proto/${name}.proto
        DEPENDS "${PROJECT_SOURCE_DIR}/proto/${name}.proto"
        VERBATIM)
    list(APPEND schema_sources ${made})
endforeach()
add_library(cairn_schema STATIC ${schema_sources})
target_include_directories(cairn_schema SYSTEM PUBLIC "${schema}")
target_link_libraries(cairn_schema PUBLIC PkgConfig::PROTOBUF_C PRIVATE cairn_flags)
target_compile_options(cairn_schema PRIVATE -w)
set_target_properties(cairn_schema PROPERTIES EXPORT_COMPILE_COMMANDS OFF)

cairn_library(cairn_proto
    LINKS cairn_cluster cairn_schema PkgConfig::LZ4 PkgConfig::SODIUM
    SOURCES
        actions.c
        actions_scan.c
        answer_code.c
        base64.c
        desk_token.c
        envelope.c
        frame_lz4.c
        gossip.c
        gossip_scan.c
        organiser_token.c
        peer_events.c
        peer_group.c
        peer_message.c
        peer_nodes.c
        peer_player_command.c
        peer_query.c
        peer_query_awards.c
        peer_query_fields.c
        peer_query_lists.c
        peer_query_neighbours.c
        peer_query_reply.c
        peer_query_usage.c
        peer_results.c
        peer_snapshot.c
        peer_summary.c
        peer_system.c
        photo_ticket.c
        player_token.c
        proof_check.c
        proof_line.c
        proof_list.c
        proof_note.c
        proof_read.c
        proof_tree.c
        request.c
        result_fields.c
        team_code.c
        typed_code.c
        wire.c)
