/* Splitting and reassembly of payloads. */
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "node/peers/rpc_internal.h"

static uint32_t frames_of(uint32_t bytes)
{
    return (bytes + RPC_FRAME_BYTES - 1) / RPC_FRAME_BYTES;
}

/* The last frame has the remainder. */
static uint32_t frame_bytes(uint32_t bytes, uint32_t index)
{
    const uint32_t left = bytes - index * RPC_FRAME_BYTES;
    return left < RPC_FRAME_BYTES ? left : RPC_FRAME_BYTES;
}

bool payload_frame_read(struct payload_frame *ret_frame, const struct peer_frame *frame)
{
    struct reader reader;
    reader_init(&reader, frame->data, frame->bytes);
    struct payload_frame read = {
        .number = take_u64(&reader), .bytes = take_u32(&reader), .index = take_u32(&reader)};
    if (!reader_ok(&reader) || read.number == 0 || read.bytes == 0 || read.bytes > RPC_BYTES_MAX ||
        read.index >= frames_of(read.bytes))
        return false;
    read.data_bytes = frame_bytes(read.bytes, read.index);
    read.data = take_bytes(&reader, read.data_bytes);
    if (!reader_done(&reader))
        return false;
    *ret_frame = read;
    return true;
}

/* --- Out -------------------------------------------------------------------------------------- */

void outgoing_init(struct rpc_outgoing *outgoing, const struct rpc_payload *text)
{
    const size_t bytes = text->head_bytes + text->body_bytes;
    CHECK(bytes > 0);
    CHECK(bytes <= RPC_BYTES_MAX);
    *outgoing = (struct rpc_outgoing){
        .text = *text, .bytes = (uint32_t)bytes, .frames = frames_of((uint32_t)bytes)};
}

bool outgoing_is_sent(const struct rpc_outgoing *outgoing)
{
    return outgoing->sent == outgoing->frames;
}

void outgoing_on_ack(struct rpc_outgoing *outgoing, uint32_t frames)
{
    if (frames > outgoing->acked && frames <= outgoing->sent)
        outgoing->acked = frames;
}

/* Writes `bytes` from offset `from`, across both parts of the payload. */
static void put_payload(struct writer *writer, const struct rpc_payload *text, size_t from,
                        size_t bytes)
{
    size_t of_head = 0;
    if (from < text->head_bytes) {
        of_head = text->head_bytes - from < bytes ? text->head_bytes - from : bytes;
        put_bytes(writer, (const uint8_t *)text->head + from, of_head);
    }
    if (bytes > of_head)
        put_bytes(writer, (const uint8_t *)text->body + (from + of_head - text->head_bytes),
                  bytes - of_head);
}

/* Builds the next frame. */
static struct peer_frame write_frame(struct rpc *rpc, uint8_t kind, uint64_t number,
                                     const struct rpc_outgoing *outgoing)
{
    struct writer writer;
    const uint32_t bytes = frame_bytes(outgoing->bytes, outgoing->sent);
    writer_init(&writer, rpc->buffer, sizeof rpc->buffer);
    put_u64(&writer, number);
    put_u32(&writer, outgoing->bytes);
    put_u32(&writer, outgoing->sent);
    put_payload(&writer, &outgoing->text, (size_t)outgoing->sent * RPC_FRAME_BYTES, bytes);
    CHECK(writer_ok(&writer));
    return (struct peer_frame){.kind = kind, .data = rpc->buffer, .bytes = (uint32_t)writer.used};
}

bool rpc_send_payload(struct rpc *rpc, uint64_t node, uint8_t kind, uint64_t number,
                      struct rpc_outgoing *outgoing)
{
    while (!outgoing_is_sent(outgoing) && outgoing->sent - outgoing->acked < RPC_WINDOW) {
        const struct peer_frame frame = write_frame(rpc, kind, number, outgoing);
        if (!rpc->settings.send(rpc->settings.context, node, &frame))
            return false;
        outgoing->sent++;
    }
    return true;
}

/* --- In --------------------------------------------------------------------------------------- */

/* Makes space for the first `bytes` and a terminating zero. */
static bool ensure_capacity(struct rpc *rpc, struct incoming *incoming, size_t bytes)
{
    if (bytes < incoming->capacity)
        return true;
    size_t capacity = 2 * incoming->capacity;
    capacity = capacity > bytes ? capacity : bytes + 1;
    capacity = capacity < incoming->bytes ? capacity : (size_t)incoming->bytes + 1;
    const size_t more = capacity - incoming->capacity;
    if (!rpc_hold(rpc, more))
        return false;
    char *data = realloc(incoming->data, capacity);
    if (data == NULL) {
        rpc_release(rpc, more);
        return false;
    }
    incoming->data = data;
    incoming->capacity = capacity;
    return true;
}

/* Returns true if the frame belongs to this payload, is new, and is within the window. */
static bool fits(const struct incoming *incoming, const struct payload_frame *frame)
{
    const bool here = (incoming->have[frame->index / 64] >> frame->index % 64 & 1) != 0;
    return frame->bytes == incoming->bytes && !here &&
           frame->index < incoming->received + RPC_WINDOW;
}

enum incoming_step incoming_receive(struct rpc *rpc, struct incoming *incoming,
                                    const struct payload_frame *frame)
{
    if (incoming->bytes == 0)
        incoming->bytes = frame->bytes;
    if (!fits(incoming, frame))
        return INCOMING_IGNORED;
    const size_t from = (size_t)frame->index * RPC_FRAME_BYTES;
    if (!ensure_capacity(rpc, incoming, from + frame->data_bytes))
        return INCOMING_FULL;
    memcpy(incoming->data + from, frame->data, frame->data_bytes);
    incoming->have[frame->index / 64] |= UINT64_C(1) << frame->index % 64;
    incoming->received++;
    if (incoming->received < frames_of(incoming->bytes))
        return INCOMING_MORE;
    CHECK(incoming->capacity > incoming->bytes);
    incoming->data[incoming->bytes] = '\0';
    return INCOMING_WHOLE;
}

void incoming_fini(struct rpc *rpc, struct incoming *incoming)
{
    rpc_release(rpc, incoming->capacity);
    free(incoming->data);
    *incoming = (struct incoming){0};
}
