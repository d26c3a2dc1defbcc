/* tests/unit/cluster/values/test_effects.c -- The list of effects. */
#include <string.h>

#include "cluster/values/effects.h"
#include "tests/lib/test.h"

static struct effects effects;

TEST(effects_are_listed_in_order)
{
    memset(&effects, 0, sizeof effects);
    effects_add(&effects, EFFECT_SEND)->send.node = 7;
    effects_add(&effects, EFFECT_TRUNCATE)->truncate.from = 9;
    assert_int_equal(effects.count, 2);
    assert_int_equal(effects.list[0].kind, EFFECT_SEND);
    assert_true(effects.list[0].send.node == 7);
    assert_int_equal(effects.list[1].kind, EFFECT_TRUNCATE);
    assert_true(effects.list[1].truncate.from == 9);
}

TEST(an_effect_holds_nothing_of_an_earlier_step)
{
    memset(&effects, 0xee, sizeof effects);
    effects.count = 0;
    const struct effect *effect = effects_add(&effects, EFFECT_DEFINED);
    struct effect empty;
    memset(&empty, 0, sizeof empty);
    empty.kind = EFFECT_DEFINED;
    assert_memory_equal(effect, &empty, sizeof empty);
}

TEST(the_list_is_full_at_its_bound)
{
    memset(&effects, 0, sizeof effects);
    assert_true(effects_have_space(&effects, 0));
    assert_true(effects_have_space(&effects, EFFECTS_MAX));
    assert_false(effects_have_space(&effects, EFFECTS_MAX + 1));
    assert_false(effects_have_space(&effects, UINT32_MAX));
    for (uint32_t left = EFFECTS_MAX; left > 0; left--) {
        assert_true(effects_have_space(&effects, left));
        assert_false(effects_have_space(&effects, left + 1));
        (void)effects_add(&effects, EFFECT_NOTE);
    }
    assert_true(effects_have_space(&effects, 0));
    assert_false(effects_have_space(&effects, 1));
}
