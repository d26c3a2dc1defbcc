/* GPX waypoints, with the geocaching extensions of Groundspeak and Opencaching. */
#include <string.h>

#include "node/import/xml_reading.h"

void gpx_start(struct xml_reading *reading, const char *name, const char **attributes)
{
    struct gpx_state *gpx = &reading->gpx;
    unsigned *ignored = reading->places->ignored.counts;
    if (reading->place_depth > 0 && gpx->cache_depth == 0 &&
        (strcmp(name, "cache") == 0 || strcmp(name, "geocache") == 0)) {
        gpx->cache_depth = reading->depth;
        gpx->geocache = true;
    }
    if (reading->depth != 2)
        return;
    ignored[IGNORED_ROUTE] += strcmp(name, "rte") == 0;
    ignored[IGNORED_TRACK] += strcmp(name, "trk") == 0;
    if (strcmp(name, "wpt") != 0)
        return;
    xml_begin_place(reading);
    gpx->geocache = false;
    gpx->cache_name[0] = gpx->link_text[0] = '\0';
    reading->fields.position = position_read_angles(xml_attribute(attributes, "lat"),
                                                    xml_attribute(attributes, "lon"), NULL);
}

/* Reads a child of the geocache extension. Logs and trackables, further down, have names too. */
static void end_cache_child(struct xml_reading *reading, const char *name)
{
    static const struct heading hint = {
        .text = "hints", .field = PLACE_FIELD_HINT, .certainty = HEADING_WEAK, .rank = UINT32_MAX};
    if (strcmp(name, "name") == 0)
        memcpy(reading->gpx.cache_name, reading->text, sizeof reading->text);
    else if (strcmp(name, "encoded_hints") == 0 || strcmp(name, "hints") == 0)
        fields_offer(&reading->fields, &hint, reading->text, CELL_TEXT);
    else if (reading->text[0] != '\0')
        ignored_add_name(reading->fields.ignored, name);
}

static bool is_cache_number(const char *name)
{
    const size_t length = strspn(name, "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ");
    return strncmp(name, "GC", 2) == 0 && length > 2 && name[length] == '\0';
}

/* A geocache has its number in `name`. In other waypoints, the link's text is only a caption. */
static enum status end_waypoint(struct xml_reading *reading)
{
    const struct gpx_state *gpx = &reading->gpx;
    struct place_fields *fields = &reading->fields;
    const char *number = fields->texts[PLACE_FIELD_NAME].text;
    const char *title = gpx->cache_name;
    if (title[0] == '\0' && (gpx->geocache || is_cache_number(number)))
        title = gpx->link_text;
    else if (title[0] == '\0' && gpx->link_text[0] != '\0' && strcmp(gpx->link_text, number) != 0)
        ignored_add_name(fields->ignored, "link text");
    /* Older files have this caption, and the name in their description. */
    if (strcmp(title, "Cache Details") == 0)
        title = fields->texts[PLACE_FIELD_NOTE].text;
    if (title[0] != '\0' && strcmp(title, number) != 0) {
        (void)quoted(fields->reference, number);
        fields_set(fields, PLACE_FIELD_NAME, title);
    }
    return places_add(reading->places, fields);
}

enum status gpx_end(struct xml_reading *reading, const char *name)
{
    struct gpx_state *gpx = &reading->gpx;
    if (reading->place_depth == 0)
        return STATUS_OK;
    const unsigned level = reading->depth - reading->place_depth;
    if (level == 0)
        return end_waypoint(reading);
    if (gpx->cache_depth > 0) {
        if (reading->depth == gpx->cache_depth + 1)
            end_cache_child(reading, name);
        else if (reading->depth == gpx->cache_depth)
            gpx->cache_depth = 0;
    } else if (strcmp(name, level == 1 ? "urlname" : "text") == 0 && level <= 2) {
        memcpy(gpx->link_text, reading->text, sizeof reading->text);
    } else if (level == 1) {
        gpx->geocache |= strcmp(name, "type") == 0 && strncmp(reading->text, "Geocache", 8) == 0;
        xml_offer(reading, name);
    } else if (reading->text[0] != '\0') {
        /* Each program gives its extensions a meaning of its own. */
        ignored_add_name(reading->fields.ignored, name);
    }
    return STATUS_OK;
}
