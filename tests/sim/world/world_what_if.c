/* Checks cluster/replay/what_if.h against the model, using the world's logs.
 *
 * With the hunt's original definition, nothing may change. With a different one, each result and
 * the final receipts, scores and ranks must match the model's for the same logs and that
 * definition. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/ranges/range_recover.h"
#include "cluster/replay/what_if.h"
#include "tests/sim/lib/generate_photos.h"
#include "tests/sim/lib/generate_questions.h"
#include "tests/sim/lib/generate_routes.h"
#include "tests/sim/lib/generate_timer.h"
#include "tests/sim/model/model.h"
#include "tests/sim/world/world_internal.h"
#include "tests/sim/world/world_play.h"
#include "tests/sim/world/world_versions.h"

#define RECEIPTS_CHECKED 60 /* per player */

/* An iterator over a range's replayed log. */
struct log_of {
    const struct play *play;
    uint32_t range;
    uint64_t index;
};

static enum status next_entry(void *context, uint64_t *ret_index, struct log_entry *ret_entry)
{
    struct log_of *log = context;
    const struct log_entry *entry = play_entry(log->play, log->range, log->index + 1);
    if (entry == NULL)
        return STATUS_NOT_FOUND;
    *ret_entry = *entry;
    *ret_index = ++log->index;
    return STATUS_OK;
}

struct replay {
    struct world *world;
    uint16_t hunt;
    bool ends; /* the hunt is deleted during the log */
    bool late; /* starts after the hunt is known, before the first claim */
    const struct definition *text;
    const struct occurrence *list; /* under the changed definition; NULL: nothing may change */
    size_t count;
};

/* Returns the number that the model gives a treasure of the changed definition. */
static uint16_t model_number(const struct replay *replay, const char *id, uint16_t number)
{
    for (uint16_t i = 0; id != NULL && number != TREASURE_NONE && i < replay->text->treasure_count;
         i++) {
        if (strcmp(replay->text->treasures[i].id.text, id) == 0)
            return replay->text->treasures[i].number;
    }
    return number;
}

/* If the definition was injected again, versions count from there, stamps are a few counts later,
 * and new treasures are numbered after those that the real versions had by then. */
static bool same_result(const struct replay *replay, uint16_t hunt, const struct result *expected,
                        const struct result *actual, char *why, size_t size)
{
    struct result reported = *actual;
    reported.treasure_id = expected->treasure_id != NULL ? actual->treasure_id : NULL;
    if (replay->late) {
        reported.hlc = expected->hlc;
        reported.definition_version = expected->definition_version;
    }
    if (replay->late && hunt == replay->hunt) {
        reported.treasure = model_number(replay, actual->treasure_id, actual->treasure);
        if (actual->outcome == OUTCOME_CONFLICT)
            reported.remark.first.treasure =
                model_number(replay, actual->treasure_id, actual->remark.first.treasure);
    }
    return model_compare_result(expected, &reported, why, size);
}

static void check_answer(void *context, const struct what_if_answer *answer)
{
    const struct replay *replay = context;
    const struct occurrence wanted = {
        .player = answer->action->player,
        .hunt = answer->action->hunt,
        .seq = answer->action->seq,
        .content = action_content(answer->action),
    };
    char why[200] = "it is not in any log";
    if (replay->list == NULL) {
        if (!model_compare_result(answer->played, answer->changed, why, sizeof why))
            world_fail(replay->world, "what if: nothing was changed, but %s", why);
        return;
    }
    size_t low = 0, high = replay->count;
    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        if (occurrence_compare(&replay->list[middle], &wanted) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    for (; low < replay->count && occurrence_compare(&replay->list[low], &wanted) == 0; low++) {
        const struct result *expected = &replay->list[low].expected;
        if (replay->ends && expected->outcome == OUTCOME_NOT_OPEN &&
            expected->definition_version == 0)
            return; /* it was deleted by then */
        if (same_result(replay, wanted.hunt, &replay->list[low].expected, answer->changed, why,
                        sizeof why))
            return;
    }
    world_fail(replay->world, "what if: range %u, entry %" PRIu64 ": %s", answer->range,
               answer->index, why);
}

/* --- Starting point --------------------------------------------------------------------------- */

static void range_new(const struct world *world, uint32_t range, struct what_if_range *ret_begin)
{
    ret_begin->played = range_state_new(&world->settings, range, 1);
    ret_begin->changed = range_state_new(&world->settings, range, 2);
    CHECK(ret_begin->played != NULL && ret_begin->changed != NULL);
}

/* The definition decides a claim, a grant and a repair, and whether a player can still join. A
 * resume moves its times. */
static bool has_play(const struct log_entry *entry, uint16_t hunt)
{
    struct record record;
    if (entry->type != ENTRY_COMMAND ||
        record_decode(&record, entry->data, entry->bytes) != STATUS_OK)
        return false;
    if (record.kind != RECORD_ACTIONS)
        return record.hunt == hunt &&
               (record.kind == RECORD_OWN_ENTER || record.kind == RECORD_GRANT ||
                record.kind == RECORD_TIME || record.kind == RECORD_PAUSED);
    struct reader reader;
    reader_init(&reader, record.body, record.body_bytes);
    for (uint32_t i = 0; i < record.count; i++) {
        struct action action;
        if (action_decode(&action, &reader) && action.hunt == hunt)
            return true;
    }
    return false;
}

static void apply(struct range_state *state, uint64_t index, const struct log_entry *entry,
                  struct arena *arena)
{
    struct range_applied applied;
    CHECK(range_state_apply(state, index, entry, arena, &applied) == STATUS_OK);
    for (uint32_t i = 0; i < applied.summary_count; i++)
        summary_release(applied.summaries[i]);
}

/* Returns true if the hunt's first version is active and no other is pending. */
static bool is_known(const struct range_state *state, uint16_t hunt)
{
    struct range_version version;
    struct range_learned learned;
    return range_state_newest_version(state, hunt, &version) &&
           version.active_from <= range_state_open_epoch(state) &&
           !range_state_unresolved(state, 0, &learned);
}

/* Skips the log up to the first claim or join, or starts from the beginning if the hunt is not
 * known by then. */
static void begin_late(const struct replay *replay, struct log_of *log, struct what_if_range *begin)
{
    struct arena arena;
    arena_init(&arena);
    for (;;) {
        const struct log_entry *entry = play_entry(log->play, log->range, log->index + 1);
        if (entry == NULL || has_play(entry, replay->hunt))
            break;
        log->index++;
        if (entry->type != ENTRY_COMMAND)
            continue;
        apply(begin->played, log->index, entry, &arena);
        apply(begin->changed, log->index, entry, &arena);
        arena_reset(&arena, 0);
    }
    arena_fini(&arena);
    if (is_known(begin->played, replay->hunt))
        return;
    range_state_free(begin->played);
    range_state_free(begin->changed);
    range_new(replay->world, log->range, begin);
    log->index = 0;
}

/* Returns NULL if a late start is too late: another range can have a winner before this one has its
 * first claim. */
static struct what_if *run_replay(struct replay *replay, const struct play *played,
                                  const struct definition *text)
{
    struct world *world = replay->world;
    const uint32_t ranges = world->settings.ranges;
    struct log_of logs[WORLD_RANGES_MAX];
    struct what_if_range begin[WORLD_RANGES_MAX];
    for (uint32_t i = 0; i < ranges; i++) {
        logs[i] = (struct log_of){.play = played, .range = i};
        begin[i] = (struct what_if_range){.entries = {.next = next_entry, .context = &logs[i]}};
        range_new(world, i, &begin[i]);
        if (replay->late)
            begin_late(replay, &logs[i], &begin[i]);
    }
    const struct what_if_config config = {
        .settings = &world->settings,
        .hunt = replay->hunt,
        .text = text,
        .keeps_seqs = replay->list != NULL,
        .answered = check_answer,
        .context = replay,
    };
    struct what_if *what_if = what_if_new(&config, begin);
    CHECK(what_if != NULL);
    uint32_t range;
    const enum what_if_end end = what_if_run(what_if, &range);
    if (end == WHAT_IF_BEGUN && replay->late) {
        what_if_free(what_if);
        return NULL;
    }
    if (end != WHAT_IF_DONE)
        world_fail(world, "what if: range %u ends with %d", range, (int)end);
    return what_if;
}

/* --- Unchanged definition --------------------------------------------------------------------- */

/* Returns a digest of the summary's boards, claims and settlements. It omits the announced
 * supplies, because the changed state logs every version whole, and so announces amendments too. */
static uint64_t digest_of_play(const struct summary *summary)
{
    struct ledger *ledger;
    CHECK(summary_ledger(summary, &ledger) == STATUS_OK);
    struct ledger_hunt hunts[HUNTS_MAX];
    struct ledger play = *ledger;
    play.hunts = hunts;
    play.hunt_count = 0;
    for (uint32_t i = 0; i < ledger->hunt_count; i++) {
        struct ledger_hunt *hunt = &hunts[play.hunt_count];
        *hunt = ledger->hunts[i];
        hunt->announced = (struct supply_table){.rows = NULL};
        play.hunt_count += hunt->treasure_count + hunt->reaction_count + hunt->return_count > 0;
    }
    struct writer writer;
    const size_t size = 3 * sizeof(uint64_t) + ledger_bytes(&play);
    uint8_t *bytes = malloc(size);
    CHECK(bytes != NULL);
    writer_init(&writer, bytes, size);
    put_u64(&writer, summary->from);
    put_u64(&writer, summary->through);
    put_u64(&writer, summary->last_hlc);
    ledger_encode(&play, &writer);
    const uint64_t digest = hash_chain(summary->boards->digest, bytes, size);
    free(bytes);
    free(ledger);
    return digest;
}

/* Compares the summaries of the newest epochs. */
static void check_summaries(struct world *world, const struct what_if *what_if, uint32_t range)
{
    uint32_t counts[2], firsts[2];
    struct summary *const *played =
        range_state_kept(what_if_state(what_if, range, false), &counts[0], &firsts[0]);
    struct summary *const *changed =
        range_state_kept(what_if_state(what_if, range, true), &counts[1], &firsts[1]);
    bool same = counts[0] - firsts[0] == counts[1] - firsts[1];
    for (uint32_t i = 0; same && i < counts[0] - firsts[0]; i++)
        same = digest_of_play(played[firsts[0] + i]) == digest_of_play(changed[firsts[1] + i]);
    if (!same)
        world_fail(world, "what if: nothing was changed, but the boards of range %u differ", range);
}

static void check_same_winners(struct world *world, const struct what_if *what_if)
{
    struct what_if_winner *lists[2];
    uint32_t counts[2];
    for (int i = 0; i < 2; i++)
        CHECK(what_if_winners(what_if, i == 1, &lists[i], &counts[i]) == STATUS_OK);
    bool same = counts[0] == counts[1];
    for (uint32_t i = 0; same && i < counts[0]; i++)
        same = strcmp(lists[0][i].treasure, lists[1][i].treasure) == 0 &&
               lists[0][i].rank == lists[1][i].rank && lists[0][i].seq == lists[1][i].seq &&
               player_id_equal(&lists[0][i].player, &lists[1][i].player);
    if (!same)
        world_fail(world, "what if: nothing was changed, but the winners differ");
    free(lists[0]);
    free(lists[1]);
}

static void check_same(struct world *world, const struct play *played, uint16_t hunt,
                       const struct definition *text)
{
    struct replay replay = {.world = world, .hunt = hunt};
    struct what_if *what_if = run_replay(&replay, played, text);
    struct what_if_player *moved = NULL;
    uint32_t count = 0;
    for (uint32_t i = 0; i < world->settings.ranges && !world->report->failed; i++)
        check_summaries(world, what_if, i);
    if (!world->report->failed) {
        check_same_winners(world, what_if);
        CHECK(what_if_players(what_if, &moved, &count) == STATUS_OK);
        const struct what_if_counts *counts = what_if_counts(what_if);
        if (count > 0 || counts->changed > 0 || counts->later > 0 || counts->others > 0)
            world_fail(world, "what if: nothing was changed, but %" PRIu64 " results differ",
                       counts->changed);
    }
    free(moved);
    what_if_free(what_if);
}

/* --- Changed definition ----------------------------------------------------------------------- */

/* Returns 1 + the number of players ahead, as boards rank them. */
static uint64_t rank_by(const struct model *model, uint16_t hunt, enum ties ties,
                        const struct player_id *player)
{
    struct model_page own, other;
    if (!model_player(model, hunt, player, &own) || own.banned)
        return 0;
    uint64_t rank = 1;
    for (uint32_t i = 0; i < model_records(model); i++) {
        uint16_t theirs;
        struct player_id id;
        model_record_at(model, i, &theirs, &id);
        if (theirs != hunt || !model_player(model, hunt, &id, &other) || other.banned)
            continue;
        const bool before = other.score_hlc == own.score_hlc
                                ? other.range < own.range && board_stamp_seconds(own.score_hlc) == 0
                                : other.score_hlc < own.score_hlc;
        rank += other.score > own.score ||
                (before && own.score > 0 && ties == TIES_FIRST && other.score == own.score);
    }
    return rank;
}

static void check_players(struct replay *replay, const struct what_if *what_if,
                          const struct model *model, enum ties ties)
{
    struct what_if_player *list;
    uint32_t count;
    CHECK(what_if_players(what_if, &list, &count) == STATUS_OK);
    for (uint32_t i = 0; i < count && !replay->world->report->failed; i++) {
        const struct what_if_standing *changed = &list[i].changed;
        const uint64_t rank = rank_by(model, replay->hunt, ties, &list[i].player);
        if (changed->rank != rank)
            world_fail(replay->world, "what if: rank %" PRIu64 " is reported as %" PRIu64, rank,
                       changed->rank);
    }
    free(list);
}

static void check_receipts(struct replay *replay, const struct what_if *what_if,
                           const struct model *model, const struct player_id *player)
{
    const uint32_t range = hash_range(hash_player(player), replay->world->settings.ranges);
    const struct engine *engine = range_state_engine(what_if_state(what_if, range, true));
    struct model_page page;
    struct board_entry entry = {0};
    CHECK(model_player(model, replay->hunt, player, &page));
    if (engine_board_entry(engine, replay->hunt, player, &entry) == page.banned ||
        (!page.banned && (entry.score != page.score ||
                          board_stamp_seconds(entry.hlc) != board_stamp_seconds(page.score_hlc))))
        world_fail(replay->world, "what if: score %" PRId64 " is reported as %" PRId64, page.score,
                   entry.score);
    for (uint32_t seq = 1; seq <= RECEIPTS_CHECKED; seq++) {
        struct result expected, actual;
        char why[200];
        if (model_receipt(model, replay->hunt, player, seq, &expected) != MODEL_RECEIPT_KEPT)
            continue;
        if (engine_receipt(engine, replay->hunt, player, seq, &actual) != STATUS_OK)
            world_fail(replay->world, "what if: receipt %u is missing", seq);
        else if (!same_result(replay, replay->hunt, &expected, &actual, why, sizeof why))
            world_fail(replay->world, "what if: receipt %u: %s", seq, why);
    }
}

static void check_changed(struct world *world, const struct play *played, uint16_t hunt,
                          const struct definition *text)
{
    const struct play_change change = {.played = played, .hunt = hunt, .text = text};
    struct play *play = play_new_changed(world, &change);
    const struct model *model = play_model(play);
    struct replay replay = {
        .world = world, .hunt = hunt, .text = text, .late = world->options.seed % 2 == 0};
    replay.ends = hunts_ending(world, hunt);
    replay.list = play_occurrences(play, &replay.count);
    if (world->report->failed) {
        play_free(play);
        return;
    }
    struct what_if *what_if = run_replay(&replay, played, text);
    if (what_if == NULL) {
        replay.late = false;
        what_if = run_replay(&replay, played, text);
    }
    for (uint32_t i = 0; i < model_records(model) && !world->report->failed; i++) {
        uint16_t theirs;
        struct player_id player;
        model_record_at(model, i, &theirs, &player);
        if (theirs == hunt && !replay.ends)
            check_receipts(&replay, what_if, model, &player);
    }
    if (!world->report->failed && !replay.ends)
        check_players(&replay, what_if, model, text->ties);
    const struct what_if_counts *counts = what_if_counts(what_if);
    if (counts->others > 0)
        world_fail(world, "what if: the results of an unrelated hunt changed");
    world->report->changed_answers += counts->changed;
    model_paths_add(&world->report->changed_paths, model_path_counts(model));
    what_if_free(what_if);
    play_free(play);
}

/* --- Choosing the definition ------------------------------------------------------------------ */

/* Returns the hunt's first version, or NULL. *ret_single is true if all later versions only resume
 * it. */
static const struct definition *first_version(const struct world *world, uint16_t hunt,
                                              bool *ret_single)
{
    const struct definition *first = NULL;
    uint32_t count;
    const struct known_hunt_version *versions = versions_list(world, &count);
    *ret_single = !hunts_ending(world, hunt);
    for (uint32_t i = 0; i < count; i++) {
        if (versions[i].hunt != hunt)
            continue;
        *ret_single = *ret_single && (first == NULL || versions[i].definition->resumes != 0);
        first = first != NULL ? first : versions[i].definition;
    }
    return first;
}

/* Leaves the treasures where the logged claims aim, so that a changed route decides their results.
 */
static void keep_places(struct definition *text, const struct definition *first)
{
    for (uint16_t i = 0; i < text->treasure_count; i++) {
        struct treasure *treasure = &text->treasures[i];
        for (uint16_t j = 0; j < first->treasure_count && !treasure->placeless; j++) {
            const struct treasure *was = &first->treasures[j];
            if (!name_equal(&was->id, &treasure->id) || was->placeless)
                continue;
            treasure->x = was->x;
            treasure->y = was->y;
            treasure->radius = was->radius;
        }
    }
}

/* Redraws every setting of the hunt, and keeps most of its treasures. */
static struct definition *draw_text(const struct world *world, struct rng *rng,
                                    const struct played_hunt *hunt, const struct definition *first)
{
    const struct generate_hunt spec = {
        .name = first->hunt.text,
        .features = ((uint32_t)rng_next(rng) & GENERATE_ALL & ~GENERATE_GEO) | GENERATE_CODES,
        .treasures = first->treasure_count,
        .start_ms = (int64_t)(WORLD_START_US / 1000),
        .length_ms = INT64_C(1000) * world->options.seconds,
    };
    uint32_t next_id = 1000;
    struct definition *text = generate_next(rng, &spec, first, &next_id);
    struct definition_names *names = calloc(1, sizeof *names);
    CHECK(names != NULL);
    for (uint16_t i = 0; i < first->treasure_count; i++)
        names->names[names->count++] = first->treasures[i].id;
    for (uint16_t i = 0; i < text->treasure_count; i++) {
        struct treasure *treasure = &text->treasures[i];
        /* New treasures are known from the start of the log. */
        if (world->options.seed % 2 == 0)
            treasure->decay_per_ms = treasure->decay_points = treasure->decay_floor = 0;
        /* Unlike a new version, a what-if definition may change whether a treasure is limited. */
        if (rng_chance(rng, 1, 4))
            treasure->supply = treasure->supply > 0 ? 0 : (uint32_t)rng_between(rng, 1, 4);
    }
    if (world->options.routes) {
        keep_places(text, first);
        generate_routes(rng, &spec, hunt->players, text);
    }
    if (world->options.questions)
        generate_questions(rng, text);
    if (world->photos.happen)
        generate_photos(rng, text);
    if (world->timers.happen) {
        keep_places(text, first);
        generate_timer(rng, &spec, first, text);
    }
    CHECK(definition_number(text, names) == STATUS_OK);
    free(names);
    return text;
}

void what_if_check(struct world *world, const struct play *played)
{
    struct rng rng;
    rng_init(&rng, world->options.seed * UINT64_C(0x9e3779b97f4a7c15) + 4711);
    const struct world_report before = *world->report;
    for (uint32_t i = 0; i < world->hunt_count && !world->report->failed; i++) {
        const uint16_t hunt = world->hunts[i].number;
        bool single;
        const struct definition *first =
            world->hunts[i].known ? first_version(world, hunt, &single) : NULL;
        if (first == NULL)
            continue;
        if (single)
            check_same(world, played, hunt, first);
        struct definition *text = draw_text(world, &rng, &world->hunts[i], first);
        if (!world->report->failed)
            check_changed(world, played, hunt, text);
        definition_free(text);
    }
    if (world->report->failed)
        return;
    const uint64_t changed = world->report->changed_answers;
    const struct model_paths paths = world->report->changed_paths;
    *world->report = before;
    world->report->changed_paths = paths;
    world->report->changed_answers = changed;
}
