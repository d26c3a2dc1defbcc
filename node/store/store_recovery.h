/* node/store/store_recovery.h -- Crash recovery check: verifies that the write-ahead log still
 * holds every acknowledged write. It runs before RocksDB opens the database, because RocksDB
 * discards what it cannot read and then deletes the file. */
#ifndef CAIRN_NODE_STORE_STORE_RECOVERY_H
#define CAIRN_NODE_STORE_STORE_RECOVERY_H

#include <stdint.h>

#include "cluster/base/status.h"
#include "node/store/store.h"

struct store_verdict {
    uint64_t last_write; /* newest write number (store.h) in the write-ahead logs; 0: none */
};

/* Reads the number of the newest write in the database's tables, without its logs; 0: none. */
typedef enum status store_flushed_fn(const char *path, uint64_t *ret_write,
                                     struct store_error *error);

/* Verifies the database in `path`, which must be locked by the caller and not open; an empty
 * directory is valid. Unless `read_only`, truncates a torn tail, so that RocksDB can be strict
 * about the rest. `flushed` is called only if the logs alone cannot show that no write is missing.
 * STATUS_CORRUPT: acknowledged writes may be damaged; nothing was changed. STATUS_TOO_LARGE: more
 * log files than RocksDB would leave. STATUS_IO, STATUS_NO_MEMORY. */
MUST_USE enum status store_recovery_verify(const char *path, bool read_only,
                                           store_flushed_fn *flushed,
                                           struct store_verdict *ret_verdict,
                                           struct store_error *error);

#endif
