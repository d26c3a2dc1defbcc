cairn_sources(cairn_node
    hunt_info.c
    json_preview.c
    player_page.c)
