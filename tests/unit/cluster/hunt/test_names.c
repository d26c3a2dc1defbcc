/* tests/unit/cluster/hunt/test_names.c -- Names are stored intact, and cost memory only for players
 * who have one. */
#include <string.h>

#include "cluster/base/rng.h"
#include "cluster/hunt/names.h"
#include "tests/lib/test.h"

#define PLAYERS 7

static struct player_name long_name(char letter, size_t bytes)
{
    struct player_name name = {{0}};
    memset(name.text, letter, bytes);
    return name;
}

static void assert_called(const struct names *names, uint32_t slot, const char *expected)
{
    struct player_name name;
    assert_int_equal(names_get(names, slot, &name), expected[0] != '\0');
    assert_string_equal(name.text, expected);
}

TEST(names_of_all_lengths_read_back)
{
    struct names names = {0};
    for (uint32_t bytes = 1; bytes <= PLAYER_NAME_BYTES_MAX; bytes++) {
        const struct player_name name = long_name('a', bytes);
        names_set(&names, bytes % PLAYERS, &name);
        assert_called(&names, bytes % PLAYERS, name.text);
    }
    assert_int_equal(names.named, PLAYERS);
    names_fini(&names);
}

TEST(everybody_may_have_the_longest_name_and_change_it_for_ever)
{
    struct names names = {0};
    struct rng rng;
    rng_init(&rng, 5);
    struct player_name now[PLAYERS] = {{{0}}};
    for (int round = 0; round < 10000; round++) {
        const uint32_t slot = (uint32_t)rng_below(&rng, PLAYERS);
        const size_t bytes = rng_chance(&rng, 1, 2) ? PLAYER_NAME_BYTES_MAX : rng_below(&rng, 60);
        now[slot] = long_name((char)rng_between(&rng, 'a', 'z'), bytes);
        names_set(&names, slot, &now[slot]);
        for (uint32_t i = 0; i < PLAYERS; i++)
            assert_called(&names, i, now[i].text);
    }
    names_fini(&names);
}

TEST(a_short_name_uses_one_cell_and_an_empty_name_none)
{
    struct names names = {0};
    names_set(&names, 3, &(struct player_name){""});
    assert_int_equal(names.count, 0);
    names_set(&names, 3, &(struct player_name){"Anna"});
    assert_int_equal(names.count, 1);
    assert_int_equal(names.named, 1);
    names_set(&names, 3, &(struct player_name){""});
    assert_int_equal(names.named, 0);
    names_set(&names, 5, &(struct player_name){"Bea"});
    assert_int_equal(names.count, 1); /* the cell is reused */
    assert_called(&names, 3, "");
    assert_called(&names, 5, "Bea");
    names_fini(&names);
}

TEST(a_cut_outlasts_the_growth_of_the_arrays)
{
    struct names names = {0};
    struct player_name name;
    names_set(&names, 1, &(struct player_name){"Anna"});
    assert_int_equal(names_cut(&names), STATUS_OK);
    for (uint32_t slot = 2; slot < 20000; slot += 2)
        names_set(&names, slot, &(struct player_name){"Bea"});
    for (uint32_t slot = 2; slot < 20000; slot++) {
        assert_called(&names, slot, slot % 2 == 0 ? "Bea" : "");
        assert_false(names_get_cut(&names, slot, &name));
    }
    assert_true(names_get_cut(&names, 1, &name));
    assert_string_equal(name.text, "Anna");
    names_fini(&names);
}

TEST(a_cut_has_the_names_of_its_moment)
{
    struct names names = {0};
    struct player_name name;
    const struct player_name longest = long_name('x', PLAYER_NAME_BYTES_MAX);
    names_set(&names, 0, &(struct player_name){"Anna"});
    names_set(&names, 1, &longest);
    assert_int_equal(names_cut(&names), STATUS_OK);
    names_set(&names, 0, &longest);
    names_set(&names, 1, &(struct player_name){"Bea"});
    names_set(&names, 2, &(struct player_name){"Cleo"});
    names_set(&names, 1, &(struct player_name){""});
    assert_true(names_get_cut(&names, 0, &name));
    assert_string_equal(name.text, "Anna");
    assert_true(names_get_cut(&names, 1, &name));
    assert_string_equal(name.text, longest.text);
    assert_false(names_get_cut(&names, 2, &name));
    assert_false(names_cut_failed(&names));
    names_cut_end(&names);
    assert_called(&names, 0, longest.text);
    assert_called(&names, 1, "");
    names_fini(&names);
}
