/* GET /v1/usage: what each hunt uses, for the administrator. It reports as much as it can learn,
 * because it is needed most when something is wrong. */
#include "cluster/hunt/attempts.h"
#include "node/routes/cache/usage.h"
#include "node/routes/handlers/handlers.h"
#include "node/routes/views/cluster_limits.h"
#include "node/routes/views/hunt_info.h"

static void write_hunt(struct json_text *text, const struct cluster *cluster,
                       const struct hunt *hunt, const struct usage_report *report)
{
    const struct hunt_usage *usage = &report->hunts[hunt->number];
    json_text_object(text);
    json_text_add_string(text, "hunt", hunt->name.text);
    if (hunt->organiser.players_max != 0)
        json_text_add_number(text, "players_max", hunt->organiser.players_max);
    if (hunt->organiser.photos_mib != 0)
        json_text_add_number(text, "photos_mib", hunt->organiser.photos_mib);
    if (report->has_ranges) {
        json_text_add_number(text, "players", usage->players);
        json_text_add_number(text, "finds", usage->finds);
        json_text_add_number(text, "corrections", usage->corrections);
        json_text_add_number(text, "attempts", usage->attempts);
        json_text_add_number(text, "attempts_max",
                             attempts_limit(cluster_settings(cluster)->ranges, usage->players));
        json_text_add_number(text, "photos", usage->photos.count);
        json_text_add_number(text, "photo_bytes", usage->photos.bytes);
        json_text_add_number(text, "photos_removed", usage->photos.removed);
    }
    json_text_add_number(text, "pictures", hunt->files.count);
    json_text_add_number(text, "picture_bytes", hunt->files.bytes);
    if (report->has_throttled)
        json_text_add_number(text, "throttled_changes", usage->throttled);
    json_text_object_end(text);
}

static void write_limits(struct json_text *text, const struct system_state *system)
{
    const struct cluster_limits limits = cluster_limits(system);
    json_text_add_object(text, "limits");
    for (size_t i = 0; i < CLUSTER_LIMITS; i++) {
        json_text_add_object(text, limits.list[i].resource);
        json_text_add_number(text, "used", limits.list[i].used);
        json_text_add_number(text, "max", limits.list[i].max);
        json_text_object_end(text);
    }
    json_text_object_end(text);
}

static void on_usage(const struct call *call, void *state, const struct query_reply *reply)
{
    (void)state;
    usage_cache_store(call->routes->usage, reply);
    const struct usage_report *report = usage_cache_report(call->routes->usage);
    const struct system_state *system = routes_system_state(call->routes);
    uint32_t missing[RANGES_MAX];
    struct json_text text = {0};
    json_text_object(&text);
    json_text_add_array(&text, "hunts");
    for (uint32_t i = 0; i < system_state_hunts(system); i++) {
        if (routes_hunt_exists(system_state_hunt(system, i)))
            write_hunt(&text, node_cluster(call->routes->node), system_state_hunt(system, i),
                       report);
    }
    json_text_array_end(&text);
    write_limits(&text, system);
    routes_write_numbers(&text, "missing_ranges", missing,
                         usage_missing_ranges(report, system_state_settings(system), missing));
    routes_write_behind(&text, report->behind_since_ms);
    json_text_object_end(&text);
    routes_reply(call->request, &text);
}

void routes_get_usage(const struct call *call)
{
    struct waiting *waiting = routes_await_answer(call, on_usage, NULL, 0);
    if (waiting != NULL)
        usage_query(call->routes->node, routes_on_answer, waiting);
}
