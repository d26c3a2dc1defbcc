cairn_sources(cairn_cluster
    cut_ledgers.c
    range_promises.c
    retained_freezes.c)
