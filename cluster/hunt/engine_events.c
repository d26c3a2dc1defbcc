#include "cluster/hunt/engine_events.h"

#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "cluster/hunt/engine_internal.h"

/* A cursor over both lists: the next unvisited records or, backwards, the last visited. */
struct engine_events_walk {
    const struct engine *engine;
    struct engine_events *events;
    struct receipts_marks marks; /* of all treasures of the hunt */
    uint32_t receipt, decision;
};

static struct engine_events_walk begin(const struct engine *engine, struct engine_events *events,
                                       uint64_t from)
{
    CHECK(events->looks > 0);
    CHECK(events->capacity > 0);
    const struct receipts *receipts = &engine->receipts;
    const struct decisions *decisions = &engine->decisions;
    const struct hunt_state *hunt = engine_hunt(engine, events->hunt);
    struct engine_events_walk walk = {
        .engine = engine,
        .events = events,
        .receipt =
            engine_seek(&receipts->list->hlc, sizeof receipts->list[0], receipts->count, from),
        .decision =
            engine_seek(&decisions->list->hlc, sizeof decisions->list[0], decisions->count, from),
    };
    for (uint32_t number = 0; hunt != NULL && number < hunt->names_count; number++)
        receipts_mark(&walk.marks, events->hunt, (uint16_t)number);
    events->count = 0;
    events->through = UINT64_MAX;
    return walk;
}

static enum hunt_event_type judged_type(const struct receipt *receipt)
{
    return receipt->outcome == OUTCOME_FOUND ? HUNT_EVENT_FOUND : HUNT_EVENT_PENDING;
}

static enum hunt_event_type correction_type(const struct corrected *corrected)
{
    if (corrected->kind == CORRECTED_ERASURE)
        return HUNT_EVENT_ERASED;
    switch ((enum correction_kind)corrected->kind) {
    case CORRECTION_BAN:
        return HUNT_EVENT_BANNED;
    case CORRECTION_UNBAN:
        return HUNT_EVENT_UNBANNED;
    case CORRECTION_ADJUST:
    case CORRECTION_WITHDRAW:
        return HUNT_EVENT_ADJUSTED;
    case CORRECTION_VOID:
        return HUNT_EVENT_VOIDED;
    case CORRECTION_GRANT: /* its receipt is the event */
    case CORRECTION_TIME:
    case CORRECTION_KINDS:
        break;
    }
    UNREACHABLE();
}

/* Returns the decision's event type, and its player's slot. */
static enum hunt_event_type decided_type(const struct engine *engine,
                                         const struct decision *decision, uint32_t *ret_player)
{
    if (decision->kind == DECISION_WON) {
        *ret_player = awards_at(&engine->awards, decision->of)->player;
        return HUNT_EVENT_WON;
    }
    if (decision->kind == DECISION_LOST) {
        *ret_player = receipts_at(&engine->receipts, decision->of)->player;
        return HUNT_EVENT_LOST;
    }
    const struct corrected *corrected = corrections_at(&engine->corrections, decision->of);
    *ret_player = corrected->player;
    return correction_type(corrected);
}

static void enter(struct engine_events_walk *walk, enum hunt_event_type type, uint32_t player,
                  const struct engine_event_position *position)
{
    struct engine_events *events = walk->events;
    const struct player *record = &walk->engine->players.records[player];
    if ((events->types >> type & 1) != 0 && record->hunt == events->hunt &&
        !(record->banned && (events->types & HUNT_EVENTS_SKIP_BANNED) != 0))
        events->positions[events->count++] = *position;
}

static void visit_receipt(struct engine_events_walk *walk, uint32_t at)
{
    const struct receipt *receipt = &walk->engine->receipts.list[at];
    enter(walk, judged_type(receipt), receipt->player,
          &(struct engine_event_position){.hlc = receipt->hlc, .at = at});
}

static void visit_decision(struct engine_events_walk *walk, uint32_t at)
{
    const struct decision *decision = &walk->engine->decisions.list[at];
    uint32_t player;
    const enum hunt_event_type type = decided_type(walk->engine, decision, &player);
    enter(walk, type, player,
          &(struct engine_event_position){.hlc = decision->hlc, .at = at, .decided = true});
}

/* --- Forwards --------------------------------------------------------------------------------- */

static uint64_t next_receipt(const struct engine_events_walk *walk)
{
    const struct receipts *receipts = &walk->engine->receipts;
    return walk->receipt < receipts->count ? receipts->list[walk->receipt].hlc : UINT64_MAX;
}

static uint64_t next_decision(const struct engine_events_walk *walk)
{
    const struct decisions *decisions = &walk->engine->decisions;
    return walk->decision < decisions->count ? decisions->list[walk->decision].hlc : UINT64_MAX;
}

static uint64_t next_stamp(const struct engine_events_walk *walk)
{
    const uint64_t receipt = next_receipt(walk), decision = next_decision(walk);
    return receipt < decision ? receipt : decision;
}

static void step(struct engine_events_walk *walk)
{
    const struct receipts *receipts = &walk->engine->receipts;
    if (next_decision(walk) < next_receipt(walk))
        visit_decision(walk, walk->decision++);
    else if (receipts_may_share(receipts, walk->receipt, &walk->marks))
        visit_receipt(walk, walk->receipt++);
    else
        walk->receipt = (walk->receipt / RECEIPTS_BLOCK + 1) * RECEIPTS_BLOCK;
}

void engine_first_events(const struct engine *engine, struct engine_events *events)
{
    struct engine_events_walk walk = begin(engine, events, hlc_add(events->after, 1));
    for (; events->looks > 0 && events->count < events->capacity &&
           next_stamp(&walk) < events->before;
         events->looks--)
        step(&walk);
    if (next_stamp(&walk) < events->before)
        events->through = next_stamp(&walk) - 1;
}

/* --- Backwards -------------------------------------------------------------------------------- */

static uint64_t last_receipt(const struct engine_events_walk *walk)
{
    return walk->receipt > 0 ? walk->engine->receipts.list[walk->receipt - 1].hlc : 0;
}

static uint64_t last_decision(const struct engine_events_walk *walk)
{
    return walk->decision > 0 ? walk->engine->decisions.list[walk->decision - 1].hlc : 0;
}

static void step_back(struct engine_events_walk *walk)
{
    const struct receipts *receipts = &walk->engine->receipts;
    if (last_decision(walk) > last_receipt(walk))
        visit_decision(walk, --walk->decision);
    else if (receipts_may_share(receipts, walk->receipt - 1, &walk->marks))
        visit_receipt(walk, --walk->receipt);
    else
        walk->receipt = (walk->receipt - 1) / RECEIPTS_BLOCK * RECEIPTS_BLOCK;
}

void engine_last_events(const struct engine *engine, struct engine_events *events)
{
    struct engine_events_walk walk = begin(engine, events, events->before);
    for (; events->looks > 0 && events->count < events->capacity &&
           (last_receipt(&walk) > events->after || last_decision(&walk) > events->after);
         events->looks--)
        step_back(&walk);
    for (uint32_t i = 0; i < events->count / 2; i++) {
        const struct engine_event_position first = events->positions[i];
        events->positions[i] = events->positions[events->count - 1 - i];
        events->positions[events->count - 1 - i] = first;
    }
}

/* --- Reading ---------------------------------------------------------------------------------- */

static void fill_claim(const struct receipt *receipt, struct hunt_event *event)
{
    event->seq = receipt->seq;
    event->treasure = receipt->treasure;
}

static void fill_judged(const struct receipt *receipt, struct hunt_event *event)
{
    event->type = judged_type(receipt);
    event->log_index = receipt->log_index;
    event->version = receipt->version;
    event->how = receipt_how(receipt);
    event->points = event->type == HUNT_EVENT_FOUND ? (int32_t)receipt->points : 0;
    fill_claim(receipt, event);
}

/* Boards count an award from the epoch in which it was settled. That is the epoch of the decision's
 * stamp, except for awards settled before LEVEL_DECISIONS, whose stamps are later. */
static void fill_won(const struct engine *engine, const struct award *award,
                     struct hunt_event *event)
{
    const struct receipt *receipt = receipts_at(&engine->receipts, award->receipt);
    event->epoch = epoch_of(engine_counts_from(engine, receipt), engine->config.epoch_ms);
    event->points = (int32_t)receipt->points;
    event->rank = award->rank;
    event->uncertainty_us = award->uncertainty_us;
    event->claim_hlc = receipt->hlc;
    fill_claim(receipt, event);
}

static void fill_corrected(const struct engine *engine, const struct corrected *corrected,
                           struct hunt_event_texts *texts, struct hunt_event *event)
{
    const struct corrections *corrections = &engine->corrections;
    corrections_texts(corrections, corrected, &texts->key, &texts->reason);
    event->texts = texts;
    if (corrected->kind == CORRECTION_ADJUST)
        event->points = corrected->points;
    else if (corrected->kind == CORRECTION_WITHDRAW)
        event->points = -corrections_at(corrections, corrected->of)->points;
    if (corrected->kind != CORRECTION_VOID)
        return;
    const struct receipt *receipt = receipts_at(&engine->receipts, corrected->of);
    event->points = -(int32_t)receipt->points;
    event->claim_hlc = receipt->hlc;
    fill_claim(receipt, event);
}

void engine_read_event(const struct engine *engine, const struct engine_event_position *position,
                       struct hunt_event_texts *texts, struct hunt_event *ret_event)
{
    struct hunt_event event = {
        .range = engine->config.range,
        .hlc = position->hlc,
        .epoch = epoch_of(position->hlc, engine->config.epoch_ms),
    };
    uint32_t player;
    if (position->decided) {
        const struct decision *decision = &engine->decisions.list[position->at];
        event.type = decided_type(engine, decision, &player);
        event.log_index = decision->log_index;
        if (decision->kind == DECISION_WON)
            fill_won(engine, awards_at(&engine->awards, decision->of), &event);
        else if (decision->kind == DECISION_LOST)
            fill_claim(receipts_at(&engine->receipts, decision->of), &event);
        else
            fill_corrected(engine, corrections_at(&engine->corrections, decision->of), texts,
                           &event);
    } else {
        player = engine->receipts.list[position->at].player;
        fill_judged(&engine->receipts.list[position->at], &event);
        event.elapsed_s = engine_finish_seconds(engine, &engine->receipts.list[position->at]);
    }
    event.player = engine->players.records[player].id;
    event.banned = engine->players.records[player].banned;
    (void)engine_name_at(engine, player, &event.name);
    *ret_event = event;
}
