/* Running a hunt again (cluster/system/hunt_rerun.h). */
#include <stdio.h>
#include <stdlib.h>

#include "cluster/system/hunt_rerun.h"
#include "node/base/log.h"
#include "node/routes/handlers/handlers.h"
#include "node/routes/request/hunt_changes.h"

static void reply_started(const struct waiting *waiting, const struct effect *defined)
{
    struct json_text text = {0};
    json_text_object(&text);
    json_text_add_string(&text, "hunt", waiting->name.text);
    json_text_add_number(&text, "version", defined->defined.version);
    routes_write_start(&text, waiting->routes->node, defined->defined.active_from_epoch);
    routes_write_numbers(&text, "missing_ranges", defined->defined.missing,
                         defined->defined.missing_count);
    json_text_object_end(&text);
    routes_reply(waiting->request, &text);
}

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
    const char *remedy = "delete a hunt that is no longer needed, and retry in a few minutes";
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

static void refuse(const struct waiting *waiting, const struct effect *defined)
{
    const struct system_state *system = routes_system_state(waiting->routes);
    const struct hunt *hunt = routes_waiting_hunt(waiting);
    const enum status status = defined->defined.status;
    if (status == STATUS_CONFLICT && hunt_rerun_awaits_free(system, hunt))
        refuse_too_soon(waiting->request, system_state_settings(system));
    else if (status == STATUS_FULL && defined->defined.limit == ORGANISER_LIMIT_NONE)
        refuse_full(&(struct call){.routes = waiting->routes, .request = waiting->request}, hunt);
    else
        routes_refuse_failed_command(waiting, defined);
}

static void started(void *context, const struct effect *defined)
{
    struct waiting *waiting = context;
    if (defined->defined.status == STATUS_OK)
        log_write(LOG_LEVEL_INFO, "running a hunt again",
                  LOG_FIELDS(log_text("hunt", waiting->name.text),
                             log_number("version", defined->defined.version)));
    if (waiting->request != NULL && defined->defined.status == STATUS_OK)
        reply_started(waiting, defined);
    else if (waiting->request != NULL)
        refuse(waiting, defined);
    free(waiting);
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
    struct waiting *waiting = routes_wait(call);
    if (waiting == NULL)
        return;
    waiting->hunt = hunt->number;
    waiting->name = hunt->name;
    const struct hunt_command command = {.kind = HUNT_RERUN,
                                         .hunt = hunt->number,
                                         .base = hunt_newest_active(hunt)->version,
                                         .by_organiser = routes_has_organiser_token(call)};
    node_hunt_command(call->routes->node, &command, started, waiting);
}
