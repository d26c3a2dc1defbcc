/* node/recover/recover.h -- `cairnd --recover`: a new cluster of what is left in data directories
 * (cluster/recovery/recovery.h).
 *
 * It reads this node's directory and those of others that survived, copied to this machine or on
 * it, builds the new cluster in memory, and says what it found, what could be lost and what
 * conflicts. It goes on only when it is given the names of the nodes that are lost, exactly those:
 * on the command line, or typed at a terminal. Then the new states are written as snapshots beside
 * the old ones, and one write to the log store makes the directory the new cluster's. Killed before
 * that, nothing has changed, and it can be run again; after it, it says that it was done. The other
 * directories are only read. */
#ifndef CAIRN_NODE_RECOVER_RECOVER_H
#define CAIRN_NODE_RECOVER_RECOVER_H

#include "node/config/config.h"

struct recover_settings {
    const struct config *config;
    const char *const *others; /* data directories of other survivors */
    uint32_t other_count;
    const char *lost; /* names, separated by commas; NULL: they are asked for */
};

/* Returns what the process should exit with. Its report goes to standard output, faults to the log.
 */
int recover_run(const struct recover_settings *settings);

#endif
