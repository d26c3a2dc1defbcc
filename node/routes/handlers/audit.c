/* The audit trail of a player's corrections, with author and reason, for the organiser. A desk sees
 * only the handovers. */
#include "cluster/base/hlc.h"
#include "node/hunts/display_json.h"
#include "node/routes/handlers/handlers.h"
#include "node/routes/request/desk.h"
#include "node/routes/views/timer.h"

struct audit_read {
    uint16_t hunt;
    struct player_id player;
    uint64_t retry_until_ms;
};

/* Writes the correction's position in the log, and the time from which it applies. */
static void write_source(struct json_text *text, const struct engine_audit *done, uint32_t range,
                         uint32_t epoch_ms)
{
    json_text_add_number(text, "range", range);
    json_text_add_quoted(text, "hlc", done->hlc);
    json_text_add_quoted(text, "log_index", done->log_index);
    json_text_add_quoted(text, "epoch", epoch_of(done->hlc, epoch_ms));
    json_text_add_number(text, "time_ms", hlc_us(done->hlc) / 1000);
}

static void write_one(struct json_text *text, const struct engine_audit *done,
                      const struct hunt *hunt)
{
    json_text_add_string(text, "type", correction_type_name(done->kind));
    routes_write_repair(text, done);
    if (done->seq != 0) {
        json_text_add_quoted(text, "seq", done->seq);
        /* The range can be ahead of this node's view of the system group. */
        if (done->treasure < hunt->names.count)
            routes_write_text(text, "treasure", hunt->names.names[done->treasure].text);
        display_write_title(text, display_definition(hunt), &hunt->names, done->treasure);
    } else {
        routes_write_text(text, "key", done->key.text);
    }
    if (done->kind == CORRECTION_GRANT)
        json_text_add_string(text, "how", how_name(done->skipped ? HOW_SKIPPED : HOW_GRANTED));
    if (done->as_of != 0)
        json_text_add_quoted(text, "as_of", done->as_of);
    if (done->kind != CORRECTION_BAN && done->kind != CORRECTION_UNBAN)
        json_text_add_signed(text, "points", done->points);
    routes_write_flag(text, "withdrawn", done->undone);
    routes_write_text(text, "reason", done->reason.text);
    routes_write_flag(text, "show_reason", done->reason.shown);
    routes_write_text(text, "by", done->reason.by);
    routes_write_text(text, "role", author_role_name(done->reason.role));
}

static bool is_handover(const struct hunt *hunt, const struct engine_audit *done)
{
    return (done->kind == CORRECTION_ADJUST || done->kind == CORRECTION_WITHDRAW) &&
           desk_is_handover(hunt, &done->key);
}

static void reply_done(const struct call *call, const struct audit_read *read,
                       const struct query_reply *reply)
{
    const struct audit_answer *answer = &reply->by_hand;
    const struct system_state *system = routes_system_state(call->routes);
    const struct hunt *hunt = routes_hunt(call, read->hunt);
    const bool for_desk = routes_has_desk_token(call);
    struct json_text text = {0};
    json_text_object(&text);
    json_text_add_player(&text, "player", &read->player);
    routes_write_text(&text, "name", reply->name.text);
    json_text_add_array(&text, "corrections");
    for (uint32_t i = 0; i < answer->count; i++) {
        if (for_desk && !is_handover(hunt, &answer->list[i]))
            continue;
        json_text_object(&text);
        write_one(&text, &answer->list[i], hunt);
        write_source(&text, &answer->list[i], answer->range,
                     system_state_settings(system)->epoch_ms);
        json_text_object_end(&text);
    }
    json_text_array_end(&text);
    json_text_add_number(&text, "earlier", answer->all - answer->count);
    routes_write_behind(&text, reply->behind_since_ms);
    json_text_object_end(&text);
    routes_reply(call->request, &text);
}

static void on_audit(const struct call *call, void *state, const struct query_reply *reply)
{
    const struct audit_read *read = state;
    if (reply->status == STATUS_OK)
        reply_done(call, read, reply);
    else
        routes_retry_leaderless(call, read->retry_until_ms);
}

void routes_get_corrections(const struct call *call)
{
    struct query query = {.kind = QUERY_AUDIT};
    if (!routes_path_player(call, 4, &query.player) ||
        !routes_flag_parameter(call, "consistent", &query.consistent))
        return;
    const struct hunt *hunt = routes_path_hunt(call);
    if (hunt == NULL || !routes_admit_read(call, &query) || routes_forward_to_owner(call))
        return;
    query.hunt = hunt->number;
    const struct audit_read read = {hunt->number, query.player, routes_retry_deadline_ms(call)};
    routes_query(call, &query, on_audit, &read, sizeof read);
}
