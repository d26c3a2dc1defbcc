#include "node/routes/cache/origins.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/bounds.h"
#include "cluster/base/check.h"
#include "cluster/system/system_state.h"

struct origins {
    pthread_mutex_t mutex; /* guards changes, and other threads' reads of the list */
    atomic_uint count;
    char list[NODES_MAX][ADDRESS_LENGTH_MAX + 1]; /* URLs, which may have a path */
};

size_t origins_length(const char *url)
{
    const char *scheme_end = strstr(url, "://");
    const char *host = scheme_end != NULL ? scheme_end + 3 : url;
    return (size_t)(host - url) + strcspn(host, "/");
}

static bool has_origin(const char *url, const char *origin)
{
    const size_t length = origins_length(url);
    return strncmp(url, origin, length) == 0 && origin[length] == '\0';
}

struct origins *origins_new(void)
{
    struct origins *origins = calloc(1, sizeof *origins);
    if (origins != NULL)
        (void)pthread_mutex_init(&origins->mutex, NULL);
    return origins;
}

void origins_free(struct origins *origins)
{
    if (origins != NULL)
        (void)pthread_mutex_destroy(&origins->mutex);
    free(origins);
}

static bool is_current(const struct origins *origins, const char *const *list, unsigned count)
{
    bool same = origins->count == count;
    for (unsigned i = 0; i < count && same; i++)
        same = strcmp(origins->list[i], list[i]) == 0;
    return same;
}

void origins_update(struct origins *origins, const struct system_state *system)
{
    const char *list[NODES_MAX];
    unsigned count = 0;
    const uint32_t members = system_state_members(system);
    CHECK(members <= NODES_MAX);
    for (uint32_t i = 0; i < members; i++) {
        const char *address = system_state_member(system, i)->public;
        if (address[0] != '\0')
            list[count++] = address;
    }
    if (is_current(origins, list, count))
        return;
    (void)pthread_mutex_lock(&origins->mutex);
    for (unsigned i = 0; i < count; i++)
        (void)snprintf(origins->list[i], sizeof origins->list[i], "%s", list[i]);
    origins->count = count;
    (void)pthread_mutex_unlock(&origins->mutex);
}

bool origins_allow(void *context, const char *origin)
{
    struct origins *origins = context;
    bool found = false;
    if (origin == NULL)
        return origins->count > 0;
    (void)pthread_mutex_lock(&origins->mutex);
    for (unsigned i = 0; i < origins->count && !found; i++)
        found = has_origin(origins->list[i], origin);
    (void)pthread_mutex_unlock(&origins->mutex);
    return found;
}
