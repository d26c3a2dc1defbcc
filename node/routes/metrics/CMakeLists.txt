cairn_sources(cairn_node
    cluster.c
    http.c
    hunts.c
    node.c)
