#include "node/import/ask.h"

#include <stdio.h>
#include <string.h>

#include "node/hunts/hunt_json.h"

static void ask(struct import_places *places, uint32_t line, struct hunt_fault fault,
                json_t *options)
{
    if (places_are_unclear(places)) {
        json_decref(options);
        return;
    }
    fault.line = line;
    places->ask =
        (struct import_ask){.fault = fault,
                            .table = places->table_count,
                            .row = places->table_count == 0 ? json_array_size(places->rows) : 0,
                            .options = options};
}

void ask_key(struct import_places *places, uint32_t line, struct hunt_fault fault, unsigned keys)
{
    json_t *options = json_array();
    for (enum plan_key key = PLAN_TEXT; key < PLAN_KEYS; key++) {
        if ((keys & (1u << key)) != 0)
            (void)json_array_append_new(options, json_pack("{s:s}", "key", plan_key_name(key)));
    }
    ask(places, line, fault, options);
}

void ask_roles(struct import_places *places, uint32_t line, struct hunt_fault fault, json_t *first,
               json_t *second)
{
    ask(places, line, fault, json_pack("[{s:o}, {s:o}]", "roles", first, "roles", second));
}

/* Returns the question, borrowed from the list, or NULL without memory. */
static json_t *list_question(struct import_places *places, struct hunt_fault fault)
{
    json_t *one = hunt_faults_json(&(struct hunt_faults){.list = &fault, .listed = 1});
    if (places->questions == NULL)
        places->questions = json_array();
    json_t *question = json_array_get(one, 0);
    const bool listed = json_array_append(places->questions, question) == 0;
    json_decref(one);
    return listed ? question : NULL;
}

void ask_about_column(struct import_places *places, uint32_t line, unsigned column,
                      struct hunt_fault fault)
{
    fault.line = line;
    if (json_array_size(places->questions) < ASK_COLUMNS_MAX)
        (void)json_object_update_new(list_question(places, fault),
                                     json_pack("{s:I, s:s}", "table",
                                               (json_int_t)places->table_count, "letter",
                                               plan_letter(column).text));
}

void ask_about_places(struct import_places *places)
{
    static const char *const warnings[] = {"question_without_answers__cell", "answers_merged",
                                           "several_answers", "photo_answer"};
    const struct hunt_faults *notes = &places->notes;
    uint32_t unasked = 0, line = 0;
    for (uint32_t i = 0; i < places->count; i++) {
        const struct import_place *place = &places->list[i];
        if (place->answer_count > 0 && place->question[0] == '\0' && place->hint[0] == '\0' &&
            unasked++ == 0)
            line = place->line;
    }
    if (unasked > 0) {
        struct hunt_fault fault = fault_answer_without_question(unasked - 1);
        fault.line = line;
        (void)list_question(places, fault);
    }
    for (size_t i = 0; i < sizeof warnings / sizeof warnings[0]; i++) {
        uint32_t at = 0;
        while (at < notes->listed && strcmp(notes->list[at].row, warnings[i]) != 0)
            at++;
        if (at < notes->listed)
            (void)list_question(places, notes->list[at]);
    }
}

/* Appends to the list in a parameter. Returns false without memory. */
static bool add_item(json_t *parameters, const char *name, const char *table, const char *letter,
                     const json_t *value)
{
    const char *list = json_string_value(json_object_get(parameters, name));
    json_t *longer =
        json_sprintf("%s%s%s%s%s%s", list != NULL ? list : "", list != NULL ? "," : "", table,
                     letter, letter[0] != '\0' ? ":" : "", json_string_value(value));
    return json_object_set_new(parameters, name, longer) == 0;
}

/* Returns the request's parameters with the option's change, borrowed from the option, or NULL. */
static const json_t *add_parameters(const struct import_places *places, json_t *option)
{
    char table[16] = "";
    const char *letter;
    json_t *role, *key = json_object_get(option, "key");
    json_t *parameters =
        json_pack("{s:s*, s:s*}", "columns", places->request.columns, "key", places->request.key);
    if (places->table_count > 1)
        (void)snprintf(table, sizeof table, "%u.", places->ask.table);
    bool ok = json_object_set_new(option, "parameters", parameters) == 0 &&
              (key == NULL || add_item(parameters, "key", table, "", key));
    json_object_foreach(json_object_get(option, "roles"), letter, role) ok =
        ok && add_item(parameters, "columns", table, letter, role);
    return ok ? parameters : NULL;
}

/* The features of a map may all be on one line. */
static json_t *find_example(const struct import_places *trial, const struct import_ask *asked)
{
    for (size_t i = asked->row; i < json_array_size(trial->rows); i++) {
        json_t *row = json_array_get(trial->rows, i);
        if (json_integer_value(json_object_get(row, "line")) == asked->fault.line)
            return row;
    }
    return NULL;
}

enum status ask_finish(struct import_places *places, const struct import_places *settings,
                       ask_reader *read, const char *bytes, size_t size)
{
    enum status status = places->ask.options != NULL ? STATUS_OK : STATUS_NO_MEMORY;
    for (size_t i = 0; i < json_array_size(places->ask.options) && status == STATUS_OK; i++) {
        json_t *option = json_array_get(places->ask.options, i);
        const json_t *parameters = add_parameters(places, option);
        struct import_places trial = *settings;
        trial.request.columns = json_string_value(json_object_get(parameters, "columns"));
        trial.request.key = json_string_value(json_object_get(parameters, "key"));
        trial.request.sheet = places->sheet;
        status = parameters != NULL ? read(&trial, bytes, size) : STATUS_NO_MEMORY;
        (void)json_object_set(option, "example", find_example(&trial, &places->ask));
        places_fini(&trial);
    }
    places->count = 0;
    (void)json_array_clear(places->rows);
    (void)json_array_clear(places->questions);
    hunt_faults_fini(&places->notes);
    hunt_faults_fini(&places->faults);
    hunt_fault(&places->faults, places->ask.fault.line, "", places->ask.fault);
    return status;
}
