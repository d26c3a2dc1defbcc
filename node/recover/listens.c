#include "node/recover/listens.h"

#include <errno.h>
#include <netdb.h>
#include <poll.h>
#include <stdio.h>
#include <sys/socket.h>
#include <unistd.h>

#include "node/base/address.h"

#define CONNECT_MS 1000

static bool accepts_connection(const struct addrinfo *at)
{
    const int fd = socket(at->ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (fd < 0)
        return false;
    int error = connect(fd, at->ai_addr, at->ai_addrlen) == 0 ? 0 : errno;
    struct pollfd wait = {.fd = fd, .events = POLLOUT};
    socklen_t bytes = sizeof error;
    if (error == EINPROGRESS && (poll(&wait, 1, CONNECT_MS) != 1 ||
                                 getsockopt(fd, SOL_SOCKET, SO_ERROR, &error, &bytes) != 0))
        error = ETIMEDOUT;
    (void)close(fd);
    return error == 0;
}

bool peer_is_listening(const char *peer)
{
    struct address address;
    char port[8];
    if (address_parse_peer(&address, peer) != STATUS_OK || address.any || address.port == 0)
        return false;
    const struct addrinfo hints = {.ai_socktype = SOCK_STREAM};
    struct addrinfo *list = NULL;
    (void)snprintf(port, sizeof port, "%u", (unsigned)address.port);
    if (getaddrinfo(address.host, port, &hints, &list) != 0)
        return false;
    bool listens = false;
    for (const struct addrinfo *at = list; at != NULL && !listens; at = at->ai_next)
        listens = accepts_connection(at);
    freeaddrinfo(list);
    return listens;
}
