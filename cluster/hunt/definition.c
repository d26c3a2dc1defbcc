#include "cluster/hunt/definition.h"

#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/intern.h"
#include "cluster/hunt/definition_index.h"
#include "cluster/hunt/hunt_key.h"
#include "cluster/values/record.h"
#include "cluster/hunt/fault_table.h"

/* Texts are stored in blocks that never move, so pointers to them stay valid. */
#define TEXT_BLOCK_BYTES 4096

struct definition_texts {
    struct definition_texts *before;
    size_t capacity;
    size_t used;
    alignas(max_align_t) char bytes[];
};

struct definition *definition_new(uint16_t treasures)
{
    struct definition *definition = calloc(1, sizeof *definition);
    if (definition == NULL)
        return NULL;
    /* Allocate at least one: calloc(0) may return NULL, which would look like a failure. */
    definition->treasures = calloc(treasures > 0 ? treasures : 1, sizeof definition->treasures[0]);
    if (definition->treasures == NULL) {
        free(definition);
        return NULL;
    }
    definition->treasure_count = treasures;
    return definition;
}

void definition_free(struct definition *definition)
{
    if (definition == NULL)
        return;
    if (definition->interned != NULL) {
        intern_release(definition->interned);
        return;
    }
    struct definition_texts *block = definition->texts;
    while (block != NULL) {
        struct definition_texts *before = block->before;
        free(block);
        block = before;
    }
    free(definition->treasures);
    free(definition);
}

static struct definition_texts *text_block(struct definition *definition, size_t size)
{
    struct definition_texts *block = definition->texts;
    if (block != NULL && size <= block->capacity - block->used)
        return block;
    const size_t capacity = size > TEXT_BLOCK_BYTES ? size : TEXT_BLOCK_BYTES;
    block = malloc(sizeof *block + capacity);
    if (block == NULL)
        return NULL;
    *block = (struct definition_texts){.before = definition->texts, .capacity = capacity};
    definition->texts = block;
    return block;
}

const char *definition_text(struct definition *definition, const char *text, size_t length)
{
    CHECK(text != NULL);
    CHECK(length < SIZE_MAX - TEXT_BLOCK_BYTES);
    struct definition_texts *block = text_block(definition, length + 1);
    if (block == NULL)
        return NULL;
    char *copy = block->bytes + block->used;
    memcpy(copy, text, length);
    copy[length] = '\0';
    block->used += length + 1;
    return copy;
}

void *definition_array(struct definition *definition, uint16_t count, size_t item_bytes)
{
    const size_t alignment = alignof(max_align_t);
    const size_t size = count * item_bytes;
    struct definition_texts *block = text_block(definition, size + alignment);
    if (block == NULL)
        return NULL;
    const size_t start = (block->used + alignment - 1) / alignment * alignment;
    block->used = start + size;
    return memset(block->bytes + start, 0, size);
}

/* Returns the first key of the highest level above `found`'s that the owner sets, or else `found`.
 */
static const struct hunt_key *newer_key(const struct hunt_key *found, const struct hunt_key *keys,
                                        const void *owner)
{
    for (const struct hunt_key *key = keys; key->path != NULL; key++) {
        if (key->level > found->level && hunt_key_is_set(key, owner))
            found = key;
    }
    return found;
}

bool treasure_delays_tips(const struct treasure *treasure)
{
    for (uint16_t i = 0; i < treasure->tip_count; i++) {
        if (treasure->tips[i].delay_ms != 0)
            return true;
    }
    return false;
}

/* Returns true if a value needs LEVEL_TIMED_STATIONS, although its key is older. */
static bool has_timed_value(const struct treasure *treasure)
{
    return (treasure->has_window && treasure->window_to_ms == 0) ||
           treasure->requires_count > REQUIRES_MAX_EARLIER || treasure_delays_tips(treasure);
}

struct definition_feature definition_feature(const struct definition *definition)
{
    static const struct hunt_key any = {.path = "hunt", .type = KEY_NAME, .level = LEVEL_FIRST};
    static const struct hunt_key hashed = {.path = "route.starts", .level = LEVEL_HASHED_STARTS};
    static const struct hunt_key timed = {.path = "treasures", .level = LEVEL_TIMED_STATIONS};
    const struct hunt_key *const own =
        newer_key(definition->route.hashed ? &hashed : &any, hunt_keys, definition);
    const struct hunt_key *key = own;
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        key = newer_key(key, treasure_keys, &definition->treasures[i]);
        if (key->level < timed.level && has_timed_value(&definition->treasures[i]))
            key = &timed;
    }
    struct definition_feature feature = {key->level, key == own ? key->path : "treasures", ""};
    (void)snprintf(feature.what, sizeof feature.what, "`%s%s`", key->path,
                   key->type == KEY_FLAG && key->fallback ? ": false" : "");
    return feature;
}

/* The level of what the system group and hunt commands add to a definition. */
static uint32_t added_level(const struct definition *definition)
{
    if (definition->pauses.count > 0)
        return LEVEL_TIMERS;
    if (definition->matcher == MATCHER_THIRD)
        return LEVEL_MATCHER_THIRD;
    if (definition->matcher == MATCHER_SECOND)
        return LEVEL_SECOND_MATCHER;
    if (definition->binds_tokens)
        return LEVEL_TOKEN_INSTANCE;
    if (definition->instance != 0)
        return LEVEL_HUNT_INSTANCE;
    if (definition->keeps_freeze)
        return LEVEL_FROZEN_FIXED;
    return definition->resumes != 0 || definition->ends ? LEVEL_HUNT_COMMANDS : LEVEL_FIRST;
}

bool definition_has_photos(const struct definition *definition)
{
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        if (definition->treasures[i].photo)
            return true;
    }
    return false;
}

uint32_t definition_level(const struct definition *definition)
{
    const uint32_t file = definition_feature(definition).level, added = added_level(definition);
    return file > added ? file : added;
}

void definition_fault(struct definition_faults *faults, const char *field, struct hunt_fault fault)
{
    CHECK(faults != NULL);
    CHECK(field != NULL);
    (void)snprintf(fault.field, sizeof fault.field, "%s", field);
    if (faults->count < faults->capacity)
        faults->list[faults->count] = fault;
    faults->count++;
}

static void index_names(struct name_index *index, const struct definition_names *names)
{
    name_index_init(index);
    for (uint16_t i = 0; i < names->count; i++)
        name_index_add(index, &names->names[i], i);
    name_index_sort(index);
}

/* A treasure must not change between limited and unlimited. */
static void check_limit(bool was_limited, const struct treasure *after, uint16_t at,
                        struct definition_faults *faults)
{
    if (was_limited != (after->supply > 0))
        definition_fault(faults, TREASURE_FIELD(at, "supply"),
                         was_limited ? fault_must_stay_limited() : fault_must_stay_unlimited());
}

/* Checks a treasure that an earlier version had and the active version omits. */
static void check_return(const struct treasure *treasure, bool was_limited, uint16_t at,
                         uint32_t level, struct definition_faults *faults)
{
    if (level >= LEVEL_TREASURES_KEPT)
        check_limit(was_limited, treasure, at, faults);
    else
        definition_fault(faults, TREASURE_FIELD(at, "id"), fault_id_retired(treasure->id.text));
}

void definition_check_change(const struct definition *before, const struct definition *after,
                             const struct definition_names *names, uint32_t level,
                             struct definition_faults *faults)
{
    CHECK(names->count <= TREASURE_NUMBERS_MAX);
    CHECK(after->treasure_count <= TREASURES_MAX);
    struct name_index old, known;
    name_index_treasures(&old, before);
    if (before != NULL) {
        if (!name_equal(&before->hunt, &after->hunt))
            definition_fault(faults, "hunt", fault_wrong_hunt__existing(before->hunt.text));
        if (before->plane != after->plane)
            definition_fault(faults, "plane", fault_plane_changed());
    }
    index_names(&known, names);

    uint32_t numbers = names->count;
    for (uint16_t i = 0; i < after->treasure_count; i++) {
        const struct treasure *treasure = &after->treasures[i];
        const uint16_t old_index = name_index_find(&old, &treasure->id);
        const uint16_t number = name_index_find(&known, &treasure->id);
        if (before != NULL && old_index != NAME_INDEX_NONE)
            check_limit(before->treasures[old_index].supply > 0, treasure, i, faults);
        if (number == NAME_INDEX_NONE)
            numbers++;
        else if (names->retired[number])
            check_return(treasure, names->limited[number], i, level, faults);
    }
    if (numbers > TREASURE_NUMBERS_MAX)
        definition_fault(faults, "treasures", fault_too_many_ids(numbers, TREASURE_NUMBERS_MAX));
}

enum status definition_number(struct definition *definition, struct definition_names *names)
{
    CHECK(names->count <= TREASURE_NUMBERS_MAX);
    CHECK(definition->treasure_count <= TREASURES_MAX);
    struct name_index known;
    index_names(&known, names);

    /* Ids are distinct, so each unknown one needs a new number. */
    uint32_t needed = names->count;
    for (uint16_t i = 0; i < definition->treasure_count; i++)
        needed += name_index_find(&known, &definition->treasures[i].id) == NAME_INDEX_NONE;
    if (needed > TREASURE_NUMBERS_MAX)
        return STATUS_FULL;

    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        struct treasure *treasure = &definition->treasures[i];
        uint16_t number = name_index_find(&known, &treasure->id);
        if (number == NAME_INDEX_NONE) {
            number = names->count++;
            names->names[number] = treasure->id;
        }
        names->limited[number] = treasure->supply > 0;
        treasure->number = number;
    }
    return STATUS_OK;
}

void definition_retire(const struct definition *before, const struct definition *after,
                       struct definition_names *names)
{
    CHECK(before->treasure_count <= TREASURES_MAX);
    CHECK(after->treasure_count <= TREASURES_MAX);
    struct name_index present;
    name_index_treasures(&present, after);
    for (uint16_t i = 0; i < after->treasure_count; i++) {
        CHECK(after->treasures[i].number < names->count);
        names->retired[after->treasures[i].number] = false;
    }
    for (uint16_t i = 0; i < before->treasure_count; i++) {
        const struct treasure *treasure = &before->treasures[i];
        if (name_index_find(&present, &treasure->id) != NAME_INDEX_NONE)
            continue;
        CHECK(treasure->number < names->count);
        names->retired[treasure->number] = true;
    }
}
