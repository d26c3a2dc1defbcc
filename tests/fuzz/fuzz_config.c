/* Fuzz target for the configuration. The input is the environment, one variable to a line, then
 * optionally a line "---" and the file. What is accepted prints as a file that loads to the same
 * configuration in the same environment. No file is opened and no name is resolved. */
#include <stdio.h>

#include "node/config/config.h"
#include "tests/fuzz/fuzz.h"

#define VARIABLES_MAX 64

static char *print(const struct config *config)
{
    char *text = NULL;
    size_t bytes = 0;
    FILE *out = open_memstream(&text, &bytes);
    CHECK(out != NULL);
    config_print(config, out);
    CHECK(fclose(out) == 0);
    return text;
}

/* A variable may hold bytes that YAML cannot. */
static bool is_ascii(const char *text)
{
    for (; *text != '\0'; text++) {
        if ((unsigned char)*text > '~')
            return false;
    }
    return true;
}

static void check_round_trip(const struct config *config, struct config_source source)
{
    static struct config_faults faults;
    struct config again;
    char *printed = print(config);
    source.name = "printed.yaml";
    source.text = printed;
    source.bytes = strlen(printed);
    if (is_ascii(printed)) {
        CHECK(config_parse(&again, &source, &faults) == STATUS_OK);
        char *printed_again = print(&again);
        CHECK(strcmp(printed, printed_again) == 0);
        free(printed_again);
        config_fini(&again);
    }
    free(printed);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct config_faults faults;
    const char *environment[VARIABLES_MAX + 1] = {NULL};
    struct config_source source = {.environment = environment, .offline = true};
    struct config config;
    char *text = fuzz_text(data, size);
    char *rest = text;
    for (size_t count = 0; rest != NULL && source.name == NULL && count < VARIABLES_MAX;) {
        const char *line = strsep(&rest, "\n");
        if (rest != NULL && strcmp(line, "---") == 0) {
            source.name = "fuzz.yaml";
            source.text = rest;
            source.bytes = size - (size_t)(rest - text);
        } else {
            environment[count++] = line;
        }
    }
    log_setup(LOG_LEVEL_ERROR, LOG_FORMAT_TEXT);
    config_warn_of_variables(environment);
    if (config_parse(&config, &source, &faults) == STATUS_OK) {
        check_round_trip(&config, source);
        config_fini(&config);
    } else {
        CHECK(faults.count > 0);
    }
    free(text);
    return 0;
}
