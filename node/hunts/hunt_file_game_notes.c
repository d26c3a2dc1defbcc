#include "node/hunts/hunt_file_notes.h"

#include "cluster/hunt/timer.h"
#include "node/hunts/hunt_display.h"

void noted_findings_add(struct noted_findings *findings, const char *field)
{
    if (findings->count++ == 0)
        findings->first = fault_field("%s", field);
}

static bool is_centred(const struct treasure *treasure, enum plane plane)
{
    struct treasure_display display;
    treasure_display_unpack(&display, plane, treasure);
    return display.area_radius > 0 && !treasure->placeless && !treasure->shown &&
           hunt_point_within(plane, display.area_at, (struct hunt_point){treasure->x, treasure->y},
                             treasure->radius);
}

/* With tiles, the map continues beyond its bounds. */
static void note_outside(const struct tree *tree, const struct definition *definition,
                         const struct hunt_map *map, struct hunt_faults *notes)
{
    struct noted_findings outside = {0};
    unsigned placed = 0;
    for (uint16_t i = 0; map->has_bounds && i < definition->treasure_count; i++) {
        struct hunt_point point;
        if (!treasure_locate(&point, definition->plane, &definition->treasures[i]))
            continue;
        placed++;
        if (!hunt_map_contains(map, point))
            noted_findings_add(
                &outside, TREASURE_FIELD(i, definition->treasures[i].placeless ? "area" : "at"));
    }
    if (outside.count > 1 && outside.count == placed)
        hunt_fault_in(notes, tree, "map.bounds", fault_map_empty());
    else if (outside.count > 0 && !map->tiles)
        hunt_fault_in(notes, tree, outside.first.text, fault_outside_map(outside.count - 1));
}

void hunt_note_display(const struct tree *tree, const struct definition *definition,
                       struct hunt_faults *notes)
{
    struct hunt_display display;
    hunt_display_unpack(&display, definition);
    if (display.look.teams && definition->max_speed > 0)
        hunt_fault_in(notes, tree, "max_speed", fault_team_speed());
    if (!display.look.has_privacy && definition_has_photos(definition))
        hunt_fault_in(notes, tree, "look.privacy", fault_no_privacy_notice());
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        if (is_centred(&definition->treasures[i], definition->plane))
            hunt_fault_in(notes, tree, TREASURE_FIELD(i, "area"), fault_area_centred());
    }
    note_outside(tree, definition, &display.map, notes);
    if (display.has_divisions && (definition->join.max == 0 || definition->join.max > BOARD_TOP))
        hunt_fault_in(notes, tree, "divisions", fault_divisions_unranked(BOARD_TOP));
}

/* The finish must outweigh all other treasures, and the penalty of whoever finishes at the cut-off.
 * Without one, that is taken to be twice the limit. */
void hunt_note_timer(const struct tree *tree, const struct definition *definition,
                     struct hunt_faults *notes)
{
    const struct hunt_timer *timer = &definition->timer;
    if (timer->limit_ms == 0)
        return;
    const struct treasure *finish = timer_treasure(definition, &timer->finish);
    const int64_t over_ms =
        timer->cutoff_ms != 0 ? timer->cutoff_ms - timer->limit_ms : timer->limit_ms;
    int64_t needed = 1 + (over_ms + 59999) / 60000 * timer->penalty;
    for (uint16_t i = 0; i < definition->treasure_count; i++)
        needed += &definition->treasures[i] != finish ? definition->treasures[i].points : 0;
    needed = needed < POINTS_MAX ? needed : POINTS_MAX;
    if (finish->points < needed)
        hunt_fault_in(notes, tree, TREASURE_FIELD(finish - definition->treasures, "points"),
                      fault_timer_finish_low(needed));
}

void hunt_note_pictures(const struct definition *definition,
                        bool (*has_file)(const void *context, const char *hash),
                        const void *context, struct hunt_faults *notes)
{
    struct noted_findings missing = {0};
    struct hunt_display display;
    hunt_display_unpack(&display, definition);
    if (display.look.logo[0] != '\0' && !has_file(context, display.look.logo))
        noted_findings_add(&missing, "look.logo");
    if (display.map.picture[0] != '\0' && !has_file(context, display.map.picture))
        noted_findings_add(&missing, "map.picture");
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        struct treasure_display shown;
        treasure_display_unpack(&shown, definition->plane, &definition->treasures[i]);
        if (shown.picture[0] != '\0' && !has_file(context, shown.picture))
            noted_findings_add(&missing, TREASURE_FIELD(i, "picture"));
    }
    if (missing.count > 0)
        hunt_fault(notes, 0, missing.first.text, fault_picture_missing(missing.count - 1));
}
