/* The web pages (/play/{hunt} and others), and their assets under /pages/.
 *
 * The files share one ETag, computed over all of them and the security policy. Browsers revalidate
 * on each use, so an upgrade takes effect at once. The service worker (play/worker.js) uses the
 * ETag to check that its cached files belong together, whichever nodes served them.
 *
 * The Content Security Policy (Level 3) lets a page run only our scripts, and connect only to its
 * own node and to the origins of the members' `http.public` URLs. Images may also come from the
 * origin of `http.map_tiles`.
 *
 * A proxy may serve the pages below a path that the node does not know, so all their URLs are
 * relative (shared/base.js). */
#include <stdio.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "node/routes/cache/origins.h"
#include "node/routes/handlers/handlers.h"
#include "node/routes/handlers/site.h"
#include "node/routes/handlers/site_files.h"

/* The only script that may control pages outside its own directory. The scope is relative to it. */
#define WORKER       "play-worker.js"
#define WORKER_SCOPE "../play/"

/* --- File lookup */

/* The entry pages. */
static const struct site_page {
    const char *name; /* the path's first segment; "" for the root */
    bool of_hunt;     /* the second segment is a hunt id */
    const char *file;
} pages[] = {
    {"", false, "index.html"},
    {"admin", false, "admin.html"},
    {"play", true, "play.html"},
    {"screen", true, "screen.html"},
};

static const char *find_page(const struct http_path *path)
{
    const char *name = path->count > 0 ? path->segments[0] : "";
    for (size_t i = 0; i < sizeof pages / sizeof pages[0]; i++) {
        const size_t count = (pages[i].name[0] != '\0') + (size_t)pages[i].of_hunt;
        const bool named = !pages[i].of_hunt || (path->count == 2 && path->segments[1][0] != '\0');
        if (path->count == count && named && strcmp(name, pages[i].name) == 0)
            return pages[i].file;
    }
    return NULL;
}

/* Matches "vendor/preact.js" against the segments "pages", "vendor" and "preact.js". */
static bool is_file(const struct http_path *path, const char *file)
{
    for (size_t i = 1; i < path->count; i++) {
        const size_t length = strcspn(file, "/");
        if (strlen(path->segments[i]) != length || memcmp(path->segments[i], file, length) != 0)
            return false;
        file += length;
        if ((*file == '/') != (i + 1 < path->count))
            return false;
        file += *file == '/';
    }
    return path->count > 1;
}

/* Returns the file's index, or site_files_count if there is none. */
static size_t find_file(const struct http_path *path)
{
    const char *page = find_page(path);
    const bool part = page == NULL && path->count > 0 && strcmp(path->segments[0], "pages") == 0;
    size_t at = 0;
    while (at < site_files_count && !(page != NULL ? strcmp(page, site_files[at].path) == 0
                                                   : part && is_file(path, site_files[at].path)))
        at++;
    return at;
}

/* Matches /play/{hunt}/manifest.webmanifest. */
static bool is_manifest(const struct http_path *path, struct name *ret_hunt)
{
    return path->count == 3 && strcmp(path->segments[0], "play") == 0 &&
           strcmp(path->segments[2], "manifest.webmanifest") == 0 &&
           name_set(ret_hunt, path->segments[1], strlen(path->segments[1])) == STATUS_OK;
}

bool site_has(const struct http_path *path)
{
    struct name hunt;
    return find_file(path) < site_files_count || is_manifest(path, &hunt);
}

static const char *type_of(const char *path)
{
    static const char *const types[][2] = {
        {".html", "text/html; charset=utf-8"},
        {".css", "text/css; charset=utf-8"},
        {".js", "text/javascript; charset=utf-8"},
        {".svg", "image/svg+xml"},
        {".png", "image/png"},
    };
    const char *end = strrchr(path, '.');
    for (size_t i = 0; end != NULL && i < sizeof types / sizeof types[0]; i++) {
        if (strcmp(end, types[i][0]) == 0)
            return types[i][1];
    }
    return "text/plain; charset=utf-8";
}

/* --- Content Security Policy */

#define POLICY_TO_IMAGES                                                                           \
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data: blob:"
#define POLICY_TO_NODES                                                                            \
    "; manifest-src 'self'; worker-src 'self'; base-uri 'none'; form-action 'none'; "              \
    "frame-ancestors 'none'; connect-src 'self'"
#define POLICY_BYTES                                                                               \
    (sizeof POLICY_TO_IMAGES + 1 + CONFIG_MAP_TEXT_MAX + sizeof POLICY_TO_NODES +                  \
     (size_t)NODES_MAX * (1 + ADDRESS_LENGTH_MAX))

/* The origin comes from another node, so it must not be able to inject a policy directive. */
static bool is_plain(const char *origin, size_t length)
{
    return length > 0 && strspn(origin, "abcdefghijklmnopqrstuvwxyz0123456789:/.-_[]") >= length;
}

static void write_policy(const struct routes *routes, char text[POLICY_BYTES])
{
    const struct system_state *system = routes_system_state(routes);
    const char *tiles = node_config(routes->node)->http.map_tiles;
    size_t used = (size_t)snprintf(text, POLICY_BYTES, POLICY_TO_IMAGES "%s%.*s" POLICY_TO_NODES,
                                   tiles[0] != '\0' ? " " : "", (int)origins_length(tiles), tiles);
    for (uint32_t i = 0; i < system_state_members(system); i++) {
        const char *url = system_state_member(system, i)->public;
        const size_t length = origins_length(url);
        if (is_plain(url, length))
            used += (size_t)snprintf(text + used, POLICY_BYTES - used, " %.*s", (int)length, url);
    }
    CHECK(used < POLICY_BYTES);
}

/* Scripts and style sheets run under the policy of their page. Only a worker has its own. */
static bool needs_policy(const char *path)
{
    const char *end = strrchr(path, '.');
    return strcmp(path, WORKER) == 0 || end == NULL ||
           (strcmp(end, ".js") != 0 && strcmp(end, ".css") != 0);
}

/* --- Web app manifest */

/* URLs in the manifest are relative to it. The colour is --paper of shared/style.css. */
#define MANIFEST_ICONS                                                                             \
    "[{\"src\":\"../../pages/play-icon.png\",\"sizes\":\"512x512\",\"type\":\"image/png\","        \
    "\"purpose\":\"any maskable\"}]"
#define MANIFEST_BACKGROUND "#fbfaf6"

/* Like the page, the manifest is served whether or not this node knows the hunt. */
static const char *title_of(const struct routes *routes, const struct name *name)
{
    const struct hunt *hunt = system_state_find_hunt(routes_system_state(routes), name->text);
    const struct hunt_version *version = hunt != NULL ? hunt_newest_active(hunt) : NULL;
    const char *title = version != NULL ? version->definition->title : NULL;
    return title != NULL ? title : name->text;
}

/* Each hunt is an app of its own, so that its icon opens that hunt. */
static void reply_manifest(const struct call *call, const struct name *hunt)
{
    char url[sizeof "../" + sizeof hunt->text];
    (void)snprintf(url, sizeof url, "../%s", hunt->text);
    struct json_text text = {0};
    json_text_object(&text);
    json_text_add_string(&text, "name", title_of(call->routes, hunt));
    json_text_add_string(&text, "start_url", url);
    json_text_add_string(&text, "scope", url);
    json_text_add_string(&text, "display", "standalone");
    json_text_add_string(&text, "background_color", MANIFEST_BACKGROUND);
    json_text_key(&text, "icons");
    json_text_json(&text, MANIFEST_ICONS);
    json_text_object_end(&text);
    const struct routes_body body = {
        .type = "application/manifest+json",
        .cache_control = ROUTES_CACHE_CHECKED,
        .data = text.data,
        .bytes = text.used,
        .headers = &(struct http_header){"X-Content-Type-Options", "nosniff"},
        .headers_count = 1,
    };
    if (json_text_ok(&text))
        routes_reply_body(call->request, &body);
    else
        routes_refuse_memory(call->request);
    json_text_fini(&text);
}

/* --- Handler */

static void reply_file(const struct call *call)
{
    const size_t at = find_file(call->path);
    CHECK(at < site_files_count);
    const struct site_file *file = &site_files[at];
    char policy[POLICY_BYTES];
    write_policy(call->routes, policy);
    struct http_header headers[4] = {{"X-Content-Type-Options", "nosniff"}};
    size_t count = 1;
    if (needs_policy(file->path)) {
        headers[count++] = (struct http_header){"Referrer-Policy", "no-referrer"};
        headers[count++] = (struct http_header){"Content-Security-Policy", policy};
    } else {
        /* A page asks for its modules with Origin, and its service worker without. With
         * "Vary: Origin", the worker would miss the browser's cache and ask for each again. */
        http_request_omit_cors(call->request);
    }
    if (strcmp(file->path, WORKER) == 0)
        headers[count++] = (struct http_header){"Service-Worker-Allowed", WORKER_SCOPE};
    const uint64_t digest = site_digest ^ hash_bytes(policy, strlen(policy));
    routes_reply_body(call->request, &(struct routes_body){
                                         .type = type_of(file->path),
                                         .cache_control = ROUTES_CACHE_CHECKED,
                                         .data = file->data,
                                         .bytes = file->bytes,
                                         .tagged = true,
                                         .incompressible = file->gzip == NULL,
                                         .digest = digest,
                                         .gzip = file->gzip,
                                         .gzip_bytes = file->gzip_bytes,
                                         .headers = headers,
                                         .headers_count = count,
                                     });
}

void routes_get_site(const struct call *call)
{
    struct name hunt;
    if (is_manifest(call->path, &hunt))
        reply_manifest(call, &hunt);
    else
        reply_file(call);
}
