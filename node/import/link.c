/* Map links and geo: URIs. Only known sites are read, because the order of the numbers and the
 * datum vary by site. A link often has both a pin and the centre of the view; the pin wins. */
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "node/import/notation.h"

#define HOST_BYTES_MAX 253

enum link_form {
    LINK_NUMBERS,  /* 52.5,13.4 */
    LINK_REVERSED, /* 13.4,52.5 */
    LINK_SEARCH,   /* text as typed, which may be a position */
    LINK_ZOOMED,   /* 17/52.5/13.4 */
    LINK_SPLIT,    /* the latitude; the longitude follows `second` */
    LINK_DATA,     /* Google's !3d52.5!4d13.4 for a pin, or !2d13.4!3d52.5 for an embedded view */
};

/* The sites are labels of the host name. For each, the first pattern that matches applies. A key
 * that ends with = is a parameter. */
static const struct link_pattern {
    const char *site, *key;
    enum link_form form;
    bool view; /* the centre of the view, rather than a pin */
    const char *second;
} patterns[] = {
    {.site = "google", .key = "!3d", .form = LINK_DATA, .second = "!4d"},
    {.site = "google", .key = "q=", .form = LINK_SEARCH},
    {.site = "google", .key = "query=", .form = LINK_SEARCH},
    {.site = "google", .key = "/place/", .form = LINK_SEARCH},
    {.site = "google", .key = "/search/", .form = LINK_SEARCH},
    {.site = "google", .key = "viewpoint="},
    {.site = "google", .key = "cbll="},
    {.site = "google", .key = "/@", .view = true},
    {.site = "google", .key = "ll=", .view = true},
    {.site = "google", .key = "center=", .view = true},
    {.site = "google", .key = "!2d", .form = LINK_DATA, .view = true, .second = "!3d"},
    {.site = "openstreetmap", .key = "mlat=", .form = LINK_SPLIT, .second = "mlon="},
    {.site = "openstreetmap", .key = "marker="},
    {.site = "openstreetmap", .key = "query=", .form = LINK_SEARCH},
    {.site = "openstreetmap", .key = "lat=", .form = LINK_SPLIT, .second = "lon="},
    {.site = "openstreetmap", .key = "map=", .form = LINK_ZOOMED, .view = true},
    {.site = "apple", .key = "coordinate="},
    {.site = "apple", .key = "ll="},
    {.site = "apple", .key = "q=", .form = LINK_SEARCH},
    {.site = "apple", .key = "center=", .view = true},
    {.site = "bing", .key = "=point."},
    {.site = "bing", .key = "ppois="},
    {.site = "bing", .key = "where1=", .form = LINK_SEARCH},
    {.site = "bing", .key = "q=", .form = LINK_SEARCH},
    {.site = "bing", .key = "cp=", .view = true},
    {.site = "yandex", .key = "[point]=", .form = LINK_REVERSED},
    {.site = "yandex", .key = "pt=", .form = LINK_REVERSED},
    {.site = "yandex", .key = "ll=", .form = LINK_REVERSED, .view = true},
    {.site = "mapy", .key = "source=coor&id=", .form = LINK_REVERSED},
    {.site = "mapy", .key = "y=", .form = LINK_SPLIT, .view = true, .second = "x="},
    {.site = "waze", .key = "to=ll."},
    {.site = "waze", .key = "ll="},
    {.site = "waze", .key = "latlng="},
    {.site = "here", .key = "/l/"},
    {.site = "here", .key = "map=", .view = true},
    {.site = "osmand", .key = "pin="},
    {.site = "osmand", .key = "lat=", .form = LINK_SPLIT, .second = "lon="},
    {.site = "osmand", .key = "#", .form = LINK_ZOOMED, .view = true},
    {.site = "plus", .key = ".codes/", .form = LINK_SEARCH},
};

#define PATTERNS (sizeof patterns / sizeof patterns[0])

/* Matched at the start of the link, after its scheme. */
static const char *const short_links[] = {
    "goo.gl/",           "maps.app.goo.gl/",  "g.co/",      "g.page/", "share.google/",
    "maps.apple/",       "osm.org/go/",       "binged.it/", "bit.ly/", "tinyurl.com/",
    "mapy.cz/s/",        "mapy.com/s/",       "her.is/",    "t.co/",   "openstreetmap.org/go/",
    "yandex.ru/maps/-/", "yandex.com/maps/-/"};

static const char *const route_keys[] = {"/dir/",  "/dir?",  "/directions", "saddr=",      "daddr=",
                                         "route=", "rtext=", "rtp=",        "destination="};

/* --- The text --------------------------------------------------------------------------------- */

/* Copies the text without percent-encoding. `out` must be as large as the text. */
static void unescape(char *out, const char *text)
{
    while (*text != '\0') {
        char byte = *text++;
        if (byte == '%' && isxdigit((unsigned char)text[0]) && isxdigit((unsigned char)text[1])) {
            byte = (char)strtol((const char[]){text[0], text[1], '\0'}, NULL, 16);
            text += 2;
        }
        *out++ = byte != '\0' ? byte : ' ';
    }
    *out = '\0';
}

/* Returns the text after the key, or NULL. */
static const char *find_value(const char *link, const char *key)
{
    const size_t length = strlen(key);
    const bool parameter = isalpha((unsigned char)key[0]) && key[length - 1] == '=';
    for (const char *at = strstr(link, key); at != NULL; at = strstr(at + 1, key)) {
        if (!parameter || (at > link && strchr("?&#;", at[-1]) != NULL))
            return at + length;
    }
    return NULL;
}

static bool has_label(const char *link, const char *label)
{
    const char *end = link + strcspn(link, "/?# ");
    const size_t length = strlen(label);
    for (const char *at = link; at < end && at < link + HOST_BYTES_MAX;
         at += strcspn(at, "./?# ") + 1) {
        if (strncasecmp(at, label, length) == 0 && at[length] == '.')
            return true;
    }
    return false;
}

/* Returns the name of the site in `patterns`, or NULL. */
static const char *find_site(const char *link)
{
    if (has_label(link, "osm"))
        return "openstreetmap";
    for (size_t i = 0; i < PATTERNS; i++) {
        if (has_label(link, patterns[i].site))
            return patterns[i].site;
    }
    return NULL;
}

static bool is_short(const char *link)
{
    link += strncasecmp(link, "www.", 4) == 0 ? 4 : 0;
    for (size_t i = 0; i < sizeof short_links / sizeof short_links[0]; i++) {
        if (strncasecmp(link, short_links[i], strlen(short_links[i])) == 0)
            return true;
    }
    return false;
}

static bool is_route(const char *link)
{
    for (size_t i = 0; i < sizeof route_keys / sizeof route_keys[0]; i++) {
        if (find_value(link, route_keys[i]) != NULL)
            return true;
    }
    return false;
}

/* --- Values ----------------------------------------------------------------------------------- */

/* Reads "52.5,+13.4", "loc:52.5,13.4 (Label)", "Label@52.5,13.4" or a plus code. */
static struct position read_search(const char *value)
{
    char text[LINK_BYTES_MAX + 1];
    (void)snprintf(text, sizeof text, "%.*s", (int)strcspn(value, "&#/?("), value);
    char *start = strrchr(text, '@');
    start = start != NULL ? start + 1 : text + (strncmp(text, "loc:", 4) == 0 ? 4 : 0);
    const struct position code = plus_code_read(start);
    if (code.state == POSITION_FOUND)
        return code;
    for (char *plus = strchr(start, '+'); plus != NULL; plus = strchr(plus, '+'))
        *plus = ' ';
    struct angle angles[2];
    return angle_read_pair(start, angles) == STATUS_OK ? position_read_pair(start, NULL)
                                                       : (struct position){0};
}

static struct position read_split(const char *first, const char *second, enum axis axis)
{
    char text[2 * LINK_BYTES_MAX];
    if (second == NULL)
        return (struct position){0};
    const size_t digits = strspn(first, "-0123456789");
    if (first[digits] == ',')
        return position_invalid(fault_decimal_comma__pair());
    (void)snprintf(text, sizeof text, "%.*s&%s", (int)strcspn(first, "&#"), first, second);
    return position_read_numbers(text, "&", axis);
}

/* A link keeps the places that were visited before the selected one, which comes last. */
static struct position read_data(const struct link_pattern *pattern, const char *value)
{
    const char *last = NULL;
    char first[32];
    for (; value != NULL; value = find_value(value, pattern->key)) {
        if (strncmp(value + strcspn(value, "!"), pattern->second, strlen(pattern->second)) == 0)
            last = value;
    }
    if (last == NULL)
        return (struct position){0};
    (void)snprintf(first, sizeof first, "%.*s", (int)strcspn(last, "!"), last);
    return read_split(first, find_value(last, pattern->second),
                      pattern->view ? AXIS_LONGITUDE : AXIS_LATITUDE);
}

/* Detects the decimal commas of "52,51,13,37", which starts like a pair of whole numbers. */
static struct position read_numbers(const char *value, enum axis first)
{
    const struct position position = position_read_numbers(value, ",~_", first);
    const size_t length = strspn(value, "-0123456789,");
    unsigned commas = 0;
    for (size_t i = 0; i < length; i++)
        commas += value[i] == ',';
    return commas < 3 ? position : position_invalid(fault_decimal_comma__pair());
}

static struct position apply(const struct link_pattern *pattern, const char *link)
{
    const char *value = find_value(link, pattern->key);
    if (value == NULL)
        return (struct position){0};
    switch (pattern->form) {
    case LINK_SEARCH:
        return read_search(value);
    case LINK_SPLIT:
        return read_split(value, find_value(link, pattern->second), AXIS_LATITUDE);
    case LINK_DATA:
        return read_data(pattern, value);
    case LINK_ZOOMED:
        value += strspn(value, "0123456789.");
        return position_read_numbers(value + (*value == '/'), "/", AXIS_LATITUDE);
    default:
        return read_numbers(value, pattern->form == LINK_REVERSED ? AXIS_LONGITUDE : AXIS_LATITUDE);
    }
}

/* --- Links ------------------------------------------------------------------------------------ */

static struct position read_site(const char *link, const char *site)
{
    if (is_route(link))
        return position_invalid(fault_link_without_position__route());
    for (size_t i = 0; i < PATTERNS; i++) {
        if (strcmp(patterns[i].site, site) != 0)
            continue;
        struct position position = apply(&patterns[i], link);
        if (position.state == POSITION_ABSENT)
            continue;
        if (patterns[i].view)
            position.remark = fault_view_centre;
        return position;
    }
    return position_invalid(fault_link_without_position());
}

static struct position read_geo_uri(const char *rest)
{
    const char *search = find_value(rest, "q=");
    const char *crs = strcasestr(rest, ";crs=");
    if (crs != NULL && strncasecmp(crs + 5, "wgs84", 5) != 0)
        return position_invalid(fault_projected__uri());
    struct position position = search != NULL ? read_search(search) : (struct position){0};
    if (position.state != POSITION_ABSENT)
        return position;
    position = read_numbers(rest, AXIS_LATITUDE);
    if (position.state == POSITION_ABSENT || (search != NULL && position.state != POSITION_FOUND))
        return position_invalid(fault_invalid_link__uri());
    return position;
}

/* `text` follows the scheme. */
static struct position read_link(const char *text, bool geo)
{
    char link[LINK_BYTES_MAX + 1] = "";
    if (strlen(text) > LINK_BYTES_MAX)
        return position_invalid(fault_invalid_link(LINK_BYTES_MAX));
    if (strstr(text, " http") != NULL || strstr(text, "\nhttp") != NULL)
        return position_invalid(fault_several_positions__links());
    unescape(link, text);
    if (geo)
        return read_geo_uri(link);
    if (is_short(link))
        return position_invalid(fault_link_without_position__short());
    const char *site = find_site(link);
    if (site != NULL)
        return read_site(link, site);
    struct position position = position_invalid(fault_link_without_position__site());
    position.recognised = false;
    return position;
}

struct position link_read(const char *text)
{
    const bool geo = strncasecmp(text, "geo:", 4) == 0;
    const char *scheme = strstr(text, "://");
    const bool bare = text[strcspn(text, "/? ")] == '/' && (find_site(text) || is_short(text));
    if (!geo && !bare && scheme == NULL)
        return (struct position){0};
    struct position position = read_link(geo ? text + 4 : bare ? text : scheme + 3, geo);
    position.link = true;
    return position;
}
