cairn_sources(cairn_node
    address.c
    allocations.c
    certificate.c
    clock.c
    directory.c
    histogram.c
    json_text.c
    log.c
    loop.c
    metrics_text.c
    supervisor.c
    token_file.c
    tree.c
    tree_json.c
    tree_text.c
    tree_yaml.c
    unfinished.c
    vitals.c
    worker.c)

# Option parsing that all programs share.
cairn_library(cairn_option SYSTEM SOURCES option.c)
