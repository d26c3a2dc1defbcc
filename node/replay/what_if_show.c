#include "node/replay/what_if_show.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "node/base/plural.h"
#include "node/ctl/print.h"

/* Rows shown per list without --all. */
#define ROWS_SHOWN 10

/* Before and after. */
struct what_if_show_lists {
    struct what_if_player *players;
    uint32_t player_count;
    struct what_if_winner *winners[2];
    uint32_t winner_count[2];
};

static void lists_fini(struct what_if_show_lists *lists)
{
    free(lists->players);
    free(lists->winners[0]);
    free(lists->winners[1]);
}

static enum status lists_init(struct what_if_show_lists *lists, const struct what_if *what_if)
{
    *lists = (struct what_if_show_lists){0};
    enum status status = what_if_players(what_if, &lists->players, &lists->player_count);
    for (int i = 0; i < 2 && status == STATUS_OK; i++)
        status = what_if_winners(what_if, i == 1, &lists->winners[i], &lists->winner_count[i]);
    if (status != STATUS_OK)
        lists_fini(lists);
    return status;
}

/* --- Winners, treasure by treasure ------------------------------------------------------------ */

/* The winners of one treasure, before and after. */
struct prize {
    const char *treasure;
    const struct what_if_winner *winners[2];
    uint32_t count[2];
};

/* Advances to the next treasure by name; `at` indexes each winner list. False at the end. */
static bool next_prize(const struct what_if_show_lists *lists, uint32_t at[2],
                       struct prize *ret_prize)
{
    bool found = false;
    *ret_prize = (struct prize){.treasure = ""};
    for (int i = 0; i < 2; i++) {
        if (at[i] == lists->winner_count[i])
            continue;
        const char *name = lists->winners[i][at[i]].treasure;
        if (!found || strcmp(name, ret_prize->treasure) < 0)
            ret_prize->treasure = name;
        found = true;
    }
    for (int i = 0; i < 2; i++) {
        ret_prize->winners[i] = lists->winner_count[i] > 0 ? lists->winners[i] + at[i] : NULL;
        while (at[i] < lists->winner_count[i] &&
               strcmp(lists->winners[i][at[i]].treasure, ret_prize->treasure) == 0) {
            at[i]++;
            ret_prize->count[i]++;
        }
    }
    return found;
}

static bool is_same(const struct prize *prize)
{
    bool same = prize->count[0] == prize->count[1];
    for (uint32_t i = 0; same && i < prize->count[0]; i++)
        same = player_id_equal(&prize->winners[0][i].player, &prize->winners[1][i].player);
    return same;
}

/* --- Text ------------------------------------------------------------------------------------- */

static void add_number(struct sheet *sheet, int64_t number, bool known)
{
    char text[24] = "-";
    if (known)
        (void)snprintf(text, sizeof text, "%" PRId64, number);
    sheet_text(sheet, text);
}

static void add_time(struct sheet *sheet, uint32_t seconds)
{
    char text[24] = "-";
    if (seconds >= 3600)
        (void)snprintf(text, sizeof text, "%" PRIu32 ":%02" PRIu32 ":%02" PRIu32, seconds / 3600,
                       seconds / 60 % 60, seconds % 60);
    else if (seconds > 0)
        (void)snprintf(text, sizeof text, "%" PRIu32 ":%02" PRIu32, seconds / 60, seconds % 60);
    sheet_text(sheet, text);
}

static void add_player(struct sheet *sheet, const struct what_if *what_if,
                       const struct player_id *player)
{
    char id[PLAYER_TEXT_LENGTH + 1];
    struct player_name name;
    player_id_format(id, player);
    sheet_text(sheet, id);
    sheet_text(sheet, what_if_name(what_if, player, &name) ? name.text : "");
}

/* A player who wins a treasure under only one of the two sets of rules. */
struct mover {
    struct player_id player;
    uint32_t ranks[2]; /* 0: did not win */
};

static int order_of_ids(const void *left, const void *right)
{
    const struct mover *a = left, *b = right;
    return player_id_compare(&a->player, &b->player);
}

static uint32_t rank_of(const struct mover *mover)
{
    return mover->ranks[mover->ranks[0] == 0];
}

/* Sorts each displaced winner before the player who gets their rank. */
static int order_of_ranks(const void *left, const void *right)
{
    const struct mover *a = left, *b = right;
    const uint32_t ranks[2] = {rank_of(a), rank_of(b)};
    if (ranks[0] != ranks[1])
        return ranks[0] < ranks[1] ? -1 : 1;
    return (a->ranks[0] == 0) - (b->ranks[0] == 0);
}

/* Lists the players in only one winner list. The caller frees *ret_list. False if out of memory. */
static bool find_movers(const struct prize *prize, struct mover **ret_list, uint32_t *ret_count)
{
    const uint32_t all = prize->count[0] + prize->count[1];
    struct mover *list = calloc(all, sizeof *list);
    if (list == NULL)
        return false;
    uint32_t at = 0, count = 0;
    for (int i = 0; i < 2; i++) {
        for (uint32_t j = 0; j < prize->count[i]; j++, at++) {
            list[at].player = prize->winners[i][j].player;
            list[at].ranks[i] = prize->winners[i][j].rank;
        }
    }
    qsort(list, all, sizeof *list, order_of_ids);
    for (at = 0; at < all; at++) {
        if (at + 1 < all && player_id_equal(&list[at].player, &list[at + 1].player))
            at++;
        else
            list[count++] = list[at];
    }
    qsort(list, count, sizeof *list, order_of_ranks);
    *ret_list = list;
    *ret_count = count;
    return true;
}

/* Adds the rows to be shown, and returns the total number. */
static uint32_t add_movers(struct sheet *sheet, const struct what_if *what_if,
                           const struct prize *prize, bool all)
{
    struct mover *list;
    uint32_t count;
    if (!find_movers(prize, &list, &count)) {
        sheet->failed = true;
        return 0;
    }
    for (uint32_t i = 0; i < count && (all || i < ROWS_SHOWN); i++) {
        sheet_text(sheet, prize->treasure);
        add_number(sheet, list[i].ranks[0], list[i].ranks[0] > 0);
        add_number(sheet, list[i].ranks[1], list[i].ranks[1] > 0);
        add_player(sheet, what_if, &list[i].player);
    }
    free(list);
    return count;
}

static void show_winners(const struct what_if *what_if, const struct what_if_show_lists *lists,
                         bool all)
{
    static const char *const heads[] = {"TREASURE", ">WON AS", ">WOULD BE", "PLAYER", "NAME", NULL};
    struct sheet sheet;
    sheet_init(&sheet, heads);
    uint32_t at[2] = {0}, rows = 0, more = 0;
    struct prize prize;
    while (next_prize(lists, at, &prize)) {
        const uint32_t count = add_movers(&sheet, what_if, &prize, all);
        rows += count;
        more += !all && count > ROWS_SHOWN ? count - ROWS_SHOWN : 0;
    }
    (void)puts(rows > 0 || sheet.failed ? "" : "\nevery limited treasure has the same winners");
    if (rows > 0 || sheet.failed)
        sheet_print(&sheet);
    if (more > 0)
        (void)printf("and %" PRIu32 " more (use --all)\n", more);
}

static void show_players(const struct what_if *what_if, const struct what_if_show_lists *lists,
                         bool all)
{
    static const char *const heads[] = {">RANK",  ">WOULD BE", ">POINTS", ">WOULD BE",
                                        "PLAYER", "NAME",      NULL};
    static const char *const timed_heads[] = {
        ">RANK", ">WOULD BE", ">POINTS", ">WOULD BE", ">TIME", ">WOULD BE", "PLAYER", "NAME", NULL};
    const uint32_t shown =
        all || lists->player_count <= ROWS_SHOWN ? lists->player_count : ROWS_SHOWN;
    if (shown == 0) {
        (void)puts("\nevery player has the same rank and points");
        return;
    }
    bool timed = false;
    for (uint32_t i = 0; i < shown; i++)
        timed |= lists->players[i].played.elapsed_s + lists->players[i].changed.elapsed_s > 0;
    struct sheet sheet;
    sheet_init(&sheet, timed ? timed_heads : heads);
    for (uint32_t i = 0; i < shown; i++) {
        const struct what_if_player *player = &lists->players[i];
        add_number(&sheet, (int64_t)player->played.rank, player->played.rank > 0);
        add_number(&sheet, (int64_t)player->changed.rank, player->changed.rank > 0);
        add_number(&sheet, player->played.score, player->played.rank > 0);
        add_number(&sheet, player->changed.score, player->changed.rank > 0);
        if (timed) {
            add_time(&sheet, player->played.elapsed_s);
            add_time(&sheet, player->changed.elapsed_s);
        }
        add_player(&sheet, what_if, &player->player);
    }
    (void)putchar('\n');
    sheet_print(&sheet);
    if (shown < lists->player_count)
        (void)printf("and %" PRIu32 " more (use --all)\n", lists->player_count - shown);
}

/* Shows nothing for a hunt in which no station is skipped, failed or granted. */
static void show_hows(const struct what_if_counts *counts)
{
    uint64_t any = 0;
    for (enum how how = HOW_SKIPPED; how < HOW_COUNT; how++)
        any += counts->finds[how].played + counts->finds[how].changed;
    if (any == 0)
        return;
    struct sheet sheet;
    sheet_init(&sheet, (const char *const[]){"HOW", ">FINDS", ">WOULD BE", NULL});
    for (enum how how = HOW_SKIPPED; how < HOW_COUNT; how++) {
        sheet_text(&sheet, how_name(how));
        add_number(&sheet, (int64_t)counts->finds[how].played, true);
        add_number(&sheet, (int64_t)counts->finds[how].changed, true);
    }
    (void)putchar('\n');
    sheet_print(&sheet);
}

enum status what_if_show(const struct what_if *what_if, const char *hunt, const char *began,
                         bool all)
{
    struct what_if_show_lists lists;
    const enum status status = lists_init(&lists, what_if);
    if (status != STATUS_OK)
        return status;
    const struct what_if_counts *counts = what_if_counts(what_if);
    (void)printf("%s%s%s: %" PRIu64 " of %" PRIu64 " outcomes would change, for %" PRIu64
                 " player%s\n",
                 hunt, began[0] != '\0' ? ", which began at " : "", began, counts->changed,
                 counts->claims + counts->reactions, COUNTED(counts->players));
    show_winners(what_if, &lists, all);
    show_players(what_if, &lists, all);
    show_hows(counts);
    (void)printf(
        "\n%" PRIu64 " of %" PRIu64
        " claims came after their player's first changed outcome, and might not have been made\n",
        counts->later, counts->claims);
    lists_fini(&lists);
    return STATUS_OK;
}

/* --- JSON ------------------------------------------------------------------------------------- */

static json_t *player_json(const struct what_if *what_if, const struct player_id *player)
{
    char id[PLAYER_TEXT_LENGTH + 1];
    struct player_name name;
    player_id_format(id, player);
    json_t *object = json_pack("{s:s}", "player", id);
    if (what_if_name(what_if, player, &name))
        (void)json_object_set_new(object, "name", json_string(name.text));
    return object;
}

static json_t *standing_json(const struct what_if_standing *standing)
{
    if (standing->rank == 0)
        return json_null();
    return json_pack("{s:I, s:I, s:o*}", "rank", (json_int_t)standing->rank, "score",
                     (json_int_t)standing->score, "elapsed_ms",
                     standing->elapsed_s > 0 ? json_integer(standing->elapsed_s * INT64_C(1000))
                                             : NULL);
}

static json_t *winners_json(const struct what_if *what_if, const struct prize *prize, int which)
{
    json_t *list = json_array();
    for (uint32_t i = 0; i < prize->count[which]; i++) {
        const struct what_if_winner *winner = &prize->winners[which][i];
        json_t *object = player_json(what_if, &winner->player);
        (void)json_object_set_new(object, "place", json_integer(winner->rank));
        (void)json_object_set_new(object, "seq", json_integer(winner->seq));
        (void)json_array_append_new(list, object);
    }
    return list;
}

static json_t *treasures_json(const struct what_if *what_if, const struct what_if_show_lists *lists)
{
    json_t *list = json_array();
    uint32_t at[2] = {0};
    struct prize prize;
    while (next_prize(lists, at, &prize)) {
        if (!is_same(&prize))
            (void)json_array_append_new(list,
                                        json_pack("{s:s, s:o, s:o}", "treasure", prize.treasure,
                                                  "was", winners_json(what_if, &prize, 0),
                                                  "would_be", winners_json(what_if, &prize, 1)));
    }
    return list;
}

static json_t *players_json(const struct what_if *what_if, const struct what_if_show_lists *lists)
{
    json_t *list = json_array();
    for (uint32_t i = 0; i < lists->player_count; i++) {
        const struct what_if_player *player = &lists->players[i];
        json_t *object = player_json(what_if, &player->player);
        (void)json_object_set_new(object, "was", standing_json(&player->played));
        (void)json_object_set_new(object, "would_be", standing_json(&player->changed));
        (void)json_array_append_new(list, object);
    }
    return list;
}

static json_t *hows_json(const struct what_if_counts *counts)
{
    json_t *object = json_object();
    for (enum how how = HOW_SKIPPED; how < HOW_COUNT; how++)
        (void)json_object_set_new(object, how_name(how),
                                  json_pack("{s:I, s:I}", "was",
                                            (json_int_t)counts->finds[how].played, "would_be",
                                            (json_int_t)counts->finds[how].changed));
    return object;
}

enum status what_if_show_json(const struct what_if *what_if, const char *hunt, const char *began)
{
    struct what_if_show_lists lists;
    const enum status status = lists_init(&lists, what_if);
    if (status != STATUS_OK)
        return status;
    const struct what_if_counts *counts = what_if_counts(what_if);
    json_t *object = json_pack(
        "{s:s, s:s*, s:I, s:I, s:I, s:I, s:I, s:o, s:o, s:o}", "hunt", hunt, "began",
        began[0] != '\0' ? began : NULL, "claims", (json_int_t)counts->claims, "reactions",
        (json_int_t)counts->reactions, "changed", (json_int_t)counts->changed, "changed_players",
        (json_int_t)counts->players, "claims_after_first_change", (json_int_t)counts->later,
        "winners", treasures_json(what_if, &lists), "players", players_json(what_if, &lists), "how",
        hows_json(counts));
    lists_fini(&lists);
    if (object == NULL)
        return STATUS_NO_MEMORY;
    print_json(object);
    json_decref(object);
    return STATUS_OK;
}
