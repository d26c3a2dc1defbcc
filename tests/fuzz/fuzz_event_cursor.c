/* Fuzz target for event cursors. An accepted cursor is written back unchanged. The input also
 * serves as the stamps of a page, after which the cursor must still be accepted. */
#include "node/hunts/event_cursor.h"
#include "tests/fuzz/fuzz.h"

static void advance(struct event_cursor *cursor, const uint8_t *data, size_t size)
{
    struct event_positions positions;
    struct events_answer answer = {.cursor = &positions, .complete = UINT64_MAX, .more = true};
    event_cursor_positions(cursor, &positions);
    for (uint32_t range = 0; range < RANGES_MAX; range++) {
        uint64_t *through = &positions.through[range];
        const uint64_t step = (uint64_t)data[range % size] << data[range / 4 % size] % 57;
        *through += step < UINT64_MAX - *through ? step : 0;
        answer.complete = *through < answer.complete ? *through : answer.complete;
    }
    event_cursor_advance(
        cursor, &(struct event_page){.answer = &answer, .packed_bytes_max = EVENT_CURSOR_BYTES});
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *text = fuzz_text(data, size);
    char written[EVENT_CURSOR_BYTES];
    struct event_cursor cursor = {0}, again;
    if (event_cursor_parse(&cursor, text) == STATUS_OK) {
        event_cursor_format(written, &cursor);
        CHECK(strcmp(written, text) == 0);
    }
    free(text);
    if (size == 0)
        return 0;
    advance(&cursor, data, size);
    event_cursor_format(written, &cursor);
    CHECK(event_cursor_parse(&again, written) == STATUS_OK);
    CHECK(memcmp(&again, &cursor, sizeof cursor) == 0);
    return 0;
}
