#include "node/import/import_json.h"

#include "node/hunts/hunt_json.h"

static json_t *places_json(const struct import_places *places)
{
    json_t *list = json_array();
    for (uint32_t i = 0; i < places->count; i++) {
        const struct import_place *place = &places->list[i];
        list = places_append(list, json_pack("{s:I, s:s*, s:s*}", "line", (json_int_t)place->line,
                                             "name", places_unless_empty(place->name),
                                             "description", places_unless_empty(place->note)));
    }
    return list;
}

static json_t *ignored_json(const struct ignored *ignored)
{
    const unsigned *counts = ignored->counts;
    json_t *names = json_array();
    for (unsigned i = 0; i < ignored->named; i++)
        names = places_append(names, json_string(ignored->names[i]));
    return json_pack(
        "{s:o, s:I, s:I}", "names", names, "lines",
        (json_int_t)counts[IGNORED_ROUTE] + counts[IGNORED_TRACK] + counts[IGNORED_SHAPE], "others",
        (json_int_t)counts[IGNORED_OVERLAY] + counts[IGNORED_LINK] + counts[IGNORED_TITLE_ROW]);
}

/* The question is the only error. */
static json_t *asks_json(const struct import_places *places)
{
    json_t *asks = hunt_faults_json(&places->faults);
    json_t *table = places->ask.table > 0 ? json_integer(places->ask.table) : NULL;
    json_t *members = json_pack("{s:o*, s:O}", "table", table, "options", places->ask.options);
    if (json_object_update_new(json_array_get(asks, 0), members) == 0)
        return asks;
    json_decref(asks);
    return NULL;
}

static json_t *list_json(json_t *list)
{
    return list != NULL ? json_incref(list) : json_array();
}

json_t *import_json(const struct import_places *places, const struct definition *definition)
{
    json_t *result = json_pack(
        "{s:o, s:I, s:o, s:o, s:o*, s:o, s:o, s:o, s:o*}", "errors",
        hunt_faults_json(&places->faults), "error_count", (json_int_t)places->faults.count, "notes",
        hunt_faults_json(&places->notes), "ignored", ignored_json(&places->ignored), "sheet",
        places->sheet > 0 ? json_integer(places->sheet) : NULL, "tables", list_json(places->tables),
        "rows", list_json(places->rows), "questions", list_json(places->questions), "asks",
        places_are_unclear(places) ? asks_json(places) : NULL);
    if (definition == NULL)
        return result;
    json_t *hunt = hunt_json(definition);
    const bool ok = json_object_set(result, "treasures", json_object_get(hunt, "treasures")) == 0 &&
                    json_object_set_new(result, "places", places_json(places)) == 0;
    json_decref(hunt);
    if (ok)
        return result;
    json_decref(result);
    return NULL;
}
