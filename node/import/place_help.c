/* A place's tries, its tips with their costs, and its text after a find. */
#include <string.h>

#include "node/import/place_reading.h"
#include "node/import/quantity.h"

/* A cost without a number applies to every tip that has none of its own. */
static const struct field_text *find_cost(const struct field_list *costs, unsigned ordinal)
{
    const struct field_text *found = NULL;
    for (unsigned i = 0; i < costs->count; i++) {
        const unsigned own = costs->items[i]->heading.ordinal;
        if (own == 0 || own == (ordinal > 0 ? ordinal : 1))
            found = costs->items[i];
    }
    return found;
}

static bool is_charged(const struct field_list *tips, const struct field_list *costs,
                       const struct field_text *cost)
{
    for (unsigned i = 0; i < tips->count; i++) {
        if (find_cost(costs, tips->items[i]->heading.ordinal) == cost)
            return true;
    }
    return false;
}

static uint32_t read_cost(const struct place_reading *reading, const struct field_text *raw)
{
    char shown[QUOTED_BYTES];
    struct quantity quantity;
    const struct quantity_style style = {.literal = raw->kind == CELL_NUMBER};
    const char *text = raw->text + (raw->text[0] == '-');
    if (quantity_read_count(text, &style, &quantity) == STATUS_OK &&
        quantity.value <= reading->place.points)
        return (uint32_t)quantity.value;
    place_reject(reading, fault_invalid_cost(reading->place.points, quoted(shown, raw->text)));
    return 0;
}

static void read_tips(struct place_reading *reading)
{
    struct import_place *place = &reading->place;
    const struct field_list tips = fields_list(reading->fields, PLACE_FIELD_TIP);
    const struct field_list costs = fields_list(reading->fields, PLACE_FIELD_TIP_COST);
    for (unsigned i = 0; i < costs.count; i++) {
        if (!is_charged(&tips, &costs, costs.items[i]))
            ignored_add_name(&reading->places->ignored, costs.items[i]->heading.text);
    }
    for (unsigned i = 0; i < tips.count; i++) {
        const struct field_text *tip = tips.items[i];
        const struct field_text *cost = find_cost(&costs, tip->heading.ordinal);
        if (place_omits(reading, tip))
            continue;
        if (i == TIPS_MAX || strlen(tip->text) > TIP_BYTES_MAX) {
            place_reject(reading, i == TIPS_MAX ? fault_too_many_tips(TIPS_MAX)
                                                : fault_text_too_long("tip", TIP_BYTES_MAX));
            return;
        }
        place_copy_clean(place->tips[i].text, sizeof place->tips[i].text, tip->text, "\n\t");
        place->tips[i].cost = cost != NULL ? read_cost(reading, cost) : 0;
        place->tip_count++;
    }
}

static void read_tries(struct place_reading *reading)
{
    struct import_place *place = &reading->place;
    const struct field_text *raw = &reading->fields->texts[PLACE_FIELD_TRIES];
    const struct quantity_style style = {.literal = raw->kind == CELL_NUMBER};
    char shown[QUOTED_BYTES];
    struct quantity quantity;
    if (!fields_is_given(raw->text) || place_omits(reading, raw))
        return;
    if ((place->answer_count == 0 && !place->photo) || place->supply > 0)
        ignored_add_name(&reading->places->ignored, raw->heading.text);
    else if (quantity_read_count(raw->text, &style, &quantity) == STATUS_OK &&
             quantity.value >= 1 && quantity.value <= TRIES_MAX)
        place->tries = (uint32_t)quantity.value;
    else
        place_reject(reading, fault_invalid_tries(1, TRIES_MAX, quoted(shown, raw->text)));
}

void place_read_help(struct place_reading *reading)
{
    const struct field_text *after = &reading->fields->texts[PLACE_FIELD_AFTER];
    read_tries(reading);
    read_tips(reading);
    if (!fields_is_given(after->text) || place_omits(reading, after))
        return;
    if (strlen(after->text) > AFTER_BYTES_MAX)
        place_reject(reading, fault_text_too_long("text after a find", AFTER_BYTES_MAX));
    else
        place_copy_clean(reading->place.after, sizeof reading->place.after, after->text, "\n\t");
}
