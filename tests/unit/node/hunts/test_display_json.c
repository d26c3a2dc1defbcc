/* tests/unit/node/hunts/test_display_json.c -- Titles and `display` in responses. */
#include <string.h>

#include "node/hunts/display_json.h"
#include "tests/lib/test.h"

static void assert_written(const char *display, const char *expected)
{
    struct json_text text = {0};
    json_text_object(&text);
    display_write(&text, display);
    json_text_add_number(&text, "next", 1);
    json_text_object_end(&text);
    assert_int_equal(text.used, strlen(expected));
    assert_memory_equal(text.data, expected, text.used);
    json_text_fini(&text);
}

TEST(an_object_of_any_depth_is_embedded_verbatim)
{
#define DEEP "{\"map\":{\"bounds\":[{\"lat\":45.70}]},\"q\":\"\\\\u0000 é\"}"
    assert_written(DEEP, "{\"display\":" DEEP ",\"next\":1}");
}

TEST(anything_but_one_json_object_is_omitted)
{
    static const char *const bad[] = {
        NULL,
        "",
        "[]",
        "7",
        "{",
        "{\"a\":}",
        "{},\"score\":\"9\"",
        "{}{}",
        "{\"a\":\"\n\"}",
        "{\"a\":tru}",
        "{\"a\":01}",
        "\xef\xbb\xbf{}",
    };
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++)
        assert_written(bad[i], "{\"next\":1}");
}

TEST(a_treasure_is_found_by_its_number_wherever_edits_moved_it)
{
    static const uint16_t numbers[] = {4, 9, 2, 1, 0};
    struct definition *definition = definition_new(5);
    assert_non_null(definition);
    for (size_t i = 0; i < 5; i++)
        definition->treasures[i].number = numbers[i];
    for (size_t i = 0; i < 5; i++)
        assert_ptr_equal(display_treasure(definition, numbers[i]), &definition->treasures[i]);
    assert_null(display_treasure(definition, 3));
    assert_null(display_treasure(definition, 5));
    assert_null(display_treasure(NULL, 0));
    definition_free(definition);
}
