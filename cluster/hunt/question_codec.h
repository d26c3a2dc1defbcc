/* cluster/hunt/question_codec.h -- The encoding of a treasure's keys of LEVEL_QUESTIONS, within a
 * definition (definition_codec.c). It is never all zeros:
 *
 *   u8 match   u8 skip   u8 voucher   u32 tries   u32 wrong_cost   i64 tolerance   text after
 *   u8 choice_count, each: text
 *   u8 tip_count, each: text, u32 cost */
#ifndef CAIRN_CLUSTER_HUNT_QUESTION_CODEC_H
#define CAIRN_CLUSTER_HUNT_QUESTION_CODEC_H

#include "cluster/hunt/definition.h"

/* Returns true if the treasure has any of those keys. */
bool question_codec_applies(const struct treasure *treasure);

size_t question_codec_bytes(const struct treasure *treasure);
void question_codec_encode(struct writer *writer, const struct treasure *treasure);

/* The definition owns the texts. Malformed input returns STATUS_INVALID or fails the reader. May
 * return STATUS_NO_MEMORY. */
MUST_USE enum status question_codec_decode(struct reader *reader, struct definition *definition,
                                           struct treasure *treasure);

#endif
