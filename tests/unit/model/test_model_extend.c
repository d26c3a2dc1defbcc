/* tests/unit/model/test_model_extend.c -- Compares the model's extension of a paused hunt with the
 * product's, for every order of the times involved. Random worlds reach some orders only once in
 * thousands of seeds. The model has no MOMENT_MS_MAX, which no world approaches. */
#include <stdio.h>
#include <string.h>

#include "cluster/values/levels.h"
#include "tests/lib/test.h"
#include "tests/sim/model/model.h"

/* Enough for the opening, the freeze, the close, the end and the pause to differ or coincide. */
#define TIMES 7
#define NONE  0

/* With and without a window, and with and without decay. */
#define TREASURES 4

struct timed_hunt {
    struct definition definition;
    struct treasure treasures[TREASURES];
};

static void copy_with_treasures(const struct definition *times, struct timed_hunt *ret_hunt)
{
    ret_hunt->definition = *times;
    ret_hunt->definition.treasures = ret_hunt->treasures;
    ret_hunt->definition.treasure_count = TREASURES;
    for (uint32_t i = 0; i < TREASURES; i++) {
        const bool has_window = i % 2 == 1;
        ret_hunt->treasures[i] = (struct treasure){.has_window = has_window,
                                                   .window_from_ms = has_window ? 2 : 0,
                                                   .window_to_ms = has_window ? 5 : 0,
                                                   .decay_per_ms = i / 2};
    }
}

struct description {
    char text[256];
};

static struct description describe(const struct definition *hunt)
{
    struct description description;
    char *text = description.text;
    (void)snprintf(text, sizeof description.text,
                   "lobby %d, opens %lld, frozen %lld, closes %lld, late %u", hunt->lobby,
                   (long long)hunt->opens_at_ms, (long long)hunt->frozen_at_ms,
                   (long long)hunt->closes_at_ms, hunt->late_ms);
    for (uint32_t i = 0; i < hunt->treasure_count; i++) {
        const struct treasure *treasure = &hunt->treasures[i];
        (void)snprintf(text + strlen(text), sizeof description.text - strlen(text),
                       "; window %lld to %lld, delay %lld", (long long)treasure->window_from_ms,
                       (long long)treasure->window_to_ms, (long long)treasure->decay_delay_ms);
    }
    return description;
}

static void compare(const struct definition *times, int64_t paused_ms, int64_t resumed_ms)
{
    struct timed_hunt product, model;
    copy_with_treasures(times, &product);
    copy_with_treasures(times, &model);
    definition_extend(&product.definition, paused_ms, (uint64_t)resumed_ms, LEVEL_NEWEST);
    model_extend(&model.definition, paused_ms, resumed_ms);
    const struct description got = describe(&product.definition),
                             expected = describe(&model.definition);
    if (strcmp(got.text, expected.text) != 0)
        fail_msg("%s, paused from %lld to %lld\nproduct: %s\nmodel:   %s", describe(times).text,
                 (long long)paused_ms, (long long)resumed_ms, got.text, expected.text);
}

/* A resumption can be stamped before its pause, by another leader's clock. */
static void compare_pauses(const struct definition *times)
{
    static const int64_t lengths_ms[] = {-1, 0, 1, 100, LATE_MS_MAX};
    for (int64_t paused_ms = 1; paused_ms <= TIMES + 3; paused_ms++) {
        for (size_t i = 0; i < sizeof lengths_ms / sizeof lengths_ms[0]; i++)
            compare(times, paused_ms, paused_ms + lengths_ms[i]);
    }
}

static void compare_endings(struct definition times)
{
    static const uint32_t lates_ms[] = {0, 1, 2, LATE_MS_MAX};
    compare_pauses(&times);
    times.has_closes_at = true;
    for (times.closes_at_ms = times.opens_at_ms + 1; times.closes_at_ms <= TIMES;
         times.closes_at_ms++) {
        for (size_t i = 0; i < sizeof lates_ms / sizeof lates_ms[0]; i++) {
            times.late_ms = lates_ms[i];
            compare_pauses(&times);
        }
    }
}

TEST(the_model_extends_every_hunt_as_the_product_does)
{
    for (int64_t frozen_ms = NONE; frozen_ms <= TIMES; frozen_ms++) {
        struct definition times = {.has_frozen_at = frozen_ms != NONE, .frozen_at_ms = frozen_ms};
        for (int64_t opens_ms = TIMES; opens_ms >= NONE; opens_ms--) {
            times.has_opens_at = opens_ms != NONE;
            times.opens_at_ms = opens_ms;
            compare_endings(times);
        }
        times.lobby = true;
        compare_endings(times);
    }
}
