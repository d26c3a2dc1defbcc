/* What an organiser does to a player by hand: he is banned, given or taken points, a claim of his
 * is voided. The leader of the player's range decides (cluster/step/requests/corrections.c); others
 * pass it on.
 */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/hlc.h"
#include "node/routes/json_actions.h"
#include "node/routes/json_correction.h"
#include "node/routes/forward.h"
#include "node/routes/params.h"
#include "node/routes/reply.h"
#include "node/routes/table.h"

static const char range_full[] =
    "the table of corrections of this player's range is full: its size "
    "follows cluster.players_max, and deleting a hunt makes room";

/* One that the node will answer. */
struct ordered {
    struct http_request *request; /* NULL: the server is closed */
    const struct routes *routes;
    const struct route_level *level;
    struct correction correction;
};

/* --- What came of it -------------------------------------------------------------------------- */

/* Why there is nothing to void. */
static void refuse_void(struct http_request *request, const struct result *receipt)
{
    char detail[160] = "the action brought nothing that could be voided";
    if (receipt->outcome == OUTCOME_PENDING)
        (void)snprintf(detail, sizeof detail,
                       "the claim is pending until epoch %" PRIu64 " is settled", receipt->epoch);
    else if (receipt->outcome == OUTCOME_LOST)
        (void)snprintf(detail, sizeof detail, "the claim has lost, and brought nothing");
    routes_refuse(request, 409, "nothing_to_void", "seq", detail);
}

static void refuse(const struct ordered *ordered, const struct engine_corrected *corrected)
{
    struct http_request *request = ordered->request;
    const bool voids = ordered->correction.kind == CORRECTION_VOID;
    if (!corrected->known)
        routes_refuse(request, 404, "unknown_player", "player",
                      "the hunt has judged nothing of this player");
    else if (corrected->status == STATUS_NOT_FOUND)
        routes_refuse(request, 404, "not_judged", "seq", "this seq was never judged");
    else if (voids && corrected->status != STATUS_FULL)
        refuse_void(request, &corrected->receipt);
    else if (corrected->status == STATUS_CONFLICT)
        routes_refuse(request, 409, "conflict", "points",
                      "this key was used for other points: withdraw them first");
    else if (!corrected->range_full)
        routes_refuse(request, 409, "full", "key", "a player has at most 64 adjustments");
    else if (ordered->correction.kind == CORRECTION_ADJUST)
        routes_refuse(request, 409, "full", "key", range_full);
    else
        routes_refuse(request, 503, "no_memory", NULL, range_full);
}

static void write_ban(struct json_text *text, const struct engine_corrected *corrected)
{
    json_text_key(text, "banned");
    json_text_bool(text, corrected->since != 0);
    if (corrected->since == 0)
        return;
    json_text_key(text, "since_ms");
    json_text_number(text, hlc_us(corrected->since) / 1000);
}

static void write_adjustment(struct json_text *text, const struct correction *correction,
                             const struct engine_corrected *corrected)
{
    json_text_key(text, "key");
    json_text_string(text, correction->key.text);
    json_text_key(text, "points");
    json_text_signed(text, correction->points);
    json_text_key(text, "score");
    json_text_quoted_signed(text, corrected->score);
}

static void reply(const struct ordered *ordered, const struct engine_corrected *corrected)
{
    const struct correction *correction = &ordered->correction;
    struct json_text text = {0};
    json_text_object(&text);
    if (correction->kind == CORRECTION_VOID) {
        json_result_members(&text, &corrected->receipt);
    } else {
        json_text_key(&text, "player");
        json_text_player(&text, &correction->player);
        if (correction->kind == CORRECTION_BAN || correction->kind == CORRECTION_UNBAN)
            write_ban(&text, corrected);
        else
            write_adjustment(&text, correction, corrected);
    }
    json_text_object_end(&text);
    routes_reply(ordered->request, &text);
}

/* Who is asked later why finds it here. */
static void log_correction(const struct ordered *ordered)
{
    static const char *const kinds[CORRECTION_KINDS] = {
        [CORRECTION_BAN] = "ban",       [CORRECTION_UNBAN] = "unban",
        [CORRECTION_ADJUST] = "adjust", [CORRECTION_WITHDRAW] = "withdraw",
        [CORRECTION_VOID] = "void",
    };
    const struct correction *correction = &ordered->correction;
    const struct system_state *system = cluster_system(node_cluster(ordered->routes->node));
    const struct hunt *hunt = system_state_hunt(system, correction->hunt);
    char player[PLAYER_TEXT_LENGTH + 1];
    player_id_format(player, &correction->player);
    log_write(LOG_LEVEL_INFO, "a player was corrected by hand",
              LOG_FIELDS(log_text("what", kinds[correction->kind]),
                         log_text("hunt", hunt != NULL ? hunt->name.text : ""),
                         log_text("player", player), log_text("key", correction->key.text),
                         log_number("seq", correction->seq),
                         log_text("reason", correction->reason.text),
                         log_text("by", correction->reason.by)));
}

static void decided(void *context, const struct query_reply *answer)
{
    struct ordered *ordered = context;
    if (answer->status == STATUS_OK && answer->corrected.status == STATUS_OK)
        log_correction(ordered);
    const struct call call = {.routes = ordered->routes, .request = ordered->request};
    if (ordered->request != NULL && answer->status == STATUS_UNSUPPORTED)
        routes_refuse_level(&call, NULL, ordered->level->feature, ordered->level->minimum);
    else if (ordered->request != NULL && answer->status == STATUS_FULL)
        routes_refuse(ordered->request, 503, "overloaded", NULL,
                      "too many corrections wait for this player's range");
    else if (ordered->request != NULL && answer->status != STATUS_OK)
        routes_refuse_leaderless(ordered->request);
    else if (ordered->request != NULL && answer->corrected.status != STATUS_OK)
        refuse(ordered, &answer->corrected);
    else if (ordered->request != NULL)
        reply(ordered, &answer->corrected);
    free(ordered);
}

/* --- Orders ----------------------------------------------------------------------------------- */

static void let_go(void *state)
{
    struct ordered *ordered = state;
    ordered->request = NULL;
}

static bool take_body(const struct call *call, struct correction *correction)
{
    struct http_request *request = call->request;
    const size_t bytes = http_request_body_bytes(request);
    struct request_fault fault;
    if (bytes > 0 && !http_request_is_type(request, "application/json")) {
        routes_refuse(request, 415, "unsupported_type", NULL, "this comes as application/json");
        return false;
    }
    if (!routes_body_is_plain(call))
        return false;
    const enum status status =
        json_correction_read(correction, http_request_body(request), bytes, &fault);
    if (status == STATUS_NO_MEMORY)
        routes_refuse_memory(request);
    else if (status != STATUS_OK)
        routes_refuse(request, fault.status, fault.code,
                      fault.field[0] != '\0' ? fault.field : NULL, fault.detail);
    return status == STATUS_OK;
}

static void command(const struct call *call, struct correction *correction)
{
    if (!routes_path_player(call, 4, &correction->player) || !take_body(call, correction))
        return;
    const struct hunt *hunt = routes_path_hunt(call);
    if (hunt == NULL || !routes_admit_level(call) || routes_forward_to_owner(call) ||
        !routes_admit_growth(call))
        return;
    correction->hunt = hunt->number;
    struct ordered *ordered = calloc(1, sizeof *ordered);
    if (ordered == NULL) {
        routes_refuse_memory(call->request);
        return;
    }
    *ordered = (struct ordered){.request = call->request,
                                .routes = call->routes,
                                .level = &call->method->level,
                                .correction = *correction};
    http_request_hold(call->request, ordered, let_go);
    node_correct(call->routes->node, correction, decided, ordered);
}

void routes_ban_player(const struct call *call)
{
    struct correction correction = {.kind = CORRECTION_BAN};
    command(call, &correction);
}

void routes_unban_player(const struct call *call)
{
    struct correction correction = {.kind = CORRECTION_UNBAN};
    command(call, &correction);
}

static void command_adjustment(const struct call *call, enum correction_kind kind)
{
    const char *key = call->path->segments[6];
    struct correction correction = {.kind = kind};
    if (name_set(&correction.key, key, strlen(key)) == STATUS_OK)
        command(call, &correction);
    else
        routes_refuse(call->request, 400, "malformed", "key",
                      "a key has 1 to 63 characters of a-z 0-9 -");
}

void routes_put_adjustment(const struct call *call)
{
    command_adjustment(call, CORRECTION_ADJUST);
}

void routes_delete_adjustment(const struct call *call)
{
    command_adjustment(call, CORRECTION_WITHDRAW);
}

void routes_void_claim(const struct call *call)
{
    const struct number_rule rule = {"seq", SEQ_MIN, SEQ_MAX};
    struct correction correction = {.kind = CORRECTION_VOID};
    uint64_t seq = 0;
    if (!routes_number(call, &rule, call->path->segments[6], &seq))
        return;
    correction.seq = (uint32_t)seq;
    command(call, &correction);
}
