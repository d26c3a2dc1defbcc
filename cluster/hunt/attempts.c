#include "cluster/hunt/attempts.h"

#include <stdlib.h>

#include "cluster/base/hash.h"
#include "cluster/hunt/list.h"

_Static_assert(sizeof(struct attempt) == 88, "the manual gives a row's size");

/* The capacity is eight rows per player, plus a reserve for small ranges. */
#define FOR_EACH_PLAYER 8
#define AT_LEAST        4096
#define ATTEMPTS_MAX    (UINT32_C(1) << 30)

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

bool attempts_admit(const struct attempts *attempts, uint16_t hunt, bool needs)
{
    return share_admits(share_held(&attempts->by_hunt, hunt), attempts->count,
                        needs ? attempts->capacity : attempts->capacity / 2);
}

uint32_t attempts_hunt_max(const struct attempts *attempts)
{
    return attempts->capacity - attempts->capacity / (SHARE_RATIO + 1);
}

static uint64_t index_hash(uint32_t player, uint16_t treasure)
{
    const uint64_t key = (uint64_t)player << 16 | treasure;
    return hash_bytes(&key, sizeof key);
}

void attempts_add(struct attempts *attempts, const struct attempt *attempt, uint16_t hunt)
{
    CHECK(attempts->count < attempts->capacity);
    attempts->list = list_reserve(attempts->list, sizeof attempts->list[0], attempts->count + 1,
                                  &attempts->allocated, &attempts->cut);
    table_insert(&attempts->index, index_hash(attempt->player, attempt->treasure), attempts->count);
    attempts->list[attempts->count++] = *attempt;
    share_add(&attempts->by_hunt, hunt, 1);
}

/* Returns the index of the probe's next row of this player and treasure, or TABLE_NONE. */
static uint32_t next_row(const struct attempts *attempts, struct table_probe *probe,
                         uint32_t player, uint16_t treasure)
{
    for (;;) {
        const uint32_t at = table_next(&attempts->index, probe);
        if (at == TABLE_NONE ||
            (attempts->list[at].player == player && attempts->list[at].treasure == treasure))
            return at;
    }
}

struct attempts_made attempts_made(const struct attempts *attempts, uint32_t player,
                                   uint16_t treasure, const struct answer_text *answer)
{
    struct attempts_made made = {0};
    struct table_probe probe = table_probe(&attempts->index, index_hash(player, treasure));
    for (uint32_t at; (at = next_row(attempts, &probe, player, treasure)) != TABLE_NONE;) {
        const struct attempt *row = &attempts->list[at];
        if (row->kind == ATTEMPT_TIP) {
            made.tips++;
            made.tip_costs += row->cost;
        } else {
            made.wrong++;
            made.wrong_costs += row->cost;
            made.repeated |= answer != NULL && answer_text_equal(&row->answer, answer);
        }
    }
    return made;
}

void attempts_erase(struct attempts *attempts, uint32_t player, uint16_t treasure)
{
    struct table_probe probe = table_probe(&attempts->index, index_hash(player, treasure));
    for (uint32_t at; (at = next_row(attempts, &probe, player, treasure)) != TABLE_NONE;) {
        cut_touch(&attempts->cut, at);
        attempts->list[at].answer = (struct answer_text){0};
    }
}
