/* cluster/values/photo.h -- A photo as the log knows it: its id and size (LEVEL_PHOTOS). The bytes
 * are in the photo store (node/photos/), so no node replicates or decodes a photo.
 *
 * A claim can name a photo only within PHOTO_CLAIM_MS of its upload. That is what makes deletion
 * safe: once every range has applied a later stamp, a photo without a row can never get one. */
#ifndef CAIRN_CLUSTER_VALUES_PHOTO_H
#define CAIRN_CLUSTER_VALUES_PHOTO_H

#include <stddef.h>
#include <stdint.h>

#define PHOTO_BYTES_MAX     (UINT32_C(512) << 10) /* with its thumbnail */
#define PHOTO_CLAIM_MS      180000
#define PHOTO_EARLY_MS      10000 /* how far the storing node's clock may be ahead of a stamp */
#define PHOTO_TRIES_DEFAULT 3
#define PHOTO_DAYS_DEFAULT  30
#define PHOTO_DAYS_MAX      365

#define PHOTO_HASH_BYTES 32
/* The text form: 13 digits of the time, a hyphen, and the hash in lower-case hex. */
#define PHOTO_ID_LENGTH (13 + 1 + 2 * PHOTO_HASH_BYTES)

struct reader;
struct writer;

/* The time at which a node had the whole upload (big-endian u64, ms since 1970), then its SHA-256.
 * The bytes sort like the text form. */
struct photo_id {
    uint8_t bytes[8 + PHOTO_HASH_BYTES];
};

struct photo_id photo_id_make(uint64_t stored_ms, const uint8_t hash[PHOTO_HASH_BYTES]);
uint64_t photo_stored_ms(const struct photo_id *id);

static inline const uint8_t *photo_hash(const struct photo_id *id)
{
    return id->bytes + 8;
}

void photo_id_format(char text[PHOTO_ID_LENGTH + 1], const struct photo_id *id);
/* Returns false for anything but the text form. */
bool photo_id_parse(struct photo_id *ret_id, const char *text, size_t length);

/* Returns true if a claim with this stamp may name the photo. */
bool photo_claimable(const struct photo_id *id, uint64_t hlc);
/* Returns true if no claim with this stamp or a later one can. */
bool photo_past_claiming(const struct photo_id *id, uint64_t hlc);

/* Returns the time from which a photo that is kept for `days` may be removed. */
uint64_t photo_expires_ms(const struct photo_id *id, uint32_t days);

struct photo {
    struct photo_id id;
    uint32_t bytes; /* 1 to PHOTO_BYTES_MAX */
};

/* The encoding is the id's bytes and u32 `bytes`. */
#define PHOTO_ENCODED_BYTES (8 + PHOTO_HASH_BYTES + 4)
void photo_encode(const struct photo *photo, struct writer *writer);
/* Returns false if the size is out of range, or the time has no text form. */
bool photo_decode(struct photo *ret_photo, struct reader *reader);

/* The photos of one hunt. */
struct photo_usage {
    uint64_t count, bytes;
    uint64_t removed; /* by a void, an erasure or expiry */
};

#endif
