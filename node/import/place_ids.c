#include "node/import/place_ids.h"

#include <stdio.h>
#include <string.h>

#include "node/import/slug.h"

static bool is_used(const struct import_places *places, uint32_t before, const struct name *id)
{
    for (uint32_t i = 0; i < before; i++) {
        if (name_equal(&places->list[i].id, id))
            return true;
    }
    return false;
}

/* Appends a suffix such as "-2", shortening the name if necessary. */
static struct name with_number(const struct name *name, uint32_t number)
{
    char suffix[16];
    struct name numbered = *name;
    const size_t length = (size_t)snprintf(suffix, sizeof suffix, "-%u", (unsigned)number);
    size_t kept = strlen(name->text);
    if (kept + length > NAME_LENGTH_MAX)
        kept = NAME_LENGTH_MAX - length;
    memcpy(numbered.text + kept, suffix, length + 1);
    return numbered;
}

/* One note covers all names, so that it does not bury the others. */
static void note_lost_names(struct import_places *places, uint32_t listed)
{
    const struct import_place *first = NULL;
    char id[sizeof first->id.text];
    for (uint32_t i = 0; i < listed; i++) {
        const struct import_place *place = &places->list[i];
        if (place->name[0] != '\0' && !slug_is_complete(place->name) && places->lost_names++ == 0)
            first = place;
    }
    if (first == NULL)
        return;
    (void)snprintf(id, sizeof id, "%.24s%s", first->id.text,
                   strlen(first->id.text) > 24 ? "..." : "");
    places_report(&places->notes, first->line, first->name,
                  fault_name_dropped(places->lost_names - 1, id));
}

void place_ids_assign(struct import_places *places)
{
    /* `numbers` counts each name's occurrences, so that a thousand equal names need no repeated
     * probing. */
    const uint32_t listed = places->count < TREASURES_MAX ? places->count : TREASURES_MAX;
    struct name names[TREASURES_MAX];
    uint32_t numbers[TREASURES_MAX];
    for (uint32_t i = 0; i < listed; i++) {
        struct import_place *place = &places->list[i];
        if (places->neutral_ids || slug_write(&names[i], place->name) == 0) {
            names[i] = (struct name){0};
            (void)snprintf(names[i].text, sizeof names[i].text, "place-%u",
                           (unsigned)(places->neutral_ids ? place->number : place->ordinal));
        }
        numbers[i] = 1;
        for (uint32_t j = i; j-- > 0 && numbers[i] == 1;)
            numbers[i] = name_equal(&names[i], &names[j]) ? numbers[j] + 1 : 1;
        place->id = numbers[i] > 1 ? with_number(&names[i], numbers[i]) : names[i];
        while (is_used(places, i, &place->id))
            place->id = with_number(&names[i], ++numbers[i]);
    }
    if (!places->neutral_ids && places->no_titles)
        note_lost_names(places, listed);
}
