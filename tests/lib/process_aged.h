/* tests/lib/process_aged.h -- The aged cluster: a fleet of five nodes with the history that
 * chaos/rig/play/ageing.py defines, and the hunt "field" for the fleet's players.
 *
 * Any error fails the calling test. Not thread-safe. */
#ifndef CAIRN_TESTS_LIB_PROCESS_AGED_H
#define CAIRN_TESTS_LIB_PROCESS_AGED_H

#include <stdint.h>

#include "tests/lib/process_fleet.h"

#define AGED_NODES    5
#define AGED_SETTINGS "ranges: 8, epoch_ms: 400, players_max: 20000"

/* Founds and ages a cluster of `fleet->program`, which takes half a minute, and saves a copy of its
 * directories. The node n2 loses its disk once. The nodes keep running. */
void aged_build(struct fleet *fleet);

/* Goes back to the saved copy, with new players, and starts its five nodes as `fleet->program`.
 * Does not wait. */
void aged_reset(struct fleet *fleet);

/* Whether the node has a replica of the system group in the saved copy. Three have one. */
bool aged_holds_system_group(const struct fleet *fleet, uint32_t number);

/* Returns the last node for which that equals `holds`. It is never n1, through which the others
 * join. */
uint32_t aged_find_node(const struct fleet *fleet, bool holds);

/* Ends the load, and checks that the node shows the whole history and every claim acknowledged
 * since. */
void aged_check(struct fleet *fleet, uint32_t number);

#endif
