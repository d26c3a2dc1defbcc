cairn_more_sources(cairn_sim tests/sim/world_caps.c tests/sim/world_links.c tests/sim/world_outages.c)
