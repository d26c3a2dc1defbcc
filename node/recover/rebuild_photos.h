/* node/recover/rebuild_photos.h -- The photos of a recovered or restored cluster, whose new id
 * gives it an empty folder in the photo store. The collector's comparison of rows and objects
 * (photos/collector_pass.h) fills it. */
#ifndef CAIRN_NODE_RECOVER_REBUILD_PHOTOS_H
#define CAIRN_NODE_RECOVER_REBUILD_PHOTOS_H

#include "cluster/recovery/recovery.h"
#include "node/config/config.h"

/* Copies the photos from photos.copy_from, if that is set. Then prints what is left to do, and what
 * the old folder still holds. A failure is only printed, because the running node can copy too.
 * `old_data` is the old cluster's data directory, or NULL if it is unknown. Blocks. */
void rebuild_photos(const struct recovery *recovery, const struct config *config, uint64_t cluster,
                    uint64_t old_cluster, const char *old_data);

#endif
