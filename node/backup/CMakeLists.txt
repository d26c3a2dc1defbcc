cairn_sources(cairn_node
    backup_file.c
    backup_input.c
    backup_log.c
    backup_read.c
    restore.c)
