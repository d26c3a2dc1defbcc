#include "node/relay/secrets.h"

#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>

#define CREDENTIALS_PREFIX "-----BEGIN" /* of NATS credentials, as written by `nsc` */

static bool succeeded(enum status status, const char *name)
{
    if (status != STATUS_OK)
        (void)fprintf(stderr, "cairn-relay: %s: %s\n", name, token_file_refusal(status));
    return status == STATUS_OK;
}

/* A pipe can be read only once. */
static bool is_regular_file(const char *path)
{
    struct stat about;
    return stat(path, &about) == 0 && S_ISREG(about.st_mode);
}

static bool load_token(struct relay_secrets *secrets, struct feed_settings *feed)
{
    if (secrets->token_file != NULL) {
        feed->token = secrets->token;
        feed->token_file = is_regular_file(secrets->token_file) ? secrets->token_file : NULL;
        return succeeded(token_file_read(secrets->token, secrets->token_file), secrets->token_file);
    }
    if (secrets->token_value == NULL)
        return true;
    const struct secret_source source = {.name = "CAIRN_TOKEN", .value = secrets->token_value};
    feed->token = secrets->token;
    return succeeded(token_read_first(secrets->token, &source), source.name);
}

static bool is_credentials(const char *text)
{
    return strncmp(text, CREDENTIALS_PREFIX, strlen(CREDENTIALS_PREFIX)) == 0;
}

static bool is_credentials_file(const char *path)
{
    char start[sizeof CREDENTIALS_PREFIX];
    FILE *file = is_regular_file(path) ? fopen(path, "re") : NULL;
    if (file == NULL)
        return false;
    const bool found = fgets(start, sizeof start, file) != NULL && is_credentials(start);
    (void)fclose(file);
    return found;
}

static bool load_secret_file(struct relay_secrets *secrets, struct sink_settings *sink)
{
    const enum status status = token_file_read(secrets->secret, secrets->secret_file);
    /* The permissions have passed by then, but the first line of credentials contains spaces. */
    if (status == STATUS_INVALID && is_credentials_file(secrets->secret_file)) {
        sink->credentials_file = secrets->secret_file;
        return true;
    }
    sink->secret = secrets->secret;
    return succeeded(status, secrets->secret_file);
}

/* libnats reads credentials only from a path, and the file system may be read-only. The descriptor
 * stays open, because they are read again for each connection. */
static bool load_credentials_value(struct relay_secrets *secrets, struct sink_settings *sink)
{
    const int descriptor = memfd_create("credentials", MFD_CLOEXEC);
    if (descriptor < 0 || dprintf(descriptor, "%s\n", secrets->secret_value) < 0)
        return succeeded(STATUS_IO, "cannot store the NATS credentials in memory");
    (void)snprintf(secrets->credentials_path, sizeof secrets->credentials_path, "/proc/self/fd/%d",
                   descriptor);
    sink->credentials_file = secrets->credentials_path;
    return true;
}

bool secrets_load(struct relay_secrets *secrets, struct feed_settings *feed,
                  struct sink_settings *sink)
{
    if (!load_token(secrets, feed))
        return false;
    if (secrets->secret_file != NULL)
        return load_secret_file(secrets, sink);
    if (secrets->secret_value != NULL && is_credentials(secrets->secret_value))
        return load_credentials_value(secrets, sink);
    sink->secret = secrets->secret_value;
    return true;
}
