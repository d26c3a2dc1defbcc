/* cluster/values/settings.h -- Cluster settings, members, and the bodies of the system group's
 * records other than hunt definitions. */
#ifndef CAIRN_CLUSTER_VALUES_SETTINGS_H
#define CAIRN_CLUSTER_VALUES_SETTINGS_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/bytes.h"
#include "cluster/base/ids.h"
#include "cluster/values/live_settings.h"

/* Fixed when the cluster is founded. `founding_replicas` and `players_max` are initial values
 * (live_settings.h). */
struct settings {
    uint64_t cluster_id;
    uint64_t first_epoch; /* no epoch before it exists */
    uint32_t ranges;
    uint32_t founding_replicas;
    uint32_t epoch_ms;
    uint32_t replace_after_ms; /* downtime after which a member's replicas are rebuilt elsewhere */
    uint32_t players_max;
};

/* A member's role, as set by the operator. The values are stored. */
enum member_state {
    MEMBER_STATE_FULL = 0,
    MEMBER_STATE_PASSIVE = 1,  /* keeps its replicas, but should lead none */
    MEMBER_STATE_DRAINING = 2, /* should hold no replicas, as far as other nodes can hold them */
    MEMBER_STATE_REMOVED = 3,  /* permanently removed */
};

struct member {
    uint64_t id;   /* random, kept in the node's data directory; above 0 */
    uint64_t boot; /* how many times it has started */
    struct name name;
    char http[ADDRESS_LENGTH_MAX + 1];
    char peer[ADDRESS_LENGTH_MAX + 1];
    char public[ADDRESS_LENGTH_MAX + 1]; /* for browsers: "https://n1.example.org"; "": none */
    struct name zone;                    /* its failure domain; "": unknown */
    enum member_state member_state;      /* never REMOVED */
};

/* Returns true if the settings are within the documented limits. */
bool settings_valid(const struct settings *settings);

/* Returns the live settings of a cluster that has changed none. */
struct live_settings settings_initial(const struct settings *settings);

bool settings_equal(const struct settings *a, const struct settings *b);

/* The encoding is the struct's fields in order. Here and for zones, public addresses and left_out,
 * decoding returns false, leaving the output unchanged, if the input is invalid. */
#define SETTINGS_BYTES (2 * 8 + 5 * 4)
void settings_encode(const struct settings *settings, struct writer *writer);
bool settings_decode(struct settings *settings, struct reader *reader);

/* A member is u64 id, u64 boot, then name, http and peer, each with a u8 length. "found" is the
 * body of RECORD_FOUND, which bootstraps a cluster: its settings and first members. From
 * LEVEL_SETTINGS, a `struct settings_change` with initial values may follow it. */
#define MEMBER_BYTES_MAX (16 + 3 + NAME_LENGTH_MAX + 2 * ADDRESS_LENGTH_MAX)
#define FOUND_BYTES_MAX  (64 + NODES_MAX * MEMBER_BYTES_MAX + SETTINGS_CHANGE_BYTES_MAX)

/* From LEVEL_MOVES, the zone follows an encoded member in records and messages. */
#define ZONE_BYTES_MAX (1 + NAME_LENGTH_MAX)
void zone_encode(const struct name *zone, struct writer *writer);
bool zone_decode(struct name *zone, struct reader *reader);

/* From LEVEL_PUBLIC_ADDRESS, the address for browsers follows the zone. */
#define PUBLIC_BYTES_MAX (1 + ADDRESS_LENGTH_MAX)
void public_encode(const struct member *member, struct writer *writer);
bool public_decode(struct member *member, struct reader *reader);

/* The body of RECORD_MEMBER_STATE: u64 node, u8 member state. */
#define MEMBER_STATE_BYTES 9
void member_state_encode(uint64_t node, enum member_state member_state, struct writer *writer);
bool member_state_decode(uint64_t *ret_node, enum member_state *ret_member_state,
                         struct reader *reader);

/* The body of RECORD_ADD_REPLICA: u32 group, u64 node. */
#define REPLICA_RECORD_BYTES 12
void replica_record_encode(uint32_t group, uint64_t node, struct writer *writer);
bool replica_record_decode(uint32_t *ret_group, uint64_t *ret_node, struct reader *reader);

/* Members that were excluded because they were unreachable when the cluster's level rose. Their
 * messages are ignored. Encoded as a u16 count, then the u64 ids in ascending order. */
struct left_out {
    uint32_t count;
    uint64_t list[NODES_MAX];
};
#define LEFT_OUT_BYTES_MAX (2 + NODES_MAX * 8)
void left_out_encode(const struct left_out *left_out, struct writer *writer);
bool left_out_decode(struct left_out *left_out, struct reader *reader);
bool left_out_has(const struct left_out *left_out, uint64_t node);

/* Omits the zone, the member state and the public address. */
void member_encode(const struct member *member, struct writer *writer);
void found_encode(const struct settings *settings, const struct member *members, uint32_t count,
                  struct writer *writer);

/* These return false if the input is malformed, and may leave their outputs partly written.
 * `members` must hold NODES_MAX entries. */
bool member_decode(struct member *member, struct reader *reader);
bool found_decode(struct settings *settings, struct member *members, uint32_t *ret_count,
                  struct reader *reader);

#endif
