/* The metrics of what each hunt uses. They are cluster-wide, so every node reports the same. */
#include "node/routes/cache/usage.h"
#include "node/routes/metrics/page.h"
#include "node/routes/request/caller.h"
#include "node/routes/request/frozen.h"
#include "node/routes/views/cluster_limits.h"
#include "node/routes/views/hunt_info.h"

enum hunt_metric {
    HUNT_PLAYERS,
    HUNT_PLAYERS_MAX,
    HUNT_FINDS,
    HUNT_CORRECTIONS,
    HUNT_PICTURES,
    HUNT_PICTURE_BYTES,
    HUNT_PHOTOS,
    HUNT_PHOTO_BYTES,
    HUNT_THROTTLED,
    HUNT_METRICS,
};

static const struct {
    const char *name, *help;
} families[HUNT_METRICS] = {
    [HUNT_PLAYERS] = {"cairn_hunt_players",
                      "Players of the hunt, including banned and erased ones."},
    [HUNT_PLAYERS_MAX] = {"cairn_hunt_players_max",
                          "Player quota of the hunt's organiser. Absent without an organiser."},
    [HUNT_FINDS] = {"cairn_hunt_finds", "Stored finds, including pending, lost and voided claims."},
    [HUNT_CORRECTIONS] = {"cairn_hunt_corrections",
                          "Stored corrections. Each 64 bytes of their texts count as one more."},
    [HUNT_PICTURES] = {"cairn_hunt_pictures", "Pictures of the hunt."},
    [HUNT_PICTURE_BYTES] = {"cairn_hunt_picture_bytes", "Total size of the hunt's pictures."},
    [HUNT_PHOTOS] = {"cairn_hunt_photos", "Players' photos, except removed ones."},
    [HUNT_PHOTO_BYTES] = {"cairn_hunt_photo_bytes", "Total size of those photos."},
    [HUNT_THROTTLED] = {"cairn_hunt_throttled_changes",
                        "Changes with the present organiser link that the system group's present "
                        "leader has rejected with 429."},
};

/* Each hunt takes at most a name, a label and a number in every family. */
static_assert(HUNTS_MAX * HUNT_METRICS * (30 + 10 + NAME_LENGTH_MAX + 22) <= METRICS_TEXT_BYTES / 2,
              "the other metrics take less than half of the page");

/* The metrics are public, and must reveal neither an unlisted hunt nor a frozen one's progress. */
static bool is_shown(const struct call *call, const struct hunt *hunt)
{
    return routes_hunt_exists(hunt) &&
           (routes_sees_all(call) ||
            (cluster_freezes_known(node_cluster(call->routes->node)) &&
             routes_lists_hunt(call, hunt) && routes_frozen_since(call, hunt) == 0));
}

/* Returns false if the hunt has no such figure, or it is not known. */
static bool find_value(enum hunt_metric metric, const struct hunt *hunt,
                       const struct usage_report *report, uint64_t *ret_value)
{
    const struct hunt_usage *usage = &report->hunts[hunt->number];
    const struct {
        uint64_t value;
        bool known;
    } values[HUNT_METRICS] = {
        [HUNT_PLAYERS] = {usage->players, report->has_ranges},
        [HUNT_PLAYERS_MAX] = {hunt->organiser.players_max, hunt->organiser.players_max != 0},
        [HUNT_FINDS] = {usage->finds, report->has_ranges},
        [HUNT_CORRECTIONS] = {usage->corrections, report->has_ranges},
        [HUNT_PICTURES] = {hunt->files.count, true},
        [HUNT_PICTURE_BYTES] = {hunt->files.bytes, true},
        [HUNT_PHOTOS] = {usage->photos.count, report->has_ranges},
        [HUNT_PHOTO_BYTES] = {usage->photos.bytes, report->has_ranges},
        [HUNT_THROTTLED] = {usage->throttled, report->has_throttled},
    };
    *ret_value = values[metric].value;
    return values[metric].known;
}

static void write_limits(const struct metrics_page *page, const struct system_state *system)
{
    const struct cluster_limits limits = cluster_limits(system);
    metrics_text_family(page->text, "cairn_cluster_used", METRICS_GAUGE,
                        "Use of each resource that a hunt holds until it is deleted.");
    for (size_t i = 0; i < CLUSTER_LIMITS; i++)
        labelled(page, "resource", limits.list[i].resource, limits.list[i].used);
    metrics_text_family(page->text, "cairn_cluster_capacity", METRICS_GAUGE,
                        "The cluster's fixed limit on the same resource.");
    for (size_t i = 0; i < CLUSTER_LIMITS; i++)
        labelled(page, "resource", limits.list[i].resource, limits.list[i].max);
}

void metrics_page_hunts(const struct metrics_page *page)
{
    const struct system_state *system = cluster_system(node_cluster(page->node));
    const struct settings *settings = system_state_settings(system);
    if (settings == NULL)
        return;
    write_limits(page, system);
    const struct usage_report *report = usage_cache_report(page->call->routes->usage);
    uint32_t missing[RANGES_MAX];
    gauge(page, "cairn_hunt_missing_ranges", usage_missing_ranges(report, settings, missing),
          "Ranges that the hunts' players, finds and corrections leave out.");
    const struct hunt *shown[HUNTS_MAX];
    uint32_t count = 0;
    for (uint32_t i = 0; i < system_state_hunts(system); i++) {
        if (is_shown(page->call, system_state_hunt(system, i)))
            shown[count++] = system_state_hunt(system, i);
    }
    for (enum hunt_metric metric = 0; metric < HUNT_METRICS; metric++) {
        metrics_text_family(page->text, families[metric].name, METRICS_GAUGE,
                            families[metric].help);
        for (uint32_t i = 0; i < count; i++) {
            uint64_t value;
            if (find_value(metric, shown[i], report, &value))
                labelled(page, "hunt", shown[i]->name.text, value);
        }
    }
}
