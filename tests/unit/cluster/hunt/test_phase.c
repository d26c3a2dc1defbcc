/* tests/unit/cluster/hunt/test_phase.c -- A hunt's phase, and extending a hunt after a pause in
 * each phase. */
#include <stdio.h>
#include <stdlib.h>

#include "cluster/hunt/phase.h"
#include "cluster/values/levels.h"
#include "tests/lib/test.h"

#define NONE  (-1)
#define TIMES 8 /* enough for every order of the five times, with ties */

static struct definition hunt_with(int64_t opens_ms, int64_t closes_ms, int64_t late_ms)
{
    return (struct definition){.has_opens_at = opens_ms != NONE,
                               .opens_at_ms = opens_ms != NONE ? opens_ms : 0,
                               .has_closes_at = closes_ms != NONE,
                               .closes_at_ms = closes_ms != NONE ? closes_ms : 0,
                               .late_ms = late_ms != NONE ? (uint32_t)late_ms : 0};
}

static int64_t cell(const char *text, int64_t absent)
{
    return text[0] == '-' ? absent : strtoll(text, NULL, 10);
}

TEST(phases_are_those_of_the_table)
{
    static const int64_t times[] = {9, 10, 19, 20, 24, 25, 99};
    static const char letters[] = {[PHASE_SCHEDULED] = 's',
                                   [PHASE_OPEN] = 'o',
                                   [PHASE_LATE] = 'l',
                                   [PHASE_PAUSED] = 'p',
                                   [PHASE_ENDED] = 'e'};
    FILE *file = fopen("tests/unit/cluster/hunt/phases.txt", "r");
    assert_non_null(file);
    char line[200], cells[5][8];
    unsigned rows = 0;
    while (fgets(line, sizeof line, file) != NULL) {
        if (line[0] == '#')
            continue;
        assert_int_equal(
            sscanf(line, "%7s %7s %7s %7s %7s", cells[0], cells[1], cells[2], cells[3], cells[4]),
            5);
        const bool lobby = cells[0][0] == 'L';
        struct definition hunt = hunt_with(lobby ? NONE : cell(cells[0], NONE),
                                           cell(cells[1], NONE), cell(cells[2], NONE));
        hunt.lobby = lobby;
        char phases[8] = "";
        for (size_t i = 0; i < sizeof times / sizeof times[0]; i++)
            phases[i] = letters[hunt_phase(&hunt, cell(cells[3], NOT_PAUSED), times[i])];
        assert_string_equal(phases, cells[4]);
        rows++;
    }
    assert_int_equal(fclose(file), 0);
    assert_true(rows > 0);
}

/* Steps through time, as the state machine in phase.h does. */
static enum hunt_phase phase_by_steps(const struct definition *hunt, int64_t now_ms)
{
    enum hunt_phase phase = hunt->has_opens_at ? PHASE_SCHEDULED : PHASE_OPEN;
    for (int64_t ms = 0; ms <= now_ms; ms++) {
        if (phase == PHASE_SCHEDULED && ms == hunt->opens_at_ms)
            phase = PHASE_OPEN;
        if (phase == PHASE_OPEN && hunt->has_closes_at && ms == hunt->closes_at_ms)
            phase = PHASE_LATE;
        if (phase == PHASE_LATE && ms == hunt->closes_at_ms + hunt->late_ms)
            phase = PHASE_ENDED;
    }
    return phase;
}

/* Calls `check` for every valid hunt and every pair of times below TIMES. */
static void check_all(void (*check)(const struct definition *, int64_t, int64_t))
{
    for (int64_t opens = NONE; opens < TIMES; opens++) {
        for (int64_t closes = NONE; closes < TIMES; closes++) {
            const int64_t lates = closes == NONE ? 1 : closes > opens ? TIMES - closes : 0;
            for (int64_t late = 0; late < lates; late++) {
                const struct definition hunt = hunt_with(opens, closes, late);
                for (int64_t pair = 0; pair < (int64_t)TIMES * TIMES; pair++)
                    check(&hunt, pair / TIMES, pair % TIMES);
            }
        }
    }
}

static void check_phase(const struct definition *hunt, int64_t paused_ms, int64_t now_ms)
{
    const enum hunt_phase running = phase_by_steps(hunt, now_ms);
    assert_int_equal(hunt_phase(hunt, NOT_PAUSED, now_ms), running);
    assert_int_equal(hunt_phase(hunt, paused_ms, now_ms),
                     phase_by_steps(hunt, paused_ms) == PHASE_ENDED ? running : PHASE_PAUSED);
    assert_int_equal(running == PHASE_ENDED, now_ms >= hunt_end_ms(hunt));
}

TEST(every_order_of_the_times_gives_the_right_phase)
{
    check_all(check_phase);
}

static void check_extension(const struct definition *hunt, int64_t paused_ms, int64_t length_ms)
{
    struct definition extended = *hunt;
    definition_extend(&extended, paused_ms, (uint64_t)(paused_ms + length_ms), LEVEL_EXTEND_PHASE);
    for (int64_t ms = paused_ms; ms < TIMES; ms++)
        assert_int_equal(phase_by_steps(&extended, ms + length_ms), phase_by_steps(hunt, ms));
    if (hunt->has_closes_at && paused_ms >= hunt->closes_at_ms) {
        assert_int_equal(extended.opens_at_ms, hunt->opens_at_ms);
        assert_int_equal(extended.closes_at_ms, hunt->closes_at_ms);
    }
    if (phase_by_steps(hunt, paused_ms) != PHASE_LATE)
        assert_int_equal(extended.late_ms, hunt->late_ms);
}

TEST(an_extended_hunt_continues_where_it_was_paused_and_keeps_a_past_close)
{
    check_all(check_extension);
}

/* Decay counts from the `opens_at` that the start sets, so no time has been lost. */
TEST(a_pause_in_the_lobby_moves_the_end_but_does_not_delay_decay)
{
    for (int lobby = 0; lobby <= 1; lobby++) {
        struct treasure treasure = {.decay_per_ms = 1};
        struct definition hunt = hunt_with(NONE, 20, NONE);
        hunt.lobby = lobby;
        hunt.treasures = &treasure;
        hunt.treasure_count = 1;
        definition_extend(&hunt, 5, 12, LEVEL_EXTEND_PHASE);
        assert_int_equal(hunt.closes_at_ms, 27);
        assert_int_equal(treasure.decay_delay_ms, lobby ? 0 : 7);
    }
}

/* No find was made, so moving `closes_at` cannot make a late one count. */
TEST(a_pause_in_the_lobby_moves_a_past_close_until_the_hunt_has_ended)
{
    for (int64_t paused_ms = 19; paused_ms <= 25; paused_ms++) {
        struct definition hunt = hunt_with(NONE, 20, 5);
        hunt.lobby = true;
        definition_extend(&hunt, paused_ms, (uint64_t)paused_ms + 100, LEVEL_EXTEND_PHASE);
        assert_int_equal(hunt.closes_at_ms, paused_ms < 25 ? 120 : 20);
        assert_int_equal(hunt.late_ms, 5);
    }
}

TEST(late_ms_grows_only_to_its_limit)
{
    struct definition hunt = hunt_with(NONE, 20, 5);
    definition_extend(&hunt, 21, UINT64_MAX, LEVEL_EXTEND_PHASE);
    assert_int_equal(hunt.late_ms, LATE_MS_MAX);
    assert_int_equal(hunt.closes_at_ms, 20);
}

TEST(earlier_levels_shift_the_times_in_every_phase)
{
    for (int64_t paused_ms = 0; paused_ms < 30; paused_ms++) {
        struct definition hunt = hunt_with(10, 20, 5);
        definition_extend(&hunt, paused_ms, (uint64_t)paused_ms + 100, LEVEL_EXTEND_PHASE - 1);
        assert_int_equal(hunt.opens_at_ms, 110);
        assert_int_equal(hunt.closes_at_ms, 120);
        assert_int_equal(hunt.late_ms, 5);
    }
}
