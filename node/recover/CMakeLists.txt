cairn_sources(cairn_node
    listens.c
    rebuild.c
    rebuild_photos.c
    recover.c
    survivor.c)
