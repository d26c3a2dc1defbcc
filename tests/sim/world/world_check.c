/* The invariants of a simulated world.
 *
 * After every step of a node: no other node leads the same range in the same term; its stamps and
 * epochs never decrease while it runs; its stamps are not too far ahead of its clock (G7); and a
 * range's state at an index is the same on every replica (G10).
 *
 * At the end, the committed logs are replayed into the reference model. Every result that a client
 * received must match the model's for an occurrence of that action in the log (G1, G2). Every
 * player's page and receipts on the leader must match the model's, as must every node's newest
 * complete board, including each rank (G6). */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/base/hlc.h"
#include "cluster/ranges/range_state.h"
#include "tests/sim/model/model_prizes.h"
#include "tests/sim/model/model_questions.h"
#include "tests/sim/model/model_timer.h"
#include "tests/sim/world/world_internal.h"
#include "tests/sim/world/world_once.h"
#include "tests/sim/world/world_play.h"
#include "tests/sim/world/world_versions.h"

/* ---- After each step. */

static void check_digest(struct world *world, const struct node *node, uint32_t range)
{
    const struct range_state *state = cluster_range_state(node->core, range);
    const uint64_t index = cluster_applied(node->core, range);
    if (state == NULL || index == 0)
        return;
    if (index >= world->digest_count[range]) {
        const uint64_t count = 2 * index + 64;
        world->digests[range] =
            realloc(world->digests[range], count * sizeof *world->digests[range]);
        CHECK(world->digests[range] != NULL);
        memset(world->digests[range] + world->digest_count[range], 0,
               (count - world->digest_count[range]) * sizeof *world->digests[range]);
        world->digest_count[range] = count;
    }
    uint64_t digest = range_state_digest(state) | 1;
    if (node->number == 1 && index % 8 == 0 && world_mutate(world, WORLD_ALTER_STATE))
        digest ^= 2;
    uint64_t *known = &world->digests[range][index];
    if (*known == 0)
        *known = digest;
    else if (*known != digest)
        world_fail(world, "G10: range %u after index %" PRIu64 ": the state of node %u differs",
                   range, index, node->number);
}

static void check_leader(struct world *world, const struct node *node, uint32_t group_index,
                         uint32_t group)
{
    uint64_t term;
    if (!cluster_leads(node->core, group, &term))
        return;
    if (term > world->leader_term[group_index]) {
        world->leader_term[group_index] = term;
        world->leader_node[group_index] = node->id;
        world->report->elections++;
    } else if (term == world->leader_term[group_index] &&
               world->leader_node[group_index] != node->id) {
        world_fail(world,
                   "election safety: nodes %" PRIu64 " and %" PRIu64
                   " both lead group %u in term %" PRIu64,
                   world->leader_node[group_index], node->id, group, term);
    }
}

void check_boot(struct node *node)
{
    node->stamp = 0;
    node->complete_next = 0;
    memset(node->open_epochs, 0, sizeof node->open_epochs);
    memset(node->compared, 0, sizeof node->compared);
}

/* Returns true if most clocks have jumped, in which case their time is the cluster's. */
static bool most_ran_off(const struct world *world)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < world->options.nodes; i++)
        count += world->nodes[i].ran_off;
    return 2 * count > world->options.nodes;
}

/* A leader whose clock jumps can log an entry that nobody accepts. If it is elected again with a
 * correct clock, that entry commits, and every replica must continue from its stamp. */
static bool follows_its_logs(const struct world *world, const struct node *node, uint64_t stamp)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        if (faults_clock_us(world, &world->nodes[i]) > (int64_t)HLC_MAX_OFFSET_US)
            return false;
    }
    for (uint32_t range = 0; range < world->settings.ranges; range++) {
        const struct range_state *state = cluster_range_state(node->core, range);
        if (state != NULL && hlc_us(range_state_last_hlc(state)) + 1000 >= hlc_us(stamp))
            return true;
    }
    return false;
}

/* Returns true if the stamp is too far ahead. Applies only to a node with a good clock, in a world
 * where all nodes are reachable from the start. */
static bool believes_too_much(struct world *world, const struct node *node, uint64_t stamp)
{
    if (world->rough.grows || world->moves.happen || node->ran_off || world->options.nodes == 1 ||
        most_ran_off(world))
        return false;
    const struct now now = node_now(world, node);
    if (world_mutate(world, WORLD_RUN_AHEAD))
        stamp += hlc_from_us(1000000);
    return stamp >> 12 > now.physical_us + HLC_MAX_OFFSET_US + 1000 &&
           !follows_its_logs(world, node, stamp);
}

/* Checks the simulator itself: the limit on a node's stamps is relative to the clock that the world
 * gives it. */
static void check_given_clock(struct world *world, struct node *node)
{
    const uint64_t physical_us = node_now(world, node).physical_us;
    if (!node->ran_off && physical_us < node->physical_us)
        world_fail(world, "simulator bug: the clock of node %u runs backwards", node->number);
    node->physical_us = physical_us;
}

static void check_clock(struct world *world, struct node *node)
{
    check_given_clock(world, node);
    uint64_t stamp = world->effects.stamp;
    if (node->stamp > 0 && world_mutate(world, WORLD_TURN_BACK))
        stamp = node->stamp - 1;
    if (stamp < node->stamp)
        world_fail(world, "node %u: its stamps went backwards", node->number);
    if (believes_too_much(world, node, stamp))
        world_fail(world, "G7: node %u adopted a time that is too far ahead", node->number);
    node->stamp = world->effects.stamp;
}

static void check_epochs(struct world *world, struct node *node)
{
    for (uint32_t range = 0; range < world->settings.ranges; range++) {
        const struct range_state *state = cluster_range_state(node->core, range);
        const uint64_t open = state != NULL ? range_state_open_epoch(state) : 0;
        /* A removed replica may be followed by a new one, which starts from scratch. */
        if (state != NULL && open < node->open_epochs[range])
            world_fail(world, "node %u: an epoch of range %u was reopened", node->number, range);
        node->open_epochs[range] = open;
    }
    uint64_t complete;
    const struct merge *merge = cluster_merge(node->core);
    if (merge == NULL || !merge_complete(merge, &complete))
        return;
    if (complete + 1 < node->complete_next)
        world_fail(world, "node %u: its newest complete epoch went backwards", node->number);
    node->complete_next = complete + 1;
}

void check_step(struct world *world, struct node *node)
{
    check_clock(world, node);
    check_epochs(world, node);
    levels_check(world, node);
    versions_look(world, node);
    mutation_alter_pauses(world, node);
    runs_look(world, node);
    for (uint32_t range = 0; range < world->settings.ranges; range++) {
        if (cluster_range_state(node->core, range) == NULL)
            continue;
        archive_add(world, node, range);
        photos_look(world, range, cluster_range_state(node->core, range));
        check_digest(world, node, range);
        check_state_bytes(world, node, range);
        check_leader(world, node, range, range);
    }
    check_leader(world, node, WORLD_RANGES_MAX, GROUP_SYSTEM);
}

/* ---- At the end. */

#define AWARDS_CHECKED   64 /* treasures per hunt */
#define RECEIPTS_CHECKED 60 /* per player */

struct verdict {
    struct world *world;
    struct play *play;
    struct model *model; /* owned by the play */
    const struct occurrence *list;
    size_t count;
};

/* ---- Results that clients received. */

static const struct occurrence *first_occurrence(const struct verdict *verdict,
                                                 const struct occurrence *wanted)
{
    size_t low = 0;
    size_t high = verdict->count;
    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        if (occurrence_compare(&verdict->list[middle], wanted) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return low < verdict->count ? &verdict->list[low] : NULL;
}

static void check_acknowledgement(struct verdict *verdict, const struct acknowledgement *reported)
{
    const struct occurrence wanted = {
        .player = reported->action.player,
        .hunt = reported->action.hunt,
        .seq = reported->action.seq,
        .content = action_content(&reported->action),
    };
    char why[200] = "it is not in any log";
    if (model_refuses_seq(verdict->model, &reported->action, &reported->result))
        return;
    const struct occurrence *end = verdict->list + verdict->count;
    for (const struct occurrence *each = first_occurrence(verdict, &wanted);
         each != NULL && each < end && occurrence_compare(each, &wanted) == 0; each++) {
        if (model_compare_result(&each->expected, &reported->result, why, sizeof why))
            return;
    }
    char player[PLAYER_TEXT_LENGTH + 1];
    player_id_format(player, &reported->action.player);
    world_fail(verdict->world, "G1/G2: player %s seq %u was answered %s (hlc %" PRIu64 "), but %s",
               player, reported->action.seq, outcome_name(reported->result.outcome),
               reported->result.hlc, why);
}

/* ---- Reads from the nodes. */

static struct node *leader_of(struct world *world, uint32_t range)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        if (cluster_serves(world->nodes[i].core, range))
            return &world->nodes[i];
    }
    return NULL;
}

static void check_view(const struct verdict *verdict, struct node *leader,
                       struct model_reading reading, const struct player_page *shown)
{
    const uint64_t now_us = node_now(verdict->world, leader).physical_us;
    const uint64_t last_us = model_last_hlc(verdict->model, reading.range) >> 12;
    reading.t_us = now_us > last_us ? now_us : last_us;
    char why[400];
    const struct engine *engine =
        range_state_engine(cluster_range_state(leader->core, reading.range));
    if (!model_compare_view(verdict->model, &reading, shown, why, sizeof why) ||
        !model_compare_attempts(verdict->model, &reading, engine, shown, why, sizeof why))
        world_fail(verdict->world, "a player's page is wrong: %s", why);
}

static void check_division(const struct verdict *verdict, uint16_t hunt,
                           const struct player_id *player, const struct player_answer *shown)
{
    const char *division = model_division(verdict->model, hunt, player);
    const uint32_t rank = shown->rank_epoch > 0
                              ? model_division_rank(verdict->model, hunt, shown->rank_epoch, player)
                              : 0;
    if (strcmp(shown->division.text, division) != 0 || shown->division_rank != rank)
        world_fail(verdict->world, "a player has rank %u in division '%s', not %u in '%s'",
                   shown->division_rank, shown->division.text, rank, division);
}

static void check_page(struct verdict *verdict, uint16_t hunt, const struct player_id *player)
{
    struct world *world = verdict->world;
    const uint32_t range = hash_range(hash_player(player), world->settings.ranges);
    struct node *leader = leader_of(world, range);
    if (leader == NULL) {
        world_fail(world, "liveness: no node serves range %u", range);
        return;
    }
    const struct query query = {.kind = QUERY_PLAYER, .hunt = hunt, .player = *player};
    const struct query_reply *reply = node_query(world, leader, query);
    struct model_page page;
    const bool known = model_player(verdict->model, hunt, player, &page);
    if (reply == NULL || reply->status != STATUS_OK || !known) {
        world_fail(world, "n%u did not return a player's page: %s%s", leader->number + 1,
                   reply != NULL ? status_name(reply->status) : "no reply",
                   known ? "" : " (the model does not know the hunt)");
        return;
    }
    const struct player_page *shown = &reply->player.page;
    const bool mutated = reply->player.ranked && world_mutate(world, WORLD_ALTER_RANK);
    const uint64_t shown_rank = reply->player.rank + (mutated ? 1 : 0);
    const uint64_t epoch = reply->player.rank_epoch;
    const uint64_t rank = epoch > 0 ? model_rank(verdict->model, hunt, epoch, player) : 0;
    if (shown->pending_count != page.pending.count || shown->won_count != page.won.count ||
        shown->lost_count != page.still_lost.count || shown->reactions != page.reactions)
        world_fail(world,
                   "G3/G4: a player's page has %u pending, %u won, %u lost and %u reactions, not "
                   "%u, %u, %u and %" PRIu64,
                   shown->pending_count, shown->won_count, shown->lost_count, shown->reactions,
                   page.pending.count, page.won.count, page.still_lost.count, page.reactions);
    const struct model_reading reading = {
        .range = range, .hunt = hunt, .player = *player, .epoch = reply->player.epoch};
    check_view(verdict, leader, reading, shown);
    check_division(verdict, hunt, player, &reply->player);
    if (shown->banned != page.banned)
        world_fail(world, "a player is wrongly shown as %s",
                   shown->banned ? "banned" : "not banned");
    if (shown->score != page.score || shown->last_seq != page.last_seq ||
        shown->score_hlc != page.score_hlc || shown->found_count != page.found.count)
        world_fail(world,
                   "a player's page has score %" PRId64 ", stamp %" PRIu64
                   " and %u finds, not %" PRId64 ", %" PRIu64 " and %u",
                   shown->score, shown->score_hlc, shown->found_count, page.score, page.score_hlc,
                   page.found.count);
    if (shown->last_seq > SEQ_FREE_MAX && !world->options.high)
        world_fail(world, "a player has run out of seqs: the last one is %u", shown->last_seq);
    const uint16_t generation = engine_generation(
        range_state_engine(cluster_range_state(leader->core, range)), hunt, player);
    if (generation != page.generation)
        world_fail(world, "a player's token has generation %u, not %u", generation,
                   page.generation);
    const char *name = model_called(verdict->model, hunt, player);
    if (strcmp(reply->name.text, name) != 0)
        world_fail(world, "a player's name is '%s', expected '%s'", reply->name.text, name);
    /* Rank 0 means that the player had no record when that epoch ended. */
    if (rank != shown_rank)
        world_fail(world, "G6: rank %" PRIu64 " in epoch %" PRIu64 " is shown as %" PRIu64, rank,
                   epoch, shown_rank);
}

/* Checks some of a player's current receipts: the first ones or, with high seqs, the last. */
static void check_receipts(struct verdict *verdict, uint16_t hunt, const struct player_id *player)
{
    struct world *world = verdict->world;
    struct node *leader = leader_of(world, hash_range(hash_player(player), world->settings.ranges));
    if (leader == NULL || world->report->failed)
        return;
    struct model_page page = {0};
    if (world->options.high)
        (void)model_player(verdict->model, hunt, player, &page);
    const uint32_t first = page.last_seq > RECEIPTS_CHECKED ? page.last_seq - RECEIPTS_CHECKED : 0;
    for (uint32_t n = 1; n <= RECEIPTS_CHECKED && !world->report->failed; n++) {
        const uint32_t seq = first + n;
        const struct query query = {
            .kind = QUERY_RECEIPT, .hunt = hunt, .player = *player, .seq = seq};
        const struct query_reply *reply = node_query(world, leader, query);
        struct result expected;
        const enum model_receipt kept = model_receipt(verdict->model, hunt, player, seq, &expected);
        char why[200] = "it is missing, or should not exist";
        const bool there = reply != NULL && reply->status == STATUS_OK;
        if (there != (kept == MODEL_RECEIPT_KEPT) ||
            (there && !model_compare_result(&expected, &reply->receipt, why, sizeof why)))
            world_fail(world, "a receipt of seq %u is wrong: %s", seq, why);
    }
}

static void check_board(struct verdict *verdict, struct node *node, uint16_t hunt, uint64_t epoch,
                        uint64_t *digest)
{
    struct world *world = verdict->world;
    struct global_board *board = cluster_board(node->core, epoch);
    if (board == NULL) {
        world_fail(world, "node %u has no board of epoch %" PRIu64, node->number, epoch);
        return;
    }
    const struct global_hunt *shown = global_board_hunt(board, hunt);
    struct model_board *expected = calloc(1, sizeof *expected);
    CHECK(expected != NULL);
    model_board(verdict->model, hunt, epoch, expected);
    if (shown == NULL || !board->complete || shown->players != expected->players ||
        shown->entry_count != expected->count) {
        world_fail(world, "G6: node %u shows %u places of hunt %u in epoch %" PRIu64 ", not %u",
                   node->number, shown != NULL ? shown->entry_count : 0, hunt, epoch,
                   expected->count);
    } else {
        for (uint32_t i = 0; i < expected->count; i++) {
            struct global_entry entry = shown->entries[i];
            world->report->shared_times += shown->ties == TIES_FIRST && entry.rank <= i;
            world->report->division_ranks += entry.division_rank > 0;
            entry.rank += node->number == 0 && world_mutate(world, WORLD_ALTER_BOARD_RANK);
            if (!model_same_entry(&expected->entries[i], shown, &entry))
                world_fail(world, "G6: place %u of hunt %u in epoch %" PRIu64 " is wrong", i, hunt,
                           epoch);
        }
        const bool mutated = node->number == 1 && world_mutate(world, WORLD_ALTER_BOARD);
        const uint64_t reported = shown->digest ^ (mutated ? 1 : 0);
        if (*digest != 0 && *digest != reported)
            world_fail(world, "G5: node %u has a different board for epoch %" PRIu64, node->number,
                       epoch);
        *digest = shown->digest;
        world_fold(world, shown->digest);
    }
    free(expected);
    global_board_release(board);
}

/* Returns the newest epoch that is complete on every node. */
static uint64_t common_epoch(const struct world *world)
{
    uint64_t common = UINT64_MAX;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        uint64_t complete = 0;
        if (!merge_complete(cluster_merge(world->nodes[i].core), &complete))
            return 0;
        if (complete < common)
            common = complete;
    }
    return common;
}

/* Unless every node holds every range, a node that was down may have missed parts of an epoch that
 * ended before it returned. */
static bool has_missed(const struct world *world, const struct node *node, uint64_t epoch)
{
    struct global_board *board = cluster_board(node->core, epoch);
    const bool missed = world->moves.happen && (board == NULL || !board->complete);
    if (board != NULL)
        global_board_release(board);
    return missed;
}

static void check_boards(struct verdict *verdict)
{
    struct world *world = verdict->world;
    const uint64_t newest = common_epoch(world);
    world->report->epochs = newest - world->settings.first_epoch;
    for (uint64_t back = 0; back < 4 && newest - back >= world->settings.first_epoch; back++) {
        for (uint32_t h = 0; h < world->hunt_count; h++) {
            const struct played_hunt *hunt = &world->hunts[h];
            struct model_board *any = calloc(1, sizeof *any);
            CHECK(any != NULL);
            if (hunt->known && !hunt->ending)
                model_board(verdict->model, hunt->number, newest - back, any);
            const bool played = any->players > 0;
            free(any);
            uint64_t digest = 0;
            for (uint32_t i = 0; played && i < world->options.nodes; i++)
                if (back == 0 || !has_missed(world, &world->nodes[i], newest - back))
                    check_board(verdict, &world->nodes[i], hunt->number, newest - back, &digest);
        }
    }
}

static void check_awarded(struct verdict *verdict, struct range_state *state, uint16_t hunt,
                          uint16_t treasure)
{
    struct world *world = verdict->world;
    const uint32_t right = play_awarded(verdict->play, hunt, treasure);
    uint32_t awarded = engine_awarded(range_state_engine(state), hunt, treasure);
    if (awarded > 0 && awarded == right && world_mutate(world, WORLD_AWARD_TOO_MANY))
        awarded++;
    if (awarded > right)
        world_fail(world, "G3: treasure %u of hunt %u is awarded %u times, not %u", treasure, hunt,
                   awarded, right);
}

/* Checks that no range reports more awards than the logs justify. */
static void check_awards(struct verdict *verdict)
{
    const struct world *world = verdict->world;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        for (uint32_t range = 0; range < world->settings.ranges; range++) {
            struct range_state *state = cluster_range_state(world->nodes[i].core, range);
            for (uint32_t at = 0; state != NULL && at < world->hunt_count * AWARDS_CHECKED; at++)
                check_awarded(verdict, state, (uint16_t)(at / AWARDS_CHECKED),
                              (uint16_t)(at % AWARDS_CHECKED));
        }
    }
}

/* Compares the lists of every treasure that has been awarded, at the leader of each range. */
static void check_finders(struct verdict *verdict, uint16_t hunt)
{
    struct world *world = verdict->world;
    for (uint16_t treasure = 0; treasure < AWARDS_CHECKED; treasure++) {
        for (uint32_t range = 0;
             range < world->settings.ranges && play_awarded(verdict->play, hunt, treasure) > 0;
             range++) {
            const struct node *leader = leader_of(world, range);
            if (leader != NULL &&
                !model_same_finders(verdict->model, range, hunt, treasure,
                                    range_state_engine(cluster_range_state(leader->core, range))))
                world_fail(
                    world,
                    "range %u has other claims on treasure %u of hunt %u, or other sold-out ones",
                    range, treasure, hunt);
        }
    }
}

void check_end(struct world *world)
{
    mutation_alter_results(world);
    struct verdict verdict = {.world = world, .play = play_new(world)};
    verdict.model = play_model(verdict.play);
    verdict.list = play_occurrences(verdict.play, &verdict.count);
    for (uint32_t i = 0; i < world->acknowledged && !world->report->failed; i++)
        check_acknowledgement(&verdict, &world->acknowledgements[i]);
    size_t corrected;
    const struct ordered_correction *corrections = play_corrections(verdict.play, &corrected);
    if (!world->report->failed)
        corrections_check(world, corrections, corrected);
    for (uint32_t i = 0; i < model_records(verdict.model) && !world->report->failed; i++) {
        uint16_t hunt;
        struct player_id player;
        model_record_at(verdict.model, i, &hunt, &player);
        if (hunts_ending(world, hunt))
            continue;
        check_page(&verdict, hunt, &player);
        check_receipts(&verdict, hunt, &player);
    }
    if (!world->report->failed)
        organiser_check(world, verdict.model);
    if (!world->report->failed)
        once_check(world, verdict.play);
    if (!world->report->failed)
        check_boards(&verdict);
    if (!world->report->failed)
        hunts_check(world, verdict.model);
    if (!world->report->failed)
        files_check(world);
    if (!world->report->failed)
        quotas_check(world);
    if (!world->report->failed)
        backups_check(world);
    if (!world->report->failed)
        frozen_check(world, verdict.model);
    if (!world->report->failed)
        check_awards(&verdict);
    for (uint32_t i = 0; i < world->hunt_count && !world->report->failed; i++) {
        if (world->hunts[i].known && !world->hunts[i].ending)
            check_finders(&verdict, world->hunts[i].number);
    }
    if (!world->report->failed)
        gifts_check(world, verdict.model);
    if (!world->report->failed)
        follower_check(world, verdict.play);
    if (!world->report->failed)
        photos_check(world, verdict.model);
    world->report->paths = *model_path_counts(verdict.model);
    world->report->seqs_wrapped = model_wrapped_count(verdict.model);
    if (world->options.what_if && !world->report->failed)
        what_if_check(world, verdict.play);
    play_free(verdict.play);
}
