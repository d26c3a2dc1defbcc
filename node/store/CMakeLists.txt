cairn_sources(cairn_node
    archive.c
    archive_file.c
    archive_folder.c
    archive_old.c
    archive_segment.c
    disk_space.c
    paced.c
    snapshot_file.c
    snapshots.c
    snapshots_files.c
    snapshots_worker.c
    store_fill.c
    store_format.c
    store_framing.c
    store_measure.c
    store_open.c
    store_pace.c
    store_parts.c
    store_purge.c
    store_read.c
    store_recovery.c
    store_write.c
    write_budget.c
    write_rate.c)

# RocksDB's version.h is not valid C.
string(REGEX MATCH "^([0-9]+)\\.([0-9]+)" _ "${ROCKSDB_VERSION}")
set_property(SOURCE store_open.c TARGET_DIRECTORY cairn_node PROPERTY COMPILE_DEFINITIONS
    "ROCKSDB_MAJOR=${CMAKE_MATCH_1}" "ROCKSDB_MINOR=${CMAKE_MATCH_2}")

# A library of its own, because RocksDB's newer headers need C++20.
cairn_library(cairn_store_env NO_LTO LINKS PkgConfig::ROCKSDB SOURCES store_env.cpp)
set_property(TARGET cairn_store_env PROPERTY CXX_STANDARD 20)
target_link_libraries(cairn_node PUBLIC cairn_store_env)
