/* cairn-bench: the engine microbenchmark. */
#include <argp.h>
#include <stdio.h>
#include <unistd.h>

#include "chaos/bench/bench.h"
#include "chaos/bench/bench_hunt.h"
#include "chaos/bench/bench_print.h"
#include "node/base/option.h"

const char *argp_program_version = "cairn-bench " CAIRN_VERSION;

static const char about[] =
    "Benchmark the engine alone: log entries in, results out, on one core.\vSimulated players, "
    "spread over the ranges of one node, play a synthetic hunt: 60% of the claims hit nothing or a "
    "closed treasure, 30% a treasure already found, and 10% a new one. Ten epochs are played; each "
    "is closed in all ranges, merged into the global board and settled.\n\nTimes are CPU time. "
    "close_ms, merge_ms and settle_ms are medians over the epochs. allocations counts heap "
    "allocations while judging. bytes_per_player is a player's record plus its share of the index; "
    "rss_bytes_per_player is the measured growth of the process.\n\nExit code: 0 on success, 1 "
    "if out of memory, 2 on a usage error.";

struct bench_arguments {
    struct bench_options bench;
    bool json;
};

static const struct argp_option choices[] = {
    {"players", 'p', "N", 0, "Simulated players (default 100000)", 0},
    {"claims", 'c', "N", 0, "Claims to measure (default 10000000)", 0},
    {"treasures", 't', "N", 0, "Treasures in the hunt (default 64)", 0},
    {"routes", 'r', NULL, 0,
     "Play a hunt of 128 treasures with a shuffled route of 64 stations, 16 of them groups. A "
     "tenth "
     "of the claims are off the player's route",
     0},
    {"json", 'j', NULL, 0, "Print the report as JSON", 0},
    {0},
};

static error_t parse(int key, char *text, struct argp_state *state)
{
    struct bench_arguments *arguments = state->input;
    struct bench_options *bench = &arguments->bench;
    switch (key) {
    case 'p':
        bench->players = (uint32_t)option_number(text, 1, BENCH_PLAYERS_MAX, state);
        return 0;
    case 'c':
        bench->claims = option_number(text, BENCH_EPOCHS, BENCH_CLAIMS_MAX, state);
        return 0;
    case 't':
        bench->treasures = (uint16_t)option_number(text, 1, TREASURES_MAX, state);
        return 0;
    case 'r':
        bench->routes = true;
        return 0;
    case ARGP_KEY_END:
        if (bench->routes && bench->treasures != 0)
            argp_error(state, "--routes has its own treasures; omit --treasures");
        if (bench->treasures == 0)
            bench->treasures = bench->routes ? BENCH_ROUTE_TREASURES : 64;
        return 0;
    case 'j':
        arguments->json = true;
        return 0;
    case ARGP_KEY_ARG:
        argp_error(state, "unexpected argument '%s'", text);
        return 0;
    default:
        return ARGP_ERR_UNKNOWN;
    }
}

int main(int argc, char **argv)
{
    struct bench_arguments arguments = {.bench = {.players = 100000, .claims = 10000000}};
    static const struct argp argp = {choices, parse, NULL, about, option_children, NULL, NULL};
    option_parse(&argp, argc, argv, &arguments);
    arguments.bench.shows_progress = !arguments.json && isatty(STDERR_FILENO) != 0;

    struct bench_report report;
    if (bench_run(&arguments.bench, &report) != STATUS_OK) {
        (void)fputs("cairn-bench: out of memory\n", stderr);
        return 1;
    }
    if (arguments.json)
        bench_print_json(stdout, &report);
    else
        bench_print_table(stdout, &report);
    return fflush(stdout) == 0 ? 0 : 1;
}
