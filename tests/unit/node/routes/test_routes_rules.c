/* tests/unit/node/routes/test_routes_rules.c -- API guarantees: atomic rejection of requests,
 * retention, list limits, and the outcomes of uploading a hunt. */
#include "tests/unit/node/routes/routes_stage.h"
#include "tests/unit/node/routes/routes_talk.h"

#include "cluster/values/effects.h"
#include "tests/lib/test.h"

#define HUNT                                                                                       \
    "hunt: quay\n"                                                                                 \
    "plane: flat\n"                                                                                \
    "treasures:\n"                                                                                 \
    "  - { id: gate, at: { x: 0, y: 0 }, radius: 50, points: 10 }\n"                               \
    "  - { id: chest, at: { x: 1000, y: 0 }, radius: 50, points: 100, supply: 100 }\n"

#define CLAIMS "/v1/hunts/quay/claims"
#define BOARD  "/v1/hunts/quay/leaderboard"
#define AWARDS "/v1/hunts/quay/awards"

static void play(struct stage *stage)
{
    put_hunt(stage, "/v1/hunts/quay", HUNT);
    assert_status(200);
    pass_epochs(stage, 3);
}

/* Players 1 to `count` claim the treasure at x. */
static void all_claim(struct stage *stage, unsigned count, unsigned seq, int x)
{
    static char text[1 << 16];
    (void)snprintf(text, sizeof text, "{\"claims\":[");
    for (unsigned i = 1; i <= count; i++)
        (void)snprintf(text + strlen(text), sizeof text - strlen(text),
                       "%s{\"player\":\"%08x-0000-4000-8000-000000000000\",\"seq\":%u,\"x\":%d,"
                       "\"y\":0,\"time_ms\":0}",
                       i > 1 ? "," : "", i, seq, x);
    (void)snprintf(text + strlen(text), sizeof text - strlen(text), "]}");
    post(stage, CLAIMS, text);
    assert_status(200);
}

static size_t length_of(const json_t *root, const char *key)
{
    const json_t *list = json_object_get(root, key);
    assert_true(json_is_array(list));
    return json_array_size(list);
}

/* --- Actions ---------------------------------------------------------------------------------- */

TEST_FIXTURE(open_stage, close_stage);

TEST(a_malformed_member_refuses_all_of_the_request)
{
    struct stage *stage = *state;
    play(stage);
    post(stage, CLAIMS,
         "{\"claims\":[{\"player\":\"" PLAYER "\",\"seq\":1,\"x\":0,\"y\":0,\"time_ms\":0},"
         "{\"player\":\"" OTHER "\",\"seq\":1,\"x\":0,\"y\":0}]}");
    assert_problem(400, "missing_field", "claims[1].time_ms");
    get(stage, "/v1/hunts/quay/players/" PLAYER);
    assert_non_null(strstr(reply.body, "\"score\":\"0\""));
    assert_non_null(strstr(reply.body, "\"last_seq\":\"0\""));
}

TEST(the_hunt_is_named_in_either_the_path_or_the_body)
{
    struct stage *stage = *state;
    play(stage);
    post(stage, CLAIMS,
         "{\"hunt\":\"quay\",\"claims\":[{\"player\":\"" PLAYER
         "\",\"seq\":1,\"x\":0,\"y\":0,\"time_ms\":0}]}");
    assert_problem(400, "unknown_field", "hunt");
    post(stage, "/hunt",
         "{\"claims\":[{\"player\":\"" PLAYER "\",\"seq\":1,\"x\":0,\"y\":0,\"time_ms\":0}]}");
    assert_problem(400, "missing_field", "hunt");
}

TEST(the_receipt_of_an_accepted_claim_is_kept)
{
    struct stage *stage = *state;
    play(stage);
    all_claim(stage, 1, 1, 0);
    for (unsigned seq = 2; seq <= 40; seq++)
        all_claim(stage, 1, seq, 5000);
    get(stage, "/v1/hunts/quay/players/00000001-0000-4000-8000-000000000000/actions/1");
    assert_non_null(strstr(reply.body, "\"outcome\":\"found\",\"treasure\":\"gate\""));
    assert_non_null(strstr(reply.body, "\"log_index\":\""));
    assert_get_refused(stage,
                       "/v1/hunts/quay/players/00000001-0000-4000-8000-000000000000/actions/24",
                       410, "receipt_gone", "seq");
    get(stage, "/v1/hunts/quay/players/00000001-0000-4000-8000-000000000000/actions/25");
    assert_non_null(strstr(reply.body, "\"outcome\":\"nothing\""));
}

TEST(reading_a_page_creates_no_player)
{
    struct stage *stage = *state;
    play(stage);
    all_claim(stage, 1, 1, 0);
    get(stage, "/v1/hunts/quay/players/" OTHER);
    get(stage, "/v1/hunts/quay/players/" OTHER "?consistent=true");
    get(stage, "/v1/hunts/quay/players/" OTHER "?consistent=false");
    pass_epochs(stage, 2);
    get(stage, BOARD "/around/" OTHER);
    json_t *root = get_json(stage, BOARD);
    assert_int_equal(json_integer_value(json_object_get(root, "players")), 1);
    json_decref(root);
}

/* --- Lists ------------------------------------------------------------------------------------ */

TEST(the_default_limit_is_fifty)
{
    struct stage *stage = *state;
    play(stage);
    all_claim(stage, 60, 1, 1000);
    pass_epochs(stage, 4);
    json_t *root = get_json(stage, BOARD);
    assert_int_equal(length_of(root, "entries"), 50);
    assert_non_null(json_object_get(root, "next_cursor"));
    json_decref(root);
    root = get_json(stage, BOARD "?limit=1000");
    assert_int_equal(length_of(root, "entries"), 60);
    assert_null(json_object_get(root, "next_cursor"));
    json_decref(root);
    root = get_json(stage, AWARDS);
    const json_t *chest = json_array_get(json_object_get(root, "awards"), 0);
    assert_int_equal(length_of(chest, "winners"), 50);
    assert_non_null(json_object_get(root, "next_cursor"));
    json_decref(root);
    root = get_json(stage, AWARDS "?limit=1000");
    chest = json_array_get(json_object_get(root, "awards"), 0);
    assert_int_equal(length_of(chest, "winners"), 60);
    json_decref(root);
    root = get_json(stage, BOARD "/around/00000005-0000-4000-8000-000000000000");
    assert_int_equal(length_of(root, "entries"), 10);
    json_decref(root);
}

TEST(the_limit_parameter_of_every_list_is_validated)
{
    static const char around[] = BOARD "/around/00000001-0000-4000-8000-000000000000";
    static const char *const lists[] = {BOARD, around, AWARDS};
    static const struct {
        const char *value;
        int status;
    } limits[] = {
        {"0", 422},   {"1", 200},  {"1000", 200}, {"1001", 422}, {"18446744073709551617", 422},
        {"", 400},    {"-1", 400}, {"1.0", 400},  {"%31", 200},  {"1%20", 400},
        {"0x10", 400}};
    struct stage *stage = *state;
    char path[160];
    play(stage);
    all_claim(stage, 3, 1, 0);
    pass_epochs(stage, 2);
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
        for (size_t j = 0; j < sizeof limits / sizeof limits[0]; j++) {
            (void)snprintf(path, sizeof path, "%s?limit=%s", lists[i], limits[j].value);
            call(stage, "GET", path);
            if (limits[j].status == 200)
                assert_status(200);
            else
                assert_problem(limits[j].status,
                               limits[j].status == 400 ? "malformed" : "out_of_range", "limit");
        }
    }
}

/* --- Epochs ----------------------------------------------------------------------------------- */

static int status_of(struct stage *stage, const char *before, uint64_t epoch)
{
    char path[128];
    (void)snprintf(path, sizeof path, "%s%llu", before, (unsigned long long)epoch);
    call(stage, "GET", path);
    return reply.status;
}

TEST(the_newest_sixteen_epochs_are_kept)
{
    struct stage *stage = *state;
    play(stage);
    for (unsigned seq = 1; seq <= 30; seq++) {
        all_claim(stage, 3, seq, 5000);
        pass_epochs(stage, 1);
    }
    /* Keep further epochs from closing during the requests. */
    stage->node.frozen = true;
    json_t *root = get_json(stage, "/v1/epochs/latest");
    const uint64_t newest = digits_of(root, "epoch");
    json_decref(root);
    for (unsigned age = 0; age < 16; age++) {
        assert_int_equal(status_of(stage, BOARD "?epoch=", newest - age), 200);
        assert_int_equal(status_of(stage, "/v1/epochs/", newest - age), 200);
    }
    assert_int_equal(status_of(stage, BOARD "?epoch=", newest - 16), 410);
    assert_problem(410, "epoch_gone", "epoch");
    assert_int_equal(status_of(stage, "/v1/epochs/", newest - 16), 410);
    assert_problem(410, "epoch_gone", "epoch");
}

/* If the node's clock were used and were ahead, a backup would wait for an epoch that no range has
 * begun. */
TEST(a_backup_ends_with_an_epoch_that_a_range_has_begun)
{
    struct stage *stage = *state;
    play(stage);
    stage->node.frozen = true;
    json_t *root = get_json(stage, "/v1/backup");
    const uint64_t begun = digits_of(root, "epoch");
    json_decref(root);
    stage_pass(&stage->node, UINT64_C(10000) * STAGE_EPOCH_MS);
    root = get_json(stage, "/v1/backup");
    assert_int_equal(begun, digits_of(root, "epoch"));
    json_decref(root);
}

TEST(a_cursor_expires_with_its_epoch)
{
    struct stage *stage = *state;
    char path[128];
    play(stage);
    all_claim(stage, 3, 1, 0);
    pass_epochs(stage, 2);
    json_t *root = get_json(stage, BOARD "?limit=1");
    (void)snprintf(path, sizeof path, BOARD "?cursor=%s", text_of(root, "next_cursor"));
    json_decref(root);
    get(stage, path);
    for (unsigned seq = 2; seq <= 30; seq++) {
        all_claim(stage, 3, seq, 5000);
        pass_epochs(stage, 1);
    }
    assert_get_refused(stage, path, 410, "epoch_gone", "epoch");
}

/* --- Hunts ------------------------------------------------------------------------------------ */

TEST(a_hunt_is_active_at_most_two_epochs_after_the_answer)
{
    struct stage *stage = *state;
    /* At other moments of the epoch. */
    for (unsigned i = 0; i < 12; i++) {
        char text[512];
        (void)snprintf(text, sizeof text, "title: Version %u\n" HUNT, i);
        put_hunt(stage, "/v1/hunts/quay", text);
        assert_status(200);
        const uint64_t present = stage->node.now.physical_us / 1000 / STAGE_EPOCH_MS;
        json_t *root = parsed();
        assert_true(digits_of(root, "active_from_epoch") <= present + 2);
        json_decref(root);
        for (unsigned pass = 0; pass < 37 + i; pass++)
            stage_pass(&stage->node, STEP_US);
    }
}

TEST(a_cluster_has_at_most_sixty_four_hunts)
{
    struct stage *stage = *state;
    char path[64];
    char text[256];
    for (unsigned i = 0; i <= 64; i++) {
        (void)snprintf(path, sizeof path, "/v1/hunts/h%u", i);
        (void)snprintf(text, sizeof text,
                       "hunt: h%u\nplane: flat\n"
                       "treasures: [{ id: a, at: { x: 0, y: 0 }, radius: 1, points: 1 }]\n",
                       i);
        put_hunt(stage, path, text);
        if (i < 64)
            assert_status(200);
    }
    assert_problem(422, "invalid_hunt", "");
    assert_non_null(strstr(reply.body, "\"field\":\"hunt\""));
    json_t *root = get_json(stage, "/v1/hunts");
    assert_int_equal(length_of(root, "hunts"), 64);
    json_decref(root);
}

static void put_and_become(struct stage *stage, enum status status)
{
    static const uint32_t missing[] = {1, 2};
    const struct effect defined = {
        .kind = EFFECT_DEFINED,
        .defined = {.status = status,
                    .missing = missing,
                    .missing_count = status == STATUS_NOT_FOUND ? 2 : 0}};
    stage->node.defined = &defined;
    put_hunt(stage, "/v1/hunts/quay", HUNT);
    stage->node.defined = NULL;
}

/* The simulator tests when the core returns these statuses. This tests their HTTP responses. */
TEST(upload_failures_map_to_problems)
{
    struct stage *stage = *state;
    put_and_become(stage, STATUS_NOT_FOUND);
    assert_problem(503, "ranges_unavailable", "");
    assert_non_null(strstr(reply.body, "\"missing_ranges\":[1,2]"));
    assert_non_null(strstr(reply.body, "\"retryable\":true"));
    assert_non_null(strstr(reply.head, "\r\nRetry-After: 1"));
    put_and_become(stage, STATUS_CONFLICT);
    assert_problem(409, "conflict", "");
    put_and_become(stage, STATUS_FULL);
    assert_problem(422, "full", "");
    put_and_become(stage, STATUS_INVALID);
    assert_problem(422, "invalid_hunt", "");
    put_and_become(stage, STATUS_TOO_LARGE);
    assert_problem(422, "too_large", "");
    put_and_become(stage, STATUS_UNKNOWN);
    assert_problem(504, "unknown", "");
    put_and_become(stage, STATUS_NOT_LEADER);
    assert_problem(503, "no_leader", "");
    assert_non_null(strstr(reply.head, "\r\nRetry-After: 1"));
}

TEST(a_version_that_a_range_lacks_succeeds_only_with_allow_missing)
{
    struct stage *stage = *state;
    static const uint32_t missing[] = {1};
    const struct effect defined = {
        .kind = EFFECT_DEFINED,
        .defined = {.status = STATUS_OK, .version = 1, .missing = missing, .missing_count = 1}};
    put_hunt(stage, "/v1/hunts/quay", HUNT "title: Earlier\n");
    stage->node.defined = &defined;
    put_hunt(stage, "/v1/hunts/quay", HUNT);
    assert_problem(504, "unknown", "");
    assert_non_null(strstr(reply.body, "\"version\":1"));
    assert_non_null(strstr(reply.body, "\"active_from_epoch\":\"0\""));
    assert_non_null(strstr(reply.body, "\"missing_ranges\":[1]"));
    put_hunt(stage, "/v1/hunts/quay?allow_missing=true", HUNT);
    assert_status(200);
    assert_non_null(strstr(reply.body, "\"version\":1"));
    assert_non_null(strstr(reply.body, "\"missing_ranges\":[1]"));
    stage->node.defined = NULL;
}

static void keep_reply(void *context, const struct effect *defined)
{
    *(struct effect *)context = *defined;
}

/* Has the core publish "quay". `ret_defined` later gets the reply that an upload waits for. */
static void define_quay(struct stage *stage, struct effect *ret_defined)
{
    struct treasure treasure = {.id = {"t"}, .radius = RADIUS_MIN};
    const struct definition hunt = {.hunt = {"quay"}, .treasure_count = 1, .treasures = &treasure};
    node_define(&stage->node, &(struct define_command){.definition = &hunt}, keep_reply,
                ret_defined);
}

TEST(an_upload_lists_its_changes_although_the_hunt_was_deleted_meanwhile)
{
    struct stage *stage = *state;
    struct effect defined = {0};
    play_harbour(stage, "hunt: harbour\nplane: flat\n"
                        "treasures: [{ id: gate, at: { x: 0, y: 0 }, radius: 1, points: 1 }]\n");
    define_quay(stage, &defined);
    pass_epochs(stage, 3);
    call(stage, "DELETE", "/v1/hunts/quay");
    assert_status(200);
    stage->node.defined = &defined;
    put_hunt(stage, "/v1/hunts/quay", HUNT);
    assert_status(200);
    assert_true(body_has("\"added\":[\"t\"],\"changed\":[],\"removed\":[]"));
    defined.defined.version = 7; /* as if it had been discarded */
    put_hunt(stage, "/v1/hunts/quay", HUNT);
    assert_problem(409, "conflict", "");
    stage->node.defined = NULL;
}

TEST(an_upload_that_expires_during_its_rollout_has_an_unknown_outcome)
{
    struct stage *stage = *state;
    static struct effect unused;
    stage->node.frozen = true; /* without ticks the rollout stays in progress */
    define_quay(stage, &unused);
    put_and_become(stage, STATUS_UNKNOWN);
    assert_problem(504, "unknown", "");
    assert_true(body_has("still being rolled out"));
}
