/* cluster/hunt/timer_codec.h -- The encoding of a hunt's timer and of its past pauses, within a
 * definition (definition_codec.c). Each is present only if the definition has it:
 *
 *   timer    name finish, u8 flags (1 start, 2 keeps_times), name start if there is one,
 *            u32 limit_ms, penalty, cutoff_ms
 *   pauses   u8 count, not 0; each: i64 from_ms, to_ms, in ascending order */
#ifndef CAIRN_CLUSTER_HUNT_TIMER_CODEC_H
#define CAIRN_CLUSTER_HUNT_TIMER_CODEC_H

#include "cluster/hunt/definition.h"

size_t timer_codec_bytes(const struct definition *definition);
void timer_codec_encode(const struct definition *definition, struct writer *writer);

/* Malformed input fails the reader. */
void timer_codec_decode(struct definition *definition, struct reader *reader);
void timer_codec_decode_pauses(struct past_pauses *pauses, struct reader *reader);

#endif
