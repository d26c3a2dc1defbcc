/* GPX, KML, KMZ and GeoJSON as map programs export them. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/import/readers.h"
#include "tests/lib/test.h"
#include "tests/unit/node/import/import_checks.h"

#define BERLIN "52.5163 13.3777"

/* --- GPX -------------------------------------------------------------------------------------- */

#define WAYPOINT(content) "<gpx><wpt lat='52.5163' lon='13.3777'>" content "</wpt></gpx>"

TEST(a_geocache_has_its_name_and_hint)
{
    assert_read(
        WAYPOINT(
            "<name>GC1A</name><urlname>Well by Anna</urlname><g:cache><g:name>Old Well</g:name>"
            "<g:travelbugs><g:travelbug><g:name>Bug</g:name></g:travelbug></g:travelbugs>"
            "<g:encoded_hints>look: down</g:encoded_hints></g:cache>"),
        "old-well " BERLIN " \"look: down\" # GC1A\n(GPX)\n");
    assert_says(WAYPOINT("<name>GC1A</name><link href='x'><text>Old Well</text></link>"),
                "old-well ");
    assert_says(WAYPOINT("<name>GC1A</name><desc>Old Well</desc><urlname>Cache Details</urlname>"),
                "old-well ");
    assert_says(WAYPOINT("<name>Mill</name><urlname>Website</urlname>"), "mill ");
}

TEST(a_geocache_with_an_overlong_hint_is_imported_without_it)
{
    char text[1024];
    (void)snprintf(text, sizeof text,
                   WAYPOINT("<cache><encoded_hints>x%0*d</encoded_hints></cache>"), HINT_BYTES_MAX,
                   0);
    assert_at(text, BERLIN);
    assert_says(text, "1? the hint has more than 500 bytes, and is left out");
}

TEST(a_file_without_waypoints_says_what_it_has)
{
    assert_rejected("<gpx><rte/></gpx>", "only points become treasures");
    assert_says("<gpx><rte/><trk/><trk/></gpx>", "ignored: 1 route; 2 tracks");
    assert_rejected("<gpx/>", "the file has no points");
    assert_rejected("<gpx><wpt lat='0.000000' lon='0.000000'/></gpx>", "is at 0, 0");
}

/* --- KML -------------------------------------------------------------------------------------- */

#define PLACEMARK(content) "<kml><Placemark>" content "</Placemark></kml>"
#define POINT(tuple)       "<Point><coordinates>" tuple "</coordinates></Point>"

TEST(a_tuple_may_have_spaces_but_no_decimal_commas)
{
    assert_at(PLACEMARK(POINT("13.3777, 52.5163, 0")), BERLIN);
    assert_at(PLACEMARK(POINT("13.3777 ,\n52.5163,")), BERLIN);
    assert_at(PLACEMARK(POINT("13.3777,52.5163,34,5")), BERLIN);
    assert_rejected(PLACEMARK(POINT("13,37,52,51")), "decimal commas");
    assert_rejected(PLACEMARK(POINT("13,37, 52,51, 0")), "decimal commas");
    assert_rejected(PLACEMARK(POINT("13,37 52,51")), "decimal commas");
    assert_rejected(PLACEMARK(POINT("13.37 52.51")), "lack a comma");
    assert_rejected(PLACEMARK(POINT("13.37,52.51 13.38,52.52")), "several points");
}

TEST(unused_kml_content_is_listed_as_ignored)
{
    assert_says(PLACEMARK("<address>A</address><styleUrl>#a</styleUrl><ExtendedData><Data "
                          "name='Score'><value>5</value></Data>"
                          "<x:colour>red</x:colour></ExtendedData>" POINT("1.5,1.5")),
                "ignored: the properties address, Score, colour\n");
    assert_says("<Folder><GroundOverlay/><Placemark><gx:Track/></Placemark><Placemark><Polygon/></"
                "Placemark></Folder>",
                "ignored: 1 track; 1 line or shape; 1 image overlay\n");
    assert_says(PLACEMARK("<name>Mill</name>"), "1? has no position");
}

/* --- KMZ -------------------------------------------------------------------------------------- */

static void assert_zip(const struct archived *entries, unsigned count, uint32_t places_count,
                       const char *reason)
{
    size_t size;
    char *bytes = write_zip(entries, count, &size);
    struct import_places places = read_bytes(bytes, size);
    const char *detail = places.faults.count > 0 ? places.faults.list[0].detail : NULL;
    if (reason == NULL ? detail != NULL : detail == NULL || strstr(detail, reason) == NULL)
        fail_msg("the error is %s", detail != NULL ? detail : "missing");
    assert_int_equal(places.count, places_count);
    assert_true(reason != NULL || !ignored_any(&places.ignored));
    places_fini(&places);
    free(bytes);
}

#define ONE_PLACE PLACEMARK(POINT("13.3777,52.5163"))
#define LINK(to)  "<kml><NetworkLink><Link><href>" to "</href></Link></NetworkLink></kml>"

TEST(a_kmz_gives_the_places_of_all_its_layers)
{
    const struct archived entries[] = {
        file_of("doc.kml", LINK("layers/a.kml")), file_of("layers/a.kml", ONE_PLACE),
        file_of("layers/b.KML", ONE_PLACE), file_of("__MACOSX/._doc.kml", "\1")};
    assert_zip(entries, 4, 2, NULL);
}

TEST(photos_in_a_kmz_do_not_count_towards_its_limit)
{
    char *photo = calloc(1, IMPORT_TEXT_BYTES_MAX);
    assert_non_null(photo);
    const struct archived entries[] = {{"a.jpg", photo, IMPORT_TEXT_BYTES_MAX, .stored = true},
                                       file_of("doc.kml", ONE_PLACE)};
    assert_zip(entries, 2, 1, NULL);
    free(photo);
}

TEST(a_kmz_has_limits)
{
    struct archived entries[KMZ_FILES_MAX + 1];
    char names[KMZ_FILES_MAX + 1][16];
    for (unsigned i = 0; i <= KMZ_FILES_MAX; i++) {
        (void)snprintf(names[i], sizeof names[i], "%u.kml", i);
        entries[i] = file_of(names[i], ONE_PLACE);
    }
    assert_zip(entries, KMZ_FILES_MAX, KMZ_FILES_MAX, NULL);
    assert_zip(entries, KMZ_FILES_MAX + 1, 0, "more than 64 KML files");

    /* Its pages are never touched. */
    char *large = calloc(1, IMPORT_BYTES_MAX + 1);
    assert_non_null(large);
    entries[1].bytes = large;
    entries[1].size = IMPORT_TEXT_BYTES_MAX;
    assert_zip(entries, 2, 1, "exceeds 16 MiB");
    entries[1].size++;
    entries[1].declared = 100;
    assert_zip(entries + 1, 1, 0, "export");

    struct import_places places = {0};
    (void)stpcpy(large, "PK\3\4");
    assert_int_equal(import_read(&places, large, IMPORT_BYTES_MAX + 1), STATUS_OK);
    assert_non_null(strstr(places.faults.list[0].detail, "exceeds 512 MiB"));
    places_fini(&places);
    free(large);
}

TEST(other_archives_are_explained)
{
    static const char *const cases[][3] = {
        {"doc.kml", LINK("https://maps.example/a.kml"), "only links to a map"},
        {"xl/workbook.bin", "a", "(.xls, .xlsb): save it as .xlsx"},
        {"Index/Document.iwa", "a", "Numbers spreadsheet: export it to Excel"},
        {"content.xml", "<a/>", "OpenDocument file is not a spreadsheet"},
        {"places.txt", "a", "has no KML file"}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const struct archived entry = file_of(cases[i][0], cases[i][1]);
        assert_zip(&entry, 1, 0, cases[i][2]);
    }
    struct archived entry = file_of("doc.kml", ONE_PLACE);
    entry.encrypted = true;
    assert_zip(&entry, 1, 0, "is encrypted");
    assert_rejected("PK\3\4 doc.kml", "damaged or incomplete");
}

TEST(a_changed_digit_in_a_kmz_is_detected)
{
    size_t size;
    struct archived entry = file_of("doc.kml", ONE_PLACE);
    entry.stored = true;
    char *bytes = write_zip(&entry, 1, &size);
    *(char *)memmem(bytes, size, "52.5163", 7) = '4';
    assert_read_bytes(bytes, size, "(KMZ)\n0 : the KMZ is damaged: download or export it again\n");
    free(bytes);
}

/* --- GeoJSON ---------------------------------------------------------------------------------- */

/* Returns a feature, with ' for ". Valid until the next call. */
static const char *feature(const char *coordinates, const char *members)
{
    static char text[512];
    (void)snprintf(text, sizeof text,
                   "{'type':'Feature','geometry':{'type':'Point','coordinates':[%s]},%s}",
                   coordinates, members);
    for (char *quote = text; (quote = strchr(quote, '\'')) != NULL;)
        *quote = '"';
    return text;
}

#define HERE "13.3777,52.5163"

TEST(geojson_properties_are_used_or_listed_as_ignored)
{
    assert_read(
        feature(HERE, "'properties':{'radius':42.718,'points':'1,500','Score':5,'tags':[]}"),
        "place-1 " BERLIN " 43 m 1500 x0\n(GeoJSON)\nignored: the properties Score, tags\n");
    assert_says(feature(HERE, "'properties':{'radius':1.500}"), " 2 m ");
    assert_rejected(feature(HERE, "'properties':{'points':1.500}"), "must be a whole number");
    assert_rejected(feature("13,37,52,51", "'id':1"), "decimal commas");
}

TEST(a_saved_place_of_google_takeout_has_its_name)
{
    assert_says(feature(HERE, "'properties':{'location':{'address':'High Street','name':'Well'}}"),
                "well ");
    assert_says(feature(HERE, "'properties':{'Location':{'Business Name':'Well'}}"), "well ");
    assert_says(feature(HERE, "'properties':{'Location':{'Address':'A'},'Title':'Well'}"), "well ");
    assert_at(
        feature("0,0",
                "'properties':{'google_maps_url':'http://maps.google.com/?q=52.5163,13.3777'}"),
        BERLIN);
    assert_rejected(
        feature("0,0", "'properties':{'google_maps_url':'http://maps.google.com/?cid=1'}"),
        "is at 0, 0");
}

TEST(a_crs_must_be_wgs84)
{
    assert_at(feature(HERE, "'crs':{'properties':{'name':'urn:ogc:def:crs:OGC:1.3:CRS84'}}"),
              BERLIN);
    assert_at(feature(HERE, "'crs':{'type':'EPSG','properties':{'code':4326}}"), BERLIN);
    assert_rejected(feature(HERE, "'crs':{'properties':{'name':'urn:ogc:def:crs:EPSG::3857'}}"),
                    "projected");
    assert_rejected("{\"type\":\"FeatureCollection\",\"crs\":\"EPSG:25833\",\"features\":[{"
                    "\"type\":\"Point\",\"coordinates\":[1.5,1.5]}]}",
                    "projected");
    assert_rejected(feature("1489199.1,6894018.4", "'id':1"), "projected");
}

TEST(a_umap_backup_gives_the_points_of_all_its_layers)
{
    assert_read("{\"type\":\"umap\",\"geometry\":{\"type\":\"Point\",\"coordinates\":[1.5,1.5]},"
                "\"layers\":[{\"type\":\"FeatureCollection\",\"features\":[{\"type\":\"Feature\","
                "\"geometry\":{\"type\":\"MultiPolygon\",\"coordinates\":[[[[1,2],[3,4]]]]}}]},"
                "{\"_umap_options\":{\"remoteData\":{}}},"
                "{\"type\":\"FeatureCollection\",\"features\":[{\"type\":\"Feature\","
                "\"properties\":{\"name\":\"Gate\"},"
                "\"geometry\":{\"type\":\"Point\",\"coordinates\":[13.3777,52.5163]}}]}]}",
                "gate 52.5163 13.3777\n(uMap)\nignored: 1 line or shape; 1 link to another file\n");
}

#define LAYER(name, geometry)                                                                      \
    "{\"type\":\"FeatureCollection\",\"features\":[{\"properties\":{\"name\":\"" name              \
    "\"},\"geometry\":" geometry "}]}"
#define PIN(longitude) "{\"type\":\"Point\",\"coordinates\":[" longitude ",52.5163]}"
#define AREAS          "{\"type\":\"MultiPolygon\",\"coordinates\":[[[[1,2],[3,4]]]]}"
#define GROUP(layers)  "{\"layers\":[" layers "]}"
#define REMOTE         "{\"features\":[],\"properties\":{\"remoteData\":{\"url\":\"places.csv\"}}}"

TEST(the_layers_of_a_umap_backup_may_be_grouped)
{
    assert_read(
        "{\"type\":\"umap\",\"layers\":[" GROUP(GROUP(LAYER("Mill", PIN("13.3777")) "," GROUP(
            LAYER("Park", AREAS))) "," GROUP("") "," REMOTE) "," LAYER("Well", PIN("13.3888")) "]}",
        "mill 52.5163 13.3777\nwell 52.5163 13.3888\n(uMap)\nignored: 1 line or shape; 1 link to "
        "another file\n");
    char *groups = repeating("{\"type\":\"umap\",\"layers\":[", "{\"layers\":[", 10, "");
    assert_rejected(groups, "nested too deeply");
    free(groups);
}

/* --- IOF XML ---------------------------------------------------------------------------------- */

#define CONTROL(type, id, longitude)                                                               \
    "<Control " type "><Id>" id "</Id><Name>At " id "</Name><Position lng='" longitude             \
    "' lat='52.5163'/></Control>\n"
#define USE(type, content) "<CourseControl " type ">" content "</CourseControl>"
#define SKIPPED(line, type)                                                                        \
    line "? is not imported, because its type is " type ": only controls become treasures\n"

TEST(a_course_file_gives_scores_but_no_start_finish_or_crossing)
{
    assert_read(
        "<CourseData><RaceCourseData>" CONTROL("", "S", "13.3701") CONTROL(
            "type='Control'", "31", "13.3711") CONTROL("", "32", "13.3721") CONTROL("", "33",
                                                                                    "13.3731")
            CONTROL("", "34", "13.3741") CONTROL("type='CrossingPoint'", "X", "13.3751") CONTROL(
                "type='Finish'", "F", "13.3761") "<Course>" USE("type='Start'",
                                                                "<Control>S</Control>")
                USE("", "<Control>31</Control><Control> 32 </Control><Score>25.0</Score>") USE(
                    "", "<Control>34</Control>") "</Course><Course>" USE("type='Start'",
                                                                         "<Control>34</Control>")
                    USE("", "<Control>32</Control><Score>40</Score>") "</Course></RaceCourseData></"
                                                                      "CourseData>",
        "at-31 52.5163 13.3711 30 m 25 x0\nat-32 52.5163 13.3721 30 m 25 x0\nat-33 52.5163 "
        "13.3731\nat-34 52.5163 13.3741\n(IOF XML)\nignored: the property Id; 2 routes\n" SKIPPED(
            "1", "Start") "3? has the score 25.0 in one course, and 40 in another: the first is "
                          "used\n" SKIPPED("6", "CrossingPoint") SKIPPED("7", "Finish"));
}

TEST(a_course_may_name_more_controls_than_a_hunt_has_places)
{
    char *text = NULL;
    size_t size;
    FILE *file = open_memstream(&text, &size);
    assert_non_null(file);
    (void)fputs("<CourseData>" CONTROL("", "1", "13.3777") "<Course>", file);
    for (unsigned id = 1; id <= 2 * TREASURES_MAX + 1; id++)
        (void)fprintf(file, USE("", "<Control>%u</Control><Score>7</Score>"), id);
    (void)fputs("</Course></CourseData>", file);
    assert_int_equal(fclose(file), 0);
    assert_says(text, "13.3777 30 m 7 x0\n");
    free(text);
}

TEST(a_course_file_gives_its_controls)
{
    assert_read("<CourseData iofVersion='3.0'><Event><Name>Sprint</Name></Event><RaceCourseData>\n"
                "<Control><Id>31</Id><Position lng='13.3777' lat='52.5163'/>"
                "<MapPosition x='1' y='2'/></Control>\n"
                "<Control><Id>32</Id><MapPosition x='3' y='4'/></Control>\n"
                "<Course><Name>A</Name><CourseControl><Control>31</Control></CourseControl>"
                "</Course></RaceCourseData></CourseData>",
                "31 52.5163 13.3777\n(IOF XML)\nignored: 1 route\n3 \"32\": has no latitude and "
                "longitude: georeference the map, and export the courses as IOF XML 3.0\n");
    assert_says("<CourseData><Control><ControlCode>31</ControlCode>"
                "<ControlPosition x='389918' y='5819699'/></Control></CourseData>",
                "1 \"31\": has no latitude and longitude");
}
