/* chaos/bench/baseline_protocol.h -- How claims are put to other systems and their answers read, as
 * bytes: Redis' protocol in baseline_redis.c, gRPC in baseline_etcd.c. Pure. */
#ifndef CAIRN_CHAOS_BENCH_BASELINE_PROTOCOL_H
#define CAIRN_CHAOS_BENCH_BASELINE_PROTOCOL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "chaos/load/load_players.h"
#include "cluster/base/bytes.h"
#include "cluster/base/ids.h"
#include "cluster/values/action.h"

struct baseline_claim {
    struct player_id player;
    uint32_t seq;
    struct load_place place;
    int32_t treasure; /* what lies there, or LOAD_NO_TREASURE */
    const char *tag;  /* names the slot of his keys in a Redis Cluster */
};

/* What one connection has said and heard so far. */
struct baseline_driver {
    uint32_t copies; /* replicas that Redis waits for */
    uint32_t asked;  /* the number of the newest claim; the first is 1 */
    uint32_t answered;
    int64_t capacity; /* bytes that etcd takes before it says that it takes more */
    uint64_t taken;   /* bytes of its answers since it was last told the same */
    char fault[160];
};

enum baseline_news {
    BASELINE_PART,    /* more bytes are needed */
    BASELINE_NOTHING, /* something that is no answer */
    BASELINE_ANSWER,
    BASELINE_ENDED, /* nothing more comes for this claim: without an answer it was refused */
    BASELINE_FAULT, /* `fault` says what is wrong */
};

struct baseline_reply {
    enum baseline_news news;
    size_t bytes;    /* that were read */
    uint32_t number; /* the claim's */
    enum outcome outcome;
};

struct baseline_protocol {
    /* What a connection begins with. */
    void (*greet)(struct baseline_driver *speech, struct writer *out);
    /* The claim gets the number `asked`. False: there is no room for it. */
    bool (*ask)(struct baseline_driver *speech, const struct baseline_claim *claim,
                struct writer *out);
    /* Reads one piece of news; what has to be said in return goes to `out`. */
    struct baseline_reply (*hear)(struct baseline_driver *speech, const uint8_t *data, size_t bytes,
                                  struct writer *out);
};

extern const struct baseline_protocol baseline_redis, baseline_etcd;

/* The slot, of BASELINE_SLOTS, in which a Redis Cluster has the keys with this tag. */
#define BASELINE_SLOTS 16384
uint32_t baseline_redis_slot(const char *tag);

#endif
