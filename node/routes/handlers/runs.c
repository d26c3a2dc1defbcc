/* Running a hunt again (cluster/system/hunt_rerun.h). */
#include <stdio.h>

#include "cluster/system/hunt_rerun.h"
#include "node/base/log.h"
#include "node/routes/handlers/handlers.h"
#include "node/routes/request/hunt_changes.h"

/* The run that ends. */
struct rerun {
    uint16_t hunt;
    struct name name;
};

static void refuse_too_soon(struct http_request *request, const struct settings *settings)
{
    char detail[192];
    (void)snprintf(detail, sizeof detail,
                   "the hunt's previous run is still being removed, which takes about %u s, or "
                   "longer while a range has no quorum; retry after that",
                   (unsigned)((uint64_t)(BOARDS_KEPT + 4) * settings->epoch_ms / 1000));
    routes_refuse(request, 409, "conflict", NULL, detail);
}

static void refuse_full(const struct call *call, const struct hunt *hunt)
{
    const struct system_state *system = routes_system_state(call->routes);
    const uint32_t base = hunt_newest_active(hunt)->version;
    const char *remedy = "save and delete a hunt that is over, and retry in a few minutes";
    if (routes_has_organiser_token(call))
        remedy = hunt_rerun_check(system, hunt, base, RERUN_SPARE) == STATUS_OK
                     ? "retry once this run is an hour old, or ask the administrator"
                     : "ask the administrator to run it again, or to delete a hunt";
    char detail[192];
    (void)snprintf(detail, sizeof detail,
                   "the cluster has room for %d hunts, and too little is left for another run; %s",
                   HUNTS_MAX, remedy);
    routes_refuse(call->request, 409, "full", NULL, detail);
}

static void refuse(const struct call *call, const struct rerun *rerun, const struct effect *defined)
{
    const struct system_state *system = routes_system_state(call->routes);
    const struct hunt *hunt = routes_hunt(call, rerun->hunt);
    const enum status status = defined->defined.status;
    if (status == STATUS_CONFLICT && hunt_rerun_awaits_free(system, hunt))
        refuse_too_soon(call->request, system_state_settings(system));
    else if (status == STATUS_FULL && defined->defined.limit == ORGANISER_LIMIT_NONE)
        refuse_full(call, hunt);
    else
        routes_refuse_failed_command(call, rerun->hunt, defined);
}

static void started(const struct call *call, void *state, const struct effect *defined)
{
    const struct rerun *rerun = state;
    if (defined->defined.status != STATUS_OK) {
        refuse(call, rerun, defined);
        return;
    }
    log_write(LOG_LEVEL_INFO, "running a hunt again",
              LOG_FIELDS(log_text("hunt", rerun->name.text),
                         log_number("version", defined->defined.version)));
    struct json_text text = {0};
    json_text_object(&text);
    json_text_add_string(&text, "hunt", rerun->name.text);
    json_text_add_number(&text, "version", defined->defined.version);
    routes_write_start(&text, call->routes->node, defined->defined.active_from_epoch);
    routes_write_numbers(&text, "missing_ranges", defined->defined.missing,
                         defined->defined.missing_count);
    json_text_object_end(&text);
    routes_reply(call->request, &text);
}

/* Without it, a retry could discard the run that the first attempt started. */
static bool has_precondition(const struct call *call)
{
    if (http_request_header(call->request, "If-Match") != NULL)
        return true;
    routes_refuse(call->request, 428, "precondition_required", NULL,
                  "running a hunt again deletes its players; send the hunt's ETag in If-Match");
    return false;
}

void routes_post_run(const struct call *call)
{
    const struct hunt *hunt = routes_body_is_empty(call) ? routes_hunt_to_command(call) : NULL;
    if (hunt == NULL || !has_precondition(call) || !routes_confirm_system(call) ||
        !routes_admit_preconditions(call, hunt))
        return;
    const struct rerun rerun = {hunt->number, hunt->name};
    const struct hunt_command command = {.kind = HUNT_RERUN,
                                         .base = hunt_newest_active(hunt)->version};
    routes_command_hunt(call, hunt, command, started, &rerun, sizeof rerun);
}
