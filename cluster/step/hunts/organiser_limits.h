/* cluster/step/hunts/organiser_limits.h -- Admission of an organiser's requests to the system
 * group, on its leader. It keeps one organiser from filling the logs, the archive, or a table that
 * other hunts need.
 *
 * Each link has two balances. Every record but a pause costs one change. A file also costs its
 * bytes, and a whole definition its bytes for each log that it enters. A request needs only the
 * balances that it draws on, because the second can be in debt for a long time: resuming, closing
 * or revealing a hunt does not wait for it.
 *
 * Balances are kept in memory only, so a node that has not led before starts with full ones. */
#ifndef CAIRN_CLUSTER_STEP_HUNTS_ORGANISER_LIMITS_H
#define CAIRN_CLUSTER_STEP_HUNTS_ORGANISER_LIMITS_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/system/system_state.h"

struct cluster;
struct effect;

struct organiser_account {
    struct name hunt;
    uint8_t token_hash[ORGANISER_HASH_BYTES];
    uint64_t changes_full_us, bytes_full_us; /* base/rate.h */
    uint64_t throttled;
};

/* Charges the hunt's organiser for a record that is about to be proposed. If it must not be,
 * returns false and fills in the `defined` part of the reply. */
bool organiser_limits_charge(struct cluster *cluster, const struct hunt *hunt,
                             const struct record *record, struct effect *ret_refusal);

#endif
