/* Entering with a typed code alone: a hunt's join code, or a team's code. */
#include <string.h>

#include <sodium.h>

#include "cluster/hunt_numbers.h"
#include "node/hunts/hunt_file_notes.h"
#include "node/routes/handlers/handlers.h"
#include "node/routes/request/player_tokens.h"
#include "node/routes/request/team_codes.h"
#include "node/routes/views/hunt_info.h"
#include "proto/team_code.h"
#include "proto/typed_code.h"

struct hunt_matches {
    const struct hunt *list[HUNTS_MAX];
    uint32_t count;
};

/* A malformed code is left empty, and counts as a wrong one. */
static bool take_code(const struct call *call, struct code *ret_code)
{
    static const struct body_schema schema = {
        "only: code", .members = {{"code", body_check_text, .required = true}}};
    json_t *body = routes_take_object(call, &schema);
    if (body == NULL)
        return false;
    const char *text = routes_member_text(body, "code");
    struct code_fault fault;
    if (typed_code_read(ret_code, text, strlen(text), &fault) != STATUS_OK)
        *ret_code = (struct code){""};
    json_decref(body);
    return true;
}

/* --- A hunt's code */

/* A code that someone has made up, such as a school's name, must not reveal an unlisted hunt. */
static bool is_generated(const struct code *code)
{
    return strlen(code->text) == JOIN_CODE_SAFE_LENGTH &&
           strspn(code->text, GENERATED_CODE_CHARACTERS) == JOIN_CODE_SAFE_LENGTH;
}

static struct hunt_matches match_join_code(const struct call *call, const struct code *code)
{
    const struct system_state *system = routes_system_state(call->routes);
    struct hunt_matches matches = {0};
    for (uint32_t i = 0; is_generated(code) && i < system_state_hunts(system); i++) {
        const struct hunt *hunt = system_state_hunt(system, i);
        const struct join_settings *join =
            routes_hunt_exists(hunt) ? hunt_join_settings(hunt) : NULL;
        if (join != NULL && sodium_memcmp(join->code.text, code->text, sizeof code->text) == 0)
            matches.list[matches.count++] = hunt;
    }
    return matches;
}

static void reply_hunts(const struct call *call, const struct hunt_matches *matches)
{
    struct json_text text = {0};
    json_text_object(&text);
    json_text_add_array(&text, "hunts");
    for (uint32_t i = 0; i < matches->count; i++)
        json_text_string(&text, matches->list[i]->name.text);
    json_text_array_end(&text);
    json_text_object_end(&text);
    routes_reply(call->request, &text);
}

/* --- A team's code */

static struct hunt_matches match_team_code(const struct call *call, uint64_t code)
{
    const struct system_state *system = routes_system_state(call->routes);
    const struct player_keys *keys = routes_player_keys(call);
    struct hunt_matches matches = {0};
    if (keys == NULL)
        return matches;
    for (uint32_t i = 0; i < system_state_hunts(system); i++) {
        const struct hunt *hunt = system_state_hunt(system, i);
        if (routes_hunt_exists(hunt) && team_code_fits(keys, &hunt->name, code))
            matches.list[matches.count++] = hunt;
    }
    return matches;
}

static void reply_team(const struct call *call, const struct hunt *hunt,
                       const struct player_token *team)
{
    struct json_text text = {0};
    json_text_object(&text);
    json_text_add_string(&text, "hunt", hunt->name.text);
    routes_write_token(&text, call, hunt, &team->player, team->generation);
    json_text_object_end(&text);
    routes_reply(call->request, &text);
}

/* A 503 also tells a wrong code from a right one, so it is charged too. */
static void refuse_code(const struct call *call, const struct join_attempt *attempt, bool certain)
{
    join_budget_note_wrong(call->routes->join_budget, attempt);
    if (!certain || !cluster_system_current(node_cluster(call->routes->node)))
        routes_refuse(call->request, 503, "unavailable", NULL,
                      "this node cannot check the code at the moment; it is safe to retry");
    else if (attempt->delayed)
        routes_refuse_wrong_codes(call->request);
    else
        routes_refuse(call->request, 403, "wrong_code", "code", "no hunt or team has this code");
}

static bool admit(const struct call *call, struct join_attempt *attempt)
{
    attempt->delayed = join_budget_slot_spent(call->routes->join_budget, attempt);
    return routes_admit_join(call, attempt) &&
           (!attempt->delayed || shares_acquire(call->routes->shares, call->request,
                                                &(struct share_need){.kind = SHARE_CODES}));
}

/* A request that waits for its turn or for a list starts again, so the budget admits it and is
 * charged in the same turn as its code is compared. Concurrent guesses therefore cannot overdraw
 * it. Text that fits no hunt is no guess at a team's code, and is not charged. */
static void enter_team(const struct call *call, const struct code *typed)
{
    const struct cluster *cluster = node_cluster(call->routes->node);
    uint64_t code = 0;
    const struct hunt_matches matches =
        team_code_read(&code, typed) ? match_team_code(call, code) : (struct hunt_matches){0};
    struct join_attempt attempt = routes_join_attempt(call, "", matches.count > 0);
    if (matches.count > 0 && !admit(call, &attempt))
        return;
    for (uint32_t i = 0; i < matches.count; i++) {
        if (!team_codes_await(call, matches.list[i]))
            return;
    }
    bool certain = true;
    for (uint32_t i = 0; i < matches.count; i++) {
        const struct hunt *hunt = matches.list[i];
        struct player_token team;
        const enum status status = cluster_hunt_outdated(cluster, hunt)
                                       ? STATUS_NOT_LEADER
                                       : team_codes_find(call, hunt, code, &team);
        if (status == STATUS_OK) {
            reply_team(call, hunt, &team);
            return;
        }
        certain &= status == STATUS_NOT_FOUND;
    }
    refuse_code(call, &attempt, certain);
}

void routes_enter(const struct call *call)
{
    struct code code;
    if (!take_code(call, &code))
        return;
    const struct hunt_matches hunts = match_join_code(call, &code);
    if (hunts.count > 0)
        reply_hunts(call, &hunts);
    else
        enter_team(call, &code);
}
