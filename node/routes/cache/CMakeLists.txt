cairn_sources(cairn_node
    file_cache.c
    origins.c
    page_cache.c
    usage.c)
