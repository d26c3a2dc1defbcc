/* tests/unit/node/routes/test_json_fast.c -- The fast path for JSON requests: what takes it, what
 * is left to jansson, its limits, and its use by several threads. */
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/bounds.h"
#include "cluster/base/check.h"
#include "node/base/allocations.h"
#include "node/base/json_scan.h"
#include "node/routes/codec/json_actions.h"
#include "tests/lib/test.h"

#define HUNT         3
#define UUID         "\"4be0643f-1d98-573b-97cd-ca98a65347dd\""
#define COMMON       "\"player\":" UUID ",\"seq\":7,\"time_ms\":1790000000000"
#define CLAIM(rest)  "{" COMMON "," rest "}"
#define CLAIMS(list) "{\"claims\":[" list "]}"
#define FLAT         CLAIM("\"x\":1200,\"y\":-340")
#define GEO          CLAIM("\"lat\":43.6942,\"lon\":-7.2712")
#define CODED        CLAIM("\"code\":\"ab-cd 12\"")
#define EMOJI(text)  "{\"reactions\":[{" COMMON ",\"to\":" UUID ",\"emoji\":\"" text "\"}]}"
#define AT_TIME(ms)  CLAIMS("{\"player\":" UUID ",\"seq\":1,\"x\":0,\"y\":0,\"time_ms\":" ms "}")
#define COUNT(array) (sizeof(array) / sizeof(array)[0])

enum path { PATH_FAST, PATH_SLOW, PATH_REJECTED };

/* The body is copied, so that a sanitizer sees any read past its end. PATH_REJECTED: valid on
 * neither plane, according to jansson. */
static enum path path_of(const char *text, bool names_hunt)
{
    struct json_request request;
    struct request_fault fault;
    const size_t bytes = strlen(text);
    void *body = malloc(bytes);
    assert_non_null(body);
    memcpy(body, text, bytes); /* NOLINT(bugprone-not-null-terminated-result) */
    enum path path = PATH_REJECTED;
    if (json_request_read(&request, body, bytes, names_hunt, &fault) == STATUS_OK) {
        struct request_actions actions = {0};
        if (request.root == NULL)
            path = PATH_FAST;
        else if (json_actions_read(&actions, &request, HUNT, PLANE_FLAT, &fault) == STATUS_OK ||
                 json_actions_read(&actions, &request, HUNT, PLANE_GEO, &fault) == STATUS_OK)
            path = PATH_SLOW;
        free(actions.list);
        json_request_fini(&request);
    }
    free(body);
    return path;
}

static void assert_paths(const char *const *texts, size_t count, enum path expected)
{
    for (size_t i = 0; i < count; i++) {
        if (path_of(texts[i], false) != expected)
            fail_msg("took another path: %s", texts[i]);
    }
}

/* Returns a body of `count` claims with a position and a code, `each` for one player, whose seqs
 * start at `seq`. The caller frees it. */
static char *batch(unsigned count, unsigned each, unsigned seq)
{
    char *text = malloc(200 * (size_t)count + 32);
    CHECK(text != NULL);
    int used = sprintf(text, "{\"claims\":[");
    for (unsigned i = 0; i < count; i++)
        used += sprintf(text + used,
                        "%s{\"player\":\"%08x-1d98-573b-97cd-ca98a65347dd\",\"seq\":%u,\"time_ms\":"
                        "1790000000000,\"lat\":43.6942123,\"lon\":-7.2712123,\"code\":\"ABCD12\"}",
                        i > 0 ? "," : "", i / each, seq + i);
    (void)sprintf(text + used, "]}");
    return text;
}

static enum path path_of_batch(unsigned count, unsigned each)
{
    char *text = batch(count, each, 1);
    const enum path path = path_of(text, false);
    free(text);
    return path;
}

#define THREADS  4
#define REQUESTS 50

struct opened {
    unsigned seq;
    char *bodies[REQUESTS];
    struct json_request requests[REQUESTS];
};

static void *open_requests(void *context)
{
    struct opened *opened = context;
    struct request_fault fault;
    for (unsigned i = 0; i < REQUESTS; i++) {
        char *body = opened->bodies[i] = batch(i + 1, 1, opened->seq + i);
        CHECK(json_request_read(&opened->requests[i], body, strlen(body), false, &fault) ==
              STATUS_OK);
    }
    return NULL;
}

static void finish_request(struct json_request *request, unsigned count, unsigned seq)
{
    struct request_actions actions;
    struct request_fault fault;
    assert_null(request->root);
    assert_int_equal(json_actions_read(&actions, request, HUNT, PLANE_GEO, &fault), STATUS_OK);
    assert_int_equal(actions.count, count);
    for (unsigned i = 0; i < count; i++) {
        assert_int_equal(actions.list[i].seq, seq + i);
        assert_int_equal(actions.list[i].hunt, HUNT);
        assert_string_equal(actions.list[i].code.text, "ABCD12");
    }
    free(actions.list);
    json_request_fini(request);
}

/* The first case, so that the threads race for simdjson's initialisation. */
TEST(open_requests_outlive_the_threads_that_read_them)
{
    static struct opened opened[THREADS];
    pthread_t threads[THREADS];
    for (unsigned t = 0; t < THREADS; t++) {
        opened[t].seq = 1000 * (t + 1);
        assert_int_equal(pthread_create(&threads[t], NULL, open_requests, &opened[t]), 0);
    }
    for (unsigned t = 0; t < THREADS; t++) {
        assert_int_equal(pthread_join(threads[t], NULL), 0);
        for (unsigned i = 0; i < REQUESTS; i++) {
            finish_request(&opened[t].requests[i], i + 1, opened[t].seq + i);
            free(opened[t].bodies[i]);
        }
    }
}

TEST(ordinary_requests_take_the_fast_path)
{
    static const char *const texts[] = {
        CLAIMS(FLAT),
        CLAIMS(GEO),
        CLAIMS(CODED),
        CLAIMS(CODED "," GEO "," GEO),
        CLAIMS(CLAIM("\"code\":\"ABCD12\",\"y\":1.0,\"x\":1.2e3")),
        CLAIMS(CLAIM("\"\\u0078\":-0,\"y\":-0.0")),
        CLAIMS("{\"y\":2,\"x\":1,\"time_ms\":-1,\"seq\":\"4294967295\",\"player\":" UUID "}"),
        AT_TIME("9223372036854775807"),
        AT_TIME("-9223372036854775808"),
        EMOJI("\xf0\x9f\x94\xa5"),
        EMOJI("\\ud83d\\udd25"),
        " {\r\n\t\"reactions\" : [ ] ,\n \"claims\" : [ " FLAT " ]\n}\n",
    };
    assert_paths(texts, COUNT(texts), PATH_FAST);
    assert_int_equal(path_of("{\"claims\":[" FLAT "],\"hunt\":\"harbour\"}", true), PATH_FAST);
}

TEST(json_that_only_simdjson_accepts_is_rejected)
{
    static const char *const texts[] = {
        AT_TIME("9223372036854775808"),
        EMOJI("a\\u0000"),
        CLAIMS(CLAIM("\"x\\u0000\":1,\"y\":2")),
        CLAIMS(CLAIM("\"x\":1,\"y\":2,\"x\":1")),
        CLAIMS(CLAIM("\"x\":1,\"y\":2,\"\\u0078\":1")),
        "{\"claims\":[],\"claims\":[" FLAT "]}",
    };
    assert_paths(texts, COUNT(texts), PATH_REJECTED);
}

TEST(a_byte_order_mark_is_skipped)
{
    assert_int_equal(path_of("\xef\xbb\xbf" CLAIMS(FLAT), false), PATH_SLOW);
}

TEST(invalid_requests_are_left_to_jansson)
{
    static const char *const texts[] = {
        CLAIMS(FLAT) "x",
        CLAIMS(FLAT) "{}",
        CLAIMS(""),
        CLAIMS("[" FLAT "]"),
        CLAIMS(FLAT "," GEO),
        CLAIMS(CLAIM("\"x\":1")),
        CLAIMS(CLAIM("\"x\":[1],\"y\":2")),
        CLAIMS(CLAIM("\"x\":1,\"y\":2,\"code\":{}")),
        CLAIMS(CLAIM("\"x\":1,\"y\":2,\"z\":3")),
        CLAIMS(CLAIM("\"lat\":90.0000001,\"lon\":0")),
        AT_TIME("-9223372036854775809"),
        AT_TIME("1e19"),
        AT_TIME("1e400"),
        EMOJI("\\ud83d"),
        EMOJI("\\udd25"),
        EMOJI("\\ud83d\\u0041"),
        EMOJI("\\ud83d\\ue000"),
        EMOJI("\xed\xa0\x80"),
        "{\"claims\":" FLAT "}",
        "{\"hunt\":\"harbour\",\"claims\":[" FLAT "]}",
    };
    assert_paths(texts, COUNT(texts), PATH_REJECTED);
    assert_int_equal(path_of(CLAIMS(FLAT), true), PATH_REJECTED);
}

TEST(the_other_plane_is_reported_at_the_first_position)
{
    static const char text[] = CLAIMS(CODED "," GEO "," GEO);
    struct json_request request;
    struct request_actions actions;
    struct request_fault fault;
    assert_int_equal(json_request_read(&request, text, strlen(text), false, &fault), STATUS_OK);
    assert_null(request.root);
    assert_int_equal(json_actions_read(&actions, &request, HUNT, PLANE_FLAT, &fault),
                     STATUS_INVALID);
    assert_string_equal(fault.code, "wrong_plane");
    assert_string_equal(fault.field, "claims[1].lat");
    json_request_fini(&request);
}

TEST(batches_take_the_fast_path_up_to_their_limits)
{
    assert_int_equal(path_of_batch(ACTIONS_PER_REQUEST_MAX, ACTIONS_PER_PLAYER_MAX), PATH_FAST);
    assert_int_equal(path_of_batch(ACTIONS_PER_REQUEST_MAX + 1, 1), PATH_REJECTED);
    assert_int_equal(path_of_batch(100, ACTIONS_PER_PLAYER_MAX + 1), PATH_REJECTED);
    assert_int_equal(path_of_batch(JSON_SCAN_VALUES_MAX / 7 + 1, 1), PATH_REJECTED);
}

TEST(a_body_above_the_size_limit_is_read_by_jansson)
{
    char *text = malloc(JSON_SCAN_BYTES_MAX + 2);
    assert_non_null(text);
    (void)sprintf(text, "%*s", (int)JSON_SCAN_BYTES_MAX, CLAIMS(FLAT));
    assert_int_equal(path_of(text, false), PATH_FAST);
    (void)sprintf(text, "%*s", (int)JSON_SCAN_BYTES_MAX + 1, CLAIMS(FLAT));
    assert_int_equal(path_of(text, false), PATH_SLOW);
    free(text);
}

static bool scans_values(size_t count)
{
    char text[2 * JSON_SCAN_VALUES_MAX + 2];
    size_t used = 0;
    for (size_t i = 1; i < count; i++) {
        text[used++] = i == 1 ? '[' : ',';
        text[used++] = '0';
    }
    text[used++] = ']';
    return json_scan(text, used) != NULL;
}

TEST(the_scan_declines_too_many_values_or_levels)
{
    assert_true(scans_values(JSON_SCAN_VALUES_MAX));
    assert_false(scans_values(JSON_SCAN_VALUES_MAX + 1));
    assert_non_null(json_scan("[[[1]]]", 7));
    assert_null(json_scan("[[[[]]]]", 8));
    assert_null(json_scan("[[[{}]]]", 8));
    assert_null(json_scan(NULL, 0));
}

TEST(a_single_claim_is_parsed_without_allocating)
{
    static const char text[] = CLAIMS(FLAT);
    struct json_request request;
    struct request_fault fault;
    assert_int_equal(path_of(text, false), PATH_FAST); /* allocates the thread's buffers */
    const uint64_t before = allocations_count();
    assert_int_equal(json_request_read(&request, text, strlen(text), false, &fault), STATUS_OK);
    json_request_fini(&request);
    assert_int_equal(allocations_count(), before);
}
