/* Well-known text (OGC Simple Features), with the SRID prefix of PostGIS. */
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "node/import/notation.h"
#include "node/import/vocabulary.h"

#define SPACES " \t\n"
#define NUMBER "+-0123456789.eE"

static bool take_keyword(const char **text, const char *keyword)
{
    const size_t length = strlen(keyword);
    if (strncasecmp(*text, keyword, length) != 0)
        return false;
    *text += length;
    *text += strspn(*text, SPACES);
    return true;
}

/* Takes a geometry's type and dimensions, if "(" or "EMPTY" follows. */
static bool take_type(const char **text, const char *type)
{
    const char *at = *text;
    if (!take_keyword(&at, type))
        return false;
    (void)take_keyword(&at, "Z");
    (void)take_keyword(&at, "M");
    if (*at != '(' && strcasecmp(at, "EMPTY") != 0)
        return false;
    /* "Point (north)" is a name. */
    const char *inner = at + strspn(at, "(" SPACES);
    if (*at == '(' && strspn(inner, "+-0123456789.") == 0 && strchr(inner, '(') == NULL)
        return false;
    *text = at;
    return true;
}

static bool is_shape(const char *text)
{
    static const char *const types[] = {
        "LINESTRING",   "POLYGON",    "MULTILINESTRING", "MULTIPOLYGON", "CIRCULARSTRING",
        "CURVEPOLYGON", "MULTICURVE", "COMPOUNDCURVE",   "MULTISURFACE", "GEOMETRYCOLLECTION"};
    for (size_t i = 0; i < sizeof types / sizeof types[0]; i++) {
        if (take_type(&text, types[i]))
            return true;
    }
    return false;
}

/* Reads "(x y)", "(x y z m)" or "((x y))". */
static struct position read_point(const char *text, bool multiple)
{
    if (*text != '(')
        return position_invalid(fault_invalid_point());
    text += strspn(text, "(" SPACES);
    const char *end = text + strspn(text, NUMBER SPACES);
    const char *rest = end + strspn(end, ")" SPACES);
    const struct position position = position_read_numbers(text, SPACES, AXIS_LONGITUDE);
    if (position.state != POSITION_ABSENT && *end == ')' && *rest == '\0')
        return position;
    if (position.state != POSITION_ABSENT && multiple && *rest == ',')
        return position_invalid(fault_several_positions());
    return position_invalid(fault_invalid_point__wkt());
}

struct position wkt_read(const char *text)
{
    char srid[12] = "4326";
    if (take_keyword(&text, "SRID=")) {
        const size_t length = strspn(text, "0123456789");
        (void)snprintf(srid, sizeof srid, "%.*s", (int)length, text);
        text += length + strspn(text + length, ";" SPACES);
    }
    const bool collection = take_type(&text, "GEOMETRYCOLLECTION");
    if (collection)
        text += strspn(text, "(" SPACES);
    const bool multiple = take_type(&text, "MULTIPOINT");
    if (!multiple && !take_type(&text, "POINT"))
        return collection || is_shape(text)
                   ? (struct position){.state = POSITION_SHAPE, .recognised = true}
                   : (struct position){0};
    if (!vocabulary_is_wgs84(srid))
        return position_invalid(fault_projected__wkt(srid));
    return read_point(text, multiple || collection);
}
