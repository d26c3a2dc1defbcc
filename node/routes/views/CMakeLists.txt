cairn_sources(cairn_node
    board.c
    cluster_health.c
    hunt_feed.c
    hunt_info.c
    json_preview.c
    player_page.c
    wrong_answers.c)
