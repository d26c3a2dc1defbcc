/* tests/sim/recover_disks.h -- What node/recover does with data directories, with simulated disks.
 */
#ifndef CAIRN_TESTS_SIM_RECOVER_DISKS_H
#define CAIRN_TESTS_SIM_RECOVER_DISKS_H

#include "cluster/recovery/recovery.h"
#include "tests/sim/disk.h"

struct recover_disk {
    const struct disk *disk;
    uint64_t cluster, node, made_of;
    const struct settings *settings; /* that the directory has stored; NULL: none */
};

/* What the disk says of itself; the caller's to free. */
struct recovery_directory *recover_look(const struct recover_disk *disk);

/* Makes the new cluster of what is left on these; *disk is initialized. The first member is the
 * first disk's node. Where the verdict is another one, *disk is as it was. */
enum recovery_verdict recover_disks(const struct recover_disk *left, uint32_t count,
                                    const struct recovery_config *config, struct disk *disk);

/* The two halves of that, for disks that can be put together. The recovery is finished, and the
 * caller's. */
struct recovery *recover_build(const struct recover_disk *left, uint32_t count,
                               const struct recovery_config *config);
void recover_write(struct recovery *recovery, struct disk *disk);

/* Whether --recover would say that these nodes only need to be started. */
bool recover_is_needless(const struct recover_disk *left, uint32_t count,
                         const struct recovery_config *config);

/* What one disk has, read up to config->last_epoch: each range's boards at its end; 0: not known.
 */
void recover_boards(const struct recover_disk *left, const struct recovery_config *config,
                    uint64_t boards[RANGES_MAX]);

#endif
