#include "node/peers/lookup.h"

#include <netdb.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>

/* The resolver thread or the owner frees the lookup, whichever finishes last. */
enum { RESOLVING, ANSWERED, GIVEN_UP };

struct lookup {
    atomic_int state;
    struct address address;
    int error; /* of getaddrinfo */
    struct endpoints endpoints;
};

static void add_endpoint(struct endpoints *endpoints, const struct addrinfo *info, uint16_t port)
{
    char host[NI_MAXHOST];
    endpoints->truncated = endpoints->count == ENDPOINTS_MAX;
    if (endpoints->truncated || getnameinfo(info->ai_addr, info->ai_addrlen, host, sizeof host,
                                            NULL, 0, NI_NUMERICHOST) != 0)
        return;
    char *endpoint = endpoints->list[endpoints->count];
    const bool brackets = info->ai_family == AF_INET6;
    struct address parsed;
    const int length = snprintf(endpoint, ENDPOINT_BYTES, "tcp://%s%s%s:%u", brackets ? "[" : "",
                                host, brackets ? "]" : "", (unsigned)port);
    /* Skips scoped addresses ("%eth0"), which are valid on one interface only. */
    if (length > 0 && length < ENDPOINT_BYTES && address_parse_peer(&parsed, endpoint) == STATUS_OK)
        endpoints->count++;
}

static void *resolve(void *argument)
{
    struct lookup *lookup = argument;
    const struct addrinfo hints = {.ai_family = AF_UNSPEC, .ai_socktype = SOCK_STREAM};
    struct addrinfo *list = NULL;
    lookup->error = getaddrinfo(lookup->address.host, NULL, &hints, &list);
    for (const struct addrinfo *at = list; lookup->error == 0 && at != NULL; at = at->ai_next)
        add_endpoint(&lookup->endpoints, at, lookup->address.port);
    if (lookup->error == 0)
        freeaddrinfo(list);
    if (atomic_exchange(&lookup->state, ANSWERED) == GIVEN_UP)
        free(lookup);
    return NULL;
}

struct lookup *lookup_begin(const struct address *address)
{
    struct lookup *lookup = calloc(1, sizeof *lookup);
    if (lookup == NULL)
        return NULL;
    lookup->address = *address;
    pthread_t thread;
    if (pthread_create(&thread, NULL, resolve, lookup) != 0) {
        free(lookup);
        return NULL;
    }
    (void)pthread_detach(thread);
    return lookup;
}

const struct endpoints *lookup_answer(struct lookup *lookup, const char **ret_why)
{
    if (atomic_load(&lookup->state) != ANSWERED)
        return NULL;
    *ret_why = lookup->error != 0 ? gai_strerror(lookup->error) : "the name has no address";
    return &lookup->endpoints;
}

void lookup_end(struct lookup *lookup)
{
    if (lookup != NULL && atomic_exchange(&lookup->state, GIVEN_UP) == ANSWERED)
        free(lookup);
}
