/* Reports the ranks and the winners under both definitions. */
#include <stdlib.h>
#include <string.h>

#include "cluster/base/array.h"
#include "cluster/base/hash.h"
#include "cluster/epochs/global_board.h"
#include "cluster/hunt/engine_scan.h"
#include "cluster/replay/what_if_internal.h"

static struct engine *engine_of(const struct what_if *what_if, uint32_t range, bool changed)
{
    return range_state_engine(what_if_state(what_if, range, changed));
}

/* --- Ranks ------------------------------------------------------------------------------------ */

/* Summarises the range's current board of the hunt. Returns NULL if out of memory. */
static struct summary *summary_now(const struct what_if *what_if, uint32_t range, bool changed,
                                   enum ties ties)
{
    struct engine *engine = engine_of(what_if, range, changed);
    const struct summary_source source = {
        .hunt = what_if->hunt, .ties = ties, .board = engine_board(engine, what_if->hunt)};
    const struct summary_input input = {
        .range = range, .sources = &source, .count = source.board != NULL ? 1 : 0};
    return summary_build(&input);
}

static enum ties ties_of(const struct what_if *what_if, bool changed)
{
    for (uint32_t i = 0; i < what_if->settings.ranges; i++) {
        uint32_t version;
        const struct definition *definition =
            engine_definition(engine_of(what_if, i, changed), what_if->hunt, &version);
        if (definition != NULL)
            return definition->ties;
    }
    return TIES_FIRST;
}

/* Merges the current boards of all ranges. Returns NULL if out of memory. */
static struct global_board *board_now(const struct what_if *what_if, bool changed)
{
    const uint32_t ranges = what_if->settings.ranges;
    struct summary **summaries = calloc(ranges, sizeof(struct summary *));
    struct global_board *board = NULL;
    bool made = summaries != NULL;
    for (uint32_t i = 0; i < ranges && made; i++) {
        summaries[i] = summary_now(what_if, i, changed, ties_of(what_if, changed));
        made = summaries[i] != NULL;
    }
    const struct global_input input = {.ranges = ranges, .summaries = summaries};
    if (made && global_board_new(&input, &board) != STATUS_OK)
        board = NULL;
    for (uint32_t i = 0; i < ranges && summaries != NULL; i++) {
        if (summaries[i] != NULL)
            summary_release(summaries[i]);
    }
    free(summaries);
    return board;
}

static struct what_if_standing standing_of(const struct what_if *what_if, uint32_t range,
                                           bool changed, const struct global_board *board,
                                           const struct player_id *player)
{
    struct board_entry entry;
    if (!engine_board_entry(engine_of(what_if, range, changed), what_if->hunt, player, &entry))
        return (struct what_if_standing){0};
    return (struct what_if_standing){
        .score = entry.score,
        .elapsed_s = board_stamp_seconds(entry.hlc),
        .rank = global_board_rank(board, what_if->hunt, entry.score, player),
    };
}

struct what_if_ranks {
    const struct global_board *played, *changed;
    struct what_if_player *list;
    uint32_t count, capacity;
};

/* A player may exist in only one history, so both are scanned. To list nobody twice, the changed
 * one adds only those without a real rank. */
static bool add_player(const struct what_if *what_if, uint32_t range, bool changed, uint32_t at,
                       struct what_if_ranks *ranks)
{
    struct engine_holder holder;
    engine_read_holder(engine_of(what_if, range, changed), at, 0, &holder);
    const struct what_if_player player = {
        .player = holder.player,
        .played = standing_of(what_if, range, false, ranks->played, &holder.player),
        .changed = standing_of(what_if, range, true, ranks->changed, &holder.player),
    };
    if ((player.played.rank == 0) != changed ||
        (player.played.score == player.changed.score && player.played.rank == player.changed.rank &&
         player.played.elapsed_s == player.changed.elapsed_s))
        return true;
    struct what_if_player *grown =
        array_reserve(ranks->list, sizeof *grown, ranks->count, &ranks->capacity, 256);
    if (grown == NULL)
        return false;
    ranks->list = grown;
    ranks->list[ranks->count++] = player;
    return true;
}

/* Returns false if out of memory. */
static bool add_players(const struct what_if *what_if, uint32_t range, bool changed,
                        struct what_if_ranks *ranks)
{
    const struct engine *engine = engine_of(what_if, range, changed);
    const uint32_t players = engine_players(engine);
    struct engine_scan scan = {.before = UINT64_MAX, .looks = UINT32_MAX, .capacity = players + 1};
    scan.entries = malloc(scan.capacity * sizeof *scan.entries);
    if (scan.entries == NULL)
        return false;
    engine_scan_players(engine, what_if->hunt, &scan);
    bool added = true;
    for (uint32_t i = 0; i < scan.count && added; i++)
        added = add_player(what_if, range, changed, scan.entries[i].at, ranks);
    free(scan.entries);
    return added;
}

static uint64_t best_rank(const struct what_if_player *player)
{
    const uint64_t played = player->played.rank, changed = player->changed.rank;
    if (played == 0 || changed == 0)
        return played + changed;
    return played < changed ? played : changed;
}

static int compare_players(const void *left, const void *right)
{
    const struct what_if_player *a = left, *b = right;
    const uint64_t ranks[2] = {best_rank(a), best_rank(b)};
    if (ranks[0] != ranks[1])
        return ranks[0] < ranks[1] ? -1 : 1;
    if (a->played.rank != b->played.rank)
        return a->played.rank < b->played.rank ? -1 : 1;
    return player_id_compare(&a->player, &b->player);
}

enum status what_if_players(const struct what_if *what_if, struct what_if_player **ret_list,
                            uint32_t *ret_count)
{
    struct global_board *played = board_now(what_if, false), *changed = board_now(what_if, true);
    struct what_if_ranks ranks = {.played = played, .changed = changed};
    bool made = played != NULL && changed != NULL;
    for (uint32_t i = 0; i < what_if->settings.ranges && made; i++)
        made = add_players(what_if, i, false, &ranks) && add_players(what_if, i, true, &ranks);
    if (played != NULL)
        global_board_release(played);
    if (changed != NULL)
        global_board_release(changed);
    if (!made) {
        free(ranks.list);
        return STATUS_NO_MEMORY;
    }
    if (ranks.count > 0)
        qsort(ranks.list, ranks.count, sizeof *ranks.list, compare_players);
    *ret_list = ranks.list;
    *ret_count = ranks.count;
    return STATUS_OK;
}

/* --- Winners ---------------------------------------------------------------------------------- */

struct what_if_report_winners {
    struct what_if_winner *list;
    uint32_t count, capacity;
};

static bool add_winner(struct what_if_report_winners *winners, const struct what_if_winner *winner)
{
    struct what_if_winner *grown =
        array_reserve(winners->list, sizeof *grown, winners->count, &winners->capacity, 64);
    if (grown == NULL)
        return false;
    winners->list = grown;
    winners->list[winners->count++] = *winner;
    return true;
}

#define AWARDS_READ 64

static bool add_awards(const struct what_if *what_if, const struct engine *engine,
                       struct what_if_report_winners *winners)
{
    struct engine_award list[AWARDS_READ];
    struct engine_award_position after = {0};
    uint32_t count;
    do {
        count = engine_awards(engine, what_if->hunt, after, list, AWARDS_READ);
        for (uint32_t i = 0; i < count; i++) {
            const struct what_if_winner winner = {
                .treasure = engine_treasure_id(engine, what_if->hunt, list[i].treasure),
                .rank = list[i].rank,
                .player = list[i].player,
                .seq = list[i].seq,
            };
            if (!list[i].voided && !add_winner(winners, &winner))
                return false;
            after = (struct engine_award_position){list[i].treasure, list[i].rank};
        }
    } while (count == AWARDS_READ);
    return true;
}

static int compare_winners(const void *left, const void *right)
{
    const struct what_if_winner *a = left, *b = right;
    const int names = strcmp(a->treasure, b->treasure);
    return names != 0 ? names : (a->rank > b->rank) - (a->rank < b->rank);
}

enum status what_if_winners(const struct what_if *what_if, bool changed,
                            struct what_if_winner **ret_list, uint32_t *ret_count)
{
    struct what_if_report_winners winners = {0};
    for (uint32_t i = 0; i < what_if->settings.ranges; i++) {
        if (add_awards(what_if, engine_of(what_if, i, changed), &winners))
            continue;
        free(winners.list);
        return STATUS_NO_MEMORY;
    }
    if (winners.count > 0)
        qsort(winners.list, winners.count, sizeof *winners.list, compare_winners);
    *ret_list = winners.list;
    *ret_count = winners.count;
    return STATUS_OK;
}

bool what_if_name(const struct what_if *what_if, const struct player_id *player,
                  struct player_name *ret_name)
{
    const uint32_t range = hash_range(hash_player(player), what_if->settings.ranges);
    return engine_name(engine_of(what_if, range, false), what_if->hunt, player, ret_name);
}
