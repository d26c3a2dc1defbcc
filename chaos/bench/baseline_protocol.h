/* chaos/bench/baseline_protocol.h -- Wire protocols of the systems that Cairn is compared with
 * (baseline.h): RESP in baseline_redis.c, gRPC in baseline_etcd.c. No I/O. */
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
    int32_t treasure; /* the treasure at `place`, or LOAD_NO_TREASURE */
    const char *tag;  /* Redis Cluster hash tag of the player's keys */
};

/* Protocol state of one connection. */
struct baseline_driver {
    uint32_t copies; /* replicas that Redis waits for */
    uint32_t batch;  /* claims per request; above 1 only for Redis, where it is a pipeline */
    uint32_t asked;  /* number of the latest complete request, starting at 1 */
    uint32_t answered;
    uint32_t claims_asked, claims_answered; /* Redis: of the requests after those two */
    int64_t capacity;                       /* etcd: remaining HTTP/2 send window, in bytes */
    uint64_t taken;                         /* etcd: bytes received since our last WINDOW_UPDATE */
    char fault[160];
};

enum baseline_news {
    BASELINE_PART,    /* more bytes are needed */
    BASELINE_NOTHING, /* a frame that is not a response */
    BASELINE_OUTCOME, /* of a claim whose request goes on, and so is not acknowledged yet */
    BASELINE_ANSWER,  /* the outcome of a request's last claim, which acknowledges all of them */
    BASELINE_ENDED,   /* end of this claim's stream; rejected, unless it had a response */
    BASELINE_FAULT,   /* protocol error, described in `fault` */
};

struct baseline_reply {
    enum baseline_news news;
    size_t bytes;    /* consumed */
    uint32_t number; /* request number */
    enum outcome outcome;
};

struct baseline_protocol {
    /* Writes the connection preface. */
    void (*greet)(struct baseline_driver *driver, struct writer *out);
    /* Encodes a claim. Every `batch` claims complete a request, whose number is then `asked`.
     * Returns false if it does not fit. */
    bool (*ask)(struct baseline_driver *driver, const struct baseline_claim *claim,
                struct writer *out);
    /* Decodes one reply. Any frames required in response are written to `out`. */
    struct baseline_reply (*hear)(struct baseline_driver *driver, const uint8_t *data, size_t bytes,
                                  struct writer *out);
};

extern const struct baseline_protocol baseline_redis, baseline_etcd;

/* Returns the Redis Cluster hash slot of a tag, below BASELINE_SLOTS. */
#define BASELINE_SLOTS 16384
uint32_t baseline_redis_slot(const char *tag);

#endif
