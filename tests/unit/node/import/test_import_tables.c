/* The roles of a table's columns, and the checks that compare its rows. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/import/csv_table.h"
#include "tests/lib/test.h"
#include "tests/unit/node/import/import_checks.h"

#define BERLIN       "52.5163 13.3777"
#define BUENOS_AIRES "-34.6037 -58.3816"

/* --- Hemispheres ------------------------------------------------------------------------------ */

TEST(a_heading_gives_unsigned_numbers_their_hemisphere)
{
    assert_at("Lat °S,Long °W\n34.6037,58.3816", BUENOS_AIRES);
    assert_at("Latitud sur;Longitud oeste\n34,6037;58,3816", BUENOS_AIRES);
    assert_at("Südliche Breite;Westliche Länge\n34,6037;58,3816", BUENOS_AIRES);
    assert_at("Широта (ю.ш.);Долгота (з.д.)\n34,6037;58,3816", BUENOS_AIRES);
    assert_at("南緯,西経\n34.6037,58.3816", BUENOS_AIRES);
    assert_at("South,West\n34.6037,58.3816", BUENOS_AIRES);
    assert_at("Name;Coordinates (W, S)\nA;58.3816, 34.6037", BUENOS_AIRES);
    assert_at("Name,Lat,Lon\n,°S,°W\nA,34.6037,58.3816", BUENOS_AIRES);
    assert_at("Name;Coordinate(s)\nA;52.5163, 13.3777", BERLIN);
}

TEST(the_compass_letter_o_is_read_only_if_its_language_is_known)
{
    assert_at("Breite (N);Länge (O)\n52,5163;13,3777", BERLIN);
    assert_at("Breite;Länge\n52,5163 N;13,3777 O", BERLIN);
    assert_at("Latitudine (S);Longitudine (O)\n34,6037;58,3816", BUENOS_AIRES);
    assert_at("Lat;N/S;Lon;E/O\n34,6037;S;58,3816;O", BUENOS_AIRES);
    assert_at("Lat;N/S;Lon;O/W\n52,5163;N;13,3777;O", BERLIN);
    assert_at("Lat;Lon;Ost/West\n52,5163;13,3777;O", BERLIN);
    assert_rejected("Latitude (N);Longitude (O)\n48,39;4,48", "has an O in its heading");
    assert_rejected("Lat;Lon;Lon ref\n48,39;4,48;O", "has an O");
    assert_rejected("Lat;Lon\n48,39 N;4,48 V", "depends on the language");
    assert_rejected("Šířka (S);Délka\n50,0875;14,4213", "hemisphere unclear");
}

TEST(a_cell_overrides_its_heading_unless_that_is_ambiguous)
{
    assert_at("Lat (N),Lon (E)\n-34.6037,58.3816 W", BUENOS_AIRES);
    assert_at("Lat (S),Lon (W)\n52.5163 N,13.3777 E", BERLIN);
    assert_at("Lat N/S,Lon E/W\n52.5163,13.3777", BERLIN);
    assert_rejected("Lat,Lon (W)\n48.39,-4.48", "has a sign, but its heading says south or west");
    assert_rejected("Lat,Lon (W+/E-)\n48.39,4.48", "hemisphere unclear");
    assert_rejected("Lat,Lon\n-48.39 S,4.48", "both a minus sign and a compass letter");
}

TEST(hemispheres_may_have_columns_of_their_own)
{
    assert_at("Lat,N/S,Lon,E/W\n34.6037,S,58.3816,W", BUENOS_AIRES);
    assert_at("NS,EW,Lat,Lon\ns,w,34.6037,58.3816", BUENOS_AIRES);
    assert_at(
        "GPSLatitude,GPSLatitudeRef,GPSLongitude,GPSLongitudeRef\n-34.6037,South,58.3816,West",
        BUENOS_AIRES);
    assert_at("Lat,,Lon,\n34.6037,S,58.3816,W", BUENOS_AIRES);
    assert_at("Lat,Foo,Lon,Bar\n34.6037,Sud,58.3816,Ouest", BUENOS_AIRES);
    assert_at("Coordinates;Hemisphere\n34.6037, 58.3816;SW", BUENOS_AIRES);
    assert_at("Lat deg,Lat min,Lat sec,Lat dir,Lon deg,Lon min,Lon dir\n34,36,13.3,S,58,22.896,W",
              BUENOS_AIRES);
}

TEST(a_doubtful_hemisphere_is_reported)
{
    assert_rejected("Lat,N/S,Lon\n-34.6,N,58.3", "contradicts its hemisphere column");
    assert_rejected("Lat,N/S,Lon\n34.6 S,N,58.3", "contradicts its hemisphere column");
    assert_rejected("Lat,N/S,Lon\n34.6,J,58.3", "'J' does not fit the column 'N/S'");
    assert_rejected("Lat,Lat ref,Lon\n34.6,W,58.3", "'W' does not fit");
    assert_rejected("Lat,Lon,Hemisphere\n34.6,58.3,lower", "'lower' does not fit");
    assert_rejected("Lat,Lon (west is positive)\n34.6,58.3", "a word that is not understood");
    assert_rejected("Lat,Lon,Wind\n34.6,58.3,W", "may be its hemisphere");
    assert_says("Lat,N/S,Lon\n34.6,S,58.3\n34.7,,58.3", "3 : the latitude has an empty hemisphere");
    assert_says("Area,Lat,Lon\nNorth,52.52,13.4\nSouth,52.51,13.4", "2 places");
    assert_says("Lat,Lon,Size\n34.6,58.3,S", "1? the column 'Size' has compass letters");
}

/* --- Position columns ------------------------------------------------------------------------- */

TEST(lengths_and_widths_are_not_degrees)
{
    assert_read("Name;Koordinaten;Länge (m);Breite (m)\nSteg;52.5163, 13.3777;25,5;4,5",
                "steg " BERLIN "\n(semicolons)\nignored: the columns Länge (m), Breite (m)\n");
    assert_at("Länge;Breite;Standort\n25,5;4,5;52.5163, 13.3777", BERLIN);
    assert_at("Länge;Breite;lat;lon\n25,5;4,5;52.5163;13.3777", BERLIN);
    assert_at("Latitud;Longitud;Longitud (km)\n52,5163;13,3777;2,5125", BERLIN);
    assert_rejected("Name;Länge [ft];Breite [ft]\nSteg;25,5;4,5", "a unit other than degrees");
    assert_rejected("Lat (rad),Lon (rad)\n0.9166,0.2335", "a unit other than degrees");
    assert_says("Name;Länge;Breite\nSteg;25,5;4,5", "are they a width and a length?");
}

TEST(competing_positions_must_agree)
{
    assert_at("lat;lon;Coordinates\n52.5163;13.3777;52.516, 13.378", BERLIN);
    assert_at("lat;lon;Coordinates\n;;52.5163, 13.3777", BERLIN);
    assert_at("lat;lon;Position\n52.5163;13.3777;3", BERLIN);
    assert_rejected("lat;lon;GPS\n52.5163;13.3777;48.1371, 11.5754",
                    "'lat' and 'GPS' give different positions");
    assert_rejected("lat,lon,Latitude,Longitude\n52.5,13.4,48.1,11.5", "different positions");
    assert_says("lat;lon;Link\n52.5;13.4;geo:48.1,11.5", "2? an ignored column gives a different");
    assert_says("lat;lon;Link\n52.5;13.4;\n;;geo:52.6,13.5", "place-2 52.6000 13.5000");
}

TEST(the_cells_decide_whether_a_place_column_has_names_or_positions)
{
    assert_read("Ort;Lat;Lon\nTor;52.5163;13.3777", "tor " BERLIN "\n(semicolons)\n");
    assert_read("Name;Ort\nTor;52.5163, 13.3777", "tor " BERLIN "\n(semicolons)\n");
    assert_at("Nombre,Ubicación\nA,\"-34.6037, -58.3816\"", BUENOS_AIRES);
    assert_at("Lieu\nN 52° 30.978' E 13° 22.662'", BERLIN);
    assert_says("Name;Anywhere\nTor;52.5163, 13.3777", "taken from the column 'Anywhere'");
    assert_says("Name;Place\nA;52.5, 13.4\nB;High Street 5",
                "3 \"B\": 'High Street 5' is not a position");
    assert_rejected("Name;Place\nB;High Street 5", "addresses are not looked up");
}

TEST(a_heading_may_state_the_order)
{
    assert_at("Name;Coordinates (lat, lon)\nA;52.5163,13.3777", BERLIN);
    assert_at("Name,\"Coordinates (lon, lat)\"\nA,\"13.3777,52.5163\"", BERLIN);
    assert_at("Name;Koordinaten (Länge/Breite)\nA;13,3777 52,5163", BERLIN);
    assert_at("Name;lngLat\nA;[13.3777, 52.5163]", BERLIN);
    assert_at("Name;Entrance (lon, lat)\nA;13.3777, 52.5163", BERLIN);
    assert_at("Coordinates (lon, lat),Points\n\"13.3777,52.5163\",5", BERLIN);
    assert_rejected("Name,Location\nA,52.5163,13.3777", "has 3 cells for 2 columns");
    assert_rejected("Name;Coordinates\nA;[13.3777, 52.5163]", "the order of");
    assert_rejected("Name;Geometry\nA;13.3777, 52.5163", "the order of");
}

TEST(x_and_y_are_read_if_they_can_only_be_degrees)
{
    assert_at("X,Y,name\n13.3777,52.5163,A", BERLIN);
    assert_at("POINT_Y|POINT_X|EPSG\n52.5163|13.3777|4326", BERLIN);
    assert_at("X,Y,lat,lon\n389918,5819699,52.5163,13.3777", BERLIN);
    assert_says("X,Y\n13.3777,52.5163", "1? X is read as the longitude");
    assert_rejected("X,Y\n0.1234,0.5678", "rename X to lon and Y to lat");
    assert_rejected("X,Y\n12.5,30", "rename X to lon and Y to lat");
    assert_rejected("X,Y\n12.125,30.375\n80.625,2.125", "rename X to lon and Y to lat");
    assert_rejected("X,Y\n12.1251,30.3751\n80.6251,2.1251\n240.1251,9.1251", "projected");
}

TEST(projected_coordinates_are_rejected_as_such)
{
    assert_rejected("X,Y\n389918.2,5819699.1", "projected");
    assert_rejected("lat,lon\n6894018.4,1489199.1", "projected");
    assert_rejected("Rechtswert;Hochwert;Code\n4593627;5821243;K7QX", "projected");
    assert_rejected("X (m),Y (m)\n13.3777,52.5163", "projected");
    assert_rejected("X (EPSG:3857),Y (EPSG:3857)\n13.3777,52.5163", "projected");
    assert_rejected("X,Y,CRS\n13.3777,52.5163,EPSG:25833", "'EPSG:25833' is projected");
    assert_rejected("Name,Position\nA,33U 389918 5819699", "projected");
    assert_rejected("Name,Position\nA,33UUU8991819699", "projected");
    assert_says("WKT\nPOINT (12.5 30.5)\nPOINT (250 30)\nPOINT (310 40)", "0? most coordinates");
}

TEST(a_second_header_starts_another_table)
{
    assert_read("Name,Lat,Lon\nA,52.5163,13.3777\n\nName,Lon,Lat\nB,13.3778,52.5163",
                "a " BERLIN "\nb 52.5163 13.3778\n(commas)\n");
    assert_says("Name,Code\nA,K7QX\nName,Code\nB,K7QY", "2 places (commas), 2 need a code\n");
    assert_says("A,52.5,13.4\nName,Lat,Lon\nB,52.5,13.4", "ignored: 1 row above the header");
}

TEST(a_column_that_is_empty_throughout_the_survey_is_reported)
{
    char *text = repeating("WKT;Coordinates\n", "LINESTRING (1 2, 3 4);\n", CSV_SURVEY_ROWS_MAX,
                           ";52.5163, 13.3777");
    assert_says(text, "ignored: the column Coordinates");
    free(text);
}

/* --- Codes ------------------------------------------------------------------------------------ */

TEST(a_table_may_have_only_codes)
{
    assert_says("name,code,points\nCellar,K7QX,50", "1 place (commas), 1 needs a code\ncellar");
    assert_says("Nombre;Código\nSótano;K7QX", "1 needs a code");
    assert_says("Ort;Code;Länge (m)\nKeller;K7QX;2,5", "1 needs a code\nkeller");
    assert_rejected("Name,Foo,Bar,Code\nA,52.5163,13.3777,K7QX", "may have coordinates");
    assert_rejected("Name;Ort;Code\nA;52.5163 and 13.3777;K7QX", "cannot be parsed");
}

TEST(a_code_at_a_position_is_pointed_out)
{
    assert_says("code,lat,lon\nGC1,52.5,13.4\n,52.5,13.4", "2 places (commas), 1 needs a code,");
    assert_says("code,lat,lon\nGC1,52.5,13.4", "if the codes are not secrets, rename their column");
    assert_says("Código,lat,lon\nGC1,52.5,13.4", "ignored: the column Código");
}

TEST(a_code_is_folded_unless_it_marks_a_missing_value)
{
    assert_says("name,code\nA,Straße\nB,STRASSE", "line 2 and line 3 have the same code");
    assert_says("name,code\nA,#12", "1 needs a code");
    assert_says("name,code\nA,#N/A", "the code '#N/A' marks a missing value");
    assert_says("name,code\nA,#DIV/0!", "marks a missing value");
    assert_says("name,code\nA,n/a", "marks a missing value");
}

TEST(a_repeated_code_names_both_lines)
{
    assert_says("name,code\nA,AB12\nB,CD34\nC,ab-12",
                "4 \"C\": line 2 and line 4 have the same code");
}

/* --- Rows ------------------------------------------------------------------------------------- */

#define ROWS "name,lat,lon\nA,22.51,13.37\nB,22.52,13.38\n"

TEST(zero_is_no_position_and_shifts_no_id)
{
    assert_says("lat,lon\n0.000000,0\n52.5,13.4",
                "place-2 52.5000 13.4000\n(commas)\n2 : is at 0, 0");
    assert_at("lat,lon\n51.4779,0", "51.4779 0.0000");
}

TEST(a_row_of_totals_is_no_place)
{
    assert_says(ROWS "Total,45.03,26.75", "4 \"Total\": looks like a row of totals");
    assert_says(ROWS "Итого:,,", "4 \"Итого:\": looks like a row of totals");
    assert_says(ROWS "Average,22.515,13.375", "4 \"Average\": looks like a row of totals");
    assert_says(ROWS ",45.03,26.75", "4 : its coordinates are the sum of all others");
    assert_says(ROWS "Subtotal,45.03,26.75\nC,1.5,1.5\nD,2.5,2.5\nSubtotal,4.0,4.0", "4 places");
    assert_says(ROWS "Total,22.515,13.375", "3 places");
}

#define QUIZ "Name,Question,Answer,Points\nA,Who?,Kafka,10\nB,When?,1789,20\n"

TEST(a_row_of_totals_is_found_wherever_its_label_is)
{
    assert_says(QUIZ ",,Total,30", "4 : looks like a row of totals");
    assert_says(QUIZ ",,Summe Punkte:,30", "4 : looks like a row of totals");
    assert_says(QUIZ ",Total,2,30", "4 : looks like a row of totals");
    assert_says(QUIZ ",,2,30", "4 : looks like a row of totals");
    assert_says("Name,Points,Code\nA,10,K7QX\n,10,Total", "3 : looks like a row of totals");
    assert_says(QUIZ ",Which petrol station?,Total,30", "3 places");
    assert_says(QUIZ "Garage,,Total,30", "3 places");
}

TEST(coordinates_that_are_coarser_than_the_radius_are_pointed_out_once)
{
    assert_read(
        "name,lat,lon\nA,52.5163,13.3777\nB,52.52,13.38\nC,52.52,13.38\nD,52.517,13.381",
        "a " BERLIN "\nb 52.5200 13.3800\nc 52.5200 13.3800\nd 52.5170 13.3810\n(commas)\n"
        "3? may be 556 m off, more than its radius: save the coordinates with 5 decimals or "
        "more (places with too few: 3)\n");
    assert_says("lat,lon\n52° 31' N,13° 23' E", "2? may be 556 m off");
    assert_read("lat,lon,radius\n52.517,13.381,55",
                "place-1 52.5170 13.3810 55 m 10 x0\n(commas)\n");
    assert_read("lat,lon\n52.52,13.3777", "place-1 52.5200 13.3777\n(commas)\n");
}

TEST(plain_places_at_one_position_are_pointed_out)
{
    assert_says("lat,lon\n52.5163,13.3777\n52.5164,13.3777\n52.5163,13.3777",
                "(commas)\n4? has the same position as line 2");
    assert_read("lat,lon,answer\n52.5163,13.3777,a\n52.5163,13.3777,b",
                "place-1 " BERLIN " <a>\nplace-2 " BERLIN " <b>\n(commas)\n");
}

TEST(an_outlier_is_pointed_out)
{
    assert_says(ROWS "C,22.51,-13.37", "4? is far from the other places (2743 km)");
}

TEST(the_extent_crosses_the_date_line)
{
    assert_says("lat,lon\n-16.8,179.999\n-16.8,-179.997",
                "0.4 km west to east, around 16.8000 S 179.9990 W");
}

/* --- Numbers ---------------------------------------------------------------------------------- */

static void assert_number(const char *heading, const char *cell, const char *expected)
{
    char text[200];
    (void)snprintf(text, sizeof text, "Lat;Lon;%s\n52.5;13.4;%s", heading, cell);
    assert_says(text, expected);
}

TEST(whole_numbers_may_have_digit_grouping)
{
    static const char *const cells[] = {"1,500",    "1.500",    "1 500",   "1\u202f500",
                                        "1'500",    "1.500,00", "1,500.0", "1.500E+03",
                                        "１５００", "1500 pts"};
    for (size_t i = 0; i < sizeof cells / sizeof cells[0]; i++)
        assert_number("Points", cells[i], "30 m 1500 x0");
    assert_number("Supply", "1,00,000", "x100000");
    assert_number("Points", "10.000", "2? points '10.000' is read as 10000");
    assert_number("Points", "1.5", "must be a whole number");
    assert_number("Points", "1 50", "must be a whole number");
    assert_number("Points", "10%", "must be a whole number");
    assert_number("Points", "1.000.001", "must be a whole number from 0 to 1000000");
    assert_number("Points", "18446744073709551626", "must be a whole number"); /* 2^64 + 10 */
    assert_number("Points", "1e400", "must be a whole number");
}

TEST(a_radius_is_rounded_to_metres)
{
    assert_number("Radius", "42.718", " 43 m ");
    assert_number("Radius", "12,5", " 13 m ");
    assert_number("Radius", "1,500", " 1500 m ");
    assert_number("Radius (km)", "1.500", " 1500 m ");
    assert_number("Radius (km)", "50 ft", " 15 m ");
    assert_number("Rayon", "0.1mi", " 161 m ");
    assert_number("Radius", "1.500", "may have decimals or a thousands separator");
    assert_number("Radius", "0.4", "must be from 1 to 1000000 metres");
    assert_number("Radius", "5 steps", "must be from 1 to 1000000 metres");
}

/* --- Names and limits ------------------------------------------------------------------------- */

TEST(a_name_that_no_id_or_title_carries_is_pointed_out)
{
    const char *text =
        "name,lat,lon\nTor,52.5001,13.4\nКафе Starbucks,52.5002,13.4\n噴水,52.5003,13.4";
    for (unsigned no_titles = 0; no_titles < 2; no_titles++) {
        struct import_places places = {.radius = 30, .points = 10, .no_titles = no_titles};
        assert_int_equal(import_read(&places, text, strlen(text)), STATUS_OK);
        assert_int_equal(places.notes.count, no_titles);
        if (no_titles)
            assert_non_null(
                strstr(places.notes.list[0].detail,
                       "an id cannot carry this name (and 1 more), so players see `starbucks`"));
        places_fini(&places);
    }
}

TEST(every_unused_column_is_named)
{
    char text[1024] = "Lat,Lon";
    assert_says("Nr,Name,Lat,Lon,,Bild\n1,Tor,52.5,13.4,x",
                "ignored: the columns (unnamed), Bild, Nr\n");
    for (unsigned i = 0; i <= IGNORED_NAMES_MAX; i++)
        (void)snprintf(text + strlen(text), sizeof text - strlen(text), ",c%u", i);
    assert_says(text, "c62, c63 and more\n");
}

/* A quadratic step would exceed the test's timeout many times over. */
TEST(a_long_text_in_any_field_is_read_to_its_end)
{
    static const char *const around[][2] = {{"Lat,Lon,", "\n52.5,13.4"},
                                            {"Lat,Lon,Name\n52.5,13.4,", ""},
                                            {"Lat,Lon,Note\n52.5,13.4,\"\n", "\""}};
    for (size_t i = 0; i < sizeof around / sizeof around[0]; i++) {
        char *text = repeating(around[i][0], "\xcc\x81\xcc\xa3", 250000, around[i][1]);
        assert_at(text, "52.5000 13.4000");
        free(text);
    }
    char *text = repeating("Lat,Lon\n52.5", "0", 200, " S,13.4");
    assert_rejected(text, "cannot be parsed");
    free(text);
    text = repeating("Lat,Lon", " in", 16, " W\n52.5,13.4");
    assert_rejected(text, "a word that is not understood");
    free(text);
}

TEST(a_hunt_that_is_too_large_is_explained)
{
    char *row = repeating("52.5,13.4,", "\\", HINT_BYTES_MAX, "\n");
    char *text = repeating("Lat,Lon,Hint\n", row, TREASURES_MAX, "");
    struct import_places places = read_bytes(text, strlen(text));
    struct import_hunt hunt;
    assert_int_equal(import_write(&hunt, &places, &(struct name){"park"}, ""), STATUS_INVALID);
    assert_int_equal(places.faults.list[0].line, 0);
    assert_non_null(strstr(places.faults.list[0].detail, "would exceed 1 MiB"));
    places_fini(&places);
    free(text);
    free(row);
}

TEST(questions_and_answers_are_read)
{
    assert_read("Question no,Nom,Énigme,Réponses\n1,Zoo,Qui ?,\"éléphant; AC/DC, 1 |\n007;\"\n",
                "zoo 0.0000 0.0000 asks Qui ? <éléphant> <AC/DC, 1> <007>\n(commas)\nignored: the "
                "column Question no\n2? players must type all of 'AC/DC, 1': if these are several "
                "answers, separate them with semicolons\n");
    assert_says("name,lat,lon,answer\nA,52.5,13.4,1789\nB,52.5,13.4,-\n", "1 needs an answer");
    assert_says("name,code,answer\nA,K7,cat\n", "2? has a code, so its answer is left out");
    assert_rejected("name,answer\nA,?\n", "has only spaces or punctuation");
    assert_rejected("name,answer\nA,|\n", "has only spaces or punctuation");
    assert_rejected("name,answer\nA,#REF!\n", "marks a missing value");
    assert_rejected("name,answer\nA,1|2|3|4|5|6|7|8|9\n", "more than 8 answers");
}

TEST(long_questions_and_answers_are_rejected)
{
    char text[2048];
    (void)snprintf(text, sizeof text, "answer,question\na,%0*d\n", QUESTION_BYTES_MAX + 1, 1);
    assert_rejected(text, "the question has more than 1000 bytes");
    (void)snprintf(text, sizeof text, "name,answer\na,%0*d\n", ANSWER_BYTES_MAX + 1, 1);
    assert_rejected(text, "has more than 200 bytes");
    (void)snprintf(text, sizeof text, "name,answer\na,%0*d\n", 1500, 1);
    assert_rejected(text, "the answers have more than 1000 bytes");
}
