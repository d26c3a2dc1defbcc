cairn_more_sources(cairn_node node/peers/drop_log.c)
cairn_unit_test(node_peers cairn_node)
