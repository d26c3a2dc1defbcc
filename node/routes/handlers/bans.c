/* Bans everyone who joined in a period. The receiving node sends each range one batch after
 * another, as player commands, until the range has none left. */
#include <stdlib.h>
#include <string.h>

#include "cluster/base/hash.h"
#include "cluster/base/hlc.h"
#include "node/base/loop.h"
#include "node/routes/codec/json_correction.h"
#include "node/routes/handlers/handlers.h"
#include "node/routes/request/throttling.h"

/* The ranges that are worked on at once, well below the limit on pending player commands. */
#define LANES 16

struct bulk_ban_lane {
    struct bulk_ban *bulk;
    enum { LANE_FREE, LANE_READY, LANE_SENT } state;
    struct player_id player; /* selects the range */
    uint64_t from;           /* of the next batch */
};

struct bulk_ban {
    struct http_request *request; /* NULL once answered, or once the server has closed */
    const struct routes *routes;
    struct loop_event *timer; /* a reply's callback may not submit the next command itself */
    uint16_t hunt;
    struct name name;
    struct ban_joined ban;
    uint32_t ranges, next_range;
    uint32_t references; /* the request's, and one for each command in flight */
    uint64_t banned;
    struct bulk_ban_lane lanes[LANES];
};

/* Also after an error, since the bans made until then stay. */
static void log_bans(const struct bulk_ban *bulk)
{
    log_write(LOG_LEVEL_INFO, "players banned by time of joining",
              LOG_FIELDS(log_text("hunt", bulk->name.text), log_number("count", bulk->banned),
                         log_number("from_ms", hlc_us(bulk->ban.from) / 1000),
                         log_number("to_ms", hlc_us(bulk->ban.before) / 1000),
                         log_text("reason", bulk->ban.reason.text),
                         log_text("by", bulk->ban.reason.by),
                         log_text("role", author_role_name(bulk->ban.reason.role))));
}

static void release(struct bulk_ban *bulk)
{
    if (--bulk->references > 0)
        return;
    if (!bulk->ban.dry_run)
        log_bans(bulk);
    loop_event_free(bulk->timer);
    free(bulk);
}

static void on_released(void *state)
{
    struct bulk_ban *bulk = state;
    bulk->request = NULL;
    release(bulk);
}

static void reply_banned(const struct bulk_ban *bulk)
{
    struct json_text text = {0};
    json_text_object(&text);
    json_text_add_string(&text, "hunt", bulk->name.text);
    json_text_add_number(&text, "banned", bulk->banned);
    json_text_add_bool(&text, "dry_run", bulk->ban.dry_run);
    json_text_object_end(&text);
    routes_reply(bulk->request, &text);
}

static void refuse(struct http_request *request, const struct query_reply *reply)
{
    if (reply->status != STATUS_OK)
        routes_refuse_player_command(request, reply->status);
    else if (reply->done.status == STATUS_FULL)
        routes_refuse(request, 409, "full", NULL, ROUTES_CORRECTIONS_FULL);
    else
        routes_refuse_stale(request);
}

static void on_batch(void *context, const struct query_reply *reply)
{
    struct bulk_ban_lane *lane = context;
    struct bulk_ban *bulk = lane->bulk;
    const enum status status = reply->status == STATUS_OK ? reply->done.status : reply->status;
    if (reply->status == STATUS_OK)
        bulk->banned += (uint64_t)reply->done.score;
    /* A range that does not know the hunt yet has none of its players. */
    if (bulk->request != NULL && status != STATUS_OK && status != STATUS_NOT_FOUND) {
        refuse(bulk->request, reply);
    } else if (bulk->request != NULL) {
        lane->from = reply->done.hlc;
        lane->state = lane->from != 0 ? LANE_READY : LANE_FREE;
        loop_timer_now(bulk->timer);
    }
    release(bulk);
}

static void start_next_range(struct bulk_ban_lane *lane)
{
    struct bulk_ban *bulk = lane->bulk;
    uint64_t tries = 0;
    do {
        memcpy(lane->player.bytes, &tries, sizeof tries);
        tries++;
    } while (hash_range(hash_player(&lane->player), bulk->ranges) != bulk->next_range);
    bulk->next_range++;
    lane->from = bulk->ban.from;
    lane->state = LANE_READY;
}

static void send_batch(struct bulk_ban_lane *lane)
{
    struct bulk_ban *bulk = lane->bulk;
    const struct call call = {.routes = bulk->routes, .request = bulk->request};
    if (!routes_admit_write(&call, &lane->player))
        return;
    struct player_command command = {
        .kind = RECORD_BAN_JOINED, .hunt = bulk->hunt, .player = lane->player};
    struct ban_joined rest = bulk->ban;
    rest.from = lane->from;
    command.bytes = ban_joined_write(&rest, command.body);
    lane->state = LANE_SENT;
    bulk->references++;
    node_player_command(bulk->routes->node, &command, on_batch, lane);
}

/* Gives every lane that is not waiting its next batch, and replies once there is none. */
static void advance(void *context)
{
    struct bulk_ban *bulk = context;
    bool done = true;
    bulk->references++;
    for (uint32_t i = 0; i < LANES && bulk->request != NULL; i++) {
        struct bulk_ban_lane *lane = &bulk->lanes[i];
        lane->bulk = bulk;
        if (lane->state == LANE_FREE && bulk->next_range < bulk->ranges)
            start_next_range(lane);
        done = done && lane->state == LANE_FREE;
        if (lane->state == LANE_READY)
            send_batch(lane);
    }
    if (done && bulk->request != NULL)
        reply_banned(bulk);
    release(bulk);
}

static uint64_t stamp_at(int64_t time_ms)
{
    return (uint64_t)time_ms <= HLC_US_MAX / 1000 ? hlc_from_us((uint64_t)time_ms * 1000)
                                                  : UINT64_MAX;
}

void routes_ban_joined(const struct call *call)
{
    struct correction texts = {.kind = CORRECTION_BAN};
    struct joined_period period = {0};
    bool dry_run;
    if (!routes_flag_parameter(call, "dry_run", &dry_run) ||
        !routes_take_correction(call, &texts, &period))
        return;
    const struct hunt *hunt = routes_path_hunt(call);
    if (hunt == NULL || !routes_admit_growth(call) ||
        !routes_admit_share(call, &(struct share_need){.kind = SHARE_COMMANDS, .units = LANES}) ||
        !routes_admit_player_writes(call, routes_settings(call)->ranges))
        return;
    struct bulk_ban *bulk = malloc(sizeof *bulk);
    struct loop_event *timer =
        bulk != NULL ? loop_timer_new(node_base(call->routes->node), LOOP_REQUESTS, advance, bulk)
                     : NULL;
    if (timer == NULL) {
        free(bulk);
        routes_refuse_memory(call->request);
        return;
    }
    *bulk = (struct bulk_ban){.request = call->request,
                              .routes = call->routes,
                              .timer = timer,
                              .hunt = hunt->number,
                              .name = hunt->name,
                              .ban = {.from = stamp_at(period.from_ms),
                                      .before = stamp_at(period.to_ms),
                                      .dry_run = dry_run,
                                      .reason = texts.reason},
                              .ranges = routes_settings(call)->ranges,
                              .references = 1};
    http_request_hold(call->request, bulk, on_released);
    loop_timer_now(timer);
}
