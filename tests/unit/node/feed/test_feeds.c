/* tests/unit/node/feed/test_feeds.c -- Event streams over real loopback sockets.
 *
 * The cluster is a fake whose replies can be late, stale or missing. The server and the readers
 * share one thread. The argument "secure" runs everything over TLS. */
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <event2/event.h>
#include <jansson.h>

#include "cluster/base/rng.h"
#include "node/base/clock.h"
#include "node/base/loop.h"
#include "node/feed/feeds.h"
#include "node/hunts/event_cursor.h"
#include "node/http/http.h"
#include "node/http/http_chunks.h"
#include "node/http/http_stream.h"
#include "node/http/http_trust.h"
#include "tests/lib/certificates.h"
#include "tests/lib/folder.h"
#include "tests/lib/test.h"

#define PATIENCE_MS 20000
#define RANGES      4
#define HUNT        3
#define EVENTS_MAX  20000
#define QUERIES_MAX 64
#define READERS     8
#define CLUSTER     UINT64_C(0x6f3c0a1e9d2b7710)

static struct certificate certificate;
static struct http_trust *trust; /* NULL: plain HTTP */

/* --- The cluster -------------------------------------------------------------------------------
 */

struct answer {
    node_answer_fn *fn;
    void *context;
    struct query_reply reply;
    struct event_positions positions;
    struct hunt_event *list;
};

struct scene {
    struct event_base *base;
    struct http_server *server;
    struct feeds *feeds;
    struct feeds_settings settings;
    struct rng rng;
    struct definition_names names;
    struct http_caller caller; /* of new readers */

    uint64_t clock;
    uint64_t closed; /* every range has passed it */
    struct hunt_event *events;
    uint32_t event_count;
    bool silent[RANGES];
    bool hunt_gone, not_ready, secret;
    bool answers_held;
    uint64_t before;
    unsigned version;
    unsigned queries, pages; /* all queries; those for catch-up pages */

    struct answer *answers[QUERIES_MAX];
    uint32_t answer_count;
    unsigned woken;
};

static bool look(void *context, uint16_t hunt, struct feed_hunt *ret_hunt)
{
    struct scene *scene = context;
    assert_int_equal(hunt, HUNT);
    *ret_hunt = (struct feed_hunt){.cluster = CLUSTER,
                                   .ranges = RANGES,
                                   .labels = {.names = &scene->names},
                                   .public_finds = !scene->secret,
                                   .before = scene->before};
    return !scene->hunt_gone;
}

static void write_state(void *context, uint16_t hunt, enum event_view view, struct json_text *text)
{
    const struct scene *scene = context;
    assert_int_equal(hunt, HUNT);
    json_text_object(text);
    json_text_key(text, "type");
    json_text_string(text, "state");
    json_text_key(text, "version");
    json_text_number(text, scene->version);
    json_text_key(text, "view");
    json_text_number(text, view);
    json_text_object_end(text);
}

/* Returns a range's position once it has reported everything. */
static uint64_t range_through(const struct scene *scene, uint32_t range)
{
    uint64_t through = scene->closed;
    for (uint32_t i = 0; i < scene->event_count; i++) {
        if (scene->events[i].range == range && scene->events[i].hlc > through)
            through = scene->events[i].hlc;
    }
    return through;
}

static void read_events(const struct scene *scene, const struct query *query, struct answer *answer)
{
    struct events_answer *events = &answer->reply.events;
    uint64_t end = UINT64_MAX; /* of the page */
    uint32_t skip = 0;
    if (query->newest && scene->event_count > query->limit)
        skip = scene->event_count - query->limit;
    for (uint32_t i = skip; i < scene->event_count; i++) {
        const struct hunt_event *event = &scene->events[i];
        if (scene->silent[event->range] ||
            (event->banned && (query->types & HUNT_EVENTS_SKIP_BANNED) != 0) ||
            (query->types >> event->type & 1) == 0 ||
            (query->before != 0 && event->hlc >= query->before) ||
            (!query->newest && event->hlc <= answer->positions.through[event->range]))
            continue;
        if (events->count == query->limit) {
            end = answer->list[events->count - 1].hlc;
            events->more = true;
            break;
        }
        answer->list[events->count] = *event;
        answer->list[events->count++].banned &= (query->types & HUNT_EVENTS_MARK_BANNED) != 0;
    }
    events->complete = UINT64_MAX;
    for (uint32_t range = 0; range < RANGES; range++) {
        const uint64_t through = range_through(scene, range);
        uint64_t *position = &answer->positions.through[range];
        const uint64_t now = through < end ? through : end;
        if (!scene->silent[range] && now > *position)
            *position = now;
        events->complete = *position < events->complete ? *position : events->complete;
    }
}

/* Reads the events now, and delivers the reply later. */
static void send_query(void *context, const struct query *query, node_answer_fn *fn,
                       void *fn_context)
{
    struct scene *scene = context;
    struct answer *answer = calloc(1, sizeof *answer);
    assert_non_null(answer);
    assert_true(scene->answer_count < QUERIES_MAX);
    assert_int_equal(query->kind, QUERY_EVENTS);
    answer->fn = fn;
    answer->context = fn_context;
    answer->reply.status = scene->not_ready ? STATUS_NOT_LEADER : STATUS_OK;
    answer->list = calloc(query->limit, sizeof *answer->list);
    assert_non_null(answer->list);
    if (query->cursor != NULL)
        answer->positions = *query->cursor;
    answer->reply.events.list = answer->list;
    answer->reply.events.cursor = &answer->positions;
    read_events(scene, query, answer);
    scene->answers[scene->answer_count++] = answer;
    scene->queries++;
    scene->pages += query->limit == 250;
}

static void free_answer(struct answer *answer)
{
    free(answer->list);
    free(answer);
}

/* Delivers some of the pending replies, in random order. */
static void deliver_some(struct scene *scene)
{
    while (scene->answer_count > 0 && rng_below(&scene->rng, 4) != 0) {
        const uint32_t at = (uint32_t)rng_below(&scene->rng, scene->answer_count);
        struct answer *answer = scene->answers[at];
        scene->answers[at] = scene->answers[--scene->answer_count];
        answer->fn(answer->context, &answer->reply);
        free_answer(answer);
    }
}

static void happen(struct scene *scene, uint32_t range, enum hunt_event_type type)
{
    assert_true(scene->event_count < EVENTS_MAX);
    scene->clock += 1 + rng_below(&scene->rng, 3);
    scene->events[scene->event_count++] = (struct hunt_event){
        .type = type, .range = range, .hlc = scene->clock, .seq = 1, .points = 10};
}

/* --- The scene -------------------------------------------------------------------------------- */

static bool admits(const struct scene *scene, enum event_view view)
{
    return feeds_admit(scene->feeds,
                       &(struct feed_subscription){.view = view, .caller = scene->caller});
}

/* GET /view/types/newest/stamp */
static void handle(struct http_request *request, void *context)
{
    struct scene *scene = context;
    const struct http_answer head = {.status = 200, .content_type = "text/event-stream"};
    struct event_positions after;
    unsigned long long numbers[4] = {0};
    char *at = (char *)(uintptr_t)http_request_path(request);
    for (size_t i = 0; i < 4; i++) {
        assert_int_equal(*at, '/');
        numbers[i] = strtoull(at + 1, &at, 10);
    }
    for (uint32_t range = 0; range < RANGES_MAX; range++)
        after.through[range] = numbers[3];
    if (!admits(scene, (enum event_view)numbers[0])) {
        http_reply_problem(request, &(struct http_problem){.status = 503});
        return;
    }
    const struct feed_subscription subscription = {.hunt = HUNT,
                                                   .view = (enum event_view)numbers[0],
                                                   .types = (uint32_t)numbers[1],
                                                   .newest = (uint32_t)numbers[2],
                                                   .after = &after,
                                                   .caller = scene->caller};
    feeds_follow(scene->feeds, &subscription, request, &head);
}

static struct http_request *collected[8];
static size_t collected_count;

static void collect(struct http_request *request, void *context)
{
    (void)context;
    collected[collected_count++] = request;
}

static int set_up_with(void **state, unsigned threads, http_handler *handler)
{
    struct scene *scene = calloc(1, sizeof *scene);
    struct http_settings http;
    assert_non_null(scene);
    scene->events = calloc(EVENTS_MAX, sizeof *scene->events);
    assert_non_null(scene->events);
    scene->base = loop_new();
    assert_non_null(scene->base);
    rng_init(&scene->rng, 1);
    scene->names.count = 1;
    (void)snprintf(scene->names.names[0].text, sizeof scene->names.names[0].text, "gate");
    http_settings_init(&http);
    http.listen = "127.0.0.1:0";
    http.priority = LOOP_REQUESTS;
    http.threads = threads;
    http.certificate = trust != NULL ? &certificate : NULL;
    assert_int_equal(http_server_start(&scene->server, &http, scene->base, handler, scene),
                     STATUS_OK);
    scene->settings = (struct feeds_settings){.base = scene->base,
                                              .priority = LOOP_REQUESTS,
                                              .readers_max = 64,
                                              .poll_ms = 1,
                                              .look = look,
                                              .write_state = write_state,
                                              .query = send_query,
                                              .context = scene};
    *state = scene;
    return 0;
}

static int set_up(void **state)
{
    return set_up_with(state, 0, handle);
}

/* The test passes the requests to handle() itself. */
static int set_up_workers(void **state)
{
    collected_count = 0;
    return set_up_with(state, 2, collect);
}

static struct scene *begin(void **state)
{
    struct scene *scene = *state;
    scene->feeds = feeds_new(&scene->settings);
    assert_non_null(scene->feeds);
    return scene;
}

static int tear_down(void **state)
{
    struct scene *scene = *state;
    http_server_close(scene->server);
    feeds_free(scene->feeds);
    for (uint32_t i = 0; i < scene->answer_count; i++)
        free_answer(scene->answers[i]);
    loop_free(scene->base);
    free(scene->events);
    free(scene);
    return 0;
}

TEST_FIXTURE(set_up, tear_down);

static void turn(struct scene *scene)
{
    const struct timeval moment = {.tv_usec = 500};
    if (!scene->answers_held)
        deliver_some(scene);
    assert_int_equal(event_base_loopexit(scene->base, &moment), 0);
    assert_true(event_base_loop(scene->base, EVLOOP_ONCE) >= 0);
}

#define WAIT_UNTIL(scene, condition)                                                               \
    for (uint64_t until_us = clock_monotonic_us() + PATIENCE_MS * UINT64_C(1000); !(condition);) { \
        assert_true(clock_monotonic_us() < until_us);                                              \
        turn(scene);                                                                               \
    }

/* --- Readers ---------------------------------------------------------------------------------- */

struct listener {
    struct scene *scene;
    int fd; /* -1: none */
    struct ssl_st *session;
    bool ended; /* by the server */
    bool whole; /* the final chunk was received */
    bool in_body;
    char head[2048];
    size_t head_bytes;
    struct http_chunks chunks;
    char *body; /* not parsed yet */
    size_t used, capacity;

    uint64_t id;          /* of the last message that had one */
    uint64_t old[RANGES]; /* the last event received from each range */
    uint32_t at[RANGES];  /* where to search for the next one */
    uint32_t received, repeated, states, silences;
    char state[256];
};

static void listener_close(struct listener *listener)
{
    http_session_free(listener->session);
    listener->session = NULL;
    if (listener->fd >= 0)
        assert_int_equal(close(listener->fd), 0);
    listener->fd = -1;
    listener->used = 0;
    listener->head_bytes = 0;
    listener->in_body = listener->ended = listener->whole = false;
    listener->chunks = (struct http_chunks){0};
}

static void listener_free(struct listener *listener)
{
    listener_close(listener);
    free(listener->body);
    listener->body = NULL;
}

static ssize_t receive(struct listener *listener, char *data, size_t bytes)
{
    return listener->session != NULL ? http_session_receive(listener->session, data, bytes)
                                     : recv(listener->fd, data, bytes, MSG_DONTWAIT);
}

static void say(struct listener *listener, const char *text)
{
    size_t left = strlen(text);
    while (left > 0) {
        const ssize_t sent = listener->session != NULL
                                 ? http_session_send(listener->session, text, left)
                                 : send(listener->fd, text, left, MSG_DONTWAIT | MSG_NOSIGNAL);
        assert_true(sent > 0 || errno == EAGAIN);
        text += sent > 0 ? sent : 0;
        left -= sent > 0 ? (size_t)sent : 0;
        turn(listener->scene);
    }
}

struct wanted {
    enum event_view view;
    uint32_t types, newest;
};
static const struct wanted everything = {.types = HUNT_EVENTS_ALL};

/* Connects, resuming from the listener's last id. */
static void listen_on(struct listener *listener, struct scene *scene, const struct wanted *wanted)
{
    char request[256];
    const char *address = http_server_address(scene->server);
    struct sockaddr_in to = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    to.sin_port = htons((uint16_t)strtoul(strrchr(address, ':') + 1, NULL, 10));
    listener->scene = scene;
    listener->fd = socket(AF_INET, SOCK_STREAM, 0);
    assert_true(listener->fd >= 0);
    const int bytes = 16384; /* small, so that a slow consumer is detected quickly */
    assert_int_equal(setsockopt(listener->fd, SOL_SOCKET, SO_RCVBUF, &bytes, sizeof bytes), 0);
    assert_int_equal(connect(listener->fd, (struct sockaddr *)&to, sizeof to), 0);
    assert_int_equal(fcntl(listener->fd, F_SETFL, O_NONBLOCK), 0);
    if (trust != NULL)
        listener->session = http_session_new(trust, "127.0.0.1", listener->fd);
    (void)snprintf(request, sizeof request, "GET /%u/%u/%u/%llu HTTP/1.1\r\nHost: a\r\n\r\n",
                   (unsigned)wanted->view, (unsigned)wanted->types, (unsigned)wanted->newest,
                   (unsigned long long)listener->id);
    say(listener, request);
}

/* Checks that the event skips none of its range's events. */
static void check_event(struct listener *listener, uint32_t range, uint64_t hlc)
{
    const struct scene *scene = listener->scene;
    assert_true(range < RANGES);
    if (hlc <= listener->old[range]) {
        listener->repeated++;
        return;
    }
    for (uint32_t i = listener->at[range]; i < scene->event_count; i++) {
        const struct hunt_event *event = &scene->events[i];
        if (event->range == range && event->hlc > listener->old[range]) {
            listener->at[range] = i + 1;
            if (event->hlc != hlc)
                fail_msg("range %u: %llu is missing before %llu", (unsigned)range,
                         (unsigned long long)event->hlc, (unsigned long long)hlc);
            break;
        }
    }
    listener->old[range] = hlc;
    listener->received++;
}

static void take_data(struct listener *listener, const char *line)
{
    json_t *message = json_loads(line, JSON_REJECT_DUPLICATES, NULL);
    assert_non_null(message);
    const char *type = json_string_value(json_object_get(message, "type"));
    assert_non_null(type);
    if (strcmp(type, "state") == 0) {
        listener->states++;
        (void)snprintf(listener->state, sizeof listener->state, "%s", line);
    } else {
        const char *hlc = json_string_value(json_object_get(message, "hlc"));
        assert_non_null(hlc);
        check_event(listener, (uint32_t)json_integer_value(json_object_get(message, "range")),
                    strtoull(hlc, NULL, 10));
    }
    json_decref(message);
}

/* Parses one block, which ends with an empty line. */
static void take_block(struct listener *listener, char *block)
{
    uint64_t id = 0;
    for (char *line = strtok(block, "\n"); line != NULL; line = strtok(NULL, "\n")) {
        struct event_cursor cursor;
        if (strncmp(line, "data: ", 6) == 0)
            take_data(listener, line + 6);
        else if (strncmp(line, "id: ", 4) == 0) {
            assert_int_equal(event_cursor_parse(&cursor, line + 4), STATUS_OK);
            assert_int_equal(cursor.cluster, CLUSTER);
            assert_ptr_equal(strchr(line, '.'), strrchr(line, '.'));
            id = cursor.complete;
        } else if (strcmp(line, ":") == 0)
            listener->silences++;
        else
            assert_string_equal(line, "retry: 2000");
    }
    listener->id = id != 0 ? id : listener->id;
}

static void append_body(struct listener *listener, const struct http_span *body)
{
    while (listener->capacity < listener->used + body->bytes + 1) {
        listener->capacity = listener->capacity > 0 ? 2 * listener->capacity : 65536;
        listener->body = realloc(listener->body, listener->capacity);
        assert_non_null(listener->body);
    }
    memcpy(listener->body + listener->used, body->data, body->bytes);
    listener->used += body->bytes;
    listener->body[listener->used] = '\0';
    char *block = listener->body;
    for (char *end = strstr(block, "\n\n"); end != NULL; end = strstr(block, "\n\n")) {
        *end = '\0';
        take_block(listener, block);
        block = end + 2;
    }
    listener->used -= (size_t)(block - listener->body);
    memmove(listener->body, block, listener->used + 1);
}

static void take_input(struct listener *listener, struct http_span input)
{
    while (input.bytes > 0 && !listener->in_body) {
        assert_true(listener->head_bytes + 1 < sizeof listener->head);
        listener->head[listener->head_bytes++] = *input.data++;
        listener->head[listener->head_bytes] = '\0';
        input.bytes--;
        listener->in_body = strstr(listener->head, "\r\n\r\n") != NULL;
    }
    if (strncmp(listener->head, "HTTP/1.1 200 ", 13) != 0)
        return;
    while (input.bytes > 0) {
        struct http_span body;
        const enum status status = http_chunks_take(&listener->chunks, &input, &body);
        assert_true(status == STATUS_OK || status == STATUS_TRUNCATED);
        append_body(listener, &body);
        listener->whole = status == STATUS_OK;
        if (listener->whole)
            return;
    }
}

/* Reads the available data. */
static void hear(struct listener *listener)
{
    char data[16384];
    while (listener->fd >= 0 && !listener->ended) {
        const ssize_t got = receive(listener, data, sizeof data);
        if (got < 0 && errno == EAGAIN)
            return;
        listener->ended = got <= 0;
        if (got > 0)
            take_input(listener, (struct http_span){data, (size_t)got});
    }
}

static bool hear_all(struct listener *listener)
{
    hear(listener);
    return listener->received == listener->scene->event_count;
}

/* --- Tests ------------------------------------------------------------------------------------ */

TEST(a_reader_gets_the_state_and_then_events)
{
    struct scene *scene = begin(state);
    struct listener listener = {.fd = -1};
    happen(scene, 1, HUNT_EVENT_FOUND);
    listen_on(&listener, scene, &everything);
    WAIT_UNTIL(scene, hear_all(&listener));
    assert_int_equal(listener.states, 1);
    assert_non_null(strstr(listener.head, "\r\nTransfer-Encoding: chunked\r\n"));
    assert_non_null(strstr(listener.head, "\r\nConnection: close\r\n"));
    happen(scene, 2, HUNT_EVENT_PENDING);
    happen(scene, 1, HUNT_EVENT_FOUND);
    WAIT_UNTIL(scene, hear_all(&listener));
    scene->version = 2;
    WAIT_UNTIL(scene, (hear(&listener), listener.states == 2));
    assert_non_null(strstr(listener.state, "\"version\":2"));
    assert_int_equal(listener.repeated, 0);
    assert_int_equal(http_server_counters(scene->server)->connections_open, 0);
    assert_int_equal(feeds_measure(scene->feeds).streams, 1);
    listener_free(&listener);
    WAIT_UNTIL(scene, feeds_measure(scene->feeds).streams == 0);
}

/* Readers reconnect, ranges go silent, and replies are reordered. */
TEST(a_reconnecting_reader_misses_nothing)
{
    struct scene *scene = begin(state);
    struct listener listeners[READERS];
    for (uint32_t i = 0; i < READERS; i++)
        listeners[i] = (struct listener){.scene = scene, .fd = -1};
    for (uint32_t step = 0; step < 3000; step++) {
        struct listener *listener = &listeners[rng_below(&scene->rng, READERS)];
        const uint32_t range = (uint32_t)rng_below(&scene->rng, RANGES);
        if (rng_below(&scene->rng, 2) == 0)
            happen(scene, range, HUNT_EVENT_FOUND);
        if (rng_below(&scene->rng, 50) == 0)
            scene->closed = scene->clock;
        if (rng_below(&scene->rng, 50) == 0)
            scene->silent[range] = !scene->silent[range];
        if (listener->fd < 0 || listener->ended) {
            listener_close(listener);
            listen_on(listener, scene, &everything);
        } else if (rng_below(&scene->rng, 40) == 0) {
            listener_close(listener);
        }
        hear(listener);
        if (rng_below(&scene->rng, 3) == 0)
            turn(scene);
    }
    memset(scene->silent, 0, sizeof scene->silent);
    for (uint32_t i = 0; i < READERS; i++) {
        if (listeners[i].fd < 0)
            listen_on(&listeners[i], scene, &everything);
        WAIT_UNTIL(scene, hear_all(&listeners[i]));
        listener_free(&listeners[i]);
    }
}

TEST(a_silent_range_delays_only_the_id)
{
    struct scene *scene = begin(state);
    struct listener listener = {.fd = -1};
    happen(scene, 0, HUNT_EVENT_FOUND);
    scene->closed = scene->clock;
    const uint64_t closed = scene->closed;
    listen_on(&listener, scene, &everything);
    WAIT_UNTIL(scene, hear_all(&listener));
    scene->silent[3] = true;
    for (uint32_t i = 0; i < 5; i++)
        happen(scene, i % 3, HUNT_EVENT_FOUND);
    scene->closed = scene->clock;
    WAIT_UNTIL(scene, hear_all(&listener));
    assert_int_equal(listener.id, closed);
    listener_free(&listener);
}

TEST(readers_at_one_position_share_pages)
{
    struct scene *scene = begin(state);
    struct listener listeners[READERS];
    for (uint32_t i = 0; i < 2000; i++)
        happen(scene, i % RANGES, HUNT_EVENT_FOUND);
    scene->closed = scene->clock;
    for (uint32_t i = 0; i < READERS; i++) {
        listeners[i] = (struct listener){.fd = -1};
        listen_on(&listeners[i], scene, &everything);
    }
    for (uint32_t i = 0; i < READERS; i++)
        WAIT_UNTIL(scene, hear_all(&listeners[i]));
    WAIT_UNTIL(scene, feeds_measure(scene->feeds).streams == READERS);
    /* Each reader needs eight pages, and few are queried twice. */
    assert_true(scene->pages >= 8);
    assert_true(scene->pages < 8 * READERS / 2);
    for (uint32_t i = 0; i < READERS; i++) {
        assert_int_equal(listeners[i].repeated, 0);
        listener_free(&listeners[i]);
    }
}

/* A feed caches 32 pages of 250 events. */
TEST(a_reader_catches_up_over_more_pages_than_are_cached)
{
    struct scene *scene = begin(state);
    struct listener listener = {.fd = -1};
    for (uint32_t i = 0; i < 40 * 250; i++)
        happen(scene, i % RANGES, HUNT_EVENT_FOUND);
    scene->closed = scene->clock;
    listen_on(&listener, scene, &everything);
    WAIT_UNTIL(scene, hear_all(&listener));
    assert_true(scene->pages >= 40);
    assert_int_equal(listener.repeated, 0);
    listener_free(&listener);
}

/* Each reader resumes after a different event, so each needs a page of its own. */
TEST(readers_wait_while_all_cached_pages_are_unanswered)
{
    enum { PAGES_MAX = 32, COUNT = PAGES_MAX + 4 };
    static struct listener listeners[COUNT];
    struct scene *scene = begin(state);
    for (uint32_t i = 0; i <= COUNT; i++)
        happen(scene, i % RANGES, HUNT_EVENT_FOUND);
    scene->closed = scene->clock;
    scene->answers_held = true;
    for (uint32_t i = 0; i < COUNT; i++) {
        listeners[i] = (struct listener){.fd = -1, .id = scene->events[i].hlc};
        for (uint32_t range = 0; range < RANGES; range++)
            listeners[i].old[range] = listeners[i].id;
        listen_on(&listeners[i], scene, &everything);
        WAIT_UNTIL(scene, (hear(&listeners[i]), listeners[i].states == 1));
    }
    assert_int_equal(scene->pages, PAGES_MAX);
    scene->answers_held = false;
    for (uint32_t i = 0; i < COUNT; i++) {
        WAIT_UNTIL(scene, (hear(&listeners[i]), listeners[i].received == COUNT - i));
        assert_int_equal(listeners[i].repeated, 0);
        listener_free(&listeners[i]);
    }
}

TEST(a_reader_that_keeps_sending_is_disconnected)
{
    static char noise[(64 << 10) + 1];
    struct scene *scene = begin(state);
    struct listener listener = {.fd = -1};
    happen(scene, 0, HUNT_EVENT_FOUND);
    listen_on(&listener, scene, &everything);
    WAIT_UNTIL(scene, hear_all(&listener));
    memset(noise, 'x', sizeof noise - 1);
    say(&listener, noise);
    say(&listener, "x");
    WAIT_UNTIL(scene, (hear(&listener), listener.ended));
    listener_free(&listener);
}

TEST(a_slow_consumer_is_disconnected_and_resumes_from_its_id)
{
    struct scene *scene = begin(state);
    struct listener listener = {.fd = -1};
    happen(scene, 0, HUNT_EVENT_FOUND);
    listen_on(&listener, scene, &everything);
    WAIT_UNTIL(scene, hear_all(&listener));
    while (feeds_measure(scene->feeds).cut == 0) {
        for (uint32_t i = 0; i < 20; i++)
            happen(scene, i % RANGES, HUNT_EVENT_FOUND);
        turn(scene);
    }
    WAIT_UNTIL(scene, (hear(&listener), listener.ended));
    assert_false(listener.whole);
    assert_true(listener.received < scene->event_count);
    listener_close(&listener);
    listen_on(&listener, scene, &everything);
    WAIT_UNTIL(scene, hear_all(&listener));
    listener_free(&listener);
}

TEST(a_reader_can_begin_with_the_newest_n_events)
{
    struct scene *scene = begin(state);
    struct listener listener = {.fd = -1};
    for (uint32_t i = 0; i < 100; i++)
        happen(scene, 2, HUNT_EVENT_FOUND);
    listener.old[2] = scene->events[89].hlc;
    listen_on(&listener, scene, &(struct wanted){.types = HUNT_EVENTS_ALL, .newest = 10});
    WAIT_UNTIL(scene, (hear(&listener), listener.received == 10));
    happen(scene, 1, HUNT_EVENT_FOUND);
    WAIT_UNTIL(scene, (hear(&listener), listener.received == 11));
    assert_int_equal(listener.repeated, 0);
    listener_free(&listener);
}

/* After the reveal, withheld events are delivered from the last id. This also holds if a query
 * reply is the first to notice the reveal. */
TEST(the_public_view_withholds_frozen_events)
{
    struct scene *scene = begin(state);
    struct listener listener = {.fd = -1};
    const struct wanted finds = {.view = EVENT_VIEW_FINDS, .types = HUNT_EVENTS_ALL};
    happen(scene, 0, HUNT_EVENT_FOUND);
    listen_on(&listener, scene, &finds);
    WAIT_UNTIL(scene, hear_all(&listener));
    scene->before = scene->clock + 1;
    WAIT_UNTIL(scene, scene->queries > 20);
    happen(scene, 0, HUNT_EVENT_FOUND);
    scene->closed = scene->clock;
    scene->version++;
    WAIT_UNTIL(scene, (hear(&listener), listener.states == 2));
    assert_int_equal(listener.received, 1);
    assert_true(listener.id < scene->before);
    WAIT_UNTIL(scene, scene->answer_count > 0);
    scene->before = 0;
    scene->version++;
    while (scene->answer_count > 0)
        deliver_some(scene);
    WAIT_UNTIL(scene, (hear(&listener), listener.ended));
    assert_true(listener.whole);
    listener_close(&listener);
    listen_on(&listener, scene, &finds);
    WAIT_UNTIL(scene, hear_all(&listener));
    scene->secret = true;
    WAIT_UNTIL(scene, (hear(&listener), listener.ended));
    listener_free(&listener);
}

/* Both streams are live, so one query serves them. */
TEST(only_the_public_view_omits_banned_players)
{
    struct scene *scene = begin(state);
    struct listener screen = {.fd = -1}, backend = {.fd = -1};
    listen_on(
        &screen, scene,
        &(struct wanted){.view = EVENT_VIEW_FINDS, .types = event_view_types(EVENT_VIEW_FINDS)});
    listen_on(&backend, scene, &everything);
    happen(scene, 0, HUNT_EVENT_FOUND);
    WAIT_UNTIL(scene, hear_all(&screen) && hear_all(&backend));
    const unsigned pages = scene->pages;
    happen(scene, 1, HUNT_EVENT_FOUND);
    scene->events[1].banned = true;
    happen(scene, 0, HUNT_EVENT_FOUND);
    WAIT_UNTIL(scene, hear_all(&backend));
    WAIT_UNTIL(scene, (hear(&screen), screen.old[0] == scene->clock));
    assert_int_equal(screen.received, 2);
    assert_int_equal(scene->pages, pages);
    listener_free(&screen);
    listener_free(&backend);
}

TEST(events_are_filtered_by_type)
{
    struct scene *scene = begin(state);
    struct listener found = {.fd = -1}, lost = {.fd = -1};
    scene->settings.silence_ms = 1;
    listen_on(&found, scene, &(struct wanted){.types = UINT32_C(1) << HUNT_EVENT_FOUND});
    listen_on(&lost, scene, &(struct wanted){.types = UINT32_C(1) << HUNT_EVENT_LOST});
    WAIT_UNTIL(scene, (hear(&lost), hear(&found), lost.states + found.states == 2));
    for (uint32_t i = 0; i < 10; i++)
        happen(scene, 0, HUNT_EVENT_FOUND);
    WAIT_UNTIL(scene, hear_all(&found));
    hear(&lost);
    assert_int_equal(lost.received, 0);
    listener_free(&found);
    listener_free(&lost);
}

TEST(an_idle_stream_sends_keepalive_comments_and_advances_its_id)
{
    struct scene *scene = *state;
    struct listener listener = {.fd = -1};
    scene->settings.silence_ms = 5;
    (void)begin(state);
    listen_on(&listener, scene, &everything);
    WAIT_UNTIL(scene, (hear(&listener), listener.silences > 1));
    scene->clock += 100;
    scene->closed = scene->clock;
    WAIT_UNTIL(scene, (hear(&listener), listener.id == scene->closed));
    assert_int_equal(listener.states, 1);
    listener_free(&listener);
}

TEST(shutdown_ends_streams_and_rejects_new_ones)
{
    struct scene *scene = begin(state);
    struct listener listener = {.fd = -1}, late = {.fd = -1};
    happen(scene, 0, HUNT_EVENT_FOUND);
    listen_on(&listener, scene, &everything);
    WAIT_UNTIL(scene, hear_all(&listener));
    feeds_stop(scene->feeds);
    WAIT_UNTIL(scene, (hear(&listener), listener.ended));
    assert_true(listener.whole);
    listen_on(&late, scene, &everything);
    WAIT_UNTIL(scene, (hear(&late), strncmp(late.head, "HTTP/1.1 503 ", 13) == 0));
    WAIT_UNTIL(scene, feeds_measure(scene->feeds).streams == 0);
    listener_free(&listener);
    listener_free(&late);
}

TEST(streams_end_with_their_hunt)
{
    struct scene *scene = begin(state);
    struct listener listener = {.fd = -1};
    listen_on(&listener, scene, &everything);
    WAIT_UNTIL(scene, (hear(&listener), listener.states == 1));
    scene->hunt_gone = true;
    WAIT_UNTIL(scene, (hear(&listener), listener.ended));
    assert_true(listener.whole);
    listener_free(&listener);
}

TEST(events_follow_once_the_node_is_ready)
{
    struct scene *scene = begin(state);
    struct listener listener = {.fd = -1};
    happen(scene, 0, HUNT_EVENT_FOUND);
    scene->not_ready = true;
    listen_on(&listener, scene, &everything);
    WAIT_UNTIL(scene, scene->queries > 3);
    scene->not_ready = false;
    WAIT_UNTIL(scene, hear_all(&listener));
    listener_free(&listener);
}

static void on_woken(void *context)
{
    struct scene *scene = context;
    scene->woken++;
}

static bool never_leaves(void *context)
{
    (void)context;
    return false;
}

static struct feed_waiter *await(struct scene *scene, uint64_t through, uint64_t wait_ms)
{
    struct event_positions after;
    const struct feed_subscription subscription = {
        .hunt = HUNT, .types = HUNT_EVENTS_ALL, .after = &after};
    for (uint32_t range = 0; range < RANGES_MAX; range++)
        after.through[range] = through;
    const struct feed_wait wait = {.until_us = clock_monotonic_us() + wait_ms * 1000,
                                   .fn = on_woken,
                                   .left = never_leaves,
                                   .context = scene};
    return feeds_await(scene->feeds, &subscription, &wait);
}

TEST(a_waiter_wakes_on_events_or_timeout)
{
    struct scene *scene = begin(state);
    assert_non_null(await(scene, 0, PATIENCE_MS));
    WAIT_UNTIL(scene, scene->queries > 5);
    assert_int_equal(scene->woken, 0);
    happen(scene, 1, HUNT_EVENT_FOUND);
    WAIT_UNTIL(scene, scene->woken == 1);
    assert_non_null(await(scene, scene->clock, 20));
    WAIT_UNTIL(scene, scene->woken == 2);
    struct feed_waiter *waiter = await(scene, scene->clock, PATIENCE_MS);
    assert_int_equal(feeds_measure(scene->feeds).waiters, 1);
    feeds_cancel_wait(scene->feeds, waiter);
    assert_int_equal(feeds_measure(scene->feeds).waiters, 0);
}

/* Otherwise the waiter would miss the events published since its page. */
TEST(a_waiter_behind_the_feed_wakes_at_once)
{
    struct scene *scene = begin(state);
    struct listener listener = {.fd = -1};
    for (uint32_t range = 0; range < RANGES; range++)
        happen(scene, range, HUNT_EVENT_FOUND);
    listen_on(&listener, scene, &everything);
    WAIT_UNTIL(scene, hear_all(&listener));
    assert_non_null(await(scene, 0, PATIENCE_MS));
    WAIT_UNTIL(scene, scene->woken == 1);
    listener_free(&listener);
}

TEST(a_feed_without_readers_sends_no_queries)
{
    struct scene *scene = begin(state);
    struct listener listener = {.fd = -1};
    listen_on(&listener, scene, &everything);
    WAIT_UNTIL(scene, scene->queries > 3);
    listener_free(&listener);
    WAIT_UNTIL(scene, feeds_measure(scene->feeds).streams == 0 && scene->answer_count == 0);
    const unsigned queries = scene->queries;
    for (uint32_t i = 0; i < 200; i++)
        turn(scene);
    assert_true(scene->queries <= queries + 1);
}

TEST(one_reader_too_many_is_not_admitted)
{
    struct scene *scene = *state;
    struct listener first = {.fd = -1}, second = {.fd = -1};
    scene->settings.readers_max = 1;
    (void)begin(state);
    listen_on(&first, scene, &everything);
    WAIT_UNTIL(scene, (hear(&first), first.states == 1));
    listen_on(&second, scene, &everything);
    WAIT_UNTIL(scene, (hear(&second), strncmp(second.head, "HTTP/1.1 503 ", 13) == 0));
    listener_free(&first);
    WAIT_UNTIL(scene, admits(scene, EVENT_VIEW_WHOLE));
    listener_free(&second);
}

TEST(capacity_is_reserved_for_readers_with_a_token)
{
    struct scene *scene = *state;
    scene->settings.readers_max = 8;
    (void)begin(state);
    for (uint32_t i = 0; i < 7; i++) {
        assert_true(admits(scene, EVENT_VIEW_FINDS));
        assert_non_null(await(scene, 0, PATIENCE_MS));
    }
    assert_false(admits(scene, EVENT_VIEW_FINDS));
    assert_true(admits(scene, EVENT_VIEW_WHOLE));
    assert_non_null(await(scene, 0, PATIENCE_MS));
    assert_false(admits(scene, EVENT_VIEW_WHOLE));
}

/* Each reader has its own types, and so its own channel, of which there are only `readers_max`. */
TEST(an_evicted_stream_frees_its_channel_at_once)
{
    struct scene *scene = *state;
    const struct wanted finds = {.view = EVENT_VIEW_FINDS, .types = HUNT_EVENTS_ALL};
    struct listener listeners[3] = {{.fd = -1}, {.fd = -1}, {.fd = -1}};
    scene->settings.readers_max = 2;
    (void)begin(state);
    for (uint32_t i = 0; i < 3; i++) {
        listen_on(&listeners[i], scene, i == 0 ? &finds : &(struct wanted){.types = i});
        WAIT_UNTIL(scene, (hear(&listeners[i]), listeners[i].states == 1));
    }
    WAIT_UNTIL(scene, (hear(&listeners[0]), listeners[0].ended));
    assert_true(listeners[0].whole);
    assert_int_equal(feeds_measure(scene->feeds).streams, 2);
    assert_int_equal(feeds_measure(scene->feeds).evicted, 1);
    /* Privileged readers do not evict each other. */
    scene->caller.slot = 1;
    assert_false(admits(scene, EVENT_VIEW_WHOLE));
    for (uint32_t i = 0; i < 3; i++)
        listener_free(&listeners[i]);
}

static void listen_collected(struct listener *listener, struct scene *scene,
                             const struct wanted *wanted)
{
    const size_t before = collected_count;
    listen_on(listener, scene, wanted);
    WAIT_UNTIL(scene, collected_count > before);
}

static void expect_no_response(struct listener *listener)
{
    char byte;
    ssize_t got;
    WAIT_UNTIL(listener->scene, (got = receive(listener, &byte, 1)) >= 0 || errno != EAGAIN);
    assert_true(got <= 0);
}

TEST_WITH(readers_count_while_a_worker_still_has_their_connection, set_up_workers, tear_down)
{
    struct scene *scene = *state;
    const struct wanted finds = {.view = EVENT_VIEW_FINDS, .types = HUNT_EVENTS_ALL};
    struct listener listeners[3] = {{.fd = -1}, {.fd = -1}, {.fd = -1}};
    scene->settings.readers_max = 2;
    (void)begin(state);
    for (uint32_t i = 0; i < 3; i++)
        listen_collected(&listeners[i], scene, i == 0 ? &finds : &(struct wanted){.types = i});
    for (size_t i = 0; i < 3; i++)
        handle(collected[i], scene);
    assert_int_equal(feeds_measure(scene->feeds).streams, 0);
    assert_int_equal(feeds_measure(scene->feeds).evicted, 1);
    assert_false(admits(scene, EVENT_VIEW_WHOLE));
    expect_no_response(&listeners[0]);
    for (size_t i = 1; i < 3; i++)
        WAIT_UNTIL(scene, (hear(&listeners[i]), listeners[i].states == 1));
    assert_int_equal(feeds_measure(scene->feeds).streams, 2);
    for (size_t i = 0; i < 3; i++)
        listener_free(&listeners[i]);
}

TEST_WITH(shutdown_ends_a_reader_whose_connection_a_worker_still_has, set_up_workers, tear_down)
{
    struct scene *scene = begin(state);
    struct listener listener = {.fd = -1};
    listen_collected(&listener, scene, &everything);
    handle(collected[0], scene);
    feeds_stop(scene->feeds);
    expect_no_response(&listener);
    assert_int_equal(feeds_measure(scene->feeds).streams, 0);
    listener_free(&listener);
}

static void be_secure(void)
{
    char folder[FOLDER_BYTES], path[FOLDER_BYTES + 8], key[FOLDER_BYTES + 8];
    struct certificate_fault fault;
    folder_make(folder, "feeds");
    certificates_make(&(struct certificate_order){.folder = folder, .name = "n1"});
    (void)snprintf(path, sizeof path, "%s/n1.pem", folder);
    (void)snprintf(key, sizeof key, "%s/n1.key", folder);
    const bool made = certificate_load(&certificate, &(struct secret_source){.name = path},
                                       &(struct secret_source){.name = key}, &fault) == STATUS_OK &&
                      http_trust_new(&trust, path, &fault) == STATUS_OK;
    (void)folder_remove(folder);
    if (!made)
        abort();
}

int main(int argc, char **argv)
{
    if (signal(SIGPIPE, SIG_IGN) == SIG_ERR)
        return 1;
    if (argc > 1 && strcmp(argv[1], "secure") == 0)
        be_secure();
    const int failed = test_run();
    http_trust_free(trust);
    certificate_fini(&certificate);
    return failed;
}
