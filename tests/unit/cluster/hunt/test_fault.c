#include <stdio.h>
#include <string.h>

#include "cluster/hunt/fault_table.h"
#include "tests/lib/test.h"

/* Returns the code and the arguments, such as "too_long bytes=3 max=2". */
static const char *describe(struct hunt_fault fault)
{
    static char text[512];
    int used = sprintf(text, "%.*s", (int)fault_code_length(&fault), fault.row);
    for (uint8_t i = 0; i < fault.argument_count; i++) {
        const struct fault_argument *one = &fault.arguments[i];
        used += sprintf(text + used, " %.*s=", (int)strcspn(one->name, "}"), one->name);
        used += one->is_text
                    ? sprintf(text + used, "'%.*s'", one->length, fault.detail + one->start)
                    : sprintf(text + used, "%lld", (long long)one->number);
    }
    return text;
}

TEST(the_wordings_of_a_fault_share_its_code)
{
    struct hunt_fault fault = fault_out_of_range__whole(-5, 0);
    fault_append(&fault, ", got '{got}'", "<b>{x}");
    assert_string_equal(fault.detail, "must be a whole number from -5 to 0, got '<b>{x}'");
    assert_string_equal(describe(fault), "out_of_range low=-5 high=0 got='<b>{x}'");
    assert_string_equal(describe(fault_out_of_range(1, 2)), "out_of_range low=1 high=2");
}

TEST(an_optional_part_is_left_out_with_its_argument)
{
    assert_string_equal(describe(fault_unknown_key("", "")), "unknown_key key=''");
    assert_string_equal(describe(fault_unknown_key("a", "b")),
                        "unknown_key key='a' suggestion='b'");
    assert_string_equal(describe(fault_outside_map(0)), "outside_map");
    assert_string_equal(describe(fault_outside_map(2)), "outside_map more=2");
}

TEST(a_long_text_is_truncated_to_whole_characters)
{
    char text[301] = "", expected[256];
    for (size_t i = 0; i < 100; i++)
        memcpy(text + 3 * i, "\xe2\x82\xac", 4);
    const struct hunt_fault fault = fault_unknown_treasure(text);
    /* 24 bytes precede the text, and 45 characters fill the rest. */
    assert_int_equal(strlen(fault.detail), sizeof fault.detail - 1);
    (void)snprintf(expected, sizeof expected, "unknown_treasure id='%.135s'", text);
    assert_string_equal(describe(fault), expected);

    /* A partial character ends the message, although the rest of the row would fit in its place. */
    assert_int_equal(strlen(fault_comma_in_text(text).detail), 26 + 44 * 3);
}
