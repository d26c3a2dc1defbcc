#include "cluster/epochs/settle.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/epochs/settle_supplies.h"

/* A claim that may win. `rank` is set once it has. */
struct settle_candidate {
    uint64_t epoch, hlc;
    const struct ledger_claim *claim; /* NULL: from a complete ledger */
    uint32_t range, supply, rank;
    uint16_t hunt, treasure;
};

/* A count of identical reactions: first per ledger, then summed over all. */
struct tally {
    const struct ledger_reaction *reaction;
    uint32_t count;
    uint16_t hunt;
};

/* The voided awards of one treasure in one ledger. */
struct settle_return {
    uint64_t epoch;
    uint32_t key, count;
};

struct scratch {
    struct settle_supplies supplies;
    struct settle_candidate *candidates;
    struct tally *tallies;
    struct settle_return *returns;
    struct engine_awarded *totals; /* after the run */
    uint32_t candidate_count, tally_count, returns_count, total_count;
};

static int compare_u64(uint64_t a, uint64_t b)
{
    return (a > b) - (a < b);
}

static uint32_t treasure_key(const struct settle_candidate *candidate)
{
    return (uint32_t)candidate->hunt << 16 | candidate->treasure;
}

static struct ledger_claim claim_of(const struct settle_candidate *candidate)
{
    return candidate->claim != NULL ? *candidate->claim
                                    : (struct ledger_claim){.hlc = candidate->hlc};
}

/* Orders each treasure's candidates for awarding: by epoch, then in the published order. Its last
 * key, the log index, never decides, because a range's stamps are unique. */
static int compare_candidates(const void *left, const void *right)
{
    const struct settle_candidate *a = left, *b = right;
    int order = compare_u64(treasure_key(a), treasure_key(b));
    if (order == 0)
        order = compare_u64(a->epoch, b->epoch);
    if (order == 0)
        order = compare_u64(a->hlc, b->hlc);
    return order != 0 ? order : compare_u64(a->range, b->range);
}

static int compare_returns(const void *left, const void *right)
{
    const struct settle_return *a = left, *b = right;
    const int order = compare_u64(a->key, b->key);
    return order != 0 ? order : compare_u64(a->epoch, b->epoch);
}

/* Orders awards for settled_digest. */
static int compare_awards(const void *left, const void *right)
{
    const struct settle_candidate *a = left, *b = right;
    int order = compare_u64(a->epoch, b->epoch);
    if (order == 0)
        order = compare_u64(treasure_key(a), treasure_key(b));
    return order != 0 ? order : compare_u64(a->rank, b->rank);
}

static int compare_tallies(const struct tally *a, const struct tally *b)
{
    const int hunts = compare_u64(a->hunt, b->hunt);
    return hunts != 0 ? hunts : ledger_reaction_compare(a->reaction, b->reaction);
}

/* Equal tallies are summed, so the sort need not be stable. */
static int compare_tally_items(const void *left, const void *right)
{
    return compare_tallies(left, right);
}

static const struct settle_ledger *returning(const struct settle_input *input, uint32_t *ret_count)
{
    const bool named = input->returning != NULL;
    *ret_count = named ? input->returning_count : input->ledger_count;
    return named ? input->returning : input->ledgers;
}

static uint64_t count_returns(const struct settle_input *input)
{
    uint32_t count;
    const struct settle_ledger *ledgers = returning(input, &count);
    uint64_t returns = 0;
    for (uint32_t i = 0; i < count; i++) {
        for (uint32_t j = 0; j < ledgers[i].ledger->hunt_count; j++)
            returns += ledgers[i].ledger->hunts[j].return_count;
    }
    return returns;
}

/* A complete ledger lists every claim, but only its first `supply` can win, so only those count. */
static uint32_t count_candidates(const struct ledger_treasure *treasure, uint32_t supply)
{
    return treasure->stamps != NULL && supply < treasure->claim_count ? supply
                                                                      : treasure->claim_count;
}

static enum status scratch_init(struct scratch *scratch, const struct settle_input *input)
{
    *scratch = (struct scratch){.candidates = NULL};
    uint32_t count;
    const struct settle_ledger *ledgers = returning(input, &count);
    if (settle_supplies_init(&scratch->supplies, input, ledgers, count) != STATUS_OK)
        return STATUS_NO_MEMORY;
    uint64_t candidates = 0, tallies = 0;
    const uint64_t returns = count_returns(input);
    for (uint32_t i = 0; i < input->ledger_count; i++) {
        const struct settle_ledger *from = &input->ledgers[i];
        for (uint32_t j = 0; j < from->ledger->hunt_count; j++) {
            const struct ledger_hunt *hunt = &from->ledger->hunts[j];
            tallies += hunt->reaction_count;
            for (uint32_t k = 0; k < hunt->treasure_count; k++) {
                const struct ledger_treasure *treasure = &hunt->treasures[k];
                candidates +=
                    count_candidates(treasure, settle_supplies_find(&scratch->supplies, from->epoch,
                                                                    hunt->hunt, treasure));
            }
        }
    }
    if (candidates + returns > UINT32_MAX || tallies > UINT32_MAX)
        return STATUS_NO_MEMORY;
    /* One extra element, because malloc(0) may return NULL. */
    scratch->candidates = malloc((size_t)(candidates + 1) * sizeof(struct settle_candidate));
    scratch->tallies = malloc((size_t)(tallies + 1) * sizeof(struct tally));
    scratch->returns = malloc((size_t)(returns + 1) * sizeof(struct settle_return));
    scratch->totals = malloc((size_t)(candidates + returns + 1) * sizeof(struct engine_awarded));
    return scratch->candidates != NULL && scratch->tallies != NULL && scratch->returns != NULL &&
                   scratch->totals != NULL
               ? STATUS_OK
               : STATUS_NO_MEMORY;
}

static void scratch_fini(struct scratch *scratch)
{
    settle_supplies_fini(&scratch->supplies);
    free(scratch->candidates);
    free(scratch->tallies);
    free(scratch->returns);
    free(scratch->totals);
}

static void gather_claims(struct scratch *scratch, const struct settle_ledger *from,
                          const struct ledger_hunt *hunt)
{
    for (uint32_t i = 0; i < hunt->treasure_count; i++) {
        const struct ledger_treasure *treasure = &hunt->treasures[i];
        const uint32_t supply =
            settle_supplies_find(&scratch->supplies, from->epoch, hunt->hunt, treasure);
        for (uint32_t j = 0; j < count_candidates(treasure, supply); j++) {
            const struct ledger_claim *claim =
                treasure->stamps == NULL ? &treasure->claims[j] : NULL;
            scratch->candidates[scratch->candidate_count++] = (struct settle_candidate){
                .epoch = from->epoch,
                .hlc = claim != NULL ? claim->hlc : treasure->stamps[j],
                .claim = claim,
                .range = from->range,
                .supply = supply,
                .hunt = hunt->hunt,
                .treasure = treasure->number,
            };
        }
    }
}

static void gather(struct scratch *scratch, const struct settle_input *input)
{
    for (uint32_t i = 0; i < input->ledger_count; i++) {
        const struct settle_ledger *from = &input->ledgers[i];
        for (uint32_t j = 0; j < from->ledger->hunt_count; j++) {
            const struct ledger_hunt *hunt = &from->ledger->hunts[j];
            gather_claims(scratch, from, hunt);
            for (uint32_t k = 0; k < hunt->reaction_count; k++) {
                scratch->tallies[scratch->tally_count++] = (struct tally){
                    .reaction = &hunt->reactions[k],
                    .count = hunt->reactions[k].count,
                    .hunt = hunt->hunt,
                };
            }
        }
    }
}

static void gather_returns(struct scratch *scratch, const struct settle_input *input)
{
    uint32_t count;
    const struct settle_ledger *ledgers = returning(input, &count);
    for (uint32_t i = 0; i < count; i++) {
        for (uint32_t j = 0; j < ledgers[i].ledger->hunt_count; j++) {
            const struct ledger_hunt *hunt = &ledgers[i].ledger->hunts[j];
            for (uint32_t k = 0; k < hunt->return_count; k++) {
                scratch->returns[scratch->returns_count++] = (struct settle_return){
                    .epoch = ledgers[i].epoch,
                    .key = (uint32_t)hunt->hunt << 16 | hunt->returns[k].number,
                    .count = hunt->returns[k].count,
                };
            }
        }
    }
    if (scratch->returns_count > 0)
        qsort(scratch->returns, scratch->returns_count, sizeof scratch->returns[0],
              compare_returns);
}

/* Returns a treasure's totals before the run. Keys must ascend across calls; *at is the cursor. */
static struct engine_awarded awarded_before(const struct settle_input *input, uint32_t key,
                                            uint32_t *at)
{
    for (; *at < input->awarded_count; (*at)++) {
        const struct engine_awarded *awarded = &input->awarded[*at];
        const uint32_t found = (uint32_t)awarded->hunt << 16 | awarded->treasure;
        if (found == key)
            return *awarded;
        if (found > key)
            break;
    }
    return (struct engine_awarded){.hunt = (uint16_t)(key >> 16), .treasure = (uint16_t)key};
}

/* Returns the treasure's returns before `epoch` that the cursor *at has not passed yet. Arguments
 * must be ascending across calls. */
static uint32_t returned_before(const struct scratch *scratch, uint32_t key, uint64_t epoch,
                                uint32_t *at)
{
    uint32_t returned = 0;
    for (; *at < scratch->returns_count; (*at)++) {
        const struct settle_return *settle_return = &scratch->returns[*at];
        if (settle_return->key > key ||
            (settle_return->key == key && settle_return->epoch >= epoch))
            break;
        returned += settle_return->key == key ? settle_return->count : 0;
    }
    return returned;
}

/* Reduces the candidates to the winners, sorted by (hunt, treasure, rank). */
static void pick_winners(struct scratch *scratch, const struct settle_input *input)
{
    struct settle_candidate *list = scratch->candidates;
    if (scratch->candidate_count > 0)
        qsort(list, scratch->candidate_count, sizeof *list, compare_candidates);
    uint32_t last_key = 0;
    struct engine_awarded given = {0};
    uint32_t won = 0, before_at = 0, return_at = 0;
    for (uint32_t i = 0; i < scratch->candidate_count; i++) {
        struct settle_candidate next = list[i];
        if (i == 0 || treasure_key(&next) != last_key)
            given = awarded_before(input, treasure_key(&next), &before_at);
        given.returned += returned_before(scratch, treasure_key(&next), next.epoch, &return_at);
        if (given.awarded < (uint64_t)next.supply + given.returned) {
            list[won] = next;
            list[won++].rank = ++given.awarded;
        }
        last_key = treasure_key(&next);
    }
    scratch->candidate_count = won;
}

/* Computes the new totals of each treasure with awards or returns. The winners must be sorted by
 * (hunt, treasure, rank). */
static void list_totals(struct scratch *scratch, const struct settle_input *input)
{
    const struct settle_candidate *won = scratch->candidates;
    const struct settle_candidate *won_end = won + scratch->candidate_count;
    const struct settle_return *settle_return = scratch->returns,
                               *returns_end = settle_return + scratch->returns_count;
    uint32_t before_at = 0;
    while (won < won_end || settle_return < returns_end) {
        const uint32_t key = settle_return == returns_end ||
                                     (won < won_end && treasure_key(won) < settle_return->key)
                                 ? treasure_key(won)
                                 : settle_return->key;
        struct engine_awarded total = awarded_before(input, key, &before_at);
        for (; won < won_end && treasure_key(won) == key; won++)
            total.awarded = won->rank;
        for (; settle_return < returns_end && settle_return->key == key; settle_return++)
            total.returned += settle_return->count;
        /* Ignore returns of a treasure that was never awarded. */
        if (total.awarded > 0)
            scratch->totals[scratch->total_count++] = total;
    }
}

static void add_up(struct scratch *scratch)
{
    struct tally *list = scratch->tallies;
    if (scratch->tally_count > 0)
        qsort(list, scratch->tally_count, sizeof *list, compare_tally_items);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < scratch->tally_count; i++) {
        if (kept == 0 || compare_tallies(&list[kept - 1], &list[i]) != 0) {
            list[kept++] = list[i];
            continue;
        }
        const uint32_t capacity = UINT32_MAX - list[kept - 1].count;
        list[kept - 1].count += list[i].count < capacity ? list[i].count : capacity;
    }
    scratch->tally_count = kept;
}

/* The hashed values are serialised so that the digest is portable. */
static uint64_t digest_inputs(const struct settle_input *input)
{
    uint8_t bytes[32];
    struct writer writer;
    writer_init(&writer, bytes, sizeof bytes);
    put_u64(&writer, input->from);
    put_u64(&writer, input->through);
    put_u32(&writer, input->ranges);
    uint64_t digest = hash_chain(input->settled_digest, bytes, writer.used);
    for (uint32_t i = 0; i < input->ledger_count; i++) {
        const struct settle_ledger *from = &input->ledgers[i];
        if (ledger_empty(from->ledger))
            continue;
        writer_init(&writer, bytes, sizeof bytes);
        put_u64(&writer, from->epoch);
        put_u32(&writer, from->range);
        put_u64(&writer, from->digest);
        digest = hash_chain(digest, bytes, writer.used);
    }
    return digest;
}

static uint64_t chain_award(uint64_t digest, const struct settle_candidate *winner)
{
    const struct ledger_claim claim = claim_of(winner);
    uint8_t bytes[64];
    struct writer writer;
    writer_init(&writer, bytes, sizeof bytes);
    put_u64(&writer, winner->epoch);
    put_u16(&writer, winner->hunt);
    put_u16(&writer, winner->treasure);
    put_u32(&writer, winner->rank);
    put_u32(&writer, winner->range);
    put_bytes(&writer, claim.player.bytes, sizeof claim.player.bytes);
    put_u32(&writer, claim.seq);
    put_u32(&writer, claim.uncertainty_us);
    put_u64(&writer, claim.hlc);
    put_u64(&writer, claim.log_index);
    CHECK(writer_ok(&writer));
    return hash_chain(digest, bytes, writer.used);
}

/* Sorts the winners into digest order as a side effect. */
static uint64_t digest_awards(struct scratch *scratch, uint64_t digest)
{
    struct settle_candidate *list = scratch->candidates;
    if (scratch->candidate_count > 0)
        qsort(list, scratch->candidate_count, sizeof *list, compare_awards);
    for (uint32_t i = 0; i < scratch->candidate_count; i++)
        digest = chain_award(digest, &list[i]);
    return digest;
}

static struct settlement *settlement_new(const struct scratch *scratch)
{
    const struct settle_supplies *supplies = &scratch->supplies;
    const size_t tables_bytes = supply_tables_memory(supplies->replaced, supplies->replaced_count);
    const size_t winners_bytes = scratch->candidate_count * sizeof(struct settle_winner);
    const size_t awarded_bytes = scratch->total_count * sizeof(struct engine_awarded);
    const size_t reactions_bytes = scratch->tally_count * sizeof(struct settle_reaction);
    struct settlement *settlement =
        malloc(sizeof *settlement + tables_bytes + winners_bytes + awarded_bytes + reactions_bytes +
               scratch->tally_count * sizeof(uint32_t));
    if (settlement == NULL)
        return NULL;
    unsigned char *lists = (unsigned char *)(settlement + 1) + tables_bytes;
    *settlement = (struct settlement){
        .table_count = supplies->replaced_count,
        .tables = supply_tables_copy(supplies->replaced, supplies->replaced_count, settlement + 1),
        .winners = (void *)lists,
        .awarded = (void *)(lists + winners_bytes),
        .reactions = (void *)(lists + winners_bytes + awarded_bytes),
        .reaction_ranges = (void *)(lists + winners_bytes + awarded_bytes + reactions_bytes),
    };
    return settlement;
}

static_assert(sizeof(struct settlement) % alignof(struct settle_winner) == 0, "winners follow");
static_assert(alignof(struct settle_winner) % alignof(struct engine_awarded) == 0,
              "awarded follow");
static_assert(alignof(struct engine_awarded) % alignof(struct settle_reaction) == 0,
              "reactions follow");
static_assert(alignof(struct settle_reaction) % alignof(uint32_t) == 0, "ranges follow");

static void fill_winners(struct settlement *settlement, const struct scratch *scratch)
{
    for (uint32_t i = 0; i < scratch->candidate_count; i++) {
        const struct settle_candidate *winner = &scratch->candidates[i];
        settlement->winners[settlement->winner_count++] = (struct settle_winner){
            .hunt = winner->hunt,
            .treasure = winner->treasure,
            .range = winner->range,
            .rank = winner->rank,
            .epoch = winner->epoch,
            .claim = claim_of(winner),
        };
    }
    for (uint32_t i = 0; i < scratch->total_count; i++)
        settlement->awarded[settlement->awarded_count++] = scratch->totals[i];
}

static void fill_reactions(struct settlement *settlement, const struct scratch *scratch)
{
    for (uint32_t i = 0; i < scratch->tally_count; i++) {
        const struct tally *tally = &scratch->tallies[i];
        settlement->reactions[i] =
            (struct settle_reaction){.hunt = tally->hunt, .reaction = *tally->reaction};
        settlement->reactions[i].reaction.count = tally->count;
        settlement->reaction_ranges[i] =
            hash_range(hash_player(&tally->reaction->to), settlement->ranges);
    }
    settlement->reaction_count = scratch->tally_count;
}

static void check_input(const struct settle_input *input)
{
    CHECK(input->ranges > 0);
    CHECK(input->ranges <= RANGES_MAX);
    CHECK(input->from <= input->through);
    CHECK(input->through < UINT64_MAX);
    for (uint32_t i = 0; i < input->ledger_count; i++) {
        const struct settle_ledger *ledger = &input->ledgers[i];
        CHECK(ledger->epoch >= input->from);
        CHECK(ledger->epoch <= input->through);
        CHECK(ledger->range < input->ranges);
        CHECK(i == 0 || ledger[-1].epoch < ledger->epoch ||
              (ledger[-1].epoch == ledger->epoch && ledger[-1].range < ledger->range));
    }
}

enum status settle_compute(const struct settle_input *input, struct settlement **ret_settlement)
{
    check_input(input);
    struct scratch scratch;
    struct settlement *settlement = NULL;
    enum status status = scratch_init(&scratch, input);
    if (status != STATUS_OK)
        goto out;
    gather(&scratch, input);
    gather_returns(&scratch, input);
    add_up(&scratch);
    pick_winners(&scratch, input);
    list_totals(&scratch, input);
    settlement = settlement_new(&scratch);
    if (settlement == NULL) {
        status = STATUS_NO_MEMORY;
        goto out;
    }
    settlement->from = input->from;
    settlement->through = input->through;
    settlement->ranges = input->ranges;
    fill_winners(settlement, &scratch);
    fill_reactions(settlement, &scratch);
    settlement->inputs_digest = digest_inputs(input);
    settlement->settled_digest = digest_awards(&scratch, input->settled_digest);
    *ret_settlement = settlement;
out:
    scratch_fini(&scratch);
    return status;
}

void settlement_identify(struct settlement *settlement, uint32_t range, const struct engine *engine)
{
    for (uint32_t i = 0; i < settlement->winner_count; i++) {
        struct ledger_claim *claim = &settlement->winners[i].claim;
        if (settlement->winners[i].range != range || claim->seq != 0)
            continue;
        /* Only a diverged replica lacks the claim, and engine_settle() then ignores the winner. */
        struct engine_claim pending = {.seq = SEQ_MIN};
        (void)engine_find_pending(engine, claim->hlc, &pending);
        claim->player = pending.player;
        claim->seq = pending.seq;
        claim->uncertainty_us = pending.uncertainty_us;
        claim->log_index = pending.log_index;
    }
}

int settle_ledger_compare(const void *left, const void *right)
{
    const struct settle_ledger *a = left, *b = right;
    if (a->epoch != b->epoch)
        return a->epoch < b->epoch ? -1 : 1;
    return (a->range > b->range) - (a->range < b->range);
}

void settlement_free(struct settlement *settlement)
{
    free(settlement);
}
