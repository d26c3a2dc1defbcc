cairn_more_sources(cairn_node node/turn/restore_marker.c)
cairn_unit_test(unfinished cairn_node)
