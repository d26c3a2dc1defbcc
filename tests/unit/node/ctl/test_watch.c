/* tests/unit/node/ctl/test_watch.c -- The terminal output of `cairnctl watch`, and its parsing of a
 * node's metrics. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/rng.h"
#include "node/ctl/screen.h"
#include "node/ctl/traffic.h"
#include "tests/lib/test.h"

/* --- A minimal terminal emulator -------------------------------------------------------------- */

#define ROWS    6
#define COLUMNS 12

struct terminal {
    struct screen screen;
    char cells[ROWS][COLUMNS + 1];
    size_t row, column;
    size_t written; /* printable characters since the last check */
};

static void clear(struct terminal *terminal, size_t row, size_t column, size_t rows)
{
    for (size_t i = row; i < row + rows && i < ROWS; i++) {
        memset(terminal->cells[i] + column, ' ', COLUMNS - column);
        column = 0;
    }
}

static const char *obey(struct terminal *terminal, const char *sequence)
{
    char *end = NULL;
    const size_t row = strtoul(sequence, &end, 10);
    const size_t column = *end == ';' ? strtoul(end + 1, &end, 10) : 1;
    if (*end == 'H') {
        terminal->row = row > 0 ? row - 1 : 0;
        terminal->column = column - 1;
    } else if (*end == 'J') {
        clear(terminal, terminal->row, terminal->column, ROWS);
    } else {
        assert_int_equal(*end, 'K');
        clear(terminal, terminal->row, terminal->column, 1);
    }
    assert_true(terminal->row < ROWS);
    return end + 1;
}

static void put(struct terminal *terminal, const char *bytes)
{
    while (*bytes != '\0') {
        if (strncmp(bytes, "\033[", 2) == 0) {
            bytes = obey(terminal, bytes + 2);
            continue;
        }
        assert_true((unsigned char)*bytes >= ' ');
        assert_true(terminal->column < COLUMNS); /* or it would wrap */
        terminal->cells[terminal->row][terminal->column++] = *bytes++;
        terminal->written++;
    }
}

/* Returns the number of characters written. */
static size_t show(struct terminal *terminal, const char *text)
{
    char *bytes = NULL;
    size_t count = 0;
    FILE *file = open_memstream(&bytes, &count);
    assert_non_null(file);
    screen_show(&terminal->screen, file, (struct screen_size){ROWS, COLUMNS}, text);
    assert_int_equal(fclose(file), 0);
    terminal->written = 0;
    put(terminal, bytes);
    free(bytes);
    return terminal->written;
}

static void assert_row(const struct terminal *terminal, size_t row, const char *text)
{
    char expected[COLUMNS + 1];
    (void)snprintf(expected, sizeof expected, "%-*.*s", COLUMNS, COLUMNS, text);
    assert_memory_equal(terminal->cells[row], expected, COLUMNS);
}

/* --- Screens ---------------------------------------------------------------------------------- */

TEST(only_lines_that_differ_are_written)
{
    struct terminal terminal = {0};
    assert_int_equal(show(&terminal, "one\ntwo\nthree\n"), 11);
    assert_int_equal(show(&terminal, "one\ntwo\nthree\n"), 0);
    assert_int_equal(show(&terminal, "one\nTWO\nthree\n"), 3);
    assert_row(&terminal, 1, "TWO");
    assert_int_equal(terminal.row, 3); /* where the shell resumes after Ctrl-C */

    assert_int_equal(show(&terminal, "one\n"), 0);
    assert_row(&terminal, 1, "");
    assert_row(&terminal, 2, "");

    screen_invalidate(&terminal.screen);
    assert_int_equal(show(&terminal, "one\n"), 3);
    screen_invalidate(&terminal.screen);
}

TEST(long_lines_wrap_and_rows_beyond_the_terminal_are_omitted)
{
    struct terminal terminal = {0};
    (void)show(&terminal, "a line that is too long\n3\n4\n5\n6\n7\n");
    assert_row(&terminal, 0, "a line that ");
    assert_row(&terminal, 1, "is too long");
    assert_row(&terminal, ROWS - 2, "5");
    assert_row(&terminal, ROWS - 1, "");
    screen_invalidate(&terminal.screen);
}

/* A two-byte character takes one column. */
TEST(a_line_wraps_only_between_utf8_characters)
{
    struct screen screen = {0};
    char *bytes = NULL;
    size_t count = 0;
    FILE *file = open_memstream(&bytes, &count);
    assert_non_null(file);
    screen_show(&screen, file, (struct screen_size){ROWS, 2}, "\u00e4\u00f6\u00fc\n");
    assert_int_equal(fclose(file), 0);
    assert_non_null(strstr(bytes, "\033[K\u00e4\u00f6\033[2;1H\033[K\u00fc\033["));
    free(bytes);
    screen_invalidate(&screen);
}

/* The screen always shows the newest text, whatever came before. */
TEST(the_screen_shows_the_newest_text_whatever_preceded_it)
{
    static const char *const lines[] = {"", "a", "bb", "exactly  12.", "a longer one"};
    struct terminal terminal = {0};
    struct rng rng;
    rng_init(&rng, 1);
    for (unsigned turn = 0; turn < 2000; turn++) {
        const char *shown[ROWS + 2];
        char text[512] = "";
        size_t used = 0;
        const size_t count = (size_t)rng_below(&rng, ROWS + 2);
        for (size_t i = 0; i < count; i++) {
            shown[i] = lines[rng_below(&rng, sizeof lines / sizeof lines[0])];
            used += (size_t)snprintf(text + used, sizeof text - used, "%s\n", shown[i]);
        }
        (void)show(&terminal, text);
        for (size_t row = 0; row < ROWS; row++)
            assert_row(&terminal, row, row < count && row < ROWS - 1 ? shown[row] : "");
    }
    screen_invalidate(&terminal.screen);
}

/* --- Traffic ---------------------------------------------------------------------------------- */

#define PAGE(up, found, reacted, fast, all)                                                        \
    "# HELP cairn_uptime_seconds For how long.\n"                                                  \
    "cairn_uptime_seconds " up "\n"                                                                \
    "cairn_actions_total{outcome=\"found\"} " found "\n"                                           \
    "cairn_actions_total{outcome=\"nothing\"} 100\n"                                               \
    "cairn_actions_total{outcome=\"reacted\"} " reacted "\n"                                       \
    "cairn_commit_duration_seconds_bucket{le=\"0.001\"} " fast "\n"                                \
    "cairn_commit_duration_seconds_bucket{le=\"0.002\"} " all "\n"                                 \
    "cairn_commit_duration_seconds_bucket{le=\"+Inf\"} " all "\n"                                  \
    "cairn_commit_duration_seconds_count " all "\n"                                                \
    "cairn_epoch_lag_seconds 3.5\n"                                                                \
    "cairn_settle_lag_epochs 1\n"

static struct traffic_rates compare(const char *before, const char *after, bool expected)
{
    struct traffic then, now;
    struct traffic_rates rates = {0};
    assert_true(traffic_read(&then, before));
    assert_true(traffic_read(&now, after));
    assert_int_equal(traffic_compare(&then, &now, &rates), expected);
    return rates;
}

static void assert_near(double value, double expected)
{
    if (value < expected - 1e-9 || value > expected + 1e-9)
        fail_msg("%f is not %f", value, expected);
}

TEST(rates_cover_the_interval_between_two_scrapes)
{
    struct traffic traffic;
    assert_true(traffic_read(&traffic, PAGE("10.5", "1000", "7", "50", "90")));
    assert_near(traffic.lag_s, 3.5);
    assert_near(traffic.lag_epochs, 1);

    /* 80 requests, the 40 faster ones within a millisecond. */
    const struct traffic_rates rates = compare(PAGE("10.5", "1000", "7", "50", "90"),
                                               PAGE("12.5", "1200", "99", "90", "170"), true);
    assert_near(rates.claims_per_s, 100);
    assert_true(rates.timed);
    assert_near(rates.p50_s, 0.001);
    assert_near(rates.p99_s, 0.00198);
}

TEST(without_claims_there_is_no_latency)
{
    const struct traffic_rates rates =
        compare(PAGE("10", "5", "0", "5", "5"), PAGE("11", "5", "0", "5", "5"), true);
    assert_near(rates.claims_per_s, 0);
    assert_false(rates.timed);
}

TEST(a_node_that_was_started_again_has_no_rates_yet)
{
    (void)compare(PAGE("10", "5", "0", "5", "5"), PAGE("1", "9", "0", "9", "9"), false);
}

TEST(a_scrape_is_compared_with_the_last_of_the_same_node)
{
    struct traffic_history history = {0};
    struct traffic scrape;
    assert_true(traffic_read(
        &scrape, "cairn_start_time_seconds 1790000000.000001\n" PAGE("10", "5", "0", "5", "5")));
    const struct traffic first = scrape;
    for (unsigned node = 0; node <= NODES_MAX; node++) {
        assert_near(traffic_record(&history, &first).up_s, node > 0 ? 10 : 0);
        scrape.started_s += 0.00001;
        scrape.up_s = 20 + node;
        assert_int_equal(traffic_record(&history, &scrape).bucket_count, 0);
        if (node == NODES_MAX - 1) /* one node too many has replaced the oldest */
            assert_int_equal(traffic_record(&history, &first).bucket_count, 0);
    }
}

TEST(an_incomplete_or_foreign_metrics_page_is_rejected)
{
    static const char cut[] =
        "cairn_uptime_seconds 4\ncairn_epoch_lag_seconds 1\ncairn_settle_lag_epochs 1\n"
        "cairn_commit_duration_seconds_bucket{le=\"";
    static const char *const pages[] = {
        "",
        "{\"status\":404}",
        "cairn_uptime_seconds 4\n",
        cut,
    };
    struct traffic traffic;
    for (size_t i = 0; i < sizeof pages / sizeof pages[0]; i++)
        assert_false(traffic_read(&traffic, pages[i]));
}
