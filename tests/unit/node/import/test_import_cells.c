/* What a sheet shows: number formats, and workbooks that LibreOffice has saved. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/import/shown_number.h"
#include "tests/lib/test.h"
#include "tests/unit/node/import/import_checks.h"

#define COUNT(list) (sizeof(list) / sizeof((list)[0]))
#define REFUSED     "(refused)"

TEST(a_number_is_formatted_by_its_format_code)
{
    static const struct {
        const char *code;
        double value;
        const char *shown;
    } cases[] = {
        {"0", 2.5, "3"},
        {"0.00", 1.005, "1.01"},
        {"0.0\" m\"", -0.04, "0.0 m"},
        {"0", 1234567890123456789.0, "1234567890123460000"},
        {"#,##0.0#", -1234567.5, "-1,234,567.5"},
        {"0.0,,\"M\"", 2450000, "2.5M"},
        {".0", 12.25, "12.3"},
        {"00\\-00", 12345, "123-45"},
        {"# ?/?", 7.0 / 3, "2 1/3"},
        {"#-?/?", 2.5, "2-1/2"},
        {"#-?/?", 0.5, "1/2"},
        {"# ?/?", 0.999, "1"},
        {"?\?\?/???", 3.14159265358979, "355/113"},
        {"# ?/100", 0.5, "50/100"},
        {"[$€-407]0;[Red]\\-0;\"none\";@", 0, "none"},
        {"General\\ \\k\\g", -0.25, "-0.25 kg"},
        {"*€0_€", 5, "5 "},
        {"0.00E+00", 5, REFUSED},
        {"[<10]0.0;0", 5, REFUSED},
        {"[DBNum1]General", 5, REFUSED},
        {"0;0;0;0;0", 5, REFUSED},
        {"# ?/????", 0.5, REFUSED},
        {"# ?/?", 1e9, REFUSED},
        {"0", 1e60, REFUSED},
        {"0%", 1e308, REFUSED},
    };
    for (size_t i = 0; i < COUNT(cases); i++) {
        char shown[NUMBER_SHOWN_BYTES];
        const bool known = number_format_show(shown, cases[i].code, cases[i].value);
        assert_string_equal(known ? shown : REFUSED, cases[i].shown);
    }
}

TEST(format_codes_and_their_results_have_limits)
{
    char shown[NUMBER_SHOWN_BYTES];
    for (size_t more = 0; more < 2; more++) {
        char *code = repeating("", "0", NUMBER_FORMAT_CODE_MAX + more, "");
        char *text = repeating("", "a", NUMBER_SHOWN_BYTES - 2 + more, "");
        assert_int_equal(number_format_show(shown, code, 7), more == 0);
        assert_int_equal(number_format_show_text(shown, "@!", text), more == 0);
        free(text);
        free(code);
    }
    char *code = repeating("", "@", 100, ";@");
    assert_false(number_format_show(shown, code, 123456789012345));
    free(code);
}

TEST(a_shown_number_is_plain_in_any_locale)
{
    static const struct {
        const char *shown;
        double value;
        const char *simple;
    } cases[] = {
        {"1,500", 1.5, "1.5"},
        {"1,500", 1500, "1500"},
        {"1.234,50", 1234.5, "1234.5"},
        {"1’234.57", 1234.567, "1234.57"},
        {"−1\u202f235", -1234.5, "-1235"},
        {"12,34,567", 1234567, "1234567"},
        {",50", 0.5, "0.5"},
        {"12,50\u00a0%", 12.5, "12.5%"},
        {"007", 7, "007"},
        {"12 34 56", 123456, "12 34 56"},
        {"1,235", 1234567, "1,235"},
        {"-  1/3 ", -1.0 / 3, "-1/3"},
        {" 2,50\u00a0 € ", 2.5, "2,50 €"},
        {" -   € ", 0, ""},
        {"(5)", -5, REFUSED},
        {"1,50E+03", 1500, REFUSED},
    };
    for (size_t i = 0; i < COUNT(cases); i++) {
        char shown[NUMBER_SHOWN_BYTES];
        (void)snprintf(shown, sizeof shown, "%s", cases[i].shown);
        const bool usable = shown_number_simplify(shown, cases[i].value);
        assert_string_equal(usable ? shown : REFUSED, cases[i].simple);
    }
}

/* --- Saved workbooks -------------------------------------------------------------------------- */

struct saved_file {
    char bytes[32768];
    size_t size;
};

static void load(struct saved_file *ret_file, const char *name)
{
    char path[1024];
    const char *source = getenv("CAIRN_SOURCE");
    (void)snprintf(path, sizeof path, "%s/tests/unit/node/import/workbooks/%s",
                   source != NULL ? source : ".", name);
    FILE *file = fopen(path, "rb");
    assert_non_null(file);
    ret_file->size = fread(ret_file->bytes, 1, sizeof ret_file->bytes, file);
    assert_true(feof(file));
    assert_int_equal(fclose(file), 0);
}

static struct import_places read_saved(const char *name)
{
    struct saved_file file;
    load(&file, name);
    return read_bytes(file.bytes, file.size);
}

/* LibreOffice rounds these exact halves down, and does not read a hyphen as part of a fraction. */
static bool is_known_difference(const char *question)
{
    static const char *const halves[] = {"1.005 as 0%", "1.005 as 0\\ %", "-0.75 as # ?/2",
                                         "-0.75 as # ?/10"};
    bool known = strstr(question, " as #-?/?") != NULL;
    for (size_t i = 0; i < COUNT(halves); i++)
        known |= strcmp(question, halves[i]) == 0;
    return known;
}

TEST(xlsx_formats_give_what_libreoffice_shows)
{
    struct import_places ours = read_saved("formats.xlsx"), theirs = read_saved("formats.ods");
    unsigned different = 0, fractions = 0;
    assert_int_equal(ours.count, 4 * 85);
    assert_int_equal(theirs.count, ours.count);
    for (uint32_t i = 0; i < ours.count; i++) {
        const struct import_place *place = &ours.list[i];
        fractions += strcmp(place->hint, "1234 1/2") == 0;
        if (strcmp(place->hint, theirs.list[i].hint) == 0 || is_known_difference(place->question))
            continue;
        print_message("%s is %s, not %s\n", place->question, place->hint, theirs.list[i].hint);
        different++;
    }
    assert_int_equal(different, 0);
    assert_true(fractions > 0);
    assert_int_equal(ours.notes.count, theirs.notes.count);
    places_fini(&ours);
    places_fini(&theirs);
}

TEST(a_saved_quiz_gives_what_its_sheet_shows_or_a_warning)
{
    static const char *const names[] = {"quiz.xlsx", "quiz.ods"};
    static const char *const expected[] = {
        "asks What is 10⁻³ of 10⁶? <10³>\n",
        "asks Water? <H₂O>\n",
        "asks Who came 1st? <Ann>\n",
        "\n4? the raised or lowered text under 'Question'",
        "\n5? the struck-out text under 'Question'",
        "\n6? the struck-out text under 'Question'",
        "asks Largest? [1/3] [3/4] [2/3] <3/4>\n",
        "asks Seven thirds? <2 1/3>\n",
        " 20 x0 asks How far? <5 km>\n",
        "asks An eighth? <0.13>\n",
        "asks Grouped? <1234.5>\n",
        "asks Rounded? <12345>\n",
        "asks Agent? <007>\n",
        "asks Price? <3 €>\n",
        "asks Share? <13%>\n",
        "asks Light? <300000>\n",
        "\n16? the number format under 'Answer' is not supported",
        "asks Where? <Baker Street>\n",
        "asks Commented? <ash>\n",
        "\n19? a picture or a shape over the cells",
    };
    for (size_t i = 0; i < COUNT(names); i++) {
        struct saved_file file;
        load(&file, names[i]);
        for (size_t k = 0; k < COUNT(expected); k++)
            assert_says_bytes(file.bytes, file.size, expected[k]);
        struct import_places places = read_bytes(file.bytes, file.size);
        assert_int_equal(places.faults.count, 0);
        assert_int_equal(places.notes.count, 5);
        places_fini(&places);
    }
}
