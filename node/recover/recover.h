/* node/recover/recover.h -- `cairnd --recover`: creates a new cluster from the surviving data
 * directories (cluster/recovery/recovery.h).
 *
 * It reads this node's directory and those of other survivors, which must be on this machine,
 * builds the new cluster in memory, and reports what it found, what may be lost and any conflicts.
 * It continues only if the operator names exactly the lost nodes, on the command line or at a
 * terminal prompt. It then writes the new states as snapshots beside the old ones, and switches the
 * directory to the new cluster in one write to the log store. If it is killed before that write,
 * nothing has changed and it can be run again; after it, a second run reports that recovery is
 * done. The other directories are only read. */
#ifndef CAIRN_NODE_RECOVER_RECOVER_H
#define CAIRN_NODE_RECOVER_RECOVER_H

#include "node/config/config.h"

struct recover_settings {
    const struct config *config;
    const char *const *others; /* data directories of other survivors */
    uint32_t other_count;
    const char *lost; /* comma-separated names; NULL: prompt for them */
};

/* Returns the process's exit code. The report goes to standard output, errors to the log. */
int recover_run(const struct recover_settings *settings);

#endif
