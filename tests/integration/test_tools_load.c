/* tests/integration/test_tools_load.c -- End-to-end tests of cairn-load, against a fake node. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cluster/base/hash.h"
#include "cluster/values/action.h"
#include "tests/lib/fake_node.h"
#include "tests/lib/test.h"

static long long number(const json_t *object, const char *key)
{
    const json_t *value = json_object_get(object, key);
    assert_true(json_is_integer(value));
    return (long long)json_integer_value(value);
}

/* Runs cairn-load for a second, and returns its --json output. */
static json_t *load(struct fake *fake, const char *const *more)
{
    const char *words[WORDS_MAX] = {"--target", fake->url,   "--hunt", "harbour",
                                    "--json",   "--seconds", "1"};
    size_t count = 7;
    for (size_t i = 0; more[i] != NULL; i++)
        words[count++] = more[i];
    struct run *result = tool_run(fake, "cairn-load", words);
    if (result->code != 0)
        fail_msg("exit code %d: %s", result->code, result->error.text);
    json_t *object = tool_object(result);
    free(result);
    assert_int_equal(number(object, "claims"), number(object, "acknowledged") +
                                                   number(object, "unknown") +
                                                   number(object, "refused"));
    assert_int_equal(fake->changed, 0);
    return object;
}

TEST_FIXTURE(fake_set_up, fake_tear_down);

TEST(claims_are_sent_at_the_requested_rate)
{
    struct fake *fake = *state;

    json_t *report = load(fake, WORDS("--rate", "500", "--players", "300"));

    assert_int_equal(number(report, "claims"), 500);
    assert_int_equal(number(report, "acknowledged"), 500);
    assert_int_equal(json_object_size(fake->claims), 500);
    assert_int_equal(fake->requests, 500);
    const json_t *outcomes = json_object_get(report, "outcomes");
    assert_in_range(number(outcomes, "nothing"), 250, 380);
    assert_in_range(number(outcomes, "found"), 20, 120);
    assert_true(json_real_value(json_object_get(report, "p50_ms")) > 0);
    assert_true(json_real_value(json_object_get(report, "rate")) <= 500.5);
    json_decref(report);
}

TEST(connect_first_opens_even_the_connections_that_no_claim_needs)
{
    struct fake *fake = *state;

    json_t *report = load(fake, WORDS("--rate", "2", "--connections", "20", "--connect-first"));

    assert_int_equal(number(report, "acknowledged"), 2);
    /* One more reads the hunt. */
    assert_int_equal(http_server_counters(fake->server)->connections_total, 21);
    json_decref(report);
}

/* Otherwise a busy client machine's delays would be blamed on the servers. */
TEST(the_load_generator_reports_its_own_scheduling_delay)
{
    struct fake *fake = *state;
    fake->faults.halts_ms = 150;

    json_t *report = load(fake, WORDS("--rate", "200"));

    assert_int_equal(number(report, "acknowledged"), 200);
    assert_true(json_real_value(json_object_get(report, "late_max_ms")) > 100);
    assert_true(json_real_value(json_object_get(report, "late_p99_ms")) > 100);
    json_decref(report);
}

TEST(the_claims_of_a_batch_are_sent_in_one_request)
{
    struct fake *fake = *state;

    json_t *report = load(fake, WORDS("--rate", "1000", "--batch", "50"));

    assert_int_equal(number(report, "acknowledged"), 1000);
    assert_int_equal(fake->requests, 20);
    json_decref(report);
}

/* Avoids coordinated omission, by which a server looks better the longer it hangs. */
TEST(latency_includes_the_time_that_a_claim_waits_to_be_sent)
{
    struct fake *fake = *state;
    fake->faults.hangs_ms = 1000;

    json_t *report = load(fake, WORDS("--rate", "100", "--connections", "2"));

    assert_int_equal(number(report, "acknowledged"), 100);
    assert_true(json_real_value(json_object_get(report, "p50_ms")) > 300);
    json_decref(report);
}

TEST(unsent_batches_are_counted_in_claims)
{
    struct fake *fake = *state;
    fake->faults.silent = 8; /* so the only connection is never free again */

    json_t *report = load(fake, WORDS("--rate", "1000", "--batch", "10", "--connections", "1"));

    assert_true(number(report, "unsent") > 0);
    assert_int_equal(number(report, "claims") + number(report, "unsent"), 1000);
    json_decref(report);
}

TEST(claims_go_out_in_every_format)
{
    static const char *const formats[] = {"json", "protobuf", "protobuf+lz4"};
    struct fake *fake = *state;
    for (size_t i = 0; i < 3; i++) {
        char path[] = "/tmp/cairn-record-XXXXXX";
        const int fd = mkstemp(path);
        assert_true(fd >= 0);
        (void)close(fd);
        json_t *report = load(fake, WORDS("--rate", "500", "--batch", "25", "--format", formats[i],
                                          "--record", path));
        assert_int_equal(number(report, "acknowledged"), 500);
        assert_int_equal(fake->requests, 20 * (i + 1));
        assert_int_equal(fake->protobuf, 20 * i);
        json_decref(report);

        char line[4096];
        FILE *file = fopen(path, "re");
        assert_non_null(file);
        assert_non_null(fgets(line, sizeof line, file));
        json_t *action = json_loads(line, 0, NULL);
        const json_t *result = json_object_get(action, "result");
        assert_true(json_is_string(json_object_get(result, "outcome")));
        assert_string_equal(json_string_value(json_object_get(action, "player")),
                            json_string_value(json_object_get(result, "player")));
        json_decref(action);
        (void)fclose(file);
        (void)unlink(path);
    }
}

TEST(rate_0_is_as_fast_as_it_goes)
{
    struct fake *fake = *state;

    json_t *report = load(fake, WORDS("--rate", "0", "--connections", "8"));

    assert_true(number(report, "acknowledged") > 100);
    assert_int_equal(number(report, "unknown"), 0);
    assert_int_equal(number(report, "acknowledged"), json_object_size(fake->claims));
    json_decref(report);
}

TEST(with_once_each_player_claims_one_treasure_and_the_run_ends)
{
    struct fake *fake = *state;

    json_t *report =
        load(fake, WORDS("--once", "--rate", "0", "--players", "300", "--batch", "50"));

    assert_int_equal(number(report, "claims"), 300);
    assert_int_equal(number(json_object_get(report, "outcomes"), "found"), 300);
    json_decref(report);
}

TEST(unanswered_claims_are_retried_unchanged)
{
    struct fake *fake = *state;
    fake->faults = (struct fake_faults){.busy = 5, .unavailable = 7, .silent = 2};

    json_t *report = load(fake, WORDS("--rate", "200"));

    assert_int_equal(number(report, "acknowledged"), 200);
    /* Two of the seven are those that were not answered either. */
    assert_int_equal(number(report, "retries"), 12);
    assert_int_equal(fake->repeated, 7);
    assert_true(json_real_value(json_object_get(report, "max_ms")) >= 2000);
    json_decref(report);
}

TEST(of_a_batch_only_the_unavailable_are_sent_again)
{
    struct fake *fake = *state;
    fake->faults.unavailable = 3;

    json_t *report = load(fake, WORDS("--rate", "100", "--batch", "10"));

    assert_int_equal(number(report, "acknowledged"), 100);
    assert_int_equal(fake->requests, 11);
    assert_int_equal(fake->repeated, 3);
    json_decref(report);
}

TEST(a_claim_that_never_gets_a_result_is_counted_as_unknown)
{
    struct fake *fake = *state;
    fake->faults.unavailable = UINT32_MAX;

    json_t *report = load(fake, WORDS("--rate", "20"));

    assert_int_equal(number(report, "acknowledged"), 0);
    assert_int_equal(number(report, "unknown"), 20);
    json_decref(report);
}

TEST(a_rejected_request_is_not_retried)
{
    struct fake *fake = *state;
    fake->faults.refuses = true;

    json_t *report = load(fake, WORDS("--rate", "20"));

    assert_int_equal(number(report, "refused"), 20);
    assert_int_equal(fake->requests, 20);
    tool_assert_contains(json_string_value(json_object_get(report, "trouble")), "no claims today");
    json_decref(report);
}

TEST(another_players_result_does_not_acknowledge_a_claim)
{
    struct fake *fake = *state;
    fake->faults.mixes_up = true;

    json_t *report = load(fake, WORDS("--rate", "5"));

    assert_int_equal(number(report, "acknowledged"), 0);
    assert_int_equal(number(report, "unknown"), 5);
    json_decref(report);
}

TEST(a_second_run_with_the_same_seed_continues_the_players_seqs)
{
    struct fake *fake = *state;
    json_decref(load(fake, WORDS("--rate", "100", "--players", "4", "--seed", "5")));
    assert_int_equal(json_object_size(fake->claims), 100);
    assert_int_equal(json_object_size(fake->last_seqs), 4);

    json_decref(load(fake, WORDS("--rate", "100", "--players", "4", "--seed", "5")));

    assert_int_equal(fake->pages, 8);
    assert_int_equal(json_object_size(fake->claims), 200);
    assert_int_equal(json_object_size(fake->last_seqs), 4);
    assert_int_equal(fake->repeated, 0);
}

TEST(without_a_seed_the_players_are_new)
{
    struct fake *fake = *state;
    /* Each claim is by a random player, so with more players one might be left out. */
    json_decref(load(fake, WORDS("--rate", "100", "--players", "2")));
    json_decref(load(fake, WORDS("--rate", "100", "--players", "2")));
    assert_int_equal(json_object_size(fake->last_seqs), 4);
    assert_int_equal(fake->pages, 0);
}

TEST(the_record_has_a_line_for_each_claim)
{
    struct fake *fake = *state;
    char path[] = "/tmp/cairn-record-XXXXXX";
    const int fd = mkstemp(path);
    assert_true(fd >= 0);
    (void)close(fd);
    fake->faults.unavailable = 1;
    json_decref(load(fake, WORDS("--rate", "50", "--record", path)));

    FILE *file = fopen(path, "re");
    char line[4096];
    uint32_t lines = 0, retried = 0;
    assert_non_null(file);
    for (; fgets(line, sizeof line, file) != NULL; lines++) {
        json_t *action = json_loads(line, 0, NULL);
        const json_t *result = json_object_get(action, "result");
        assert_string_equal(json_string_value(json_object_get(action, "player")),
                            json_string_value(json_object_get(result, "player")));
        assert_true(number(action, "invoked_us") <= number(action, "returned_us"));
        tool_assert_contains(fake->url, json_string_value(json_object_get(action, "node")));
        const json_t *failed_at = json_object_get(action, "failed_at");
        if (failed_at != NULL) {
            assert_int_equal(json_array_size(failed_at), 1);
            assert_true(json_equal(json_array_get(failed_at, 0), json_object_get(action, "node")));
            retried++;
        }
        (void)number(action, "seq");
        (void)number(action, "x");
        (void)number(action, "y");
        (void)number(action, "time_ms");
        json_decref(action);
    }
    (void)fclose(file);
    (void)unlink(path);
    assert_int_equal(lines, 50);
    assert_int_equal(retried, 1);
}

TEST(a_target_that_is_down_is_left_out)
{
    struct fake *fake = *state;
    char targets[200];
    (void)snprintf(targets, sizeof targets, "%s,%s", fake->closed_url, fake->url);

    json_t *report = load(fake, WORDS("--target", targets, "--rate", "100"));

    assert_int_equal(number(report, "acknowledged"), 100);
    assert_int_equal(number(report, "unknown"), 0);
    json_decref(report);
}

/* Returns the number of players of this range, out of two, that claimed at the node. */
static uint32_t players_of(const struct fake *fake, uint32_t range)
{
    uint32_t players = 0;
    const char *text;
    json_t *seq;
    json_object_foreach(fake->last_seqs, text, seq)
    {
        struct player_id id;
        assert_int_equal(player_id_parse(&id, text, strlen(text)), STATUS_OK);
        players += hash_range(hash_player(&id), 2) == range;
    }
    return players;
}

#define LED_BY(first, second, term)                                                                \
    "\"ranges\":[{\"range\":0,\"leader\":\"" first "\",\"term\":" term                             \
    "},{\"range\":1,\"leader\":\"" second "\",\"term\":" term "}]}"

TEST(claims_go_to_the_leader_of_the_players_range)
{
    static const char *const batches[] = {"1", "20"};
    struct fake *fake = *state;
    char targets[200];
    struct fake *other = fake_new(fake->base);
    (void)snprintf(targets, sizeof targets, "%s,%s", fake->url, other->url);
    fake->faults.cluster = "{\"node\":\"n1\"," LED_BY("n2", "n1", "1");
    other->faults.cluster = "{\"node\":\"n2\"," LED_BY("n2", "n1", "1");
    for (size_t i = 0; i < 2; i++) {
        json_t *report = load(
            fake, WORDS("--target", targets, "--route", "--rate", "400", "--batch", batches[i]));
        assert_int_equal(number(report, "acknowledged"), 400);
        json_decref(report);
    }
    json_decref(load(fake, WORDS("--target", targets, "--route", "--rate", "0")));

    assert_int_equal(players_of(fake, 0), 0);
    assert_int_equal(players_of(other, 1), 0);
    assert_true(players_of(fake, 1) > 50 && players_of(other, 0) > 50);
    fake_free(other);
}

TEST(claims_for_a_leader_that_is_down_go_to_another)
{
    struct fake *fake = *state;
    char targets[200];
    struct fake *other = fake_new(fake->base);
    (void)snprintf(targets, sizeof targets, "%s,%s", fake->url, other->url);
    fake->faults.cluster = "{\"node\":\"n1\"," LED_BY("n1", "n2", "1");
    other->faults.cluster = "{\"node\":\"n2\"," LED_BY("n1", "n2", "1");
    other->faults.stops = true;

    json_t *report = load(fake, WORDS("--target", targets, "--route", "--rate", "300"));

    assert_int_equal(number(report, "acknowledged"), 300);
    assert_int_equal(number(report, "unknown"), 0);
    assert_true(players_of(fake, 1) > 10);
    json_decref(report);
    fake_free(other);
}

TEST(claims_follow_a_new_leader)
{
    struct fake *fake = *state;
    char targets[200];
    struct fake *other = fake_new(fake->base);
    (void)snprintf(targets, sizeof targets, "%s,%s", fake->url, other->url);
    fake->faults.cluster = "{\"node\":\"n1\"," LED_BY("n1", "n1", "1");
    fake->faults.later = "{\"node\":\"n1\"," LED_BY("n1", "n2", "2");
    other->faults.cluster = "{\"node\":\"n2\"," LED_BY("n1", "n1", "1");

    json_t *report =
        load(fake, WORDS("--target", targets, "--route", "--rate", "300", "--seconds", "2"));

    assert_int_equal(number(report, "acknowledged"), 600);
    assert_int_equal(players_of(other, 0), 0);
    assert_true(players_of(other, 1) > 0);
    json_decref(report);
    fake_free(other);
}

/* Any node accepts any claim, whichever node is the leader. */
TEST(claims_for_a_leader_that_is_no_target_go_to_another)
{
    struct fake *fake = *state;

    json_t *report = load(fake, WORDS("--route", "--rate", "200"));

    assert_int_equal(number(report, "acknowledged"), 200);
    json_decref(report);
}

TEST(a_run_without_access_to_the_definition_works_and_suggests_a_token)
{
    struct fake *fake = *state;
    fake->faults.forbids = true;

    json_t *report = load(fake, WORDS("--rate", "100"));

    assert_int_equal(number(report, "acknowledged"), 100);
    tool_assert_contains(json_string_value(json_object_get(report, "note")), "--token-file");
    json_decref(report);
}

TEST(the_default_output_is_a_table)
{
    struct fake *fake = *state;
    struct run *result = tool_run(
        fake, "cairn-load",
        WORDS("--target", fake->url, "--hunt", "harbour", "--seconds", "1", "--rate", "50"));
    assert_int_equal(result->code, 0);
    tool_assert_contains(result->out.text, "acknowledged             50");
    tool_assert_contains(result->out.text, "nothing");
    tool_assert_contains(result->out.text, "p99.9");
    assert_string_equal(result->error.text, "");
    free(result);
}

TEST(an_unknown_hunt_or_an_unreachable_target_exits_with_1)
{
    struct fake *fake = *state;
    struct run *result =
        tool_run(fake, "cairn-load", WORDS("--target", fake->url, "--hunt", "other"));
    assert_int_equal(result->code, 1);
    tool_assert_contains(result->error.text, "returned 404: there is nothing here");
    free(result);
    result = tool_run(fake, "cairn-load", WORDS("--target", fake->closed_url, "--hunt", "harbour"));
    assert_int_equal(result->code, 1);
    tool_assert_contains(result->error.text, "cannot connect");
    free(result);
}

TEST(wrong_usage_exits_with_2)
{
    struct fake *fake = *state;
    char other[96];
    const char *const closed = fake->closed_url;
    (void)snprintf(other, sizeof other, "ftp%s", closed + strlen("http"));
    const char *const words[][8] = {
        {"--hunt", "harbour"},
        {"--target", closed},
        {"--target", other, "--hunt", "harbour"},
        {"--target", closed, "--hunt", "Harbour"},
        {"--target", closed, "--hunt", "harbour", "--rate", "-1"},
        {"--target", closed, "--hunt", "harbour", "--batch", "1001"},
        {"--target", closed, "--hunt", "harbour", "--format", "xml"},
        {"--target", closed, "--hunt", "harbour", "--players=1", "--batch=17"},
        {"--target", closed, "--hunt", "harbour", "more"},
        {"--target", closed, "--hunt", "harbour", "--route=n1"},
        {"--target", closed, "--hunt", "harbour", "--once"},
        {"--target", closed, "--hunt", "harbour", "--once", "--rate=0", "--batch=7"},
    };
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        struct run *result = tool_run(fake, "cairn-load", words[i]);
        assert_int_equal(result->code, 2);
        assert_string_equal(result->out.text, "");
        free(result);
    }
}
