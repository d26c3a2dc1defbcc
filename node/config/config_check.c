/* Configuration checks that involve several keys, or more than a value's syntax. */
#include <string.h>

#include <sodium.h>

#include "cluster/base/bounds.h"
#include "cluster/base/ids.h"
#include "node/base/address.h"
#include "node/base/certificate.h"
#include "node/base/ip.h"
#include "node/base/token_file.h"
#include "node/config/config_parts.h"
#include "node/peers/key_ring.h"

#define FIELD(section, key) config_find(#section, #key)

#define ORIGIN_LETTERS "abcdefghijklmnopqrstuvwxyz0123456789-.:[]_"

static void check_node(struct config_loader *loader)
{
    const struct config *config = loader->config;
    struct name name;
    const size_t name_length = strlen(config->node.name);
    if (name_length == 0)
        config_fail(loader, FIELD(node, name), -1, "is required");
    else if (name_set(&name, config->node.name, name_length) != STATUS_OK)
        config_fail(loader, FIELD(node, name), -1, "must be 1 to %d of a-z 0-9 -, got '%.80s'",
                    NAME_LENGTH_MAX, config->node.name);
    if (config->node.data[0] == '\0')
        config_fail(loader, FIELD(node, data), -1, "is required");
}

/* Checks at load time, not at first use, that a secret file exists and has safe permissions. */
static bool check_file(struct config_loader *loader, size_t field, long item, const char *path)
{
    char token[TOKEN_BYTES];
    const enum status status = token_file_read(token, path);
    if (status != STATUS_OK)
        config_fail(loader, field, item, "'%.80s': %s", path, token_file_refusal(status));
    sodium_memzero(token, sizeof token);
    return status == STATUS_OK;
}

/* The same for a certificate and its key. */
static void check_certificate(struct config_loader *loader)
{
    const struct config *config = loader->config;
    const char *cert = config->http.tls.cert;
    const char *key = config->http.tls.key;
    if (cert[0] == '\0' && key[0] == '\0')
        return;
    if (cert[0] == '\0' || key[0] == '\0') {
        config_fail(loader, cert[0] == '\0' ? FIELD(http, tls.cert) : FIELD(http, tls.key), -1,
                    "is required: a certificate and its key must be set together");
        return;
    }
    struct certificate certificate = {.context = NULL};
    struct certificate_fault fault;
    if (certificate_read(&certificate, cert, key, &fault) != STATUS_OK)
        config_fail(loader, fault.of_key ? FIELD(http, tls.key) : FIELD(http, tls.cert), -1,
                    "'%.80s': %s", fault.of_key ? key : cert, fault.text);
    certificate_fini(&certificate);
}

/* A back end that had the admin token would be an administrator. */
static void check_tokens(struct config_loader *loader)
{
    const struct config *config = loader->config;
    const char *admin = config->http.admin_token_file;
    const char *backend = config->http.backend_token_file;
    if (admin[0] != '\0')
        (void)check_file(loader, FIELD(http, admin_token_file), -1, admin);
    if (backend[0] != '\0')
        (void)check_file(loader, FIELD(http, backend_token_file), -1, backend);
    char tokens[2][TOKEN_BYTES];
    if (admin[0] != '\0' && backend[0] != '\0' && token_file_read(tokens[0], admin) == STATUS_OK &&
        token_file_read(tokens[1], backend) == STATUS_OK && strcmp(tokens[0], tokens[1]) == 0)
        config_fail(loader, FIELD(http, backend_token_file), -1,
                    "must differ from the admin token");
    sodium_memzero(tokens, sizeof tokens);
}

static bool ends_with(const char *text, const char *end)
{
    const size_t length = strlen(text);
    return length >= strlen(end) && strcmp(text + length - strlen(end), end) == 0;
}

/* Accepts an origin only as browsers send it: lower case, without a path or the scheme's default
 * port. Origins are compared as strings, so any other form would never match. */
static bool is_origin(const char *text)
{
    const size_t scheme = strspn(text, "abcdefghijklmnopqrstuvwxyz0123456789+.-");
    if (scheme == 0 || strncmp(text + scheme, "://", 3) != 0)
        return false;
    const char *host = text + scheme + 3;
    const char *port = strncmp(text, "https:", 6) == 0 ? ":443" : ":80";
    return host[0] != '\0' && host[strspn(host, ORIGIN_LETTERS)] == '\0' && !ends_with(host, port);
}

static void check_origins(struct config_loader *loader)
{
    const struct config_list *cors = &loader->config->http.cors;
    for (uint32_t i = 0; i < cors->count; i++) {
        if (strcmp(cors->items[i], "*") != 0 && !is_origin(cors->items[i]))
            config_fail(
                loader, FIELD(http, cors), (long)i,
                "must list origins such as https://play.example or http://localhost:3000, or "
                "'*', got '%.80s'",
                cors->items[i]);
    }
}

static void check_proxies(struct config_loader *loader)
{
    const struct config_list *proxies = &loader->config->http.trusted_proxies;
    for (uint32_t i = 0; i < proxies->count; i++) {
        struct ip_block block;
        if (ip_block_parse(&block, proxies->items[i]) != STATUS_OK)
            config_fail(loader, FIELD(http, trusted_proxies), (long)i,
                        "must list addresses or CIDR blocks such as 10.0.0.0/8 or fd00::/8, with "
                        "no bits set after the prefix, got '%.80s'",
                        proxies->items[i]);
    }
}

/* This URL ends up in the origins that browsers are told to trust. */
static void check_public(struct config_loader *loader)
{
    const char *public = loader->config->http.public;
    if (public[0] != '\0' &&
        (strlen(public) > ADDRESS_LENGTH_MAX || !is_origin(public) ||
         (strncmp(public, "https://", 8) != 0 && strncmp(public, "http://", 7) != 0)))
        config_fail(loader, FIELD(http, public), -1,
                    "must be a URL such as https://n1.example.org, without a path, got '%.80s'",
                    public);
}

static void check_http(struct config_loader *loader)
{
    const struct config *config = loader->config;
    struct address address;
    if (address_parse(&address, config->http.listen) != STATUS_OK || !address.numeric)
        config_fail(loader, FIELD(http, listen), -1,
                    "must be an address such as 127.0.0.1:7801 or [::1]:7801, got '%.80s'",
                    config->http.listen);
    check_public(loader);
    check_origins(loader);
    check_proxies(loader);
    check_certificate(loader);
    check_tokens(loader);
}

static void check_advertise(struct config_loader *loader, const struct address *listen)
{
    const char *advertise = loader->config->peer.advertise;
    struct address address;
    if (advertise[0] == '\0' && listen->any)
        config_fail(loader, FIELD(peer, listen), -1,
                    "'%.80s' is a wildcard address: set peer.advertise to the address at which "
                    "peers reach this node",
                    loader->config->peer.listen);
    else if (advertise[0] != '\0' && (address_parse_peer(&address, advertise) != STATUS_OK ||
                                      address.port == 0 || address.any))
        config_fail(loader, FIELD(peer, advertise), -1,
                    "must be an address such as tcp://10.0.0.1:7901, got '%.80s'", advertise);
}

/* Loads the keys as startup does, once all their files can be read. */
static void check_keys(struct config_loader *loader)
{
    const struct config_list *keys = &loader->config->peer.keys;
    bool readable = true;
    for (uint32_t i = 0; i < keys->count; i++)
        readable &= check_file(loader, FIELD(peer, keys), (long)i, keys->items[i]);
    struct envelope_keys ring;
    struct key_ring_fault fault;
    if (readable && key_ring_load(&ring, keys->items, keys->count, &fault) != STATUS_OK)
        config_fail(loader, FIELD(peer, keys), (long)fault.file, "%s", fault.text);
    sodium_memzero(&ring, sizeof ring);
}

static void check_peer(struct config_loader *loader)
{
    const struct config *config = loader->config;
    struct address address = {.loopback = true};
    if (address_parse_peer(&address, config->peer.listen) != STATUS_OK || !address.numeric)
        config_fail(loader, FIELD(peer, listen), -1,
                    "must be an address such as tcp://127.0.0.1:7901, got '%.80s'",
                    config->peer.listen);
    else if (!address.loopback && config->peer.keys.count == 0)
        config_fail(loader, FIELD(peer, listen), -1,
                    "other machines can reach '%.80s': peer.keys must name a key file",
                    config->peer.listen);
    check_advertise(loader, &address);
    check_keys(loader);
}

static void check_cluster(struct config_loader *loader)
{
    const struct config *config = loader->config;
    for (uint32_t i = 0; i < config->cluster.join.count; i++) {
        const char *text = config->cluster.join.items[i];
        struct address address;
        if (address_parse_peer(&address, text) != STATUS_OK || address.port == 0)
            config_fail(loader, FIELD(cluster, join), (long)i,
                        "must list addresses such as tcp://127.0.0.1:7901, got '%.80s'", text);
    }
    if (config->cluster.expect > 1 && config->cluster.join.count == 0)
        config_fail(loader, FIELD(cluster, expect), -1,
                    "is %u, so cluster.join must list the other nodes", config->cluster.expect);
    if (config->cluster.replicas % 2 == 0)
        config_fail(loader, FIELD(cluster, replicas), -1, "must be odd, got %u",
                    config->cluster.replicas);
    struct name zone;
    const char *preferred = config->cluster.preferred_zone;
    if (preferred[0] != '\0' && name_set(&zone, preferred, strlen(preferred)) != STATUS_OK)
        config_fail(loader, FIELD(cluster, preferred_zone), -1,
                    "must be 1 to %d of a-z 0-9 -, got '%.80s'", NAME_LENGTH_MAX, preferred);
}

void config_check(struct config_loader *loader)
{
    check_node(loader);
    check_http(loader);
    check_peer(loader);
    check_cluster(loader);
}
