/* Configuration from environment variables. */
#include <ctype.h>
#include <string.h>

#include "node/base/suggest.h"
#include "node/config/config_parts.h"

#define PREFIX "CAIRN_"

void config_variable(char ret_name[CONFIG_VARIABLE_BYTES], size_t field)
{
    (void)snprintf(ret_name, CONFIG_VARIABLE_BYTES, PREFIX "%s_%s", config_fields[field].section,
                   config_fields[field].key);
    for (char *at = ret_name; *at != '\0'; at++)
        *at = (char)(*at == '.' ? '_' : toupper((unsigned char)*at));
}

/* Returns the value in "name=value", or NULL if the entry has another name. */
static const char *value_after(const char *entry, const char *name)
{
    const size_t length = strlen(name);
    return strncmp(entry, name, length) == 0 && entry[length] == '=' ? entry + length + 1 : NULL;
}

/* Returns NULL if the variable is unset or empty. */
static const char *value_of(const char *const *environment, const char *name)
{
    for (; environment != NULL && *environment != NULL; environment++) {
        const char *value = value_after(*environment, name);
        if (value != NULL)
            return value[0] != '\0' ? value : NULL;
    }
    return NULL;
}

/* A secret's value replaces the files that the configuration file names for it. */
static void set_secret(struct config_loader *loader, enum config_secret secret, const char *value)
{
    const size_t field = config_secret_field(secret);
    const char *variable = config_secrets[secret].variable;
    if (loader->origins[field].variable[0] != '\0') {
        config_fail(loader, field, -1, "cannot be combined with %s: unset one of them", variable);
        return;
    }
    config_set_from_variable(loader, field, variable, "");
    loader->config->secrets.values[secret] = value;
}

void config_set_from_environment(struct config_loader *loader)
{
    const char *const *environment = loader->source->environment;
    for (size_t field = 0; field < CONFIG_FIELDS; field++) {
        char variable[CONFIG_VARIABLE_BYTES];
        config_variable(variable, field);
        const char *value = value_of(environment, variable);
        if (value != NULL)
            config_set_from_variable(loader, field, variable, value);
    }
    for (enum config_secret secret = 0; secret < CONFIG_SECRETS; secret++) {
        const char *value = value_of(environment, config_secrets[secret].variable);
        if (value != NULL)
            set_secret(loader, secret, value);
    }
}

static void warn_ignored(const char *variable, const char *why)
{
    log_write(LOG_LEVEL_WARNING, "an environment variable is ignored",
              LOG_FIELDS(log_text("variable", variable), log_text("why", why)));
}

/* --- Overridden variables --------------------------------------------------------------------- */

/* Returns the value that the last --set of this key gives, or NULL. */
static const char *setting_of(const struct config_source *source, const char *key)
{
    for (size_t i = source->settings_count; i > 0; i--) {
        const char *value = value_after(source->settings[i - 1], key);
        if (value != NULL)
            return value;
    }
    return NULL;
}

static void warn_if_overridden(const struct config_source *source, size_t field,
                               const char *variable)
{
    char key[CONFIG_VARIABLE_BYTES], why[CONFIG_VARIABLE_BYTES + 32];
    (void)snprintf(key, sizeof key, "%s.%s", config_fields[field].section,
                   config_fields[field].key);
    const char *value = value_of(source->environment, variable);
    const char *setting = setting_of(source, key);
    if (value == NULL || setting == NULL || strcmp(value, setting) == 0)
        return;
    (void)snprintf(why, sizeof why, "--set %s overrides it", key);
    warn_ignored(variable, why);
}

void config_warn_of_overrides(const struct config_source *source)
{
    for (size_t field = 0; field < CONFIG_FIELDS; field++) {
        char variable[CONFIG_VARIABLE_BYTES];
        config_variable(variable, field);
        warn_if_overridden(source, field, variable);
    }
    for (enum config_secret secret = 0; secret < CONFIG_SECRETS; secret++)
        warn_if_overridden(source, config_secret_field(secret), config_secrets[secret].variable);
}

/* --- Misspelt variables ----------------------------------------------------------------------- */

/* Kubernetes sets NAME_PORT, NAME_PORT_80_TCP, NAME_SERVICE_HOST and so on for every service. */
static bool is_service_link(const char *name)
{
    return strstr(name, "_PORT") != NULL || strstr(name, "_SERVICE_HOST") != NULL;
}

/* Returns true if the name has the field's section, or is its variable without the section. */
static bool resembles(const char *name, size_t field, struct suggestion *nearest)
{
    char variable[CONFIG_VARIABLE_BYTES];
    config_variable(variable, field);
    suggestion_offer(nearest, variable, strlen(variable));
    const size_t key_at = strlen(PREFIX) + strlen(config_fields[field].section) + 1;
    return strncmp(name, variable, key_at) == 0 ||
           strcmp(name + strlen(PREFIX), variable + key_at) == 0;
}

static void warn_if_misspelt(const char *name)
{
    struct suggestion nearest = {.unknown = name};
    bool suspect = false;
    for (size_t field = 0; field < CONFIG_FIELDS; field++)
        suspect |= resembles(name, field, &nearest);
    for (enum config_secret secret = 0; secret < CONFIG_SECRETS; secret++)
        suggestion_offer(&nearest, config_secrets[secret].variable,
                         strlen(config_secrets[secret].variable));
    const bool near = nearest.text[0] != '\0';
    char why[sizeof nearest.text + 32];
    if (near && strstr(nearest.text, name) != NULL && nearest.distance == 0)
        return;
    (void)snprintf(why, sizeof why, "no key has this name%s", nearest.text);
    if (near || suspect)
        warn_ignored(name, why);
}

void config_warn_of_variables(const char *const *environment)
{
    for (; *environment != NULL; environment++) {
        char name[CONFIG_VARIABLE_BYTES];
        const size_t length = strcspn(*environment, "=");
        if (length >= sizeof name || strncmp(*environment, PREFIX, strlen(PREFIX)) != 0)
            continue;
        (void)snprintf(name, sizeof name, "%.*s", (int)length, *environment);
        if (value_of(environment, name) != NULL && !is_service_link(name))
            warn_if_misspelt(name);
    }
}
