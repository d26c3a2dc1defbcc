cairn_sources(cairn_node
    config.c
    config_check.c
    config_values.c
    descriptors.c)
