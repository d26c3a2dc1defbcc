#include "chaos/load/load_wire.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "chaos/load/load_spelling.h"
#include "cluster/base/bounds.h"
#include "cluster/base/check.h"
#include "node/base/json_scan.h"
#include "node/routes/codec/json_results.h"
#include "proto/answer_code.h"
#include "proto/frame_lz4.h"

/* Far more than the largest request or response needs. */
#define ARENA_KEEP_BYTES ((size_t)1 << 20)

enum status load_wire_init(struct load_wire *wire, enum load_format format)
{
    *wire = (struct load_wire){.format = format};
    arena_init(&wire->arena);
    if (format == LOAD_FORMAT_PROTOBUF_LZ4)
        wire->frame = malloc(LOAD_WIRE_BYTES_MAX);
    return format != LOAD_FORMAT_PROTOBUF_LZ4 || wire->frame != NULL ? STATUS_OK : STATUS_NO_MEMORY;
}

void load_wire_fini(struct load_wire *wire)
{
    load_wire_forget(wire);
    json_text_fini(&wire->text);
    arena_fini(&wire->arena);
    free(wire->frame);
    *wire = (struct load_wire){0};
}

/* Requests. */

static void write_place(struct json_text *text, enum plane plane, struct load_place place)
{
    const bool geo = plane == PLANE_GEO;
    json_text_key(text, geo ? "lat" : "x");
    if (geo)
        json_text_degrees(text, place.y);
    else
        json_text_signed(text, place.x);
    json_text_key(text, geo ? "lon" : "y");
    if (geo)
        json_text_degrees(text, place.x);
    else
        json_text_signed(text, place.y);
}

/* Returns the treasure that the claim aims at if it has a code or answers, otherwise NULL. */
static const struct treasure *coded(const struct load_players *players,
                                    const struct load_claim *claim)
{
    if (claim->treasure == LOAD_NO_TREASURE || claim->emoji != NULL)
        return NULL;
    const struct treasure *treasure = &players->hunt->definition->treasures[claim->treasure];
    return treasure_needs_code(treasure) ? treasure : NULL;
}

static void write_secret(struct json_text *text, const struct treasure *treasure,
                         const struct load_claim *claim)
{
    if (claim->answer == NULL) {
        json_text_add_string(text, "code", treasure->code.text);
        return;
    }
    char typed[ANSWER_BYTES_MAX + 1];
    const bool verbatim = claim->verbatim || treasure->choice_count > 0;
    load_spelling(typed, claim->answer, verbatim ? 0 : claim->seq);
    json_text_add_string(text, "treasure", treasure->id.text);
    json_text_add_string(text, "answer", typed);
}

/* The protobuf encoder writes actions, in which an answer has already become a code. */
static struct code secret_code(const struct treasure *treasure, const struct load_claim *claim)
{
    struct code code = treasure->code;
    if (claim->answer != NULL) {
        const enum status status =
            answer_code(&code, &treasure->id, claim->answer, strlen(claim->answer));
        CHECK(status == STATUS_OK);
    }
    return code;
}

static void write_claim(struct json_text *text, const struct load_players *players,
                        const struct load_claim *claim)
{
    CHECK(claim->player < players->count);
    json_text_add_player(text, "player", &players->list[claim->player].id);
    json_text_add_number(text, "seq", claim->seq);
    if (claim->emoji != NULL) {
        CHECK(claim->to < players->count);
        json_text_add_player(text, "to", &players->list[claim->to].id);
        json_text_add_string(text, "emoji", claim->emoji->text);
    } else if (claim->tip > 0 || claim->skip) {
        json_text_add_string(text, "treasure",
                             players->hunt->definition->treasures[claim->treasure].id.text);
        if (claim->skip)
            json_text_add_bool(text, "skip", true);
        else
            json_text_add_number(text, "tip", claim->tip);
    } else if (claim->ticket != NULL) {
        const struct treasure *treasure = &players->hunt->definition->treasures[claim->treasure];
        json_text_add_string(text, "treasure", treasure->id.text);
        json_text_add_string(text, "photo", claim->ticket);
        if (!treasure->placeless)
            write_place(text, players->hunt->definition->plane, claim->place);
    } else {
        const struct treasure *treasure = coded(players, claim);
        if (treasure != NULL)
            write_secret(text, treasure, claim);
        if (treasure == NULL || !treasure->placeless)
            write_place(text, players->hunt->definition->plane, claim->place);
    }
    json_text_add_signed(text, "time_ms", claim->time_ms);
}

static void write_json(struct json_text *text, const char *hunt,
                       const struct load_wire_claims *claims)
{
    text->used = 0;
    json_text_object(text);
    json_text_add_string(text, "hunt", hunt);
    json_text_key(text,
                  claims->count > 0 && claims->list[0]->emoji != NULL ? "reactions" : "claims");
    json_text_array(text);
    for (uint32_t i = 0; i < claims->count; i++) {
        json_text_object(text);
        write_claim(text, claims->players, claims->list[i]);
        json_text_object_end(text);
    }
    json_text_array_end(text);
    json_text_object_end(text);
}

static struct actions_bytes write_protobuf(struct load_wire *wire, const char *hunt,
                                           const struct load_wire_claims *claims)
{
    CHECK(claims->count <= ACTIONS_PER_REQUEST_MAX);
    struct request_actions actions = {.count = claims->count};
    actions.list = arena_alloc(&wire->arena, claims->count * sizeof actions.list[0]);
    for (uint32_t i = 0; i < claims->count; i++) {
        const struct load_claim *claim = claims->list[i];
        actions.list[i] = (struct action){.kind = ACTION_CLAIM,
                                          .seq = claim->seq,
                                          .player = claims->players->list[claim->player].id,
                                          .time_ms = claim->time_ms,
                                          .x = claim->place.x,
                                          .y = claim->place.y};
        const struct treasure *treasure = coded(claims->players, claim);
        if (treasure != NULL) {
            actions.list[i].code = secret_code(treasure, claim);
            actions.list[i].placeless = treasure->placeless;
        }
        if (claim->emoji == NULL)
            continue;
        actions.list[i].kind = ACTION_REACTION;
        actions.list[i].to = claims->players->list[claim->to].id;
        actions.list[i].emoji = *claim->emoji;
    }
    return actions_request_write(&wire->arena, hunt, &actions);
}

enum status load_wire_request(struct load_wire *wire, const char *hunt,
                              const struct load_wire_claims *claims, struct http_call *call)
{
    if (wire->format == LOAD_FORMAT_JSON) {
        write_json(&wire->text, hunt, claims);
        call->content_type = "application/json";
        call->body = wire->text.data;
        call->body_bytes = wire->text.used;
        return json_text_ok(&wire->text) ? STATUS_OK : STATUS_NO_MEMORY;
    }
    arena_reset(&wire->arena, ARENA_KEEP_BYTES);
    const struct actions_bytes body = write_protobuf(wire, hunt, claims);
    call->content_type = "application/x-protobuf";
    call->body = body.data;
    call->body_bytes = body.bytes;
    if (wire->format != LOAD_FORMAT_PROTOBUF_LZ4)
        return STATUS_OK;
    call->headers = "Content-Encoding: lz4\r\nAccept-Encoding: lz4\r\n";
    call->body = wire->frame;
    call->body_bytes = frame_lz4_encode(wire->frame, LOAD_WIRE_BYTES_MAX, body.data, body.bytes);
    return call->body_bytes > 0 ? STATUS_OK : STATUS_NO_MEMORY;
}

/* Responses. */

static bool take_body(struct load_wire *wire, const struct http_response *response,
                      struct actions_bytes *ret_body)
{
    *ret_body = (struct actions_bytes){response->body, response->body_bytes};
    if (wire->format != LOAD_FORMAT_PROTOBUF_LZ4)
        return true;
    /* Require the requested encoding, so that a server that ignores it is noticed. */
    ret_body->data = wire->frame;
    return strcasecmp(response->content_coding, "lz4") == 0 &&
           frame_lz4_decode(wire->frame, LOAD_WIRE_BYTES_MAX, response->body, response->body_bytes,
                            &ret_body->bytes) == STATUS_OK;
}

static enum outcome outcome_of(const char *word)
{
    for (int i = OUTCOME_NONE + 1; i < OUTCOME_COUNT; i++) {
        if (strcmp(word, outcome_name((enum outcome)i)) == 0)
            return (enum outcome)i;
    }
    return OUTCOME_NONE;
}

/* Returns the object's member of that key and kind, or NULL. */
static const struct json_value *member_of(const struct json_value *object, const char *key,
                                          enum json_kind kind)
{
    if (object == NULL || object->kind != JSON_KIND_OBJECT)
        return NULL;
    for (const struct json_value *at = object + 1; at < object->end; at = json_scan_next(at)) {
        if (at->key[0] == key[0] && strcmp(at->key, key) == 0)
            return at->kind == kind ? at : NULL;
    }
    return NULL;
}

static bool scan_result(struct result *ret_result, const struct json_value *object)
{
    const struct json_value *player = member_of(object, "player", JSON_KIND_STRING);
    const struct json_value *seq = member_of(object, "seq", JSON_KIND_STRING);
    const struct json_value *outcome = member_of(object, "outcome", JSON_KIND_STRING);
    const struct json_value *treasure = member_of(object, "treasure", JSON_KIND_STRING);
    if (player == NULL || seq == NULL || outcome == NULL)
        return false;
    /* At most nine digits, which cannot overflow, without a leading zero. */
    if (seq->size == 0 || seq->size > 9 || seq->text[0] == '0' ||
        strspn(seq->text, "0123456789") != seq->size)
        return false;
    *ret_result = (struct result){.seq = (uint32_t)strtoul(seq->text, NULL, 10),
                                  .outcome = outcome_of(outcome->text),
                                  .treasure_id = treasure != NULL ? treasure->text : NULL};
    return player_id_parse(&ret_result->player, player->text, player->size) == STATUS_OK;
}

/* The fast path for ordinary responses. With jansson alone, the generator needs about as much CPU
 * time per claim as the node that it should saturate. */
static bool scan_results(struct load_wire *wire, const struct http_response *response)
{
    const struct json_value *array =
        member_of(json_scan(response->body, response->body_bytes), "results", JSON_KIND_ARRAY);
    if (array == NULL || array->size == 0)
        return false;
    struct result *list = arena_alloc(&wire->arena, array->size * sizeof *list);
    const struct json_value *object = array + 1;
    for (uint32_t i = 0; i < array->size; i++, object = json_scan_next(object)) {
        if (!scan_result(&list[i], object))
            return false;
    }
    wire->results = (struct actions_results){list, array->size};
    return true;
}

size_t load_wire_answer(struct load_wire *wire, const struct http_response *response)
{
    struct actions_bytes body;
    load_wire_forget(wire);
    if (wire->format == LOAD_FORMAT_JSON) {
        if (!wire->keeps_json && scan_results(wire, response))
            return wire->results.count;
        wire->root = json_loadb(response->body, response->body_bytes, 0, NULL);
        return json_array_size(json_object_get(wire->root, "results"));
    }
    if (strcasecmp(response->content_type, "application/x-protobuf") != 0 ||
        !take_body(wire, response, &body) ||
        actions_reply_read(&wire->results, &wire->arena, body) != STATUS_OK)
        return 0;
    return wire->results.count;
}

void load_wire_forget(struct load_wire *wire)
{
    json_decref(wire->root);
    wire->root = NULL;
    wire->results = (struct actions_results){0};
    arena_reset(&wire->arena, ARENA_KEEP_BYTES);
}

struct load_wire_result load_wire_result(const struct load_wire *wire, size_t at)
{
    if (wire->root != NULL)
        return (struct load_wire_result){
            .json = json_array_get(json_object_get(wire->root, "results"), at)};
    CHECK(at < wire->results.count);
    return (struct load_wire_result){.decoded = &wire->results.list[at]};
}

/* Returns true if the result belongs to this claim. This detects a server that mixes up results. */
static bool is_of(const json_t *result, const struct load_players *players,
                  const struct load_claim *claim)
{
    char seq[16];
    struct player_id id;
    const json_t *player = json_object_get(result, "player");
    const char *digits = json_string_value(json_object_get(result, "seq"));
    (void)snprintf(seq, sizeof seq, "%u", claim->seq);
    return digits != NULL && strcmp(digits, seq) == 0 && json_is_string(player) &&
           player_id_parse(&id, json_string_value(player), json_string_length(player)) ==
               STATUS_OK &&
           player_id_equal(&id, &players->list[claim->player].id);
}

static enum status read_json(enum outcome *ret_outcome, const char **ret_treasure,
                             const json_t *result)
{
    const char *word = json_string_value(json_object_get(result, "outcome"));
    if (word == NULL)
        return STATUS_INVALID;
    *ret_outcome = outcome_of(word);
    *ret_treasure = json_string_value(json_object_get(result, "treasure"));
    return STATUS_OK;
}

enum status load_wire_read(enum outcome *ret_outcome, int32_t *ret_treasure,
                           const struct load_wire_result *result,
                           const struct load_players *players, const struct load_claim *claim)
{
    const char *treasure = NULL;
    if (result->decoded != NULL) {
        if (result->decoded->seq != claim->seq ||
            !player_id_equal(&result->decoded->player, &players->list[claim->player].id))
            return STATUS_INVALID;
        *ret_outcome = result->decoded->outcome;
        treasure = result->decoded->treasure_id;
    } else if (!is_of(result->json, players, claim) ||
               read_json(ret_outcome, &treasure, result->json) != STATUS_OK) {
        return STATUS_INVALID;
    }
    *ret_treasure = treasure != NULL ? load_hunt_find(players->hunt, treasure, claim->treasure)
                                     : LOAD_NO_TREASURE;
    return STATUS_OK;
}

void load_wire_record(FILE *file, struct json_text *text, const struct load_players *players,
                      const struct load_claim *claim, const struct load_wire_record *record)
{
    text->used = 0;
    json_text_object(text);
    write_claim(text, players, claim);
    json_text_add_string(text, "node", record->node);
    if (record->failed_at != 0) {
        json_text_add_array(text, "failed_at");
        for (uint32_t i = 0; i < LOAD_TARGETS_MAX; i++) {
            if ((record->failed_at >> i & 1) != 0)
                json_text_string(text, record->targets[i].authority);
        }
        json_text_array_end(text);
    }
    json_text_add_number(text, "invoked_us", record->invoked_us);
    if (record->result != NULL) {
        json_text_add_number(text, "returned_us", record->returned_us);
        json_text_key(text, "result");
    }
    const struct load_wire_result *result = record->result;
    if (result != NULL && result->decoded != NULL)
        json_result_write(text, result->decoded);
    CHECK(text->failed || text->used > 0);
    (void)fwrite(text->data, 1, text->used, file);
    if (result != NULL && result->decoded == NULL &&
        json_dumpf(result->json, file, JSON_COMPACT) != 0)
        (void)fputs("null", file);
    (void)fputs("}\n", file);
}
