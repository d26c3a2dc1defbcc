/* tests/unit/node/http/test_http_last.c -- The cache of the last head. */
#include <string.h>

#include "node/http/http_last.h"
#include "tests/lib/test.h"

#define LENGTH "Content-Length: "

static struct http_last last_of(const char *head)
{
    struct http_last last = {0};
    const char *length = strstr(head, LENGTH);
    if (length != NULL)
        length += strlen(LENGTH);
    http_last_keep(&last, head, strlen(head), length, length != NULL ? strcspn(length, "\r") : 0);
    return last;
}

static bool matches(const struct http_last *last, const char *data)
{
    return http_last_matches(last, data, strlen(data));
}

TEST(a_head_matches_the_cached_one_if_only_the_digits_of_its_length_differ)
{
    const struct http_last last = last_of("POST / HTTP/1.1\r\n" LENGTH "57\r\nHost: h\r\n\r\n");

    assert_true(matches(&last, "POST / HTTP/1.1\r\n" LENGTH "57\r\nHost: h\r\n\r\n"));
    assert_true(matches(&last, "POST / HTTP/1.1\r\n" LENGTH "98\r\nHost: h\r\n\r\nbody"));
    assert_false(matches(&last, "PUT  / HTTP/1.1\r\n" LENGTH "57\r\nHost: h\r\n\r\n"));
    assert_false(matches(&last, "POST / HTTP/1.1\r\n" LENGTH "57\r\nHost: i\r\n\r\n"));
    assert_false(matches(&last, "POST / HTTP/1.1\r\n" LENGTH "100\r\nHost: h\r\n\r\n"));
    assert_false(matches(&last, "POST / HTTP/1.1\r\n" LENGTH "+7\r\nHost: h\r\n\r\n"));
    assert_false(matches(&last, "POST / HTTP/1.1\r\n" LENGTH "57\r\nHost: h\r\n\r"));
    assert_false(matches(&last, ""));
}

/* A client would mistake such an answer for an empty one. */
TEST(a_head_whose_length_is_not_a_plain_number_is_not_cached)
{
    static const char *const heads[] = {
        "HTTP/1.1 200 OK\r\n" LENGTH "5 \r\n\r\n",
        "HTTP/1.1 200 OK\r\n" LENGTH "0000000000000000005\r\n\r\n",
    };
    for (size_t i = 0; i < sizeof heads / sizeof heads[0]; i++) {
        const struct http_last last = last_of(heads[i]);
        assert_false(matches(&last, heads[i]));
    }
}

TEST(a_matching_head_gives_its_own_content_length)
{
    const struct http_last last = last_of("HTTP/1.1 200 OK\r\n" LENGTH "57\r\n\r\n");
    assert_int_equal(http_last_length(&last, "HTTP/1.1 200 OK\r\n" LENGTH "08\r\n\r\n"), 8);
}

TEST(a_head_without_a_length_must_match_exactly)
{
    const struct http_last last = last_of("GET /1 HTTP/1.1\r\n\r\n");
    assert_true(matches(&last, "GET /1 HTTP/1.1\r\n\r\n"));
    assert_false(matches(&last, "GET /2 HTTP/1.1\r\n\r\n"));
    assert_int_equal(http_last_length(&last, "GET /1 HTTP/1.1\r\n\r\n"), 0);
}

TEST(the_cache_starts_empty_and_keeps_no_oversized_head)
{
    char head[HTTP_LAST_BYTES + 1];
    struct http_last last = {0};
    memset(head, 'a', sizeof head);
    assert_false(http_last_matches(&last, head, sizeof head));
    http_last_keep(&last, head, HTTP_LAST_BYTES, NULL, 0);
    assert_true(http_last_matches(&last, head, sizeof head));
    http_last_keep(&last, head, HTTP_LAST_BYTES + 1, NULL, 0);
    assert_false(http_last_matches(&last, head, sizeof head));
    http_last_keep(&last, head, 10, NULL, 0);
    http_last_forget(&last);
    assert_false(http_last_matches(&last, head, sizeof head));
}
