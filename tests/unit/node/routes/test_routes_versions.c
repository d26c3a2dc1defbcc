/* tests/unit/node/routes/test_routes_versions.c -- Repeated and concurrent uploads of a hunt. */
#include "tests/lib/test.h"
#include "tests/unit/node/routes/routes_stage.h"
#include "tests/unit/node/routes/routes_talk.h"

#define PATH "/v1/hunts/quay"
#define HUNT(points)                                                                               \
    "hunt: quay\n"                                                                                 \
    "plane: flat\n"                                                                                \
    "treasures:\n"                                                                                 \
    "  - { id: gate, at: { x: 0, y: 0 }, radius: 50, points: " #points " }\n"

static void put_if(struct stage *stage, const char *header, const char *tags, const char *text)
{
    char headers[256];
    (void)snprintf(headers, sizeof headers, "%s: %s\r\n", header, tags);
    const struct client_request request = {.method = "PUT",
                                           .path = PATH,
                                           .type = "application/yaml",
                                           .headers = headers,
                                           .body = text};
    stage_call(stage, &request, &reply);
}

static json_int_t number_of(const char *key)
{
    json_t *root = parsed();
    const json_t *value = json_object_get(root, key);
    assert_true(json_is_integer(value));
    const json_int_t number = json_integer_value(value);
    json_decref(root);
    return number;
}

TEST_FIXTURE(open_stage, close_stage);

TEST(if_match_prevents_a_lost_update)
{
    struct stage *stage = *state;
    char tag[64];
    char weak[80];
    put_hunt(stage, PATH, HUNT(1));
    get(stage, PATH);
    copy_etag(tag);
    (void)snprintf(weak, sizeof weak, "W/%s", tag);
    put_if(stage, "If-Match", weak, HUNT(2)); /* If-Match needs a strong ETag */
    assert_problem(412, "version_changed", "");
    put_if(stage, "If-Match", tag, HUNT(2));
    assert_status(200);
    assert_int_equal(number_of("version"), 2);

    put_if(stage, "If-Match", tag, HUNT(3));
    assert_problem(412, "version_changed", "");
    get(stage, PATH);
    assert_int_equal(number_of("version"), 2);
}

static void put_treasures(struct stage *stage, unsigned count, const char *more)
{
    static char text[32768];
    char *end = stpcpy(text, "hunt: quay\nplane: flat\ntreasures:\n");
    for (unsigned i = 0; i < count; i++)
        end += sprintf(end, "- { id: t%u, at: { x: 0, y: 0 }, radius: 5, points: 1%s }\n", i, more);
    stage_call(stage,
               &(struct client_request){
                   .method = "PUT", .path = PATH, .type = "application/yaml", .body = text},
               &reply);
}

TEST(two_hundred_forbidden_changes_are_listed_and_all_are_counted)
{
    struct stage *stage = *state;
    put_treasures(stage, 250, "");
    assert_status(200);
    put_treasures(stage, 250, ", supply: 1");
    assert_status(422);
    json_t *root = parsed();
    assert_int_equal(json_array_size(json_object_get(root, "errors")), 200);
    assert_non_null(strstr(text_of(root, "detail"), "250"));
    json_decref(root);
}

TEST(if_match_accepts_the_etag_of_a_gzipped_response)
{
    struct stage *stage = *state;
    char tag[64];
    char gzipped[80];
    put_hunt(stage, PATH, HUNT(1));
    get(stage, PATH);
    copy_etag(tag);
    (void)snprintf(gzipped, sizeof gzipped, "\"other\", \"%.16s-gzip\"", tag + 1);
    put_if(stage, "If-Match", gzipped, HUNT(2));
    assert_status(200);
}

TEST(a_hunt_can_be_put_only_where_there_is_none)
{
    struct stage *stage = *state;
    put_if(stage, "If-Match", "*", HUNT(1));
    assert_problem(412, "version_changed", "");
    put_if(stage, "If-None-Match", "*", HUNT(1));
    assert_status(200);
    put_if(stage, "If-None-Match", "*", HUNT(2));
    assert_problem(412, "version_changed", "");
    put_if(stage, "If-Match", "*", HUNT(2));
    assert_status(200);
    assert_int_equal(number_of("version"), 2);
}

TEST(the_same_content_is_the_same_version)
{
    struct stage *stage = *state;
    put_hunt(stage, PATH, HUNT(1));
    assert_int_equal(number_of("version"), 1);
    json_t *first = parsed();
    put_hunt(stage, PATH, "# Another comment\n" HUNT(1));
    assert_int_equal(number_of("version"), 1);
    json_t *again = parsed();
    assert_string_equal(text_of(first, "active_from_epoch"), text_of(again, "active_from_epoch"));
    assert_int_equal(json_array_size(json_object_get(first, "added")), 1);
    assert_int_equal(json_array_size(json_object_get(again, "added")), 0);
    json_decref(first);
    json_decref(again);
    put_hunt(stage, PATH, HUNT(2));
    assert_int_equal(number_of("version"), 2);
    put_hunt(stage, PATH, HUNT(1));
    assert_int_equal(number_of("version"), 3);
}

TEST(the_answer_says_when_a_version_starts)
{
    struct stage *stage = *state;
    put_hunt(stage, PATH, HUNT(1));
    json_t *root = parsed();
    const uint64_t epoch = strtoull(text_of(root, "active_from_epoch"), NULL, 10);
    json_decref(root);
    const uint64_t from_ms = (uint64_t)number_of("active_from_ms");
    assert_int_equal(from_ms, epoch * STAGE_EPOCH_MS);
    const uint64_t now_us = stage->node.now.physical_us;
    assert_int_equal(number_of("active_in_s"), (from_ms * 1000 - now_us + 999999) / 1000000);
    assert_true(number_of("active_in_s") > 0);

    while (stage->node.now.physical_us < from_ms * 1000)
        stage_pass(&stage->node, STEP_US);
    put_hunt(stage, PATH, HUNT(1));
    assert_int_equal(number_of("active_in_s"), 0);
    post(stage, PATH "/claims",
         "{\"claims\":[{\"player\":\"4be0643f-1d98-573b-97cd-ca98a65347dd\",\"seq\":1,\"x\":0,"
         "\"y\":0,\"time_ms\":0}]}");
    assert_non_null(strstr(reply.body, "\"outcome\":\"found\""));
}

TEST(every_common_yaml_media_type_is_accepted)
{
    static const char *const types[] = {"application/yaml", "application/x-yaml",
                                        "text/yaml; charset=utf-8", "text/x-yaml", "text/vnd.yaml"};
    for (size_t i = 0; i < sizeof types / sizeof types[0]; i++) {
        const struct client_request request = {
            .method = "PUT", .path = PATH, .type = types[i], .body = HUNT(1)};
        stage_call(*state, &request, &reply);
        assert_status(200);
    }
}

TEST(info_adds_the_rules_to_the_entry_of_the_list)
{
    struct stage *stage = *state;
    assert_get_refused(stage, PATH "/info", 404, "unknown_hunt", "hunt");
    put_hunt(stage, PATH, "title: Quay\n" HUNT(1));
    json_t *list = get_json(stage, "/v1/hunts"), *info = get_json(stage, PATH "/info");
    assert_int_equal(json_object_del(info, "instance"), 0);
    assert_int_equal(json_object_del(info, "first_epoch"), 0);
    assert_true(json_is_false(json_object_get(info, "placed_codes")));
    assert_int_equal(json_object_del(info, "placed_codes"), 0);
    assert_int_equal(json_object_del(info, "codeless"), 0);
    assert_true(json_equal(info, json_array_get(json_object_get(list, "hunts"), 0)));
    json_decref(list);
    json_decref(info);

    put_hunt(stage, PATH,
             "reactions: [\"\u2693\"]\nrate: { claims: 3, per_ms: 500 }\nmax_speed: 9\n"
             "timing: player\nclaim_ttl_ms: 60000\njoin: { code: SECRET }\n" HUNT(1));
    get(stage, PATH "/info");
    assert_non_null(strstr(reply.body, "\"reactions\":[\"\u2693\"],"
                                       "\"rate\":{\"claims\":3,\"per_ms\":500},"
                                       "\"timing\":\"player\",\"max_speed\":9,"));
    assert_null(strstr(reply.body, "SECRET"));
}

static uint64_t instance_now(struct stage *stage)
{
    assert_status(200); /* of the change before */
    pass_epochs(stage, 3);
    json_t *info = get_json(stage, PATH "/info");
    const uint64_t instance = strtoull(text_of(info, "instance"), NULL, 16);
    json_decref(info);
    return instance;
}

static uint16_t number_now(const struct stage *stage)
{
    return system_state_find_hunt(cluster_system(node_cluster(&stage->node)), "quay")->number;
}

TEST(the_instance_outlasts_versions_and_pauses)
{
    struct stage *stage = *state;
    put_hunt(stage, PATH, HUNT(1));
    const uint64_t instance = instance_now(stage);
    for (unsigned i = 0; i <= HUNT_VERSIONS_KEPT; i++) {
        put_hunt(stage, PATH, i % 2 == 0 ? HUNT(2) : HUNT(3));
        assert_int_equal(instance_now(stage), instance);
    }
    stage_call(stage, &(struct client_request){.method = "PUT", .path = PATH "/pause", .body = ""},
               &reply);
    assert_int_equal(instance_now(stage), instance);
    call(stage, "DELETE", PATH "/pause?extend=true");
    assert_int_equal(instance_now(stage), instance);
}

TEST(a_hunt_that_reuses_id_and_number_is_another_instance)
{
    struct stage *stage = *state;
    put_hunt(stage, PATH, HUNT(1));
    const uint64_t first = instance_now(stage);
    const uint16_t number = number_now(stage);
    call(stage, "DELETE", PATH);
    for (unsigned i = 1; i < HUNTS_MAX; i++) {
        char path[32], text[200];
        (void)snprintf(path, sizeof path, "/v1/hunts/h%u", i);
        (void)snprintf(text, sizeof text, "hunt: h%u%s", i, strchr(HUNT(1), '\n'));
        put_hunt(stage, path, text);
        assert_status(200);
    }
    pass_epochs(stage, 2 * BOARDS_KEPT);
    put_hunt(stage, PATH, HUNT(1));
    assert_int_not_equal(instance_now(stage), first);
    assert_int_equal(number_now(stage), number);
}
