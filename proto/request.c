#include "proto/request.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "cluster/base/bounds.h"
#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "proto/answer_code.h"
#include "proto/photo_ticket.h"
#include "proto/typed_code.h"

/* Truncates at the first invalid UTF-8: client input may be binary, or cut within a character. */
static void end_before_no_text(char *text)
{
    text[utf8_prefix(text, strlen(text))] = '\0';
}

static void write_field(const struct request_reading *reading, const char *member)
{
    struct request_fault *fault = reading->fault;
    const char *dot = member[0] != '\0' ? "." : "";
    if (reading->list == NULL)
        (void)snprintf(fault->field, sizeof fault->field, "%.80s", member);
    else
        (void)snprintf(fault->field, sizeof fault->field, "%s[%zu]%s%.60s", reading->list,
                       reading->at, dot, member);
    end_before_no_text(fault->field);
}

bool request_refuse(const struct request_reading *reading, int status, const char *code,
                    const char *member, const char *detail, ...)
{
    struct request_fault *fault = reading->fault;
    fault->status = status;
    fault->code = code;
    write_field(reading, member);
    va_list arguments;
    va_start(arguments, detail);
    (void)vsnprintf(fault->detail, sizeof fault->detail, detail, arguments);
    va_end(arguments);
    end_before_no_text(fault->detail);
    return false;
}

bool request_refuse_type(const struct request_reading *reading, const char *member,
                         const char *expected)
{
    return request_refuse(reading, 400, "wrong_type", member, "%s is expected", expected);
}

bool request_refuse_range(const struct request_reading *reading, const char *member,
                          const char *range)
{
    return request_refuse(reading, 422, "out_of_range", member, "must be %s", range);
}

bool request_refuse_missing(const struct request_reading *reading, const char *member)
{
    return request_refuse(reading, 400, "missing_field", member, "%s is missing", member);
}

bool request_refuse_degrees(const struct request_reading *reading, const char *member,
                            int32_t limit)
{
    return request_refuse(reading, 422, "out_of_range", member, "must be -%d to %d degrees",
                          limit / 10000000, limit / 10000000);
}

static bool check_name(const struct request_reading *reading, const char *member, const char *text,
                       size_t bytes, struct name *ret_name)
{
    if (name_set(ret_name, text, bytes) != STATUS_OK)
        return request_refuse_range(reading, member, "1 to 63 of a-z 0-9 -");
    return true;
}

bool request_check_hunt(const struct request_reading *reading, const char *text, size_t bytes,
                        struct name *ret_hunt)
{
    return check_name(reading, "hunt", text, bytes, ret_hunt);
}

bool request_check_seq(const struct request_reading *reading, uint64_t seq, uint32_t *ret_seq)
{
    if (seq < SEQ_MIN || seq > SEQ_MAX)
        return request_refuse_range(reading, "seq", "1 to 4294967295");
    *ret_seq = (uint32_t)seq;
    return true;
}

bool request_check_coordinate(const struct request_reading *reading, const char *member,
                              int64_t value, int32_t *ret_value)
{
    if (value < -(int64_t)COORDINATE_MAX || value > COORDINATE_MAX)
        return request_refuse_range(reading, member, "-2147483647 to 2147483647");
    *ret_value = (int32_t)value;
    return true;
}

bool request_check_code(const struct request_reading *reading, const char *text, size_t bytes,
                        struct code *ret_code)
{
    struct code_fault fault;
    if (typed_code_read(ret_code, text, bytes, &fault) != STATUS_OK)
        return request_refuse(reading, 422, "out_of_range", "code", "%s", fault.text);
    return true;
}

static bool check_answer(const struct request_reading *reading, const struct name *treasure,
                         const char *text, struct action *claim)
{
    const enum status status = answer_code(&claim->code, treasure, text, strlen(text));
    if (status == STATUS_TRUNCATED)
        return request_refuse(reading, 422, "out_of_range", "answer",
                              "must have more than spaces and punctuation");
    if (status != STATUS_OK)
        return request_refuse(reading, 422, "out_of_range", "answer",
                              "must be at most %d bytes of UTF-8", ANSWER_BYTES_MAX);
    claim->request = REQUEST_ANSWER;
    answer_text_set(&claim->answer, text, strlen(text));
    return true;
}

static bool check_help(const struct request_reading *reading, const struct request_named *named,
                       struct action *claim)
{
    if (named->position != NULL)
        return request_refuse(reading, 400, "malformed", named->position,
                              "a tip or a skip has no position");
    if (named->has_tip && (named->tip < 1 || named->tip > TIPS_MAX))
        return request_refuse(reading, 422, "out_of_range", "tip", "must be 1 to %d", TIPS_MAX);
    claim->request = named->skip ? REQUEST_SKIP : REQUEST_TIP;
    claim->tip = (uint8_t)named->tip;
    return true;
}

static bool check_photo(const struct request_reading *reading, const char *ticket,
                        struct action *claim)
{
    if (!reading->any_ticket && !photo_ticket_read(claim, ticket))
        return request_refuse(reading, 422, "invalid_ticket", "photo",
                              "must be the ticket that the photo's upload returned");
    claim->request = REQUEST_PHOTO;
    return true;
}

static bool check_request(const struct request_reading *reading, const struct request_named *named,
                          const struct name *treasure, struct action *claim)
{
    if (named->answer != NULL)
        return check_answer(reading, treasure, named->answer, claim);
    return named->photo != NULL ? check_photo(reading, named->photo, claim)
                                : check_help(reading, named, claim);
}

bool request_check_named(const struct request_reading *reading, const struct request_named *named,
                         struct action *claim)
{
    const int requests =
        (named->answer != NULL) + (named->photo != NULL) + named->has_tip + named->skip;
    const char *other = named->skip ? "skip" : named->has_tip ? "tip" : "answer";
    const char *member = named->photo != NULL ? "photo" : other;
    struct name treasure;
    if (requests == 0)
        return named->treasure == NULL ||
               request_refuse(
                   reading, 400, "missing_field", "answer",
                   "answer is missing; `treasure` needs an answer, a photo, a tip or a skip");
    if (requests > 1 || code_given(&claim->code))
        return request_refuse(reading, 400, "malformed", member,
                              "a claim has at most one of code, answer, photo, tip and skip");
    if (named->treasure == NULL)
        return request_refuse(reading, 400, "missing_field", "treasure",
                              "treasure is missing; `%s` needs the id of its treasure", member);
    if (!check_name(reading, "treasure", named->treasure, strlen(named->treasure), &treasure) ||
        !check_request(reading, named, &treasure, claim))
        return false;
    claim->treasure = action_name_hash(&treasure);
    return true;
}

bool request_check_emoji(const struct request_reading *reading, const char *text, size_t bytes,
                         struct emoji *ret_emoji)
{
    if (bytes == 0 || bytes > EMOJI_BYTES_MAX)
        return request_refuse_range(reading, "emoji", "1 to 32 bytes of UTF-8");
    *ret_emoji = (struct emoji){.length = (uint8_t)bytes};
    memcpy(ret_emoji->text, text, bytes);
    return true;
}

bool request_check_count(const struct request_reading *reading, size_t count, const char *member)
{
    if (count > ACTIONS_PER_REQUEST_MAX)
        return request_refuse(reading, 422, "too_many_actions", member,
                              "a request takes at most %d actions", ACTIONS_PER_REQUEST_MAX);
    return true;
}

bool request_check_any(const struct request_reading *reading, size_t count)
{
    if (count == 0)
        return request_refuse(reading, 422, "no_actions", "", "the request has no actions");
    return true;
}

/* A power of two, so that the table is at most half full. */
#define COUNTS_SIZE 2048
static_assert(COUNTS_SIZE >= 2 * ACTIONS_PER_REQUEST_MAX, "the table is at most half full");

/* Counts actions per player in an open-addressed table. *ret_at is the first one over the limit. */
static bool players_within_limit(const struct request_actions *actions, uint32_t *ret_at)
{
    uint16_t first[COUNTS_SIZE] = {0}; /* index in the list + 1; 0: free */
    uint8_t counts[COUNTS_SIZE] = {0};
    for (uint32_t i = 0; i < actions->count; i++) {
        const struct player_id *player = &actions->list[i].player;
        size_t at = hash_player(player) % COUNTS_SIZE;
        while (first[at] != 0 && !player_id_equal(&actions->list[first[at] - 1].player, player))
            at = (at + 1) % COUNTS_SIZE;
        if (first[at] == 0)
            first[at] = (uint16_t)(i + 1);
        if (counts[at] == ACTIONS_PER_PLAYER_MAX) {
            *ret_at = i;
            return false;
        }
        counts[at]++;
    }
    return true;
}

bool request_check_players(const struct request_reading *reading,
                           const struct request_actions *actions, size_t claims)
{
    uint32_t at = 0;
    CHECK(actions->count <= ACTIONS_PER_REQUEST_MAX);
    if (actions->count <= ACTIONS_PER_PLAYER_MAX || players_within_limit(actions, &at))
        return true;
    struct request_reading there = *reading;
    there.list = at < claims ? "claims" : "reactions";
    there.at = at < claims ? at : at - claims;
    return request_refuse(&there, 422, "too_many_actions", "player",
                          "a request takes at most %d actions of one player",
                          ACTIONS_PER_PLAYER_MAX);
}
