cairn_sources(cairn_cluster
    groups.c
    grow.c
    moves.c
    planning.c
    quiesce.c
    restore.c)
