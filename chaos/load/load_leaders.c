#include "chaos/load/load_leaders.h"

#include <stdlib.h>

#include "cluster/base/bounds.h"
#include "cluster/base/check.h"

void load_leaders_fini(struct load_leaders *leaders)
{
    free(leaders->list);
    *leaders = (struct load_leaders){0};
}

static bool take_name(struct name *ret_name, const json_t *value)
{
    return json_is_string(value) &&
           name_set(ret_name, json_string_value(value), json_string_length(value)) == STATUS_OK;
}

/* Returns true if the ranges are in order, and each has a valid leader name or none. */
static bool are_ranges(const json_t *ranges)
{
    struct name name;
    const size_t count = json_array_size(ranges);
    for (size_t i = 0; i < count; i++) {
        const json_t *range = json_array_get(ranges, i);
        const json_t *leader = json_object_get(range, "leader");
        if (json_integer_value(json_object_get(range, "range")) != (json_int_t)i ||
            (leader != NULL && !take_name(&name, leader)))
            return false;
    }
    return count >= 1 && count <= RANGES_MAX;
}

static void learn_leader(struct load_leader *leader, const json_t *range)
{
    struct name node;
    const json_int_t term = json_integer_value(json_object_get(range, "term"));
    if (term < 0 || (uint64_t)term < leader->term ||
        !take_name(&node, json_object_get(range, "leader")))
        return;
    leader->node = node;
    leader->term = (uint64_t)term;
}

static uint32_t find_target(const struct load_leaders *leaders, const struct name *node)
{
    for (uint32_t i = 0; node->text[0] != '\0' && i < LOAD_TARGETS_MAX; i++) {
        if (name_equal(&leaders->targets[i], node))
            return i;
    }
    return LOAD_NO_TARGET;
}

enum status load_leaders_learn(struct load_leaders *leaders, uint32_t target, const json_t *page,
                               bool *ret_changed)
{
    CHECK(target < LOAD_TARGETS_MAX);
    struct name name;
    const json_t *ranges = json_object_get(page, "ranges");
    if (!take_name(&name, json_object_get(page, "node")) || !are_ranges(ranges) ||
        (leaders->ranges != 0 && leaders->ranges != json_array_size(ranges)))
        return STATUS_INVALID;
    if (leaders->ranges == 0) {
        leaders->list = calloc(json_array_size(ranges), sizeof *leaders->list);
        if (leaders->list == NULL)
            return STATUS_NO_MEMORY;
        leaders->ranges = (uint32_t)json_array_size(ranges);
        for (uint32_t i = 0; i < leaders->ranges; i++)
            leaders->list[i].target = LOAD_NO_TARGET;
    }
    leaders->targets[target] = name;
    *ret_changed = false;
    for (uint32_t i = 0; i < leaders->ranges; i++) {
        struct load_leader *leader = &leaders->list[i];
        const uint32_t before = leader->target;
        learn_leader(leader, json_array_get(ranges, i));
        leader->target = find_target(leaders, &leader->node);
        *ret_changed |= leader->target != before;
    }
    return STATUS_OK;
}

uint32_t load_leaders_target(const struct load_leaders *leaders, uint32_t range)
{
    CHECK(range < leaders->ranges);
    return leaders->list[range].target;
}
