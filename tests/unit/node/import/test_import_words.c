/* Latitudes, names and headings as people, maps and devices write them. */
#include <stdio.h>
#include <string.h>

#include "node/import/angle.h"
#include "node/import/heading.h"
#include "node/import/slug.h"
#include "node/import/words.h"
#include "tests/lib/test.h"

/* Returns "525163000", "525163000 N" if there is a compass letter, or the status on failure. */
static const char *describe(enum status status, const struct angle *angle, char text[64])
{
    if (status == STATUS_OK)
        (void)snprintf(text, 64, angle->letter != '\0' ? "%d %c" : "%d", (int)angle->value,
                       angle->letter);
    else
        (void)snprintf(text, 64, "%s", status_name(status));
    return text;
}

TEST(angles_are_read_in_every_form)
{
    static const struct {
        const char *text, *expected;
    } table[] = {
        {"52.5163", "525163000"},
        {"52,5163", "525163000"},
        {" 52.5163 ", "525163000"},
        {"+52.5163", "525163000"},
        {"-13.3777", "-133777000"},
        {"−13.3777", "-133777000"},
        {"013.3777", "133777000"},
        {"5.25163E1", "525163000"},
        {"52.51630004", "525163000"},
        {"52.51630005", "525163001"},
        {"52.5163°", "525163000"},
        {"52.5163° N", "525163000 N"},
        {"52,5163 °n", "525163000 N"},
        {"N 52.5163", "525163000 N"},
        {"13.3777 W", "133777000 W"},
        {"S52.5163", "525163000 S"},
        {"52° 30.978' N", "525163000 N"},
        {"N 52° 30.978", "525163000 N"},
        {"N 52 30.978", "525163000 N"},
        {"52 30,978", "525163000"},
        {"52° 30′ 58.68″ N", "525163000 N"},
        {"52°30'58.68\"N", "525163000 N"},
        {"52°30’58,68”N", "525163000 N"},
        {"52° 30' 58.68'' N", "525163000 N"},
        {"52:30:58.68", "525163000"},
        {"52º30'", "525000000"},
        {"\xc2\xa0"
         "52.5163\xe2\x80\x8e",
         "525163000"},
        {"180", "1800000000"},
        {"180.0000001", "too large"},
        {"525163", "too large"},
        {"99999999999999999999999", "too large"},
        {"52.516.300", "too large"},
        {"52° 30' O", "525000000 O"},
        {"13,3777° Ouest", "133777000 W"},
        {"52,5163° s. Br.", "525163000 S"},
        {"13,3777° з. д.", "133777000 W"},
        {"北緯52度30分58.68秒", "525163000 N"},
        {"lat: 52.5163", "525163000"},
        {"lat: 52.5163 W", "invalid"},
        {"52° 60'", "invalid"},
        {"52.5° 30'", "invalid"},
        {"52.5163 m", "invalid"},
        {"52.5163, 13.3777", "invalid"},
        {"12. Mai", "invalid"},
        {"N", "invalid"},
        {"-", "invalid"},
        {"", "invalid"},
    };
    for (size_t i = 0; i < sizeof table / sizeof table[0]; i++) {
        char text[64];
        struct angle angle = {0};
        const enum status status = angle_read(table[i].text, &angle);
        if (strcmp(describe(status, &angle, text), table[i].expected) != 0)
            fail_msg("%s: %s, not %s", table[i].text, text, table[i].expected);
    }
}

TEST(two_angles_may_stand_in_one_cell)
{
    static const struct {
        const char *text, *expected;
    } table[] = {
        {"52.5163, 13.3777", "525163000 133777000"},
        {"52.5163,13.3777", "525163000 133777000"},
        {"52.5163 13.3777", "525163000 133777000"},
        {"(52.5163, 13.3777)", "525163000 133777000"},
        {"52,5163; 13,3777", "525163000 133777000"},
        {"52,5163, 13,3777", "525163000 133777000"},
        {"52,5163,13,3777", "525163000 133777000"},
        {"-33.8568 / 151.2153", "-338568000 1512153000"},
        {"N 52° 30.978' E 013° 22.662'", "525163000 N 133777000 E"},
        {"52°30'58.68\"N 13°22'39.72\"E", "525163000 N 133777000 E"},
        {"13.3777 E, 52.5163 N", "133777000 E 525163000 N"},
        {"52° 30' 13° 22'", "525000000 133666667"},
        {"52 30 13 22", "invalid"},
        {"52.5163", "invalid"},
        {"52 13", "invalid"},
        {"52.5163, 13.3777, 34", "invalid"},
        {"Berlin", "invalid"},
        {"52.5163 -13.3777", "525163000 -133777000"},
        {"52.5163 - 13.3777", "invalid"},
        {"52.5163-13.3777", "invalid"},
        {"52.5163 W 13.3777", "invalid"},
        {"5819000 390000", "too large"},
    };
    for (size_t i = 0; i < sizeof table / sizeof table[0]; i++) {
        char text[130], first[64], second[64];
        struct angle angles[2] = {0};
        const enum status status = angle_read_pair(table[i].text, angles);
        (void)describe(status, &angles[0], first);
        if (status == STATUS_OK)
            (void)snprintf(text, sizeof text, "%s %s", first, describe(status, &angles[1], second));
        else
            (void)snprintf(text, sizeof text, "%s", first);
        if (strcmp(text, table[i].expected) != 0)
            fail_msg("%s: %s, not %s", table[i].text, text, table[i].expected);
    }
}

TEST(names_become_ids)
{
    static const struct {
        const char *name, *id;
    } table[] = {
        {"Hauptbühne", "hauptbuehne"},
        {"Hauptbu\xcc\x88hne", "hauptbuehne"},
        {"HAUPTBÜHNE (Süd)", "hauptbuehne-sued"},
        {"Große Straße 7 a", "grosse-strasse-7-a"},
        {"Anna's  Café & Bar!", "annas-cafe-bar"},
        {"Łódź, Şişli, Ærø, Đà Nẵng", "lodz-sisli-aeroe-da-nang"},
        {"--St. Marien--", "st-marien"},
        {"№ ① ﬁn", "no-1-fin"},
        {"Москва", ""},
        {"Ворота 2", ""},
        {"Пётр III", ""},
        {"🎪 2", ""},
        {"Кафе Starbucks", "starbucks"},
        {"🎪 Bar", "bar"},
        {"2", "2"},
        {"🎪", ""},
        {"\xff\xfe", ""},
    };
    for (size_t i = 0; i < sizeof table / sizeof table[0]; i++) {
        struct name id = {"x"};
        const size_t length = slug_write(&id, table[i].name);
        assert_string_equal(id.text, table[i].id);
        assert_int_equal(length, strlen(table[i].id));
    }
}

TEST(an_id_is_never_too_long)
{
    char name[400];
    struct name id, same;
    for (size_t length = 60; length < 70; length++) {
        memset(name, 'a', length);
        (void)snprintf(name + length, sizeof name - length, " b");
        assert_in_range(slug_write(&id, name), 1, NAME_LENGTH_MAX);
        assert_int_equal(name_set(&same, id.text, strlen(id.text)), STATUS_OK);
        assert_true(id.text[strlen(id.text) - 1] != '-');
    }
}

TEST(only_512_bytes_of_a_name_are_read)
{
    char name[600];
    struct name id;
    (void)snprintf(name, sizeof name, "a%509sü", "");
    assert_int_equal(slug_write(&id, name), 4);
    assert_string_equal(id.text, "a-ue");
    (void)snprintf(name, sizeof name, "a%510sü", ""); /* the limit is inside the character */
    assert_int_equal(slug_write(&id, name), 1);
    assert_string_equal(id.text, "a");
}

TEST(the_number_and_length_of_words_are_limited)
{
    char word[WORD_BYTES + 1] = "";
    struct words words;
    assert_true(words_split(&words, "a b c d e f g h i j k l m n o p", false));
    assert_false(words_split(&words, "a b c d e f g h i j k l m n o p q", false));
    assert_int_equal(words.count, WORDS_MAX);
    assert_string_equal(words.list[WORDS_MAX - 1], "p");
    memset(word, 'a', WORD_BYTES);
    assert_false(words_split(&words, word, false));
    assert_true(words_split(&words, "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa", false));
}

TEST(headings_ignore_case_units_and_spaces)
{
    static const struct {
        const char *heading;
        int field; /* -1 if unrecognised */
    } table[] = {
        {"name", PLACE_FIELD_NAME},
        {"NAME *", PLACE_FIELD_NAME},
        {"Ort", PLACE_FIELD_POSITION},
        {"Nom du lieu", PLACE_FIELD_NAME},
        {"GPSLatitudeRef", PLACE_FIELD_HEMISPHERE},
        {"decimalLatitude", PLACE_FIELD_LATITUDE},
        {"POINT_X", PLACE_FIELD_LONGITUDE},
        {"Γεωγραφικό πλάτος", PLACE_FIELD_LATITUDE},
        {"Latitude error", -1},
        {"Postal code", -1},
        {"Code word", PLACE_FIELD_CODE},
        {"Plus Code", PLACE_FIELD_LINK},
        {" Latitude ", PLACE_FIELD_LATITUDE},
        {"Lat.", PLACE_FIELD_LATITUDE},
        {"Breite [°]", PLACE_FIELD_LATITUDE},
        {"Geogr. Breite (WGS84)", PLACE_FIELD_LATITUDE},
        {"GPS_Latitude", PLACE_FIELD_LATITUDE},
        {"Länge", PLACE_FIELD_LONGITUDE},
        {"LÄNGENGRAD", PLACE_FIELD_LONGITUDE},
        {"lng", PLACE_FIELD_LONGITUDE},
        {"Lat/Lon", PLACE_FIELD_POSITION},
        {"GPS-Koordinaten", PLACE_FIELD_POSITION},
        {"GPS", PLACE_FIELD_POSITION},
        {"Radius (m)", PLACE_FIELD_RADIUS},
        {"Radius in Metern", PLACE_FIELD_RADIUS},
        {"Radius (km)", PLACE_FIELD_RADIUS},
        {"Punkte", PLACE_FIELD_POINTS},
        {"Hinweis", PLACE_FIELD_HINT},
        {"Beschreibung", PLACE_FIELD_NOTE},
        {"Bild", -1},
        {"(m)", -1},
        {"", -1},
    };
    for (size_t i = 0; i < sizeof table / sizeof table[0]; i++) {
        const struct heading heading = heading_read(table[i].heading);
        const int field = heading.field != PLACE_FIELD_NONE ? (int)heading.field : -1;
        if (field != table[i].field)
            fail_msg("%s: %d, not %d", table[i].heading, field, table[i].field);
    }
}
