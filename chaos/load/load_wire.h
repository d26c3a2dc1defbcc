/* chaos/load/load_wire.h -- cairn-load's codec for claims and results, in JSON or protobuf. */
#ifndef CAIRN_CHAOS_LOAD_LOAD_WIRE_H
#define CAIRN_CHAOS_LOAD_LOAD_WIRE_H

#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <jansson.h>

#include "chaos/load/load.h"
#include "chaos/load/load_players.h"
#include "cluster/base/arena.h"
#include "cluster/base/status.h"
#include "cluster/values/action.h"
#include "cluster/values/result.h"
#include "node/base/json_text.h"
#include "node/http/http_client.h"
#include "proto/actions.h"

#define LOAD_WIRE_BYTES_MAX ((size_t)4 << 20) /* of a response, compressed or not */

/* Buffers for one request being encoded, or one response being decoded, at a time. */
struct load_wire {
    enum load_format format;
    bool keeps_json; /* set by the caller, for records that have every member of a JSON result */
    struct json_text text;
    struct arena arena;             /* protobuf, and `results` */
    void *frame;                    /* an LZ4 frame, or its decompressed content */
    json_t *root;                   /* the response if jansson parsed it, otherwise NULL */
    struct actions_results results; /* the response if `root` is NULL */
};

/* The fini accepts a zeroed struct. May return STATUS_NO_MEMORY. */
MUST_USE enum status load_wire_init(struct load_wire *wire, enum load_format format);
void load_wire_fini(struct load_wire *wire);

struct load_wire_claims {
    const struct load_players *players;
    const struct load_claim *const *list;
    uint32_t count;
};

/* Sets the content type, headers and body of a POST /hunt with these actions, which are either all
 * claims or all reactions. They stay valid until the next request or response. May return
 * STATUS_NO_MEMORY. */
MUST_USE enum status load_wire_request(struct load_wire *wire, const char *hunt,
                                       const struct load_wire_claims *claims,
                                       struct http_call *call);

/* Parses a response. Returns the number of results, or 0 if it is invalid. */
size_t load_wire_answer(struct load_wire *wire, const struct http_response *response);
void load_wire_forget(struct load_wire *wire); /* frees the parsed response */

/* One result, in one of two forms. Valid until load_wire_forget. */
struct load_wire_result {
    const json_t *json;
    const struct result *decoded; /* from JSON: only the player, seq, outcome and treasure id */
};
struct load_wire_result load_wire_result(const struct load_wire *wire, size_t at);

/* Extracts the outcome of a result; OUTCOME_NONE if it is unrecognised. Returns STATUS_INVALID if
 * the result does not match the claim. */
MUST_USE enum status load_wire_read(enum outcome *ret_outcome, int32_t *ret_treasure,
                                    const struct load_wire_result *result,
                                    const struct load_players *players,
                                    const struct load_claim *claim);

/* One line of the record file. */
struct load_wire_record {
    const char *node; /* target of the last attempt */
    const struct http_url *targets;
    uint64_t failed_at;                    /* bit i: an attempt at targets[i] brought no result */
    uint64_t invoked_us, returned_us;      /* Unix time, monotonic within a run */
    const struct load_wire_result *result; /* NULL: unknown, no result arrived */
};

/* Appends the line. Check ferror(file) for failures. */
void load_wire_record(FILE *file, struct json_text *text, const struct load_players *players,
                      const struct load_claim *claim, const struct load_wire_record *record);

#endif
