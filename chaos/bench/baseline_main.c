/* cairn-rival: the claims of cairn-load, put to Redis or etcd. */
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
    "Simulated players put the claims of cairn-load to a Redis Cluster or to etcd, for "
    "comparison.\v"
    "./dev bench cluster starts these and runs it. --redis takes the primaries in the order of "
    "their slots, which they have in equal shares and with a function `claim`; --etcd its members. "
    "Open and closed loops are those of cairn-load, and so is the report.\n\n"
    "Exit code: 0 the run took place, 1 it could not, 2 wrong usage.";

struct baseline_arguments {
    struct baseline_options baseline;
    struct http_url targets[BASELINE_TARGETS_MAX];
};

static const struct argp_option choices[] = {
    {"redis", 'R', "HOST:PORT[,...]", 0, "Primaries of Redis", 0},
    {"etcd", 'E', "HOST:PORT[,...]", 0, "Members of etcd", 0},
    {"hunt", 'H', "FILE", 0, "The hunt that is played, as GET /v1/hunts/{hunt} shows it", 0},
    {"copies", 'w', "N", 0, "Redis: replicas that must have a claim (0)", 0},
    {"players", 'p', "N", 0, "Simulated players (20000)", 0},
    {"rate", 'r', "CLAIMS_PER_S", 0, "Claims a second in all; 0: as fast as it goes (0)", 0},
    {"seconds", 's', "S", 0, "How long (10)", 0},
    {"connections", 'c', "N", 0, "Connections over all targets (48)", 0},
    {"streams", 'm', "N", 0, "Claims under way at a time on each connection (1)", 0},
    {0},
};

static void take_targets(struct baseline_arguments *arguments,
                         const struct baseline_protocol *protocol, char *text,
                         struct argp_state *state)
{
    struct baseline_options *baseline = &arguments->baseline;
    char *rest = NULL;
    if (baseline->protocol != NULL)
        argp_error(state, "one of --redis and --etcd, once");
    baseline->protocol = protocol;
    for (const char *at = strtok_r(text, ",", &rest); at != NULL; at = strtok_r(NULL, ",", &rest)) {
        if (baseline->targets_count == BASELINE_TARGETS_MAX)
            argp_error(state, "more than %d targets", BASELINE_TARGETS_MAX);
        if (http_url_parse(&arguments->targets[baseline->targets_count++], at) != STATUS_OK)
            argp_error(state, "'%s' is no HOST:PORT that is known", at);
    }
}

static void check_whole(const struct baseline_options *baseline, struct argp_state *state)
{
    if (baseline->targets_count == 0)
        argp_error(state, "--redis or --etcd is missing");
    if (baseline->hunt == NULL)
        argp_error(state, "--hunt is missing");
    if (baseline->connections < baseline->targets_count)
        argp_error(state, "each target needs a connection");
}

static error_t parse(int key, char *text, struct argp_state *state)
{
    struct baseline_arguments *arguments = state->input;
    struct baseline_options *baseline = &arguments->baseline;
    switch (key) {
    case 'R':
        take_targets(arguments, &baseline_redis, text, state);
        return 0;
    case 'E':
        take_targets(arguments, &baseline_etcd, text, state);
        return 0;
    case 'H':
        baseline->hunt = text;
        return 0;
    case 'w':
        baseline->copies = option_number32(text, 0, 5, state);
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
        baseline->connections = option_number32(text, 1, 900, state);
        return 0;
    case 'm':
        baseline->streams = option_number32(text, 1, BASELINE_STREAMS_MAX, state);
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
        .baseline = {.players = 20000, .seconds = 10, .connections = 48, .streams = 1}};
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
