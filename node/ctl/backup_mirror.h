/* node/ctl/backup_mirror.h -- The copy of a backup's photos that `cairnctl backup --with-photos`
 * keeps in DIRECTORY/photos/CLUSTER, in the layout of a photo store.
 *
 * The backup's rows decide what stays, not the cluster's store. So erasure reaches the mirror, but
 * a loss in the store does not. Other clusters' folders are never touched. Rows and objects are
 * compared as by the collector (photos/collector_pass.h). */
#ifndef CAIRN_NODE_CTL_BACKUP_MIRROR_H
#define CAIRN_NODE_CTL_BACKUP_MIRROR_H

#include "cluster/hunt/engine_photos.h"
#include "node/ctl/client.h"

/* On success, `json` counts the photos that were `copied` and `deleted`, and those that are
 * `missing` because the cluster no longer has them. */
struct ctl_answer backup_mirror_update(struct ctl *ctl, const char *directory, uint64_t cluster,
                                       const struct named_photo *photos, uint64_t count);

#endif
