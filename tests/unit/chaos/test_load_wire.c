/* tests/unit/chaos/test_load_wire.c -- Tests of the load generator's two parsers for JSON
 * responses. */
#include <stdlib.h>
#include <string.h>

#include "chaos/load/load_wire.h"
#include "node/base/json_scan.h"
#include "tests/lib/test.h"

#define PLAYER "'player':'4be0643f-1d98-573b-97cd-ca98a65347dd'"
#define FOUND  "{" PLAYER ",'seq':'12','outcome':'found','treasure':'gate','points':10}"

static int set_up(void **state)
{
    struct load_wire *wire = malloc(sizeof *wire);
    *state = wire;
    return wire != NULL && load_wire_init(wire, LOAD_FORMAT_JSON) == STATUS_OK ? 0 : -1;
}

static int tear_down(void **state)
{
    load_wire_fini(*state);
    free(*state);
    return 0;
}

TEST_FIXTURE(set_up, tear_down);

/* Parses a response of `count` copies of `result`, which is JSON with ' for ". */
static size_t parse(struct load_wire *wire, const char *result, size_t count)
{
    char *body = malloc(count * (strlen(result) + 1) + 32);
    assert_non_null(body);
    char *end = stpcpy(body, "{'results':[");
    for (size_t i = 0; i < count; i++)
        end = stpcpy(stpcpy(end, i > 0 ? "," : ""), result);
    end = stpcpy(end, "]}");
    for (char *at = body; at < end; at++) {
        if (*at == '\'')
            *at = '"';
    }
    const struct http_response response = {.body = body, .body_bytes = (size_t)(end - body)};
    const size_t parsed = load_wire_answer(wire, &response);
    free(body);
    return parsed;
}

TEST(ordinary_results_are_decoded_without_jansson)
{
    assert_int_equal(parse(*state, FOUND ",{'outcome':'nothing','seq':'7'," PLAYER "}", 2), 4);

    const struct result *found = load_wire_result(*state, 2).decoded;
    const struct result *nothing = load_wire_result(*state, 3).decoded;
    assert_non_null(found);
    assert_int_equal(found->seq, 12);
    assert_int_equal(found->outcome, OUTCOME_FOUND);
    assert_string_equal(found->treasure_id, "gate");
    assert_int_equal(nothing->seq, 7);
    assert_int_equal(nothing->outcome, OUTCOME_NOTHING);
    assert_null(nothing->treasure_id);
}

TEST(unusual_results_are_left_to_jansson)
{
    static const char *const results[] = {
        "{" PLAYER ",'seq':'4294967308','outcome':'found'}",
        "{" PLAYER ",'seq':'012','outcome':'found'}",
        "{" PLAYER ",'seq':'12x','outcome':'found'}",
        "{" PLAYER ",'seq':12,'outcome':'found'}",
        "{" PLAYER ",'seq':'12'}",
        "{'player':'x','seq':'12','outcome':'found'}",
        "{" PLAYER ",'seq':'12','outcome':'conflict','first':{'outcome':'found'}}",
        "7",
    };
    for (size_t i = 0; i < sizeof results / sizeof results[0]; i++) {
        assert_int_equal(parse(*state, results[i], 1), 1);
        assert_non_null(load_wire_result(*state, 0).json);
    }
    assert_int_equal(parse(*state, "{", 1), 0);
}

TEST(a_response_above_the_fast_parsers_limit_is_left_to_jansson)
{
    assert_int_equal(parse(*state, FOUND, JSON_SCAN_VALUES_MAX / 4), JSON_SCAN_VALUES_MAX / 4);
    assert_non_null(load_wire_result(*state, 0).json);
}

TEST(a_recorded_result_keeps_all_its_members)
{
    struct load_wire *wire = *state;
    wire->keeps_json = true;

    assert_int_equal(parse(wire, FOUND, 1), 1);

    assert_int_equal(json_object_size(load_wire_result(wire, 0).json), 5);
}
