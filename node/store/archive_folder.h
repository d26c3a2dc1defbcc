/* node/store/archive_folder.h -- Directory layout of the archive, shared by its writer and readers.
 *
 *     DIR/CLUSTER-NODE/GROUP-FIRST-LAST.log    entries FIRST to LAST (archive_file.h)
 *     DIR/CLUSTER-NODE/GROUP-INDEX.snapshot    the state as of entry INDEX (snapshot_file.h)
 *     DIR/CLUSTER-NODE/NAME.partial            a file being written
 *
 * Numbers are hexadecimal: GROUP has eight digits (ffffffff for the system group), the others
 * sixteen. Each node has its own folder, so nodes of any number of clusters can share one local or
 * network directory.
 *
 * A replay starts at entry 1 or at a snapshot of the group, called the base. It continues with
 * entry INDEX + 1; a file that starts with that entry has the snapshot's term as `term_before`.
 * From there, files of all nodes can be chained as archive_file.h describes. A node leaves a gap
 * where it could not write, had no replica, or received a snapshot instead of the log. A new base
 * follows each gap. */
#ifndef CAIRN_NODE_STORE_ARCHIVE_FOLDER_H
#define CAIRN_NODE_STORE_ARCHIVE_FOLDER_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"

#define ARCHIVE_NAME_BYTES 64

enum archive_kind {
    ARCHIVE_BASE = 1, /* a snapshot */
    ARCHIVE_LOG,
};

struct archive_name {
    enum archive_kind kind;
    uint32_t group;
    uint64_t first; /* for a base: the first entry after the snapshot */
    uint64_t last;  /* for a base: the last entry in the snapshot */
};

/* Returns false if `text` is not the name of an archive file. */
bool archive_name_read(const char *text, struct archive_name *ret_name);
void archive_name_write(char text[ARCHIVE_NAME_BYTES], const struct archive_name *name);

/* Parse and format the name of a node's folder. */
bool archive_folder_read(const char *text, uint64_t *ret_cluster, uint64_t *ret_node);
void archive_folder_write(char text[ARCHIVE_NAME_BYTES], uint64_t cluster, uint64_t node);

struct archive_item {
    struct archive_name name;
    char *path;
};

/* Initialise with zeros. */
struct archive_list {
    struct archive_item *items;
    uint32_t count, capacity;
};

/* Adds the files in `directory` and in its folders for this cluster's nodes, then sorts the list by
 * group and `first`, with bases before logs. `directory` can therefore be the configured archive,
 * one node's folder, or a copy of either. Files directly in it may belong to another cluster, so
 * check their headers. STATUS_IO: see errno; nothing was added. STATUS_NO_MEMORY. */
MUST_USE enum status archive_list_add(struct archive_list *list, const char *directory,
                                      uint64_t cluster);
void archive_list_free(struct archive_list *list);

#endif
