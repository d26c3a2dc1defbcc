/* tests/sim/lib/recover_disks.h -- Recovery on simulated disks: the counterpart of node/recover. */
#ifndef CAIRN_TESTS_SIM_LIB_RECOVER_DISKS_H
#define CAIRN_TESTS_SIM_LIB_RECOVER_DISKS_H

#include "cluster/recovery/recovery.h"
#include "tests/sim/lib/disk.h"

struct recover_disk {
    const struct disk *disk;
    uint64_t cluster, node, made_of;
    const struct settings *settings; /* as stored in the directory; NULL: none */
};

/* Returns the disk's metadata. The caller frees it. */
struct recovery_directory *recover_look(const struct recover_disk *disk);

/* Builds a new cluster from the surviving disks onto *disk, which must be initialised. The first
 * disk's node becomes the first member. If recovery is not possible, *disk is unchanged. */
enum recovery_verdict recover_disks(const struct recover_disk *left, uint32_t count,
                                    const struct recovery_config *config, struct disk *disk);

/* The two halves of recover_disks, for disks that are known to be compatible. The caller owns the
 * finished recovery. */
struct recovery *recover_build(const struct recover_disk *left, uint32_t count,
                               const struct recovery_config *config);
void recover_write(struct recovery *recovery, struct disk *disk);

/* Returns true if --recover would report that these nodes only need to be started. */
bool recover_is_needless(const struct recover_disk *left, uint32_t count,
                         const struct recovery_config *config);

/* Reads one disk up to config->last_epoch, and gets each range's boards at the end of that epoch; 0
 * if unknown. */
void recover_boards(const struct recover_disk *left, const struct recovery_config *config,
                    uint64_t boards[RANGES_MAX]);

#endif
