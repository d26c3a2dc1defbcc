cairn_more_sources(cairn_cluster cluster/raft/flow.c cluster/raft/group_follower.c)
cairn_unit_test(flow cairn_cluster)
