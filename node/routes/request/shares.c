#include "node/routes/request/shares.h"

#include <stdlib.h>
#include <sys/queue.h>

#include "cluster/base/check.h"
#include "cluster/base/rate.h"
#include "node/base/clock.h"
#include "node/base/loop.h"
#include "node/routes/request/reply.h"

#define RECENT_US ((uint64_t)SHARE_RECENT_MS * 1000)
#define WAIT_US   ((uint64_t)SHARES_WAIT_MS * 1000)

/* Time slice for resumed requests, the same as for new ones. */
#define SLICE_US 500

struct share_rule {
    const char *reason;
    uint32_t units_max;  /* 0: a quarter of limits.waiting_actions */
    uint32_t recent_max; /* 0: no limit */
    uint32_t node_max;   /* units of all slots; 0: no limit */
};

static const struct share_rule rule_by_kind[SHARE_KINDS] = {
    [SHARE_QUERIES] = {"query", SHARE_QUERIES_MAX, SHARE_RECENT_QUERIES_MAX, 0},
    [SHARE_COMMANDS] = {"command", SHARE_COMMANDS_MAX, 0, 0},
    [SHARE_FORWARDS] = {"forward", SHARE_FORWARDS_MAX, 0, 0},
    [SHARE_BODIES] = {"body", SHARE_BODIES_MAX, 0, 0},
    [SHARE_SIGNATURES] = {"signature", SHARE_SIGNATURES_MAX, 0, 0},
    [SHARE_ACTIONS] = {"actions", 0, 0, 0},
    [SHARE_FILES] = {"file", SHARE_FILES_MAX, 0, SHARE_FILES_NODE_MAX},
    [SHARE_CHANGES] = {"change", SHARE_CHANGES_MAX, 0, 0},
    [SHARE_BARRIERS] = {"consistent", SHARE_BARRIERS_MAX, 0, 0},
    [SHARE_CODES] = {"code", 0, 0, 0},
};

/* The burst covers two periods of the timer that serves the queues. */
static const struct rate codes_rate = {SHARE_CODES_NODE_PER_S * 2 * SHARE_RECENT_MS / 1000,
                                       SHARE_CODES_NODE_PER_S};

enum use_state { USE_NONE, USE_WAITING, USE_RECENT, USE_RUNNING };

/* One request's use of one share. */
struct share_use {
    TAILQ_ENTRY(share_use) entry; /* in its share's `waiting` or `recent`, as its state says */
    enum use_state state;
    struct share *share;
    struct http_request *request;
    struct share_need need;
    size_t body_bytes;
    uint64_t since_us; /* when it began to wait or to run */
};
TAILQ_HEAD(share_uses, share_use);

/* One slot's share of one resource. */
struct share {
    TAILQ_ENTRY(share) entry; /* in shares->queues while requests wait */
    struct shares *shares;
    const struct share_rule *rule;
    struct share_uses waiting, recent; /* oldest first */
    size_t waiting_bytes;
    uint32_t units, recent_count;
};

struct shares {
    struct node *node;
    struct loop_event *work; /* armed while any request waits */
    TAILQ_HEAD(, share) queues;
    uint32_t queue_count;
    uint32_t units[SHARE_KINDS]; /* of all slots */
    uint64_t codes_full_us;      /* cluster/base/rate.h */
    uint64_t throttled[SHARE_KINDS];
    struct log_limit logs[SHARE_KINDS];
    struct share *slots[HTTP_SLOTS]; /* SHARE_KINDS each, allocated on first use */
};

/* --- Running */

static void age(struct share_use *use)
{
    TAILQ_REMOVE(&use->share->recent, use, entry);
    use->share->recent_count--;
    use->state = USE_RUNNING;
}

static uint32_t *node_units(const struct share *share)
{
    return &share->shares->units[share->rule - rule_by_kind];
}

static bool is_for_codes(const struct share *share)
{
    return share->rule == &rule_by_kind[SHARE_CODES];
}

static bool has_room(struct share *share, uint64_t now_us)
{
    if (is_for_codes(share))
        return rate_wait_us(&codes_rate, share->shares->codes_full_us, now_us) == 0;
    const struct share_rule *rule = share->rule;
    const uint32_t units_max =
        rule->units_max != 0 ? rule->units_max
                             : node_config(share->shares->node)->limits.waiting_actions / 4 + 1;
    while (share->recent_count > 0 && now_us - TAILQ_FIRST(&share->recent)->since_us >= RECENT_US)
        age(TAILQ_FIRST(&share->recent));
    return share->units < units_max &&
           (rule->node_max == 0 || *node_units(share) < rule->node_max) &&
           (rule->recent_max == 0 || share->recent_count < rule->recent_max);
}

static void start(struct share_use *use, uint64_t now_us)
{
    struct share *share = use->share;
    if (is_for_codes(share))
        rate_charge(&codes_rate, &share->shares->codes_full_us, 1, now_us);
    share->units += use->need.units;
    *node_units(share) += use->need.units;
    use->since_us = now_us;
    use->state = share->rule->recent_max != 0 ? USE_RECENT : USE_RUNNING;
    if (use->state == USE_RECENT) {
        TAILQ_INSERT_TAIL(&share->recent, use, entry);
        share->recent_count++;
    }
}

/* This runs inside replies, and so inside the core's callbacks, which must not start requests. */
static void finish(struct share_use *use)
{
    struct share *share = use->share;
    if (use->state == USE_RECENT)
        age(use);
    share->units -= use->need.units;
    *node_units(share) -= use->need.units;
    use->state = USE_NONE;
    if (!TAILQ_EMPTY(&share->waiting) ||
        (share->rule->node_max != 0 && share->shares->queue_count > 0))
        loop_timer_now(share->shares->work);
}

/* --- Waiting */

static void enqueue(struct share_use *use, uint64_t now_us)
{
    struct share *share = use->share;
    if (TAILQ_EMPTY(&share->waiting)) {
        TAILQ_INSERT_TAIL(&share->shares->queues, share, entry);
        share->shares->queue_count++;
        loop_timer_now(share->shares->work);
    }
    TAILQ_INSERT_TAIL(&share->waiting, use, entry);
    share->waiting_bytes += use->body_bytes;
    use->since_us = now_us;
    use->state = USE_WAITING;
}

static void dequeue(struct share_use *use)
{
    struct share *share = use->share;
    TAILQ_REMOVE(&share->waiting, use, entry);
    share->waiting_bytes -= use->body_bytes;
    use->state = USE_NONE;
    if (TAILQ_EMPTY(&share->waiting)) {
        TAILQ_REMOVE(&share->shares->queues, share, entry);
        share->shares->queue_count--;
    }
}

static void refuse(const struct share *share, struct http_request *request)
{
    if (is_for_codes(share))
        routes_refuse_wrong_codes(request);
    else
        routes_refuse(request, 503, "overloaded", NULL,
                      "too many requests from this address are in progress; retry shortly");
}

/* Resumes or rejects the first waiting request. Returns false if it has to wait on. An overdue
 * request still runs if there is room: in a flood, the first one may always be overdue. */
static bool advance(struct share *share, uint64_t now_us)
{
    struct share_use *use = TAILQ_FIRST(&share->waiting);
    const bool full = !has_room(share, now_us);
    if (full && now_us - use->since_us < WAIT_US)
        return false;
    dequeue(use);
    if (full) {
        refuse(share, use->request);
        return true;
    }
    start(use, now_us);
    if (use->need.resume != NULL)
        use->need.resume(use->need.context);
    else
        http_request_handle_again(use->request);
    return true;
}

/* Returns the time until a running query stops being recent, at most RECENT_US. That is also
 * precise enough for the deadline of waiting requests. */
static uint64_t next_change_us(const struct shares *shares, uint64_t now_us)
{
    uint64_t oldest_us = now_us;
    const struct share *share;
    TAILQ_FOREACH(share, &shares->queues, entry)
    {
        const struct share_use *use = TAILQ_FIRST(&share->recent);
        if (use != NULL && use->since_us < oldest_us)
            oldest_us = use->since_us;
    }
    return now_us - oldest_us < RECENT_US ? RECENT_US - (now_us - oldest_us) : 0;
}

/* Serves the queues round robin, one request each. */
static void on_work(void *context)
{
    struct shares *shares = context;
    const uint64_t until_us = clock_monotonic_us() + SLICE_US;
    for (uint32_t blocked = 0; blocked < shares->queue_count;) {
        struct share *share = TAILQ_FIRST(&shares->queues);
        TAILQ_REMOVE(&shares->queues, share, entry);
        TAILQ_INSERT_TAIL(&shares->queues, share, entry);
        if (!advance(share, node_monotonic_us(shares->node))) {
            blocked++;
        } else if (clock_monotonic_us() < until_us) {
            blocked = 0;
        } else {
            loop_timer_now(shares->work);
            return;
        }
    }
    if (shares->queue_count > 0)
        loop_timer_after(shares->work, next_change_us(shares, node_monotonic_us(shares->node)));
}

/* --- Requests */

static void on_ended(void *state)
{
    struct share_use *uses = state;
    for (int kind = 0; kind < SHARE_KINDS; kind++) {
        if (uses[kind].state == USE_WAITING)
            dequeue(&uses[kind]);
        else if (uses[kind].state != USE_NONE)
            finish(&uses[kind]);
    }
    free(uses);
}

/* Returns the request's use of this kind, or NULL if out of memory. */
static struct share_use *find_use(struct http_request *request, enum share_kind kind)
{
    struct share_use *uses = http_request_watcher(request);
    if (uses == NULL) {
        uses = calloc(SHARE_KINDS, sizeof *uses);
        if (uses == NULL)
            return NULL;
        http_request_watch(request, uses, on_ended);
    }
    return &uses[kind];
}

/* Returns the slot's share of this kind, or NULL if out of memory. */
static struct share *find_share(struct shares *shares, uint16_t slot, enum share_kind kind)
{
    if (shares->slots[slot] != NULL)
        return &shares->slots[slot][kind];
    struct share *all = calloc(SHARE_KINDS, sizeof *all);
    if (all == NULL)
        return NULL;
    for (int i = 0; i < SHARE_KINDS; i++) {
        all[i].shares = shares;
        all[i].rule = &rule_by_kind[i];
        TAILQ_INIT(&all[i].waiting);
        TAILQ_INIT(&all[i].recent);
    }
    shares->slots[slot] = all;
    return &all[kind];
}

bool shares_acquire(struct shares *shares, struct http_request *request,
                    const struct share_need *need)
{
    const enum share_kind kind = need->kind;
    CHECK(kind > SHARE_NONE && kind < SHARE_KINDS);
    const struct http_caller caller = http_request_caller(request);
    struct share *share = find_share(shares, caller.slot, kind);
    struct share_use *use = share != NULL ? find_use(request, kind) : NULL;
    if (use == NULL) {
        routes_refuse_memory(request);
        return false;
    }
    CHECK(use->state != USE_WAITING);
    if (use->state != USE_NONE)
        return true;
    *use = (struct share_use){.share = share,
                              .request = request,
                              .need = *need,
                              .body_bytes = http_request_body_bytes(request)};
    use->need.units += need->units == 0;
    const uint64_t now_us = node_monotonic_us(shares->node);
    if (TAILQ_EMPTY(&share->waiting) && has_room(share, now_us)) {
        start(use, now_us);
        return true;
    }
    shares->throttled[kind]++;
    http_caller_warn(&shares->logs[kind], SHARES_THROTTLING_TEXT,
                     log_text("reason", rule_by_kind[kind].reason), &caller, now_us / 1000);
    if (share->waiting_bytes < SHARES_WAITING_BYTES_MAX)
        enqueue(use, now_us);
    else
        refuse(share, request);
    return false;
}

void shares_return(struct http_request *request, enum share_kind kind)
{
    struct share_use *uses = http_request_watcher(request);
    if (uses == NULL || uses[kind].state == USE_NONE)
        return;
    CHECK(uses[kind].state != USE_WAITING);
    finish(&uses[kind]);
}

const char *shares_reason(enum share_kind kind)
{
    return rule_by_kind[kind].reason;
}

uint64_t shares_throttled(const struct shares *shares, enum share_kind kind)
{
    return shares->throttled[kind];
}

/* --- Lifecycle */

struct shares *shares_new(struct node *node)
{
    struct shares *shares = calloc(1, sizeof *shares);
    if (shares == NULL)
        return NULL;
    shares->node = node;
    TAILQ_INIT(&shares->queues);
    shares->work = loop_timer_new(node_base(node), LOOP_REQUESTS, on_work, shares);
    if (shares->work != NULL)
        return shares;
    free(shares);
    return NULL;
}

void shares_free(struct shares *shares)
{
    if (shares == NULL)
        return;
    CHECK(shares->queue_count == 0);
    for (size_t slot = 0; slot < HTTP_SLOTS; slot++)
        free(shares->slots[slot]);
    loop_event_free(shares->work);
    free(shares);
}
