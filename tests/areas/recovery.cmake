cairn_more_sources(cairn_cluster
    cluster/recovery/recovery_conflicts.c
    cluster/recovery/recovery_deleted.c
    cluster/recovery/recovery_pauses.c)
cairn_more_sources(cairn_node node/turn/restore_marker.c)
cairn_more_sources(cairn_sim tests/sim/history.c)
cairn_sim_test(recover_random)
cairn_sim_test(recover_stale)
cairn_unit_test(unfinished cairn_node)
cairn_integration_test(recover_stale cairn_process)
