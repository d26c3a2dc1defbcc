/* node/backup/backup_read.h -- Reads a backup as a restore does, to the states that a new cluster
 * begins with: for the restore, and for whoever wants to know that it would work. One thread. */
#ifndef CAIRN_NODE_BACKUP_BACKUP_READ_H
#define CAIRN_NODE_BACKUP_BACKUP_READ_H

#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/recovery/recovery.h"
#include "node/backup/backup_file.h"

struct backup_info {
    struct backup_head head; /* as soon as it was read */
    uint32_t compared;       /* ranges whose boards are those that the cluster had */
    char why[320];           /* what is wrong with the file, after a failure */
};

/* The new cluster begins at this time, in microseconds since 1970, or behind the backup's end;
 * `config` has no epochs. *ret_recovery is finished (recovery_finish), and the caller's.
 * STATUS_INVALID: it is no backup; STATUS_UNSUPPORTED: only a newer program can read it;
 * STATUS_CORRUPT; STATUS_IO; STATUS_NO_MEMORY. */
MUST_USE enum status backup_read(int fd, const struct recovery_config *config, uint64_t now_us,
                                 struct recovery **ret_recovery, struct backup_info *ret_told);

/* Does all that a restore does but write, and counts the players. Fails as backup_read does. */
MUST_USE enum status backup_verify(int fd, uint64_t now_us, uint64_t *ret_players,
                                   struct backup_info *ret_told);

/* "2026-03-01 12:20:20 UTC": the end of the backup's epoch. */
#define BACKUP_TIME_BYTES 32
void backup_write_time(const struct backup_head *head, char ret_text[BACKUP_TIME_BYTES]);

#endif
