/* cairn-follow: load generator for a hunt's event feed. */
#include <argp.h>
#include <stdio.h>
#include <string.h>
#include <sys/resource.h>

#include "chaos/load/follow.h"
#include "node/base/option.h"
#include "node/base/token_file.h"
#include "node/http/http_option.h"
#include "node/http/http_trust.h"

#define TARGETS_MAX 64

/* Descriptors needed in addition to the streams. */
#define DESCRIPTORS_SPARE 64

const char *argp_program_version = "cairn-follow " CAIRN_VERSION;

static const char about[] =
    "Open many streams of a hunt's event feed, starting at the latest event.\vPrints `reading` "
    "once all streams are open, and a JSON report on SIGINT or SIGTERM. A reader whose stream "
    "breaks resumes from its last event id at the next target.\n\nExit code: 0 if the run "
    "completed, 1 if it failed, 2 on a usage error.";

enum { KEY_CA = 256 };

struct follow_arguments {
    struct follow_options follow;
    const char *token_file, *ca_file;
    struct http_url targets[TARGETS_MAX];
    char token[TOKEN_BYTES];
};

static const struct argp_option choices[] = {
    {"target", 't', "URL[,URL...]", 0, "Node URLs, such as http://127.0.0.1:7801", 0},
    {"hunt", 'H', "ID", 0, "Hunt to follow", 0},
    {"readers", 'n', "N", 0, "Total streams (default 100)", 0},
    {"noted", 'm', "N", 0, "Readers whose events are recorded (default 10)", 0},
    {"record", 'o', "FILE", 0, "Write one JSON line per recorded event", 0},
    {"token-file", 'T', "FILE", 0, "File with a back-end or administrator token", 0},
    {"ca", KEY_CA, "FILE", 0, HTTP_OPTION_CA_DOC, 0},
    {0},
};

static void take_targets(struct follow_arguments *arguments, char *text, struct argp_state *state)
{
    char *rest = NULL;
    for (const char *url = strtok_r(text, ",", &rest); url != NULL;
         url = strtok_r(NULL, ",", &rest)) {
        if (arguments->follow.targets_count == TARGETS_MAX)
            argp_error(state, "more than %d targets", TARGETS_MAX);
        if (http_url_parse(&arguments->targets[arguments->follow.targets_count++], url) !=
            STATUS_OK)
            argp_error(state, "invalid URL '%s': expected http://HOST:PORT or https://HOST:PORT",
                       url);
    }
}

static error_t parse(int key, char *text, struct argp_state *state)
{
    struct follow_arguments *arguments = state->input;
    struct follow_options *follow = &arguments->follow;
    switch (key) {
    case 't':
        take_targets(arguments, text, state);
        return 0;
    case 'H':
        follow->hunt = text;
        return 0;
    case 'n':
        follow->readers = option_number32(text, 1, FOLLOW_READERS_MAX, state);
        return 0;
    case 'm':
        follow->noted = option_number32(text, 0, FOLLOW_READERS_MAX, state);
        return 0;
    case 'o':
        follow->record = text;
        return 0;
    case 'T':
        arguments->token_file = text;
        return 0;
    case KEY_CA:
        arguments->ca_file = text;
        return 0;
    case ARGP_KEY_END:
        if (follow->targets_count == 0 || follow->hunt == NULL)
            argp_error(state, "--target and --hunt are required");
        return 0;
    default:
        return ARGP_ERR_UNKNOWN;
    }
}

static bool read_token(struct follow_arguments *arguments)
{
    if (arguments->token_file == NULL)
        return true;
    const enum status status = token_file_read(arguments->token, arguments->token_file);
    if (status != STATUS_OK)
        (void)fprintf(stderr, "cairn-follow: %s: %s\n", arguments->token_file,
                      token_file_refusal(status));
    arguments->follow.token = arguments->token;
    return status == STATUS_OK;
}

static bool allow_descriptors(uint32_t readers)
{
    struct rlimit limit;
    const rlim_t needed = (rlim_t)readers + DESCRIPTORS_SPARE;
    if (getrlimit(RLIMIT_NOFILE, &limit) != 0)
        return false;
    if (limit.rlim_cur >= needed)
        return true;
    limit.rlim_cur = needed;
    return setrlimit(RLIMIT_NOFILE, &limit) == 0;
}

static void print_reading(void)
{
    (void)puts("reading");
    (void)fflush(stdout);
}

static void print(const struct follow_report *report)
{
    (void)printf("{\"reading\":%u,\"opened\":%llu,\"ended\":%llu,\"refused\":%llu,\"events\":%llu,"
                 "\"bytes\":%llu}\n",
                 (unsigned)report->reading, (unsigned long long)report->opened,
                 (unsigned long long)report->ended, (unsigned long long)report->refused,
                 (unsigned long long)report->events, (unsigned long long)report->bytes);
}

int main(int argc, char **argv)
{
    static struct follow_arguments arguments = {.follow = {.readers = 100, .noted = 10}};
    static const struct argp argp = {choices, parse, NULL, about, option_children, NULL, NULL};
    struct follow_report report;
    struct http_trust *trust;
    arguments.follow.targets = arguments.targets;
    option_parse(&argp, argc, argv, &arguments);
    const int code = http_option_trust(&trust, "cairn-follow", arguments.ca_file, arguments.targets,
                                       arguments.follow.targets_count);
    if (code != 0)
        return code;
    if (!read_token(&arguments))
        return 1;
    if (!allow_descriptors(arguments.follow.readers)) {
        (void)fprintf(stderr,
                      "cairn-follow: the descriptor limit is too low for %u streams (ulimit -n)\n",
                      (unsigned)arguments.follow.readers);
        return 1;
    }
    const enum status status = follow_run(&arguments.follow, print_reading, &report);
    http_trust_free(trust);
    if (status != STATUS_OK) {
        (void)fprintf(stderr, "cairn-follow: %s\n",
                      status == STATUS_IO ? "cannot write the record file" : "out of memory");
        return 1;
    }
    print(&report);
    return fflush(stdout) == 0 ? 0 : 1;
}
