cairn_sources(cairn_node
    listens.c
    rebuild.c
    recover.c
    survivor.c)
