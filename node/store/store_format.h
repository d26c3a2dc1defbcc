/* node/store/store_format.h -- Key and value formats of the log store.
 *
 *     key               value
 *     'c' group         version  compaction  checksum
 *     'e' group index   an entry, see below
 *     'h' group         version  term u64  vote u64  replica u64  checksum
 *     'm' name          version  bytes  checksum
 *     'w'               version  number u64  checksum  "CairnEnd"
 *
 * `version` is 1, except in the node's boot number ('m' STORE_BOOT_NAME), where it holds the
 * directory's level (store.h) and does not affect the rest of the value. Every program reads that
 * value at startup, and those that predate levels reject any version but 1.
 *
 * In keys, group (u32) and index (u64) are big-endian, so that RocksDB sorts them numerically.
 * Values are little-endian. A checksum is XXH3-64 of key and value, so it also detects a value
 * under the wrong key.
 *
 *     entry       version u8  type u8  zero u16  bytes u32  term u64  checksum u64  data
 *     compaction  through u64, then the snapshot's index u64  term u64  bytes u64  digest u64
 *
 * 'w' is the marker, the last operation of every write; `number` is the watermark (store.h). It
 * ends with a non-zero magic string that can be searched for: store_recovery.c explains why. */
#ifndef CAIRN_NODE_STORE_STORE_FORMAT_H
#define CAIRN_NODE_STORE_STORE_FORMAT_H

#include "node/store/store.h"

#define STORE_KEY_COMPACTED  'c'
#define STORE_KEY_ENTRY      'e'
#define STORE_KEY_HARD_STATE 'h'
#define STORE_KEY_META       'm'
#define STORE_KEY_MARKER     'w'

#define STORE_FORMAT_VERSION 1

#define STORE_GROUP_KEY_BYTES  5  /* letter, group */
#define STORE_ENTRY_KEY_BYTES  13 /* letter, group, index */
#define STORE_META_KEY_MAX     (1 + STORE_META_NAME_MAX)
#define STORE_ENTRY_HEAD_BYTES 24
#define STORE_HARD_STATE_BYTES 24 /* term, vote, replica */
#define STORE_COMPACTION_BYTES 40
#define STORE_SMALL_BYTES_MAX  (1 + STORE_META_BYTES_MAX + 8) /* version, payload, checksum */
#define STORE_MARKER_BYTES     25                             /* the value of 'w' */
#define STORE_MARKER_WORD      "CairnEnd"

struct store_key {
    uint8_t bytes[STORE_META_KEY_MAX];
    size_t size;
};

struct store_key store_key_group(char kind, uint32_t group);
struct store_key store_key_entry(uint32_t group, uint64_t index);
struct store_key store_key_meta(const char *name);
struct store_key store_key_marker(void);
bool store_key_is_boot(const struct store_key *key); /* the boot number's key */

/* Both return false for a key of another kind. */
bool store_key_group_read(const void *key, size_t size, char kind, uint32_t *ret_group);
bool store_key_entry_read(const void *key, size_t size, uint32_t *ret_group, uint64_t *ret_index);

/* Encodes the header of an entry's value. */
void store_entry_head(uint8_t head[STORE_ENTRY_HEAD_BYTES], const struct store_key *key,
                      const struct store_entry *entry);
/* `ret_entry` points into the value. STATUS_CORRUPT: it is damaged or belongs to another key. */
MUST_USE enum status store_entry_read(struct store_entry *ret_entry, const struct store_key *key,
                                      const void *value, size_t size);

/* The value of a 'c', 'h' or 'm' key: version, payload, checksum. */
struct store_small {
    uint8_t version; /* STORE_FORMAT_VERSION; in the boot number, the level */
    const uint8_t *payload;
    size_t bytes;
};

/* Returns the value's size: the payload plus 9 bytes. */
size_t store_small_write(uint8_t value[STORE_SMALL_BYTES_MAX], const struct store_key *key,
                         const struct store_small *small);
/* `ret_small` points into the value. STATUS_CORRUPT. */
MUST_USE enum status store_small_read(struct store_small *ret_small, const struct store_key *key,
                                      const void *value, size_t size);

void store_marker_write(uint8_t value[STORE_MARKER_BYTES], uint64_t number);
/* STATUS_CORRUPT: not a valid marker. */
MUST_USE enum status store_marker_read(uint64_t *ret_number,
                                       const uint8_t value[STORE_MARKER_BYTES]);

#endif
