/* tests/unit/node/http/test_http_target.c -- Decoding of a request's path and query. */
#include <string.h>

#include "node/http/http.h"
#include "tests/lib/test.h"

TEST(a_path_is_split_and_decoded)
{
    struct http_path path;
    assert_int_equal(http_path_segments(&path, "/v1/hunts/a%2Db%c3%a9/+"), STATUS_OK);
    assert_int_equal(path.count, 4);
    assert_string_equal(path.segments[0], "v1");
    assert_string_equal(path.segments[1], "hunts");
    assert_string_equal(path.segments[2], "a-b\xc3\xa9");
    assert_string_equal(path.segments[3], "+");

    assert_int_equal(http_path_segments(&path, "/"), STATUS_OK);
    assert_int_equal(path.count, 0);
    assert_int_equal(http_path_segments(&path, "/a//b/"), STATUS_OK);
    assert_int_equal(path.count, 4);
    assert_string_equal(path.segments[1], "");
    assert_string_equal(path.segments[3], "");
}

TEST(a_malformed_path_is_invalid)
{
    static const char *const paths[] = {"",     "*",     "a/b",    "/%",      "/%4",
                                        "/%zz", "/%4g",  "/a%2fb", "/a%00b",  "/%0a",
                                        "/%7f", "/a/..", "/./a",   "/%2e%2E", "/%2e"};
    struct http_path path;
    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++)
        assert_int_equal(http_path_segments(&path, paths[i]), STATUS_INVALID);
}

TEST(a_long_path_is_too_large)
{
    struct http_path path;
    char text[HTTP_PATH_BYTES_MAX + 2];
    memset(text, 'a', sizeof text);
    text[0] = '/';
    text[HTTP_PATH_BYTES_MAX] = '\0'; /* 511 letters and their zero fit */
    assert_int_equal(http_path_segments(&path, text), STATUS_OK);
    text[HTTP_PATH_BYTES_MAX] = 'a';
    text[HTTP_PATH_BYTES_MAX + 1] = '\0';
    assert_int_equal(http_path_segments(&path, text), STATUS_TOO_LARGE);

    assert_int_equal(http_path_segments(&path, "/1/2/3/4/5/6/7/8"), STATUS_OK);
    assert_int_equal(path.count, HTTP_PATH_SEGMENTS_MAX);
    assert_int_equal(http_path_segments(&path, "/1/2/3/4/5/6/7/8/9"), STATUS_TOO_LARGE);
}

TEST(a_query_is_walked_and_decoded)
{
    struct http_parameter parameter;
    const char *at = "&a=1&&b%20c=x+y%2B%3d&flag&=v&e=";
    static const char *const expected[][2] = {
        {"a", "1"}, {"b c", "x y+="}, {"flag", ""}, {"", "v"}, {"e", ""}};
    for (size_t i = 0; i < 5; i++) {
        assert_int_equal(http_query_next(&parameter, &at), STATUS_OK);
        assert_string_equal(parameter.name, expected[i][0]);
        assert_string_equal(parameter.value, expected[i][1]);
    }
    assert_int_equal(http_query_next(&parameter, &at), STATUS_NOT_FOUND);
}

TEST(a_parameter_is_found_once_or_refused)
{
    char value[8];
    assert_int_equal(http_query_get(value, sizeof value, "x=1&limit=50", "limit"), STATUS_OK);
    assert_string_equal(value, "50");
    assert_int_equal(http_query_get(value, sizeof value, "", "limit"), STATUS_NOT_FOUND);
    assert_int_equal(http_query_get(value, sizeof value, "limits=1", "limit"), STATUS_NOT_FOUND);
    assert_int_equal(http_query_get(value, sizeof value, "a=1&a=1", "a"), STATUS_CONFLICT);
    assert_int_equal(http_query_get(value, sizeof value, "a=1&b=%", "a"), STATUS_INVALID);
    assert_int_equal(http_query_get(value, sizeof value, "a=%00", "a"), STATUS_INVALID);
    assert_int_equal(http_query_get(value, sizeof value, "a=1%f", "a"), STATUS_INVALID);
    assert_int_equal(http_query_get(value, sizeof value, "a=1234567", "a"), STATUS_OK);
    assert_int_equal(http_query_get(value, sizeof value, "a=12345678", "a"), STATUS_TOO_LARGE);
    assert_string_equal(value, "1234567");
}
