#include "node/http/http_url.h"

#include <netdb.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "node/base/address.h"

static bool look_up(struct http_url *url, const char *host, unsigned port_number)
{
    char port[8];
    (void)snprintf(port, sizeof port, "%u", port_number);
    const struct addrinfo hints = {.ai_family = AF_UNSPEC, .ai_socktype = SOCK_STREAM};
    struct addrinfo *found = NULL;
    if (getaddrinfo(host, port, &hints, &found) != 0)
        return false;
    for (const struct addrinfo *at = found; at != NULL; at = at->ai_next) {
        if (url->addresses_count == HTTP_URL_ADDRESSES_MAX ||
            at->ai_addrlen > sizeof url->addresses[0].name)
            continue;
        memcpy(&url->addresses[url->addresses_count].name, at->ai_addr, at->ai_addrlen);
        url->addresses[url->addresses_count++].size = at->ai_addrlen;
    }
    freeaddrinfo(found);
    return url->addresses_count > 0;
}

/* Accepts the characters of an encoded path (RFC 3986, 3.3), and so no query or fragment. */
static bool is_path(const char *path)
{
    return path[strspn(path, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                             "/-._~%!$&'()*+,;=:@")] == '\0';
}

static bool parse_with_port(struct address *ret_address, const char *host, unsigned port)
{
    char text[HTTP_URL_BYTES + sizeof ":65535"];
    (void)snprintf(text, sizeof text, "%s:%u", host, port);
    return address_parse(ret_address, text) == STATUS_OK;
}

enum status http_url_parse_via(struct http_url *ret_url, const char *text, const char *connect_to)
{
    const bool secure = strncasecmp(text, "https://", 8) == 0;
    const char *scheme = secure ? "https://" : "http://";
    const size_t scheme_bytes = strlen(scheme);
    const bool has_scheme = strncasecmp(text, scheme, scheme_bytes) == 0;
    if (has_scheme)
        text += scheme_bytes;
    size_t length = strlen(text);
    while (length > 0 && text[length - 1] == '/')
        length--;
    if (scheme_bytes + length >= HTTP_URL_BYTES)
        return STATUS_INVALID;
    *ret_url = (struct http_url){.secure = secure};
    memcpy(ret_url->text, scheme, scheme_bytes);
    memcpy(ret_url->text + scheme_bytes, text, length);
    const size_t authority_bytes = strcspn(text, "/");
    memcpy(ret_url->authority, text, authority_bytes);
    ret_url->path = ret_url->text + scheme_bytes + authority_bytes;
    struct address address;
    const bool valid =
        address_parse(&address, ret_url->authority) == STATUS_OK ||
        (has_scheme && parse_with_port(&address, ret_url->authority, secure ? 443 : 80));
    if (!valid || !is_path(ret_url->path))
        return STATUS_INVALID;
    (void)snprintf(ret_url->host, sizeof ret_url->host, "%s", address.host);
    const char *host = connect_to != NULL ? connect_to : address.host;
    return look_up(ret_url, host, address.port) ? STATUS_OK : STATUS_NOT_FOUND;
}

enum status http_url_parse(struct http_url *ret_url, const char *text)
{
    return http_url_parse_via(ret_url, text, NULL);
}
