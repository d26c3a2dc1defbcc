/* tests/unit/node/http/test_http_received.c -- A connection's input buffer. */
#include <string.h>

#include "node/http/http_received.h"
#include "tests/lib/test.h"

#define assert_there(received, text)                                                               \
    do {                                                                                           \
        assert_int_equal((received).to - (received).from, strlen(text));                           \
        assert_memory_equal((received).data + (received).from, (text), strlen(text));              \
    } while (0)

TEST(new_input_is_appended_to_the_unconsumed_input)
{
    struct http_received received = {0};
    assert_true(http_received_add(&received, "one", 3));
    assert_true(http_received_add(&received, "two", 3));
    assert_there(received, "onetwo");
    http_received_drop(&received, 2);
    assert_true(http_received_add(&received, "three", 5));
    assert_there(received, "etwothree");
    http_received_fini(&received);
}

/* For any split of the input, whether the buffer has to compact or grow. */
TEST(no_byte_is_lost_when_the_buffer_compacts_or_grows)
{
    struct http_received received = {0};
    uint8_t chunk[700];
    uint8_t in = 0;
    uint8_t out = 0;
    for (size_t round = 0; round < 400; round++) {
        const size_t bytes = 1 + round * 37 % sizeof chunk;
        for (size_t i = 0; i < bytes; i++)
            chunk[i] = in++;
        assert_true(http_received_add(&received, chunk, bytes));
        size_t consumed = (received.to - received.from) * (round % 3) / 2;
        for (size_t i = 0; i < consumed; i++)
            assert_int_equal((uint8_t)received.data[received.from + i], out++);
        http_received_drop(&received, consumed);
    }
    http_received_fini(&received);
}

TEST(an_emptied_buffer_is_kept_only_if_it_is_small)
{
    static const char many[100000];
    struct http_received received = {0};
    assert_true(http_received_add(&received, "few", 3));
    http_received_drop(&received, 3);
    assert_non_null(received.data);
    assert_true(http_received_add(&received, many, sizeof many));
    http_received_drop(&received, sizeof many);
    assert_null(received.data);
    assert_true(http_received_add(&received, "few", 3));
    assert_there(received, "few");
    http_received_fini(&received);
}
