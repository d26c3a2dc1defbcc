#include "node/ctl/defaults.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"

const char *defaults_get(const char *name)
{
    const char *value = getenv(name);
    return value != NULL && value[0] != '\0' ? value : NULL;
}

/* The second variable is the node's, so that cairnctl works in its container. */
struct secret_source defaults_token(void)
{
    const char *name = defaults_get("CAIRN_TOKEN") != NULL ? "CAIRN_TOKEN" : "CAIRN_ADMIN_TOKEN";
    return (struct secret_source){.name = name, .value = defaults_get(name)};
}

static bool is_known(const char *name)
{
    return strcmp(name, DEFAULT_NODE) == 0 || strcmp(name, DEFAULT_CA) == 0 ||
           strcmp(name, DEFAULT_CONNECT_TO) == 0 || strcmp(name, DEFAULT_TOKEN_FILE) == 0;
}

static bool environment_outranks(const char *name)
{
    return defaults_get(name) != NULL ||
           (strcmp(name, DEFAULT_TOKEN_FILE) == 0 && defaults_token().value != NULL);
}

/* Returns what is wrong with the line, or NULL. */
static const char *take_line(char *line)
{
    line += strspn(line, " \t");
    line[strcspn(line, "\r\n")] = '\0';
    if (line[0] == '\0' || line[0] == '#')
        return NULL;
    char *value = strchr(line, '=');
    if (value != NULL)
        *value++ = '\0';
    if (value == NULL || !is_known(line))
        return "expected NAME=VALUE, where NAME is " DEFAULT_NODE ", " DEFAULT_CA
               ", " DEFAULT_CONNECT_TO " or " DEFAULT_TOKEN_FILE;
    return environment_outranks(line) || setenv(line, value, 1) == 0 ? NULL : strerror(errno);
}

static bool take_lines(FILE *file, const char *path)
{
    char *line = NULL;
    size_t capacity = 0;
    const char *why = NULL;
    unsigned number = 0;
    while (why == NULL && feof(file) == 0) {
        number++;
        if (getline(&line, &capacity, file) >= 0)
            why = take_line(line);
        else if (feof(file) == 0)
            why = strerror(errno);
    }
    if (why != NULL)
        (void)fprintf(stderr, "cairnctl: %s:%u: %s\n", path, number, why);
    free(line);
    return why == NULL;
}

bool defaults_load_file(void)
{
    const char *named = defaults_get(DEFAULTS_FILE_VARIABLE);
    const char *path = named != NULL ? named : DEFAULTS_FILE;
    FILE *file = fopen(path, "re");
    if (file == NULL && named == NULL)
        return true;
    if (file == NULL) {
        (void)fprintf(stderr, "cairnctl: %s: %s\n", path, strerror(errno));
        return false;
    }
    /* The lines call setenv(), which may invalidate what getenv() has returned. */
    char *copy = strdup(path);
    CHECK(copy != NULL);
    const bool valid = take_lines(file, copy);
    free(copy);
    (void)fclose(file);
    return valid;
}
