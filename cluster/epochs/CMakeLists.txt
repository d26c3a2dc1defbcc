cairn_sources(cairn_cluster
    global_board.c
    ledger.c
    ledgers.c
    merge.c
    settle.c
    settle_part.c
    summary.c)
