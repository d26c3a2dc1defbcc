/* tests/fuzz/fuzz_actions.h -- Invariants of parsed actions in any format: they respect the API's
 * limits, and round-trip through the log and through protobuf. */
#ifndef CAIRN_TESTS_FUZZ_FUZZ_ACTIONS_H
#define CAIRN_TESTS_FUZZ_FUZZ_ACTIONS_H

#include "cluster/hunt/definition.h"
#include "proto/actions.h"
#include "tests/fuzz/fuzz.h"

#define FUZZ_HUNT 7

static inline void check_same_action(const struct action *a, const struct action *b)
{
    CHECK(a->kind == b->kind);
    CHECK(a->hunt == b->hunt);
    CHECK(a->seq == b->seq);
    CHECK(a->time_ms == b->time_ms);
    CHECK(player_id_equal(&a->player, &b->player));
    CHECK(a->x == b->x);
    CHECK(a->y == b->y);
    CHECK(strcmp(a->code.text, b->code.text) == 0);
    CHECK(a->placeless == b->placeless);
    CHECK(a->request == b->request);
    CHECK(a->tip == b->tip);
    if (a->kind == ACTION_REACTION)
        CHECK(player_id_equal(&a->to, &b->to) && emoji_equal(&a->emoji, &b->emoji));
    else if (a->request == REQUEST_PHOTO)
        CHECK(a->treasure == b->treasure && memcmp(&a->photo, &b->photo, sizeof a->photo) == 0);
    else if (a->request != REQUEST_NONE)
        CHECK(a->treasure == b->treasure && answer_text_equal(&a->answer, &b->answer));
}

static inline void check_limits(const struct action *action, enum plane plane)
{
    CHECK(action->hunt == FUZZ_HUNT);
    CHECK(action->seq >= SEQ_MIN);
    if (action->kind == ACTION_REACTION) {
        CHECK(action->emoji.length >= 1);
        CHECK(action->emoji.length <= EMOJI_BYTES_MAX);
        CHECK(strlen(action->emoji.text) == action->emoji.length);
        CHECK(utf8_prefix(action->emoji.text, action->emoji.length) == action->emoji.length);
        return;
    }
    CHECK(action->kind == ACTION_CLAIM);
    if (action_asks_for_help(action))
        CHECK(action->placeless && !code_given(&action->code));
    else if (action->request == REQUEST_PHOTO)
        CHECK(!code_given(&action->code));
    else
        CHECK(code_given(&action->code) || (!action->placeless && action->request == REQUEST_NONE));
    const int32_t x_max = plane == PLANE_GEO ? LONGITUDE_MAX : COORDINATE_MAX;
    const int32_t y_max = plane == PLANE_GEO ? LATITUDE_MAX : COORDINATE_MAX;
    CHECK(action->x >= -x_max && action->x <= x_max);
    CHECK(action->y >= -y_max && action->y <= y_max);
}

static inline void check_log_form(const struct action *action)
{
    uint8_t bytes[ACTION_BYTES_MAX];
    uint8_t again[ACTION_BYTES_MAX];
    struct writer writer;
    struct reader reader;
    struct action decoded;
    writer_init(&writer, bytes, sizeof bytes);
    action_encode(action, &writer);
    CHECK(writer_ok(&writer));
    reader_init(&reader, bytes, writer.used);
    CHECK(action_decode(&decoded, &reader));
    CHECK(reader_done(&reader));
    check_same_action(action, &decoded);
    const size_t used = writer.used;
    writer_init(&writer, again, sizeof again);
    action_encode(&decoded, &writer);
    CHECK(writer.used == used);
    CHECK(memcmp(bytes, again, used) == 0);
}

/* Checks that the actions round-trip through protobuf, answers as their codes, and re-encode to the
 * same bytes. */
static inline void check_protobuf_form(const struct request_actions *actions, enum plane plane)
{
    struct arena arena;
    struct request_fault fault;
    struct actions_request request;
    struct request_actions again;
    arena_init(&arena);
    const struct actions_bytes bytes = actions_request_write(&arena, "h", actions);
    CHECK(actions_request_read(&request, &arena, bytes, true, &fault) == STATUS_OK);
    CHECK(strcmp(request.hunt.text, "h") == 0);
    CHECK(actions_read(&again, &request, FUZZ_HUNT, plane, &fault) == STATUS_OK);
    CHECK(again.count == actions->count);
    for (uint32_t i = 0; i < again.count; i++) {
        struct action unnamed = actions->list[i];
        unnamed.request = REQUEST_NONE;
        check_same_action(&unnamed, &again.list[i]);
    }
    const struct actions_bytes second = actions_request_write(&arena, "h", &again);
    CHECK(second.bytes == bytes.bytes);
    CHECK(memcmp(second.data, bytes.data, bytes.bytes) == 0);
    free(again.list);
    arena_fini(&arena);
}

static inline void check_actions(const struct request_actions *actions, enum plane plane)
{
    CHECK(actions->count >= 1);
    CHECK(actions->count <= ACTIONS_PER_REQUEST_MAX);
    bool writable = true;
    for (uint32_t i = 0; i < actions->count; i++) {
        uint32_t same = 0;
        check_limits(&actions->list[i], plane);
        check_log_form(&actions->list[i]);
        writable &= actions->list[i].request <= REQUEST_ANSWER;
        for (uint32_t k = 0; k <= i; k++)
            same += player_id_equal(&actions->list[i].player, &actions->list[k].player) ? 1 : 0;
        CHECK(same <= ACTIONS_PER_PLAYER_MAX);
    }
    if (writable)
        check_protobuf_form(actions, plane);
}

static inline void check_fault(const struct request_fault *fault)
{
    CHECK(fault->status == 400 || fault->status == 422);
    CHECK(fault->code != NULL && fault->code[0] != '\0');
    CHECK(memchr(fault->field, 0, sizeof fault->field) != NULL);
    CHECK(memchr(fault->detail, 0, sizeof fault->detail) != NULL);
    CHECK(fault->detail[0] != '\0');
    /* Both are copied into the response verbatim. */
    CHECK(utf8_prefix(fault->field, strlen(fault->field)) == strlen(fault->field));
    CHECK(utf8_prefix(fault->detail, strlen(fault->detail)) == strlen(fault->detail));
}

#endif
