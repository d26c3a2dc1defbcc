/* node/backup/backup_log.h -- Encoding of a Raft group's log entries for backups, in transit and in
 * the file. One LZ4 frame holds consecutive entries, little-endian. No I/O; thread-safe.
 *
 *     entry   term u64  type u32  bytes u32  data, zero-padded to a multiple of 8 */
#ifndef CAIRN_NODE_BACKUP_BACKUP_LOG_H
#define CAIRN_NODE_BACKUP_BACKUP_LOG_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/values/log_entry.h"
#include "node/store/store.h"

/* Limit on an uncompressed frame: above the largest entry, below the largest RPC response. */
#define BACKUP_LOG_BYTES_MAX (UINT32_C(3) << 20)

/* Encodes as many of the `count` entries as fit, and at least one. The caller frees *ret_frame.
 * STATUS_NO_MEMORY. */
MUST_USE enum status backup_log_encode(const struct store_entry *entries, size_t count,
                                       uint8_t **ret_frame, size_t *ret_bytes);

/* Calls `fn` for each entry in order, and returns its first error. Entry data is valid only during
 * the call. STATUS_INVALID: the frame is malformed or empty; STATUS_NO_MEMORY. */
typedef enum status backup_entry_fn(void *context, const struct log_entry *entry);
MUST_USE enum status backup_log_decode(const void *frame, size_t bytes, backup_entry_fn *fn,
                                       void *context);

#endif
