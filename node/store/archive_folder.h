/* node/store/archive_folder.h -- How an archive lies in its directory, for those who write and read
 * it.
 *
 *     DIR/CLUSTER-NODE/GROUP-FIRST-LAST.log    archive_file.h: entries FIRST to LAST of the group
 *     DIR/CLUSTER-NODE/GROUP-INDEX.snapshot    snapshot_file.h: the group's state with entry INDEX
 *     DIR/CLUSTER-NODE/NAME.partial             being written
 *
 * All numbers are hexadecimal: GROUP has eight digits (the system group's is ffffffff), the others
 * have sixteen. Each node has a folder of its own, so several may be given one directory, on one
 * machine or on a share, and so may the nodes of other clusters.
 *
 * A log is replayed from entry 1, or from a snapshot of this group, its base: the next entry is
 * INDEX + 1, and the file that holds it has the snapshot's term as `term_before`, if it begins
 * there. From there on files of all nodes can be joined, as archive_file.h says. Nodes leave gaps:
 * where one could not write, where it had no replica, and where it was brought the state instead of
 * the log. Behind each there is a new base. */
#ifndef CAIRN_NODE_STORE_ARCHIVE_FOLDER_H
#define CAIRN_NODE_STORE_ARCHIVE_FOLDER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"

#define ARCHIVE_NAME_BYTES 64

enum archive_kind {
    ARCHIVE_BASE = 1, /* a snapshot */
    ARCHIVE_LOG,
};

/* What a file's name says. */
struct archive_name {
    enum archive_kind kind;
    uint32_t group;
    uint64_t first; /* LOG; BASE: the entry behind the snapshot */
    uint64_t last;  /* LOG; BASE: the last entry that is in the snapshot */
};

/* False: it is none of an archive's. */
bool archive_name_read(const char *text, struct archive_name *ret_name);
void archive_name_write(char text[ARCHIVE_NAME_BYTES], const struct archive_name *name);

/* Of a node's folder. */
bool archive_folder_read(const char *text, uint64_t *ret_cluster, uint64_t *ret_node);
void archive_folder_write(char text[ARCHIVE_NAME_BYTES], uint64_t cluster, uint64_t node);

struct archive_item {
    struct archive_name name;
    char *path;
};

/* Zeroed at first. */
struct archive_list {
    struct archive_item *items;
    size_t count, capacity;
};

/* Adds the files that lie in the directory itself, and those in the folders of this cluster's nodes
 * below it, and sorts all: by group, then `first`, bases before logs. So DIR may be what nodes were
 * given, one node's folder of it, or a copy of either. What lies in the directory itself may be
 * another cluster's: heads tell. STATUS_IO: errno says why, and nothing was added;
 * STATUS_NO_MEMORY.
 */
MUST_USE enum status archive_list_add(struct archive_list *list, const char *directory,
                                      uint64_t cluster);
void archive_list_free(struct archive_list *list);

#endif
