/* WKT, map links, geo: URIs and plus codes. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/import/notation.h"
#include "tests/lib/test.h"

#define BERLIN "52.5163 13.3777"
#define VIEW   BERLIN " the link has no pin"
#define GOOGLE "https://www.google.com/maps"

/* The result is the position and its remark, "shape", or the problem. */
static void assert_notation(const char *text, const char *expected)
{
    char found[300] = "shape";
    const struct position position = notation_read(text, NULL);
    if (position.state == POSITION_FOUND)
        (void)snprintf(found, sizeof found, "%.4f %.4f%s%.19s", position.latitude / 1e7,
                       position.longitude / 1e7, position.remark != NULL ? " " : "",
                       position.remark != NULL ? position.remark().detail : "");
    else if (position.state != POSITION_SHAPE)
        (void)snprintf(found, sizeof found, "%s", position.problem.detail);
    if (position.state == POSITION_FOUND ? strcmp(found, expected) != 0
                                         : strstr(found, expected) == NULL)
        fail_msg("%s\ngives %s\nnot %s", text, found, expected);
}

TEST(wkt_has_the_longitude_first)
{
    assert_notation("POINT (13.3777 52.5163)", BERLIN);
    assert_notation("point z(13.3777  52.5163 34)", BERLIN);
    assert_notation("SRID=4326;POINTZM(13.3777 52.5163 34 1)", BERLIN);
    assert_notation("MULTIPOINT ((13.3777 52.5163))", BERLIN);
    assert_notation("GEOMETRYCOLLECTION (POINT (13.3777 52.5163))", BERLIN);
    assert_notation("POLYGON ((1 2, 3 4, 5 6, 1 2))", "shape");
    assert_notation("LINESTRING Z (1 2 0, 3 4 0)", "shape");
    assert_notation("MULTIPOINT (1 2, 3 4)", "several points");
    assert_notation("POINT EMPTY", "is empty");
    assert_notation("POINT (13,37 52,51)", "malformed");
    assert_notation("SRID=3857;POINT(13.3777 52.5163)", "projected");
    assert_notation("POINT(1489199 6894018)", "projected");
    assert_notation("Point (north)", "is not a position");
}

TEST(a_map_links_pin_has_priority_over_its_view)
{
    assert_notation(GOOGLE
                    "/place/Tor/@52.5,13.3,17z/data=!4m6!3m5!1s0x4:0x2!8m2!3d52.5163!4d13.3777!16z",
                    BERLIN);
    assert_notation(GOOGLE
                    "/place/B/@1.5,1.5,9z/data=!2sA!8m2!3d48.1!4d11.5!3m4!8m2!3d52.5163!4d13.3777",
                    BERLIN);
    assert_notation(GOOGLE "/place/52%C2%B030'58.7%22N+13%C2%B022'39.7%22E/@52.5,13.3,17z", BERLIN);
    assert_notation("http://maps.google.de/maps?ll=52.5,13.3&q=loc:52.5163,13.3777+(Tor)", BERLIN);
    assert_notation("https://www.openstreetmap.org/?mlon=13.3777&mlat=52.5163#map=17/52.5/13.3",
                    BERLIN);
    assert_notation("https://www.bing.com/maps?cp=52.5~13.3&sp=point.52.5163_13.3777_Tor", BERLIN);
    assert_notation("https://yandex.ru/maps/?ll=13.3%2C52.5&pt=13.3777,52.5163", BERLIN);
    assert_notation("https://mapy.com/en/zakladni?source=coor&id=13.3777%2C52.5163&x=13.3&y=52.5",
                    BERLIN);
}

TEST(a_view_alone_is_used_with_a_warning)
{
    assert_notation(GOOGLE "/@52.5163,13.3777,17z", VIEW);
    assert_notation(GOOGLE "/embed?pb=!1m3!1d2428!2d13.3777!3d52.5163!2m3", VIEW);
    assert_notation("osm.org/#map=17/52.5163/13.3777", VIEW);
    assert_notation("https://www.bing.com/maps?cp=52.5163%7E13.3777&lvl=16", VIEW);
}

TEST(searches_for_coordinates_are_read)
{
    assert_notation(GOOGLE "/search/?api=1&query=52.5163%2C13.3777", BERLIN);
    assert_notation(GOOGLE "/search/-34.6037,+-58.3816?entry=tts", "-34.6037 -58.3816");
    assert_notation("Tor: https://maps.apple.com/?sll=1.5,1.5&ll=52.5163,13.3777&q=Tor", BERLIN);
    assert_notation("https://maps.apple.com/place?coordinate=52.5163,13.3777", BERLIN);
    assert_notation("https://waze.com/ul?ll=52.5163,13.3777&navigate=yes", BERLIN);
    assert_notation("https://plus.codes/9F4MG98H+G3", BERLIN);
}

TEST(other_links_say_what_to_paste)
{
    char longest[LINK_BYTES_MAX + 100];
    assert_notation("https://maps.app.goo.gl/abc", "a short link has no coordinates: open it");
    assert_notation("https://osm.org/go/0MbFCmNp", "a short link");
    assert_notation(GOOGLE "/dir/52.5,13.4/52.6,13.5/@52.5,13.4,12z", "is a route: paste");
    assert_notation("https://maps.apple.com/?saddr=A&daddr=52.5,13.4", "is a route");
    assert_notation(GOOGLE "?q=10,20+High+Street", "has no coordinates");
    assert_notation("https://www.openstreetmap.org/node/1", "has no coordinates");
    assert_notation(GOOGLE "/@52,51,13,37,17z", "decimal commas");
    assert_notation("https://maps.example/?q=52.5,13.4", "not to a known map site");
    assert_notation(GOOGLE "?q=1.5,1.5 " GOOGLE "?q=2.5,2.5", "several links");
    (void)snprintf(longest, sizeof longest, GOOGLE "/@1.5,1.5/%0*d!3d2.5!4d2.5", LINK_BYTES_MAX, 0);
    assert_notation(longest, "more than 4096 bytes");
}

TEST(a_host_name_has_at_most_253_bytes)
{
    char link[400];
    (void)snprintf(link, sizeof link, "https://%0240d.osm.org/#map=17/52.5163/13.3777", 0);
    assert_notation(link, VIEW);
    (void)snprintf(link, sizeof link, "https://%0253d.osm.org/#map=17/52.5163/13.3777", 0);
    assert_notation(link, "is not to a known map site");
}

TEST(geo_uris_are_read)
{
    assert_notation("geo:52.5163,13.3777", BERLIN);
    assert_notation("GEO:52.5163,13.3777,34;crs=wgs84;u=10", BERLIN);
    assert_notation("geo:0,0?q=52.5163,13.3777(Tor)", BERLIN);
    assert_notation("geo:0,0?q=High+Street", "has no coordinates");
    assert_notation("geo:52,51,13,37", "decimal commas");
    assert_notation("geo:52.5,13.4;crs=moon", "another coordinate system");
}

TEST(only_full_plus_codes_are_read)
{
    assert_notation("9F4MG98H+G3", BERLIN);
    assert_notation("9f4mg98h+g3 Berlin", BERLIN);
    assert_notation("G98H+G3 Berlin", "is a short plus code: paste the full code");
    assert_notation("9F4MG900+", "covers a large area");
    assert_notation("XF4MG98H+G3", "not on the map");
    assert_notation("9F4MG98H+G3GGGGGGGGGGGGGGGGGGGGGGGGGGGGGG", BERLIN); /* 15 digits are read */
}
