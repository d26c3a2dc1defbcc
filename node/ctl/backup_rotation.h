/* node/ctl/backup_rotation.h -- Naming and deletion of the files of `cairnctl backup --keep`.
 *
 * A file is named after the time at which the command began: cairn-20260301T122020Z.cairn. Only a
 * regular file with such a name and the header of a backup of the same cluster counts, and is ever
 * deleted. So a cluster that was founded by mistake cannot displace the backups of the real one. */
#ifndef CAIRN_NODE_CTL_BACKUP_ROTATION_H
#define CAIRN_NODE_CTL_BACKUP_ROTATION_H

#include <limits.h>
#include <stdint.h>

#include <jansson.h>

#include "cluster/base/status.h"

#define BACKUP_ROTATION_NAME_BYTES sizeof "cairn-20260301T122020Z.cairn"

struct backup_rotation {
    const char *directory;                 /* borrowed */
    char name[BACKUP_ROTATION_NAME_BYTES]; /* of the new backup */
    char path[PATH_MAX];
};

/* Creates the directory if it is missing, and names the new backup. False: errno says why. */
MUST_USE bool backup_rotation_init(struct backup_rotation *rotation, const char *directory);

/* Deletes the backups of `cluster` that precede the new one, except for the newest `keep` - 1.
 * Later ones are ignored, so that concurrent commands do not delete each other's. Also deletes
 * temporary files that a killed command left more than a day ago (base/unfinished.h). Appends the
 * deleted names to the array `deleted`. False: errno says why. */
MUST_USE bool backup_rotation_prune(const struct backup_rotation *rotation, uint64_t cluster,
                                    uint32_t keep, json_t *deleted);

#endif
