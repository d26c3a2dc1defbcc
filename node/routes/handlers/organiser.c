/* Issuing, showing and revoking a hunt's organiser token, on the system group's leader. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>

#include "cluster/system/hunt_organiser.h"
#include "node/base/log.h"
#include "node/routes/handlers/handlers.h"
#include "node/routes/request/hunt_changes.h"
#include "proto/organiser_token.h"

#define QUOTA "players_max"

void routes_get_organiser(const struct call *call)
{
    const struct hunt *hunt = routes_path_hunt(call);
    if (hunt == NULL || !routes_require_system_leader(call))
        return;
    if (hunt->organiser.players_max == 0) {
        routes_refuse(call->request, 404, "no_organiser", NULL, "the hunt has no organiser token");
        return;
    }
    struct json_text text = {0};
    json_text_object(&text);
    json_text_add_number(&text, QUOTA, hunt->organiser.players_max);
    json_text_object_end(&text);
    routes_reply(call->request, &text);
}

/* --- Issuing ---------------------------------------------------------------------------------- */

struct token_issue {
    struct waiting *waiting;
    uint32_t players_max;
    char token[ORGANISER_TOKEN_BYTES];
};

static bool take_quota(const struct call *call, json_t *body, uint32_t *ret_players_max)
{
    const char *key;
    json_t *value;
    json_object_foreach(body, key, value)
    {
        if (strcmp(key, QUOTA) == 0)
            continue;
        routes_refuse(call->request, 400, "unknown_field", key,
                      "unknown field; expected only: " QUOTA);
        return false;
    }
    char range[32];
    (void)snprintf(range, sizeof range, "must be 1 to %u", (unsigned)PLAYERS_MAX_LIMIT);
    value = json_object_get(body, QUOTA);
    if (value == NULL) {
        routes_refuse(call->request, 400, "missing_field", QUOTA, "the field is required");
    } else if (!json_is_integer(value)) {
        routes_refuse(call->request, 400, "wrong_type", QUOTA, "must be an integer");
    } else if (json_integer_value(value) < 1 || json_integer_value(value) > PLAYERS_MAX_LIMIT) {
        routes_refuse(call->request, 422, "out_of_range", QUOTA, range);
    } else {
        *ret_players_max = (uint32_t)json_integer_value(value);
        return true;
    }
    return false;
}

/* Names the first key of the hunt that an organiser with this quota could not publish. */
static void refuse_hunt(const struct token_issue *issue)
{
    struct hunt_fault fault;
    struct definition_faults faults = {.list = &fault, .capacity = 1};
    char detail[sizeof fault.field + sizeof fault.detail + 128] =
        "the hunt was being changed; retry";
    hunt_organiser_check(routes_waiting_hunt(issue->waiting), issue->players_max, &faults);
    if (faults.count > 0) {
        /* No quota admits a hunt without `join.max`, which is another row. */
        const bool too_high = strcmp(fault.row, "over_quota") == 0;
        (void)snprintf(detail, sizeof detail,
                       "publish a version that is within an organiser's limits first%s: `%s` %s",
                       too_high ? ", or raise " QUOTA : "", fault.field, fault.detail);
    }
    routes_refuse(issue->waiting->request, 409, "conflict", NULL, detail);
}

/* Quotas are not reserved, so they may add up to more than the cluster holds. */
static void warn_of_overbooking(struct json_text *text, const struct cluster *cluster)
{
    const uint64_t quotas = organisers_players_max(cluster_system(cluster));
    const uint64_t needed = quotas * ORGANISER_PLAYER_WEIGHT;
    const uint32_t capacity = cluster_live_settings(cluster)->players_max;
    if (needed <= capacity)
        return;
    char warning[384];
    (void)snprintf(warning, sizeof warning,
                   "the organisers' quotas add up to %llu players, who can use as much as %llu "
                   "ordinary ones, but cluster.players_max is %u, so hunts may become full; lower "
                   "a quota, or run `cairnctl settings set players_max N`",
                   (unsigned long long)quotas, (unsigned long long)needed, (unsigned)capacity);
    json_text_add_string(text, "warning", warning);
    json_text_add_number(text, "players_max_needed", needed);
}

static void reply_issued(const struct token_issue *issue)
{
    struct json_text text = {0};
    json_text_object(&text);
    json_text_add_string(&text, "token", issue->token);
    json_text_add_number(&text, QUOTA, issue->players_max);
    warn_of_overbooking(&text, node_cluster(issue->waiting->routes->node));
    json_text_object_end(&text);
    routes_reply(issue->waiting->request, &text);
}

static void issued(void *context, const struct effect *defined)
{
    struct token_issue *issue = context;
    struct waiting *waiting = issue->waiting;
    const enum status status = defined->defined.status;
    if (status == STATUS_OK)
        log_write(LOG_LEVEL_INFO, "organiser token issued",
                  LOG_FIELDS(log_text("hunt", waiting->name.text),
                             log_number(QUOTA, issue->players_max)));
    if (waiting->request != NULL && status == STATUS_OK)
        reply_issued(issue);
    else if (waiting->request != NULL && status == STATUS_CONFLICT)
        refuse_hunt(issue);
    else if (waiting->request != NULL)
        routes_refuse_failed_command(waiting, defined);
    sodium_memzero(issue->token, sizeof issue->token);
    free(waiting);
    free(issue);
}

static void issue_token(const struct call *call, const struct hunt *hunt, uint32_t players_max)
{
    struct token_issue *issue = malloc(sizeof *issue);
    if (issue == NULL) {
        routes_refuse_memory(call->request);
        return;
    }
    *issue = (struct token_issue){.waiting = routes_wait(call), .players_max = players_max};
    if (issue->waiting == NULL) {
        free(issue);
        return;
    }
    issue->waiting->hunt = hunt->number;
    issue->waiting->name = hunt->name;
    struct hunt_command command = {
        .kind = HUNT_SET_ORGANISER, .hunt = hunt->number, .organiser.players_max = players_max};
    uint8_t random[ORGANISER_TOKEN_RANDOM_BYTES];
    randombytes_buf(random, sizeof random);
    organiser_token_write(issue->token, random);
    sodium_memzero(random, sizeof random);
    organiser_token_hash(command.organiser.token_hash, issue->token);
    node_hunt_command(call->routes->node, &command, issued, issue);
}

void routes_put_organiser(const struct call *call)
{
    uint32_t players_max = 0;
    json_t *body = routes_take_object(call);
    const bool valid = body != NULL && take_quota(call, body, &players_max);
    json_decref(body);
    const struct hunt *hunt = valid ? routes_hunt_to_command(call) : NULL;
    if (hunt != NULL)
        issue_token(call, hunt, players_max);
}

/* --- Revoking --------------------------------------------------------------------------------- */

static void revoked(void *context, const struct effect *defined)
{
    struct waiting *waiting = context;
    const enum status status = defined->defined.status;
    if (status == STATUS_OK)
        log_write(LOG_LEVEL_INFO, "organiser token revoked",
                  LOG_FIELDS(log_text("hunt", waiting->name.text)));
    if (waiting->request != NULL && status == STATUS_OK) {
        struct json_text text = {0};
        json_text_object(&text);
        json_text_add_string(&text, "hunt", waiting->name.text);
        json_text_add_bool(&text, "revoked", true);
        json_text_object_end(&text);
        routes_reply(waiting->request, &text);
    } else if (waiting->request != NULL) {
        routes_refuse_failed_command(waiting, defined);
    }
    free(waiting);
}

void routes_delete_organiser(const struct call *call)
{
    const struct hunt *hunt = routes_body_is_empty(call) ? routes_hunt_to_command(call) : NULL;
    struct waiting *waiting = hunt != NULL ? routes_wait(call) : NULL;
    if (waiting == NULL)
        return;
    waiting->hunt = hunt->number;
    waiting->name = hunt->name;
    const struct hunt_command command = {.kind = HUNT_REVOKE_ORGANISER, .hunt = hunt->number};
    node_hunt_command(call->routes->node, &command, revoked, waiting);
}
