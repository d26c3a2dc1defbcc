/* node/config/config.h -- The node's configuration: a YAML file, `--set section.key=value` on top
 * of it, and defaults below it. docs/configuration.md says what the keys mean. */
#ifndef CAIRN_NODE_CONFIG_CONFIG_H
#define CAIRN_NODE_CONFIG_CONFIG_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "cluster/base/status.h"
#include "node/base/log.h"

#define CONFIG_FILE_BYTES_MAX (UINT32_C(1) << 20)
#define CONFIG_LIST_MAX       64 /* members of a list */

struct config_list {
    char **items; /* zero terminated texts */
    uint32_t count;
};

/* Everything is set once it is loaded; texts may be empty, never NULL. */
struct config {
    struct {
        char *name, *data, *zone;
    } node;
    struct {
        char *listen; /* "127.0.0.1:7801", numeric */
        char *public; /* "https://n1.example.org", or "" */
        uint32_t threads;
        struct {
            char *cert, *key; /* both or none */
        } tls;
        char *admin_token_file;
        char *backend_token_file;
        struct config_list cors;
    } http;
    struct {
        char *listen; /* "tcp://127.0.0.1:7901", numeric */
        char *advertise;
        struct config_list keys;
    } peer;
    struct {
        struct config_list join;
        bool found;
        uint32_t expect; /* empty nodes that found together; 0: not set. Implies `found` */
        uint32_t ranges, replicas, epoch_ms, replace_after_ms, players_max;
        uint32_t level; /* at which a cluster is founded */
    } cluster;
    struct {
        uint32_t body_bytes, header_bytes, request_ms, connections, readers, waiting_actions;
    } limits;
    struct {
        uint32_t snapshot_bytes, reserve_bytes;
    } disk;
    struct {
        char *directory; /* "": there is no archive */
        uint32_t keep_days;
    } archive;
    struct {
        enum log_level level;
        enum log_format format;
    } log;
    uint64_t given; /* for config_is_given */
};

/* Sentences that name the place, "n1.yaml:4:12: cluster.ranges: ...", in the file's order; those
 * about --set come last. */
#define CONFIG_FAULTS_MAX 32
struct config_faults {
    uint32_t count; /* may exceed CONFIG_FAULTS_MAX: so many were found */
    struct config_fault {
        uint32_t line;
        char text[512];
    } list[CONFIG_FAULTS_MAX];
};

/* Reads `path`, then applies `settings` ("section.key=value", in order), then checks everything. Of
 * a list the first setting replaces what the file says, and each further one adds to it.
 * STATUS_INVALID: every fault is in *faults, but one of syntax ends the reading. STATUS_IO: the
 * file cannot be read (told in *faults, too). STATUS_NO_MEMORY (told, too). */
MUST_USE enum status config_load(struct config *ret_config, const char *path,
                                 const char *const *settings, size_t settings_count,
                                 struct config_faults *faults);

/* The same for a text in memory; `name` stands for the path in messages. */
struct config_source {
    const char *name;
    const char *text;
    size_t bytes;
    const char *const *settings;
    size_t settings_count;
};
MUST_USE enum status config_parse(struct config *ret_config, const struct config_source *source,
                                  struct config_faults *faults);

/* Whether the file or a setting gives this member of the configuration, which else has its
 * standard. */
bool config_is_given(const struct config *config, const void *member);

/* Accepts a zeroed one. */
void config_fini(struct config *config);

/* Writes YAML that loads to the same configuration. */
void config_print(const struct config *config, FILE *out);

#endif
