/* Downloading and listing a hunt's files.
 *
 * Anyone may download, so fetches from other nodes are limited for each client and for the node
 * (SHARE_FILES), and responses share one content however many clients are slow to read it. */
#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/hunt_numbers.h"
#include "node/routes/cache/file_cache.h"
#include "node/routes/handlers/handlers.h"
#include "node/routes/request/file_contents.h"

/* Not longer, so that a deleted file does not stay in shared caches. */
#define CACHE_CONTROL "max-age=86400, immutable"

void routes_get_files(const struct call *call)
{
    const struct hunt *hunt = routes_path_hunt(call);
    if (hunt == NULL || routes_forward_to_owner(call))
        return;
    struct json_text text = {0};
    json_text_object(&text);
    json_text_add_array(&text, "files");
    for (uint32_t i = 0; i < hunt->files.count; i++)
        routes_write_file(&text, &hunt->files.list[i].info);
    json_text_array_end(&text);
    json_text_object_end(&text);
    routes_reply(call->request, &text);
}

/* --- Responses -------------------------------------------------------------------------------- */

/* `blob` holds `data`. If it is NULL, the connection copies what it cannot send at once. */
static void reply_file(struct http_request *request, const struct file_info *info, const void *data,
                       struct blob *blob)
{
    /* Only the magic bytes were checked, so a browser must never run the rest. */
    static const struct http_header headers[] = {
        {"X-Content-Type-Options", "nosniff"},
        {"Content-Security-Policy", "sandbox"},
    };
    const struct http_shared shared = file_content_shared(blob);
    routes_reply_body(request, &(struct routes_body){
                                   .type = file_type_name(info->type),
                                   .cache_control = CACHE_CONTROL,
                                   .data = data,
                                   .bytes = info->bytes,
                                   .tagged = true,
                                   .digest = hash_bytes(info->hash.bytes, FILE_HASH_BYTES),
                                   .incompressible = true,
                                   .shared = blob != NULL ? &shared : NULL,
                                   .headers = headers,
                                   .headers_count = sizeof headers / sizeof headers[0],
                               });
}

/* The file may be uploaded next, so the response must not be cached. */
static void refuse_unknown(struct http_request *request)
{
    static const struct http_header no_store = {"Cache-Control", "no-store"};
    routes_refuse_problem(
        request, &(struct http_problem){404, "unknown_file", "the hunt has no such file",
                                        .field = "file", .headers = &no_store, .headers_count = 1});
}

/* Returns false if this node cannot answer by itself. */
static bool reply_locally(const struct call *call, const struct name *name,
                          const struct file_hash *hash)
{
    const struct cluster *cluster = node_cluster(call->routes->node);
    const struct hunt *hunt = system_state_find_hunt(cluster_system(cluster), name->text);
    if (hunt == NULL || hunt_cancelled(hunt) || cluster_hunt_outdated(cluster, hunt))
        return false;
    const struct stored_file *file = hunt_files_find(&hunt->files, hash);
    struct blob *content = file != NULL ? file_content_find(call, hunt, file) : NULL;
    if (content == NULL)
        return false;
    reply_file(call->request, &file->info, blob_data(content), content);
    return true;
}

/* --- Fetching --------------------------------------------------------------------------------- */

static void fetched(struct http_request *request, const struct http_answer *answer,
                    const struct http_amendment *amendment)
{
    const struct routes *routes = amendment->context;
    struct http_path path;
    struct file_info info = {.bytes = (uint32_t)answer->body_bytes,
                             .type = file_type_of(answer->body, answer->body_bytes)};
    const bool parsed = http_path_segments(&path, http_request_path(request)) == STATUS_OK &&
                        file_hash_parse(&info.hash, path.segments[4]);
    CHECK(parsed); /* the handler has validated it */
    if (info.type == FILE_TYPE_NONE || answer->body_bytes > FILE_BYTES_MAX) {
        routes_refuse(request, 503, "unavailable", NULL,
                      "another node sent something other than this file; retry shortly");
        return;
    }
    struct blob *blob = file_cache_add(routes->files, &info.hash, answer->body, info.bytes);
    if (blob != NULL && blob_size(blob) == info.bytes)
        reply_file(request, &info, blob_data(blob), blob);
    else
        reply_file(request, &info, answer->body, NULL);
}

/* A file that is unknown here may just have been uploaded, so only the leader can deny it. */
static void fetch(const struct call *call, const struct hunt *hunt, const struct file_hash *hash)
{
    const uint64_t leader = routes_system_node(call);
    const bool known = hunt_files_find(&hunt->files, hash) != NULL;
    if ((known && file_content_fetch(call)) || routes_forward(call, leader))
        call->routes->files->fetches++;
    else if (known || leader != 0)
        routes_refuse_leaderless(call->request);
    else if (routes_confirm_system(call))
        refuse_unknown(call->request);
}

void routes_get_file(const struct call *call)
{
    struct name name;
    struct file_hash hash;
    if (!routes_hunt_name(call, &name) || !routes_path_file(call, &hash) ||
        reply_locally(call, &name, &hash))
        return;
    /* Trusted callers acquire the share too, since it bounds the memory of the responses. */
    if (!http_request_is_inside(call->request) &&
        !shares_acquire(call->routes->shares, call->request,
                        &(struct share_need){.kind = SHARE_FILES}))
        return;
    struct call amended = *call;
    amended.amendment =
        (struct http_amendment){.query = "", .reply = fetched, .context = call->routes};
    const struct hunt *hunt = routes_find_hunt(&amended, &name);
    if (hunt != NULL)
        fetch(&amended, hunt, &hash);
}
