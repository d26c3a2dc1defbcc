/* cluster/hunt/route_codec.h -- The encoding of a hunt's route, a part of its definition's
 * (definition_codec.c):
 *
 *   u8 order; from level 12, plus 128 if any start has a hashed id
 *   u8 ahead   u8 station_count, then each as a name
 *   u8 1 and the name of `last`, or u8 0
 *   u16 start_count, then each: 16 bytes player   name station */
#ifndef CAIRN_CLUSTER_HUNT_ROUTE_CODEC_H
#define CAIRN_CLUSTER_HUNT_ROUTE_CODEC_H

#include "cluster/hunt/definition.h"

/* The route must be valid. */
size_t route_codec_bytes(const struct hunt_route *route);
void route_codec_encode(const struct hunt_route *route, struct writer *writer);

/* Reads definition->route, which still needs definition_check. Returns STATUS_INVALID or
 * STATUS_NO_MEMORY. */
MUST_USE enum status route_codec_decode(struct definition *definition, struct reader *reader);

#endif
