/* tests/lib/process_load.h -- Load generator: clients that claim almost continuously, and retry
 * unanswered requests with the same seq and content. Occasionally a client repeats an answered
 * request, or disconnects right after sending and retries, so that the node has the same request
 * twice at once.
 *
 * Each client has a keep-alive connection and its own players. Single-threaded: all work happens in
 * load_run(). */
#ifndef CAIRN_TESTS_LIB_PROCESS_LOAD_H
#define CAIRN_TESTS_LIB_PROCESS_LOAD_H

#include <stddef.h>
#include <stdint.h>

#include "tests/lib/process.h"
#include "tests/lib/process_http.h"
#include "tests/lib/process_players.h"

#define LOAD_CLIENTS            16
#define LOAD_PLAYERS_PER_CLIENT (FIELD_PLAYERS / LOAD_CLIENTS)
#define LOAD_CLAIMS_MAX         6 /* in a request */
#define LOAD_NODES_MAX          8

struct client {
    struct link link;
    uint32_t first_player;
    uint64_t again_at_ms; /* earliest time of the next attempt */
    uint64_t sent_at_ms;
    uint64_t made_at_ms; /* when the current request was created */
    bool waits;          /* sent, and not answered */
    bool repeat;         /* answered, and being sent again */
    /* The current request; none if `count` is 0. */
    uint32_t count;
    uint32_t player[LOAD_CLAIMS_MAX], claim[LOAD_CLAIMS_MAX];
    char text[512 + LOAD_CLAIMS_MAX * FIELD_CLAIM_BYTES];
    size_t bytes;
};

struct load {
    struct players *players;
    struct client clients[LOAD_CLIENTS];
    bool finishing; /* no new requests */
    /* Each request goes to a random one of these. */
    struct process *const *nodes;
    uint32_t node_count;
    uint64_t patience_ms; /* timeout before retrying at another node; 0: none */
    uint64_t pause_ms;    /* with several nodes, a client's longest pause between requests */
    /* Statistics. */
    uint64_t answers, refused; /* 200; 503 and `unavailable` */
    uint64_t unanswered;       /* connections that ended during a request */
    uint64_t cut;              /* ... in the middle of its answer */
    uint64_t slowest_ms;       /* longest successful attempt */
    uint64_t longest_ms;       /* longest request, including all retries */
};

void load_init(struct load *load, struct players *players);
void load_fini(struct load *load);

/* Uploads the hunt and waits until it is active. */
void load_put_hunt(struct process *process);

/* Runs for `run_ms`, or until the node has exited. */
void load_run(struct load *load, struct process *process, uint64_t run_ms);

/* After the node has exited, reads the remaining responses until every connection has ended. */
void load_drain(struct load *load);

/* Runs until every claim made is acknowledged. */
void load_finish(struct load *load, struct process *process);

/* The same for several nodes, which may stop and start meanwhile. A request goes to any ready node,
 * and is retried at another. */
void load_run_at(struct load *load, struct process *const *nodes, uint32_t count, uint64_t run_ms);
void load_finish_at(struct load *load, struct process *const *nodes, uint32_t count);

#endif
