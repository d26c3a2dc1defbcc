#include "chaos/load/load_roster.h"

#include "chaos/load/load_setup.h"

/* A token goes into a header, so only visible ASCII is accepted. */
static bool is_token(const json_t *token)
{
    const char *text = json_string_value(token);
    const size_t bytes = json_string_length(token);
    for (size_t i = 0; i < bytes; i++) {
        if (text[i] <= ' ' || text[i] > '~')
            return false;
    }
    return bytes > 0;
}

static bool take_entry(struct player_id *ret_id, const json_t *entry)
{
    const json_t *id = json_object_get(entry, "player"), *token = json_object_get(entry, "token");
    return json_is_string(id) &&
           player_id_parse(ret_id, json_string_value(id), json_string_length(id)) == STATUS_OK &&
           (token == NULL || is_token(token));
}

enum status load_roster_read(json_t **ret_roster, const char *path, struct load_players *players,
                             struct load_report *report)
{
    json_error_t error;
    *ret_roster = json_load_file(path, 0, &error);
    if (*ret_roster == NULL) {
        load_problem(report, "%s: %s", path, error.text);
        return STATUS_INVALID;
    }
    if (json_array_size(*ret_roster) < players->count) {
        load_problem(report, "%s: expected an array of at least %u players; lower --players", path,
                     players->count);
        return STATUS_INVALID;
    }
    for (uint32_t i = 0; i < players->count; i++) {
        if (!take_entry(&players->list[i].id, json_array_get(*ret_roster, i))) {
            load_problem(report, "%s: entry %u has an invalid `player` or `token`", path, i + 1);
            return STATUS_INVALID;
        }
    }
    return STATUS_OK;
}

const char *load_roster_token(const json_t *roster, uint32_t player)
{
    return json_string_value(json_object_get(json_array_get(roster, player), "token"));
}
