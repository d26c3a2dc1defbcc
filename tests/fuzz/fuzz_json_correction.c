/* Fuzzes the JSON bodies of a ban, an adjustment, a void, a grant, a repair and a bulk ban.
 * Whatever is accepted must survive the encoding of its log record. */
#include "cluster/hunt/definition.h"
#include "cluster/values/record.h"
#include "node/routes/codec/json_correction.h"
#include "tests/fuzz/fuzz_actions.h"

static bool accepts(struct correction *correction, struct joined_period *ret_period,
                    const uint8_t *data, size_t size)
{
    struct request_fault fault;
    const enum status status = json_correction_read(correction, ret_period, data, size, &fault);
    if (status != STATUS_OK) {
        CHECK(status == STATUS_INVALID);
        check_fault(&fault);
    }
    return status == STATUS_OK;
}

static void check_same(const struct reason *a, const struct reason *b)
{
    CHECK(strcmp(a->text, b->text) == 0 && strcmp(a->by, b->by) == 0 && a->shown == b->shown);
}

static void read_correction(enum correction_kind kind, const uint8_t *data, size_t size)
{
    struct correction correction = {.kind = kind, .seq = 1, .key = {"key"}}, again;
    uint8_t body[CORRECTION_BODY_BYTES_MAX];
    struct record record;
    if (!accepts(&correction, NULL, data, size))
        return;
    correction_write(&correction, body, &record);
    record.level = LEVEL_NEWEST;
    CHECK(correction_read(&again, &record));
    CHECK(again.as_of == correction.as_of && again.award == correction.award);
    CHECK(again.start_ms == correction.start_ms && again.finish_ms == correction.finish_ms);
    CHECK(again.points == correction.points && again.skip == correction.skip);
    check_same(&again.reason, &correction.reason);
}

static void read_period(const uint8_t *data, size_t size)
{
    struct correction texts = {.kind = CORRECTION_BAN};
    struct joined_period period;
    uint8_t body[BAN_JOINED_BYTES_MAX];
    if (!accepts(&texts, &period, data, size))
        return;
    CHECK(period.from_ms >= 0 && period.from_ms < period.to_ms && period.to_ms <= MOMENT_MS_MAX);
    struct ban_joined ban = {.reason = texts.reason};
    const uint32_t bytes = ban_joined_write(&ban, body);
    CHECK(ban_joined_read(&ban, body, bytes));
    check_same(&ban.reason, &texts.reason);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    read_correction(CORRECTION_BAN, data, size);
    read_correction(CORRECTION_ADJUST, data, size);
    read_correction(CORRECTION_VOID, data, size);
    read_correction(CORRECTION_GRANT, data, size);
    read_correction(CORRECTION_TIME, data, size);
    read_period(data, size);
    return 0;
}
