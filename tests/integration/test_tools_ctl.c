/* tests/integration/test_tools_ctl.c -- End-to-end tests of cairnctl, against a fake node. */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "tests/lib/fake_node.h"
#include "tests/lib/test.h"

static struct run *ctl(struct fake *fake, const char *const *more)
{
    const char *words[WORDS_MAX] = {"--node", fake->url};
    for (size_t i = 0; more[i] != NULL; i++)
        words[i + 2] = more[i];
    return tool_run(fake, "cairnctl", words);
}

/* Runs cairnctl, which must exit with this code, print `part` and write nothing to stderr. */
static void ctl_prints(struct fake *fake, int code, const char *const *words, const char *part)
{
    struct run *result = ctl(fake, words);
    if (result->code != code)
        fail_msg("exit code %d: %s", result->code, result->error.text);
    tool_assert_contains(result->out.text, part);
    assert_string_equal(result->error.text, "");
    free(result);
}

static void ctl_says(struct fake *fake, const char *const *words, const char *part)
{
    ctl_prints(fake, 0, words, part);
}

/* The fake node is not ready. */
static void status_says(struct fake *fake, const char *part)
{
    ctl_prints(fake, 1, WORDS("status"), part);
}

/* Runs cairnctl, which must fail with this code and message. */
static void ctl_fails(struct fake *fake, int code, const char *const *words, const char *part)
{
    struct run *result = ctl(fake, words);
    assert_int_equal(result->code, code);
    tool_assert_contains(result->error.text, part);
    assert_string_equal(result->out.text, "");
    free(result);
}

TEST_FIXTURE(fake_set_up, fake_tear_down);

TEST(the_status_says_why_a_node_is_not_ready)
{
    struct fake *fake = *state;
    status_says(fake, "n1 at http://127.0.0.1:");
    status_says(fake, "not ready: 2 ranges have no leader");
    status_says(fake, "members  2, 1 alive\n");
    status_says(fake, "system   led by n1; voters n1, n2\n");
    status_says(fake, "ranges   5, 2 with a leader, 1 led here\n");
    status_says(fake, "board    epoch 177, complete (1 epoch behind); settled through "
                      "176 (2 epochs behind)\n");
    status_says(fake, "harbour       42\n");
    status_says(fake, "backup   as of 1970-01-01 00:16 UTC, 0 hours ago\n");
}

TEST(the_status_distinguishes_overload_from_having_no_cluster)
{
    struct fake *fake = *state;
    char expected[256];
    fake->faults.get_error_code = "too_many_connections";
    struct run *result = ctl(fake, WORDS("status"));
    (void)snprintf(expected, sizeof expected,
                   "node     (name unknown) at %s, not ready: not now\n"
                   "warning  this status is incomplete: not now\n",
                   fake->url);
    assert_string_equal(result->out.text, expected);
    free(result);
    fake->faults.get_error_code = "not_ready";
    status_says(fake, "node     (not in a cluster) at ");
    status_says(fake, "not ready: not now\nboard    no epoch is complete yet\n");
}

TEST(the_status_of_a_migrating_cluster_says_what_the_level_waits_for)
{
    struct fake *fake = *state;
    fake->faults.cluster =
        "{\"cluster_id\":\"c0ffee\",\"node\":\"n1\",\"members\":[],\"ranges\":[],\"level\":{"
        "\"level\":5,"
        "\"migrating\":true,\"next\":6,\"waits_for\":\"nodes\",\"nodes\":[\"n2\",\"n3\"]}}";
    struct run *result = ctl(fake, WORDS("status"));
    assert_int_equal(result->code, 1);
    tool_assert_contains(result->out.text,
                         "level    5, migrating; 6 is waiting for n2, n3 (if lost for good: "
                         "`cairnctl level raise --without n2,n3`)\n");
    assert_null(strstr(result->out.text, "board"));
    assert_string_equal(fake->last_target, "GET /v1/cluster?"); /* the other routes would fail */
    free(result);
}

/* Ranges with the same leader and replicas share a row; unknown values are dashes. */
TEST(the_status_shows_members_and_ranges)
{
    struct fake *fake = *state;
    status_says(fake, "NODE  STATE   LEADS  REPLICAS  CLOCK US  HTTP\n"
                      "n1    alive       1         2         -  127.0.0.1:7801\n"
                      "n2    failed      0         2         -  -\n");
    status_says(fake, "RANGES  LEADER  VOTERS      LEARNERS  TERM  APPLIED\n"
                      "0       n1      n1, n2      -            4     1234\n"
                      "1-3     -       n1, n2      -          4-5     7-90\n"
                      "4       n2      n1, n2, n3  n4           -        -\n");
}

TEST(tables_are_aligned)
{
    struct fake *fake = *state;
    ctl_says(fake, WORDS("shards"),
             "RANGE   FROM     TO  LEADER  VOTERS      LEARNERS  TERM  APPLIED\n"
             "    0      0  32767  n1      n1, n2      -            4     1234\n"
             "    1  32768  65535  -       n1, n2      -            4        7\n");
    ctl_says(fake, WORDS("members"),
             "n2    failed  -               -         0         2  -               -  yes");
    ctl_says(fake, WORDS("board", "harbour"),
             "harbour, epoch 177, partial, 42 players, missing ranges 1\n\n"
             "RANK  PLAYER                                SCORE\n"
             "   1  " PLAYER "    300\n");
    ctl_says(fake, WORDS("epoch"), "ranges in  2 of 2\nsummaries  1, 100 bytes\n");
}

TEST(players_and_awards_are_shown_whole)
{
    struct fake *fake = *state;
    ctl_says(fake, WORDS("player", "harbour", PLAYER),
             "pending   -\nwon       chest\nlost      -\nreactions 🔥 2, 👏 1\n\n"
             "OPEN  POINTS  LEFT  REACTIONS MISSING  HINT\n"
             "gate      10     -                  -  -\n"
             "yard      20     1                  4  -\n");
    ctl_says(fake, WORDS("awards", "harbour"),
             "harbour, settled through epoch 177\n\n"
             "TREASURE  SUPPLY  AWARDED\n"
             "chest          3        2\n"
             "old            -        0\n\n"
             "TREASURE  PLACE  PLAYER                                EPOCH  RANGE  INDEX  "
             "CLOCK +- US  VOIDED  BANNED\n"
             "chest         1  " PLAYER "    176      5    991          250  -       -\n"
             "chest         2  " PLAYER "    176      5    991          250  yes     -\n");
    ctl_says(fake, WORDS("awards", "harbour"),
             "\nonly the first 2 winners are shown; use --limit for more\n");
    ctl_says(fake, WORDS("board", "harbour", PLAYER),
             "harbour, around " PLAYER ", ranked 7 of 42 in epoch 177\n\n"
             "RANK  PLAYER                                SCORE\n"
             "   7  " PLAYER "    300\n"
             "   -  " PLAYER "      0\n");
}

TEST(control_characters_from_the_server_are_escaped)
{
    struct fake *fake = *state;
    ctl_says(fake, WORDS("hunts"), "H\\u001bx");
}

TEST(options_and_arguments_become_the_requests_target)
{
    struct fake *fake = *state;
    ctl_says(fake, WORDS("board", "harbour", "--limit", "7"), "harbour");
    assert_string_equal(fake->last_target, "GET /v1/hunts/harbour/leaderboard?limit=7");
    ctl_says(fake, WORDS("awards", "harbour", "--limit", "2"), "harbour");
    assert_string_equal(fake->last_target, "GET /v1/hunts/harbour/awards?limit=2");
    ctl_says(fake, WORDS("player", "harbour", PLAYER), "score     30");
    ctl_fails(fake, 1, WORDS("player", "a/b c", PLAYER), "404: there is nothing here");
    assert_string_equal(fake->last_target, "GET /v1/hunts/a%2Fb%20c/players/" PLAYER "?");
    ctl_says(fake, WORDS("drain", "n2"), "node: n2\ndraining: yes\n");
    ctl_says(fake, WORDS("drain", "n2", "--force", "--wait"),
             "n2 leads 0 ranges and holds 2\nn2 leads no ranges, and can be stopped\n");
    ctl_fails(fake, 2, WORDS("remove", "n2", "--force"), "`remove` does not take --force");
    ctl_fails(fake, 1, WORDS("remove", "n1"), "409: n1 is alive");
    assert_string_equal(fake->last_target, "DELETE /v1/cluster/nodes/n1?");
}

/* A file with this text; the caller unlinks and frees its path. */
static char *write_file(const char *ending, const char *text)
{
    char *path = NULL;
    assert_true(asprintf(&path, "/tmp/cairn-tools-XXXXXX%s", ending) > 0);
    const int fd = mkstemps(path, (int)strlen(ending));
    assert_true(fd >= 0);
    assert_int_equal(write(fd, text, strlen(text)), (ssize_t)strlen(text));
    (void)close(fd);
    return path;
}

static void remove_file(char *path)
{
    (void)unlink(path);
    free(path);
}

TEST(a_hunt_is_put_under_the_id_in_its_file)
{
    struct fake *fake = *state;
    char *yaml = write_file(".yaml", "# a hunt\nhunt: harbour\nwhatever: it says\n");
    char *json = write_file(".json", "{\"hunt\": \"pier\"}");

    ctl_says(fake, WORDS("hunts", "put", yaml), "harbour: version 4, active from epoch 181\n");
    assert_string_equal(fake->last_target, "PUT /v1/hunts/harbour?");
    assert_string_equal(fake->last_type, "application/yaml");
    ctl_says(fake, WORDS("hunts", "put", json, "--dry-run"), "valid; not published");
    assert_string_equal(fake->last_target, "PUT /v1/hunts/pier?dry_run=true");
    assert_string_equal(fake->last_type, "application/json");
    remove_file(yaml);
    remove_file(json);
}

TEST(a_hunt_is_put_from_standard_input)
{
    struct fake *fake = *state;
    char *yaml = write_file("", "\xef\xbb\xbfhunt: harbour\n");
    char *json = write_file("", "\n{ \"hunt\": \"pier\"}");
    fake->input = yaml;
    ctl_says(fake, WORDS("hunts", "put", "-"), "harbour: version 4");
    assert_string_equal(fake->last_target, "PUT /v1/hunts/harbour?");
    assert_string_equal(fake->last_type, "application/yaml");
    fake->input = json;
    ctl_says(fake, WORDS("hunts", "put", "-"), "harbour: version 4");
    assert_string_equal(fake->last_target, "PUT /v1/hunts/pier?");
    assert_string_equal(fake->last_type, "application/json");
    fake->input = "/dev/null";
    ctl_fails(fake, 1, WORDS("hunts", "put", "-"), "standard input:1: the file is empty\n");
    fake->input = NULL;
    remove_file(yaml);
    remove_file(json);
}

/* A typing error must not cost a player their prize. */
TEST(corrections_show_the_player_and_ask_for_confirmation)
{
    struct fake *fake = *state;
    const int terminal = posix_openpt(O_RDWR | O_NOCTTY | O_CLOEXEC);
    assert_true(terminal >= 0 && grantpt(terminal) == 0 && unlockpt(terminal) == 0);
    fake->input = ptsname(terminal);
    const int held = open(fake->input, O_RDWR | O_NOCTTY | O_CLOEXEC);
    assert_true(held >= 0);

    assert_int_equal(write(terminal, "\n", 1), 1);
    ctl_fails(fake, 1, WORDS("ban", "harbour", PLAYER), "score     30\nawards    chest\n");
    assert_string_equal(fake->last_target, "GET /v1/hunts/harbour/players/" PLAYER "?");
    assert_int_equal(write(terminal, "y\n", 2), 2);
    struct run *voided = ctl(fake, WORDS("void", "harbour", PLAYER, "12"));
    assert_int_equal(voided->code, 0);
    tool_assert_contains(voided->error.text,
                         "found gate, 10 points\nVoid this claim permanently? [y/N] ");
    tool_assert_contains(voided->out.text, "gate is voided; the score is 20\n");
    free(voided);
    assert_string_equal(fake->last_target,
                        "PUT /v1/hunts/harbour/players/" PLAYER "/actions/12/void?");

    fake->input = "/dev/null";
    ctl_fails(fake, 1, WORDS("ban", "harbour", PLAYER),
              "standard input is not a terminal; use --yes to confirm\n");
    assert_string_equal(fake->last_target, "GET /v1/hunts/harbour/players/" PLAYER "?");
    ctl_says(fake, WORDS("ban", "harbour", PLAYER, "--yes"), PLAYER " is banned\n");
    assert_string_equal(fake->last_target, "PUT /v1/hunts/harbour/players/" PLAYER "/ban?");
    (void)close(held);
    (void)close(terminal);
}

TEST(each_fault_of_a_hunt_has_its_line)
{
    struct fake *fake = *state;
    char *path = write_file(".yaml", "hunt: harbour\nbad: yes\n");
    char expected[300];
    (void)snprintf(expected, sizeof expected,
                   "%s:7: treasures[0].radius: must be 1 to 1000000\n%s: there is more\n"
                   "cairnctl: 422: the hunt has 2 faults\n",
                   path, path);
    ctl_fails(fake, 1, WORDS("hunts", "put", path), expected);
    remove_file(path);
}

TEST(a_file_without_an_id_is_checked_here)
{
    struct fake *fake = *state;
    char *path = write_file(".yaml", "plane: flat\ntreasures: []\n");
    char expected[300];
    (void)snprintf(expected, sizeof expected, "%s:1: hunt: ", path);
    ctl_fails(fake, 1, WORDS("hunts", "put", path), expected);
    assert_string_equal(fake->last_target, "");
    ctl_fails(fake, 1, WORDS("hunts", "put", "/nowhere/x.yaml"), "No such file");
    remove_file(path);
}

TEST(the_token_is_sent)
{
    struct fake *fake = *state;
    char *path = write_file("", "  s3cret \n");
    ctl_says(fake, WORDS("--token-file", path, "hunts"), "harbour");
    assert_string_equal(fake->last_authorization, "Bearer s3cret");

    /* All of these can come from the environment. */
    fake->last_authorization[0] = '\0';
    assert_int_equal(setenv("CAIRN_NODE", fake->url, 1), 0);
    assert_int_equal(setenv("CAIRN_TOKEN_FILE", path, 1), 0);
    assert_int_equal(setenv("CAIRN_CA", "/nowhere/ca", 1), 0); /* for https:// only */
    struct run *result = tool_run(fake, "cairnctl", WORDS("hunts"));
    assert_int_equal(unsetenv("CAIRN_NODE") + unsetenv("CAIRN_TOKEN_FILE") + unsetenv("CAIRN_CA"),
                     0);
    assert_int_equal(result->code, 0);
    assert_string_equal(fake->last_authorization, "Bearer s3cret");
    free(result);
    remove_file(path);
    ctl_fails(fake, 1, WORDS("--token-file", "/nowhere/token", "hunts"), "No such file");
}

TEST(json_is_one_object_on_one_line)
{
    struct fake *fake = *state;
    static const char *const commands[] = {"status", "members", "ranges", "epoch", "hunts"};
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        struct run *result = ctl(fake, WORDS("--json", commands[i]));
        assert_int_equal(result->code, strcmp(commands[i], "status") == 0 ? 1 : 0);
        json_decref(tool_object(result));
        free(result);
    }
    struct run *result = ctl(fake, WORDS("--json", "remove", "n1"));
    assert_int_equal(result->code, 1);
    json_t *problem = tool_object(result);
    assert_string_equal(json_string_value(json_object_get(problem, "detail")), "n1 is alive");
    json_decref(problem);
    free(result);
}

TEST(watching_shows_one_status_after_another)
{
    struct fake *fake = *state;
    struct run *result = ctl(fake, WORDS("watch", "--count", "2"));
    assert_int_equal(result->code, 0);
    const char *first = strstr(result->out.text, "cluster  c0ffee");
    assert_non_null(first);
    assert_non_null(strstr(first + 1, "cluster  c0ffee"));
    tool_assert_contains(result->out.text,
                         "claims   measuring\nlag      boards 3 s, winners 1 epoch\nnode");
    tool_assert_contains(first, "\n\nclaims   100/s here, p50 1 ms, p99 1.98 ms\nlag ");
    free(result);

    result = ctl(fake, WORDS("--json", "watch", "--count", "1"));
    json_t *object = tool_object(result);
    const json_t *traffic = json_object_get(object, "traffic");
    assert_true(json_real_value(json_object_get(traffic, "lag_s")) == 3);
    assert_null(json_object_get(traffic, "claims_per_s"));
    json_decref(object);
    free(result);
}

TEST(an_unreachable_node_is_reported_with_exit_code_1)
{
    struct fake *fake = *state;
    struct run *result = tool_run(fake, "cairnctl", WORDS("--node", fake->closed_url, "status"));
    char expected[160];
    (void)snprintf(expected, sizeof expected, "cairnctl: %s: cannot connect\n", fake->closed_url);
    assert_int_equal(result->code, 1);
    assert_string_equal(result->error.text, expected);
    free(result);
}

TEST(invalid_arguments_exit_with_2)
{
    struct fake *fake = *state;
    static const char *const words[][6] = {
        {NULL},
        {"dance"},
        {"status", "now"},
        {"board"},
        {"player", "harbour"},
        {"hunts", "put"},
        {"hunts", "burn", "x"},
        {"hunts", "put", "a", "b"},
        {"status", "--limit", "5"},
        {"board", "harbour", "--limit", "1001"},
        {"board", "harbour", "--dry-run"},
        {"--frobnicate", "status"},
    };
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++)
        ctl_fails(fake, 2, words[i], "cairnctl");
    ctl_fails(fake, 2, WORDS("--node", "ftp://127.0.0.1:1", "status"), "expected http://HOST:PORT");
    ctl_fails(fake, 2, WORDS("--ca", "ca.pem", "status"), "--ca is for https://");
}

TEST(every_tool_prints_its_version_and_help)
{
    struct fake *fake = *state;
    static const char *const programs[] = {"cairnctl", "cairn-load", "cairn-attack"};
    for (size_t i = 0; i < 3; i++) {
        struct run *result = tool_run(fake, programs[i], WORDS("--version"));
        assert_int_equal(result->code, 0);
        tool_assert_contains(result->out.text, CAIRN_VERSION);
        free(result);
        for (unsigned j = 0; j < 2; j++) {
            result = tool_run(fake, programs[i], WORDS(j == 0 ? "--help" : "-h"));
            assert_int_equal(result->code, 0);
            tool_assert_contains(result->out.text, "Exit code: 0");
            free(result);
        }
    }
    ctl_says(fake, WORDS("help"), "Exit code: 0");
}
