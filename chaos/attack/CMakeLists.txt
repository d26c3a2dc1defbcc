# Requests that must be rejected. The integration tests send each once, cairn-attack sends all in a loop.
cairn_library(cairn_bad SYSTEM
    LINKS cairn_proto
    SOURCES
        bad_heads.c
        bad_hunts.c
        bad_json.c
        bad_lz4.c
        bad_protobuf.c
        bad_requests.c
        bad_routes.c)

cairn_program(cairn-attack LINKS cairn_bad cairn_node cairn_option SOURCES attack.c attack_main.c)
