/* Validation of a hunt's timer, and of the treasures that start and stop it. */
#include "cluster/hunt/definition_check.h"

#include "cluster/hunt/fault_table.h"
#include "cluster/hunt/timer.h"

/* Returns a key with which the treasure would not mark one moment for every player, or NULL. */
static const char *forbidden_key(const struct treasure *treasure, bool starts)
{
    const struct {
        const char *path;
        bool set;
    } keys[] = {
        {"photo", treasure->photo},
        {"supply", treasure->supply > 0},
        {"skip", treasure->skip},
        {"tries", treasure->tries > 0},
        {"choices", treasure->choice_count > 0},
        {"decay", treasure->decay_per_ms > 0},
        {"one_of", treasure->one_of != NULL},
        {"answers", starts && treasure->answer_count > 0},
        {"requires", starts && treasure->requires_count > 0},
        {"unlock", starts && treasure->unlock_reactions > 0},
    };
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        if (keys[i].set)
            return keys[i].path;
    }
    return NULL;
}

/* Nothing counts after the finish, and a forgotten start must block nothing, so neither may be a
 * station of the route or be required by another treasure. */
static void check_unlisted(const struct definition *definition, uint16_t index, bool starts,
                           struct definition_faults *faults)
{
    const struct name *id = &definition->treasures[index].id;
    const struct hunt_route *route = &definition->route;
    for (unsigned i = 0; i < route->station_count && i < STATIONS_MAX; i++) {
        if (name_equal(&route->stations[i], id))
            definition_fault(faults, fault_field("route.stations[%u]", i).text,
                             fault_timer_treasure__listed("route.stations"));
    }
    if (starts && name_equal(&route->last, id))
        definition_fault(faults, "route.last", fault_timer_treasure__listed("route.last"));
    for (unsigned i = 0; i < definition->treasure_count; i++) {
        const struct treasure *other = &definition->treasures[i];
        for (unsigned k = 0; k < other->requires_count && k < REQUIRES_MAX; k++) {
            if (other->requires[k] == index)
                definition_fault(faults, fault_field("treasures[%u].requires[%u]", i, k).text,
                                 fault_timer_treasure__listed("requires"));
        }
    }
}

static void check_role(const struct definition *definition, bool starts,
                       struct definition_faults *faults)
{
    const struct name *id = starts ? &definition->timer.start : &definition->timer.finish;
    const struct treasure *treasure = timer_treasure(definition, id);
    if (treasure == NULL) {
        definition_fault(faults, starts ? "timer.start" : "timer.finish",
                         fault_unknown_treasure(id->text));
        return;
    }
    const uint16_t index = (uint16_t)(treasure - definition->treasures);
    const char *key = forbidden_key(treasure, starts);
    if (key != NULL)
        definition_fault(faults, TREASURE_FIELD(index, key), fault_timer_treasure(key));
    if (starts && treasure->points > 0)
        definition_fault(faults, TREASURE_FIELD(index, "points"),
                         fault_timer_treasure__points("points"));
    check_unlisted(definition, index, starts, faults);
}

void check_timer(const struct definition *definition, struct definition_faults *faults)
{
    const struct hunt_timer *timer = &definition->timer;
    if (!definition_has_timer(definition))
        return;
    if (!code_given(&definition->join.code))
        definition_fault(faults, "timer", fault_needs_key("join"));
    if (timer->limit_ms != 0 && timer->penalty == 0)
        definition_fault(faults, "timer.limit_ms", fault_needs_key("penalty"));
    if (timer->penalty != 0 && timer->limit_ms == 0)
        definition_fault(faults, "timer.penalty", fault_needs_key("limit_ms"));
    if (timer->cutoff_ms != 0 && timer->cutoff_ms < timer->limit_ms)
        definition_fault(faults, "timer.cutoff_ms", fault_cutoff_below_limit());
    if (name_equal(&timer->start, &timer->finish))
        definition_fault(faults, "timer.start", fault_timer_treasure__same("finish"));
    else if (timer->start.text[0] != '\0')
        check_role(definition, true, faults);
    check_role(definition, false, faults);
}
