/* cairn-rival: sends cairn-load's workload to a Valkey or Redis Cluster. */
#include <argp.h>
#include <stdio.h>
#include <string.h>
#include <sys/random.h>

#include "chaos/bench/baseline.h"
#include "chaos/bench/baseline_link.h"
#include "chaos/load/load_print.h"
#include "node/base/option.h"

const char *argp_program_version = "cairn-rival " CAIRN_VERSION;

static const char about[] =
    "Send cairn-load's workload to a Valkey or Redis Cluster, as a baseline for comparison.\v"
    "`./dev bench versus` starts those servers and runs this program. List the primaries in "
    "hash-slot order; each must own an equal share of the slots, and have a replica and the "
    "functions `claim`, `page` and `board`. Open and closed loops and the report are the same as "
    "in cairn-load.\n\n"
    "Exit code: 0 if the run completed, 1 if it failed, 2 on a usage error.";

struct baseline_arguments {
    struct baseline_options baseline;
    struct http_url targets[BASELINE_TARGETS_MAX];
};

enum { KEY_PAGES = 256, KEY_BOARDS, KEY_EACH_SECOND };

static const struct argp_option choices[] = {
    {"redis", 'R', "HOST:PORT[,...]", 0, "The primaries", 0},
    {"hunt", 'H', "FILE", 0, "Hunt to play, as returned by GET /v1/hunts/{hunt}", 0},
    {"players", 'p', "N", 0, "Simulated players (default 20000)", 0},
    {"rate", 'r', "CLAIMS_PER_S", 0, "Total claims per second; 0 for a closed loop (default 0)", 0},
    {"seconds", 's', "S", 0, "Duration in seconds (default 10)", 0},
    {"connections", 'c', "N", 0, "Total connections (default 48)", 0},
    {"batch", 'b', "B", 0, "Claims per request: a pipeline with one WAIT (default 1)", 0},
    {"pages", KEY_PAGES, "PERCENT", 0, "Share of requests that read a player (default 0)", 0},
    {"boards", KEY_BOARDS, "PERCENT", 0, "Share of requests that read a board (default 0)", 0},
    {"each-second", KEY_EACH_SECOND, NULL, 0, "Before the report, print a line of JSON each second",
     0},
    {0},
};

static void take_targets(struct baseline_arguments *arguments, char *text, struct argp_state *state)
{
    struct baseline_options *baseline = &arguments->baseline;
    char *rest = NULL;
    for (const char *at = strtok_r(text, ",", &rest); at != NULL; at = strtok_r(NULL, ",", &rest)) {
        if (baseline->targets_count == BASELINE_TARGETS_MAX)
            argp_error(state, "more than %d targets", BASELINE_TARGETS_MAX);
        if (http_url_parse(&arguments->targets[baseline->targets_count++], at) != STATUS_OK)
            argp_error(state, "'%s' is not a resolvable HOST:PORT", at);
    }
}

static void check_whole(const struct baseline_options *baseline, struct argp_state *state)
{
    if (baseline->targets_count == 0)
        argp_error(state, "--redis is required");
    if (baseline->hunt == NULL)
        argp_error(state, "--hunt is required");
    if (baseline->connections < baseline->targets_count)
        argp_error(state, "--connections must be at least the number of targets");
    if (baseline->reads.pages + baseline->reads.boards > 100)
        argp_error(state, "--pages and --boards must add up to at most 100");
}

static error_t parse(int key, char *text, struct argp_state *state)
{
    struct baseline_arguments *arguments = state->input;
    struct baseline_options *baseline = &arguments->baseline;
    switch (key) {
    case 'R':
        take_targets(arguments, text, state);
        return 0;
    case 'H':
        baseline->hunt = text;
        return 0;
    case 'p':
        baseline->players = option_number32(text, 1, LOAD_PLAYERS_MAX, state);
        return 0;
    case 'r':
        baseline->rate = option_number(text, 0, LOAD_RATE_MAX, state);
        return 0;
    case 's':
        baseline->seconds = option_number32(text, 1, LOAD_SECONDS_MAX, state);
        return 0;
    case 'c':
        baseline->connections = option_number32(text, 1, LOAD_CONNECTIONS_MAX, state);
        return 0;
    case 'b':
        baseline->batch = option_number32(text, 1, BASELINE_BATCH_MAX, state);
        return 0;
    case KEY_PAGES:
        baseline->reads.pages = option_number32(text, 0, 100, state);
        return 0;
    case KEY_BOARDS:
        baseline->reads.boards = option_number32(text, 0, 100, state);
        return 0;
    case KEY_EACH_SECOND:
        baseline->each_second = true;
        return 0;
    case ARGP_KEY_ARG:
        argp_error(state, "unexpected argument '%s'", text);
        return 0;
    case ARGP_KEY_END:
        check_whole(baseline, state);
        return 0;
    default:
        return ARGP_ERR_UNKNOWN;
    }
}

int main(int argc, char **argv)
{
    static struct baseline_arguments arguments = {
        .baseline = {.players = 20000, .seconds = 10, .connections = 48, .batch = 1}};
    static struct load_report report;
    static const struct argp argp = {choices, parse, NULL, about, option_children, NULL, NULL};
    arguments.baseline.targets = arguments.targets;
    if (getrandom(&arguments.baseline.seed, sizeof arguments.baseline.seed, 0) !=
        (ssize_t)sizeof arguments.baseline.seed)
        return 1;
    option_parse(&argp, argc, argv, &arguments);
    if (baseline_run(&arguments.baseline, &report) != STATUS_OK) {
        (void)fprintf(stderr, "cairn-rival: %s\n", report.problem);
        return 1;
    }
    load_print_json(stdout, &report);
    return fflush(stdout) == 0 ? 0 : 1;
}
