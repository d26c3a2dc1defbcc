#include "proto/actions.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/bounds.h"
#include "cluster/base/check.h"
#include "proto/actions_scan.h"
#include "proto/cairn.pb-c.h"
#include "proto/result_fields.h"

/* An arena allocator for protobuf-c; freeing does nothing. */

static void *allocate(void *arena, size_t bytes)
{
    return arena_alloc(arena, bytes);
}

static void skip_free(void *arena, void *bytes)
{
    (void)arena;
    (void)bytes;
}

static ProtobufCAllocator allocator_of(struct arena *arena)
{
    return (ProtobufCAllocator){.alloc = allocate, .free = skip_free, .allocator_data = arena};
}

/* Requests. */

enum status actions_request_read(struct actions_request *ret_request, struct arena *arena,
                                 struct actions_bytes body, bool names_hunt,
                                 struct request_fault *ret_fault)
{
    struct request_reading reading = {.fault = ret_fault};
    if (!actions_scan(&reading, body.data, body.bytes, names_hunt))
        return STATUS_INVALID;
    ProtobufCAllocator allocator = allocator_of(arena);
    const Cairn__V1__HuntRequest *message =
        cairn__v1__hunt_request__unpack(&allocator, body.bytes, body.data);
    if (message == NULL) {
        (void)request_refuse(&reading, 400, "malformed", "", "the body is not a valid HuntRequest");
        return STATUS_INVALID;
    }
    struct actions_request request = {.message = message};
    if (names_hunt && message->hunt[0] == '\0') {
        (void)request_refuse_missing(&reading, "hunt");
        return STATUS_INVALID;
    }
    if (names_hunt &&
        !request_check_hunt(&reading, message->hunt, strlen(message->hunt), &request.hunt))
        return STATUS_INVALID;
    *ret_request = request;
    return STATUS_OK;
}

static bool read_player(const struct request_reading *reading, const char *member,
                        const ProtobufCBinaryData *bytes, struct player_id *ret_player)
{
    if (bytes->len == 0)
        return request_refuse_missing(reading, member);
    if (bytes->len != sizeof ret_player->bytes)
        return request_refuse_type(reading, member, "a UUID of 16 bytes");
    memcpy(ret_player->bytes, bytes->data, sizeof ret_player->bytes);
    return true;
}

static bool read_degrees(const struct request_reading *reading, const char *member, int32_t value,
                         int32_t limit)
{
    return (value >= -limit && value <= limit) || request_refuse_degrees(reading, member, limit);
}

static bool has_position(const Cairn__V1__Claim *claim)
{
    return claim->placed || claim->x != 0 || claim->y != 0;
}

static bool is_named(const Cairn__V1__Claim *claim)
{
    return claim->treasure[0] != '\0' || claim->answer[0] != '\0' || claim->tip != 0 ||
           claim->skip || claim->photo[0] != '\0';
}

static bool read_named(const struct request_reading *reading, const Cairn__V1__Claim *claim,
                       struct action *action)
{
    const char *position = claim->x != 0 ? "x" : claim->y != 0 ? "y" : "placed";
    const struct request_named named = {
        .treasure = claim->treasure[0] != '\0' ? claim->treasure : NULL,
        .answer = claim->answer[0] != '\0' ? claim->answer : NULL,
        .photo = claim->photo[0] != '\0' ? claim->photo : NULL,
        .has_tip = claim->tip != 0,
        .tip = claim->tip,
        .skip = claim->skip != 0,
        .position = has_position(claim) ? position : NULL,
    };
    return request_check_named(reading, &named, action);
}

static bool read_claim(const struct request_reading *reading, const Cairn__V1__Claim *claim,
                       struct action *action)
{
    *action = (struct action){.kind = ACTION_CLAIM,
                              .hunt = reading->hunt,
                              .time_ms = claim->time_ms,
                              .x = claim->x,
                              .y = claim->y};
    if (!read_player(reading, "player", &claim->player, &action->player) ||
        !request_check_seq(reading, claim->seq, &action->seq))
        return false;
    if (claim->code[0] != '\0' &&
        !request_check_code(reading, claim->code, strlen(claim->code), &action->code))
        return false;
    if (is_named(claim) && !read_named(reading, claim, action))
        return false;
    action->placeless =
        (code_given(&action->code) || action->request != REQUEST_NONE) && !has_position(claim);
    if (reading->plane == PLANE_GEO)
        return read_degrees(reading, "y", claim->y, LATITUDE_MAX) &&
               read_degrees(reading, "x", claim->x, LONGITUDE_MAX);
    return request_check_coordinate(reading, "x", claim->x, &action->x) &&
           request_check_coordinate(reading, "y", claim->y, &action->y);
}

static bool read_reaction(const struct request_reading *reading,
                          const Cairn__V1__Reaction *reaction, struct action *action)
{
    *action = (struct action){
        .kind = ACTION_REACTION, .hunt = reading->hunt, .time_ms = reaction->time_ms};
    return read_player(reading, "player", &reaction->player, &action->player) &&
           request_check_seq(reading, reaction->seq, &action->seq) &&
           read_player(reading, "to", &reaction->to, &action->to) &&
           request_check_emoji(reading, reaction->emoji, strlen(reaction->emoji), &action->emoji);
}

static bool read_all(struct request_reading *reading, const Cairn__V1__HuntRequest *message,
                     struct request_actions *actions)
{
    reading->list = "claims";
    for (size_t i = 0; i < message->n_claims; i++) {
        reading->at = i;
        if (!read_claim(reading, message->claims[i], &actions->list[actions->count++]))
            return false;
    }
    reading->list = "reactions";
    for (size_t i = 0; i < message->n_reactions; i++) {
        reading->at = i;
        if (!read_reaction(reading, message->reactions[i], &actions->list[actions->count++]))
            return false;
    }
    return request_check_players(reading, actions, message->n_claims);
}

enum status actions_read(struct request_actions *ret_actions, const struct actions_request *request,
                         uint16_t hunt, enum plane plane, struct request_fault *ret_fault)
{
    struct request_reading reading = {.plane = plane, .hunt = hunt, .fault = ret_fault};
    const size_t count = request->message->n_claims + request->message->n_reactions;
    CHECK(count <= ACTIONS_PER_REQUEST_MAX);
    if (!request_check_any(&reading, count))
        return STATUS_INVALID;
    struct request_actions actions = {.list = malloc(count * sizeof actions.list[0])};
    if (actions.list == NULL)
        return STATUS_NO_MEMORY;
    if (!read_all(&reading, request->message, &actions)) {
        free(actions.list);
        return STATUS_INVALID;
    }
    *ret_actions = actions;
    return STATUS_OK;
}

/* Encoding. protobuf-c's messages hold non-const pointers, but packing modifies nothing. */

static ProtobufCBinaryData binary_of(const struct player_id *player)
{
    return (ProtobufCBinaryData){sizeof player->bytes, (uint8_t *)(uintptr_t)player->bytes};
}

static char *text_of(const char *text)
{
    return (char *)(uintptr_t)text;
}

static struct actions_bytes pack(struct arena *arena, const ProtobufCMessage *message)
{
    const size_t bytes = protobuf_c_message_get_packed_size(message);
    uint8_t *data = arena_alloc(arena, bytes > 0 ? bytes : 1);
    CHECK(protobuf_c_message_pack(message, data) == bytes);
    return (struct actions_bytes){data, bytes};
}

/* The treasure's name is that of the stored result. */
static Cairn__V1__Stored *stored_of(struct arena *arena, const struct result *result,
                                    bool includes_treasure)
{
    const struct stored *first = &result->remark.first;
    Cairn__V1__Stored *message = arena_alloc(arena, sizeof *message);
    cairn__v1__stored__init(message);
    message->outcome = (Cairn__V1__Outcome)first->outcome;
    message->points = first->points;
    message->final = first->final;
    if (includes_treasure)
        message->treasure = text_of(result->treasure_id);
    return message;
}

static void fill_result(struct arena *arena, Cairn__V1__Result *message,
                        const struct result *result)
{
    const struct result_fields fields = result_fields(result);
    cairn__v1__result__init(message);
    message->player = binary_of(&result->player);
    message->seq = result->seq;
    message->outcome = (Cairn__V1__Outcome)result->outcome;
    message->why = (Cairn__V1__Why)result->why;
    message->how = (Cairn__V1__How)result->how;
    message->points = result->points;
    message->final = fields.final;
    message->replayed = result->replayed;
    message->voided = result->voided;
    if (fields.treasure)
        message->treasure = text_of(result->treasure_id);
    if (fields.score)
        message->score = result->score;
    if (fields.origin) {
        message->epoch = result->epoch;
        message->hlc = result->hlc;
        message->range = result->range;
    }
    if (fields.log_index)
        message->log_index = result->log_index;
    if (fields.definition_version)
        message->definition_version = result->definition_version;
    if (fields.final_epoch)
        message->final_epoch = result->final_epoch;
    if (fields.last_seq)
        message->last_seq = result->remark.last_seq;
    if (fields.first)
        message->first = stored_of(arena, result, fields.first_treasure);
}

/* An upper bound: each field's tag and its number or length, plus the strings. */
static size_t result_bytes_max(const struct result *result)
{
    enum { FIELD_BYTES_MAX = 2 + 10 };
    const size_t fields =
        1 + cairn__v1__result__descriptor.n_fields + (size_t)cairn__v1__stored__descriptor.n_fields;
    const size_t name = result->treasure_id != NULL ? strlen(result->treasure_id) : 0;
    return fields * FIELD_BYTES_MAX + sizeof result->player + 2 * name;
}

/* Allocates the upper bound, as protobuf-c takes as long to measure a message as to pack it. */
struct actions_bytes actions_reply_write(struct arena *arena, const struct result *results,
                                         uint32_t count)
{
    Cairn__V1__HuntReply reply = CAIRN__V1__HUNT_REPLY__INIT;
    Cairn__V1__Result *messages = arena_alloc(arena, count * sizeof *messages);
    reply.results = arena_alloc(arena, count * sizeof(Cairn__V1__Result *));
    reply.n_results = count;
    size_t bytes_max = 0;
    for (uint32_t i = 0; i < count; i++) {
        fill_result(arena, &messages[i], &results[i]);
        reply.results[i] = &messages[i];
        bytes_max += result_bytes_max(&results[i]);
    }
    uint8_t *data = arena_alloc(arena, bytes_max);
    const size_t bytes = protobuf_c_message_pack(&reply.base, data);
    CHECK(bytes <= bytes_max);
    return (struct actions_bytes){data, bytes};
}

static Cairn__V1__Claim *claim_of(struct arena *arena, const struct action *action)
{
    Cairn__V1__Claim *claim = arena_alloc(arena, sizeof *claim);
    cairn__v1__claim__init(claim);
    claim->player = binary_of(&action->player);
    claim->seq = action->seq;
    claim->x = action->x;
    claim->y = action->y;
    claim->time_ms = action->time_ms;
    claim->code = text_of(action->code.text);
    claim->placed = code_given(&action->code) && !action->placeless;
    return claim;
}

static Cairn__V1__Reaction *reaction_of(struct arena *arena, const struct action *action)
{
    Cairn__V1__Reaction *reaction = arena_alloc(arena, sizeof *reaction);
    cairn__v1__reaction__init(reaction);
    reaction->player = binary_of(&action->player);
    reaction->seq = action->seq;
    reaction->to = binary_of(&action->to);
    reaction->emoji = text_of(action->emoji.text);
    reaction->time_ms = action->time_ms;
    return reaction;
}

struct actions_bytes actions_request_write(struct arena *arena, const char *hunt,
                                           const struct request_actions *actions)
{
    Cairn__V1__HuntRequest request;
    cairn__v1__hunt_request__init(&request);
    request.hunt = text_of(hunt);
    request.claims = arena_alloc(arena, actions->count * sizeof(Cairn__V1__Claim *));
    request.reactions = arena_alloc(arena, actions->count * sizeof(Cairn__V1__Reaction *));
    for (uint32_t i = 0; i < actions->count; i++) {
        const struct action *action = &actions->list[i];
        if (action->kind == ACTION_CLAIM)
            request.claims[request.n_claims++] = claim_of(arena, action);
        else
            request.reactions[request.n_reactions++] = reaction_of(arena, action);
    }
    return pack(arena, &request.base);
}

/* Responses. */

static enum outcome outcome_of(Cairn__V1__Outcome outcome)
{
    const bool known = outcome > 0 && (int)outcome < OUTCOME_COUNT;
    return known ? (enum outcome)outcome : OUTCOME_NONE;
}

static enum why why_of(Cairn__V1__Why why)
{
    const bool known = why > 0 && (int)why < WHY_COUNT;
    return known ? (enum why)why : WHY_NONE;
}

static void read_remark(const Cairn__V1__Result *message, struct result *result)
{
    if (result->outcome != OUTCOME_STALE && result->outcome != OUTCOME_CONFLICT)
        return;
    result->remark = (struct remark){.known = true, .last_seq = (uint32_t)message->last_seq};
    const Cairn__V1__Stored *first = message->first;
    if (first == NULL)
        return;
    result->remark.first = (struct stored){
        .outcome = outcome_of(first->outcome),
        .treasure = TREASURE_NONE,
        .points = first->points,
        .final = first->final != 0,
    };
    result->treasure_id = first->treasure[0] != '\0' ? first->treasure : NULL;
}

static bool read_result(const Cairn__V1__Result *message, struct result *result)
{
    if (message->player.len != sizeof result->player.bytes || message->seq > SEQ_MAX ||
        message->last_seq > SEQ_MAX)
        return false;
    *result = (struct result){
        .seq = (uint32_t)message->seq,
        .outcome = outcome_of(message->outcome),
        .why = why_of(message->why),
        .how = (unsigned)message->how < HOW_COUNT ? (uint8_t)message->how : HOW_CLAIMED,
        .treasure = TREASURE_NONE,
        .final = message->final != 0,
        .replayed = message->replayed != 0,
        .voided = message->voided != 0,
        .points = message->points,
        .score = message->score,
        .epoch = message->epoch,
        .hlc = message->hlc,
        .range = message->range,
        .log_index = message->log_index,
        .definition_version = message->definition_version,
        .final_epoch = message->final_epoch,
        .treasure_id = message->treasure[0] != '\0' ? message->treasure : NULL,
    };
    memcpy(result->player.bytes, message->player.data, sizeof result->player.bytes);
    read_remark(message, result);
    return true;
}

enum status actions_reply_read(struct actions_results *ret_results, struct arena *arena,
                               struct actions_bytes body)
{
    ProtobufCAllocator allocator = allocator_of(arena);
    const Cairn__V1__HuntReply *reply =
        cairn__v1__hunt_reply__unpack(&allocator, body.bytes, body.data);
    if (reply == NULL)
        return STATUS_INVALID;
    struct result *results = arena_alloc(arena, reply->n_results * sizeof *results);
    for (size_t i = 0; i < reply->n_results; i++) {
        if (!read_result(reply->results[i], &results[i]))
            return STATUS_INVALID;
    }
    *ret_results = (struct actions_results){results, reply->n_results};
    return STATUS_OK;
}
