/* Fuzzes RPC with a script of incoming frames, some of full size, while time passes and the link is
 * sometimes full. Complete requests go to a real HTTP server, and complete responses are relayed.
 * Memory must stay within its limit, every call must end once, and nothing may leak. */
#include <event2/event.h>

#include "node/http/http_amendment.h"
#include "node/peers/rpc.h"
#include "node/peers/rpc_http.h"
#include "tests/fuzz/fuzz.h"

#define PEER ((struct rpc_peer){7, 1})

/* Steps of a script. */
#define FULL_FRAME 0x80 /* a full frame, which would not fit into the script */
#define TIME       0xc0

#define CALLS 3

static struct event_base *base;
static struct http_server *server;
static const char reading[] = "GET / HTTP/1.1\r\nHost: cairn\r\n\r\n";

static struct play {
    struct rpc *rpc;
    uint64_t now_ms;
    bool full; /* the link */
    bool over[CALLS];
    const char *answer; /* response for the next request; NULL: it is another node's */
    size_t answer_bytes;
    uint32_t answered;
} play;

/* --- The server ------------------------------------------------------------------------------- */

static void handle(struct http_request *request, void *context)
{
    (void)context;
    CHECK(http_request_is_inside(request));
    CHECK(((const char *)http_request_body(request))[http_request_body_bytes(request)] == '\0');
    if (play.answer != NULL &&
        rpc_reply(request, &(struct http_amendment){0}, play.answer, play.answer_bytes))
        return;
    http_reply(request, &(struct http_answer){.status = 200,
                                              .body = http_request_body(request),
                                              .body_bytes = http_request_body_bytes(request)});
}

static void count_answer(void *context, const void *head, size_t head_bytes, const void *body,
                         size_t body_bytes)
{
    (void)context;
    (void)body;
    (void)body_bytes;
    CHECK(head_bytes > 12);
    CHECK(memcmp(head, "HTTP/1.1 ", 9) == 0);
    play.answered++;
}

static void answer_peer(void *context, const void *head, size_t head_bytes, const void *body,
                        size_t body_bytes)
{
    rpc_respond(context, &(struct rpc_payload){.head = head,
                                               .head_bytes = head_bytes,
                                               .body = body,
                                               .body_bytes = body_bytes});
}

static void start_server(void)
{
    struct http_settings settings;
    http_settings_init(&settings);
    settings.listen = "127.0.0.1:0";
    base = event_base_new();
    CHECK(base != NULL);
    CHECK(http_server_start(&server, &settings, base, handle, NULL) == STATUS_OK);
}

/* --- Calls ------------------------------------------------------------------------------------ */

static bool send_frame(void *context, uint64_t node, const struct peer_frame *frame)
{
    (void)context;
    CHECK(node == PEER.node);
    CHECK(frame->kind >= PEER_FRAME_NODE);
    CHECK(frame->kind <= RPC_FRAME_LAST);
    return !play.full;
}

static void note_request(void *context)
{
    (void)context;
}

static void note_end(void *context, enum rpc_outcome end, const char *answer, size_t bytes)
{
    bool *over = context;
    CHECK(!*over);
    *over = true;
    CHECK(answer[bytes] == '\0');
    if (end != RPC_ANSWERED)
        return;
    const uint32_t before = play.answered;
    (void)rpc_response_index(answer, bytes);
    play.answer = answer;
    play.answer_bytes = bytes;
    CHECK(http_server_handle_inside(server, reading, sizeof reading - 1, count_answer, NULL) ==
          STATUS_OK);
    play.answer = NULL;
    CHECK(play.answered == before + 1);
}

/* One call of each size: one frame, several, and more than the window. */
static void start_calls(void)
{
    static char text[(RPC_WINDOW + 2) * RPC_FRAME_BYTES];
    static const size_t lengths[CALLS] = {10, 2 * RPC_FRAME_BYTES, sizeof text};
    for (uint32_t i = 0; i < CALLS; i++) {
        const struct rpc_call call = {.node = PEER.node,
                                      .text = {.head = text, .head_bytes = lengths[i]},
                                      .until_ms = 5000,
                                      .ended = note_end,
                                      .context = &play.over[i]};
        CHECK(rpc_start(play.rpc, &call) == i + 1);
    }
}

static void answer_all(void)
{
    const char *text;
    size_t bytes;
    struct rpc_request *request = rpc_next_request(play.rpc, &text, &bytes);
    while (request != NULL) {
        CHECK(text[bytes] == '\0');
        (void)rpc_wants_index(text, bytes);
        if (http_server_handle_inside(server, text, bytes, answer_peer, request) != STATUS_OK)
            rpc_reject(request);
        request = rpc_next_request(play.rpc, &text, &bytes);
    }
}

/* --- The script ------------------------------------------------------------------------------- */

static void receive(uint8_t kind, const uint8_t *data, size_t bytes)
{
    const struct peer_frame frame = {.kind = kind, .data = data, .bytes = (uint32_t)bytes};
    rpc_received(play.rpc, PEER, &frame, play.now_ms);
}

static void receive_written(struct fuzz_input *input, uint8_t step)
{
    size_t bytes;
    uint8_t *data = fuzz_bytes(input, fuzz_u16(input), &bytes);
    receive((uint8_t)(PEER_FRAME_NODE + step % 8), data, bytes);
    free(data);
}

static void receive_full(struct fuzz_input *input, uint8_t step)
{
    static uint8_t data[16 + RPC_FRAME_BYTES];
    struct writer writer;
    writer_init(&writer, data, sizeof data);
    put_u64(&writer, fuzz_u8(input));
    const uint32_t frames = 1 + fuzz_u8(input) % RPC_FRAMES_MAX;
    put_u32(&writer, frames * RPC_FRAME_BYTES);
    put_u32(&writer, fuzz_u8(input) % frames);
    receive(step % 2 == 0 ? RPC_FRAME_REQUEST : RPC_FRAME_RESPONSE, data, sizeof data);
}

static void pass(uint8_t step)
{
    play.full = step % 2 == 1;
    play.now_ms += (step & 0x3e) * UINT64_C(50);
    rpc_tick(play.rpc, play.now_ms);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fuzz_input input = {data, size};
    const struct rpc_settings settings = {.send = send_frame, .requested = note_request};
    if (server == NULL)
        start_server();
    play = (struct play){.rpc = rpc_new(&settings)};
    CHECK(play.rpc != NULL);
    receive(RPC_FRAME_HELLO, (const uint8_t[]){1}, 1);
    start_calls();
    while (input.left > 0) {
        const uint8_t step = fuzz_u8(&input);
        if (step >= TIME)
            pass(step);
        else if (step >= FULL_FRAME)
            receive_full(&input, step);
        else
            receive_written(&input, step);
        answer_all();
        CHECK(rpc_get_stats(play.rpc).held_bytes <= RPC_HELD_BYTES_MAX);
    }
    play.full = false;
    rpc_tick(play.rpc, play.now_ms + 5000);
    for (uint32_t i = 0; i < CALLS; i++)
        CHECK(play.over[i]);
    CHECK(rpc_get_stats(play.rpc).outgoing == 0);
    CHECK(http_server_busy(server) == 0);
    rpc_free(play.rpc);
    return 0;
}
