/* Files of places as people, spreadsheets, phones and maps save them. The result is compared as one
 * string, and every generated hunt file must be valid. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/import/place_ids.h"
#include "tests/lib/test.h"
#include "tests/unit/node/import/import_checks.h"

/* --- Tables ----------------------------------------------------------------------------------- */

#define TWO                                                                                        \
    "hauptbuehne 52.5163 13.3777\n"                                                                \
    "alte-schmiede 52.5170 13.3800\n"

TEST(tables_may_use_any_field_separator_and_decimal_mark)
{
    assert_read("name,lat,lon\nHauptbühne,52.5163,13.3777\nAlte Schmiede,52.5170,13.38\n",
                TWO "(commas)\n");
    assert_read(
        "Name;Breite;Länge\r\nHauptbühne;52,5163;13,3777\r\nAlte Schmiede;52,5170;13,38\r\n",
        TWO "(semicolons, decimal commas)\n");
    assert_read(
        "NAME\tLatitude\tLongitude\rHauptbühne\t52.5163\t13.3777\rAlte Schmiede\t52.5170\t13.38",
        TWO "(tabs)\n");
    assert_read("name,lat,lon\n\"Hauptbühne\",\"52,5163\",\"13,3777\"\n"
                "\"Alte Schmiede\",\"52,5170\",\"13,38\"\n",
                TWO "(commas, decimal commas)\n");
    assert_read("sep=;\nName;Lat;Lon\nHauptbühne;52.5163;13.3777\nAlte Schmiede;52.5170;13.38\n",
                TWO "(semicolons)\n");
}

TEST(a_title_row_blank_rows_and_unknown_columns_are_skipped)
{
    assert_read(
        "\n;Sommerfest 2026;;;;\n;;;;;\nPunkte;Foto; Länge [°] ;Name *;Breite (WGS84);\n"
        "20;a.jpg;13,3777;Hauptbühne;52,5163;\n;;;;;\n\n;;13,38;\"Alte\nSchmiede\";52,5170;\n",
        "hauptbuehne 52.5163 13.3777 30 m 20 x0\n"
        "alte-schmiede 52.5170 13.3800\n"
        "(semicolons, decimal commas)\nignored: the column Foto\n");
}

TEST(radius_points_supply_hint_and_note_are_imported)
{
    assert_read(
        "Name;Lat;Lon;Radius (m);Punkte;Supply;Hinweis;Bemerkung\n"
        "Tor;52.5000;13.4;25 m;0;1;\"Sag \"\"Hallo\"\": # {ja}\nund \\ warte\";Schlüssel bei Anna\n"
        "Tor;52.5001;13.4;25,0;;;null;\nTor;52.5002;13.4;;;;yes;\n",
        "tor 52.5000 13.4000 25 m 0 x1 \"Sag \"Hallo\": # {ja}\nund \\ warte\" # Schlüssel bei "
        "Anna\ntor-2 52.5001 13.4000 25 m 10 x0 \"null\"\ntor-3 52.5002 13.4000 \"yes\"\n"
        "(semicolons)\n");
}

#define SAME "? has the same position as line 2, so one visit finds both: check its coordinates\n"

TEST(places_may_be_in_degrees_and_minutes_or_in_one_column)
{
    assert_read("Name;Breite;Länge\nA;52° 30.978' N;13° 22.662' E\nB;N 52 30.978;E 13 22.662\n"
                "C;52°30'58.68\"N;13°22'39.72\"E\nD;\"52°30'58.68\"\"N\";\"13°22'39.72\"\"E\"\n",
                "a 52.5163 13.3777\nb 52.5163 13.3777\nc 52.5163 13.3777\nd 52.5163 13.3777\n"
                "(semicolons)\n3" SAME "4" SAME "5" SAME);
    assert_read("Name,Coordinates\nA,\"52.5163, 13.3777\"\nB,N 52° 30.978' E 013° 22.662'\n",
                "a 52.5163 13.3777\nb 52.5163 13.3777\n(commas)\n3" SAME);
    assert_read("Koordinaten\n52.5163, 13.3777\n", "place-1 52.5163 13.3777\n(semicolons)\n");
}

TEST(each_line_that_cannot_be_read_is_named_with_its_cause)
{
    assert_read("Name;Lat;Lon;Radius\n"
                "A;52.5000;13.4\n"
                "\"Alte Schmiede\";52.5;\n"
                "C;;\n"
                "D;525163;13.4\n"
                "E;52.516.300;13.4\n"
                "F;hier;dort\n"
                "G;52.5;13.4;1.000\n"
                "H;103.85;1.29\n"
                "I;52° 30' N;13° 22' O\n"
                "J;52,13\n"
                "K;52.5;13.4;5;;zu viel\n"
                "L;13.4 E;52.5001 N\n"
                "M;52;13\n",
                "a 52.5000 13.4000\nl 52.5001 13.4000\nm 52.0000 13.0000\n(semicolons)\n"
                "3 \"Alte Schmiede\": the longitude is missing\n"
                "4 \"C\": has no position, answer or code: enter one of them\n"
                "5 \"D\": '525163' is not in degrees: if it is projected (UTM, Web Mercator), "
                "convert it to WGS 84; or restore its decimal point\n"
                "6 \"E\": '52.516.300' is not in degrees: if it is projected (UTM, Web Mercator), "
                "convert it to WGS 84; or restore its decimal point\n"
                "7 \"F\": the latitude 'hier' cannot be parsed: write it like 52.5163\n"
                "8 \"G\": the radius '1.000' may have decimals or a thousands separator: write it "
                "as a whole number without separators\n"
                "9 \"H\": latitude and longitude are swapped\n"
                "10 \"I\": the longitude has an O, which means east or west depending "
                "on the language: use E or W\n"
                "11 \"J\": the longitude is missing\n"
                "12 : has 6 cells for 4 columns: quote any cell that contains the separator, "
                "including a decimal comma\n"
                "14? has whole-degree coordinates: were the decimals lost?\n"
                "14? is far from the other places (62 km): check its digits and signs\n");
}

TEST(an_unclosed_quote_affects_only_its_own_line)
{
    static const char quotes[] =
        ": a quoted field is not closed, or text follows its closing quote\n";
    char expected[300];
    (void)snprintf(expected, sizeof expected,
                   "b 52.5000 13.4000\nc 52.5001 13.4000\n(semicolons)\n2 %s", quotes);
    assert_read("Name;Lat;Lon\n\"A;52.5000;13.4\nB;52.5000;13.4\nC;52.5001;13.4\n", expected);
    assert_read("Name;Lat;Lon\n\"A\" alt;52.5000;13.4\n\"B\";52.5000;13.4\n\"C\";52.5001;13.4\n",
                expected);
}

TEST(a_table_that_names_no_columns_is_refused)
{
    assert_rejected("Hauptbühne;52,5163;13,3777\n", "no header row found");
    assert_rejected("Station;52,5163;13,3777\nTor;52,5170;13,38\n", "no header row found");
    assert_rejected("Dear Anna,\nsee you there\n", "no header row found");
    assert_rejected("Name;Lat\nHauptbühne;52,5163\n", "'Lat' has no longitude column");
}

TEST(files_may_be_in_the_encodings_of_spreadsheets)
{
    static const char wide[] = "N\0a\0m\0e\0;\0L\0a\0t\0;\0L\0o\0n\0\r\0\n\0\xfc\0;\0005\0002\0."
                               "\0005\0000\0000\0000\0;\0001\0003\0.\0004\0";
    char marked[sizeof wide + 1] = "\xff\xfe";
    char big[sizeof wide + 1] = "\xfe\xff";
    memcpy(marked + 2, wide, sizeof wide - 1);
    for (size_t i = 0; i < sizeof wide - 1; i += 2) {
        big[2 + i] = wide[i + 1];
        big[3 + i] = wide[i];
    }
    assert_read("\xef\xbb\xbfName;Lat;Lon\nü;52.5000;13.4\n", "ue 52.5000 13.4000\n(semicolons)\n");
    assert_read_bytes(wide, sizeof wide - 1, "ue 52.5000 13.4000\n(semicolons, UTF-16)\n");
    assert_read_bytes(marked, sizeof wide + 1, "ue 52.5000 13.4000\n(semicolons, UTF-16)\n");
    assert_read_bytes(big, sizeof wide + 1, "ue 52.5000 13.4000\n(semicolons, UTF-16)\n");
    assert_read("Name;Lat;Lon\n\x84Spa\xdf\x93;52.5000;13.4\n",
                "spass 52.5000 13.4000\n(semicolons, Windows-1252)\n");
}

TEST(encodings_that_would_change_names_are_refused)
{
    assert_read("Name;Lat;Lon\nBr\x9f"
                "cke;52.5000;13.4\n",
                "()\n2 : the encoding is neither UTF-8 nor Windows-1252: save the file as UTF-8\n");
    assert_read("Name;Lat;Lon\nBr\x81"
                "cke;52.5000;13.4\n",
                "()\n2 : the encoding is neither UTF-8 nor Windows-1252: save the file as UTF-8\n");
    assert_read("Name;Lat;Lon\nBrücke;52.5000;13.4\nSüd;52.5000;13.4\nS\xfc"
                "d;52.5000;13.4\n",
                "()\n4 : this line is not UTF-8, although others are: save the file as UTF-8\n");
    assert_rejected("Name;Lat;Lon\n\xd4\xee\xed\xf2\xe0\xed;52.5000;13.4\n", "neither UTF-8 nor");
    assert_read_bytes("a\0b\0\0c\0", 7, "()\n0 : this is not a text file\n");
}

TEST(an_empty_file_or_an_unsupported_format_is_explained)
{
    assert_read("", "()\n0 : the file is empty\n");
    assert_read(" \n\n", "()\n0 : the file is empty\n");
    assert_rejected("SQLite format 3", "GeoPackage");
    assert_read(
        "\xd0\xcf\x11\xe0",
        "()\n0 : this is an old or binary Excel workbook (.xls, .xlsb): save it as .xlsx\n");
    assert_read("<!DOCTYPE html>\n<html>",
                "()\n1 : this is a web page: download the file itself\n");
}

/* --- GPX and KML ------------------------------------------------------------------------------ */

#define GPX_1 "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"

TEST(gpx_gives_its_waypoints)
{
    assert_read(GPX_1
                "<gpx version=\"1.1\" xmlns=\"http://www.topografix.com/GPX/1/1\">\n"
                "<metadata><name>Tour</name></metadata>\n"
                "<wpt lat=\"52.5163\" lon=\"13.3777\"><ele>34</ele><name>Tor &amp; Turm</name>"
                "<cmt>beim Kiosk</cmt><extensions><x:name>no</x:name></extensions></wpt>\n"
                "<wpt lat=\"52.5170\" lon=\"13.38\"/>\n"
                "<rte><rtept lat=\"1\" lon=\"2\"><name>R</name></rtept></rte>\n"
                "<trk><trkseg><trkpt lat=\"1\" lon=\"2\"/></trkseg></trk><trk/></gpx>",
                "tor-turm 52.5163 13.3777 # beim Kiosk\nplace-2 52.5170 13.3800\n(GPX)\n"
                "ignored: the properties ele, name; 1 route; 2 tracks\n");
    /* Namespace prefixes, white space before the declaration, and a legacy encoding. */
    assert_read("\n <?xml version='1.0' encoding='ISO-8859-1'?><g:gpx xmlns:g='x'>"
                "<g:wpt lat='52.5000' lon='13.4'><g:name>S\xfc"
                "d</g:name></g:wpt></g:gpx>",
                "sued 52.5000 13.4000\n(GPX, ISO-8859-1)\n");
    assert_read("<gpx>\n<wpt lat='52.5000'><name>A</name></wpt>\n</gpx>",
                "(GPX)\n2 \"A\": the longitude is missing\n");
}

TEST(kml_gives_its_placemarks)
{
    assert_read(
        "<kml xmlns=\"http://www.opengis.net/kml/2.2\"><Document><name>Karte</name><Folder>\n"
        "<Placemark><name>Brunnen</name><description><![CDATA[<b>nass</b>]]></description>\n"
        "<ExtendedData><Data name=\"Punkte\"><value>20</value></Data>\n"
        "<SchemaData><SimpleData name=\"hint\">Wasser</SimpleData></SchemaData></ExtendedData>\n"
        "<Point><coordinates>\n 13.3777,52.5163,0 \n</coordinates></Point></Placemark>\n"
        "<Placemark><name>Weg</name><LineString><coordinates>1,2 3,4</coordinates>"
        "</LineString></Placemark></Folder></Document></kml>",
        "brunnen 52.5163 13.3777 30 m 20 x0 \"Wasser\" # <b>nass</b>\n(KML)\n"
        "ignored: 1 line or shape\n");
    assert_rejected("<k:kml xmlns:k='x'><k:NetworkLink/></k:kml>", "(a NetworkLink)");
}

TEST(xml_doctypes_and_custom_entities_are_rejected)
{
    assert_read("<!DOCTYPE gpx [<!ENTITY x SYSTEM \"/etc/hostname\">]>\n"
                "<gpx><wpt lat='1.5' lon='1.5'><name>&x;</name></wpt></gpx>",
                "()\n1 : a DOCTYPE is not allowed: delete it\n");
    assert_read("<gpx><wpt lat='1.5' lon='1.5'><name>&x;</name></wpt></gpx>",
                "(GPX)\n1 : malformed XML, so the rest of the file is ignored: XML does not know "
                "this &...; sequence: write the character itself\n");
}

TEST(places_before_the_end_of_a_damaged_file_are_read)
{
    assert_read("<gpx>\n<wpt lat='1.5000' lon='1.5'/>\n<wpt lat='1.5' lon=",
                "place-1 1.5000 1.5000\n(GPX)\n3 : malformed XML, so the rest of the file is "
                "ignored: it ends too early\n");
    assert_rejected("<svg/>", "this XML is neither GPX nor KML");
}

/* --- GeoJSON ---------------------------------------------------------------------------------- */

TEST(geojson_gives_its_points)
{
    assert_read(
        "{\"type\":\"FeatureCollection\",\"features\":[\n"
        "{\"type\":\"Feature\",\"properties\":{\"Name\":\"Tor\",\"points\":20,\"hint\":null},"
        "\"geometry\":{\"type\":\"Point\",\"coordinates\":[13.3777,52.5163,34]}},\n"
        "{\"type\":\"Feature\",\"properties\":null,"
        "\"geometry\":{\"type\":\"MultiPoint\",\"coordinates\":[[13.38,5.2517e1]]}},\n"
        "{\"type\":\"Feature\",\"properties\":{},"
        "\"geometry\":{\"type\":\"LineString\",\"coordinates\":[[1,2],[3,4]]}},\n"
        "{\"type\":\"Feature\",\"properties\":{\"name\":\"X\"},\"geometry\":null},\n"
        "{\"type\":\"Feature\",\"properties\":{\"name\":\"Y\"},"
        "\"geometry\":{\"type\":\"Point\",\"coordinates\":[13.4]}}]}",
        "tor 52.5163 13.3777 30 m 20 x0\nplace-2 52.5170 13.3800\n(GeoJSON)\n"
        "ignored: 1 line or shape; 1 entry without a position\n6 \"Y\": the latitude is missing\n"
        "5? has no position, and addresses are not looked up: put a pin on it and export the file "
        "again\n");
    assert_read("{\"type\":\"Point\",\"coordinates\":[13.3777,52.5163]}",
                "place-1 52.5163 13.3777\n(GeoJSON)\n");
    assert_read("{\"type\":\"Feature\",\"properties\":{\"name\":\"A\"},"
                "\"geometry\":{\"type\":\"Point\",\"coordinates\":[13.3777,52.5163]}}",
                "a 52.5163 13.3777\n(GeoJSON)\n");
}

TEST(a_geojson_feature_without_coordinates_is_reported)
{
    assert_says("{\"type\":\"Feature\"}", "ignored: 1 entry without a position");
    assert_rejected(
        "{\"type\":\"FeatureCollection\",\"features\":[7,{\"type\":\"Point\",\"coordinates\":[]}]}",
        "the point has no coordinates");
}

TEST(other_json_is_refused)
{
    assert_rejected("[{\"lat\":1,\"lon\":2}]", "this JSON is not GeoJSON");
    assert_rejected("{\"type\":\"Topology\"}", "this JSON is not GeoJSON");
    assert_read("{\"type\":\n", "()\n2 : the file ends too early\n");
}

/* --- Limits, and any text --------------------------------------------------------------------- */

TEST(any_character_survives_in_a_hint)
{
    struct import_places places = {.radius = 30, .points = 10};
    struct place_fields fields;
    fields_begin(&fields, 1, &places.ignored);
    fields.position = position_read_angles("52.5", "13.4", NULL);
    for (uint32_t next = 0x20; next < 0x30000; places_fini(&places), places.radius = 30) {
        for (unsigned i = 0; i < 1000; i++) {
            char text[PLACE_FIELD_BYTES] = "a: ";
            size_t used = 3;
            for (unsigned j = 0; j < 100; j++, next++) {
                if (next >= 0xd800 && next < 0xe000)
                    continue;
                const unsigned bytes = next < 0x80 ? 1 : next < 0x800 ? 2 : next < 0x10000 ? 3 : 4;
                static const unsigned char first[] = {0, 0, 0xc0, 0xe0, 0xf0};
                for (unsigned k = bytes - 1, rest = next; k > 0; k--, rest >>= 6)
                    text[used + k] = (char)(0x80 | (rest & 0x3f));
                text[used] = (char)(first[bytes] | next >> (6 * (bytes - 1)));
                used += bytes;
            }
            fields_set(&fields, PLACE_FIELD_HINT, text);
            fields_set(&fields, PLACE_FIELD_NAME, text);
            fields_set(&fields, PLACE_FIELD_NOTE, text);
            assert_int_equal(places_add(&places, &fields), STATUS_OK);
        }
        assert_int_equal(places.count, 1000);
        assert_int_equal(places.faults.count, 0);
        place_ids_assign(&places);
        assert_hunt(&places);
    }
}

TEST(hints_have_a_limit)
{
    char text[700];
    for (int length = HINT_BYTES_MAX - 1; length <= HINT_BYTES_MAX + 1; length++) {
        (void)snprintf(text, sizeof text, "Lat;Lon;Hint\n52.5;13.4;%0*d\n", length, 7);
        struct import_places places = read_bytes(text, strlen(text));
        assert_int_equal(places.count, length <= HINT_BYTES_MAX);
        assert_int_equal(places.faults.count, length > HINT_BYTES_MAX);
        places_fini(&places);
    }
}

/* Returns `before`, `count` copies of `repeated`, and `after`. Valid until the next call. */
static const char *repeated_text(const char *before, const char *repeated, unsigned count,
                                 const char *after)
{
    static char text[1024];
    char *end = stpcpy(text, before);
    for (unsigned i = 0; i < count; i++)
        end = stpcpy(end, repeated);
    (void)stpcpy(end, after);
    return text;
}

static void assert_counts(const char *text, uint32_t count, bool faulty)
{
    struct import_places places = read_bytes(text, strlen(text));
    assert_int_equal(places.count, count);
    assert_int_equal(places.faults.count > 0, faulty);
    places_fini(&places);
}

TEST(columns_beyond_the_limit_are_reported_as_left_out)
{
    assert_read(repeated_text("Name,Lat,Lon", ",", 253, "\nA,52.5000,13.4\n"),
                "a 52.5000 13.4000\n(commas)\n");
    assert_read(repeated_text("Name,Lat,Lon", ",", 254, "Hint\nA,52.5000,13.4\n"),
                "a 52.5000 13.4000\n(commas)\nignored: the columns after the first 256\n");
}

TEST(title_rows_and_lines_in_a_cell_have_limits)
{
    assert_counts(repeated_text("", "title\n", 49, "Lat,Lon\n52.5,13.4\n"), 1, false);
    assert_counts(repeated_text("", "title\n", 50, "Lat,Lon\n52.5,13.4\n"), 0, true);
    assert_counts(repeated_text("Lat,Lon,Hint\n52.5,13.4,\"", "a\n", 31, "a\"\n"), 1, false);
    assert_counts(repeated_text("Lat,Lon,Hint\n52.5,13.4,\"", "a\n", 32, "a\"\n"), 0, true);
}

TEST(files_have_a_limit)
{
    static const char head[] = "Name;Lat;Lon\nA;52.5;13.4\n";
    char *bytes = malloc(IMPORT_TEXT_BYTES_MAX + 1);
    assert_non_null(bytes);
    memset(bytes, ' ', IMPORT_TEXT_BYTES_MAX + 1);
    memcpy(bytes, head, sizeof head - 1);
    for (size_t size = IMPORT_TEXT_BYTES_MAX - 1; size <= IMPORT_TEXT_BYTES_MAX + 1; size++) {
        struct import_places places = {.radius = 30, .points = 10};
        assert_int_equal(import_read(&places, bytes, size), STATUS_OK);
        assert_int_equal(places.count, size <= IMPORT_TEXT_BYTES_MAX);
        assert_int_equal(places.faults.count, size > IMPORT_TEXT_BYTES_MAX);
        places_fini(&places);
    }
    free(bytes);
}

TEST(a_thousand_places_of_one_name_have_ids)
{
    static const char row[] = "Brunnen 2;52.5;13.4\n";
    char *text = malloc(64 + (TREASURES_MAX + 1) * sizeof row);
    assert_non_null(text);
    char *end = text + sprintf(text, "Name;Lat;Lon\nBrunnen;52.5;13.4\nBrunnen;52.5;13.4\n");
    for (unsigned i = 2; i < TREASURES_MAX; i++)
        end = stpcpy(end, row);
    struct import_places places = read_bytes(text, strlen(text));
    assert_int_equal(places.count, TREASURES_MAX);
    assert_string_equal(places.list[1].id.text, "brunnen-2");
    assert_string_equal(places.list[2].id.text, "brunnen-2-2");
    assert_hunt(&places);
    places_fini(&places);
    (void)stpcpy(end, row);
    places = read_bytes(text, strlen(text));
    assert_int_equal(places.count, TREASURES_MAX + 1);
    places_fini(&places);
    free(text);
}
