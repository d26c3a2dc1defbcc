/* Previews of draft hunts. Parsing, judging and printing all run on the thread for drafts,
 * whatever the size of the body: a short draft can still hold a thousand actions. */
#include <stdlib.h>

#include "node/routes/handlers/handlers.h"
#include "node/routes/request/hunt_queue.h"
#include "node/routes/request/reading.h"
#include "node/routes/views/json_preview.h"

struct preview_reading {
    struct reading reading; /* must be first */
    const void *body;
    size_t body_bytes;
    const struct config *config;
    struct json_preview request;
    enum status status;
    struct json_text text;
};

static void play(struct reading *reading)
{
    struct preview_reading *job = (struct preview_reading *)reading;
    job->status = json_preview_read(&job->request, job->body, job->body_bytes);
    if (job->status == STATUS_OK)
        json_preview_answer(&job->text, &job->request, job->config);
}

static void reply(const struct call *call, struct reading *reading)
{
    struct preview_reading *job = (struct preview_reading *)reading;
    if (job->status == STATUS_OK)
        routes_reply(call->request, &job->text);
    else if (job->status == STATUS_INVALID && job->request.faults.count > 0)
        routes_refuse_faults(call->request, &job->request.faults);
    else
        routes_refuse_body(call->request, job->status, &job->request.fault);
}

static void free_job(struct reading *reading)
{
    struct preview_reading *job = (struct preview_reading *)reading;
    json_text_fini(&job->text);
    json_preview_fini(&job->request);
    free(job);
}

void routes_post_preview(const struct call *call)
{
    struct name hunt;
    if (!routes_hunt_name(call, &hunt) || !routes_body_is_json(call))
        return;
    struct preview_reading *job = malloc(sizeof *job);
    if (job == NULL) {
        routes_refuse_memory(call->request);
        return;
    }
    const struct node *node = call->routes->node;
    const struct system_state *system = routes_system_state(call->routes);
    *job = (struct preview_reading){
        .reading = {.read = play, .finish = reply, .free = free_job},
        .body = http_request_body(call->request),
        .body_bytes = http_request_body_bytes(call->request),
        .config = node_config(node),
        .request = {.hunt = hunt,
                    .real_ms = (int64_t)(node_now(node).physical_us / 1000),
                    .matcher =
                        system_state_matcher(system, system_state_find_hunt(system, hunt.text))},
    };
    hunt_queue_add(call->routes->drafts, call, &hunt, &job->reading);
}
