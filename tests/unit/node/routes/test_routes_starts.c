/* tests/unit/node/routes/test_routes_starts.c -- `route.starts` keeps its ids, until their player
 * is erased. */
#include "tests/lib/test.h"
#include "tests/unit/node/routes/routes_stage.h"
#include "tests/unit/node/routes/routes_talk.h"

#define PATH   "/v1/hunts/harbour"
#define HASHED "a11a5000-0000-3edb-9d74-c74fccb0d79a" /* of PLAYER, as in docs/hunts.md */
#define LAST   "ffffffff-0000-4000-8000-000000000000" /* sorts after every hashed id */

/* Without a start, PLAYER begins at the pond. */
#define HUNT(starts)                                                                               \
    "hunt: harbour\n"                                                                              \
    "plane: flat\n"                                                                                \
    "route: { order: rotate, stations: [gate, zoo, pond], starts: { " starts " } }\n"              \
    "treasures:\n"                                                                                 \
    "  - { id: gate, at: { x: 0, y: 0 }, radius: 5, points: 1 }\n"                                 \
    "  - { id: zoo, at: { x: 100, y: 0 }, radius: 5, points: 1 }\n"                                \
    "  - { id: pond, at: { x: 200, y: 0 }, radius: 5, points: 1 }\n"

static void upload(struct stage *stage, const char *type, const char *text)
{
    stage_call(stage,
               &(struct client_request){.method = "PUT", .path = PATH, .type = type, .body = text},
               &reply);
}

static void assert_starts_at(struct stage *stage, const char *player, const char *station)
{
    char path[200];
    (void)snprintf(path, sizeof path, PATH "/players/%s", player);
    json_t *page = get_json(stage, path);
    const json_t *open = json_object_get(page, "open");
    assert_int_equal(json_array_size(open), 1);
    assert_string_equal(text_of(json_array_get(open, 0), "id"), station);
    json_decref(page);
}

static void erase(struct stage *stage, const char *player)
{
    char path[200], claim[200];
    (void)snprintf(claim, sizeof claim,
                   "{\"claims\":[{\"player\":\"%s\",\"seq\":1,\"x\":100,\"y\":0,\"time_ms\":0}]}",
                   player);
    post(stage, PATH "/claims", claim);
    assert_true(body_has("found"));
    (void)snprintf(path, sizeof path, PATH "/players/%s", player);
    call(stage, "DELETE", path);
    assert_status(200);
    pass_epochs(stage, 2);
}

TEST_FIXTURE(open_stage, close_stage);

TEST(a_start_applies_and_is_returned_as_uploaded)
{
    struct stage *stage = *state;
    play_harbour(stage, HUNT(PLAYER ": zoo, " OTHER ": gate"));
    get(stage, PATH);
    assert_true(body_has("\"" PLAYER "\":\"zoo\"") && body_has("\"" OTHER "\":\"gate\""));
    assert_starts_at(stage, PLAYER, "zoo");
    assert_starts_at(stage, OTHER, "gate");
}

TEST(an_erasure_hashes_one_id_in_every_version)
{
    struct stage *stage = *state;
    play_harbour(stage, HUNT(PLAYER ": gate, " OTHER ": gate"));
    play_harbour(stage, HUNT(PLAYER ": zoo, " HASHED ": pond, " OTHER ": gate"));
    erase(stage, PLAYER);
    get(stage, PATH "?version=1");
    assert_true(body_has("\"" HASHED "\":\"gate\"") && body_has(OTHER) && !body_has(PLAYER));
    get(stage, PATH);
    assert_true(body_has("\"" HASHED "\":\"zoo\"") && body_has(OTHER) && !body_has(PLAYER));
    char *shown = strdup(reply.body);
    upload(stage, "application/json", shown);
    free(shown);
    assert_true(body_has("\"version\":2,"));

    /* The organiser's own file still has the id. */
    put_hunt(stage, PATH, HUNT(PLAYER ": zoo, " OTHER ": gate"));
    assert_true(body_has("\"version\":3,"));
    assert_false(body_has("\"field\":\"route.starts\"")); /* nobody is moved */
    pass_epochs(stage, 3);
    get(stage, PATH);
    assert_true(body_has(HASHED) && !body_has(PLAYER));
    assert_starts_at(stage, OTHER, "gate");
}

TEST(an_id_overrides_its_hashed_entry)
{
    struct stage *stage = *state;
    play_harbour(stage, HUNT(LAST ": zoo"));
    json_t *hunt = get_json(stage, PATH);
    json_t *starts = json_object_get(json_object_get(hunt, "route"), "starts");
    assert_int_equal(json_object_set_new(starts, LAST, json_string("gate")), 0);
    assert_int_equal(json_object_set_new(starts, PLAYER, json_string("zoo")), 0);
    assert_int_equal(json_object_set_new(starts, HASHED, json_string("gate")), 0);
    char *changed = json_dumps(hunt, JSON_COMPACT);
    upload(stage, "application/json", changed);
    assert_true(body_has("\"field\":\"route.starts\"")); /* the note that players are moved */
    free(changed);
    json_decref(hunt);
    pass_epochs(stage, 5);
    assert_starts_at(stage, LAST, "gate");
    assert_starts_at(stage, PLAYER, "zoo");
}
