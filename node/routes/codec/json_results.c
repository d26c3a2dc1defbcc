#include "node/routes/codec/json_results.h"

#include "proto/result_fields.h"

/* Writes the action's position in the log. */
static void write_origin(struct json_text *text, const struct result *result, bool log_index)
{
    json_text_key(text, "epoch");
    json_text_quoted(text, result->epoch);
    json_text_key(text, "hlc");
    json_text_quoted(text, result->hlc);
    json_text_key(text, "range");
    json_text_number(text, result->range);
    if (!log_index)
        return;
    json_text_key(text, "log_index");
    json_text_quoted(text, result->log_index);
}

static void write_outcome(struct json_text *text, enum outcome outcome, const char *treasure_id)
{
    json_text_key(text, "outcome");
    json_text_string(text, outcome_name(outcome));
    if (treasure_id == NULL)
        return;
    json_text_key(text, "treasure");
    json_text_string(text, treasure_id);
}

static void write_points(struct json_text *text, uint32_t points)
{
    json_text_key(text, "points");
    json_text_number(text, points);
}

static void write_state(struct json_text *text, bool final)
{
    json_text_key(text, "state");
    json_text_string(text, final ? "final" : "pending");
}

/* Writes the members that help a client recover from a rejected seq. */
static void write_remark(struct json_text *text, const struct result *result,
                         const struct result_fields *fields)
{
    if (fields->last_seq) {
        json_text_key(text, "last_seq");
        json_text_quoted(text, result->remark.last_seq);
    }
    if (!fields->first)
        return;
    const struct stored *first = &result->remark.first;
    json_text_key(text, "first");
    json_text_object(text);
    write_outcome(text, first->outcome, fields->first_treasure ? result->treasure_id : NULL);
    write_points(text, first->points);
    write_state(text, first->final);
    json_text_object_end(text);
}

void json_result_members(struct json_text *text, const struct result *result)
{
    const struct result_fields fields = result_fields(result);
    json_text_key(text, "player");
    json_text_player(text, &result->player);
    json_text_key(text, "seq");
    json_text_quoted(text, result->seq);
    write_outcome(text, result->outcome, fields.treasure ? result->treasure_id : NULL);
    if (result->why != WHY_NONE) {
        json_text_key(text, "why");
        json_text_string(text, why_name(result->why));
    }
    if (result->how != HOW_CLAIMED)
        json_text_add_string(text, "how", how_name((enum how)result->how));
    write_points(text, result->points);
    if (fields.score) {
        json_text_key(text, "score");
        json_text_quoted_signed(text, result->score);
    }
    write_state(text, fields.final);
    if (fields.origin)
        write_origin(text, result, fields.log_index);
    if (fields.final_epoch) {
        json_text_key(text, "final_epoch");
        json_text_quoted(text, result->final_epoch);
    }
    if (fields.definition_version) {
        json_text_key(text, "definition_version");
        json_text_number(text, result->definition_version);
    }
    write_remark(text, result, &fields);
    json_text_key(text, "replayed");
    json_text_bool(text, result->replayed);
    if (result->voided) {
        json_text_key(text, "voided");
        json_text_bool(text, true);
    }
}

void json_result_write(struct json_text *text, const struct result *result)
{
    json_text_object(text);
    json_result_members(text, result);
    json_text_object_end(text);
}

void json_results_member(struct json_text *text, const struct result *results, uint32_t count)
{
    json_text_key(text, "results");
    json_text_array(text);
    for (uint32_t i = 0; i < count; i++)
        json_result_write(text, &results[i]);
    json_text_array_end(text);
}

void json_results_write(struct json_text *text, const struct result *results, uint32_t count)
{
    json_text_object(text);
    json_results_member(text, results, count);
    json_text_object_end(text);
}
