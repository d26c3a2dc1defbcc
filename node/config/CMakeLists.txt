cairn_sources(cairn_node
    config.c
    config_check.c
    config_environment.c
    config_secrets.c
    config_values.c
    descriptors.c
    local_address.c)
