#include "node/peers/endpoint.h"

#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <string.h>

#include "cluster/base/check.h"
#include "node/base/address.h"

socklen_t endpoint_read(const char *text, struct sockaddr_storage *ret_address)
{
    struct address address;
    if (address_parse_peer(&address, text) != STATUS_OK)
        return 0;
    char port[8];
    (void)snprintf(port, sizeof port, "%u", (unsigned)address.port);
    const struct addrinfo hints = {.ai_socktype = SOCK_STREAM,
                                   .ai_flags =
                                       AI_NUMERICSERV | (address.numeric ? AI_NUMERICHOST : 0)};
    struct addrinfo *list;
    if (getaddrinfo(address.host, port, &hints, &list) != 0)
        return 0;
    const socklen_t bytes = list->ai_addrlen;
    CHECK(bytes <= sizeof *ret_address);
    memcpy(ret_address, list->ai_addr, bytes);
    freeaddrinfo(list);
    return bytes;
}

int endpoint_socket(const struct sockaddr_storage *address)
{
    static const struct {
        int level, name, value;
    } options[] = {
        {IPPROTO_TCP, TCP_NODELAY, 1},
        {SOL_SOCKET, SO_KEEPALIVE, 1},
        {IPPROTO_TCP, TCP_KEEPIDLE, KEEP_ALIVE_IDLE_S},
        {IPPROTO_TCP, TCP_KEEPINTVL, KEEP_ALIVE_INTERVAL_S},
        {IPPROTO_TCP, TCP_KEEPCNT, KEEP_ALIVE_PROBES},
    };
    const int fd = socket(address->ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    for (size_t i = 0; fd >= 0 && i < sizeof options / sizeof options[0]; i++)
        (void)setsockopt(fd, options[i].level, options[i].name, &options[i].value,
                         sizeof options[i].value); /* best effort */
    return fd;
}
