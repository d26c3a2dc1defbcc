#include "cluster/hunt/engine_delete_hunt.h"

#include <stddef.h>
#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/hunt/engine_internal.h"
#include "cluster/hunt/engine_snapshot.h"

/* A new list must be copied here too. */
static_assert(ENGINE_LISTS == 10, "players, receipts, claims, awards, received, given, decisions, "
                                  "corrections, texts, attempts");

struct engine_deletion {
    struct engine *from, *to;
    uint64_t gone; /* bit mask of deleted hunts */
    struct board *boards[HUNTS_MAX];
    uint32_t pass, next; /* the position in `passes` */
    /* These map old slots and references to new ones; 0: not copied. */
    uint32_t *slots /* + 1 */, *receipts, *awards, *received, *corrections;
    uint32_t receipt_count, award_count, received_count; /* numbered so far */
};

static bool is_gone(const struct engine_deletion *deletion, uint16_t hunt)
{
    return (deletion->gone >> hunt & 1) != 0;
}

/* --- Passes: each function handles one record of the old engine ------------------------------- */

static void copy_player(struct engine_deletion *deletion, uint32_t slot)
{
    struct engine *from = deletion->from, *to = deletion->to;
    const struct player *old = &from->players.records[slot];
    if (is_gone(deletion, old->hunt))
        return;
    struct player *player = players_add(&to->players, old->hunt, &old->id);
    *player = *old;
    if (from->players.misses[slot].without_code != 0 || from->players.misses[slot].codes != 0)
        to->players.misses[to->players.count - 1] = from->players.misses[slot];
    to->players.seen_s[to->players.count - 1] = from->players.seen_s[slot];
    if (old->taps != 0) {
        player->taps = tap_pool_alloc(&to->players.taps);
        *tap_pool_modify(&to->players.taps, player->taps) =
            *tap_pool_at(&from->players.taps, old->taps);
    }
    struct player_name name;
    if (names_get(&from->names, slot, &name))
        names_set(&to->names, to->players.count - 1, &name);
    if (names_get(&from->tags, slot, &name))
        names_set(&to->tags, to->players.count - 1, &name);
    if (names_get(&from->divisions, slot, &name))
        names_set(&to->divisions, to->players.count - 1, &name);
    deletion->slots[slot] = to->players.count;
    for (uint32_t at = old->receipts; at != 0; at = from->receipts.list[at - 1].next)
        deletion->receipts[at] = 1;
    for (uint32_t at = old->received; at != 0; at = from->received.list[at - 1].next)
        deletion->received[at] = 1;
    from->work += 3 * WORK_COPY + (uint64_t)2 * WORK_VISIT * old->history;
}

static void number_receipt(struct engine_deletion *deletion, uint32_t i)
{
    if (deletion->receipts[i + 1] != 0)
        deletion->receipts[i + 1] = ++deletion->receipt_count;
}

static void number_received(struct engine_deletion *deletion, uint32_t i)
{
    if (deletion->received[i + 1] != 0)
        deletion->received[i + 1] = ++deletion->received_count;
}

static void number_award(struct engine_deletion *deletion, uint32_t i)
{
    if (deletion->receipts[deletion->from->awards.list[i].receipt] != 0)
        deletion->awards[i + 1] = ++deletion->award_count;
}

static void copy_receipt(struct engine_deletion *deletion, uint32_t i)
{
    if (deletion->receipts[i + 1] == 0)
        return;
    struct receipt *receipt =
        receipts_append(&deletion->to->receipts, &deletion->from->receipts.list[i]);
    receipt->next = deletion->receipts[receipt->next];
}

static void copy_received(struct engine_deletion *deletion, uint32_t i)
{
    if (deletion->received[i + 1] == 0)
        return;
    struct received_emoji received = deletion->from->received.list[i];
    received.next = deletion->received[received.next];
    received_append(&deletion->to->received, &received);
}

/* Links a copied player to their lists, and ranks them. */
static void link_player(struct engine_deletion *deletion, uint32_t old_slot)
{
    if (deletion->slots[old_slot] == 0)
        return;
    struct engine *to = deletion->to;
    const uint32_t slot = deletion->slots[old_slot] - 1;
    struct player *player = &to->players.records[slot];
    player->receipts = deletion->receipts[player->receipts];
    player->received = deletion->received[player->received];
    for (uint32_t at = player->receipts; at != 0; at = to->receipts.list[at - 1].next)
        receipts_set_owner(&to->receipts, at, slot, player->hunt);
    deletion->from->work += (uint64_t)2 * WORK_VISIT * player->history;
    if (player->banned)
        return;
    const struct board_change change = {
        .slot = slot, .player = player->id, .after = player->score, .hlc = player->score_hlc};
    board_join(deletion->boards[player->hunt]);
    if (change.after > 0)
        board_score(deletion->boards[player->hunt], &change);
}

static void copy_claim(struct engine_deletion *deletion, uint32_t i)
{
    if (i < deletion->from->claims.first)
        return;
    struct pending_claim claim = deletion->from->claims.list[i];
    if (deletion->receipts[claim.receipt] == 0)
        return;
    claim.receipt = deletion->receipts[claim.receipt];
    claim.player = deletion->slots[claim.player] - 1;
    claims_push(&deletion->to->claims, &claim);
}

static void copy_award(struct engine_deletion *deletion, uint32_t i)
{
    if (deletion->awards[i + 1] == 0)
        return;
    struct award *award = awards_append(&deletion->to->awards, &deletion->from->awards.list[i]);
    award->receipt = deletion->receipts[award->receipt];
    award->player = deletion->slots[award->player] - 1;
    award->next = deletion->awards[award->next];
}

static void copy_correction(struct engine_deletion *deletion, uint32_t i)
{
    struct engine *from = deletion->from, *to = deletion->to;
    struct corrected corrected = *corrections_at(&from->corrections, i + 1);
    if (deletion->slots[corrected.player] == 0)
        return;
    struct correction texts = {0};
    corrections_texts(&from->corrections, &corrected, &texts.key, &texts.reason);
    corrected.player = deletion->slots[corrected.player] - 1;
    if (corrected.kind == CORRECTION_VOID || correction_may_add_find(corrected.kind))
        corrected.of = deletion->receipts[corrected.of];
    else if (corrected.kind == CORRECTION_WITHDRAW)
        corrected.of = deletion->corrections[corrected.of];
    corrected.undone = 0;
    deletion->corrections[i + 1] = corrections_add(&to->corrections, &corrected, &texts,
                                                   to->players.records[corrected.player].hunt);
    if (corrected.kind == CORRECTION_WITHDRAW)
        corrections_undo(&to->corrections, corrected.of, deletion->corrections[i + 1]);
}

static void copy_attempt(struct engine_deletion *deletion, uint32_t i)
{
    struct engine *to = deletion->to;
    struct attempt attempt = deletion->from->attempts.list[i];
    if (deletion->slots[attempt.player] == 0)
        return;
    attempt.player = deletion->slots[attempt.player] - 1;
    attempts_add(&to->attempts, &attempt, to->players.records[attempt.player].hunt);
}

static void copy_decision(struct engine_deletion *deletion, uint32_t i)
{
    const uint32_t *const by_kind[] = {
        [DECISION_WON] = deletion->awards,
        [DECISION_LOST] = deletion->receipts,
        [DECISION_CORRECTED] = deletion->corrections,
    };
    struct decision decision = deletion->from->decisions.list[i];
    decision.of = by_kind[decision.kind][decision.of];
    if (decision.of != 0)
        decisions_add(&deletion->to->decisions, &decision);
}

/* --- Running them ----------------------------------------------------------------------------- */

static const struct pass {
    size_t count_at; /* the offset of the list's length, a uint32_t, in struct engine */
    void (*handle)(struct engine_deletion *deletion, uint32_t i);
    uint32_t work; /* for each record */
} passes[] = {
    {offsetof(struct engine, players.count), copy_player, WORK_VISIT},
    {offsetof(struct engine, receipts.count), number_receipt, WORK_VISIT},
    {offsetof(struct engine, received.count), number_received, WORK_VISIT},
    {offsetof(struct engine, awards.count), number_award, WORK_VISIT},
    {offsetof(struct engine, receipts.count), copy_receipt, WORK_COPY},
    {offsetof(struct engine, received.count), copy_received, WORK_COPY},
    {offsetof(struct engine, players.count), link_player, 2 * WORK_COPY},
    {offsetof(struct engine, claims.end), copy_claim, WORK_COPY},
    {offsetof(struct engine, awards.count), copy_award, WORK_COPY},
    {offsetof(struct engine, corrections.count), copy_correction, 2 * WORK_COPY},
    {offsetof(struct engine, attempts.count), copy_attempt, 2 * WORK_COPY},
    {offsetof(struct engine, decisions.count), copy_decision, WORK_COPY},
};

/* Moves what is not in a list. This is the only change to the old engine. */
static void move_hunts(struct engine_deletion *deletion)
{
    struct engine *from = deletion->from, *to = deletion->to;
    for (uint16_t i = 0; i < HUNTS_MAX; i++) {
        struct hunt_state *hunt = is_gone(deletion, i) ? NULL : from->hunts[i];
        if (hunt == NULL)
            continue;
        to->hunts[i] = hunt;
        from->hunts[i] = NULL;
        board_free(hunt->board);
        hunt->board = deletion->boards[i];
        deletion->boards[i] = NULL;
        share_add(&to->received_by_hunt, i, share_held(&from->received_by_hunt, i));
        share_add(&to->pending_claims, i, share_held(&from->pending_claims, i));
        share_add(&to->open_claims, i, share_held(&from->open_claims, i));
        for (uint32_t number = 0; number < hunt->awards_count; number++) {
            struct award_chain *chain = &hunt->awards[number].chain;
            chain->first = deletion->awards[chain->first];
            chain->last = deletion->awards[chain->last];
        }
    }
    for (uint32_t i = 0; i < from->given.count; i++) {
        const struct given_reaction *reaction = &from->given.list[i];
        if (!is_gone(deletion, reaction->hunt)) {
            const bool added = given_restore(&to->given, reaction);
            CHECK(added);
        }
    }
}

static struct engine *finish(struct engine_deletion *deletion)
{
    struct engine *from = deletion->from, *to = deletion->to;
    to->settled_next = from->settled_next;
    to->settled_digest = from->settled_digest;
    to->tally = from->tally;
    to->work = from->work;
    move_hunts(deletion);
    deletion->to = NULL;
    return to;
}

struct engine *engine_deletion_continue(struct engine_deletion *deletion, uint64_t work)
{
    struct engine *from = deletion->from;
    const uint64_t work_before = from->work;
    for (; deletion->pass < sizeof passes / sizeof passes[0]; deletion->pass++) {
        const struct pass *pass = &passes[deletion->pass];
        const uint32_t count = *(const uint32_t *)((const char *)from + pass->count_at);
        for (; deletion->next < count; deletion->next++) {
            if (from->work - work_before >= work)
                return NULL;
            pass->handle(deletion, deletion->next);
            from->work += pass->work;
        }
        deletion->next = 0;
    }
    return finish(deletion);
}

static bool make_boards(struct engine_deletion *deletion)
{
    for (uint16_t i = 0; i < HUNTS_MAX; i++) {
        if (deletion->from->hunts[i] == NULL || is_gone(deletion, i))
            continue;
        deletion->boards[i] = board_new(deletion->from->config.range);
        if (deletion->boards[i] == NULL)
            return false;
    }
    return true;
}

struct engine_deletion *engine_deletion_new(struct engine *engine, uint64_t hunts)
{
    struct engine_deletion *deletion = malloc(sizeof *deletion);
    if (deletion == NULL)
        return NULL;
    *deletion = (struct engine_deletion){
        .from = engine,
        .to = engine_new(&engine->config),
        .gone = hunts,
        .slots = calloc((size_t)engine->players.count + 1, sizeof(uint32_t)),
        .receipts = calloc((size_t)engine->receipts.count + 1, sizeof(uint32_t)),
        .awards = calloc((size_t)engine->awards.count + 1, sizeof(uint32_t)),
        .received = calloc((size_t)engine->received.count + 1, sizeof(uint32_t)),
        .corrections = calloc((size_t)engine->corrections.count + 1, sizeof(uint32_t)),
    };
    if (deletion->to == NULL || deletion->slots == NULL || deletion->receipts == NULL ||
        deletion->awards == NULL || deletion->received == NULL || deletion->corrections == NULL ||
        !make_boards(deletion)) {
        engine_deletion_free(deletion);
        return NULL;
    }
    deletion->to->level = engine->level;
    deletion->to->pool = engine->pool;
    return deletion;
}

void engine_deletion_free(struct engine_deletion *deletion)
{
    if (deletion == NULL)
        return;
    for (uint32_t i = 0; i < HUNTS_MAX; i++)
        board_free(deletion->boards[i]);
    engine_free(deletion->to);
    free(deletion->slots);
    free(deletion->receipts);
    free(deletion->awards);
    free(deletion->received);
    free(deletion->corrections);
    free(deletion);
}

struct engine *engine_delete_hunt(struct engine *engine, uint64_t hunts)
{
    struct engine_deletion *deletion = engine_deletion_new(engine, hunts);
    struct engine *left = deletion != NULL ? engine_deletion_continue(deletion, UINT64_MAX) : NULL;
    engine_deletion_free(deletion);
    return left;
}

void engine_end(struct engine *engine, uint16_t hunt)
{
    struct hunt_state *ended = engine_hunt(engine, hunt);
    CHECK(ended != NULL);
    hunt_state_end(ended);
}
