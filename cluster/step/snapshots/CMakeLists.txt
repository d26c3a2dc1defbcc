cairn_sources(cairn_cluster
    backup.c
    snapshot_file.c
    snapshot_recv.c
    snapshot_send.c
    snapshots.c
    state_reader.c
    state_writer.c)
