#include "node/hunts/event_cursor_packed.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/hlc.h"

#define MARKER       "__"
#define MARKER_BYTES (sizeof MARKER - 1)
#define DIGIT_BITS   6
#define ORDER_BITS   6
#define COUNT_BITS   11
#define RANGE_BITS   10
#define US_BITS      (64 - HLC_COUNTER_BITS)
#define COUNTER_MAX  ((UINT64_C(1) << HLC_COUNTER_BITS) - 1)

static_assert(RANGES_MAX == 1 << RANGE_BITS, "every value of the field must be a range");

static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

bool event_cursor_is_packed(const char *suffix)
{
    return strncmp(suffix, MARKER, MARKER_BYTES) == 0;
}

/* --- Packing ---------------------------------------------------------------------------------- */

struct digit_writer {
    char *text;
    size_t capacity, used; /* `used` also counts the digits that did not fit */
    unsigned digit, bits;  /* the incomplete digit */
};

static void put_bits(struct digit_writer *writer, uint64_t value, unsigned count)
{
    while (count-- > 0) {
        writer->digit = writer->digit << 1 | (unsigned)(value >> count & 1);
        if (++writer->bits < DIGIT_BITS)
            continue;
        if (writer->used < writer->capacity)
            writer->text[writer->used] = digits[writer->digit];
        writer->used++;
        writer->digit = writer->bits = 0;
    }
}

static unsigned bit_length(uint64_t value)
{
    return value != 0 ? 64 - (unsigned)__builtin_clzll(value) : 0;
}

static void put_code(struct digit_writer *writer, uint64_t value, unsigned order)
{
    const unsigned length = bit_length(value);
    if (length <= order) {
        put_bits(writer, UINT64_C(1) << order | value, order + 1);
        return;
    }
    put_bits(writer, 0, length - order);
    put_bits(writer, value, length);
}

static int compare_positions(const void *a, const void *b)
{
    return list_position_before(b, a) - list_position_before(a, b);
}

/* Returns the order of the code in which the distances take the fewest bits. */
static unsigned best_order(const struct list_position *positions, uint32_t count, uint64_t previous)
{
    uint32_t lengths[US_BITS + 1] = {0}, best_bits = UINT32_MAX;
    unsigned best = 0;
    for (uint32_t i = 0; i < count; previous = positions[i++].hlc)
        lengths[bit_length(hlc_us(positions[i].hlc) - hlc_us(previous))]++;
    for (unsigned order = 0; order <= US_BITS; order++) {
        uint32_t bits = 0;
        for (unsigned length = 0; length <= US_BITS; length++)
            bits += lengths[length] * (length <= order ? order + 1 : 2 * length - order);
        if (bits < best_bits) {
            best = order;
            best_bits = bits;
        }
    }
    return best;
}

size_t event_cursor_pack(char *suffix, size_t capacity, const struct event_cursor *cursor)
{
    struct list_position positions[RANGES_MAX];
    struct digit_writer writer = {.text = suffix, .capacity = capacity};
    uint32_t count = 0;
    for (uint32_t range = 0; range < RANGES_MAX; range++) {
        if (cursor->beyond.through[range] != 0)
            positions[count++] = (struct list_position){cursor->beyond.through[range], range};
    }
    qsort(positions, count, sizeof positions[0], compare_positions);
    uint64_t previous = cursor->complete;
    const unsigned order = best_order(positions, count, previous);
    put_bits(&writer, UINT64_MAX, MARKER_BYTES * DIGIT_BITS); /* '_' is the last digit */
    put_bits(&writer, order, ORDER_BITS);
    put_bits(&writer, count, COUNT_BITS);
    for (uint32_t i = 0; i < count; previous = positions[i++].hlc) {
        const uint64_t stamp = positions[i].hlc, gap_us = hlc_us(stamp) - hlc_us(previous);
        put_bits(&writer, positions[i].range, RANGE_BITS);
        put_code(&writer, gap_us, order);
        put_code(&writer, gap_us == 0 ? stamp - previous : stamp & COUNTER_MAX, 0);
    }
    put_bits(&writer, 0, (DIGIT_BITS - writer.bits) % DIGIT_BITS);
    if (writer.used < capacity)
        suffix[writer.used] = '\0';
    return writer.used;
}

/* --- Unpacking -------------------------------------------------------------------------------- */

/* A failure is sticky. */
struct digit_reader {
    const char *text;
    unsigned digit, bits; /* the current digit, and how many of its bits are unread */
    bool failed;
};

static uint64_t take_bits(struct digit_reader *reader, unsigned count)
{
    uint64_t value = 0;
    while (count-- > 0 && !reader->failed) {
        if (reader->bits == 0) {
            const char *digit = *reader->text != '\0' ? strchr(digits, *reader->text++) : NULL;
            reader->failed = digit == NULL;
            reader->digit = digit != NULL ? (unsigned)(digit - digits) : 0;
            reader->bits = DIGIT_BITS;
        }
        value = value << 1 | (reader->digit >> --reader->bits & 1);
    }
    return value;
}

/* Fails on a value of more than US_BITS. */
static uint64_t take_code(struct digit_reader *reader, unsigned order)
{
    unsigned length = order;
    while (length <= US_BITS && take_bits(reader, 1) == 0)
        length++;
    if (length > US_BITS) {
        reader->failed = true;
        return 0;
    }
    if (length == order)
        return take_bits(reader, order);
    return UINT64_C(1) << (length - 1) | take_bits(reader, length - 1);
}

bool event_cursor_unpack(struct event_cursor *cursor, const char *suffix)
{
    struct digit_reader reader = {.text = suffix + MARKER_BYTES};
    const unsigned order = (unsigned)take_bits(&reader, ORDER_BITS);
    const uint64_t count = take_bits(&reader, COUNT_BITS);
    uint64_t stamp = cursor->complete;
    for (uint64_t i = 0; i < count && !reader.failed; i++) {
        const uint64_t range = take_bits(&reader, RANGE_BITS);
        const uint64_t gap_us = take_code(&reader, order);
        const uint64_t from = gap_us == 0 ? stamp : hlc_from_us(hlc_us(stamp) + gap_us);
        stamp = hlc_add(from, take_code(&reader, 0));
        if (stamp <= cursor->complete)
            return false;
        cursor->beyond.through[range] = stamp;
    }
    return !reader.failed;
}
