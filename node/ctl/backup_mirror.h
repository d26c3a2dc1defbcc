/* node/ctl/backup_mirror.h -- The copy of a backup's photos that `cairnctl backup --with-photos`
 * keeps in DIRECTORY/photos/CLUSTER, in the layout of a photo store.
 *
 * The backup's rows decide what stays, not the cluster's store. So erasure reaches the mirror, but
 * a loss in the store does not. Other clusters' folders are never touched. Rows and objects are
 * compared as by the collector (photos/collector_pass.h). The rows say nothing about a photo that
 * is newer than the backup, so that always stays. */
#ifndef CAIRN_NODE_CTL_BACKUP_MIRROR_H
#define CAIRN_NODE_CTL_BACKUP_MIRROR_H

#include "cluster/hunt/engine_photos.h"
#include "node/ctl/backup_rotation.h"
#include "node/ctl/client.h"

/* Fails if `directory` or its folder `photos` is a photo store, which a mirror would damage. */
struct ctl_answer backup_mirror_check(const char *directory);

/* On success, `json` counts the photos that were `copied` and `deleted`, and those that are
 * `missing` because the cluster no longer has them. */
struct ctl_answer backup_mirror_update(struct ctl *ctl, const struct backup_rotation *rotation,
                                       const struct backup_head *head,
                                       const struct named_photo *photos, uint64_t count);

#endif
