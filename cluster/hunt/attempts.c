#include "cluster/hunt/attempts.h"

#include <stdlib.h>

#include "cluster/base/hash.h"
#include "cluster/hunt/answer_normal.h"
#include "cluster/hunt/list.h"

static_assert(sizeof(struct attempt) == 88, "the manual gives a row's size");

/* The capacity is eight rows per player, plus a reserve for small ranges. */
#define FOR_EACH_PLAYER 8
#define AT_LEAST        4096
#define ATTEMPTS_MAX    (UINT32_C(1) << 30)

/* One hunt's limit in a range. Per player, that is 16 times what the capacity provides. */
#define HUNT_BASE            4096
#define HUNT_FOR_EACH_PLAYER 128

void attempts_raise_capacity(struct attempts *attempts, uint32_t players)
{
    const uint64_t wanted = (uint64_t)players * FOR_EACH_PLAYER + AT_LEAST;
    attempts->capacity = wanted < ATTEMPTS_MAX ? (uint32_t)wanted : ATTEMPTS_MAX;
}

enum status attempts_init(struct attempts *attempts, uint32_t players)
{
    *attempts = (struct attempts){0};
    attempts_raise_capacity(attempts, players);
    return table_init(&attempts->index, ATTEMPTS_MAX);
}

void attempts_fini(struct attempts *attempts)
{
    cut_end(&attempts->cut);
    table_fini(&attempts->index);
    free(attempts->list);
    *attempts = (struct attempts){0};
}

uint64_t attempts_limit(uint32_t ranges, uint64_t players)
{
    return (uint64_t)ranges * HUNT_BASE + players * HUNT_FOR_EACH_PLAYER;
}

uint32_t attempts_hunt_max(const struct attempts *attempts)
{
    return attempts->capacity - attempts->capacity / (SHARE_RATIO + 1);
}

/* SOLD_OUT rows are indexed by hunt. No player has so high a slot, so the keys cannot collide. */
static uint32_t hunt_as_owner(uint16_t hunt)
{
    return UINT32_MAX - hunt;
}

static uint32_t owner_of(const struct attempt *row)
{
    return row->kind == ATTEMPT_SOLD_OUT ? hunt_as_owner(row->hunt) : row->player;
}

static uint64_t index_hash(uint32_t owner, uint16_t treasure)
{
    const uint64_t key = (uint64_t)owner << 16 | treasure;
    return hash_bytes(&key, sizeof key);
}

void attempts_add(struct attempts *attempts, const struct attempt *attempt, uint16_t hunt)
{
    CHECK(attempts->count < attempts->capacity);
    attempts->list = list_reserve(attempts->list, sizeof attempts->list[0], attempts->count + 1,
                                  &attempts->allocated, &attempts->cut);
    struct attempt *row = &attempts->list[attempts->count];
    *row = *attempt;
    if (row->kind == ATTEMPT_SOLD_OUT)
        row->hunt = hunt;
    if (row->kind != ATTEMPT_TIMES)
        table_insert(&attempts->index, index_hash(owner_of(row), row->treasure), attempts->count);
    attempts->count++;
    share_add(&attempts->by_hunt, hunt, 1);
    if (attempt_has_photo(attempt)) {
        attempts->photo_count++;
        attempts->photos[hunt].count++;
        attempts->photos[hunt].bytes += attempt->photo_row.photo.bytes;
    } else if (attempt->kind == ATTEMPT_PHOTO) {
        attempts->photos[hunt].removed++;
    }
}

struct attempts_walk attempts_of_player(const struct attempts *attempts, uint32_t player,
                                        uint16_t treasure)
{
    return (struct attempts_walk){
        .attempts = attempts,
        .probe = table_probe(&attempts->index, index_hash(player, treasure)),
        .owner = player,
        .treasure = treasure,
    };
}

struct attempts_walk attempts_of_prize(const struct attempts *attempts, uint16_t hunt,
                                       uint16_t treasure)
{
    return attempts_of_player(attempts, hunt_as_owner(hunt), treasure);
}

const struct attempt *attempts_next(struct attempts_walk *walk)
{
    for (uint32_t at; (at = table_next(&walk->attempts->index, &walk->probe)) != TABLE_NONE;) {
        const struct attempt *row = &walk->attempts->list[at];
        if (owner_of(row) == walk->owner && row->treasure == walk->treasure)
            return row;
    }
    return NULL;
}

const struct attempt *attempts_find_sold_out(struct attempts_walk walk, uint32_t player)
{
    const struct attempt *row = attempts_next(&walk);
    while (row != NULL && row->player != player)
        row = attempts_next(&walk);
    return row;
}

bool attempts_lack_sold_out(struct attempts_walk walk, uint32_t player)
{
    uint32_t count = 0;
    for (const struct attempt *row; (row = attempts_next(&walk)) != NULL; count++) {
        if (row->player == player)
            return false;
    }
    return count < SOLD_OUT_KEPT_MAX;
}

struct attempts_made attempts_made(const struct attempts *attempts, uint32_t player,
                                   uint16_t treasure, const struct answer_text *answer)
{
    struct attempts_made made = {0};
    struct attempts_walk walk = attempts_of_player(attempts, player, treasure);
    for (const struct attempt *row; (row = attempts_next(&walk)) != NULL;) {
        if (row->kind == ATTEMPT_TIP) {
            made.tips++;
            made.tip_costs += row->cost;
        } else if (row->kind == ATTEMPT_LATE) {
            made.late = true;
        } else if (row->kind == ATTEMPT_PHOTO) {
            made.photos++;
            made.rejected |= row->photo_row.rejected;
        } else {
            made.wrong++;
            made.wrong_costs += row->cost;
            made.repeated |= answer != NULL && answer_text_equal(&row->answer, answer);
        }
    }
    return made;
}

bool attempts_have_form(const struct attempts *attempts, uint32_t player, uint16_t treasure,
                        const struct answer_text *answer)
{
    struct normal_answer form;
    answer_normalise(&form, answer->text);
    struct attempts_walk walk = attempts_of_player(attempts, player, treasure);
    for (const struct attempt *row; (row = attempts_next(&walk)) != NULL;) {
        if (row->kind == ATTEMPT_WRONG && !row->answer.cut &&
            answer_has_form(row->answer.text, &form))
            return true;
    }
    return false;
}

void attempts_empty(struct attempts *attempts, uint32_t at, uint16_t hunt)
{
    cut_touch(&attempts->cut, at);
    struct attempt *row = &attempts->list[at];
    if (row->kind != ATTEMPT_PHOTO) {
        row->answer = (struct answer_text){0};
    } else if (attempt_has_photo(row)) {
        attempts->photo_count--;
        attempts->photos[hunt].count--;
        attempts->photos[hunt].bytes -= row->photo_row.photo.bytes;
        attempts->photos[hunt].removed++;
        row->photo_row.photo = (struct photo){0};
    }
}

void attempts_erase(struct attempts *attempts, uint32_t player, uint16_t treasure, uint16_t hunt)
{
    struct attempts_walk walk = attempts_of_player(attempts, player, treasure);
    for (const struct attempt *row; (row = attempts_next(&walk)) != NULL;)
        attempts_empty(attempts, (uint32_t)(row - attempts->list), hunt);
}

void attempts_reject_photo(struct attempts *attempts, uint32_t player, uint16_t treasure,
                           uint32_t seq, uint16_t hunt)
{
    struct attempts_walk walk = attempts_of_player(attempts, player, treasure);
    for (const struct attempt *row; (row = attempts_next(&walk)) != NULL;) {
        const uint32_t at = (uint32_t)(row - attempts->list);
        if (row->kind == ATTEMPT_PHOTO && row->photo_row.seq == seq) {
            attempts_empty(attempts, at, hunt);
            attempts->list[at].photo_row.rejected = true;
        }
    }
}
