/* Hunt deletion: copies all lists without the hunt's entries, and remaps the references.
 *
 * This takes about as long as restoring a snapshot of the range: some tens of milliseconds for a
 * hundred thousand players, once per deleted hunt. */
#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/hunt/engine_internal.h"
#include "cluster/hunt/engine_snapshot.h"

/* A new list must be copied here too. */
_Static_assert(ENGINE_LISTS == 10, "players, receipts, claims, awards, received, given, decisions, "
                                   "corrections, texts, attempts");

/* Maps old slots and references to new ones; 0: not copied. */
struct remap {
    uint64_t gone; /* bit mask of deleted hunts */
    uint32_t *slots /* + 1 */, *receipts, *awards, *received, *corrections;
};

static bool is_gone(const struct remap *remap, uint16_t hunt)
{
    return (remap->gone >> hunt & 1) != 0;
}

static void number(uint32_t *references, uint32_t count)
{
    uint32_t next = 0;
    for (uint32_t i = 1; i <= count; i++) {
        if (references[i] != 0)
            references[i] = ++next;
    }
}

static void take_players(struct engine *to, const struct engine *from, struct remap *remap)
{
    for (uint32_t slot = 0; slot < from->players.count; slot++) {
        const struct player *old = &from->players.records[slot];
        if (is_gone(remap, old->hunt))
            continue;
        struct player *player = players_add(&to->players, old->hunt, &old->id);
        *player = *old;
        if (from->players.misses[slot].places != 0 || from->players.misses[slot].codes != 0)
            to->players.misses[to->players.count - 1] = from->players.misses[slot];
        if (old->taps != 0) {
            player->taps = tap_pool_take(&to->players.taps);
            *tap_pool_modify(&to->players.taps, player->taps) =
                *tap_pool_at(&from->players.taps, old->taps);
        }
        struct player_name name;
        if (names_get(&from->names, slot, &name))
            names_set(&to->names, to->players.count - 1, &name);
        if (names_get(&from->tags, slot, &name))
            names_set(&to->tags, to->players.count - 1, &name);
        remap->slots[slot] = to->players.count;
        for (uint32_t at = old->receipts; at != 0; at = from->receipts.list[at - 1].next)
            remap->receipts[at] = 1;
        for (uint32_t at = old->received; at != 0; at = from->received.list[at - 1].next)
            remap->received[at] = 1;
    }
    number(remap->receipts, from->receipts.count);
    number(remap->received, from->received.count);
    for (uint32_t slot = 0; slot < to->players.count; slot++) {
        struct player *player = &to->players.records[slot];
        player->receipts = remap->receipts[player->receipts];
        player->received = remap->received[player->received];
    }
}

static void take_claims(struct engine *to, const struct engine *from, const struct remap *remap)
{
    for (uint32_t at = 1; at <= from->receipts.count; at++) {
        if (remap->receipts[at] == 0)
            continue;
        struct receipt *receipt = receipts_append(&to->receipts, &from->receipts.list[at - 1]);
        receipt->next = remap->receipts[receipt->next];
    }
    for (uint32_t slot = 0; slot < to->players.count; slot++) {
        const struct player *player = &to->players.records[slot];
        for (uint32_t at = player->receipts; at != 0; at = to->receipts.list[at - 1].next)
            receipts_set_owner(&to->receipts, at, slot, player->hunt);
    }
    for (uint32_t at = 1; at <= from->received.count; at++) {
        if (remap->received[at] == 0)
            continue;
        struct received_emoji received = from->received.list[at - 1];
        received.next = remap->received[received.next];
        received_append(&to->received, &received);
    }
    for (uint32_t n = from->claims.first; n < from->claims.end; n++) {
        struct pending_claim claim = from->claims.list[n];
        if (remap->receipts[claim.receipt] == 0)
            continue;
        claim.receipt = remap->receipts[claim.receipt];
        claim.player = remap->slots[claim.player] - 1;
        claims_push(&to->claims, &claim);
    }
}

static void take_awards(struct engine *to, const struct engine *from, struct remap *remap)
{
    for (uint32_t at = 1; at <= from->awards.count; at++)
        remap->awards[at] = remap->receipts[from->awards.list[at - 1].receipt];
    number(remap->awards, from->awards.count);
    for (uint32_t at = 1; at <= from->awards.count; at++) {
        if (remap->awards[at] == 0)
            continue;
        struct award *award = awards_append(&to->awards, &from->awards.list[at - 1]);
        award->receipt = remap->receipts[award->receipt];
        award->player = remap->slots[award->player] - 1;
        award->next = remap->awards[award->next];
    }
}

static void take_corrections(struct engine *to, const struct engine *from, struct remap *remap)
{
    for (uint32_t at = 1; at <= from->corrections.count; at++) {
        struct corrected corrected = *corrections_at(&from->corrections, at);
        if (remap->slots[corrected.player] == 0)
            continue;
        struct correction texts = {0};
        corrections_texts(&from->corrections, &corrected, &texts.key, &texts.reason);
        corrected.player = remap->slots[corrected.player] - 1;
        if (corrected.kind == CORRECTION_VOID || corrected.kind == CORRECTION_GRANT)
            corrected.of = remap->receipts[corrected.of];
        else if (corrected.kind == CORRECTION_WITHDRAW)
            corrected.of = remap->corrections[corrected.of];
        corrected.undone = 0;
        remap->corrections[at] = corrections_add(&to->corrections, &corrected, &texts,
                                                 to->players.records[corrected.player].hunt);
        if (corrected.kind == CORRECTION_WITHDRAW)
            corrections_undo(&to->corrections, corrected.of, remap->corrections[at]);
    }
}

static void take_attempts(struct engine *to, const struct engine *from, const struct remap *remap)
{
    for (uint32_t i = 0; i < from->attempts.count; i++) {
        struct attempt attempt = from->attempts.list[i];
        if (remap->slots[attempt.player] == 0)
            continue;
        attempt.player = remap->slots[attempt.player] - 1;
        attempts_add(&to->attempts, &attempt, to->players.records[attempt.player].hunt);
    }
}

static void take_decisions(struct engine *to, const struct engine *from, const struct remap *remap)
{
    const uint32_t *const by_kind[] = {
        [DECISION_WON] = remap->awards,
        [DECISION_LOST] = remap->receipts,
        [DECISION_CORRECTED] = remap->corrections,
    };
    for (uint32_t i = 0; i < from->decisions.count; i++) {
        struct decision decision = from->decisions.list[i];
        decision.of = by_kind[decision.kind][decision.of];
        if (decision.of != 0)
            decisions_add(&to->decisions, &decision);
    }
}

/* Returns false if out of memory. */
static bool take_boards(struct engine *to)
{
    for (uint32_t i = 0; i < HUNTS_MAX; i++) {
        struct hunt_state *hunt = to->hunts[i];
        if (hunt == NULL)
            continue;
        struct board *board = board_new(to->config.range);
        if (board == NULL)
            return false;
        board_free(hunt->board);
        hunt->board = board;
    }
    for (uint32_t slot = 0; slot < to->players.count; slot++) {
        const struct player *player = &to->players.records[slot];
        struct board *board = to->hunts[player->hunt]->board;
        if (player->banned)
            continue;
        const struct board_change change = {
            .slot = slot, .player = player->id, .after = player->score, .hlc = player->score_hlc};
        board_join(board);
        if (change.after > 0)
            board_score(board, &change);
    }
    return true;
}

static void take_hunts(struct engine *to, struct engine *from, const struct remap *remap)
{
    for (uint16_t i = 0; i < HUNTS_MAX; i++) {
        struct hunt_state *hunt = is_gone(remap, i) ? NULL : from->hunts[i];
        if (hunt == NULL)
            continue;
        to->hunts[i] = hunt;
        from->hunts[i] = NULL;
        share_add(&to->received_by_hunt, i, share_held(&from->received_by_hunt, i));
        share_add(&to->pending_claims, i, share_held(&from->pending_claims, i));
        share_add(&to->open_claims, i, share_held(&from->open_claims, i));
        for (uint32_t number = 0; number < hunt->awards_count; number++) {
            struct award_chain *chain = &hunt->awards[number].chain;
            chain->first = remap->awards[chain->first];
            chain->last = remap->awards[chain->last];
        }
    }
    for (uint32_t i = 0; i < from->given.count; i++) {
        const struct given_reaction *reaction = &from->given.list[i];
        if (!is_gone(remap, reaction->hunt)) {
            const bool taken = given_restore(&to->given, reaction);
            CHECK(taken);
        }
    }
}

static bool take_all(struct engine *to, struct engine *from, struct remap *remap)
{
    to->settled_next = from->settled_next;
    to->settled_digest = from->settled_digest;
    to->tally = from->tally;
    to->rules = from->rules;
    to->pool = from->pool;
    to->work = from->work + WORK_COPY * ((uint64_t)from->players.count + from->receipts.count +
                                         from->corrections.count + from->attempts.count);
    take_players(to, from, remap);
    take_claims(to, from, remap);
    take_awards(to, from, remap);
    take_corrections(to, from, remap);
    take_attempts(to, from, remap);
    take_decisions(to, from, remap);
    take_hunts(to, from, remap);
    return take_boards(to);
}

struct engine *engine_delete_hunt(struct engine *engine, uint64_t hunts)
{
    struct remap remap = {
        .gone = hunts,
        .slots = calloc((size_t)engine->players.count + 1, sizeof(uint32_t)),
        .receipts = calloc((size_t)engine->receipts.count + 1, sizeof(uint32_t)),
        .awards = calloc((size_t)engine->awards.count + 1, sizeof(uint32_t)),
        .received = calloc((size_t)engine->received.count + 1, sizeof(uint32_t)),
        .corrections = calloc((size_t)engine->corrections.count + 1, sizeof(uint32_t)),
    };
    struct engine *left = engine_new(&engine->config);
    const bool allocated = left != NULL && remap.slots != NULL && remap.receipts != NULL &&
                           remap.awards != NULL && remap.received != NULL &&
                           remap.corrections != NULL;
    if (!allocated || !take_all(left, engine, &remap)) {
        engine_free(left);
        left = NULL;
    }
    free(remap.slots);
    free(remap.receipts);
    free(remap.awards);
    free(remap.received);
    free(remap.corrections);
    return left;
}

void engine_end(struct engine *engine, uint16_t hunt)
{
    struct hunt_state *ended = engine_hunt(engine, hunt);
    CHECK(ended != NULL);
    hunt_state_end(ended);
}
