#include "cluster/hunt/definition.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/hunt/definition_index.h"
#include "cluster/hunt/hunt_key.h"
#include "cluster/hunt/stations.h"
#include "cluster/hunt/treasure_codes.h"
#include "cluster/hunt/fault_table.h"

/* Detects control characters other than line feed and tab. Texts end up on operators' terminals,
 * which would interpret them. */
static bool has_control(const char *text)
{
    for (const uint8_t *at = (const uint8_t *)text; *at != 0; at++) {
        if ((*at < 0x20 && *at != '\n' && *at != '\t') || *at == 0x7f)
            return true;
        /* U+0080 to U+009F. */
        if (*at == 0xc2 && at[1] >= 0x80 && at[1] < 0xa0)
            return true;
    }
    return false;
}

/* The context of a check: a treasure's faults are reported under its own field. */
struct definition_position {
    struct definition_faults *faults;
    const char *prefix; /* "treasures[3]." or "" */
};

static void fault_at(const struct definition_position *place, const char *field,
                     struct hunt_fault fault)
{
    definition_fault(place->faults, fault_field("%s%s", place->prefix, field).text, fault);
}

static void check_text(const struct definition_position *place, const char *field, const char *text,
                       size_t bytes_max)
{
    if (text == NULL)
        return;
    const size_t length = strlen(text);
    if (length == 0)
        fault_at(place, field, fault_missing__empty());
    else if (utf8_prefix(text, length) != length)
        fault_at(place, field, fault_invalid_character__encoding());
    else if (has_control(text))
        fault_at(place, field, fault_invalid_character());
    else if (length > bytes_max)
        fault_at(place, field, fault_too_long((int64_t)length, (int64_t)bytes_max));
}

static void check_name(const struct definition_position *place, const char *field,
                       const struct name *name)
{
    struct name same;
    const char *end = memchr(name->text, 0, sizeof name->text);
    if (end == NULL || name_set(&same, name->text, (size_t)(end - name->text)) != STATUS_OK)
        fault_at(place, field, fault_invalid_id(NAME_LENGTH_MAX));
}

static void check_range(const struct definition_position *place, const char *field, int64_t value,
                        int64_t low, int64_t high)
{
    if (value < low || value > high)
        fault_at(place, field, fault_out_of_range(low, high));
}

static void check_moment(const struct definition_position *place, const char *field,
                         int64_t moment_ms)
{
    if (moment_ms < 0 || moment_ms > MOMENT_MS_MAX)
        fault_at(place, field, fault_invalid_time__year());
}

static bool emoji_is_well_formed(const struct emoji *emoji)
{
    if (emoji->length < 1 || emoji->length > EMOJI_BYTES_MAX)
        return false;
    const char *end = memchr(emoji->text, 0, sizeof emoji->text);
    return end == emoji->text + emoji->length;
}

static void check_emoji(const struct definition *definition, struct definition_faults *faults)
{
    uint16_t count = definition->emoji_count;
    if (count > EMOJI_MAX) {
        definition_fault(faults, "reactions", fault_too_many_items(count, EMOJI_MAX));
        count = EMOJI_MAX;
    }
    for (uint16_t i = 0; i < count; i++) {
        char field[24];
        (void)snprintf(field, sizeof field, "reactions[%u]", (unsigned)i);
        const struct emoji *emoji = &definition->emoji[i];
        if (!emoji_is_well_formed(emoji)) {
            definition_fault(faults, field, fault_invalid_reaction(EMOJI_BYTES_MAX));
            continue;
        }
        check_text(&(struct definition_position){faults, ""}, field, emoji->text, EMOJI_BYTES_MAX);
        for (uint16_t j = 0; j < i; j++) {
            if (strcmp(definition->emoji[j].text, emoji->text) == 0)
                definition_fault(faults, field, fault_duplicate_reaction(j));
        }
    }
}

static bool code_is_well_formed(const struct code *code)
{
    struct code same;
    const char *end = memchr(code->text, 0, sizeof code->text);
    return end != NULL && code_set(&same, code->text, (size_t)(end - code->text)) == STATUS_OK &&
           memcmp(&same, code, sizeof same) == 0;
}

static void check_key(const struct definition_position *place, const struct hunt_key *key,
                      const void *owner)
{
    const struct code *code = (const void *)((const char *)owner + key->field.offset);
    if (key->type == KEY_NUMBER) {
        if (strcmp(key->path, "decay.floor") != 0) /* the treasure's points are its bound */
            check_range(place, key->path, hunt_key_load(key->field, owner), key->min, key->max);
    } else if (key->type == KEY_TIME) {
        check_moment(place, key->path, hunt_key_load(key->field, owner));
    } else if (key->type == KEY_WORD) {
        const int64_t which = hunt_key_load(key->field, owner) - key->min;
        if (which != 0 && which != 1)
            fault_at(place, key->path, fault_invalid_choice(key->words[0], key->words[1]));
    } else if (key->type == KEY_TEXT) {
        check_text(place, key->path, hunt_key_text(key, owner), (size_t)key->max);
    } else if (key->type == KEY_CODE && !code_is_well_formed(code)) {
        fault_at(place, key->path,
                 code_given(code) ? fault_invalid_code__form(CODE_LENGTH_MAX) : fault_missing());
    }
}

static bool any_set(const struct hunt_key *key, const void *owner)
{
    while (key != NULL && !hunt_key_is_set(key, owner))
        key = hunt_key_next(key);
    return key != NULL;
}

/* Checks each key by itself, and the members of those groups that have any. */
static void check_keys(const struct definition_position *place, const struct hunt_key *first,
                       const void *owner)
{
    for (const struct hunt_key *key = first; key != NULL; key = hunt_key_next(key)) {
        if (key->type == KEY_GROUP && any_set(key + 1, owner))
            check_keys(place, key + 1, owner);
        else if (key->field.size > 0 &&
                 (key->required || key->fallback != 0 || hunt_key_is_set(key, owner)))
            check_key(place, key, owner);
    }
}

static void check_head(const struct definition *definition, struct definition_faults *faults)
{
    const struct definition_position place = {.faults = faults, .prefix = ""};
    check_name(&place, "hunt", &definition->hunt);
    check_keys(&place, hunt_keys, definition);
    check_text(&place, "look", definition->display, HUNT_DISPLAY_BYTES_MAX);
    if (definition->paused_at_ms != 0 && definition->resumes == 0)
        definition_fault(faults, "paused_at", fault_inconsistent__pause());
    check_moment(&place, "paused_at", definition->paused_at_ms);
    if (definition->has_opens_at && definition->has_closes_at &&
        definition->opens_at_ms >= definition->closes_at_ms)
        definition_fault(faults, "closes_at", fault_ends_too_early("opens_at"));
    if (definition->late_ms != 0 && !definition->has_closes_at)
        fault_at(&place, "late_ms", fault_needs_key("closes_at"));
    if (definition->player_timing && definition->claim_ttl_ms == 0)
        definition_fault(faults, "timing", fault_timing_needs_ttl());
    if (definition->max_speed_misses && definition->max_speed == 0)
        fault_at(&place, "max_speed_misses", fault_needs_key("max_speed"));
    check_emoji(definition, faults);
}

static void check_place(const struct definition_position *place, const struct treasure *treasure,
                        enum plane plane)
{
    if (plane == PLANE_FLAT) {
        check_range(place, "at.x", treasure->x, -COORDINATE_MAX, COORDINATE_MAX);
        check_range(place, "at.y", treasure->y, -COORDINATE_MAX, COORDINATE_MAX);
        return;
    }
    if (treasure->y < -LATITUDE_MAX || treasure->y > LATITUDE_MAX)
        fault_at(place, "at.lat", fault_invalid_degrees(-90, 90));
    if (treasure->x < -LONGITUDE_MAX || treasure->x > LONGITUDE_MAX)
        fault_at(place, "at.lon", fault_invalid_degrees(-180, 180));
}

static void check_answers(const struct definition_position *place, const struct treasure *treasure)
{
    if (treasure->answer_count > 0 && code_given(&treasure->code))
        fault_at(place, "answers", fault_answers_and_code());
    if (treasure->answer_count > ANSWERS_MAX) {
        fault_at(place, "answers", fault_too_many_items(treasure->answer_count, ANSWERS_MAX));
        return;
    }
    for (uint16_t i = 0; i < treasure->answer_count; i++) {
        const struct treasure_answer *answer = &treasure->answers[i];
        const uint32_t before = place->faults->count;
        char field[24];
        (void)snprintf(field, sizeof field, "answers[%u]", (unsigned)i);
        check_text(place, field, answer->text != NULL ? answer->text : "", ANSWER_BYTES_MAX);
        if (place->faults->count == before && !code_is_well_formed(&answer->code))
            fault_at(place, field, fault_inconsistent__answer());
    }
}

/* Checks the treasure's position and radius, or that its code alone suffices. */
static void check_site(const struct definition_position *place, const struct treasure *treasure,
                       enum plane plane)
{
    if (treasure->placeless && !treasure_needs_code(treasure))
        fault_at(place, "code", fault_inconsistent__code());
    if (!treasure->placeless) {
        check_place(place, treasure, plane);
        if (treasure->radius == 0)
            fault_at(place, "radius", fault_out_of_range(RADIUS_MIN, RADIUS_MAX));
        return;
    }
    if (treasure->x != 0 || treasure->y != 0 || treasure->radius != 0)
        fault_at(place, "radius", fault_needs_position__radius());
    if (treasure->shown)
        fault_at(place, "shown", fault_needs_position());
}

static void check_requires(const struct definition_position *place,
                           const struct definition *definition, uint16_t at)
{
    const struct treasure *treasure = &definition->treasures[at];
    uint16_t count = treasure->requires_count;
    if (count > REQUIRES_MAX) {
        check_range(place, "requires", count, 0, REQUIRES_MAX);
        count = REQUIRES_MAX;
    }
    for (uint16_t i = 0; i < count; i++) {
        char field[24];
        (void)snprintf(field, sizeof field, "requires[%u]", (unsigned)i);
        if (treasure->requires[i] >= definition->treasure_count)
            fault_at(place, field, fault_unknown_treasure__index());
        else if (treasure->requires[i] == at)
            fault_at(place, field, fault_cycle__self());
        for (uint16_t j = 0; j < i; j++) {
            if (treasure->requires[j] != treasure->requires[i])
                continue;
            fault_at(place, field, fault_listed_twice__required());
            break;
        }
    }
}

static void check_treasure(const struct definition *definition, uint16_t at,
                           struct definition_faults *faults)
{
    const struct treasure *treasure = &definition->treasures[at];
    char prefix[24];
    (void)snprintf(prefix, sizeof prefix, "treasures[%u].", (unsigned)at);
    const struct definition_position place = {.faults = faults, .prefix = prefix};

    check_name(&place, "id", &treasure->id);
    check_site(&place, treasure, definition->plane);
    check_keys(&place, treasure_keys, treasure);
    check_text(&place, "question", treasure->display, TREASURE_DISPLAY_BYTES_MAX);
    check_answers(&place, treasure);
    check_requires(&place, definition, at);
    if (treasure->has_window && treasure->window_from_ms >= treasure->window_to_ms)
        fault_at(&place, "window.to", fault_ends_too_early("from"));
    if (treasure->decay_floor > treasure->points)
        fault_at(&place, "decay.floor", fault_floor_above_points());
}

/* Reports duplicate ids and, in a numbered definition, duplicate numbers (an unnumbered one has all
 * zeros). Expects at most TREASURES_MAX treasures. */
static void check_distinct(const struct definition *definition, struct definition_faults *faults)
{
    _Static_assert(TREASURES_MAX <= TREASURE_NUMBERS_MAX, "the index holds every treasure");
    struct name_index index;
    bool numbered = false;
    uint8_t used[TREASURE_NUMBERS_MAX / 8] = {0};
    name_index_treasures(&index, definition);
    for (uint16_t i = 0; i < definition->treasure_count; i++)
        numbered = numbered || definition->treasures[i].number != 0;

    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const struct treasure *treasure = &definition->treasures[i];
        const uint16_t first = name_index_find(&index, &treasure->id);
        if (first < i)
            definition_fault(faults, TREASURE_FIELD(i, "id"), fault_duplicate_id(first));
        if (!numbered)
            continue;
        const uint16_t number = treasure->number;
        const uint8_t bit = (uint8_t)(1u << number % 8u);
        if (number >= TREASURE_NUMBERS_MAX || (used[number / 8] & bit) != 0)
            definition_fault(faults, TREASURE_FIELD(i, "number"),
                             fault_inconsistent__number(TREASURE_NUMBERS_MAX));
        else
            used[number / 8] |= bit;
    }
}

struct coded_place {
    uint64_t hash;
    uint16_t place;
};

static int compare_coded(const void *left, const void *right)
{
    const struct coded_place *a = left, *b = right;
    if (a->hash != b->hash)
        return a->hash < b->hash ? -1 : 1;
    return (int)a->place - (int)b->place;
}

/* Sets twins[i] to an earlier treasure that has a code of treasure i, or else to i. */
static void find_twins(const struct definition *definition, uint16_t twins[TREASURES_MAX])
{
    struct coded_place list[TREASURES_MAX * ANSWERS_MAX];
    uint32_t count = 0;
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const struct treasure *treasure = &definition->treasures[i];
        twins[i] = i;
        for (uint16_t k = 0; k < treasure_code_count(treasure) && k < ANSWERS_MAX; k++) {
            if (code_given(treasure_code(treasure, k)))
                list[count++] = (struct coded_place){code_hash(treasure_code(treasure, k)), i};
        }
    }
    qsort(list, count, sizeof list[0], compare_coded);
    for (uint32_t i = 0, first = 0; i < count; i++) {
        first = list[i].hash == list[first].hash ? first : i;
        if (list[i].place != list[first].place)
            twins[list[i].place] = list[first].place;
    }
}

static const char *code_key(const struct treasure *treasure)
{
    return treasure->answer_count > 0 ? "answers" : "code";
}

/* Reports codes that two treasures share: a claim could only ever match one of them. */
static void check_codes(const struct definition *definition, struct definition_faults *faults)
{
    uint16_t twins[TREASURES_MAX];
    find_twins(definition, twins);
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const struct treasure *treasure = &definition->treasures[i];
        const char *key = code_key(&definition->treasures[twins[i]]);
        if (twins[i] != i)
            definition_fault(faults, TREASURE_FIELD(i, code_key(treasure)),
                             treasure->answer_count > 0 ? fault_duplicate_answer(twins[i], key)
                                                        : fault_duplicate_code(twins[i], key));
    }
}

static size_t text_bytes(const char *text)
{
    return text != NULL ? strlen(text) : 0;
}

/* A definition must fit into one log entry. The limit is on the texts rather than on the encoding,
 * which hunt commands lengthen. */
static void check_size(const struct definition *definition, struct definition_faults *faults)
{
    _Static_assert(HUNT_FILE_BYTES_MAX + TREASURES_MAX * (512 + ANSWERS_MAX * 32) < ENTRY_BYTES_MAX,
                   "the texts leave enough space for everything else");
    size_t bytes = 0;
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const struct treasure *treasure = &definition->treasures[i];
        bytes += text_bytes(treasure->hint) + text_bytes(treasure->title) +
                 text_bytes(treasure->display);
        for (uint16_t k = 0; k < treasure->answer_count; k++)
            bytes += text_bytes(treasure->answers[k].text);
    }
    if (bytes > HUNT_FILE_BYTES_MAX)
        definition_fault(faults, "treasures",
                         fault_hunt_too_large((int64_t)bytes, HUNT_FILE_BYTES_MAX));
}

enum colour {
    COLOUR_NEW = 0,
    COLOUR_OPEN, /* on the current path */
    COLOUR_DONE,
};

struct definition_check_walk {
    const struct definition *definition;
    struct definition_faults *faults;
    uint8_t colour[TREASURES_MAX];
    uint8_t next[TREASURES_MAX]; /* the next requirement to follow */
    uint16_t path[TREASURES_MAX];
    uint16_t depth;
};

static void walk_enter(struct definition_check_walk *walk, uint16_t at)
{
    CHECK(walk->depth < TREASURES_MAX);
    walk->colour[at] = COLOUR_OPEN;
    walk->path[walk->depth++] = at;
}

/* Follows one requirement of the last treasure on the path, or backtracks if none is left. A
 * requirement that leads back onto the path closes a cycle. */
static void walk_step(struct definition_check_walk *walk)
{
    CHECK(walk->depth > 0);
    const uint16_t at = walk->path[walk->depth - 1];
    const struct treasure *treasure = &walk->definition->treasures[at];
    if (walk->next[at] >= treasure->requires_count || walk->next[at] >= REQUIRES_MAX) {
        walk->colour[at] = COLOUR_DONE;
        walk->depth--;
        return;
    }
    const uint8_t which = walk->next[at]++;
    const uint16_t to = treasure->requires[which];
    if (to >= walk->definition->treasure_count || to == at)
        return;
    if (walk->colour[to] == COLOUR_NEW) {
        walk_enter(walk, to);
    } else if (walk->colour[to] == COLOUR_OPEN) {
        definition_fault(walk->faults, fault_field("treasures[%u].requires[%u]", at, which).text,
                         fault_cycle(walk->definition->treasures[to].id.text, treasure->id.text));
    }
}

/* Treasures that require each other could never be found. Iterative depth-first search. */
static void check_cycles(const struct definition *definition, struct definition_faults *faults)
{
    CHECK(definition->treasure_count <= TREASURES_MAX);
    struct definition_check_walk walk = {.definition = definition, .faults = faults};
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        if (walk.colour[i] != COLOUR_NEW)
            continue;
        walk_enter(&walk, i);
        while (walk.depth > 0)
            walk_step(&walk);
    }
}

void definition_check(const struct definition *definition, struct definition_faults *faults)
{
    CHECK(definition->treasures != NULL || definition->treasure_count == 0);
    CHECK(faults != NULL);
    check_head(definition, faults);
    uint16_t count = definition->treasure_count;
    if (count == 0)
        definition_fault(faults, "treasures", fault_no_treasures());
    if (count > TREASURES_MAX) {
        definition_fault(faults, "treasures", fault_too_many_items(count, TREASURES_MAX));
        count = TREASURES_MAX;
    }
    for (uint16_t i = 0; i < count; i++)
        check_treasure(definition, i, faults);
    if (definition->treasure_count > TREASURES_MAX)
        return;
    check_distinct(definition, faults);
    check_codes(definition, faults);
    check_cycles(definition, faults);
    stations_check(definition, faults);
    check_size(definition, faults);
}
