/* node/hunts/hunt_file_fault.h -- Validation errors ("faults") of a hunt file, by line number. */
#ifndef CAIRN_NODE_HUNTS_HUNT_FILE_FAULT_H
#define CAIRN_NODE_HUNTS_HUNT_FILE_FAULT_H

#include <stdint.h>

#include "cluster/hunt/fault_table.h"
#include "node/base/tree.h"

/* Errors beyond this limit are only counted. */
#define HUNT_FAULTS_MAX 1000

/* Sorted by line, then in the order found. A zeroed struct is empty. */
struct hunt_faults {
    struct hunt_fault *list; /* freed by hunt_faults_fini */
    uint32_t listed;         /* entries in `list` */
    uint32_t capacity;
    uint32_t count; /* the total; may be too high, as unlisted faults are not deduplicated */
};

void hunt_faults_fini(struct hunt_faults *faults);

/* Adds a fault at this line and field. If it cannot be stored, it is only counted. */
void hunt_fault(struct hunt_faults *faults, uint32_t line, const char *field,
                struct hunt_fault fault);

/* Likewise, at the line of the field in `tree`. */
void hunt_fault_in(struct hunt_faults *faults, const struct tree *tree, const char *field,
                   struct hunt_fault fault);

#endif
