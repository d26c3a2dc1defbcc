#include "cluster/hunt/hunts.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/array.h"
#include "cluster/base/check.h"
#include "cluster/values/levels.h"

struct hunt_state *hunt_state_new(uint32_t range, struct intern_pool *pool)
{
    struct hunt_state *hunt = calloc(1, sizeof *hunt);
    if (hunt == NULL)
        return NULL;
    hunt->pool = pool;
    hunt->board = board_new(range);
    if (hunt->board == NULL) {
        free(hunt);
        return NULL;
    }
    return hunt;
}

void hunt_state_free(struct hunt_state *hunt)
{
    if (hunt == NULL)
        return;
    places_release(hunt->places);
    intern_release(hunt->stations);
    intern_release(hunt->facts);
    intern_release(hunt->emoji);
    for (uint32_t i = 0; i < hunt->name_block_count; i++)
        intern_release(hunt->name_blocks[i]);
    free(hunt->name_blocks);
    free(hunt->awards);
    board_free(hunt->board);
    free(hunt);
}

/* --- Shared data ------------------------------------------------------------------------------ */

/* Returns a private copy of the facts, extended with zeros to `count`, or NULL if out of memory. */
static struct treasure_facts *copy_facts(const struct hunt_state *hunt, uint16_t count)
{
    CHECK(count >= hunt->names_count);
    struct treasure_facts *facts = calloc((size_t)count + 1, sizeof *facts);
    if (facts != NULL && hunt->names_count > 0)
        memcpy(facts, hunt->facts, hunt->names_count * sizeof *facts);
    return facts;
}

/* Nothing changes if this runs out of memory. */
static enum status replace_facts(struct hunt_state *hunt, const struct treasure_facts *facts,
                                 uint16_t count)
{
    const struct treasure_facts *shared = intern(hunt->pool, facts, count * sizeof *facts, NULL);
    if (shared == NULL)
        return STATUS_NO_MEMORY;
    intern_release(hunt->facts);
    hunt->facts = shared;
    hunt->names_count = count;
    return STATUS_OK;
}

/* Returns a copy of the names that lasts as long as the hunt, or NULL if out of memory. */
static const struct name *add_name_block(struct hunt_state *hunt, const struct name *names,
                                         uint32_t count)
{
    const struct name **blocks =
        array_reserve(hunt->name_blocks, sizeof(const struct name *), hunt->name_block_count,
                      &hunt->name_block_capacity, 1);
    if (blocks == NULL)
        return NULL;
    hunt->name_blocks = blocks;
    const struct name *block = intern(hunt->pool, names, count * sizeof *names, NULL);
    if (block != NULL)
        blocks[hunt->name_block_count++] = block;
    return block;
}

/* A private list of emoji, by emoji number. */
struct emoji_list {
    uint16_t count;
    struct emoji emoji[EMOJI_NUMBERS_MAX];
};

static uint16_t find_emoji(const struct emoji *list, uint16_t count, const struct emoji *emoji)
{
    for (uint16_t i = 0; i < count; i++) {
        if (emoji_equal(&list[i], emoji))
            return i;
    }
    return EMOJI_NUMBER_NONE;
}

/* Returns false if the list has the emoji already, or is full. */
static bool add_emoji(struct emoji_list *list, const struct emoji *emoji)
{
    if (list->count == EMOJI_NUMBERS_MAX ||
        find_emoji(list->emoji, list->count, emoji) != EMOJI_NUMBER_NONE)
        return false;
    list->emoji[list->count++] = *emoji;
    return true;
}

static const struct emoji *share_emoji(const struct hunt_state *hunt, const struct emoji_list *list)
{
    return intern(hunt->pool, list->emoji, list->count * sizeof list->emoji[0], NULL);
}

/* --- Versions --------------------------------------------------------------------------------- */

/* The numbers come from another group's log, so they are validated rather than trusted. */
static enum status check_numbers(const struct hunt_state *hunt, const struct definition *definition)
{
    bool used[TREASURE_NUMBERS_MAX] = {false};
    for (uint32_t i = 0; i < definition->treasure_count; i++) {
        const struct treasure *treasure = &definition->treasures[i];
        if (treasure->number >= TREASURE_NUMBERS_MAX || used[treasure->number])
            return STATUS_INVALID;
        used[treasure->number] = true;
        const char *known = hunt_state_treasure_id(hunt, treasure->number);
        if (known != NULL && !name_equal(hunt->facts[treasure->number].name, &treasure->id))
            return STATUS_CONFLICT;
    }
    return STATUS_OK;
}

static bool is_new(const struct hunt_state *hunt, const struct treasure *treasure)
{
    return hunt_state_treasure_id(hunt, treasure->number) == NULL;
}

/* Stores the names of the definition's `count` new treasures, in its order. Returns NULL if out of
 * memory. */
static const struct name *store_new_names(struct hunt_state *hunt,
                                          const struct definition *definition, uint32_t count)
{
    struct name *names = calloc(count, sizeof *names);
    if (names == NULL)
        return NULL;
    for (uint32_t i = 0, at = 0; i < definition->treasure_count; i++) {
        if (is_new(hunt, &definition->treasures[i]))
            names[at++] = definition->treasures[i].id;
    }
    const struct name *block = add_name_block(hunt, names, count);
    free(names);
    return block;
}

enum status hunt_state_learn(struct hunt_state *hunt, const struct definition *definition)
{
    enum status status = check_numbers(hunt, definition);
    if (status != STATUS_OK)
        return status;
    uint32_t added = 0;
    uint16_t count = hunt->names_count;
    for (uint32_t i = 0; i < definition->treasure_count; i++) {
        const struct treasure *treasure = &definition->treasures[i];
        added += is_new(hunt, treasure);
        if (treasure->number >= count)
            count = (uint16_t)(treasure->number + 1);
    }
    if (added == 0)
        return STATUS_OK;
    const struct name *name = store_new_names(hunt, definition, added);
    struct treasure_facts *facts = name != NULL ? copy_facts(hunt, count) : NULL;
    if (facts == NULL)
        return STATUS_NO_MEMORY;
    for (uint32_t i = 0; i < definition->treasure_count; i++) {
        if (is_new(hunt, &definition->treasures[i]))
            facts[definition->treasures[i].number].name = name++;
    }
    status = replace_facts(hunt, facts, count);
    free(facts);
    return status;
}

static enum status enter_treasures(struct hunt_state *hunt, const struct definition *definition,
                                   uint64_t epoch)
{
    struct treasure_facts *facts = copy_facts(hunt, hunt->names_count);
    if (facts == NULL)
        return STATUS_NO_MEMORY;
    for (uint32_t number = 0; number < hunt->names_count; number++)
        facts[number].supply = 0;
    for (uint32_t i = 0; i < definition->treasure_count; i++) {
        const struct treasure *treasure = &definition->treasures[i];
        CHECK(!is_new(hunt, treasure));
        facts[treasure->number].supply = treasure->supply;
        if (facts[treasure->number].first_epoch_plus_1 == 0)
            facts[treasure->number].first_epoch_plus_1 = epoch + 1;
    }
    const enum status status = replace_facts(hunt, facts, hunt->names_count);
    free(facts);
    return status;
}

enum status hunt_state_date(struct hunt_state *hunt, const struct definition *definition,
                            const uint64_t *first_epochs)
{
    struct treasure_facts *facts = copy_facts(hunt, hunt->names_count);
    if (facts == NULL)
        return STATUS_NO_MEMORY;
    for (uint32_t i = 0; i < definition->treasure_count; i++) {
        CHECK(!is_new(hunt, &definition->treasures[i]));
        uint64_t *known = &facts[definition->treasures[i].number].first_epoch_plus_1;
        if (*known == 0 || first_epochs[i] < *known)
            *known = first_epochs[i] + 1;
    }
    const enum status status = replace_facts(hunt, facts, hunt->names_count);
    free(facts);
    return status;
}

void hunt_state_reserve(struct hunt_state *hunt, uint16_t number)
{
    CHECK(number < TREASURE_NUMBERS_MAX);
    if (number < hunt->names_count)
        return;
    const uint16_t count = (uint16_t)(number + 1);
    struct treasure_facts *facts = copy_facts(hunt, count);
    CHECK(facts != NULL);
    const enum status status = replace_facts(hunt, facts, count);
    CHECK(status == STATUS_OK);
    free(facts);
}

bool hunt_state_changes_supply(const struct hunt_state *hunt, const struct definition *definition)
{
    uint32_t limited = 0, kept = 0;
    for (uint16_t number = 0; number < hunt->names_count; number++)
        limited += hunt_state_supply(hunt, number) != 0;
    for (uint32_t i = 0; i < definition->treasure_count; i++) {
        const struct treasure *treasure = &definition->treasures[i];
        kept += treasure->supply != 0 && treasure->number < hunt->names_count &&
                treasure->supply == hunt_state_supply(hunt, treasure->number);
    }
    return kept != limited;
}

enum status hunt_state_activate(struct hunt_state *hunt, uint32_t version,
                                const struct definition *definition, uint64_t epoch)
{
    if (version == 0 || epoch == UINT64_MAX)
        return STATUS_INVALID;
    struct emoji_list list = {0};
    for (; list.count < hunt->emoji_count; list.count++)
        list.emoji[list.count] = hunt->emoji[list.count];
    for (uint32_t i = 0; i < definition->emoji_count; i++)
        (void)add_emoji(&list, &definition->emoji[i]);
    const struct emoji *emoji = share_emoji(hunt, &list);
    const struct places *places = places_share(hunt->pool, definition);
    const bool routed = stations_needed(definition);
    const struct stations *stations = routed ? stations_share(hunt->pool, definition) : NULL;
    if (emoji == NULL || places == NULL || (routed && stations == NULL) ||
        enter_treasures(hunt, definition, epoch) != STATUS_OK) {
        intern_release(emoji);
        places_release(places);
        intern_release(stations);
        return STATUS_NO_MEMORY;
    }
    intern_release(hunt->emoji);
    hunt->emoji = emoji;
    hunt->emoji_count = list.count;
    places_release(hunt->places);
    intern_release(hunt->stations);
    hunt->places = places;
    hunt->stations = stations;
    hunt->definition = definition;
    hunt->version = version;
    return STATUS_OK;
}

void hunt_state_end(struct hunt_state *hunt)
{
    places_release(hunt->places);
    intern_release(hunt->stations);
    hunt->places = NULL;
    hunt->stations = NULL;
    hunt->definition = NULL;
    hunt->version = 0;
}

bool hunt_state_knows(const struct hunt_state *hunt, const struct definition *definition)
{
    if (check_numbers(hunt, definition) != STATUS_OK)
        return false;
    for (uint32_t i = 0; i < definition->treasure_count; i++) {
        if (is_new(hunt, &definition->treasures[i]))
            return false;
    }
    return true;
}

/* --- Snapshots -------------------------------------------------------------------------------- */

static enum status take_emoji(struct hunt_state *hunt, struct reader *reader)
{
    struct emoji_list list = {0};
    const uint16_t count = take_u16(reader);
    for (uint16_t i = 0; i < count; i++) {
        struct emoji emoji = {0};
        if (!emoji_decode(&emoji, reader) || !add_emoji(&list, &emoji))
            return STATUS_CORRUPT;
    }
    hunt->emoji = share_emoji(hunt, &list);
    hunt->emoji_count = count;
    return hunt->emoji != NULL ? STATUS_OK : STATUS_NO_MEMORY;
}

static bool take_name(struct reader *reader, struct name *name)
{
    const uint8_t length = take_u8(reader);
    const uint8_t *text = take_bytes(reader, length);
    if (text == NULL)
        return false;
    return length == 0 || name_set(name, (const char *)text, length) == STATUS_OK;
}

static void take_awards(struct hunt_state *hunt, uint16_t number, struct reader *reader,
                        uint32_t level)
{
    struct settled_awards awards = {.awarded = take_u32(reader)};
    awards.returned = level >= LEVEL_CORRECTIONS ? take_u32(reader) : 0;
    awards.chain.first = take_u32(reader);
    awards.chain.last = take_u32(reader);
    if ((awards.awarded | awards.returned | awards.chain.first | awards.chain.last) != 0)
        *hunt_state_modify_awards(hunt, number) = awards;
}

/* Zeroed space for decoding a hunt's treasures. */
struct restored_treasures {
    uint16_t count;
    struct name *names;
    struct treasure_facts *facts;
};

static enum status take_treasures(struct hunt_state *hunt, struct reader *reader, uint32_t level,
                                  const struct restored_treasures *into)
{
    for (uint16_t number = 0; number < into->count; number++) {
        if (!take_name(reader, &into->names[number]))
            return STATUS_CORRUPT;
        take_awards(hunt, number, reader, level);
        into->facts[number].first_epoch_plus_1 = take_u64(reader);
    }
    /* Only hunt_state_reserve() leaves the last number without a name. */
    if (level < LEVEL_VERSIONS && into->names[into->count - 1].text[0] == '\0')
        return STATUS_CORRUPT;
    const struct name *names = add_name_block(hunt, into->names, into->count);
    if (names == NULL)
        return STATUS_NO_MEMORY;
    for (uint16_t number = 0; number < into->count; number++)
        into->facts[number].name = names[number].text[0] != '\0' ? &names[number] : NULL;
    return replace_facts(hunt, into->facts, into->count);
}

enum status hunt_state_restore(struct hunt_state *hunt, struct reader *reader, uint32_t level)
{
    CHECK(hunt->names_count == 0 && hunt->emoji == NULL);
    enum status status = take_emoji(hunt, reader);
    struct restored_treasures into = {.count = take_u16(reader)};
    if (status != STATUS_OK || into.count == 0)
        return status;
    if (into.count > TREASURE_NUMBERS_MAX)
        return STATUS_CORRUPT;
    into.names = calloc(into.count, sizeof *into.names);
    into.facts = copy_facts(hunt, into.count);
    status = into.names != NULL && into.facts != NULL ? take_treasures(hunt, reader, level, &into)
                                                      : STATUS_NO_MEMORY;
    free(into.names);
    free(into.facts);
    return status;
}

/* Returns true if everything that activation registers is present. */
static bool was_activated(const struct hunt_state *hunt, const struct definition *definition)
{
    for (uint32_t i = 0; i < definition->treasure_count; i++) {
        if (hunt->facts[definition->treasures[i].number].first_epoch_plus_1 == 0)
            return false;
    }
    for (uint32_t i = 0; i < definition->emoji_count; i++) {
        if (hunt_state_emoji(hunt, &definition->emoji[i]) == EMOJI_NUMBER_NONE &&
            hunt->emoji_count < EMOJI_NUMBERS_MAX)
            return false;
    }
    return true;
}

enum status hunt_state_resume(struct hunt_state *hunt, uint32_t version,
                              const struct definition *definition)
{
    if (!hunt_state_knows(hunt, definition) || !was_activated(hunt, definition))
        return STATUS_INVALID;
    return hunt_state_activate(hunt, version, definition, 0);
}

/* --- Lookups ---------------------------------------------------------------------------------- */

uint16_t hunt_state_emoji(const struct hunt_state *hunt, const struct emoji *emoji)
{
    return find_emoji(hunt->emoji, hunt->emoji_count, emoji);
}

const char *hunt_state_treasure_id(const struct hunt_state *hunt, uint16_t number)
{
    if (number >= hunt->names_count || hunt->facts[number].name == NULL)
        return NULL;
    return hunt->facts[number].name->text;
}

const struct name *hunt_state_name(const struct hunt_state *hunt, uint16_t number)
{
    static const struct name none;
    CHECK(number < hunt->names_count);
    return hunt->facts[number].name != NULL ? hunt->facts[number].name : &none;
}

uint32_t hunt_state_supply(const struct hunt_state *hunt, uint16_t number)
{
    CHECK(number < hunt->names_count);
    return hunt->definition != NULL ? (uint32_t)hunt->facts[number].supply : 0;
}

uint32_t hunt_state_left(const struct hunt_state *hunt, uint16_t number)
{
    const struct settled_awards *awards = hunt_state_awards(hunt, number);
    const uint64_t given = (uint64_t)hunt_state_supply(hunt, number) + awards->returned;
    return given > awards->awarded ? (uint32_t)(given - awards->awarded) : 0;
}

uint64_t hunt_state_first_epoch(const struct hunt_state *hunt, uint16_t number)
{
    CHECK(number < hunt->names_count);
    CHECK(hunt->facts[number].first_epoch_plus_1 > 0);
    return hunt->facts[number].first_epoch_plus_1 - 1;
}

const struct settled_awards *hunt_state_awards(const struct hunt_state *hunt, uint16_t number)
{
    static const struct settled_awards none;
    return number < hunt->awards_count ? &hunt->awards[number] : &none;
}

struct settled_awards *hunt_state_modify_awards(struct hunt_state *hunt, uint16_t number)
{
    CHECK(number < TREASURE_NUMBERS_MAX);
    if (number >= hunt->awards_count) {
        const uint16_t count = (uint16_t)(number + 1);
        struct settled_awards *awards = realloc(hunt->awards, count * sizeof *awards);
        CHECK(awards != NULL);
        memset(&awards[hunt->awards_count], 0,
               (size_t)(count - hunt->awards_count) * sizeof *awards);
        hunt->awards = awards;
        hunt->awards_count = count;
    }
    return &hunt->awards[number];
}
