#include "node/routes/request/file_contents.h"

#include "node/routes/cache/file_cache.h"
#include "node/routes/request/forward.h"

struct blob *file_content_find(const struct call *call, const struct hunt *hunt,
                               const struct stored_file *file)
{
    if (file->content != NULL)
        return file->content;
    const struct system_state *behind = cluster_system_behind(node_cluster(call->routes->node));
    const struct hunt *older =
        behind != NULL ? system_state_find_hunt(behind, hunt->name.text) : NULL;
    const struct stored_file *kept =
        older != NULL ? hunt_files_find(&older->files, &file->info.hash) : NULL;
    struct blob *content = kept != NULL && kept->content != NULL
                               ? kept->content
                               : file_cache_find(call->routes->files, &file->info.hash);
    return content != NULL && blob_size(content) == file->info.bytes ? content : NULL;
}

static bool is_alive(const struct cluster_member *members, uint32_t count, uint64_t node)
{
    for (uint32_t i = 0; i < count; i++) {
        if (members[i].id == node)
            return members[i].liveness == LIVENESS_ALIVE;
    }
    return false;
}

/* Any replica will do, even without a quorum. They take turns, which also sends a retry elsewhere.
 */
bool file_content_fetch(const struct call *call)
{
    const struct cluster *cluster = node_cluster(call->routes->node);
    const struct system_state *system = cluster_system(cluster);
    const struct placed *placed =
        &system_state_placement(system)->groups[system_state_settings(system)->ranges];
    struct cluster_member members[NODES_MAX];
    const uint32_t count = cluster_members(cluster, members);
    for (uint32_t i = 0; i < placed->count; i++) {
        const uint64_t turn = call->routes->files->fetches + i;
        const uint64_t node = placed->list[turn % placed->count].node;
        if (node != node_id(call->routes->node) && is_alive(members, count, node) &&
            routes_forward(call, node))
            return true;
    }
    return false;
}

static void share_content(void *context)
{
    blob_lend(context);
}

static void release_content(void *context)
{
    blob_return(context);
}

static size_t orphan_bytes(void *context)
{
    return blob_is_orphan(context) ? blob_size(context) : 0;
}

struct http_shared file_content_shared(struct blob *blob)
{
    return (struct http_shared){share_content, release_content, orphan_bytes, blob};
}
