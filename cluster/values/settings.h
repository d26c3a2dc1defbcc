/* cluster/values/settings.h -- The bodies of the system group's records, but for definitions.
 */
#ifndef CAIRN_CLUSTER_VALUES_SETTINGS_H
#define CAIRN_CLUSTER_VALUES_SETTINGS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/bytes.h"
#include "cluster/base/ids.h"

/* Decided once, when the cluster is founded. */
struct settings {
    uint64_t cluster_id;
    uint64_t first_epoch; /* no epoch before it exists */
    uint32_t ranges;
    uint32_t replicas;
    uint32_t epoch_ms;
    uint32_t replace_after_ms;
    uint32_t players_max;
};

/* What a member is there for, as an operator wants it. Numbers are stored. */
enum member_state {
    MEMBER_STATE_FULL = 0,
    MEMBER_STATE_PASSIVE = 1,  /* it keeps its replicas, and is to lead none */
    MEMBER_STATE_DRAINING = 2, /* it is to hold nothing, as far as others can */
    MEMBER_STATE_REMOVED = 3,  /* it is no member any more, for good */
};

struct member {
    uint64_t id;   /* random, kept in the node's data directory; above 0 */
    uint64_t boot; /* how many times it has started */
    struct name name;
    char http[ADDRESS_LENGTH_MAX + 1];
    char peer[ADDRESS_LENGTH_MAX + 1];
    char public[ADDRESS_LENGTH_MAX + 1]; /* for browsers: "https://n1.example.org"; "": none */
    struct name zone;               /* what fails together with it; "": nothing is known of it */
    enum member_state member_state; /* never REMOVED */
};

/* The limits of the contract. */
bool settings_valid(const struct settings *settings);

bool settings_equal(const struct settings *a, const struct settings *b);

/* Their canonical form. False: malformed, or against the contract; nothing has changed. */
#define SETTINGS_BYTES (2 * 8 + 5 * 4)
void settings_encode(const struct settings *settings, struct writer *writer);
bool settings_decode(struct settings *settings, struct reader *reader);

/* Bytes that found_encode writes at most, and member_encode for one member. */
#define MEMBER_BYTES_MAX (16 + 3 + NAME_LENGTH_MAX + 2 * ADDRESS_LENGTH_MAX)
#define FOUND_BYTES_MAX  (64 + NODES_MAX * MEMBER_BYTES_MAX)

/* From level 3 on the zone comes behind a member that is logged or said. */
#define ZONE_BYTES_MAX (1 + NAME_LENGTH_MAX)
void zone_encode(const struct name *zone, struct writer *writer);
/* False: malformed; nothing has changed. */
bool zone_decode(struct name *zone, struct reader *reader);

/* From level 4 on the address for browsers comes behind that. */
#define PUBLIC_BYTES_MAX (1 + ADDRESS_LENGTH_MAX)
void public_encode(const struct member *member, struct writer *writer);
/* False: malformed; nothing has changed. */
bool public_decode(struct member *member, struct reader *reader);

/* u64 node, u8 standing. */
#define MEMBER_STATE_BYTES 9
void member_state_encode(uint64_t node, enum member_state member_state, struct writer *writer);
bool member_state_decode(uint64_t *ret_node, enum member_state *ret_member_state,
                         struct reader *reader);

/* u32 group, u64 node. */
#define PLACE_BYTES 12
void place_encode(uint32_t group, uint64_t node, struct writer *writer);
bool place_decode(uint32_t *ret_group, uint64_t *ret_node, struct reader *reader);

/* Members that do not count any more, since they could not be asked when the cluster's level rose:
 * nothing is taken from them. u16 count, each: u64 id, rising. */
struct left_out {
    uint32_t count;
    uint64_t list[NODES_MAX];
};
#define LEFT_OUT_BYTES_MAX (2 + NODES_MAX * 8)
void left_out_encode(const struct left_out *left_out, struct writer *writer);
/* False: malformed; nothing has changed. */
bool left_out_decode(struct left_out *left_out, struct reader *reader);

/* Without zone, standing and public address. */
void member_encode(const struct member *member, struct writer *writer);
void found_encode(const struct settings *settings, const struct member *members, uint32_t count,
                  struct writer *writer);

/* False: malformed; outputs may be half written. `members` has room for NODES_MAX. The reader must
 * be used up by found_decode. */
bool member_decode(struct member *member, struct reader *reader);
bool found_decode(struct settings *settings, struct member *members, uint32_t *ret_count,
                  struct reader *reader);

#endif
