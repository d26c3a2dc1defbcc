cairn_sources(cairn_cluster
    snapshot_head.c
    snapshot_info.c
    snapshot_reader.c
    snapshot_writer.c)
