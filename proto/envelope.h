/* proto/envelope.h -- The envelope of a message between nodes.
 *
 *     0  "CRN", u8 version (ENVELOPE_VERSION)
 *     4  u32  flags: 1 the body is LZ4 compressed, 2 encrypted
 *     8  u64  cluster id; 0: the sender has none yet
 *    16  u64  sender: node id
 *    24  u64  sender: boot counter
 *    32  u64  sequence number: increases with every message of this boot, across all receivers
 *    40  u64  receiver: node id; 0: unknown, the message goes to an address
 *    48  u64  receiver: boot counter as the sender knows it; 0: unknown
 *    56  u64  acknowledgement: the highest number received from that boot of the receiver
 *    64  u64  stamp: the sender's HLC
 *    72  u32  size of the body before compression
 *    76  u32  key id if encrypted, otherwise 0
 *    80  u64  XXH3-64 of the preceding bytes and the body as sent; 0 if encrypted
 *    88       body; if encrypted, followed by a 16-byte tag
 *
 * Integers are little-endian. Encryption is XChaCha20-Poly1305 (libsodium, IETF variant) with the
 * header as associated data. The nonce is (sender, boot, number). It never repeats, because the
 * boot counter is durable before the first message is sent, and a node that lost its disk has a new
 * id.
 *
 * Foreign and replayed messages are rejected before decoding: a message addresses one boot of one
 * node, and the receiver accepts only increasing numbers (which the caller tracks). Only a first
 * contact names no boot; the caller decides what to accept from it.
 *
 * Thread-safe. Encryption requires sodium_init(). */
#ifndef CAIRN_PROTO_ENVELOPE_H
#define CAIRN_PROTO_ENVELOPE_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"

#define ENVELOPE_VERSION     1
#define ENVELOPE_BYTES       88
#define ENVELOPE_AEAD_BYTES  16
#define ENVELOPE_BODY_MAX    (UINT32_C(4) << 20)
#define ENVELOPE_MESSAGE_MAX (ENVELOPE_BYTES + ENVELOPE_BODY_MAX + ENVELOPE_AEAD_BYTES)

/* Bodies of at least this size are compressed if they shrink. Shorter ones rarely do. */
#define ENVELOPE_LZ4_BYTES 512

#define ENVELOPE_KEY_BYTES 32
#define ENVELOPE_KEYS_MAX  8

/* The key ring: the first key encrypts, any decrypts. With none, messages are only checksummed. */
struct envelope_keys {
    uint32_t count;
    struct envelope_key {
        uint32_t id; /* envelope_key_id of the bytes; above 0 */
        uint8_t bytes[ENVELOPE_KEY_BYTES];
    } keys[ENVELOPE_KEYS_MAX];
};

/* Returns an id that identifies the key without revealing it. */
uint32_t envelope_key_id(const uint8_t bytes[ENVELOPE_KEY_BYTES]);

struct envelope {
    uint64_t cluster;
    uint64_t node, boot, number;
    uint64_t to_node, to_boot;
    uint64_t heard; /* the acknowledgement */
    uint64_t stamp;
};

/* Returns an upper bound on the output of envelope_close. */
size_t envelope_bytes_max(size_t body_bytes);

/* Wraps a body of at most ENVELOPE_BODY_MAX into `message`, which must hold envelope_bytes_max.
 * Encrypts if `ring` has keys. Returns the bytes written. */
size_t envelope_close(const struct envelope *envelope, const struct envelope_keys *ring,
                      const void *body, size_t body_bytes, uint8_t *message);

/* Reasons to reject a message. */
enum envelope_fault {
    ENVELOPE_OK = 0,
    ENVELOPE_GARBAGE, /* unrecognised, corrupt, or over a limit */
    ENVELOPE_OTHER_VERSION,
    ENVELOPE_OTHER_CLUSTER,
    ENVELOPE_OTHER_NODE,    /* for another node, or for another boot of this one */
    ENVELOPE_NOT_ENCRYPTED, /* encryption is required and missing, or the reverse */
    ENVELOPE_OTHER_KEY,     /* encrypted with a key that is not in the ring */
    ENVELOPE_FORGED,        /* authentication failed */
    ENVELOPE_FAULTS,
};

/* Lower-case words for logs and metrics: "garbage", "other_version", ... */
const char *envelope_fault_name(enum envelope_fault fault);

/* The receiver's identity and keys. */
struct envelope_reader {
    uint64_t cluster; /* 0: none yet, so any cluster is accepted */
    uint64_t node, boot;
    const struct envelope_keys *ring;
    bool overhears; /* open messages for any recipient; check with envelope_misses */
};

/* Returns why the message is not addressed to the reader, or ENVELOPE_OK. */
enum envelope_fault envelope_misses(const struct envelope *envelope,
                                    const struct envelope_reader *reader);

/* Verifies, decrypts and decompresses a message into `body`, of ENVELOPE_SCRATCH_BYTES: the
 * second half is scratch space. Only the header is read before the tag or checksum is verified. */
#define ENVELOPE_SCRATCH_BYTES (2 * (size_t)ENVELOPE_BODY_MAX)
MUST_USE enum envelope_fault envelope_open(struct envelope *ret_envelope,
                                           const struct envelope_reader *reader,
                                           const uint8_t *message, size_t bytes, uint8_t *body,
                                           size_t *ret_body_bytes);

#endif
