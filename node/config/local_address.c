#include "node/config/local_address.h"

#include <netdb.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

static bool can_bind(const struct addrinfo *address)
{
    const int fd = socket(address->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (fd < 0)
        return false;
    const bool bound = bind(fd, address->ai_addr, address->ai_addrlen) == 0;
    (void)close(fd);
    return bound;
}

/* Skips link-local addresses, whose scope ("%eth0") a configured address cannot have. */
static bool find(char ret_address[LOCAL_ADDRESS_BYTES], const struct addrinfo *list, int family)
{
    for (const struct addrinfo *at = list; at != NULL; at = at->ai_next) {
        char host[INET6_ADDRSTRLEN];
        if (at->ai_family != family || !can_bind(at) ||
            getnameinfo(at->ai_addr, at->ai_addrlen, host, sizeof host, NULL, 0, NI_NUMERICHOST) !=
                0 ||
            strchr(host, '%') != NULL)
            continue;
        (void)snprintf(ret_address, LOCAL_ADDRESS_BYTES, family == AF_INET6 ? "[%s]" : "%s", host);
        return true;
    }
    return false;
}

const char *local_address_resolve(char ret_address[LOCAL_ADDRESS_BYTES], const char *host)
{
    const struct addrinfo hints = {.ai_socktype = SOCK_STREAM};
    struct addrinfo *list;
    const int error = getaddrinfo(host, NULL, &hints, &list);
    if (error != 0)
        return gai_strerror(error);
    const bool found = find(ret_address, list, AF_INET) || find(ret_address, list, AF_INET6);
    freeaddrinfo(list);
    return found ? NULL : "none of its addresses belongs to this machine";
}
