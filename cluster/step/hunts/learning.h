/* cluster/step/hunts/learning.h -- Pacing of the LEARN records of a rollout (rollout.h).
 *
 * Every range's log gets the whole definition, which for a large hunt and many ranges is hundreds
 * of megabytes. So the ranges that a node leads share a window of bytes that are proposed and not
 * yet applied. That keeps the queues to the disks and the peers short, and heartbeats on time.
 *
 * A range whose promises keep it from the current epoch is blocked, and its claims wait.
 * Overlapping rollouts could keep it so forever. It therefore learns only the versions that its
 * node had seen when it became blocked. These are a prefix of the system log, so ranges do not wait
 * for each other in a cycle. */
#ifndef CAIRN_CLUSTER_STEP_HUNTS_LEARNING_H
#define CAIRN_CLUSTER_STEP_HUNTS_LEARNING_H

#include <stdint.h>

struct cluster;

/* The window. It may be exceeded by one record. */
#define LEARN_WINDOW_BYTES (UINT32_C(1) << 20)

/* Proposes LEARN for the undecided versions that the ranges led here lack. */
void learning_tick(struct cluster *cluster);

#endif
