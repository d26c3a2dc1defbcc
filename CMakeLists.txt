cmake_minimum_required(VERSION 3.25)
project(cairn VERSION 0.1.0 LANGUAGES C)

set(CMAKE_C_STANDARD 17)
set(CMAKE_C_STANDARD_REQUIRED ON)
set(CMAKE_C_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/bin")

set(CAIRN_SANITIZE "" CACHE STRING "What -fsanitize= is given; empty for none")

include(CheckPIESupported)
check_pie_supported(LANGUAGES C)
enable_testing()

find_program(CAIRN_CCACHE ccache)
if(CAIRN_CCACHE AND NOT CMAKE_C_COMPILER_LAUNCHER)
    set(CMAKE_C_COMPILER_LAUNCHER "${CAIRN_CCACHE}")
endif()

# --- Dependencies ------------------------------------------------------------------------------

find_package(PkgConfig REQUIRED)
find_package(Threads REQUIRED)

# Older libraft commits entries of old terms by counting and ties commits to the leader's own last
# write: acknowledged claims would be lost.
pkg_check_modules(RAFT QUIET IMPORTED_TARGET raft>=0.22.1)
if(NOT RAFT_FOUND)
    pkg_check_modules(RAFT_OTHER QUIET raft)
    if(RAFT_OTHER_FOUND)
        set(found "version ${RAFT_OTHER_VERSION} is installed")
    else()
        set(found "none is installed")
    endif()
    message(FATAL_ERROR "Cairn needs libraft 0.22.1 or newer; ${found}.\n"
                        "On Debian 12 it is in bookworm-backports: ./dev install fetches it.")
endif()
# Its archive, where there is one: machines that only run Cairn have no backports, and so no libraft.
find_library(CAIRN_RAFT_ARCHIVE libraft.a HINTS "${RAFT_LIBDIR}")
if(CAIRN_RAFT_ARCHIVE)
    add_library(raft STATIC IMPORTED)
    set_target_properties(raft PROPERTIES
        IMPORTED_LOCATION "${CAIRN_RAFT_ARCHIVE}"
        INTERFACE_INCLUDE_DIRECTORIES "${RAFT_INCLUDEDIR}")
else()
    add_library(raft ALIAS PkgConfig::RAFT)
endif()

# node/store/store_recovery.c reads the files of RocksDB's log itself, to tell a torn end from damage. What
# another version writes may look like damage to it, or damage like nothing.
set(CAIRN_ROCKSDB_TRIED 9.10 CACHE STRING "The newest RocksDB whose log was read in all tests")
pkg_check_modules(ROCKSDB REQUIRED IMPORTED_TARGET rocksdb>=7.8)
string(REGEX MATCH "^[0-9]+\\.[0-9]+" series "${ROCKSDB_VERSION}")
if(series VERSION_GREATER CAIRN_ROCKSDB_TRIED)
    message(FATAL_ERROR "RocksDB ${ROCKSDB_VERSION} is installed, and Cairn's own reading of its log was tried up "
                        "to ${CAIRN_ROCKSDB_TRIED}.\n"
                        "To try this one: cmake -DCAIRN_ROCKSDB_TRIED=${series}, and run the tests unit_store, "
                        "unit_store_recovery and integration_store_flip before anybody relies on it.")
endif()
pkg_check_modules(LIBEVENT REQUIRED IMPORTED_TARGET libevent>=2.1.12 libevent_pthreads libevent_openssl)
pkg_check_modules(OPENSSL REQUIRED IMPORTED_TARGET openssl>=3.0)
pkg_check_modules(JANSSON REQUIRED IMPORTED_TARGET jansson)
pkg_check_modules(YAML REQUIRED IMPORTED_TARGET yaml-0.1)
pkg_check_modules(LZ4 REQUIRED IMPORTED_TARGET liblz4)
pkg_check_modules(PROTOBUF_C REQUIRED IMPORTED_TARGET libprotobuf-c)
pkg_check_modules(SODIUM REQUIRED IMPORTED_TARGET libsodium)
pkg_check_modules(UTF8PROC REQUIRED IMPORTED_TARGET libutf8proc)
pkg_check_modules(XXHASH REQUIRED IMPORTED_TARGET libxxhash)
pkg_check_modules(ZLIB REQUIRED IMPORTED_TARGET zlib)
find_package(nng CONFIG REQUIRED)

# http-parser comes without a description of itself.
find_path(HTTP_PARSER_INCLUDE_DIR http_parser.h REQUIRED)
find_library(HTTP_PARSER_LIBRARY http_parser REQUIRED)
add_library(http_parser UNKNOWN IMPORTED)
set_target_properties(http_parser PROPERTIES
    IMPORTED_LOCATION "${HTTP_PARSER_LIBRARY}"
    INTERFACE_INCLUDE_DIRECTORIES "${HTTP_PARSER_INCLUDE_DIR}")

# What cairn-relay takes events to. No node needs it.
pkg_check_modules(CURL QUIET IMPORTED_TARGET libcurl>=7.85)
pkg_check_modules(PQ QUIET IMPORTED_TARGET libpq)
pkg_check_modules(NATS QUIET IMPORTED_TARGET libnats>=3.4)

# What cairnctl prints codes with.
pkg_check_modules(QRENCODE REQUIRED IMPORTED_TARGET libqrencode)

# What cairnctl reads other programs' files with. libcsv comes without a description of itself.
pkg_check_modules(EXPAT REQUIRED IMPORTED_TARGET expat)
find_path(CSV_INCLUDE_DIR csv.h REQUIRED)
find_library(CSV_LIBRARY csv REQUIRED)
add_library(csv UNKNOWN IMPORTED)
set_target_properties(csv PROPERTIES
    IMPORTED_LOCATION "${CSV_LIBRARY}"
    INTERFACE_INCLUDE_DIRECTORIES "${CSV_INCLUDE_DIR}")

# --- Flags: one target that all of ours link ----------------------------------------------------

add_library(cairn_flags INTERFACE)
target_include_directories(cairn_flags INTERFACE "${PROJECT_SOURCE_DIR}")
target_compile_options(cairn_flags INTERFACE
    -Wall -Wextra -Werror -Wpedantic -Wshadow -Wconversion -Wsign-conversion
    -Wstrict-prototypes -Wmissing-prototypes -Wvla -Wwrite-strings -Wundef -Wcast-qual -Wformat=2
    -fno-common -fno-omit-frame-pointer
    "-fmacro-prefix-map=${PROJECT_SOURCE_DIR}/=")
target_link_options(cairn_flags INTERFACE -Wl,--as-needed)
target_compile_options(cairn_flags INTERFACE
    "$<$<CONFIG:Release>:-U_FORTIFY_SOURCE;-D_FORTIFY_SOURCE=3;-fstack-protector-strong;-fstack-clash-protection>")
target_link_options(cairn_flags INTERFACE
    "$<$<CONFIG:Release>:-Wl,-z,relro;-Wl,-z,now;-Wl,-z,noexecstack>")
# In a release what a claim passes through is a few hundred small functions of many files; gcc sees
# them as one when it links a program. The objects hold both forms, so that the many test programs
# link as fast as ever, without it.
set(CAIRN_LTO "$<AND:$<CONFIG:Release>,$<C_COMPILER_ID:GNU>>")
target_compile_options(cairn_flags INTERFACE "$<${CAIRN_LTO}:-flto=auto;-ffat-lto-objects>")
if(CAIRN_SANITIZE)
    target_compile_options(cairn_flags INTERFACE
        "-fsanitize=${CAIRN_SANITIZE}" -fno-sanitize-recover=all -O1)
    target_link_options(cairn_flags INTERFACE "-fsanitize=${CAIRN_SANITIZE}")
endif()

# The core and the codecs are plain C17; whatever touches the machine gets its interfaces.
set(CAIRN_SYSTEM_DEFINITIONS _GNU_SOURCE "CAIRN_VERSION=\"${PROJECT_VERSION}\"")

# cairn_library(NAME [SYSTEM] LINKS targets... SOURCES files...): SYSTEM is for what acts.
function(cairn_library name)
    cmake_parse_arguments(PARSE_ARGV 1 arg "SYSTEM" "" "LINKS;SOURCES")
    set_property(GLOBAL APPEND PROPERTY CAIRN_LISTED ${arg_SOURCES})
    set(sources ${arg_SOURCES})
    list(TRANSFORM sources PREPEND "${PROJECT_SOURCE_DIR}/")
    add_library(${name} STATIC ${sources})
    target_link_libraries(${name} PUBLIC cairn_flags ${arg_LINKS})
    if(arg_SYSTEM)
        target_compile_definitions(${name} PRIVATE ${CAIRN_SYSTEM_DEFINITIONS})
    endif()
endfunction()

# cairn_program(NAME LINKS targets... SOURCES files...)
function(cairn_program name)
    cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "LINKS;SOURCES")
    set_property(GLOBAL APPEND PROPERTY CAIRN_LISTED ${arg_SOURCES})
    set(sources ${arg_SOURCES})
    list(TRANSFORM sources PREPEND "${PROJECT_SOURCE_DIR}/")
    add_executable(${name} ${sources})
    target_link_libraries(${name} PRIVATE cairn_flags ${arg_LINKS})
    target_link_options(${name} PRIVATE
        "$<${CAIRN_LTO}:-flto=auto;-fstack-protector-strong;-fstack-clash-protection>")
    target_compile_definitions(${name} PRIVATE ${CAIRN_SYSTEM_DEFINITIONS})
endfunction()

# --- One target per folder; the links are the layers --------------------------------------------

cairn_library(cairn_cluster
    LINKS raft
    SOURCES
        cluster/base/check.c
        cluster/base/status.c
        cluster/base/arena.c
        cluster/base/bytes.c
        cluster/base/ids.c
        cluster/base/hash.c
        cluster/base/rng.c
        cluster/base/cut.c
        cluster/base/table.c
        cluster/base/hlc.c
        cluster/values/action.c
        cluster/values/code.c
        cluster/values/correction.c
        cluster/values/record.c
        cluster/values/player_command.c
        cluster/values/hunt_event.c
        cluster/values/result.c
        cluster/values/effects.c
        cluster/values/gossip.c
        cluster/members/skew.c
        cluster/members/members_roster.c
        cluster/members/members_news.c
        cluster/members/members_suspect.c
        cluster/members/members_merge.c
        cluster/members/members_probe.c
        cluster/members/members_sync.c
        cluster/members/members_read.c
        cluster/members/members.c
        cluster/hunt/definition.c
        cluster/hunt/definition_index.c
        cluster/hunt/definition_order.c
        cluster/hunt/definition_check.c
        cluster/hunt/definition_codec.c
        cluster/hunt/geo.c
        cluster/hunt/places.c
        cluster/hunt/taps.c
        cluster/hunt/tap_pool.c
        cluster/hunt/window.c
        cluster/hunt/receipts.c
        cluster/hunt/players.c
        cluster/hunt/names.c
        cluster/hunt/hunts.c
        cluster/hunt/graveyard.c
        cluster/hunt/rules.c
        cluster/hunt/board.c
        cluster/hunt/claims.c
        cluster/hunt/awards.c
        cluster/hunt/received.c
        cluster/hunt/given.c
        cluster/hunt/nearest.c
        cluster/hunt/decisions.c
        cluster/hunt/corrections.c
        cluster/hunt/engine.c
        cluster/hunt/engine_correct.c
        cluster/hunt/engine_audit.c
        cluster/hunt/engine_past.c
        cluster/hunt/engine_settle.c
        cluster/hunt/engine_read.c
        cluster/hunt/engine_scan.c
        cluster/hunt/engine_events.c
        cluster/hunt/rank_index.c
        cluster/hunt/engine_rank.c
        cluster/hunt/engine_names.c
        cluster/hunt/engine_tokens.c
        cluster/hunt/engine_as_of.c
        cluster/hunt/engine_delete_hunt.c
        cluster/hunt/engine_snapshot.c
        cluster/hunt/engine_restore.c
        cluster/hunt/engine_restore_check.c
        cluster/epochs/ledger.c
        cluster/epochs/summary.c
        cluster/epochs/global_board.c
        cluster/epochs/merge.c
        cluster/epochs/settle.c
        cluster/epochs/settle_part.c
        cluster/epochs/ledgers.c
        cluster/raft/flow.c
        cluster/raft/replica_set.c
        cluster/step/nodes/start.c
        cluster/raft/terms.c
        cluster/raft/tail.c
        cluster/raft/outbox.c
        cluster/raft/group_raft.c
        cluster/raft/group_durable.c
        cluster/raft/group_follower.c
        cluster/raft/group_send.c
        cluster/raft/group_apply.c
        cluster/raft/group_base.c
        cluster/raft/group_compact.c
        cluster/raft/group_adopt.c
        cluster/raft/group_receive.c
        cluster/raft/group_propose.c
        cluster/raft/group_life.c
        cluster/values/settings.c
        cluster/system/system_state.c
        cluster/system/placement.c
        cluster/system/plan.c
        cluster/system/reshape.c
        cluster/step/requests/router.c
        cluster/ranges/settling.c
        cluster/ranges/range_ledger.c
        cluster/ranges/range_summary.c
        cluster/ranges/range_kept.c
        cluster/ranges/range_player_commands.c
        cluster/ranges/range_ended.c
        cluster/ranges/range_frozen.c
        cluster/ranges/range_pauses.c
        cluster/ranges/range_state.c
        cluster/snapshot/snapshot_writer.c
        cluster/snapshot/snapshot_reader.c
        cluster/snapshot/snapshot_head.c
        cluster/snapshot/snapshot_info.c
        cluster/ranges/range_snapshot.c
        cluster/ranges/range_restore.c
        cluster/ranges/range_recover.c
        cluster/ranges/range_backup.c
        cluster/system/hunt_command.c
        cluster/system/hunt_quota.c
        cluster/system/system_snapshot.c
        cluster/system/system_recover.c
        cluster/step/cluster.c
        cluster/step/state.c
        cluster/step/replicas/groups.c
        cluster/step/nodes/system.c
        cluster/step/requests/actions.c
        cluster/step/requests/corrections.c
        cluster/step/requests/forward.c
        cluster/step/requests/player_commands.c
        cluster/step/requests/join_quota.c
        cluster/step/nodes/secret.c
        cluster/step/requests/leaders.c
        cluster/step/nodes/join.c
        cluster/step/nodes/last_addresses.c
        cluster/step/nodes/level.c
        cluster/step/nodes/links.c
        cluster/step/nodes/starting.c
        cluster/step/nodes/inquiry.c
        cluster/step/nodes/watermark.c
        cluster/step/nodes/membership.c
        cluster/step/nodes/clocks.c
        cluster/step/hunts/exchange.c
        cluster/step/hunts/summary_parts.c
        cluster/step/nodes/system_copy.c
        cluster/step/replicas/grow.c
        cluster/step/replicas/moves.c
        cluster/step/replicas/planning.c
        cluster/step/replicas/quiesce.c
        cluster/step/nodes/member_states.c
        cluster/step/nodes/health.c
        cluster/step/requests/hunt_numbers.c
        cluster/step/reads/stale_reads.c
        cluster/step/hunts/rollout.c
        cluster/step/hunts/frozen.c
        cluster/step/hunts/pausing.c
        cluster/step/hunts/hunt_commands.c
        cluster/step/hunts/epochs.c
        cluster/step/hunts/settle.c
        cluster/step/replicas/restore.c
        cluster/step/snapshots/state_writer.c
        cluster/step/snapshots/state_reader.c
        cluster/step/snapshots/snapshot_file.c
        cluster/step/snapshots/snapshots.c
        cluster/step/nodes/stalls.c
        cluster/step/snapshots/backup.c
        cluster/step/snapshots/snapshot_send.c
        cluster/step/snapshots/snapshot_recv.c
        cluster/step/reads/query.c
        cluster/step/reads/query_merge.c
        cluster/step/reads/query_list.c
        cluster/step/reads/query_events.c
        cluster/step/reads/query_read.c
        cluster/step/reads/query_as_of.c
        cluster/step/reads/scatter.c
        cluster/recovery/recovery_boards.c
        cluster/recovery/recovery_choose.c
        cluster/recovery/recovery_conflicts.c
        cluster/recovery/recovery_deleted.c
        cluster/recovery/recovery_hunts.c
        cluster/recovery/recovery_pauses.c
        cluster/recovery/recovery_settle.c
        cluster/recovery/recovery_supplies.c
        cluster/recovery/recovery.c
        cluster/replay/follow.c
        cluster/replay/what_if.c
        cluster/replay/what_if_answers.c
        cluster/replay/what_if_begin.c
        cluster/replay/what_if_hand.c
        cluster/replay/what_if_lane.c
        cluster/replay/what_if_report.c
        cluster/replay/what_if_settle.c
        cluster/replay/what_if_text.c)

# The code that is made of the schemas is not ours to warn about or to tidy.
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
        proto/request.c
        proto/result_fields.c
        proto/frame_lz4.c
        proto/envelope.c
        proto/base64.c
        proto/proof_line.c
        proto/proof_tree.c
        proto/proof_note.c
        proto/proof_read.c
        proto/proof_list.c
        proto/proof_check.c
        proto/wire.c
        proto/gossip_scan.c
        proto/gossip.c
        proto/peer_group.c
        proto/peer_query.c
        proto/peer_events.c
        proto/peer_player_command.c
        proto/player_token.c
        proto/peer_results.c
        proto/peer_message.c
        proto/peer_summary.c
        proto/actions_scan.c
        proto/actions.c)

# The node serves its own description.
set(embedded "${PROJECT_BINARY_DIR}/embedded")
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

# And the pages for browsers: what lies in node/pages/.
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

cairn_library(cairn_node SYSTEM
    LINKS cairn_proto cairn_description cairn_site PkgConfig::JANSSON PkgConfig::ROCKSDB PkgConfig::LIBEVENT PkgConfig::OPENSSL PkgConfig::YAML
          PkgConfig::UTF8PROC PkgConfig::ZLIB http_parser nng::nng Threads::Threads m
    SOURCES
        node/base/address.c
        node/base/token_file.c
        node/base/directory.c
        node/base/unfinished.c
        node/base/certificate.c
        node/base/log.c
        node/base/clock.c
        node/base/tree.c
        node/base/tree_text.c
        node/base/tree_yaml.c
        node/base/tree_json.c
        node/config/config_values.c
        node/config/config_check.c
        node/config/config.c
        node/base/loop.c
        node/base/worker.c
        node/base/supervisor.c
        node/routes/body_reader.c
        node/turn/inbox.c
        node/turn/pace.c
        node/turn/restore_marker.c
        node/peers/key_ring.c
        node/peers/endpoint.c
        node/peers/sp.c
        node/peers/peer_listener.c
        node/peers/seeds.c
        node/peers/peer_conn.c
        node/peers/lookup.c
        node/peers/closer.c
        node/peers/drop_log.c
        node/peers/bulk.c
        node/peers/peers_where.c
        node/peers/peers_queue.c
        node/peers/peers_send.c
        node/peers/peers_watch.c
        node/peers/peers.c
        node/base/histogram.c
        node/turn/metrics.c
        node/base/metrics_text.c
        node/base/vitals.c
        node/base/allocations.c
        node/base/json_text.c
        node/routes/json_actions.c
        node/http/http_chunks.c
        node/http/http_head.c
        node/http/http_target.c
        node/http/http_request.c
        node/http/http_cors.c
        node/http/http_reply.c
        node/http/http_input.c
        node/http/http_inside.c
        node/http/http_last.c
        node/http/http_received.c
        node/http/http_stream.c
        node/http/handshakes.c
        node/http/http_secure.c
        node/http/http_socket.c
        node/http/http_connection.c
        node/http/http.c
        node/http/http_trust.c
        node/http/http_client.c
        node/http/http_option.c
        node/http/proxy.c
        node/peers/rpc_payload.c
        node/peers/rpc_client.c
        node/peers/rpc_server.c
        node/peers/rpc.c
        node/peers/rpc_http.c
        node/hunts/hunt_file_fault.c
        node/hunts/hunt_file_scalar.c
        node/hunts/hunt_file_section.c
        node/hunts/hunt_file_notes.c
        node/hunts/hunt_file.c
        node/hunts/hunt_json.c
        node/hunts/hunt_summary.c
        node/hunts/event_json.c
        node/hunts/event_cursor.c
        node/hunts/joiners.c
        node/hunts/player_name.c
        node/store/store_format.c
        node/store/store_framing.c
        node/store/store_parts.c
        node/store/store_recovery.c
        node/store/store_write.c
        node/store/store_read.c
        node/store/store_open.c
        node/store/store_pace.c
        node/store/store_fill.c
        node/store/store_measure.c
        node/store/snapshot_file.c
        node/store/archive_file.c
        node/store/archive_folder.c
        node/store/archive_segment.c
        node/store/archive_old.c
        node/store/archive.c
        node/store/paced.c
        node/store/snapshots_files.c
        node/store/snapshots_worker.c
        node/store/snapshots.c
        node/store/disk_space.c
        node/turn/rejoin.c
        node/turn/alarms.c
        node/turn/contacts.c
        node/turn/identity.c
        node/turn/admission.c
        node/turn/node_open.c
        node/turn/node_requests.c
        node/turn/node_snapshots.c
        node/turn/node_peers.c
        node/turn/node_alarms.c
        node/turn/node_turn.c
        node/turn/node_restore.c
        node/turn/node.c
        node/recover/survivor.c
        node/recover/listens.c
        node/recover/rebuild.c
        node/recover/recover.c
        node/backup/backup_log.c
        node/backup/backup_file.c
        node/backup/backup_read.c
        node/backup/restore.c
        node/http/gzip.c
        node/feed/bundle.c
        node/feed/reader.c
        node/feed/readers.c
        node/feed/place.c
        node/feed/stream_text.c
        node/feed/feed.c
        node/feed/feed_pages.c
        node/feed/feeds.c
        node/routes/page_cache.c
        node/routes/routes_cursor.c
        node/routes/routes_common.c
        node/routes/routes_forward.c
        node/routes/routes_reply.c
        node/routes/routes_reading.c
        node/routes/routes_wire.c
        node/routes/routes_actions.c
        node/routes/routes_players.c
        node/routes/routes_names.c
        node/routes/routes_join.c
        node/routes/routes_tokens.c
        node/routes/json_correction.c
        node/routes/routes_corrections.c
        node/routes/routes_audit.c
        node/routes/routes_boards.c
        node/routes/routes_awards.c
        node/routes/proof_text.c
        node/routes/proof_gather.c
        node/routes/signer.c
        node/routes/proofs.c
        node/routes/routes_proof.c
        node/routes/routes_lists.c
        node/routes/routes_events.c
        node/routes/routes_stream.c
        node/routes/routes_frozen.c
        node/routes/routes_hunts.c
        node/routes/routes_level.c
        node/routes/routes_nodes.c
        node/routes/routes_pause.c
        node/routes/routes_cluster.c
        node/routes/routes_backup.c
        node/routes/routes_metrics.c
        node/routes/routes_description.c
        node/routes/routes_site.c
        node/routes/routes.c)

# What the programs' options share.
cairn_library(cairn_option SYSTEM SOURCES node/base/option.c)

cairn_program(cairnd LINKS cairn_node cairn_option SOURCES node/main.c)

# Faults that the rig must find, and points at which a node is told to die: chaos/planted/.
option(CAIRN_PLANTED "Build a cairnd that has faults on purpose: for tests only" OFF)
cairn_library(cairn_planted SYSTEM
    LINKS cairn_node
    SOURCES chaos/planted/points.c chaos/planted/forget.c chaos/planted/pardon.c chaos/planted/wraps.c)
if(CAIRN_PLANTED)
    if(CMAKE_BUILD_TYPE STREQUAL "Release")
        message(FATAL_ERROR "CAIRN_PLANTED is never for a release: use the preset `planted`")
    endif()
    target_sources(cairnd PRIVATE "$<TARGET_OBJECTS:cairn_planted>")
    foreach(name
            store_append rocksdb_write group_persisted group_next_committed range_state_new
            range_restore_take range_state_apply requests_result requests_deliver snapshots_commit group_compact
            engine_close_epoch engine_settle engine_correct group_transfer)
        target_link_options(cairnd PRIVATE "LINKER:--wrap=${name}")
    endforeach()
endif()

cairn_library(cairn_watch SYSTEM SOURCES node/ctl/screen.c node/ctl/traffic.c)

cairn_library(cairn_tables SYSTEM
    LINKS cairn_node
    SOURCES node/ctl/csv_file.c node/ctl/input.c node/ctl/print.c node/ctl/stamp_text.c)

cairn_library(cairn_cards SYSTEM
    LINKS cairn_cluster PkgConfig::JANSSON PkgConfig::QRENCODE PkgConfig::SODIUM
    SOURCES node/ctl/code_sheet.c)

cairn_library(cairn_import SYSTEM
    LINKS cairn_node csv PkgConfig::EXPAT PkgConfig::UTF8PROC
    SOURCES
        node/import/plain.c
        node/import/angle.c
        node/import/slug.c
        node/import/heading.c
        node/import/places.c
        node/import/decode.c
        node/import/csv_rows.c
        node/import/csv_read.c
        node/import/xml_read.c
        node/import/geojson_read.c
        node/import/hunt_yaml.c
        node/import/import.c)

cairn_program(cairnctl
    LINKS cairn_import cairn_option cairn_watch cairn_tables cairn_cards
    SOURCES
        node/ctl/codes_command.c
        node/ctl/import_command.c
        node/ctl/client.c
        node/ctl/cluster_commands.c
        node/ctl/status_command.c
        node/ctl/hunt_commands.c
        node/ctl/level_command.c
        node/ctl/node_commands.c
        node/ctl/pause_commands.c
        node/ctl/backup_command.c
        node/ctl/player_commands.c
        node/ctl/events_command.c
        node/ctl/pages.c
        node/ctl/export_command.c
        node/ctl/first_command.c
        node/ctl/verify_command.c
        node/ctl/correction_commands.c
        node/ctl/watch_command.c
        node/ctl/main.c)

# Another engine's program beside Cairn.
cairn_library(cairn_against SYSTEM
    LINKS cairn_tables m
    SOURCES
        node/replay/against_texts.c
        node/replay/against_waiting.c
        node/replay/against_deleted.c
        node/replay/against_claims.c
        node/replay/against_answer.c
        node/replay/against_program.c
        node/replay/against_report.c
        node/replay/against.c
        node/replay/against_mode.c)

# The same claims by other rules.
cairn_library(cairn_what_if SYSTEM
    LINKS cairn_tables PkgConfig::SODIUM
    SOURCES node/replay/what_if_show.c node/replay/what_if_mode.c)

# What archives and a backup have, and what can be made of it.
cairn_library(cairn_replay_parts SYSTEM
    LINKS cairn_node
    SOURCES
        node/replay/joined_base.c
        node/replay/joined_log.c
        node/replay/joined.c)

cairn_program(cairn-replay
    LINKS cairn_against cairn_what_if cairn_replay_parts cairn_option
    SOURCES
        node/replay/whole.c
        node/replay/until.c
        node/replay/main.c)

# A hunt's events, on their way elsewhere.
cairn_library(cairn_events SYSTEM
    LINKS cairn_node PkgConfig::JANSSON PkgConfig::SODIUM
    SOURCES
        node/relay/sse.c
        node/relay/event.c
        node/relay/place.c
        node/relay/place_file.c
        node/relay/delivery.c
        node/relay/time_text.c
        node/relay/webhook_sign.c)

set(relay_sources
    node/relay/stop.c
    node/relay/stall_log.c
    node/relay/feed.c
    node/relay/sink.c
    node/relay/postgres.c
    node/relay/jetstream.c
    node/relay/webhook_call.c
    node/relay/webhook.c
    node/relay/relay.c
    node/relay/main.c)
if(CURL_FOUND AND PQ_FOUND AND NATS_FOUND)
    cairn_program(cairn-relay
        LINKS cairn_events cairn_option PkgConfig::CURL PkgConfig::PQ PkgConfig::NATS
        SOURCES ${relay_sources})
else()
    message(STATUS "libcurl, libpq or libnats is missing, so there will be no cairn-relay")
    set_property(GLOBAL APPEND PROPERTY CAIRN_LISTED ${relay_sources})
endif()

cairn_library(cairn_load SYSTEM
    LINKS cairn_node
    SOURCES
        chaos/load/load_hunt.c
        chaos/load/load_players.c
        chaos/load/load_wire.c
        chaos/load/load_setup.c
        chaos/load/load_leaders.c
        chaos/load/load_route.c
        chaos/load/load_upstreams.c
        chaos/load/load_requests.c
        chaos/load/load.c
        chaos/load/load_print.c
        chaos/load/follow.c)

# Requests that must be refused: the integration tests send each, cairn-attack all of them for ever.
cairn_library(cairn_bad SYSTEM
    LINKS cairn_proto
    SOURCES
        chaos/attack/bad_heads.c
        chaos/attack/bad_routes.c
        chaos/attack/bad_json.c
        chaos/attack/bad_protobuf.c
        chaos/attack/bad_lz4.c
        chaos/attack/bad_hunts.c
        chaos/attack/bad_requests.c)

cairn_program(cairn-attack
    LINKS cairn_bad cairn_node cairn_option
    SOURCES chaos/attack/attack.c chaos/attack/attack_main.c)

cairn_program(cairn-load LINKS cairn_load cairn_option SOURCES chaos/load/load_main.c)

cairn_program(cairn-follow LINKS cairn_load cairn_option SOURCES chaos/load/follow_main.c)

cairn_library(cairn_bench SYSTEM
    LINKS cairn_node
    SOURCES
        chaos/bench/bench_hunt.c
        chaos/bench/bench_players.c
        chaos/bench/bench_ranges.c
        chaos/bench/bench_lookups.c
        chaos/bench/bench.c
        chaos/bench/bench_print.c)

cairn_program(cairn-bench LINKS cairn_bench cairn_option SOURCES chaos/bench/bench_main.c)

# The same claims for Redis and etcd: for ./dev bench cluster.
cairn_library(cairn_baseline SYSTEM
    LINKS cairn_load
    SOURCES
        chaos/bench/baseline_redis.c
        chaos/bench/baseline_etcd.c
        chaos/bench/baseline_link.c
        chaos/bench/baseline.c)

cairn_program(cairn-rival LINKS cairn_baseline cairn_option SOURCES chaos/bench/baseline_main.c)

# Loaded into Redis, which does not say how often it syncs.
set_property(GLOBAL APPEND PROPERTY CAIRN_LISTED chaos/bench/syncs.c)
add_library(cairn-syncs MODULE chaos/bench/syncs.c)
target_compile_definitions(cairn-syncs PRIVATE ${CAIRN_SYSTEM_DEFINITIONS})
set_target_properties(cairn-syncs PROPERTIES LIBRARY_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/lib")

# It is in Python, and finds the programs beside it.
file(MAKE_DIRECTORY "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
file(CREATE_LINK "${PROJECT_SOURCE_DIR}/chaos/rig/cairn-chaos"
    "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/cairn-chaos" SYMBOLIC)

include(packaging/install.cmake)
add_subdirectory(tests)
