cairn_library(cairn_load SYSTEM
    LINKS cairn_node
    SOURCES
        follow.c
        load.c
        load_hunt.c
        load_itinerary.c
        load_leaders.c
        load_pace.c
        load_photo.c
        load_players.c
        load_print.c
        load_reads.c
        load_requests.c
        load_roster.c
        load_route.c
        load_setup.c
        load_spelling.c
        load_upstreams.c
        load_wire.c)

cairn_program(cairn-load LTO LINKS cairn_load cairn_option SOURCES load_main.c)
cairn_program(cairn-follow LINKS cairn_load cairn_option SOURCES follow_main.c)
