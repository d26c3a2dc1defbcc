cairn_sources(cairn_cluster
    dispatch.c
    grow.c
    moves.c
    planning.c
    quiesce.c
    replicas.c
    restore.c)
