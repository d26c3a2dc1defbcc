cairn_sim_test(batches)
cairn_sim_test(group_caps)
