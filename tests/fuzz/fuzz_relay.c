/* Fuzzes the relay's feed parsers. Every split of the input must yield the same events, and every
 * accepted event must be forwardable. The first byte selects the split. */
#include "cluster/base/hash.h"
#include "node/relay/event.h"
#include "node/relay/new_run.h"
#include "node/relay/position.h"
#include "node/relay/sse.h"
#include "tests/fuzz/fuzz.h"

struct heard {
    uint64_t sum;
    uint32_t count;
    enum sse_news last;
};

static void check_new_run(struct sse_bytes data)
{
    static struct relay_batch batch;
    static struct relay_position position;
    struct relay_event event;
    position = (struct relay_position){.last = {1}};
    batch_clear(&batch);
    if (new_run_announce(&batch, &position, data.data, data.bytes))
        CHECK(event_read(&event, batch.events[0].text, batch.events[0].bytes) == STATUS_OK);
}

static void note(struct heard *heard, const struct sse *sse, struct sse_bytes data)
{
    struct relay_event event;
    heard->count++;
    heard->sum = hash_chain(heard->sum, data.data, data.bytes);
    heard->sum = hash_chain(heard->sum, sse->id, strlen(sse->id));
    check_new_run(data);
    if (event_read(&event, data.data, data.bytes) != STATUS_OK)
        return;
    CHECK(event.bytes >= 2);
    CHECK(event.text[0] == '{');
    CHECK(event.range < RANGES_MAX);
    CHECK(event.type[0] != '\0');
}

static struct heard read_all(const uint8_t *data, size_t bytes, size_t portion)
{
    static struct sse sse;
    struct heard heard = {.last = SSE_WAITS};
    sse = (struct sse){.id = ""};
    sse_begin(&sse);
    for (size_t at = 0; at < bytes && heard.last != SSE_BROKEN; at += portion) {
        const size_t left = bytes - at;
        struct sse_bytes event_data,
            read = {(const char *)data + at, left < portion ? left : portion};
        while ((heard.last = sse_next(&sse, &read, &event_data)) == SSE_EVENT)
            note(&heard, &sse, event_data);
        CHECK(heard.last == SSE_BROKEN || read.bytes == 0);
    }
    return heard;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fuzz_input input = {data, size};
    const size_t portion = 1 + (size_t)fuzz_u8(&input);
    size_t bytes;
    uint8_t *said = fuzz_bytes(&input, SIZE_MAX, &bytes);
    const struct heard whole = read_all(said, bytes, bytes + 1),
                       cut = read_all(said, bytes, portion);
    CHECK(whole.sum == cut.sum);
    CHECK(whole.count == cut.count);
    CHECK(whole.last == cut.last);
    free(said);
    return 0;
}
