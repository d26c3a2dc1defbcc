/* Fuzz target for times typed on the command line. An accepted time is in range, and its printed
 * form reads back as the same second. */
#include "cluster/hunt/definition.h"
#include "node/ctl/typed_time.h"
#include "tests/fuzz/fuzz.h"

#define NOW_MS INT64_C(1780315800000)
#define DAY_MS INT64_C(86400000)

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *text = fuzz_text(data, size);
    int64_t time_ms, again_ms;
    CHECK(setenv("TZ", "CET-1CEST,M3.5.0,M10.5.0/3", 1) == 0);
    if (typed_time_read(&time_ms, text, NOW_MS) == NULL) {
        char printed[TYPED_TIME_BYTES];
        CHECK(time_ms >= 0 && time_ms <= MOMENT_MS_MAX);
        typed_time_write(printed, time_ms);
        /* On the last day, the local year may have five digits. */
        if (time_ms < MOMENT_MS_MAX - DAY_MS) {
            CHECK(typed_time_read(&again_ms, printed, NOW_MS) == NULL);
            CHECK(again_ms == time_ms - time_ms % 1000);
        }
    }
    free(text);
    return 0;
}
