#include "tests/sim/world/world_calls.h"

#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"

/* Longer than any request is held. */
#define REPLY_US_MAX UINT64_C(15000000)
#define REPLY_TRIPS  24

void call_set_request_id(struct cluster_event *event, uint64_t request_id)
{
    switch (event->kind) {
    case EVENT_ACTIONS:
        event->actions.request_id = request_id;
        break;
    case EVENT_QUERY:
        event->query.request_id = request_id;
        break;
    case EVENT_CORRECT:
        event->correct.request_id = request_id;
        break;
    case EVENT_PLAYER_COMMAND:
        event->command.request_id = request_id;
        break;
    case EVENT_DEFINE:
        event->define.request_id = request_id;
        break;
    case EVENT_HUNT:
        event->hunt_command.request_id = request_id;
        break;
    default:
        UNREACHABLE();
    }
}

static bool is_answered(struct world *world)
{
    return world->call.request_id == 0;
}

const struct call_answer *call_node(struct world *world, struct node *node,
                                    struct cluster_event event)
{
    struct call_answer *answer = &world->call;
    const uint64_t sent_us = world->now_us;
    *answer =
        (struct call_answer){.request_id = ++world->next_request_id, .status = STATUS_NOT_LEADER};
    if (world->report->failed || !node_responds(world, node))
        return answer;
    call_set_request_id(&event, answer->request_id);
    node_event(world, node, &event);
    if (!world_await(world, is_answered, regions_extend_us(world, REPLY_US_MAX, REPLY_TRIPS)))
        world_fail(world, "liveness: n%u has not answered event %d", node->number + 1,
                   (int)event.kind);
    answer->elapsed_us = world->now_us - sent_us;
    return answer;
}

bool call_replied(struct world *world, const struct reply *reply)
{
    struct call_answer *answer = &world->call;
    if (answer->request_id == 0 || reply->request_id != answer->request_id)
        return false;
    answer->request_id = 0;
    answer->result = reply->result;
    answer->status = reply->result.outcome == OUTCOME_UNAVAILABLE ? STATUS_NOT_LEADER : STATUS_OK;
    return true;
}

bool call_queried(struct world *world, const struct effect *effect)
{
    struct call_answer *answer = &world->call;
    if (answer->request_id == 0 || effect->queried.request_id != answer->request_id)
        return false;
    answer->request_id = 0;
    answer->reply = *effect->queried.reply;
    answer->status = answer->reply.status;
    return true;
}

void call_defined(struct world *world, const struct effect *effect)
{
    struct call_answer *answer = &world->call;
    if (answer->request_id == 0 || effect->defined.request_id != answer->request_id)
        return;
    answer->request_id = 0;
    answer->status = effect->defined.status;
    answer->version = effect->defined.version;
    answer->active_from_epoch = effect->defined.active_from_epoch;
    for (uint32_t i = 0; i < effect->defined.missing_count; i++)
        answer->missing |= UINT32_C(1) << effect->defined.missing[i];
}

const struct call_answer *call_join(struct world *world, struct node *node, uint16_t hunt,
                                    const struct player_id *player)
{
    const struct player_command join = {
        .kind = RECORD_ENTER, .hunt = hunt, .player = *player, .bytes = ENTER_NAME_AT};
    return call_node(world, node,
                     (struct cluster_event){.kind = EVENT_PLAYER_COMMAND, .command.what = &join});
}

struct player_id call_new_player(struct world *world, uint32_t range)
{
    struct player_id player;
    do {
        const uint64_t halves[2] = {world->options.seed, ++world->players_made};
        static_assert(sizeof halves == sizeof player.bytes, "an id has 16 bytes");
        memcpy(player.bytes, halves, sizeof halves);
    } while (hash_range(hash_player(&player), world->settings.ranges) != range);
    return player;
}
