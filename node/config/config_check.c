/* Normalisation of values, and checks that involve several keys or more than a value's type. */
#include <ctype.h>
#include <string.h>
#include <unistd.h>

#include "cluster/base/bounds.h"
#include "cluster/base/ids.h"
#include "cluster/hunt/definition.h"
#include "node/base/address.h"
#include "node/base/ip.h"
#include "node/config/config_parts.h"
#include "node/config/local_address.h"

#define FIELD(section, key) config_find(#section, #key)

#define ORIGIN_LETTERS "abcdefghijklmnopqrstuvwxyz0123456789-.:[]_"
#define WORD_LETTERS   "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"

/* --- Unexpanded variables --------------------------------------------------------------------- */

/* Finds "${NAME}", "${NAME:-default}" or "$(NAME)". Returns NULL if there is none. */
static const char *find_reference(const char *text, int *ret_length)
{
    for (const char *at = strchr(text, '$'); at != NULL; at = strchr(at + 1, '$')) {
        if ((at[1] != '{' && at[1] != '(') || strspn(at + 2, WORD_LETTERS) == 0)
            continue;
        const char *end = strchr(at, at[1] == '{' ? '}' : ')');
        if (end != NULL) {
            *ret_length = (int)(end + 1 - at);
            return at;
        }
    }
    return NULL;
}

static bool is_path(size_t field)
{
    return field == FIELD(node, data) || field == FIELD(archive, directory) ||
           field == FIELD(photos, store) || field == FIELD(photos, copy_from) ||
           config_field_secret(field) < CONFIG_SECRETS;
}

/* A path that exists under such a name is accepted, because a node may already keep data there. */
static void check_expanded(struct config_loader *loader, size_t field, long item, const char *text)
{
    int length;
    const char *reference = find_reference(text, &length);
    if (reference == NULL || (is_path(field) && access(text, F_OK) == 0))
        return;
    config_fail(loader, field, item,
                "contains the unexpanded variable '%.*s': cairnd does not expand variables",
                length < 80 ? length : 80, reference);
    loader->muted[field] = true;
}

/* A random token may contain anything, so a secret counts only if it begins with the reference. */
static void check_secret_expanded(struct config_loader *loader, enum config_secret secret)
{
    const char *value = loader->config->secrets.values[secret];
    const size_t field = config_secret_field(secret);
    for (int length; value != NULL; value = strchr(value, ',')) {
        value += strspn(value, ", ");
        if (find_reference(value, &length) == value) {
            config_fail(loader, field, -1,
                        "is an unexpanded variable: cairnd does not expand variables");
            loader->muted[field] = true;
        }
    }
}

static void check_all_expanded(struct config_loader *loader)
{
    for (size_t field = 0; field < CONFIG_FIELDS; field++) {
        const void *at = (const char *)loader->config + config_fields[field].offset;
        const struct config_list *list = at;
        if (config_fields[field].kind == CONFIG_TEXT)
            check_expanded(loader, field, -1, *(char *const *)at);
        for (uint32_t i = 0; config_fields[field].kind == CONFIG_LIST && i < list->count; i++)
            check_expanded(loader, field, (long)i, list->items[i]);
    }
    for (enum config_secret secret = 0; secret < CONFIG_SECRETS; secret++)
        check_secret_expanded(loader, secret);
}

/* --- Sections --------------------------------------------------------------------------------- */

/* Maps a Kubernetes label value to the alphabet of names. Leaves any other text as it is. */
static void normalise_zone(char *zone)
{
    const size_t length = strlen(zone);
    if (length > NAME_LENGTH_MAX || strspn(zone, WORD_LETTERS "-.") != length)
        return;
    for (; *zone != '\0'; zone++)
        *zone = (char)(*zone == '_' || *zone == '.' ? '-' : tolower((unsigned char)*zone));
}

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
    normalise_zone(config->node.zone);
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

/* Returns true for "", or for segments of unreserved characters (RFC 3986), each after a slash. */
static bool is_url_path(const char *path)
{
    while (*path == '/') {
        const size_t length = strspn(++path, WORD_LETTERS "-.~");
        if (length <= 2 && strspn(path, ".") == length)
            return false; /* empty, "." or "..", which clients and proxies remove */
        path += length;
    }
    return *path == '\0';
}

static void drop_trailing_slash(char *text)
{
    if (ends_with(text, "/"))
        text[strlen(text) - 1] = '\0';
}

/* Routes are also served without the prefix, so it must not begin like one. */
static bool begins_like_route(const char *path)
{
    static const char *const routes[] = {"/admin", "/healthz", "/hunt",   "/metrics", "/pages",
                                         "/play",  "/readyz",  "/screen", "/v1"};
    for (size_t i = 0; i < sizeof routes / sizeof routes[0]; i++) {
        const size_t length = strlen(routes[i]);
        if (strncmp(path, routes[i], length) == 0 && (path[length] == '/' || path[length] == '\0'))
            return true;
    }
    return false;
}

static void check_path_prefix(struct config_loader *loader)
{
    const size_t field = FIELD(http, path_prefix);
    const char *given = loader->config->http.path_prefix;
    char path[CONFIG_PATH_PREFIX_MAX + 3]; /* a trailing slash, and one character too many */
    (void)snprintf(path, sizeof path, "%s%s", given[0] == '/' ? "" : "/", given);
    drop_trailing_slash(path);
    if (strlen(path) > CONFIG_PATH_PREFIX_MAX || !is_url_path(path))
        config_fail(loader, field, -1,
                    "must be a path such as /cairn, with up to %d of a-z A-Z 0-9 - . _ ~ /, got "
                    "'%.80s'",
                    CONFIG_PATH_PREFIX_MAX, given);
    else if (begins_like_route(path))
        config_fail(loader, field, -1, "must not begin with %.*s, which is a route",
                    (int)strcspn(path + 1, "/") + 1, path);
    else
        config_set_text(loader, field, path);
}

/* Returns the path of an HTTP or HTTPS URL that is just an origin and a plain path, or NULL. */
static const char *url_path(const char *url)
{
    char origin[CONFIG_BUCKET_URL_MAX + 1];
    if (strlen(url) >= sizeof origin ||
        (strncmp(url, "https://", 8) != 0 && strncmp(url, "http://", 7) != 0))
        return NULL;
    const char *path = strchrnul(strchr(url, '/') + 2, '/');
    (void)snprintf(origin, sizeof origin, "%.*s", (int)(path - url), url);
    return is_origin(origin) && is_url_path(path) ? path : NULL;
}

/* Its origin ends up among those that browsers are told to trust. */
static bool is_public_url(const char *url)
{
    return strlen(url) <= ADDRESS_LENGTH_MAX && url_path(url) != NULL;
}

static void check_public(struct config_loader *loader)
{
    char *public = loader->config->http.public;
    if (public[0] == '\0')
        return;
    if (strlen(public) > strlen("https://"))
        drop_trailing_slash(public);
    if (!is_public_url(public))
        config_fail(loader, FIELD(http, public), -1,
                    "must be a URL such as https://n1.example.org or https://example.org/n1, got "
                    "'%.80s'",
                    public);
}

/* Returns true if the text has only characters of URLs, and placeholders that Leaflet fills in. */
static bool is_tile_path(const char *path)
{
    while (*(path += strspn(path, WORD_LETTERS "-.~/?&=%+,:;@!*()")) != '\0') {
        if (strncmp(path, "{-y}", 4) == 0)
            path += 4;
        else if (path[0] == '{' && strspn(path + 1, "xyzr") == 1 && path[2] == '}')
            path += 3;
        else
            return false;
    }
    return true;
}

/* Returns what is wrong with a template, or NULL. Its origin becomes part of the pages' policy. */
static const char *tiles_fault(const char *url)
{
    char origin[CONFIG_MAP_TEXT_MAX + 1];
    if (strncmp(url, "https://", 8) != 0)
        return "must begin with https://";
    const char *path = strchrnul(url + 8, '/');
    (void)snprintf(origin, sizeof origin, "%.*s", (int)(path - url), url);
    if (!is_origin(origin) || strpbrk(origin, "[]_") != NULL)
        return "must name one host in lower case, without a user, an IPv6 address or the port 443";
    if (!is_tile_path(path))
        return "may contain only the characters of a URL, and {z}, {x}, {y}, {-y} and {r}";
    if (strstr(path, "{z}") == NULL || strstr(path, "{x}") == NULL ||
        (strstr(path, "{y}") == NULL && strstr(path, "{-y}") == NULL))
        return "must contain {z}, {x} and {y}";
    return NULL;
}

static void check_map_tiles(struct config_loader *loader)
{
    const size_t field = FIELD(http, map_tiles);
    char *url = loader->config->http.map_tiles;
    /* Providers publish templates in which {s} stands for any of the subdomains a, b and c. */
    char *subdomain = strstr(url, "{s}");
    if (subdomain != NULL) {
        subdomain[0] = 'a';
        memmove(subdomain + 1, subdomain + 3, strlen(subdomain + 3) + 1);
    }
    /* The messages do not quote it, since it may contain an API key. */
    if (strlen(url) > CONFIG_MAP_TEXT_MAX)
        config_fail(loader, field, -1, "has at most %d bytes", CONFIG_MAP_TEXT_MAX);
    else if (tiles_fault(url) != NULL)
        config_fail(loader, field, -1, "%s, as in https://tile.example.org/{z}/{x}/{y}.png",
                    tiles_fault(url));
    else if (loader->config->http.map_attribution[0] == '\0')
        config_fail(loader, field, -1, "needs http.map_attribution, the credit for the tiles");
}

static void check_map_attribution(struct config_loader *loader)
{
    const size_t field = FIELD(http, map_attribution);
    const char *text = loader->config->http.map_attribution;
    const size_t length = strlen(text);
    if (length > CONFIG_MAP_TEXT_MAX || utf8_prefix(text, length) != length)
        config_fail(loader, field, -1, "must be UTF-8 text of at most %d bytes",
                    CONFIG_MAP_TEXT_MAX);
    else if (strstr(text, "</") != NULL || strstr(text, "&copy;") != NULL)
        config_fail(loader, field, -1, "is shown as plain text: remove the HTML from '%.80s'",
                    text);
}

/* Replaces a host name by its local address, in the key and in *address. `scheme` precedes the
 * address in the key. Returns true if the address is now numeric. */
static bool resolve_listen(struct config_loader *loader, size_t field, const char *scheme,
                           struct address *address)
{
    char host[LOCAL_ADDRESS_BYTES];
    char text[LOCAL_ADDRESS_BYTES + 16];
    if (address->numeric || loader->source->offline)
        return address->numeric;
    const char *why = local_address_resolve(host, address->host);
    if (why != NULL) {
        config_fail(loader, field, -1, "cannot listen on the host '%.80s': %s", address->host, why);
        return false;
    }
    (void)snprintf(text, sizeof text, "%s%s:%u", scheme, host, (unsigned)address->port);
    config_set_text(loader, field, text);
    return address_parse(address, text + strlen(scheme)) == STATUS_OK;
}

static void check_http(struct config_loader *loader)
{
    const struct config *config = loader->config;
    struct address address;
    if (address_parse(&address, config->http.listen) == STATUS_OK)
        (void)resolve_listen(loader, FIELD(http, listen), "", &address);
    else
        config_fail(loader, FIELD(http, listen), -1,
                    "must be an address such as 127.0.0.1:7801 or [::1]:7801, got '%.80s'",
                    config->http.listen);
    check_public(loader);
    check_path_prefix(loader);
    check_origins(loader);
    check_proxies(loader);
    if (config->http.map_tiles[0] != '\0')
        check_map_tiles(loader);
    check_map_attribution(loader);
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

static void check_peer(struct config_loader *loader)
{
    const struct config *config = loader->config;
    struct address address = {.loopback = true};
    if (address_parse_peer(&address, config->peer.listen) != STATUS_OK)
        config_fail(loader, FIELD(peer, listen), -1,
                    "must be an address such as tcp://127.0.0.1:7901, got '%.80s'",
                    config->peer.listen);
    else if (resolve_listen(loader, FIELD(peer, listen), "tcp://", &address) && !address.loopback &&
             !config_has_secret(config, CONFIG_CLUSTER_KEY))
        config_fail(loader, FIELD(peer, listen), -1,
                    "other machines can reach '%.80s': peer.keys must name a key file, or "
                    "CAIRN_CLUSTER_KEY hold a key",
                    config->peer.listen);
    check_advertise(loader, &address);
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
    char *preferred = config->cluster.preferred_zone;
    normalise_zone(preferred);
    if (preferred[0] != '\0' && name_set(&zone, preferred, strlen(preferred)) != STATUS_OK)
        config_fail(loader, FIELD(cluster, preferred_zone), -1,
                    "must be 1 to %d of a-z A-Z 0-9 - _ ., got '%.80s'", NAME_LENGTH_MAX,
                    preferred);
}

/* Returns true if the path or the URL is valid. The messages do not quote it, since a URL may
 * contain a password. A missing directory is no error: a node starts without its photo store. */
static bool check_location(struct config_loader *loader, size_t field, char *location)
{
    if (strlen(location) > 1)
        drop_trailing_slash(location);
    const char *path = url_path(location);
    if (strlen(location) > CONFIG_LOCATION_MAX)
        config_fail(loader, field, -1, "has at most %d bytes", CONFIG_LOCATION_MAX);
    else if (config_is_url(location) && path == NULL)
        config_fail(loader, field, -1,
                    "must be a directory, or a URL such as https://s3.example.org/bucket/prefix: "
                    "up to %d of a-z A-Z 0-9 - . _ ~ /, with the host in lower case, and without "
                    "a user or the default port",
                    CONFIG_BUCKET_URL_MAX);
    else if (path != NULL && !config_has_secret(loader->config, CONFIG_PHOTOS_KEY))
        config_fail(loader, field, -1,
                    "is a bucket: photos.key_file must name a file with its access key, or "
                    "CAIRN_PHOTOS_KEY hold one");
    else
        return true;
    return false;
}

static bool ends_in_cluster_id(const char *location)
{
    const char *slash = strrchr(location, '/');
    const char *name = slash != NULL ? slash + 1 : location;
    return strlen(name) == 16 && strspn(name, "0123456789abcdef") == 16 &&
           (!config_is_url(location) || slash >= url_path(location));
}

static void check_photos(struct config_loader *loader)
{
    const struct config *config = loader->config;
    char *source = config->photos.copy_from;
    const size_t length = strlen(config->photos.region);
    (void)check_location(loader, FIELD(photos, store), config->photos.store);
    if (length == 0 || length > NAME_LENGTH_MAX ||
        strspn(config->photos.region, WORD_LETTERS "-") != length)
        config_fail(loader, FIELD(photos, region), -1, "must be a region such as eu-west-1");
    if (source[0] != '\0' && check_location(loader, FIELD(photos, copy_from), source) &&
        !ends_in_cluster_id(source))
        config_fail(loader, FIELD(photos, copy_from), -1,
                    "must end in the folder of a cluster, whose name is its id of 16 hex digits");
}

void config_check(struct config_loader *loader)
{
    check_all_expanded(loader);
    check_node(loader);
    check_http(loader);
    check_peer(loader);
    check_cluster(loader);
    check_photos(loader);
    config_check_secrets(loader);
}
