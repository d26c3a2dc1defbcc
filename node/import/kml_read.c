/* KML placemarks that have one point. */
#include <stdio.h>
#include <string.h>

#include "node/import/xml_reading.h"

#define SPACES " \t\n"

static bool is_one_of(const char *name, const char *const *names)
{
    while (*names != NULL && strcmp(*names, name) != 0)
        names++;
    return *names != NULL;
}

void kml_start(struct xml_reading *reading, const char *name, const char **attributes)
{
    static const char *const shapes[] = {"LineString", "LinearRing", "Polygon", "Model", NULL};
    static const char *const overlays[] = {"GroundOverlay", "PhotoOverlay", "ScreenOverlay", NULL};
    struct kml_state *kml = &reading->kml;
    if (reading->place_depth == 0) {
        reading->places->ignored.counts[IGNORED_OVERLAY] += is_one_of(name, overlays);
        kml->in_link |= strcmp(name, "NetworkLink") == 0;
        if (strcmp(name, "Placemark") == 0) {
            xml_begin_place(reading);
            *kml = (struct kml_state){0};
        }
    } else if (strcmp(name, "Point") == 0) {
        kml->points++;
        kml->in_point = true;
    } else if (strcmp(name, "Data") == 0 || strcmp(name, "SimpleData") == 0) {
        kml->data = heading_read(xml_attribute(attributes, "name"));
    } else {
        kml->shape |= is_one_of(name, shapes);
        kml->in_data |= strcmp(name, "ExtendedData") == 0;
        kml->track |= strcmp(name, "Track") == 0;
    }
}

/* Parses "13.3777,52.5163,34": the longitude, the latitude, and a height that is ignored. A space
 * starts another tuple, unless it is next to a comma. */
static struct position read_tuple(const char *text)
{
    char numbers[2][PLACE_FIELD_BYTES] = {"", ""};
    unsigned count = 0;
    bool later_point = false; /* a number after the second has a decimal point */
    unsigned in_first = 0;    /* the numbers of the first tuple, once it has ended */
    while (*text != '\0') {
        const size_t length = strcspn(text, "," SPACES);
        if (count < 2)
            (void)snprintf(numbers[count], sizeof numbers[count], "%.*s", (int)length, text);
        later_point |= ++count > 2 && memchr(text, '.', length) != NULL;
        text += length + strspn(text + length, SPACES);
        if (*text == ',')
            text += 1 + strspn(text + 1, SPACES);
        else if (in_first == 0)
            in_first = count;
    }
    const bool whole = strchr(numbers[0], '.') == NULL && strchr(numbers[1], '.') == NULL;
    if (count >= 4 && whole)
        return position_invalid(fault_decimal_comma__pair());
    if (count >= 2 && in_first == 1)
        return position_invalid(fault_invalid_point__kml());
    if (count > 3 && in_first > 0 && in_first < count)
        return position_invalid(fault_several_positions());
    /* A fourth number may be the decimals of the height. */
    if (count > 4 || (count == 4 && (later_point || strchr(numbers[0], '.') == NULL ||
                                     strchr(numbers[1], '.') == NULL)))
        return position_invalid(fault_decimal_comma__pair());
    return position_read_angles(numbers[1], numbers[0], NULL);
}

static enum status end_placemark(struct xml_reading *reading)
{
    const struct kml_state *kml = &reading->kml;
    unsigned *ignored = reading->places->ignored.counts;
    ignored[IGNORED_SHAPE] += kml->shape;
    ignored[IGNORED_TRACK] += kml->track;
    if (kml->points == 0) {
        if (!kml->shape && !kml->track)
            places_skip(reading->places, &reading->fields);
        return STATUS_OK;
    }
    if (kml->points > 1)
        reading->fields.position = position_invalid(fault_several_positions());
    else if (reading->fields.position.state == POSITION_ABSENT)
        reading->fields.position = position_invalid(fault_invalid_point());
    return places_add(reading->places, &reading->fields);
}

/* A relative link in an archive leads to a file that is read anyway. */
static void end_outside(struct xml_reading *reading, const char *name)
{
    struct kml_state *kml = &reading->kml;
    if (strcmp(name, "href") == 0 && reading->archived && strstr(reading->text, "://") == NULL)
        kml->in_link = false;
    if (strcmp(name, "NetworkLink") == 0) {
        reading->places->ignored.counts[IGNORED_LINK] += kml->in_link;
        kml->in_link = false;
    }
}

enum status kml_end(struct xml_reading *reading, const char *name)
{
    static const char *const styling[] = {"styleUrl", "visibility", "open", "balloonVisibility",
                                          NULL};
    struct kml_state *kml = &reading->kml;
    if (reading->place_depth == 0)
        end_outside(reading, name);
    else if (reading->depth == reading->place_depth)
        return end_placemark(reading);
    else if (kml->in_point && strcmp(name, "coordinates") == 0)
        reading->fields.position = reading->truncated ? position_invalid(fault_several_positions())
                                                      : read_tuple(reading->text);
    else if (strcmp(name, "Point") == 0)
        kml->in_point = false;
    else if (reading->depth == reading->place_depth + 1 && !is_one_of(name, styling))
        xml_offer(reading, name);
    else if (strcmp(name, "value") == 0 || strcmp(name, "SimpleData") == 0)
        fields_offer(&reading->fields, &kml->data, reading->text, CELL_TEXT);
    else if (kml->in_data && reading->depth == reading->place_depth + 2 && reading->text[0] != '\0')
        ignored_add_name(reading->fields.ignored, name);
    if (strcmp(name, "ExtendedData") == 0)
        kml->in_data = false;
    return STATUS_OK;
}
