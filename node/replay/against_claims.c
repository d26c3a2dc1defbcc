#include "node/replay/against_claims.h"

#include <stdlib.h>

#include "cluster/base/arena.h"
#include "cluster/base/bytes.h"
#include "cluster/base/check.h"
#include "cluster/hunt/engine_events.h"
#include "cluster/values/record.h"

#define ARENA_KEEP_BYTES ((size_t)1 << 20)

struct pending {
    uint64_t number;
    struct player_id player;
    uint32_t seq;
    uint16_t hunt;
};

struct pending_list {
    struct pending *list;
    uint32_t count, capacity;
};

/* One range, and its next claim. */
struct against_claims_lane {
    struct range_state *state;
    struct log_reader log;
    uint32_t range;
    uint64_t played; /* bitmap of omitted hunts */
    /* The last applied entry: its results, and the actions from `next` on that are still unread. */
    struct arena arena;
    struct range_applied applied;
    struct reader actions;
    uint32_t next;
    struct action action;
    const struct result *result;
    struct pending_list pending;
};

struct against_claims {
    struct against_claims_lane *lanes;
    uint32_t count;
    struct against_claims_lane **heap; /* min-heap of lanes by their next claim */
    uint32_t heap_count;
    bool begun;
    uint64_t handed; /* claims so far */
    struct against_decided *decided;
    uint32_t decided_count, decided_returned, decided_capacity;
    struct against_deleted *deleted;
    struct name left_out[HUNTS_MAX];
    uint32_t left_out_count;
};

/* --- Hunts played before the logs begin ------------------------------------------------------- */

static bool was_played(struct range_state *state, uint16_t hunt)
{
    struct engine_event_position position;
    struct engine_events events = {
        .hunt = hunt,
        .types = UINT32_C(1) << HUNT_EVENT_FOUND | UINT32_C(1) << HUNT_EVENT_PENDING,
        .before = UINT64_MAX,
        .looks = UINT32_MAX,
        .capacity = 1,
        .positions = &position,
    };
    engine_first_events(range_state_engine(state), &events);
    return events.count > 0;
}

static void leave_out_played(struct against_claims *claims)
{
    uint64_t played = 0;
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        const struct definition *definition = NULL;
        bool found = false;
        for (uint32_t i = 0; i < claims->count && !found; i++) {
            uint32_t version;
            definition =
                engine_definition(range_state_engine(claims->lanes[i].state), hunt, &version);
            found = definition != NULL && was_played(claims->lanes[i].state, hunt);
        }
        if (found) {
            played |= UINT64_C(1) << hunt;
            claims->left_out[claims->left_out_count++] = definition->hunt;
        }
    }
    for (uint32_t i = 0; i < claims->count; i++)
        claims->lanes[i].played = played;
}

const char *against_claims_left_out(const struct against_claims *claims, uint32_t at)
{
    return at < claims->left_out_count ? claims->left_out[at].text : NULL;
}

const struct against_deleted *against_claims_deleted(const struct against_claims *claims)
{
    return claims->deleted;
}

/* --- Pending claims --------------------------------------------------------------------------- */

static enum status add_pending(struct pending_list *pending, const struct pending *claim)
{
    if (pending->count == pending->capacity) {
        const uint32_t capacity = 2 * pending->capacity + 64;
        struct pending *more = reallocarray(pending->list, capacity, sizeof *more);
        if (more == NULL)
            return STATUS_NO_MEMORY;
        pending->list = more;
        pending->capacity = capacity;
    }
    pending->list[pending->count++] = *claim;
    return STATUS_OK;
}

static enum status add_decided(struct against_claims *claims, const struct against_decided *decided)
{
    if (claims->decided_count == claims->decided_capacity) {
        const uint32_t capacity = 2 * claims->decided_capacity + 64;
        struct against_decided *more = reallocarray(claims->decided, capacity, sizeof *more);
        if (more == NULL)
            return STATUS_NO_MEMORY;
        claims->decided = more;
        claims->decided_capacity = capacity;
    }
    claims->decided[claims->decided_count++] = *decided;
    return STATUS_OK;
}

bool against_claims_decided(struct against_claims *claims, struct against_decided *ret_decided)
{
    if (claims->decided_returned == claims->decided_count) {
        claims->decided_returned = claims->decided_count = 0;
        return false;
    }
    *ret_decided = claims->decided[claims->decided_returned++];
    return true;
}

/* After a settlement, reports the claims that are no longer pending. */
static enum status report_settled(struct against_claims *claims, struct against_claims_lane *lane)
{
    const struct engine *engine = range_state_engine(lane->state);
    struct pending_list *pending = &lane->pending;
    uint32_t kept = 0;
    enum status status = STATUS_OK;
    for (uint32_t i = 0; i < pending->count; i++) {
        const struct pending claim = pending->list[i];
        struct result receipt = {0};
        const bool known =
            engine_receipt(engine, claim.hunt, &claim.player, claim.seq, &receipt) == STATUS_OK;
        if (status != STATUS_OK || (known && receipt.outcome == OUTCOME_PENDING)) {
            pending->list[kept++] = claim;
            continue;
        }
        const struct against_decided decided = {
            .number = claim.number,
            .outcome = known ? receipt.outcome : OUTCOME_NONE,
            .points = known ? receipt.points : 0,
        };
        status = add_decided(claims, &decided);
    }
    pending->count = kept;
    return status;
}

/* --- One range -------------------------------------------------------------------------------- */

static void forget_entry(struct against_claims_lane *lane)
{
    for (uint32_t i = 0; i < lane->applied.summary_count; i++)
        summary_release(lane->applied.summaries[i]);
    lane->applied = (struct range_applied){0};
    lane->next = 0;
    arena_reset(&lane->arena, ARENA_KEEP_BYTES);
}

/* A hunt number is being reused: the hunt played under it earlier was deleted. */
static void handle_learned(struct against_claims_lane *lane, uint16_t hunt)
{
    uint32_t version;
    if (engine_definition(range_state_engine(lane->state), hunt, &version) == NULL)
        lane->played &= ~(UINT64_C(1) << hunt);
}

static enum status apply_next(struct against_claims *claims, struct against_claims_lane *lane)
{
    uint64_t index;
    struct log_entry entry;
    struct record record;
    forget_entry(lane);
    enum status status = lane->log.next(lane->log.context, &index, &entry);
    if (status != STATUS_OK || entry.type != ENTRY_COMMAND)
        return status;
    const uint64_t settled = range_state_settle_next(lane->state);
    status = range_state_apply(lane->state, index, &entry, &lane->arena, &lane->applied);
    if (status != STATUS_OK)
        return status;
    if (lane->applied.ignored || record_decode(&record, entry.data, entry.bytes) != STATUS_OK) {
        lane->applied.count = 0;
        return STATUS_OK;
    }
    reader_init(&lane->actions, record.body, record.body_bytes);
    if (record.kind == RECORD_LEARN || record.kind == RECORD_VERSION)
        handle_learned(lane, record.hunt);
    return range_state_settle_next(lane->state) != settled ? report_settled(claims, lane)
                                                           : STATUS_OK;
}

/* Returns true if the action is a claim that the hunt's rules judged. */
static bool is_judged_claim(const struct against_claims *claims,
                            const struct against_claims_lane *lane)
{
    const struct result *result = lane->result;
    if (lane->action.kind != ACTION_CLAIM || (lane->played >> lane->action.hunt & 1) != 0)
        return false;
    return result->definition_version != 0 && !result->replayed && !why_rejects(result->why) &&
           result->outcome != OUTCOME_STALE && result->outcome != OUTCOME_CONFLICT &&
           !against_deleted_omit_claim(claims->deleted, lane->action.hunt, result->epoch);
}

/* Returns STATUS_NOT_FOUND at the end of the log. */
static enum status advance(struct against_claims *claims, struct against_claims_lane *lane)
{
    enum status status = STATUS_OK;
    while (status == STATUS_OK) {
        while (lane->next < lane->applied.count) {
            lane->result = &lane->applied.results[lane->next++];
            if (!action_decode(&lane->action, &lane->actions))
                return STATUS_CORRUPT;
            if (is_judged_claim(claims, lane))
                return STATUS_OK;
        }
        status = apply_next(claims, lane);
    }
    return status;
}

/* --- All ranges ------------------------------------------------------------------------------- */

static bool is_earlier(const struct against_claims_lane *a, const struct against_claims_lane *b)
{
    if (a->result->hlc != b->result->hlc)
        return a->result->hlc < b->result->hlc;
    return a->range < b->range;
}

/* Restores the heap order below `at`. */
static void sift_down(struct against_claims *claims, uint32_t at)
{
    struct against_claims_lane **heap = claims->heap;
    for (;;) {
        uint32_t first = at;
        for (uint32_t child = 2 * at + 1; child <= 2 * at + 2 && child < claims->heap_count;
             child++) {
            if (is_earlier(heap[child], heap[first]))
                first = child;
        }
        if (first == at)
            return;
        struct against_claims_lane *lane = heap[at];
        heap[at] = heap[first];
        heap[first] = lane;
        at = first;
    }
}

static enum status begin(struct against_claims *claims, uint32_t *ret_range)
{
    for (uint32_t i = 0; i < claims->count; i++) {
        const enum status status = advance(claims, &claims->lanes[i]);
        if (status == STATUS_OK) {
            claims->heap[claims->heap_count++] = &claims->lanes[i];
        } else if (status != STATUS_NOT_FOUND) {
            *ret_range = i;
            return status;
        }
    }
    for (uint32_t at = claims->heap_count / 2; at > 0; at--)
        sift_down(claims, at - 1);
    claims->begun = true;
    return STATUS_OK;
}

/* Advances past the claim returned last. */
static enum status go_on(struct against_claims *claims, uint32_t *ret_range)
{
    if (!claims->begun)
        return begin(claims, ret_range);
    if (claims->heap_count == 0)
        return STATUS_OK;
    const enum status status = advance(claims, claims->heap[0]);
    if (status != STATUS_OK && status != STATUS_NOT_FOUND) {
        *ret_range = claims->heap[0]->range;
        return status;
    }
    if (status == STATUS_NOT_FOUND)
        claims->heap[0] = claims->heap[--claims->heap_count];
    sift_down(claims, 0);
    return STATUS_OK;
}

enum status against_claims_next(struct against_claims *claims, struct against_claim *ret_claim,
                                uint32_t *ret_range)
{
    const enum status status = go_on(claims, ret_range);
    if (status != STATUS_OK)
        return status;
    if (claims->heap_count == 0)
        return STATUS_NOT_FOUND;
    struct against_claims_lane *lane = claims->heap[0];
    uint32_t version;
    *ret_claim = (struct against_claim){
        .hunt = engine_definition(range_state_engine(lane->state), lane->action.hunt, &version),
        .action = &lane->action,
        .result = lane->result,
    };
    CHECK(ret_claim->hunt != NULL);
    claims->handed++;
    if (lane->result->outcome != OUTCOME_PENDING)
        return STATUS_OK;
    const struct pending pending = {
        .number = claims->handed,
        .player = lane->action.player,
        .seq = lane->action.seq,
        .hunt = lane->action.hunt,
    };
    *ret_range = lane->range;
    return add_pending(&lane->pending, &pending);
}

struct against_claims *against_claims_new(const struct against_range *ranges, uint32_t count,
                                          struct against_deleted *deleted)
{
    CHECK(count > 0);
    struct against_claims *claims = calloc(1, sizeof *claims);
    if (claims == NULL)
        return NULL;
    claims->lanes = calloc(count, sizeof *claims->lanes);
    claims->heap = calloc(count, sizeof(struct against_claims_lane *));
    if (claims->lanes == NULL || claims->heap == NULL) {
        against_claims_free(claims);
        return NULL;
    }
    claims->count = count;
    claims->deleted = deleted;
    for (uint32_t i = 0; i < count; i++) {
        claims->lanes[i] = (struct against_claims_lane){
            .state = ranges[i].state, .log = ranges[i].log, .range = i};
        arena_init(&claims->lanes[i].arena);
    }
    leave_out_played(claims);
    return claims;
}

void against_claims_free(struct against_claims *claims)
{
    if (claims == NULL)
        return;
    for (uint32_t i = 0; i < claims->count; i++) {
        forget_entry(&claims->lanes[i]);
        arena_fini(&claims->lanes[i].arena);
        free(claims->lanes[i].pending.list);
    }
    free(claims->decided);
    free(claims->heap);
    free(claims->lanes);
    free(claims);
}
