/* tests/lib/fake_node.h -- A fake node that can be slow, busy or lossy, and tools that run against
 * it. */
#ifndef CAIRN_TESTS_LIB_FAKE_NODE_H
#define CAIRN_TESTS_LIB_FAKE_NODE_H

#include <sys/types.h>

#include <event2/event.h>
#include <jansson.h>

#include "node/http/http.h"

#define OUTPUT_BYTES 262144
#define WORDS_MAX    24
#define PLAYER       "4be0643f-1d98-573b-97cd-ca98a65347dd"

/* Faults that the fake node applies to claim requests. */
struct fake_faults {
    uint32_t busy;              /* number of requests to answer with 503 */
    uint32_t unavailable;       /* number of first claims to judge but report as such */
    uint32_t silent;            /* number of requests to judge and never answer */
    int hangs_ms;               /* stalls this long before the next request, once */
    int halts_ms;               /* suspends the tool this long, once */
    bool stops;                 /* stops listening after the first request */
    bool forbids;               /* the hunt's page is for administrators */
    bool refuses;               /* 422, always */
    const char *get_error_code; /* the code of a 503 to every GET; may be NULL */
    bool mixes_up;              /* returns another player's result */
    const char *cluster;        /* its /v1/cluster body; NULL: the default */
    const char *later;          /* replaces it after 50 claim requests; may be NULL */
};

struct fake {
    struct event_base *base;
    struct http_server *server;
    struct fake_faults faults;
    uint32_t protobuf; /* number of protobuf requests */
    json_t *claims;    /* each "player seq" with its content, as first sent */
    json_t *found;     /* each "player treasure" */
    json_t *last_seqs;
    bool behind;       /* the next /v1/cluster response is out of date */
    uint32_t requests; /* with claims */
    uint32_t repeated; /* claims that had been judged before */
    uint32_t changed;  /* of these, with other content */
    uint32_t pages;    /* of players */
    uint32_t scrapes;  /* of the metrics */
    struct http_request *held[8];
    size_t held_count;
    char url[96];
    int closed;
    char closed_url[96];
    char last_target[256];
    char last_type[64];
    char last_authorization[64];
    pid_t tool;
    int readers;       /* pipes of the tool that are still open */
    const char *input; /* the file that is the tool's standard input; NULL: ours */
};

/* The fake serves on `base`, which it does not own. */
struct fake *fake_new(struct event_base *base);
void fake_free(struct fake *fake);

/* A fixture whose state is a fake with an event base of its own. */
int fake_set_up(void **state);
int fake_tear_down(void **state);

/* --- Running a tool (fake_node_tool.c) -------------------------------------------------------- */

struct output {
    struct fake *fake;
    int fd;
    struct event *event;
    size_t used;
    char text[OUTPUT_BYTES];
};

struct run {
    int code; /* exit code, or -1 when it was killed */
    struct output out, error;
};

#define WORDS(...) ((const char *const[]){__VA_ARGS__, NULL})

/* Runs "PROGRAM words..." to completion while the fake node serves. The caller frees the result. */
struct run *tool_run(struct fake *fake, const char *program, const char *const *words);

/* Parses the output of --json, which must be one object on one line. The caller releases it. */
json_t *tool_object(const struct run *run);

void tool_assert_contains(const char *text, const char *part);

#endif
