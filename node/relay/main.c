/* cairn-relay: delivers a hunt's events to PostgreSQL, NATS JetStream or a webhook. */
#include <argp.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <curl/curl.h>
#include <sodium.h>

#include "cluster/base/ids.h"
#include "node/base/exit_code.h"
#include "node/base/log.h"
#include "node/base/option.h"
#include "node/relay/relay.h"
#include "node/relay/secrets.h"
#include "node/relay/stop.h"

#define ADDRESS_MAX  512
#define NODES_BYTES  8192
#define ATTEMPTS     12
#define ATTEMPTS_MAX 100

const char *argp_program_version = "cairn-relay " CAIRN_VERSION;

static const char about[] =
    "Deliver a hunt's events to PostgreSQL, NATS JetStream or a webhook.\vThe scheme of --to "
    "selects the sink:\n\n  postgresql://USER@HOST/DATABASE\n      Rows of the table hunt_events, "
    "exactly once.\n  nats://HOST:4222 or tls://HOST:4222\n      Messages of a JetStream stream, "
    "exactly once. Range 3 has the\n      subject cairn.HUNT.3.\n  https://HOST/PATH\n      "
    "Standard Webhooks (standardwebhooks.com), at least once.\n      Duplicates have the same "
    "webhook-id.\n\nMissing tables or streams are created. The relay resumes from what has reached "
    "the sink, so it can be killed at any time, stay down indefinitely, or run twice. It retries "
    "while a node or the sink is unavailable.\n\nFiles with secrets must not be world-readable. "
    "--secret-file holds the database password; USER:PASSWORD, a token or credentials for NATS; or "
    "the webhook secret (whsec_...). libpq's own settings also work. The token file is read again "
    "for each "
    "connection to a node.\n\nEnvironment variables supply defaults:\n\n"
    "  CAIRN_NODE\n      For --from.\n  CAIRN_CA\n      For --ca.\n"
    "  CAIRN_TOKEN_FILE\n      For --token-file.\n"
    "  CAIRN_TOKEN\n      The token itself, if there is no token file.\n"
    "  CAIRN_RELAY_TO\n      For --to. It keeps a password out of the process list.\n"
    "  CAIRN_RELAY_SECRET\n      The secret itself, if there is no --secret-file."
    "\n\nExit code: 0 if stopped by a signal, 1 on an unrecoverable error, 2 on a usage "
    "error.";

enum { KEY_CA = 256, KEY_TO_CA, KEY_STATE, KEY_STREAM, KEY_CURSOR, KEY_ATTEMPTS, KEY_AGAIN };

struct relay_arguments {
    struct relay_settings relay;
    struct sink_settings sink;
    struct relay_secrets secrets;
    bool json;
    const char *nodes_variable;
    char nodes[NODES_BYTES];
};

static const struct argp_option choices[] = {
    {"from", 'f', "URL[,URL...]", 0, "Node URLs for failover, such as http://127.0.0.1:7801", 0},
    {"hunt", 'H', "ID", 0, "Hunt whose events are relayed", 0},
    {"to", 't', "URL", 0, "URL of the sink (see below)", 0},
    {"token-file", 'T', "FILE", 0, "File with a back-end or administrator token", 0},
    {"ca", KEY_CA, "FILE", 0, "CA certificates (PEM) for the nodes", 0},
    {"secret-file", 's', "FILE", 0, "File with the sink's secret", 0},
    {"to-ca", KEY_TO_CA, "FILE", 0,
     "CA certificates (PEM) for NATS or the webhook; for PostgreSQL, put sslrootcert=FILE in the "
     "URL",
     0},
    {"stream", KEY_STREAM, "NAME", 0, "JetStream: stream name (default cairn-HUNT)", 0},
    {"state", KEY_STATE, "FILE", 0,
     "Webhooks: file for the cursor; undeliverable events go to FILE.dead", 0},
    {"attempts", KEY_ATTEMPTS, "N", 0,
     "Webhooks: attempts for an event that is rejected while others succeed (default 12); five "
     "times as many after timeouts",
     0},
    {"again", KEY_AGAIN, NULL, 0, "Webhooks: first redeliver the events in FILE.dead", 0},
    {"cursor", KEY_CURSOR, "CURSOR", 0,
     "Cursor for the first run, or `latest` (default: the start of the hunt)", 0},
    {"json", 'j', NULL, 0, "Log in JSON", 0},
    {0},
};

/* Returns a copy that lasts until the exit, or NULL if the variable is unset or empty. Drops the
 * newline that ends a value which was made from a file. */
static const char *variable(const char *name, struct argp_state *state)
{
    const char *value = getenv(name);
    size_t length = value != NULL ? strlen(value) : 0;
    while (length > 0 && (value[length - 1] == '\n' || value[length - 1] == '\r'))
        length--;
    if (length == 0)
        return NULL;
    const char *copy = strndup(value, length);
    if (copy == NULL)
        argp_failure(state, EXIT_FAILURE, errno, "%s", name);
    return copy;
}

static void take_nodes(struct relay_arguments *arguments, const char *text,
                       struct argp_state *state)
{
    struct feed_settings *feed = &arguments->relay.feed;
    char *rest = arguments->nodes;
    if (strlen(text) >= sizeof arguments->nodes)
        argp_error(state, "--from is too long");
    (void)snprintf(arguments->nodes, sizeof arguments->nodes, "%s", text);
    feed->nodes_count = 0;
    for (char *url; (url = option_next_entry(&rest)) != NULL;) {
        size_t length = strlen(url);
        while (length > 0 && url[length - 1] == '/')
            url[--length] = '\0';
        if ((strncmp(url, "http://", 7) != 0 && strncmp(url, "https://", 8) != 0) ||
            length >= ADDRESS_MAX)
            argp_error(state, "invalid URL '%s': expected http://HOST:PORT or https://HOST:PORT",
                       url);
        if (feed->nodes_count == FEED_NODES_MAX)
            argp_error(state, "more than %d nodes", FEED_NODES_MAX);
        feed->nodes[feed->nodes_count++] = url;
    }
}

static void take_hunt(struct relay_arguments *arguments, const char *text, struct argp_state *state)
{
    struct name name;
    if (name_set(&name, text, strlen(text)) != STATUS_OK)
        argp_error(state, "invalid hunt id '%s': expected 1 to 63 characters of a-z, 0-9 and -",
                   text);
    arguments->relay.feed.hunt = arguments->sink.hunt = text;
}

static void take_environment(struct relay_arguments *arguments, struct argp_state *state)
{
    if (arguments->relay.feed.nodes_count == 0)
        arguments->nodes_variable = variable("CAIRN_NODE", state);
    if (arguments->nodes_variable != NULL)
        take_nodes(arguments, arguments->nodes_variable, state);
    if (arguments->relay.feed.ca_file == NULL)
        arguments->relay.feed.ca_file = variable("CAIRN_CA", state);
    if (arguments->sink.to == NULL)
        arguments->sink.to = variable("CAIRN_RELAY_TO", state);
    if (arguments->secrets.token_file == NULL)
        arguments->secrets.token_file = variable("CAIRN_TOKEN_FILE", state);
    arguments->secrets.token_value = variable("CAIRN_TOKEN", state);
    arguments->secrets.secret_value = variable("CAIRN_RELAY_SECRET", state);
}

static void check_whole(struct relay_arguments *arguments, struct argp_state *state)
{
    if (arguments->relay.feed.nodes_count == 0)
        argp_error(state, "--from or CAIRN_NODE is required");
    if (arguments->sink.hunt == NULL)
        argp_error(state, "--hunt is required");
    if (arguments->sink.to == NULL)
        argp_error(state, "--to or CAIRN_RELAY_TO is required");
}

static error_t parse(int key, char *text, struct argp_state *state)
{
    struct relay_arguments *arguments = state->input;
    switch (key) {
    case ARGP_KEY_INIT:
        state->child_inputs[0] = NULL;
        return 0;
    case 'f':
        take_nodes(arguments, text, state);
        return 0;
    case 'H':
        take_hunt(arguments, text, state);
        return 0;
    case 't':
        arguments->sink.to = text;
        return 0;
    case 'T':
        arguments->secrets.token_file = text;
        return 0;
    case 's':
        arguments->secrets.secret_file = text;
        return 0;
    case KEY_CA:
        arguments->relay.feed.ca_file = text;
        return 0;
    case KEY_TO_CA:
        arguments->sink.ca_file = text;
        return 0;
    case KEY_STREAM:
        arguments->sink.stream = text;
        return 0;
    case KEY_STATE:
        arguments->sink.state_file = text;
        return 0;
    case KEY_ATTEMPTS:
        arguments->sink.attempts = option_number32(text, 1, ATTEMPTS_MAX, state);
        return 0;
    case KEY_AGAIN:
        arguments->sink.again = true;
        return 0;
    case KEY_CURSOR:
        if (!cursor_is_valid(text))
            argp_error(state, "invalid cursor '%s'", text);
        arguments->relay.begin = text;
        return 0;
    case 'j':
        arguments->json = true;
        return 0;
    case ARGP_KEY_ARG:
        argp_error(state, "unexpected argument '%s'", text);
        return 0;
    case ARGP_KEY_END:
        take_environment(arguments, state);
        check_whole(arguments, state);
        return 0;
    default:
        return ARGP_ERR_UNKNOWN;
    }
}

static struct sink *choose_sink(const struct sink_settings *settings)
{
    static const struct {
        const char *begins;
        struct sink *(*sink)(const struct sink_settings *settings);
    } kinds[] = {
        {"postgresql://", postgres_sink}, {"postgres://", postgres_sink},
        {"nats://", jetstream_sink},      {"tls://", jetstream_sink},
        {"https://", webhook_sink},       {"http://", webhook_sink},
    };
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        if (strncmp(settings->to, kinds[i].begins, strlen(kinds[i].begins)) == 0)
            return kinds[i].sink(settings);
    }
    (void)fputs("cairn-relay: --to must start with postgresql://, nats://, tls:// or https://\n",
                stderr);
    return NULL;
}

int main(int argc, char **argv)
{
    static struct relay_arguments arguments = {.relay = {.begin = ""},
                                               .sink = {.attempts = ATTEMPTS}};
    static const struct argp argp = {choices, parse, NULL, about, option_children, NULL, NULL};
    /* First, because PID 1 of a container ignores a signal that has no handler. */
    if (stop_setup() != STATUS_OK || sodium_init() < 0 ||
        curl_global_init(CURL_GLOBAL_DEFAULT) != CURLE_OK) {
        (void)fprintf(stderr, "cairn-relay: cannot start: %s\n", strerror(errno));
        return EXIT_FAILURE;
    }
    option_parse(&argp, argc, argv, &arguments);
    log_setup(LOG_LEVEL_INFO, arguments.json ? LOG_FORMAT_JSON : LOG_FORMAT_TEXT);
    if (!secrets_load(&arguments.secrets, &arguments.relay.feed, &arguments.sink))
        return EXIT_FAILURE;
    struct sink *sink = choose_sink(&arguments.sink);
    return sink != NULL ? relay_run(&arguments.relay, sink) : EXIT_USAGE;
}
