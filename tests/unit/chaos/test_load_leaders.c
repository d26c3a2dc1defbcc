/* tests/unit/chaos/test_load_leaders.c -- Tests of the load generator's leader map, including
 * elections reported by any node. */
#include "chaos/load/load_leaders.h"
#include "tests/lib/test.h"

#define ANSWERS(leaders, target, page) learn(leaders, target, page, STATUS_OK)

/* `page` is JSON with ' for ". Returns true if a range's target changed. */
static bool learn(struct load_leaders *leaders, uint32_t target, const char *page,
                  enum status expected)
{
    char text[512];
    size_t length = 0;
    bool changed = false;
    for (; page[length] != '\0' && length + 1 < sizeof text; length++)
        text[length] = page[length] == '\'' ? '"' : page[length];
    json_t *value = json_loadb(text, length, 0, NULL);
    assert_non_null(value);
    assert_int_equal(load_leaders_learn(leaders, target, value, &changed), expected);
    json_decref(value);
    return changed;
}

TEST(a_target_is_known_by_the_name_it_gives)
{
    struct load_leaders leaders = {0};

    ANSWERS(&leaders, 0,
            "{'node':'n7','ranges':[{'range':0,'leader':'n7','term':2},"
            "{'range':1,'leader':'n8','term':2},{'range':2}]}");
    assert_int_equal(leaders.ranges, 3);
    assert_int_equal(load_leaders_target(&leaders, 0), 0);
    assert_int_equal(load_leaders_target(&leaders, 1), LOAD_NO_TARGET);
    assert_int_equal(load_leaders_target(&leaders, 2), LOAD_NO_TARGET);

    assert_true(
        ANSWERS(&leaders, 1, "{'node':'n8','ranges':[{'range':0},{'range':1},{'range':2}]}"));
    assert_int_equal(load_leaders_target(&leaders, 1), 1);
    load_leaders_fini(&leaders);
}

TEST(the_higher_term_wins)
{
    struct load_leaders leaders = {0};
    ANSWERS(&leaders, 0, "{'node':'n1','ranges':[{'range':0,'leader':'n1','term':4}]}");
    ANSWERS(&leaders, 1, "{'node':'n2','ranges':[{'range':0}]}");

    assert_true(
        ANSWERS(&leaders, 1, "{'node':'n2','ranges':[{'range':0,'leader':'n2','term':5}]}"));
    assert_int_equal(load_leaders_target(&leaders, 0), 1);

    /* The deposed leader is out of date, and another node knows of no leader. */
    assert_false(
        ANSWERS(&leaders, 0, "{'node':'n1','ranges':[{'range':0,'leader':'n1','term':4}]}"));
    assert_false(ANSWERS(&leaders, 0, "{'node':'n1','ranges':[{'range':0,'term':6}]}"));
    assert_int_equal(load_leaders_target(&leaders, 0), 1);
    load_leaders_fini(&leaders);
}

TEST(an_invalid_response_changes_nothing)
{
    static const char *const pages[] = {
        "{}",
        "{'node':'n2','ranges':[]}",
        "{'node':'n2','ranges':[{'range':1}]}",
        "{'node':'n2','ranges':[{'range':0,'leader':7}]}",
        "{'node':'n2','ranges':[{'range':0},{'range':1}]}",
        "{'node':'N 2','ranges':[{'range':0}]}",
        "{'ranges':[{'range':0,'leader':'n2','term':9}]}",
    };
    struct load_leaders leaders = {0};
    ANSWERS(&leaders, 0, "{'node':'n1','ranges':[{'range':0,'leader':'n1','term':1}]}");
    for (size_t i = 0; i < sizeof pages / sizeof pages[0]; i++)
        assert_false(learn(&leaders, 1, pages[i], STATUS_INVALID));
    assert_int_equal(load_leaders_target(&leaders, 0), 0);
    load_leaders_fini(&leaders);
}
