/* node/peers/sp.h -- Framing of the connections between nodes: the one-way subset of the wire
 * format of the messaging library nng (Scalability Protocols over TCP, PIPELINE). No I/O.
 *
 *    0  00 "SP" 00   u16 socket type (SP_PUSH, SP_PULL)   00 00     sent by both sides at once
 *    8  u64 message size, the message; repeated
 *
 * Integers are big-endian. A stream fails at the first wrong byte, and on an oversized length
 * before allocating. A partial message is buffered in memory that grows as it arrives; an idle
 * stream holds none. */
#ifndef CAIRN_NODE_PEERS_SP_H
#define CAIRN_NODE_PEERS_SP_H

#include <stddef.h>
#include <stdint.h>

#define SP_PUSH 0x50
#define SP_PULL 0x51

#define SP_GREETING_BYTES 8
#define SP_LENGTH_BYTES   8

/* Encode the greeting, and a message's size prefix. */
void sp_write_greeting(uint8_t greeting[SP_GREETING_BYTES], uint8_t socket);
void sp_write_length(uint8_t length[SP_LENGTH_BYTES], uint64_t bytes);

/* Parser state for one direction of a connection. */
struct sp_stream {
    uint8_t socket;           /* expected socket type */
    size_t message_bytes_max; /* longer messages are rejected */
    bool greeted;
    bool given;     /* the buffer is complete, and lent to the caller until the next call */
    uint8_t *begun; /* the partial message, or NULL */
    size_t used, capacity;
};

/* Frees the buffer. To initialise a stream, zero it and set `socket` and `message_bytes_max`. */
void sp_stream_fini(struct sp_stream *stream);

/* Input bytes, consumed from the front. */
struct sp_bytes {
    const uint8_t *data;
    size_t bytes;
};

enum sp_next {
    SP_WAITS,     /* all input consumed; more is needed */
    SP_GREETED,   /* the greeting is complete */
    SP_MESSAGE,   /* *ret_message is valid until the next call; may point into `read` */
    SP_BROKEN,    /* protocol violation */
    SP_NO_MEMORY, /* for a long message */
};

/* Parses the next greeting or message. After SP_BROKEN or SP_NO_MEMORY close the stream. */
enum sp_next sp_next(struct sp_stream *stream, struct sp_bytes *read, struct sp_bytes *ret_message);

#endif
