/* The model's read operations: receipts, player pages and boards. */
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/epochs/global_hunt.h"
#include "tests/sim/model/model_state.h"
#include "tests/sim/model/model_timer.h"

enum model_receipt model_receipt(const struct model *model, uint16_t hunt,
                                 const struct player_id *player, uint32_t seq,
                                 struct result *ret_receipt)
{
    const struct record *record = model_record_find(model, hunt, player);
    if (record == NULL)
        return MODEL_RECEIPT_NEVER;
    const struct judged *judged = model_kept(record, seq);
    if (judged == NULL && model_window_holds(record, seq))
        return MODEL_RECEIPT_NEVER;
    if (judged == NULL)
        return model_judged_find(record, seq) != NULL ? MODEL_RECEIPT_GONE : MODEL_RECEIPT_GAP;
    model_receipt_fill(model, record, judged, ret_receipt);
    return MODEL_RECEIPT_KEPT;
}

static void set_add(struct model_set *set, uint16_t number)
{
    uint16_t at = 0;
    while (at < set->count && set->numbers[at] < number)
        at++;
    if (at < set->count && set->numbers[at] == number)
        return;
    CHECK(set->count < TREASURE_NUMBERS_MAX);
    memmove(&set->numbers[at + 1], &set->numbers[at],
            (size_t)(set->count - at) * sizeof set->numbers[0]);
    set->numbers[at] = number;
    set->count++;
}

static void page_add(struct model_page *page, const struct record *record,
                     const struct judged *judged)
{
    if (judged->voided)
        return;
    if (judged->outcome == OUTCOME_FOUND)
        set_add(&page->found, judged->treasure);
    if (judged->outcome == OUTCOME_PENDING)
        set_add(&page->pending, judged->treasure);
    if (judged->outcome == OUTCOME_WON)
        set_add(&page->won, judged->treasure);
    if (judged->outcome == OUTCOME_LOST)
        set_add(&page->lost, judged->treasure);
    if (judged->outcome == OUTCOME_LOST && !model_holds_or_awaits(record, judged->treasure))
        set_add(&page->still_lost, judged->treasure);
}

bool model_player(const struct model *model, uint16_t hunt, const struct player_id *player,
                  struct model_page *ret_page)
{
    const struct record *record = model_record_find(model, hunt, player);
    if (record == NULL)
        return false;
    *ret_page = (struct model_page){
        .banned = model_score_current(record)->banned,
        .score = model_score_current(record)->score,
        .score_hlc = model_score_current(record)->score_hlc,
        .range = record->range,
        .generation = record->generation,
    };
    for (uint32_t i = 0; i < record->received_count; i++)
        ret_page->reactions += record->received[i].count;
    for (uint32_t i = 0; i < record->judged_count; i++)
        page_add(ret_page, record, &record->judged[i]);
    ret_page->last_seq = model_last_seq(model, record);
    return true;
}

uint64_t model_reactions(const struct model *model, uint16_t hunt, const struct player_id *player,
                         const struct emoji *emoji)
{
    const struct record *record = model_record_find(model, hunt, player);
    if (record == NULL)
        return 0;
    for (uint32_t i = 0; i < record->received_count; i++)
        if (strcmp(record->received[i].emoji.text, emoji->text) == 0)
            return record->received[i].count;
    return 0;
}

uint32_t model_records(const struct model *model)
{
    return model->record_count;
}

void model_record_at(const struct model *model, uint32_t at, uint16_t *ret_hunt,
                     struct player_id *ret_player)
{
    CHECK(at < model->record_count);
    *ret_hunt = model->records[at].hunt;
    *ret_player = model->records[at].player;
}

/* Returns a player's score at the end of an epoch, or NULL if they had no record yet or were
 * banned. */
static const struct score_state *score_state_at(const struct record *record, uint64_t epoch)
{
    const struct score_state *state = NULL;
    for (uint32_t i = 0; i < record->score_count; i++)
        if (record->scores[i].epoch <= epoch)
            state = &record->scores[i];
    return state != NULL && state->banned ? NULL : state;
}

bool model_score_at(const struct model *model, uint32_t at, uint64_t epoch, int64_t *ret_score)
{
    CHECK(at < model->record_count);
    const struct score_state *state = score_state_at(&model->records[at], epoch);
    if (state != NULL)
        *ret_score = state->score;
    return state != NULL;
}

/* Lists all players of a hunt at the end of an epoch, unsorted. The caller frees the list. */
static struct model_board_entry *board_entries(const struct model *model, uint16_t hunt,
                                               uint64_t epoch, uint32_t *ret_count)
{
    struct model_board_entry *all = calloc((size_t)model->record_count + 1, sizeof *all);
    CHECK(all != NULL);
    *ret_count = 0;
    for (uint32_t i = 0; i < model->record_count; i++) {
        const struct record *record = &model->records[i];
        const struct score_state *state = score_state_at(record, epoch);
        if (record->hunt != hunt || state == NULL)
            continue;
        all[(*ret_count)++] = (struct model_board_entry){
            .player = epoch < record->erased_in ? record->former : record->player,
            .range = record->range,
            .score = state->score,
            .hlc = state->score_hlc,
            .name = model_called_at(record, epoch),
            .division = model_division_at(record, epoch),
        };
    }
    return all;
}

/* Orders by descending score, then by who reached it first, then by range, then by player id. */
static int board_order(const void *left, const void *right)
{
    const struct model_board_entry *a = left;
    const struct model_board_entry *b = right;
    if (a->score != b->score)
        return a->score > b->score ? -1 : 1;
    if (a->hlc != b->hlc)
        return a->hlc < b->hlc ? -1 : 1;
    if (a->range != b->range)
        return a->range < b->range ? -1 : 1;
    return memcmp(a->player.bytes, b->player.bytes, sizeof a->player.bytes);
}

/* A stamp below this is a finisher's time in seconds. */
#define REAL_STAMPS_FROM (UINT64_C(1) << 32)

static bool is_ahead(const struct model_board_entry *a, const struct model_board_entry *b,
                     bool shares_ties)
{
    const bool same_time = a->hlc == b->hlc && a->hlc < REAL_STAMPS_FROM;
    return board_order(a, b) < 0 && !(a->score == b->score && (shares_ties || same_time));
}

void model_rank_entries(struct model_board_entry *all, uint32_t count, bool shares_ties,
                        struct model_board *board)
{
    qsort(all, count, sizeof *all, board_order);
    board->players = count;
    for (board->count = 0; board->count < count && board->count < BOARD_TOP; board->count++) {
        struct model_board_entry entry = all[board->count];
        if (entry.score == 0)
            return;
        entry.rank = 1;
        entry.division_rank = entry.division[0] != '\0';
        for (uint32_t i = 0; i < board->count && is_ahead(&all[i], &entry, shares_ties); i++) {
            entry.rank++;
            entry.division_rank +=
                entry.division_rank > 0 && strcmp(all[i].division, entry.division) == 0;
        }
        board->entries[board->count] = entry;
    }
}

static bool first_is_ahead(const struct model *model, uint16_t hunt, uint64_t epoch)
{
    for (uint32_t range = 0; range < model->ranges; range++) {
        const struct version *version = model_version_active(model, range, hunt, epoch);
        if (version != NULL && version->definition.ties == TIES_SHARED)
            return false;
    }
    return true;
}

void model_board(const struct model *model, uint16_t hunt, uint64_t epoch,
                 struct model_board *ret_board)
{
    uint32_t count;
    struct model_board_entry *all = board_entries(model, hunt, epoch, &count);
    *ret_board = (struct model_board){.epoch = epoch};
    model_rank_entries(all, count, !first_is_ahead(model, hunt, epoch), ret_board);
    free(all);
}

static bool same_text(const char *expected, const char *actual)
{
    return strcmp(expected, actual != NULL ? actual : "") == 0;
}

bool model_same_entry(const struct model_board_entry *expected, const struct global_hunt *hunt,
                      const struct global_entry *actual)
{
    return actual->rank == expected->rank && actual->entry.score == expected->score &&
           actual->entry.hlc == expected->hlc && actual->entry.range == expected->range &&
           player_id_equal(&actual->entry.player, &expected->player) &&
           actual->division_rank == expected->division_rank &&
           same_text(expected->name, global_entry_name(hunt, actual)) &&
           same_text(expected->division, global_entry_division(hunt, actual));
}

uint32_t model_division_rank(const struct model *model, uint16_t hunt, uint64_t epoch,
                             const struct player_id *player)
{
    const char *division = model_division(model, hunt, player);
    if (division[0] == '\0')
        return 0;
    struct model_board *board = malloc(sizeof *board);
    CHECK(board != NULL);
    model_board(model, hunt, epoch, board);
    uint32_t rank = 0;
    for (uint32_t i = 0; i < board->count; i++) {
        const struct model_board_entry *entry = &board->entries[i];
        if (player_id_equal(&entry->player, player) && strcmp(entry->division, division) == 0)
            rank = entry->division_rank;
    }
    free(board);
    return rank;
}

uint64_t model_rank(const struct model *model, uint16_t hunt, uint64_t epoch,
                    const struct player_id *player)
{
    const struct record *record = model_record_find(model, hunt, player);
    /* The id may have belonged to another player at that time, who has since been erased. */
    if (record == NULL || score_state_at(record, epoch) == NULL)
        return 0;
    /* That board has an erased player under their former id, which cannot be linked to them. */
    const bool unlinked = epoch < record->erased_in;
    const bool shares_ties = !first_is_ahead(model, hunt, epoch);
    uint32_t count, own = 0;
    struct model_board_entry *all = board_entries(model, hunt, epoch, &count);
    qsort(all, count, sizeof *all, board_order);
    while (!player_id_equal(&all[own].player, unlinked ? &record->former : player)) {
        own++;
        CHECK(own < count);
    }
    const bool listed = own < BOARD_TOP && !unlinked;
    uint64_t rank = 1;
    for (uint32_t i = 0; i < count; i++) {
        if (all[i].score > all[own].score)
            rank++;
        else if (all[i].score == all[own].score && all[i].score > 0 && !shares_ties)
            rank += listed ? is_ahead(&all[i], &all[own], false) : i < BOARD_TOP;
    }
    uint64_t reached = 0;
    for (uint32_t i = 0; i < count; i++)
        reached += all[i].score >= all[own].score;
    free(all);
    return rank < reached ? rank : reached;
}
