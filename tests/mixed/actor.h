/* tests/mixed/actor.h -- A version-neutral wrapper around a node's core, so that cores of two
 * releases can run in one world. actor.c is compiled twice: against this tree's headers and against
 * the first release's. The two builds share only this file and encoded bytes.
 *
 * The world performs an actor's effects synchronously, in the order in which they are emitted. */
#ifndef CAIRN_TESTS_MIXED_ACTOR_H
#define CAIRN_TESTS_MIXED_ACTOR_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define ACTOR_RANGES 3
#define ACTOR_NODES  3

struct actor;

struct actor_now {
    uint64_t monotonic_us, physical_us;
};

struct actor_entry {
    uint64_t term;
    uint32_t type, bytes;
    const uint8_t *data;
};

struct actor_hard_state {
    uint64_t term, vote, replica;
};

/* The stored state of a group: the snapshot's chunks, if any, and the entries after the compacted
 * prefix. */
struct actor_stored {
    uint32_t group;
    struct actor_hard_state hard_state;
    uint64_t snapshot_index, snapshot_term;
    const struct actor_entry *chunks; /* only `data` and `bytes` are used */
    uint32_t chunk_count;
    uint64_t first; /* index of entries[0] */
    const struct actor_entry *entries;
    uint32_t count;
};

struct actor_result {
    uint64_t token;
    uint8_t player[16];
    uint32_t seq, outcome, points, treasure;
    uint64_t hlc, epoch, log_index;
    bool replayed;
};

enum actor_wish_kind {
    ACTOR_SEND,       /* node, data: a message frame; index: the stamp */
    ACTOR_HARD_STATE, /* hard_state */
    ACTOR_APPEND,     /* index of the first, entries, count */
    ACTOR_TRUNCATE,   /* index: the first entry to remove */
    ACTOR_COMPACT,    /* index of the snapshot, term, through */
    ACTOR_SNAPSHOT_BEGIN,
    ACTOR_SNAPSHOT_CHUNK, /* data, count: its number */
    ACTOR_SNAPSHOT_COMMIT,
    ACTOR_SNAPSHOT_ABORT,
    ACTOR_TURN_ENDS, /* index: the ticket of the turn's write */
    ACTOR_RESULT,    /* result */
    ACTOR_DEFINED,   /* count: 0 if accepted; index: the activation epoch */
    ACTOR_NOTE,      /* text; count: above 0 for an error */
};

struct actor_wish {
    enum actor_wish_kind kind;
    uint32_t group;
    uint64_t node, index, term, through;
    const uint8_t *data;
    uint32_t bytes, count;
    const struct actor_entry *entries;
    struct actor_hard_state hard_state;
    const struct actor_result *result;
    const char *text;
};

/* The callbacks through which an actor reaches the world. */
struct actor_world {
    void *context;
    void (*wish)(void *context, const struct actor_wish *wish);
    /* Reads at least one entry, starting at `first`. The data is valid until the next call. */
    const struct actor_entry *(*read)(void *context, uint32_t group, uint64_t first, uint64_t last,
                                      uint32_t *ret_count);
};

struct actor_start {
    uint32_t number; /* 0 to ACTOR_NODES - 1; the node id is number + 1 */
    uint64_t boot, seed;
    uint64_t first_epoch;
    uint32_t epoch_ms, snapshot_bytes;
    const struct actor_stored *stored; /* none: bootstrap with the other nodes */
    uint32_t stored_count;
    struct actor_now now;
};

enum actor_link {
    ACTOR_LINK_UP,
    ACTOR_LINK_DOWN,
    ACTOR_LINK_REFUSED,
};

/* A summary of a core's state, for comparison between nodes. */
struct actor_state {
    uint64_t applied[ACTOR_RANGES], digest[ACTOR_RANGES];
    uint64_t settled_next[ACTOR_RANGES];
    uint32_t leads;
    bool complete; /* a complete board exists */
    uint64_t board_epoch, board_digest;
};

/* The entry points of one release's core. */
struct actor_program {
    struct actor *(*start)(const struct actor_start *start, const struct actor_world *world);
    void (*end)(struct actor *actor);
    void (*tick)(struct actor *actor, struct actor_now now);
    void (*persisted)(struct actor *actor, struct actor_now now, uint64_t ticket);
    void (*receive)(struct actor *actor, struct actor_now now, const struct actor_wish *message,
                    uint64_t boot);
    void (*link)(struct actor *actor, struct actor_now now, uint64_t node, enum actor_link link);
    /* `action` is in its canonical encoding. */
    void (*act)(struct actor *actor, struct actor_now now, uint64_t token, const uint8_t *action,
                size_t bytes);
    void (*define)(struct actor *actor, struct actor_now now, const uint8_t *definition,
                   size_t bytes);
    /* Reports that `chunks` chunks were written or, if it is 0, that the snapshot is stored. */
    void (*snapshot)(struct actor *actor, struct actor_now now, uint32_t group, uint64_t index,
                     uint32_t chunks);
    void (*look)(const struct actor *actor, struct actor_state *ret_state);
};

/* The cores of this tree and of the first release. */
extern const struct actor_program actor_program;
extern const struct actor_program first_actor_program;

#endif
