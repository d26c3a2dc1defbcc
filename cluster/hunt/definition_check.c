#include "cluster/hunt/definition_check.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/hunt/definition_index.h"
#include "cluster/hunt/stations.h"
#include "cluster/hunt/treasure_codes.h"
#include "cluster/hunt/fault_table.h"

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

static void check_retired(const struct definition_position *where,
                          const struct definition *definition)
{
    if (!check_count(where, "retired", definition->retired_count, RETIRED_MAX))
        return;
    for (unsigned i = 0; i < definition->retired_count; i++) {
        const struct retired_treasure *retired = &definition->retired[i];
        check_name(where, fault_field("retired[%u].id", i).text, &retired->id);
        (void)check_required_text(where, fault_field("retired[%u].title", i).text, retired->title,
                                  TITLE_BYTES_MAX);
    }
}

void definition_check_head(const struct definition *definition, struct definition_faults *faults)
{
    const struct definition_position where = {.faults = faults, .prefix = ""};
    check_name(&where, "hunt", &definition->hunt);
    check_keys(&where, hunt_keys, definition);
    check_text(&where, "look", definition->display, HUNT_DISPLAY_BYTES_MAX);
    if (definition->paused_at_ms != 0 && definition->resumes == 0)
        definition_fault(faults, "paused_at", fault_inconsistent__pause());
    if (definition->keeps_times &&
        (definition->paused_at_ms == 0 || !definition_has_timer(definition)))
        definition_fault(faults, "timer", fault_inconsistent__pause());
    check_moment(&where, "paused_at", definition->paused_at_ms);
    if (definition->has_opens_at && definition->has_closes_at &&
        definition->opens_at_ms >= definition->closes_at_ms)
        definition_fault(faults, "closes_at", fault_ends_too_early("opens_at"));
    if (definition->late_ms != 0 && !definition->has_closes_at)
        fault_at(&where, "late_ms", fault_needs_key("closes_at"));
    if (definition->player_timing && definition->claim_ttl_ms == 0)
        definition_fault(faults, "timing", fault_timing_needs_ttl());
    if (definition->max_speed_misses && definition->max_speed == 0)
        fault_at(&where, "max_speed_misses", fault_needs_key("max_speed"));
    if (definition->lobby && definition->has_opens_at)
        fault_at(&where, "lobby", fault_conflicting_key("opens_at"));
    if (definition->join.open && definition->join.max == 0)
        fault_at(&where, "join.max", fault_open_needs_max());
    check_emoji(definition, faults);
    check_retired(&where, definition);
}

static void check_place(const struct definition_position *where, const struct treasure *treasure,
                        enum plane plane)
{
    if (plane == PLANE_FLAT) {
        check_range(where, "at.x", treasure->x, -COORDINATE_MAX, COORDINATE_MAX);
        check_range(where, "at.y", treasure->y, -COORDINATE_MAX, COORDINATE_MAX);
        return;
    }
    if (treasure->y < -LATITUDE_MAX || treasure->y > LATITUDE_MAX)
        fault_at(where, "at.lat", fault_invalid_degrees(-90, 90));
    if (treasure->x < -LONGITUDE_MAX || treasure->x > LONGITUDE_MAX)
        fault_at(where, "at.lon", fault_invalid_degrees(-180, 180));
}

/* Checks the treasure's position and radius, or that its code alone suffices. */
static void check_site(const struct definition_position *where, const struct treasure *treasure,
                       enum plane plane)
{
    if (treasure->placeless && treasure_found_by_place(treasure))
        fault_at(where, "code", fault_inconsistent__code());
    if (!treasure->placeless) {
        check_place(where, treasure, plane);
        if (treasure->radius == 0)
            fault_at(where, "radius", fault_out_of_range(RADIUS_MIN, RADIUS_MAX));
        return;
    }
    if (treasure->x != 0 || treasure->y != 0 || treasure->radius != 0)
        fault_at(where, "radius", fault_needs_position__radius());
    if (treasure->shown)
        fault_at(where, "shown", fault_needs_position());
}

static void check_requires(const struct definition_position *where,
                           const struct definition *definition, uint16_t at)
{
    const struct treasure *treasure = &definition->treasures[at];
    uint16_t count = treasure->requires_count;
    if (count > REQUIRES_MAX) {
        check_range(where, "requires", count, 0, REQUIRES_MAX);
        count = REQUIRES_MAX;
    }
    for (uint16_t i = 0; i < count; i++) {
        char field[24];
        (void)snprintf(field, sizeof field, "requires[%u]", (unsigned)i);
        if (treasure->requires[i] >= definition->treasure_count)
            fault_at(where, field, fault_unknown_treasure__index());
        else if (treasure->requires[i] == at)
            fault_at(where, field, fault_cycle__self());
        for (uint16_t j = 0; j < i; j++) {
            if (treasure->requires[j] != treasure->requires[i])
                continue;
            fault_at(where, field, fault_listed_twice__required());
            break;
        }
    }
    if (treasure->requires_any > count)
        fault_at(where, "requires_any",
                 count > 0 ? fault_any_above_requires(count) : fault_needs_key("requires"));
}

static void check_voucher(const struct definition_position *where,
                          const struct definition *definition, const struct treasure *treasure)
{
    if (treasure->supply == 0)
        fault_at(where, "voucher", fault_voucher_needs_prize());
    else if (!code_given(&definition->join.code))
        fault_at(where, "voucher", fault_voucher_needs_join());
    else if (memchr(treasure->id.text, 0, VOUCHER_ID_LENGTH_MAX + 1) == NULL)
        fault_at(where, "voucher", fault_voucher_id_too_long(VOUCHER_ID_LENGTH_MAX));
}

/* An upload needs a player's token, so a photo treasure needs `join`. */
static void check_photo(const struct definition_position *where,
                        const struct definition *definition, const struct treasure *treasure)
{
    const char *conflict = code_given(&treasure->code)  ? "code"
                           : treasure->answer_count > 0 ? "answers"
                           : treasure->supply > 0       ? "supply"
                           : treasure->taps_count > 0   ? "taps"
                                                        : NULL;
    if (conflict != NULL)
        fault_at(where, "photo", fault_conflicting_key(conflict));
    if (!code_given(&definition->join.code))
        fault_at(where, "photo", fault_needs_key("join"));
}

static void check_treasure(const struct definition *definition, uint16_t at,
                           struct definition_faults *faults)
{
    const struct treasure *treasure = &definition->treasures[at];
    char prefix[24];
    (void)snprintf(prefix, sizeof prefix, "treasures[%u].", (unsigned)at);
    const struct definition_position where = {.faults = faults, .prefix = prefix};

    check_name(&where, "id", &treasure->id);
    check_site(&where, treasure, definition->plane);
    check_keys(&where, treasure_keys, treasure);
    check_text(&where, "question", treasure->display, TREASURE_DISPLAY_BYTES_MAX);
    check_question(&where, treasure);
    if (treasure->voucher)
        check_voucher(&where, definition, treasure);
    if (treasure->photo)
        check_photo(&where, definition, treasure);
    check_requires(&where, definition, at);
    if (treasure->has_window && treasure->window_from_ms >= treasure_closes_ms(treasure))
        fault_at(&where, "window.to", fault_ends_too_early("from"));
    if (treasure->decay_floor > treasure->points)
        fault_at(&where, "decay.floor", fault_floor_above_points());
}

/* Reports duplicate ids and, in a numbered definition, duplicate numbers (an unnumbered one has all
 * zeros). Expects at most TREASURES_MAX treasures. */
static void check_distinct(const struct definition *definition, struct definition_faults *faults)
{
    static_assert(TREASURES_MAX <= TREASURE_NUMBERS_MAX, "the index holds every treasure");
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

struct coded_treasure {
    uint64_t hash;
    uint16_t treasure_index;
};

static int compare_coded(const void *left, const void *right)
{
    const struct coded_treasure *a = left, *b = right;
    if (a->hash != b->hash)
        return a->hash < b->hash ? -1 : 1;
    return (int)a->treasure_index - (int)b->treasure_index;
}

/* Sets twins[i] to an earlier treasure that has a code of treasure i, or else to i. */
static void find_twins(const struct definition *definition, uint16_t twins[TREASURES_MAX])
{
    struct coded_treasure list[TREASURES_MAX * ANSWERS_MAX];
    uint32_t count = 0;
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const struct treasure *treasure = &definition->treasures[i];
        twins[i] = i;
        for (uint16_t k = 0; k < treasure_code_count(treasure) && k < ANSWERS_MAX; k++) {
            if (code_given(treasure_code(treasure, k)))
                list[count++] = (struct coded_treasure){code_hash(treasure_code(treasure, k)), i};
        }
    }
    qsort(list, count, sizeof list[0], compare_coded);
    for (uint32_t i = 0, first = 0; i < count; i++) {
        first = list[i].hash == list[first].hash ? first : i;
        if (list[i].treasure_index != list[first].treasure_index)
            twins[list[i].treasure_index] = list[first].treasure_index;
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

static size_t treasure_text_bytes(const struct treasure *treasure)
{
    size_t bytes = text_bytes(treasure->hint) + text_bytes(treasure->title) +
                   text_bytes(treasure->display) + text_bytes(treasure->after);
    for (uint16_t i = 0; i < treasure->answer_count; i++)
        bytes += text_bytes(treasure->answers[i].text);
    for (uint16_t i = 0; i < treasure->choice_count; i++)
        bytes += text_bytes(treasure->choices[i]);
    for (uint16_t i = 0; i < treasure->tip_count; i++)
        bytes += text_bytes(treasure->tips[i].text);
    return bytes;
}

/* Upper bounds of the encoding of a treasure without its texts, and of all before the treasures. */
#define TREASURE_REST_BYTES (512 + ANSWERS_MAX * 32 + (CHOICES_MAX + TIPS_MAX) * 8)
#define HEAD_BYTES          (65536 + RETIRED_MAX * (NAME_LENGTH_MAX + TITLE_BYTES_MAX + 8))

/* A definition must fit into one log entry. The limit is on the texts rather than on the encoding,
 * which hunt commands lengthen. */
static void check_size(const struct definition *definition, struct definition_faults *faults)
{
    static_assert(HEAD_BYTES + HUNT_FILE_BYTES_MAX + TREASURES_MAX * TREASURE_REST_BYTES <
                      ENTRY_BYTES_MAX,
                  "the texts leave enough space for everything else");
    size_t bytes = 0;
    for (uint16_t i = 0; i < definition->treasure_count; i++)
        bytes += treasure_text_bytes(&definition->treasures[i]);
    if (bytes > HUNT_FILE_BYTES_MAX)
        definition_fault(faults, "treasures",
                         fault_hunt_too_large((int64_t)bytes, HUNT_FILE_BYTES_MAX));
}

void definition_check(const struct definition *definition, struct definition_faults *faults)
{
    CHECK(definition->treasures != NULL || definition->treasure_count == 0);
    CHECK(faults != NULL);
    definition_check_head(definition, faults);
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
    check_timer(definition, faults);
    check_size(definition, faults);
}
