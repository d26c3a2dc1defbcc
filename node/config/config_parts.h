/* node/config/config_parts.h -- Internal interface of the configuration module.
 *
 *   config.c               the table of keys, file reading, printing
 *   config_values.c        parsing of values from the file and --set; errors and their locations
 *   config_environment.c   the names of variables
 *   config_secrets.c       the sources of secrets, and their checks
 *   config_check.c         normalisation, and checks beyond a value's type and bounds */
#ifndef CAIRN_NODE_CONFIG_CONFIG_PARTS_H
#define CAIRN_NODE_CONFIG_CONFIG_PARTS_H

#include "node/base/tree.h"
#include "node/config/config.h"

enum config_kind {
    CONFIG_TEXT,
    CONFIG_NUMBER,
    CONFIG_NUMBER_OR_AUTO,
    CONFIG_LARGE_NUMBER, /* uint64_t */
    CONFIG_FLAG,
    CONFIG_LEVEL,
    CONFIG_FORMAT,
    CONFIG_LIST,
};

/* Dots mean nesting: `http: { tls: { cert: ... } }` has section "http" and key "tls.cert". */
struct config_field {
    const char *section, *key;
    enum config_kind kind;
    size_t offset;             /* in struct config */
    const char *default_value; /* NULL if the key is required; "" for lists */
    uint64_t min, max;         /* of a number */
};

#define CONFIG_FIELDS 51
extern const struct config_field config_fields[CONFIG_FIELDS];

/* Returns the key's index, or CONFIG_FIELDS if it is unknown. */
size_t config_find(const char *section, const char *key);

/* Returns the length of a nested key's prefix ("tls." of "tls.cert"), or 0 if it has none. */
size_t config_prefix_length(const char *key);

/* Writes the name of a key's variable: CAIRN_HTTP_TLS_CERT for http.tls.cert. */
#define CONFIG_VARIABLE_BYTES 64
void config_variable(char ret_name[CONFIG_VARIABLE_BYTES], size_t field);

/* The variable that gives a secret by value, and the key that it replaces. */
struct config_secret_field {
    const char *variable, *section, *key;
};
extern const struct config_secret_field config_secrets[CONFIG_SECRETS];

size_t config_secret_field(enum config_secret secret);
/* Returns CONFIG_SECRETS if the key names no secret. */
enum config_secret config_field_secret(size_t field);

/* What overrode the file's value of a key, if anything. */
struct config_origin {
    const char *setting;                  /* the --set, or NULL */
    char variable[CONFIG_VARIABLE_BYTES]; /* otherwise the variable, or "" */
};

/* A configuration being loaded. Errors do not stop it: an invalid value keeps the default. */
struct config_loader {
    struct config *config;
    const struct config_source *source;
    const struct tree *tree; /* the parsed file; no root if it is empty */
    struct config_origin origins[CONFIG_FIELDS];
    bool muted[CONFIG_FIELDS]; /* further errors about the key would only follow from the first */
    struct config_faults *faults;
    bool no_memory;
};

/* Reports an error where the field was given. `item` is an index into its list, or negative. */
PRINTF_LIKE(4, 5)
void config_fail(struct config_loader *loader, size_t field, long item, const char *format, ...);

void config_set_defaults(struct config_loader *loader);
void config_set_from_file(struct config_loader *loader);
void config_set_from_environment(struct config_loader *loader);
void config_set_from_variable(struct config_loader *loader, size_t field, const char *variable,
                              const char *value);

/* Applies one --set: "section.key=value". */
void config_set_from_command(struct config_loader *loader, const char *setting);

/* Replaces the value of a text key with a copy of `text`. */
void config_set_text(struct config_loader *loader, size_t field, const char *text);

/* Runs all checks beyond the type and bounds of a single key. */
void config_check(struct config_loader *loader);
/* Loads the secrets as startup does, so that --check finds their errors. */
void config_check_secrets(struct config_loader *loader);

void config_list_free(struct config_list *list);

#endif
