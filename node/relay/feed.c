#include "node/relay/feed.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <curl/curl.h>
#include <jansson.h>

#include "cluster/base/check.h"
#include "node/base/clock.h"
#include "node/base/log.h"
#include "node/base/token_file.h"
#include "node/relay/new_run.h"
#include "node/relay/sse.h"
#include "node/relay/stop.h"
#include "node/relay/stall_log.h"
#include "node/relay/trust.h"

#define INFLOW_BYTES  ((size_t)1 << 20)
#define CHUNK_BYTES   ((size_t)64 << 10) /* maximum size of one curl write callback */
#define QUIET_MS      1000
#define CONNECT_S     5
#define SILENCE_MS    45000 /* nodes send a keep-alive every 15 seconds */
#define PAUSE_MAX_MS  10000
#define ADDRESS_BYTES 1024
#define MEDIA_TYPE    "text/event-stream"
#define STALL_MESSAGE "cannot read events from a node"

struct relay_feed {
    const struct feed_settings *settings;
    CURLM *multi;
    CURL *call; /* NULL: not connected */
    struct curl_slist *fields;
    char curl_error[CURL_ERROR_SIZE];
    uint32_t at;       /* index of the current node */
    uint64_t next_ms;  /* earliest time to reconnect */
    uint64_t heard_ms; /* time of the last received data */
    bool full;         /* the transfer is paused until `inflow` drains */
    bool announced; /* the last message made a `new_run`, which ends its batch to precede the run */
    struct sse sse;
    struct stall_log stall_log;
    char token[TOKEN_BYTES]; /* "": none */
    struct stall_log token_log;
    char inflow[INFLOW_BYTES]; /* received, not yet parsed */
    size_t read, used;
};

struct relay_feed *feed_new(const struct feed_settings *settings)
{
    struct relay_feed *feed = calloc(1, sizeof *feed);
    if (feed == NULL)
        return NULL;
    feed->settings = settings;
    if (settings->token != NULL)
        (void)snprintf(feed->token, sizeof feed->token, "%s", settings->token);
    feed->multi = curl_multi_init();
    if (feed->multi == NULL) {
        free(feed);
        return NULL;
    }
    return feed;
}

void feed_reset(struct relay_feed *feed)
{
    if (feed->call != NULL) {
        (void)curl_multi_remove_handle(feed->multi, feed->call);
        curl_easy_cleanup(feed->call);
    }
    curl_slist_free_all(feed->fields);
    feed->call = NULL;
    feed->fields = NULL;
    feed->read = feed->used = 0;
    feed->full = false;
}

void feed_free(struct relay_feed *feed)
{
    if (feed == NULL)
        return;
    feed_reset(feed);
    (void)curl_multi_cleanup(feed->multi);
    free(feed);
}

/* --- Connecting ------------------------------------------------------------------------------- */

static size_t buffer_received(char *data, size_t one, size_t bytes, void *context)
{
    struct relay_feed *feed = context;
    CHECK(one == 1);
    feed->heard_ms = clock_monotonic_ms();
    if (bytes > sizeof feed->inflow - feed->used) {
        feed->full = true;
        return CURL_WRITEFUNC_PAUSE;
    }
    memcpy(feed->inflow + feed->used, data, bytes);
    feed->used += bytes;
    return bytes;
}

static void add_field(struct relay_feed *feed, const char *name, const char *value)
{
    char field[CURSOR_BYTES + 4096];
    (void)snprintf(field, sizeof field, "%s: %s", name, value);
    struct curl_slist *longer = curl_slist_append(feed->fields, field);
    CHECK(longer != NULL);
    feed->fields = longer;
}

/* Keeps the previous token if the file is unusable, as it may be while it is rewritten. */
static void reload_token(struct relay_feed *feed)
{
    char token[TOKEN_BYTES], why[sizeof feed->token_log.logged];
    const char *path = feed->settings->token_file;
    const enum status status = token_file_read(token, path);
    if (status != STATUS_OK) {
        (void)snprintf(why, sizeof why, "%s: %s", path, token_file_refusal(status));
        stall_log_report(&feed->token_log, "cannot reload the token: keeping the previous one",
                         why);
        return;
    }
    stall_log_recovered(&feed->token_log, "the token file is valid again");
    if (strcmp(token, feed->token) != 0)
        log_write(LOG_LEVEL_INFO, "reloaded the token", LOG_FIELDS(log_text("file", path)));
    (void)snprintf(feed->token, sizeof feed->token, "%s", token);
}

static void request_feed(struct relay_feed *feed, const char *cursor)
{
    char address[ADDRESS_BYTES];
    const struct feed_settings *settings = feed->settings;
    const bool latest = strcmp(cursor, CURSOR_LATEST) == 0;
    (void)snprintf(address, sizeof address, "%s/v1/hunts/%s/events%s", settings->nodes[feed->at],
                   settings->hunt, latest ? "?cursor=" CURSOR_LATEST : "");
    add_field(feed, "Accept", MEDIA_TYPE);
    if (cursor[0] != '\0' && !latest)
        add_field(feed, "Last-Event-ID", cursor);
    if (settings->token_file != NULL)
        reload_token(feed);
    if (feed->token[0] != '\0') {
        char value[TOKEN_BYTES + 8];
        (void)snprintf(value, sizeof value, "Bearer %s", feed->token);
        add_field(feed, "Authorization", value);
    }
    CURL *call = curl_easy_init();
    CHECK(call != NULL);
    feed->curl_error[0] = '\0';
    (void)curl_easy_setopt(call, CURLOPT_URL, address);
    (void)curl_easy_setopt(call, CURLOPT_PROTOCOLS_STR, "http,https");
    (void)curl_easy_setopt(call, CURLOPT_PROXY, ""); /* no proxy, like cairnctl */
    (void)curl_easy_setopt(call, CURLOPT_HTTPHEADER, feed->fields);
    (void)curl_easy_setopt(call, CURLOPT_USERAGENT, "cairn-relay/" CAIRN_VERSION);
    (void)curl_easy_setopt(call, CURLOPT_WRITEFUNCTION, buffer_received);
    (void)curl_easy_setopt(call, CURLOPT_WRITEDATA, feed);
    (void)curl_easy_setopt(call, CURLOPT_BUFFERSIZE, (long)CHUNK_BYTES);
    (void)curl_easy_setopt(call, CURLOPT_ERRORBUFFER, feed->curl_error);
    (void)curl_easy_setopt(call, CURLOPT_CONNECTTIMEOUT, (long)CONNECT_S);
    (void)curl_easy_setopt(call, CURLOPT_NOSIGNAL, 1L);
    trust_set(call, settings->ca_file);
    feed->call = call;
    feed->heard_ms = clock_monotonic_ms();
    (void)snprintf(feed->sse.id, sizeof feed->sse.id, "%s", latest ? "" : cursor);
    sse_begin(&feed->sse);
    CHECK(curl_multi_add_handle(feed->multi, call) == CURLM_OK);
}

/* Logs the failure and moves to the next node. Backs off only after all nodes have failed. */
static void fail_over(struct relay_feed *feed, const char *why)
{
    char whole[CURL_ERROR_SIZE + ADDRESS_BYTES];
    (void)snprintf(whole, sizeof whole, "%s: %s", feed->settings->nodes[feed->at], why);
    stall_log_report(&feed->stall_log, STALL_MESSAGE, whole);
    feed_reset(feed);
    feed->at = (feed->at + 1) % feed->settings->nodes_count;
    feed->next_ms = 0;
    const uint32_t nodes = feed->settings->nodes_count;
    if (feed->stall_log.times % nodes == 0) {
        uint64_t pause_ms = stall_log_backoff_ms(feed->stall_log.times / nodes, PAUSE_MAX_MS);
        if (feed->sse.retry_ms != SSE_RETRY_NONE && feed->sse.retry_ms > pause_ms)
            pause_ms = feed->sse.retry_ms;
        feed->next_ms = clock_monotonic_ms() + pause_ms;
    }
}

/* --- Reading ---------------------------------------------------------------------------------- */

static bool is_stream(const struct relay_feed *feed)
{
    long answer = 0;
    const char *type = NULL;
    if (feed->call == NULL)
        return false;
    (void)curl_easy_getinfo(feed->call, CURLINFO_RESPONSE_CODE, &answer);
    (void)curl_easy_getinfo(feed->call, CURLINFO_CONTENT_TYPE, &type);
    return answer == 200 && type != NULL && strncasecmp(type, MEDIA_TYPE, strlen(MEDIA_TYPE)) == 0;
}

/* Returns false if the message is not valid in a feed. */
static bool take_event(struct relay_feed *feed, struct sse_bytes data,
                       struct relay_position *position, struct relay_batch *batch)
{
    struct relay_event event;
    const enum status status =
        data.bytes == 0 ? STATUS_NOT_FOUND : event_read(&event, data.data, data.bytes);
    /* Fail before the cursor advances, so that the event is fetched again from another node. */
    if (status != STATUS_OK && status != STATUS_NOT_FOUND)
        return false;
    if (status == STATUS_OK && position_advance(position, &event))
        batch_add(batch, &event);
    feed->announced = status == STATUS_NOT_FOUND && data.bytes > 0 &&
                      feed->settings->announces_runs &&
                      new_run_announce(batch, position, data.data, data.bytes);
    if (feed->sse.id[0] != '\0' && !cursor_is_valid(feed->sse.id))
        return false;
    if (feed->sse.id[0] != '\0')
        position_set_cursor(position, feed->sse.id);
    return true;
}

static bool has_begun(const struct relay_position *position)
{
    return strcmp(position->cursor, CURSOR_LATEST) != 0;
}

/* Parses the received bytes until the batch is full. */
static bool read_inflow(struct relay_feed *feed, struct relay_position *position,
                        struct relay_batch *batch)
{
    enum sse_news news = SSE_EVENT;
    bool valid = true;
    feed->announced = false;
    while (news == SSE_EVENT && valid && !feed->announced && batch_has_capacity(batch)) {
        struct sse_bytes data, read = {feed->inflow + feed->read, feed->used - feed->read};
        news = sse_next(&feed->sse, &read, &data);
        feed->read = feed->used - read.bytes;
        if (news == SSE_EVENT)
            valid = take_event(feed, data, position, batch);
    }
    if (feed->read == feed->used)
        feed->read = feed->used = 0;
    return valid && news != SSE_BROKEN && (has_begun(position) || batch_has_capacity(batch));
}

/* Parses an error response (RFC 9457). Returns true if it says that the cluster was restored. */
static bool read_problem(const struct relay_feed *feed, char ret_why[CURL_ERROR_SIZE],
                         char ret_restart[CURSOR_BYTES])
{
    long answer = 0;
    (void)curl_easy_getinfo(feed->call, CURLINFO_RESPONSE_CODE, &answer);
    json_t *problem = json_loadb(feed->inflow, feed->used, 0, NULL);
    const char *detail = json_string_value(json_object_get(problem, "detail"));
    const char *cursor = json_string_value(json_object_get(problem, "restart_cursor"));
    const bool restored = answer == 410 && cursor != NULL && cursor_is_valid(cursor);
    (void)snprintf(ret_why, CURL_ERROR_SIZE, "HTTP %ld%s%.*s", answer, detail != NULL ? ": " : "",
                   CURL_ERROR_SIZE - 32, detail != NULL ? detail : "");
    if (restored)
        (void)snprintf(ret_restart, CURSOR_BYTES, "%s", cursor);
    json_decref(problem);
    return restored;
}

/* Handles the end of a connection. */
static enum status judge_end(struct relay_feed *feed, CURLcode code, char ret_restart[CURSOR_BYTES])
{
    char why[CURL_ERROR_SIZE] = "the node closed the stream";
    if (code != CURLE_OK) {
        (void)snprintf(why, sizeof why, "%s",
                       feed->curl_error[0] != '\0' ? feed->curl_error : curl_easy_strerror(code));
    } else if (!is_stream(feed) && read_problem(feed, why, ret_restart)) {
        feed_reset(feed);
        return STATUS_NOT_FOUND;
    }
    fail_over(feed, why);
    return STATUS_OK;
}

/* Drives the connection, or waits until it is time to reconnect. */
static enum status go_on(struct relay_feed *feed, const char *cursor, uint64_t until_ms,
                         char ret_restart[CURSOR_BYTES])
{
    struct curl_waitfd stop = {.fd = stop_descriptor(), .events = CURL_WAIT_POLLIN};
    uint64_t now_ms = clock_monotonic_ms();
    int running, left;
    if (now_ms > until_ms)
        now_ms = until_ms;
    if (feed->call == NULL && now_ms < feed->next_ms) {
        stop_wait((feed->next_ms < until_ms ? feed->next_ms : until_ms) - now_ms);
        return STATUS_OK;
    }
    if (feed->call == NULL)
        request_feed(feed, cursor);
    if (feed->full && feed->used == 0) {
        feed->full = false;
        (void)curl_easy_pause(feed->call, CURLPAUSE_CONT);
    }
    (void)curl_multi_perform(feed->multi, &running);
    if (feed->used > 0 && is_stream(feed))
        return STATUS_OK;
    const CURLMsg *news = curl_multi_info_read(feed->multi, &left);
    if (news != NULL)
        return judge_end(feed, news->data.result, ret_restart);
    if (clock_monotonic_ms() - feed->heard_ms > SILENCE_MS)
        fail_over(feed, "timed out waiting for data");
    else
        (void)curl_multi_poll(feed->multi, &stop, 1, (int)(until_ms - now_ms), NULL);
    return STATUS_OK;
}

/* Discards a partial read from `latest`, which will mean something else on the next stream. */
static void start_over(struct relay_position *position, const struct relay_position *before,
                       struct relay_batch *batch)
{
    *position = *before;
    batch_clear(batch);
}

enum status feed_read(struct relay_feed *feed, struct relay_position *position,
                      struct relay_batch *batch, char ret_restart[CURSOR_BYTES])
{
    const struct relay_position before = *position;
    uint64_t until_ms = clock_monotonic_ms() + QUIET_MS;
    const uint32_t count = batch->count;
    enum status status = STATUS_OK;
    while (status == STATUS_OK && !stop_requested()) {
        if (is_stream(feed) && feed->used > 0 && !read_inflow(feed, position, batch))
            fail_over(feed, "received an invalid or anonymised event; is --token-file missing?");
        if (!has_begun(position) && feed->call == NULL)
            start_over(position, &before, batch);
        if (has_begun(position) &&
            (batch->count > count || strcmp(before.cursor, position->cursor) != 0)) {
            stall_log_recovered(&feed->stall_log, "event feed resumed");
            break;
        }
        if (clock_monotonic_ms() >= until_ms && batch->count == count)
            break;
        if (clock_monotonic_ms() >= until_ms)
            until_ms += QUIET_MS;
        status = go_on(feed, position->cursor, until_ms, ret_restart);
    }
    if (!has_begun(position))
        start_over(position, &before, batch);
    memcpy(batch->cursor, position->cursor, sizeof batch->cursor);
    return status;
}
