/* cluster/hunt/definition_check.h -- The parts of definition_check(), for its own files only. Each
 * accepts any value, and reports what is wrong with it. */
#ifndef CAIRN_CLUSTER_HUNT_DEFINITION_CHECK_H
#define CAIRN_CLUSTER_HUNT_DEFINITION_CHECK_H

#include "cluster/hunt/definition.h"
#include "cluster/hunt/hunt_key.h"

/* The context of a check: a treasure's faults are reported under its own field. */
struct definition_position {
    struct definition_faults *faults;
    const char *prefix; /* "treasures[3]." or "" */
};

void fault_at(const struct definition_position *where, const char *field, struct hunt_fault fault);

/* Accepts NULL. */
void check_text(const struct definition_position *where, const char *field, const char *text,
                size_t bytes_max);

/* These two return true if the value is valid. */
bool check_required_text(const struct definition_position *where, const char *field,
                         const char *text, size_t bytes_max);
bool check_count(const struct definition_position *where, const char *field, uint16_t count,
                 uint16_t max);

void check_name(const struct definition_position *where, const char *field,
                const struct name *name);
void check_range(const struct definition_position *where, const char *field, int64_t value,
                 int64_t low, int64_t high);
void check_moment(const struct definition_position *where, const char *field, int64_t moment_ms);
bool code_is_well_formed(const struct code *code);

/* Checks each key by itself, and the members of those groups that have any. */
void check_keys(const struct definition_position *where, const struct hunt_key *first,
                const void *owner);

/* Checks the treasure's answers, choices and tips, and the keys that depend on them. */
void check_question(const struct definition_position *where, const struct treasure *treasure);

/* These expect at most TREASURES_MAX treasures. */
void check_cycles(const struct definition *definition, struct definition_faults *faults);
void check_timer(const struct definition *definition, struct definition_faults *faults);

#endif
