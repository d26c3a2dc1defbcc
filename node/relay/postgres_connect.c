#include "node/relay/postgres_connect.h"

#include <stdlib.h>
#include <string.h>

#include "node/relay/postgres_query.h"

struct postgres_default {
    const char *name, *value;
};

/* The environment has the lowest precedence in libpq, so defaults go there where possible. */
static const struct postgres_default variables[] = {
    {"PGAPPNAME", "cairn-relay"},
    {"PGCONNECT_TIMEOUT", "10"},
    {"PGTARGETSESSIONATTRS", "read-write"}, /* skip the standbys among the URL's hosts */
};

/* These have no variable. tcp_user_timeout applies only while data or a probe is unacknowledged,
 * and the kernel's first probe would come after two hours. */
static const struct postgres_default keywords[] = {
    {"tcp_user_timeout", POSTGRES_SILENCE_MS},
    {"keepalives_idle", "10"},
    {"keepalives_interval", "5"},
};

#define KEYWORDS (sizeof keywords / sizeof keywords[0])

/* Returns NULL if the keyword is not set. */
static const char *find_option(const PQconninfoOption *options, const char *keyword)
{
    for (; options != NULL && options->keyword != NULL; options++) {
        if (strcmp(options->keyword, keyword) == 0)
            return options->val;
    }
    return NULL;
}

/* After an unescaped @ or / in the password, libpq takes a part of it for the host or the port,
 * which its messages quote. A socket's name may contain an @. */
static bool has_plausible_address(const PQconninfoOption *options)
{
    const char *host = find_option(options, "host"), *port = find_option(options, "port");
    if (port != NULL && port[strspn(port, "0123456789, ")] != '\0')
        return false;
    return host == NULL || host[0] == '@' || strchr(host, '/') != NULL || strchr(host, '@') == NULL;
}

enum status postgres_connect_setup(const char *url)
{
    PQconninfoOption *options = PQconninfoParse(url, NULL);
    enum status status =
        options != NULL && has_plausible_address(options) ? STATUS_OK : STATUS_INVALID;
    /* PQconndefaults knows only the service that the environment names. */
    const char *service = find_option(options, "service");
    if (service != NULL && setenv("PGSERVICE", service, 1) != 0)
        status = STATUS_NO_MEMORY;
    PQconninfoFree(options);
    for (size_t i = 0; i < sizeof variables / sizeof variables[0]; i++) {
        const char *own = getenv(variables[i].name);
        if ((own == NULL || own[0] == '\0') &&
            setenv(variables[i].name, variables[i].value, 1) != 0)
            status = STATUS_NO_MEMORY;
    }
    return status;
}

static void ignore_notice(void *context, const char *notice)
{
    (void)context;
    (void)notice;
}

PGconn *postgres_connect(const struct sink_settings *settings, struct sink_fault *fault)
{
    /* Later entries win, and NULL values are ignored. The events are UTF-8, so any other client
     * encoding would garble them. */
    const char *names[KEYWORDS + 4] = {[KEYWORDS] = "dbname", "password", "client_encoding"};
    const char *values[KEYWORDS + 4] = {[KEYWORDS] = settings->to, settings->secret, "UTF8"};
    PQconninfoOption *own = PQconndefaults();
    for (size_t i = 0; i < KEYWORDS; i++) {
        names[i] = keywords[i].name;
        values[i] = find_option(own, names[i]) == NULL ? keywords[i].value : NULL;
    }
    PQconninfoFree(own);
    PGconn *connection = PQconnectdbParams(names, values, 1);
    if (PQstatus(connection) != CONNECTION_OK) {
        sink_fault_set(fault, "", PQerrorMessage(connection));
        PQfinish(connection);
        return NULL;
    }
    (void)PQsetNoticeProcessor(connection, ignore_notice, NULL);
    return connection;
}
