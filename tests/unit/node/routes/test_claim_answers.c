/* tests/unit/node/routes/test_claim_answers.c -- Claims with `treasure` and an answer, a tip or a
 * skip, in both JSON parsers and in protobuf. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/bounds.h"
#include "node/routes/codec/json_actions.h"
#include "proto/actions.h"
#include "proto/cairn.pb-c.h"
#include "tests/lib/test.h"

#define ELEPHANT "L5ZYQDQE3PL5TV7D26VENA65"
#define HEAD     "{\"player\":\"4be0643f-1d98-573b-97cd-%012x\",\"seq\":1,\"time_ms\":5,"

/* The last claim of a request, or its fault. */
struct decoded_claim {
    enum status status;
    struct action action;
    struct request_fault fault;
};

static void keep_last(struct decoded_claim *decoded, struct request_actions *actions)
{
    if (decoded->status != STATUS_OK)
        return;
    decoded->action = actions->list[actions->count - 1];
    free(actions->list);
}

static struct decoded_claim decode_json(const char *body, bool fast)
{
    struct decoded_claim decoded = {0};
    struct json_request request;
    struct request_actions actions;
    assert_int_equal((fast ? json_request_read : json_request_read_slow)(
                         &request, body, strlen(body), false, &decoded.fault),
                     STATUS_OK);
    decoded.status = json_actions_read(&actions, &request, 1, PLANE_FLAT, &decoded.fault);
    assert_int_equal(request.root == NULL, fast && decoded.status == STATUS_OK);
    json_request_fini(&request);
    keep_last(&decoded, &actions);
    return decoded;
}

/* Decodes a plain claim and one with these members, with both parsers, which must agree. */
static struct decoded_claim from_json(const char *members)
{
    char body[1024];
    (void)snprintf(body, sizeof body, "{\"claims\":[" HEAD "\"x\":1,\"y\":2}," HEAD "%s}]}", 1U, 2U,
                   members);
    const struct decoded_claim fast = decode_json(body, true), slow = decode_json(body, false);
    assert_int_equal(fast.status, slow.status);
    assert_int_equal(fast.action.request, slow.action.request);
    assert_int_equal(fast.action.tip, slow.action.tip);
    assert_int_equal(fast.action.treasure, slow.action.treasure);
    assert_true(answer_text_equal(&fast.action.answer, &slow.action.answer));
    assert_string_equal(fast.action.code.text, slow.action.code.text);
    assert_int_equal(fast.action.placeless, slow.action.placeless);
    assert_string_equal(fast.fault.detail, slow.fault.detail);
    return fast;
}

static char *writable(const char *text)
{
    return (char *)(uintptr_t)text;
}

static Cairn__V1__Claim claim_with(const char *treasure, const char *answer)
{
    static uint8_t player[16] = {1};
    Cairn__V1__Claim claim;
    cairn__v1__claim__init(&claim);
    claim.player = (ProtobufCBinaryData){sizeof player, player};
    claim.seq = 1;
    claim.treasure = writable(treasure);
    claim.answer = writable(answer);
    return claim;
}

/* Decodes a plain claim and this one. */
static struct decoded_claim from_protobuf(Cairn__V1__Claim claim)
{
    uint8_t body[1024];
    Cairn__V1__Claim plain = claim_with("", "");
    Cairn__V1__HuntRequest message;
    cairn__v1__hunt_request__init(&message);
    message.n_claims = 2;
    message.claims = (Cairn__V1__Claim *[]){&plain, &claim};
    const struct actions_bytes bytes = {body, cairn__v1__hunt_request__pack(&message, body)};
    struct decoded_claim decoded = {0};
    struct actions_request request;
    struct request_actions actions;
    struct arena arena;
    arena_init(&arena);
    decoded.status = actions_request_read(&request, &arena, bytes, false, &decoded.fault);
    if (decoded.status == STATUS_OK)
        decoded.status = actions_read(&actions, &request, 1, PLANE_FLAT, &decoded.fault);
    keep_last(&decoded, &actions);
    arena_fini(&arena);
    return decoded;
}

static void assert_elephant(struct decoded_claim decoded, bool placeless)
{
    assert_int_equal(decoded.status, STATUS_OK);
    assert_string_equal(decoded.action.code.text, ELEPHANT);
    assert_int_equal(decoded.action.placeless, placeless);
    assert_int_equal(decoded.action.request, REQUEST_ANSWER);
    assert_int_equal(decoded.action.treasure, action_name_hash(&(struct name){"zoo"}));
}

static void assert_rejected(struct decoded_claim decoded, int status, const char *code,
                            const char *member)
{
    char field[64];
    (void)snprintf(field, sizeof field, "claims[1].%s", member);
    assert_int_equal(decoded.status, STATUS_INVALID);
    assert_int_equal(decoded.fault.status, status);
    assert_string_equal(decoded.fault.code, code);
    assert_string_equal(decoded.fault.field, field);
}

TEST(an_answer_becomes_the_same_code_in_every_encoding)
{
    assert_elephant(from_json("\"treasure\":\"zoo\",\"answer\":\"L’Éléphant !\""), true);
    assert_elephant(from_json("\"answer\":\"l'e\\u0301l\\u00e9phant\",\"treasure\":\"zoo\""), true);
    assert_elephant(from_protobuf(claim_with("zoo", "L’Éléphant !")), true);
}

TEST(an_answer_may_have_a_position)
{
    Cairn__V1__Claim claim = claim_with("zoo", "lelephant");
    claim.placed = true;
    assert_elephant(from_protobuf(claim), false);
    assert_elephant(from_json("\"treasure\":\"zoo\",\"answer\":\"lelephant\",\"x\":0,\"y\":0"),
                    false);
    assert_rejected(from_json("\"treasure\":\"zoo\",\"answer\":\"a\",\"x\":0"), 400,
                    "missing_field", "y");
}

TEST(a_code_is_not_an_answer)
{
    Cairn__V1__Claim claim = claim_with("", "");
    claim.code = writable(ELEPHANT);
    const struct decoded_claim both[] = {from_protobuf(claim),
                                         from_json("\"code\":\"" ELEPHANT "\"")};
    for (size_t i = 0; i < 2; i++) {
        assert_int_equal(both[i].status, STATUS_OK);
        assert_int_equal(both[i].action.request, REQUEST_NONE);
    }
}

TEST(an_integer_counts_as_its_digits_and_other_types_are_rejected)
{
    const struct decoded_claim number = from_json("\"treasure\":\"a\",\"answer\":1889");
    const struct decoded_claim text = from_json("\"treasure\":\"a\",\"answer\":\"١٨٨٩\"");
    assert_int_equal(number.status, STATUS_OK);
    assert_string_equal(number.action.code.text, text.action.code.text);
    assert_int_equal(from_json("\"treasure\":\"a\",\"answer\":-9223372036854775808").status,
                     STATUS_OK);
    assert_rejected(from_json("\"treasure\":\"a\",\"answer\":3.10"), 400, "wrong_type", "answer");
    assert_rejected(from_json("\"treasure\":\"a\",\"answer\":null"), 400, "missing_field",
                    "answer");
    assert_rejected(from_json("\"treasure\":\"a\",\"answer\":[]"), 400, "wrong_type", "answer");
    assert_rejected(from_json("\"treasure\":7,\"answer\":\"a\""), 400, "wrong_type", "treasure");
}

TEST(an_answer_or_a_treasure_without_the_other_is_a_missing_field)
{
    assert_rejected(from_json("\"answer\":\"a\""), 400, "missing_field", "treasure");
    assert_rejected(from_json("\"treasure\":\"a\",\"x\":0,\"y\":0"), 400, "missing_field",
                    "answer");
    assert_rejected(from_protobuf(claim_with("", "a")), 400, "missing_field", "treasure");
    assert_rejected(from_protobuf(claim_with("a", "")), 400, "missing_field", "answer");
}

TEST(an_answer_with_a_code_is_malformed)
{
    Cairn__V1__Claim claim = claim_with("a", "a");
    claim.code = writable("A");
    assert_rejected(from_protobuf(claim), 400, "malformed", "answer");
    assert_rejected(from_json("\"treasure\":\"a\",\"answer\":\"a\",\"code\":\"A\""), 400,
                    "malformed", "answer");
}

TEST(impossible_values_are_out_of_range)
{
    assert_rejected(from_json("\"treasure\":\"a\",\"answer\":\"\""), 422, "out_of_range", "answer");
    assert_rejected(from_json("\"treasure\":\"a\",\"answer\":\" ?! \""), 422, "out_of_range",
                    "answer");
    assert_rejected(from_protobuf(claim_with("a", "…")), 422, "out_of_range", "answer");
    assert_rejected(from_json("\"treasure\":\"Zoo\",\"answer\":\"a\""), 422, "out_of_range",
                    "treasure");
    assert_rejected(from_protobuf(claim_with("a\nb", "a")), 422, "out_of_range", "treasure");
}

TEST(an_answer_has_at_most_200_bytes)
{
    char text[ANSWER_BYTES_MAX + 2] = "", members[512];
    memset(text, 'a', ANSWER_BYTES_MAX + 1);
    assert_int_equal(from_protobuf(claim_with("a", text + 1)).status, STATUS_OK);
    assert_rejected(from_protobuf(claim_with("a", text)), 422, "out_of_range", "answer");
    (void)snprintf(members, sizeof members, "\"treasure\":\"a\",\"answer\":\"%s\"", text);
    assert_rejected(from_json(members), 422, "out_of_range", "answer");
}

TEST(the_protobuf_scanner_rejects_text_that_is_not_utf8)
{
    assert_rejected(from_protobuf(claim_with("a", "\xe9l\xe9phant")), 400, "malformed", "answer");
    assert_rejected(from_protobuf(claim_with("\xff", "a")), 400, "malformed", "treasure");
}

TEST(the_largest_request_of_answers_with_positions_takes_the_fast_path)
{
    static char body[ACTIONS_PER_REQUEST_MAX * 140];
    int used = snprintf(body, sizeof body, "{\"claims\":[");
    for (unsigned i = 0; i < ACTIONS_PER_REQUEST_MAX; i++)
        used += snprintf(body + used, sizeof body - (size_t)used,
                         HEAD "\"x\":1,\"y\":2,\"treasure\":\"zoo\",\"answer\":\"lelephant\"}%s", i,
                         i + 1 < ACTIONS_PER_REQUEST_MAX ? "," : "]}");
    const struct decoded_claim decoded = decode_json(body, true);
    assert_string_equal(decoded.action.code.text, ELEPHANT);
    assert_int_equal(decoded.action.request, REQUEST_ANSWER);
}

TEST(an_answer_keeps_its_text_trimmed_and_cut_between_characters)
{
    const struct decoded_claim number = from_json("\"treasure\":\"a\",\"answer\":-5");
    const struct decoded_claim spaced = from_protobuf(claim_with("a", " 5,0\t€ "));
    assert_string_equal(number.action.answer.text, "-5");
    assert_string_equal(spaced.action.answer.text, "5,0 €");
    assert_false(spaced.action.answer.cut);

    char text[ANSWER_TEXT_BYTES_MAX + sizeof "é"] = "";
    memset(text, 'a', ANSWER_TEXT_BYTES_MAX - 1);
    memcpy(text + ANSWER_TEXT_BYTES_MAX - 1, "é", sizeof "é");
    const struct decoded_claim cut = from_protobuf(claim_with("a", text));
    assert_true(cut.action.answer.cut);
    assert_int_equal(cut.action.answer.length, ANSWER_TEXT_BYTES_MAX - 1);
}

static Cairn__V1__Claim help_with(const char *treasure, uint32_t tip, bool skip)
{
    Cairn__V1__Claim claim = claim_with(treasure, "");
    claim.tip = tip;
    claim.skip = skip;
    return claim;
}

static void assert_help(struct decoded_claim decoded, enum claim_request request, uint8_t tip)
{
    assert_int_equal(decoded.status, STATUS_OK);
    assert_int_equal(decoded.action.request, request);
    assert_int_equal(decoded.action.tip, tip);
    assert_int_equal(decoded.action.treasure, action_name_hash(&(struct name){"zoo"}));
    assert_true(decoded.action.placeless);
    assert_false(code_given(&decoded.action.code));
}

TEST(a_tip_and_a_skip_are_the_same_in_every_encoding)
{
    assert_help(from_json("\"treasure\":\"zoo\",\"tip\":3"), REQUEST_TIP, 3);
    assert_help(from_protobuf(help_with("zoo", 3, false)), REQUEST_TIP, 3);
    assert_help(from_json("\"treasure\":\"zoo\",\"skip\":true"), REQUEST_SKIP, 0);
    assert_help(from_protobuf(help_with("zoo", 0, true)), REQUEST_SKIP, 0);
}

TEST(skip_false_counts_as_absent)
{
    assert_help(from_json("\"treasure\":\"zoo\",\"tip\":1.0,\"skip\":false"), REQUEST_TIP, 1);
    const struct decoded_claim plain = from_json("\"x\":3,\"y\":4,\"skip\":false");
    assert_int_equal(plain.status, STATUS_OK);
    assert_int_equal(plain.action.request, REQUEST_NONE);
    assert_int_equal(plain.action.x, 3);
    assert_rejected(from_json("\"treasure\":\"a\",\"skip\":false"), 400, "missing_field", "answer");
}

TEST(a_tip_or_a_skip_needs_its_treasure_and_nothing_else)
{
    assert_rejected(from_json("\"tip\":1"), 400, "missing_field", "treasure");
    assert_rejected(from_protobuf(help_with("", 0, true)), 400, "missing_field", "treasure");
    assert_rejected(from_protobuf(help_with("a", 1, true)), 400, "malformed", "skip");
    assert_rejected(from_json("\"treasure\":\"a\",\"tip\":1,\"answer\":\"a\""), 400, "malformed",
                    "tip");
    assert_rejected(from_json("\"treasure\":\"a\",\"skip\":true,\"code\":\"A\""), 400, "malformed",
                    "skip");
    assert_rejected(from_json("\"treasure\":\"a\",\"tip\":1,\"y\":1"), 400, "malformed", "y");
    Cairn__V1__Claim placed = help_with("a", 0, true);
    placed.placed = true;
    assert_rejected(from_protobuf(placed), 400, "malformed", "placed");
}

TEST(a_tip_is_an_integer_from_1_to_3_and_a_skip_is_a_boolean)
{
    assert_rejected(from_json("\"treasure\":\"a\",\"tip\":0"), 422, "out_of_range", "tip");
    assert_rejected(from_json("\"treasure\":\"a\",\"tip\":4"), 422, "out_of_range", "tip");
    assert_rejected(from_protobuf(help_with("a", 257, false)), 422, "out_of_range", "tip");
    assert_rejected(from_json("\"treasure\":\"a\",\"tip\":true"), 400, "wrong_type", "tip");
    assert_rejected(from_json("\"treasure\":\"a\",\"skip\":1"), 400, "wrong_type", "skip");
    assert_rejected(from_json("\"treasure\":\"a\",\"skip\":\"\""), 400, "wrong_type", "skip");
}
