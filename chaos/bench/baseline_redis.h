/* chaos/bench/baseline_redis.h -- The wire protocol of cairn-rival (baseline.h), without I/O.
 *
 * A request is a pipeline: one FCALL per claim, of the function loaded by tests/bench/rivals.py,
 * followed by one WAIT for a replica. A read is one FCALL_RO. The server responds in request order.
 */
#ifndef CAIRN_CHAOS_BENCH_BASELINE_REDIS_H
#define CAIRN_CHAOS_BENCH_BASELINE_REDIS_H

#include <stddef.h>
#include <stdint.h>

#include "chaos/load/load_players.h"
#include "chaos/load/load_reads.h"
#include "cluster/base/bytes.h"
#include "cluster/base/ids.h"
#include "cluster/values/action.h"

struct baseline_claim {
    struct player_id player;
    uint32_t seq;
    struct load_place place;
    const char *tag; /* hash tag of the player's keys, of at most BASELINE_TAG_BYTES */
};
#define BASELINE_TAG_BYTES 8

void baseline_redis_request(struct writer *out, const struct baseline_claim *claims,
                            uint32_t count);
/* Of `about`, only the player and the tag are used. */
void baseline_redis_read(struct writer *out, enum load_read read,
                         const struct baseline_claim *about);

struct baseline_reply {
    size_t bytes; /* consumed */
    enum outcome outcome;
    char fault[160];
};

/* Decodes the reply to one claim, and for a request's last claim also the reply to WAIT. Returns
 * STATUS_TRUNCATED if more bytes are needed, or STATUS_INVALID with `fault` set. */
MUST_USE enum status baseline_redis_reply(const uint8_t *data, size_t bytes, bool is_last,
                                          struct baseline_reply *ret_reply);
/* Likewise for a read, whose reply is one string. */
MUST_USE enum status baseline_redis_document(const uint8_t *data, size_t bytes,
                                             struct baseline_reply *ret_reply);

/* Returns the hash slot of a tag, below BASELINE_SLOTS. */
#define BASELINE_SLOTS 16384
uint32_t baseline_redis_slot(const char *tag);

#endif
