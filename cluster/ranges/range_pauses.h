/* cluster/ranges/range_pauses.h -- Pause state of a range's hunts, derived from its log.
 *
 * The system group numbers each hunt's pauses. A range applies a pause once, and ignores one that a
 * version has ended or a later pause has superseded, so a late record has no effect. */
#ifndef CAIRN_CLUSTER_RANGES_RANGE_PAUSES_H
#define CAIRN_CLUSTER_RANGES_RANGE_PAUSES_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/bytes.h"
#include "cluster/values/record.h"

struct range_pauses {
    uint64_t paused; /* bitmap by hunt */
    struct {
        uint32_t number;   /* 0: none */
        uint64_t since_us; /* in this range: see range_closing_pause_start() */
    } newest[HUNTS_MAX];
};

/* Builds the record that announces a pause to a range. Its body is stored in `body`. */
struct record range_pause_record(uint16_t hunt, uint32_t number, uint64_t since_us,
                                 uint8_t body[sizeof(uint64_t)]);

/* Returns false if the number is 0 or not newer than the known pause. */
bool range_pauses_begin(struct range_pauses *pauses, uint16_t hunt, uint32_t number,
                        uint64_t since_us);

/* Call on activating a version that resumes from pause `number` (0: none). */
void range_pauses_end(struct range_pauses *pauses, uint16_t hunt, uint32_t number);

/* Snapshot encoding, from level 3 on: u64 bitmap of the hunts ever paused, u64 bitmap of those
 * paused now, then u32 number and u64 since for each of the former. */
#define RANGE_PAUSES_BYTES (16 + HUNTS_MAX * 12)
void range_pauses_put(const struct range_pauses *pauses, struct writer *writer);
bool range_pauses_take(struct range_pauses *pauses, struct reader *reader);

#endif
