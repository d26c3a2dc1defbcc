/* Issuing and ending desk tokens. Both run on the system group's leader: a node that is behind
 * would issue a token that has already ended. */
#include "node/base/log.h"
#include "node/routes/handlers/handlers.h"
#include "node/routes/request/desk.h"
#include "node/routes/request/hunt_changes.h"
#include "node/routes/views/hunt_info.h"

#define HOURS_DEFAULT 24
#define HOURS_MAX     720
#define HOUR_MS       UINT64_C(3600000)

#define LOG_PERIOD_MS 1000

static bool take_hours(const struct call *call, uint32_t *ret_hours)
{
    static const struct body_schema schema = {
        "only: hours", .members = {{"hours", body_check_integer, .min = 1, .max = HOURS_MAX}}};
    *ret_hours = HOURS_DEFAULT;
    if (http_request_body_bytes(call->request) == 0)
        return true;
    json_t *body = routes_take_object(call, &schema);
    if (body == NULL)
        return false;
    if (routes_member_integer(body, "hours") != 0)
        *ret_hours = routes_member_integer(body, "hours");
    json_decref(body);
    return true;
}

/* Issuing stores nothing, so no balance limits its rate. */
static void log_issued(const struct call *call, const struct hunt *hunt, uint32_t hours)
{
    const uint64_t count = log_limit_note(&call->routes->desk_logs[hunt->number], 1, LOG_PERIOD_MS,
                                          node_monotonic_us(call->routes->node) / 1000);
    if (count > 0)
        log_write(LOG_LEVEL_INFO, "desk token issued",
                  LOG_FIELDS(log_text("hunt", hunt->name.text), log_number("hours", hours),
                             log_number("count", count)));
}

void routes_post_desk(const struct call *call)
{
    uint32_t hours;
    const struct hunt *hunt = take_hours(call, &hours) ? routes_path_hunt(call) : NULL;
    if (hunt == NULL || !routes_require_system_leader(call))
        return;
    const struct player_keys *keys = routes_player_keys(call);
    if (keys == NULL || !routes_has_info(hunt)) {
        routes_refuse(call->request, 503, "not_ready", NULL,
                      "the hunt is being published; retry shortly");
        return;
    }
    char token[DESK_TOKEN_BYTES];
    const struct desk_scope scope = desk_scope_of(hunt);
    const uint64_t expires_ms = node_now(call->routes->node).physical_us / 1000 + hours * HOUR_MS;
    desk_token_write(token, keys, &scope, expires_ms);
    log_issued(call, hunt, hours);
    struct json_text text = {0};
    json_text_object(&text);
    json_text_add_string(&text, "token", token);
    json_text_add_number(&text, "expires_ms", expires_ms);
    json_text_object_end(&text);
    routes_reply(call->request, &text);
}

struct desks_end {
    uint16_t hunt;
    struct name name;
};

static void ended(const struct call *call, void *state, const struct effect *defined)
{
    const struct desks_end *end = state;
    if (defined->defined.status != STATUS_OK) {
        routes_refuse_failed_command(call, end->hunt, defined);
        return;
    }
    log_write(LOG_LEVEL_INFO, "desk tokens ended",
              LOG_FIELDS(log_text("hunt", end->name.text),
                         log_text("role", author_role_name(routes_author_role(call)))));
    struct json_text text = {0};
    json_text_object(&text);
    json_text_add_string(&text, "hunt", end->name.text);
    json_text_object_end(&text);
    routes_reply(call->request, &text);
}

void routes_delete_desk(const struct call *call)
{
    const struct hunt *hunt = routes_body_is_empty(call) ? routes_hunt_to_command(call) : NULL;
    if (hunt == NULL)
        return;
    const struct desks_end end = {hunt->number, hunt->name};
    routes_command_hunt(call, hunt, (struct hunt_command){.kind = HUNT_END_DESKS}, ended, &end,
                        sizeof end);
}
