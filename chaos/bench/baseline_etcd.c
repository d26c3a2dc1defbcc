/* etcd driver. Each claim is one gRPC transaction, over the minimal subset of HTTP/2 (RFC 9113)
 * that this call needs. Request headers have two fixed HPACK forms (RFC 7541): the first call adds
 * them to the server's dynamic table, and later calls refer to them by index. Response headers are
 * not parsed: a call that ends without a message has failed.
 *
 *   if the seq has no stored result:
 *       if the player has not found the treasure: store the find and "found"
 *       else: store "already"                     (a claim that hits nothing: store "nothing")
 *   else: read the stored result
 *
 * etcd has no increment operation, so scores are not kept. */
#include <stdio.h>
#include <string.h>

#include "chaos/bench/baseline_protocol.h"
#include "cluster/base/check.h"

enum http2_frame {
    FRAME_DATA = 0,
    FRAME_HEADERS = 1,
    FRAME_RST_STREAM = 3,
    FRAME_SETTINGS = 4,
    FRAME_PING = 6,
    FRAME_GOAWAY = 7,
    FRAME_WINDOW_UPDATE = 8,
};

#define FLAG_ACK         0x1 /* on SETTINGS and PING */
#define FLAG_END_STREAM  0x1
#define FLAG_END_HEADERS 0x4
#define FLAG_PADDED      0x8

#define FRAME_HEAD    9
#define MESSAGE_HEAD  5 /* gRPC prefix: compression flag and length */
#define WINDOW_FIRST  65535
#define WINDOW_MORE   (UINT32_C(1) << 30)
#define MESSAGE_BYTES 1024

static void put_be32(struct writer *out, uint32_t value)
{
    const uint8_t bytes[] = {(uint8_t)(value >> 24), (uint8_t)(value >> 16), (uint8_t)(value >> 8),
                             (uint8_t)value};
    put_bytes(out, bytes, sizeof bytes);
}

static uint32_t be32(const uint8_t *bytes)
{
    return (uint32_t)bytes[0] << 24 | (uint32_t)bytes[1] << 16 | (uint32_t)bytes[2] << 8 | bytes[3];
}

static void put_frame(struct writer *out, enum http2_frame kind, uint8_t flags, uint32_t stream,
                      size_t bytes)
{
    put_u8(out, (uint8_t)(bytes >> 16));
    put_u8(out, (uint8_t)(bytes >> 8));
    put_u8(out, (uint8_t)bytes);
    put_u8(out, (uint8_t)kind);
    put_u8(out, flags);
    put_be32(out, stream);
}

/* Extends the connection's receive window by `bytes`. */
static void put_window(struct writer *out, uint32_t bytes)
{
    put_frame(out, FRAME_WINDOW_UPDATE, 0, 0, 4);
    put_be32(out, bytes);
}

static void greet(struct baseline_driver *driver, struct writer *out)
{
    static const char preface[] = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
    driver->capacity = WINDOW_FIRST;
    put_bytes(out, preface, sizeof preface - 1);
    put_frame(out, FRAME_SETTINGS, 0, 0, 0);
    put_window(out, WINDOW_MORE);
}

/* --- Protocol buffers
 * ----------------------------------------------------------------------------- */

/* A nested message, encoded separately because its length precedes it. */
struct part {
    struct writer writer;
    uint8_t data[MESSAGE_BYTES];
};

static void part_init(struct part *part)
{
    writer_init(&part->writer, part->data, sizeof part->data);
}

static void put_field(struct part *into, unsigned field, const void *data, size_t bytes)
{
    put_varint(&into->writer, field << 3 | 2);
    put_varint(&into->writer, bytes);
    put_bytes(&into->writer, data, bytes);
}

static void put_part(struct part *into, unsigned field, const struct part *part)
{
    put_field(into, field, part->data, part->writer.used);
}

/* Field numbers from etcd's rpc.proto. */
#define TXN_COMPARE       1
#define TXN_SUCCESS       2
#define TXN_FAILURE       3
#define COMPARE_KEY       3
#define COMPARE_VERSION_0 0x20 /* the tag; the value 0 follows */
#define OP_RANGE          1
#define OP_PUT            2
#define OP_TXN            4
#define PUT_KEY           1
#define PUT_VALUE         2
#define RANGE_KEY         1
#define TXN_SUCCEEDED     2
#define TXN_RESPONSES     3

/* txn.compare: the key does not exist. */
static void put_absent(struct part *txn, const char *key)
{
    struct part compare;
    part_init(&compare);
    put_field(&compare, COMPARE_KEY, key, strlen(key));
    put_u8(&compare.writer, COMPARE_VERSION_0);
    put_u8(&compare.writer, 0);
    put_part(txn, TXN_COMPARE, &compare);
}

static void put_op(struct part *txn, unsigned branch, unsigned kind, const struct part *body)
{
    struct part op;
    part_init(&op);
    put_part(&op, kind, body);
    put_part(txn, branch, &op);
}

static void put_put(struct part *txn, unsigned branch, const char *key, const char *value)
{
    struct part put;
    part_init(&put);
    put_field(&put, PUT_KEY, key, strlen(key));
    put_field(&put, PUT_VALUE, value, strlen(value));
    put_op(txn, branch, OP_PUT, &put);
}

static void write_txn(struct part *ret_txn, const struct baseline_claim *claim)
{
    char player[PLAYER_TEXT_LENGTH + 1], answer[64], found[64];
    struct part inner, range;
    player_id_format(player, &claim->player);
    (void)snprintf(answer, sizeof answer, "%s/s/%u", player, claim->seq);
    (void)snprintf(found, sizeof found, "%s/t/%d", player, claim->treasure);
    part_init(ret_txn);
    put_absent(ret_txn, answer);
    if (claim->treasure == LOAD_NO_TREASURE) {
        put_put(ret_txn, TXN_SUCCESS, answer, "nothing");
    } else {
        part_init(&inner);
        put_absent(&inner, found);
        put_put(&inner, TXN_SUCCESS, answer, "found");
        put_put(&inner, TXN_SUCCESS, found, "");
        put_put(&inner, TXN_FAILURE, answer, "already");
        put_op(ret_txn, TXN_SUCCESS, OP_TXN, &inner);
    }
    part_init(&range);
    put_field(&range, RANGE_KEY, answer, strlen(answer));
    put_op(ret_txn, TXN_FAILURE, OP_RANGE, &range);
    CHECK(writer_ok(&ret_txn->writer));
}

/* A decoded field: a varint or a byte string. */
struct baseline_etcd_field {
    uint64_t number;
    struct reader bytes;
};

/* Finds the first field with number `name`. Returns false if it is absent or the message is
 * malformed. */
static bool find_field(struct reader message, unsigned name, struct baseline_etcd_field *ret_field)
{
    static const size_t fixed[] = {[1] = 8, [5] = 4};
    while (reader_left(&message) > 0) {
        const uint64_t tag = take_varint(&message);
        struct baseline_etcd_field field = {0};
        const unsigned kind = tag & 7;
        if (kind == 0) {
            field.number = take_varint(&message);
        } else if (kind == 1 || kind == 2 || kind == 5) {
            const uint64_t bytes = kind == 2 ? take_varint(&message) : fixed[kind];
            const uint8_t *data = take_bytes(&message, (size_t)bytes);
            if (data != NULL)
                reader_init(&field.bytes, data, (size_t)bytes);
        } else {
            return false;
        }
        if (!reader_ok(&message))
            return false;
        if (tag >> 3 == name) {
            *ret_field = field;
            return true;
        }
    }
    return false;
}

static bool has_succeeded(struct reader txn)
{
    struct baseline_etcd_field field;
    return find_field(txn, TXN_SUCCEEDED, &field) && field.number == 1;
}

/* Returns OUTCOME_NONE if the seq already had a result, or the response is invalid. */
static enum outcome read_txn(struct reader txn)
{
    struct baseline_etcd_field response, inner;
    if (!has_succeeded(txn) || !find_field(txn, TXN_RESPONSES, &response))
        return OUTCOME_NONE;
    if (!find_field(response.bytes, OP_TXN, &inner))
        return OUTCOME_NOTHING;
    return has_succeeded(inner.bytes) ? OUTCOME_FOUND : OUTCOME_ALREADY;
}

/* --- Calls
 * ---------------------------------------------------------------------------------------- */

/* Client-initiated streams have odd ids. */
static uint32_t stream_of(uint32_t number)
{
    return 2 * number - 1;
}

static void put_headers(struct writer *out, uint32_t number)
{
    static const char first[] = "\x83\x86"                     /* POST, http */
                                "\x44\x14/etcdserverpb.KV/Txn" /* :path, finally at index 65 */
                                "\x41\x04"
                                "etcd" /* :authority, 64 */
                                "\x5f\x10"
                                "application/grpc"        /* content-type, 63 */
                                "\x40\x02te\x08trailers"; /* 62 */
    static const char next[] = "\x83\x86\xc1\xc0\xbf\xbe";
    const char *block = number == 1 ? first : next;
    const size_t bytes = number == 1 ? sizeof first - 1 : sizeof next - 1;
    put_frame(out, FRAME_HEADERS, FLAG_END_HEADERS, stream_of(number), bytes);
    put_bytes(out, block, bytes);
}

static bool ask(struct baseline_driver *driver, const struct baseline_claim *claim,
                struct writer *out)
{
    struct part txn;
    write_txn(&txn, claim);
    const size_t bytes = MESSAGE_HEAD + txn.writer.used;
    if (driver->capacity < (int64_t)bytes)
        return false;
    driver->capacity -= (int64_t)bytes;
    driver->asked++;
    put_headers(out, driver->asked);
    put_frame(out, FRAME_DATA, FLAG_END_STREAM, stream_of(driver->asked), bytes);
    put_u8(out, 0);
    put_be32(out, (uint32_t)txn.writer.used);
    put_bytes(out, txn.data, txn.writer.used);
    return writer_ok(out);
}

static struct baseline_reply fault(struct baseline_driver *driver, const char *text)
{
    (void)snprintf(driver->fault, sizeof driver->fault, "etcd %s", text);
    return (struct baseline_reply){.news = BASELINE_FAULT};
}

struct frame_head {
    enum http2_frame kind;
    uint8_t flags;
    uint32_t stream;
    uint32_t bytes;
};

/* Assumes one message per frame: responses are far below the maximum frame size. */
static struct baseline_reply hear_data(struct baseline_driver *driver,
                                       const struct frame_head *head, const uint8_t *data,
                                       struct writer *out)
{
    struct reader txn;
    if ((head->flags & FLAG_PADDED) != 0 || head->bytes < MESSAGE_HEAD || data[0] != 0 ||
        be32(data + 1) != head->bytes - MESSAGE_HEAD)
        return fault(driver, "sent a response in an unexpected format");
    driver->taken += head->bytes;
    if (driver->taken > WINDOW_MORE / 2) {
        put_window(out, (uint32_t)driver->taken);
        driver->taken = 0;
    }
    reader_init(&txn, data + MESSAGE_HEAD, head->bytes - MESSAGE_HEAD);
    const enum outcome outcome = read_txn(txn);
    if (outcome == OUTCOME_NONE)
        return fault(driver, "returned no outcome");
    return (struct baseline_reply){
        .news = BASELINE_ANSWER, .number = (head->stream + 1) / 2, .outcome = outcome};
}

static struct baseline_reply hear_frame(struct baseline_driver *driver,
                                        const struct frame_head *head, const uint8_t *data,
                                        struct writer *out)
{
    const bool acknowledged = (head->flags & FLAG_ACK) != 0;
    switch (head->kind) {
    case FRAME_DATA:
        return hear_data(driver, head, data, out);
    case FRAME_HEADERS:
        if ((head->flags & FLAG_END_STREAM) == 0)
            break;
        return (struct baseline_reply){.news = BASELINE_ENDED, .number = (head->stream + 1) / 2};
    case FRAME_SETTINGS:
        if (!acknowledged)
            put_frame(out, FRAME_SETTINGS, FLAG_ACK, 0, 0);
        break;
    case FRAME_PING:
        if (acknowledged)
            break;
        put_frame(out, FRAME_PING, FLAG_ACK, 0, head->bytes);
        put_bytes(out, data, head->bytes);
        break;
    case FRAME_WINDOW_UPDATE:
        if (head->bytes == 4 && head->stream == 0)
            driver->capacity += be32(data) & 0x7fffffff;
        break;
    case FRAME_RST_STREAM:
    case FRAME_GOAWAY:
        return fault(driver, "reset a stream or closed the connection");
    }
    return (struct baseline_reply){.news = BASELINE_NOTHING};
}

static struct baseline_reply hear(struct baseline_driver *driver, const uint8_t *data, size_t bytes,
                                  struct writer *out)
{
    if (bytes < FRAME_HEAD)
        return (struct baseline_reply){.news = BASELINE_PART};
    const struct frame_head head = {
        .bytes = be32(data) >> 8,
        .kind = data[3],
        .flags = data[4],
        .stream = be32(data + 5) & 0x7fffffff,
    };
    if (bytes - FRAME_HEAD < head.bytes)
        return (struct baseline_reply){.news = BASELINE_PART};
    struct baseline_reply heard = hear_frame(driver, &head, data + FRAME_HEAD, out);
    if (heard.news != BASELINE_FAULT)
        heard.bytes = FRAME_HEAD + head.bytes;
    return heard;
}

const struct baseline_protocol baseline_etcd = {greet, ask, hear};
