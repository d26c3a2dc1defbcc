/* node/store/store_framing.h -- Strict parser for RocksDB's log format, which its write-ahead logs
 * and manifest use. Unlike RocksDB, it reports where and how a file ends, for store_recovery.h.
 *
 * A file consists of 32 KiB blocks. A record is one FULL fragment, or FIRST, any number of MIDDLE,
 * and LAST. A fragment never spans blocks, so FIRST and MIDDLE extend to the end of theirs. If
 * fewer than 7 bytes are left in a block, they are zero padding.
 *
 *     fragment:  crc32c u32 (masked, over type and payload)  length u16  type u8  payload
 *
 * Source: db/log_format.h and db/log_writer.cc of RocksDB 7.8. Our options never produce recyclable
 * or compressed records, so they count as corruption. */
#ifndef CAIRN_NODE_STORE_STORE_FRAMING_H
#define CAIRN_NODE_STORE_STORE_FRAMING_H

#include <stddef.h>
#include <stdint.h>

#define FRAMING_BLOCK_BYTES  32768
#define FRAMING_HEADER_BYTES 7
#define FRAMING_TAIL_BYTES   25 /* kept of each record: STORE_MARKER_BYTES */

enum framing_end {
    FRAMING_MORE,    /* not at the end */
    FRAMING_CLEAN,   /* the file ends with a complete record, or is empty */
    FRAMING_TORN,    /* it ends with an interrupted write */
    FRAMING_DAMAGED, /* stored bytes differ from what was written */
};

/* The size and last bytes of a complete record. */
struct framing_record {
    uint64_t bytes;
    uint8_t tail[FRAMING_TAIL_BYTES]; /* right-aligned, when the record is shorter */
};

/* Tables for the slicing-by-8 algorithm. */
struct framing_crc {
    uint32_t table[8][256];
};

struct framing {
    const struct framing_crc *crc;
    const uint8_t *data; /* owned by the caller */
    size_t size;
    size_t at;         /* the next fragment */
    size_t whole;      /* end of the last complete record */
    size_t data_end;   /* offset after the last non-zero byte */
    const char *fault; /* if torn or damaged: the problem at `at` */
};

void framing_crc_init(struct framing_crc *crc);
/* Extends the CRC-32C (Castagnoli) `sum` with more data; start with 0. */
uint32_t framing_crc32c(const struct framing_crc *crc, uint32_t sum, const uint8_t *data,
                        size_t size);

void framing_init(struct framing *framing, const struct framing_crc *crc, const uint8_t *data,
                  size_t size);

/* FRAMING_MORE: *ret_record is the next record. Any other result ends the iteration. */
enum framing_end framing_next(struct framing *framing, struct framing_record *ret_record);

/* Returns true if the fragment at `at` matches its stored checksum, ignoring that checksum's first
 * `skipped` bytes. Returns false if that would ignore all of it. */
bool framing_intact_after(const struct framing *framing, size_t skipped);

#endif
