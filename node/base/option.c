#include "node/base/option.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/values/levels.h"
#include "node/base/exit_code.h"

uint64_t option_number(const char *text, uint64_t low, uint64_t high, struct argp_state *state)
{
    char *end;
    errno = 0;
    const unsigned long long value = strtoull(text, &end, 10);
    if (errno != 0 || *end != '\0' || text[0] < '0' || text[0] > '9' || value < low || value > high)
        argp_error(state, "'%s' is not a number from %llu to %llu", text, (unsigned long long)low,
                   (unsigned long long)high);
    return value;
}

uint32_t option_number32(const char *text, uint32_t low, uint32_t high, struct argp_state *state)
{
    return (uint32_t)option_number(text, low, high, state);
}

static void print_version(FILE *stream, struct argp_state *state)
{
    (void)state;
    (void)fprintf(stream, "%s (commit %s, level %d)\n", argp_program_version, option_commit,
                  LEVEL_NEWEST);
}

void option_parse_with(const struct argp *argp, unsigned flags, int count, char **arguments,
                       void *input)
{
    argp_err_exit_status = EXIT_USAGE;
    argp_program_version_hook = print_version;
    if (argp_parse(argp, count, arguments, flags, NULL, input) != 0)
        exit(EXIT_USAGE);
}

void option_parse(const struct argp *argp, int count, char **arguments, void *input)
{
    option_parse_with(argp, 0, count, arguments, input);
}

static error_t parse_help(int key, char *text, struct argp_state *state)
{
    (void)text;
    if (key != 'h')
        return ARGP_ERR_UNKNOWN;
    argp_state_help(state, state->out_stream, ARGP_HELP_STD_HELP);
    return 0;
}

static const struct argp_option help_options[] = {
    {.key = 'h', .flags = OPTION_HIDDEN},
    {0},
};

static const struct argp help = {.options = help_options, .parser = parse_help};

const struct argp_child option_children[] = {{.argp = &help}, {0}};

char *option_next_entry(char **rest)
{
    static const char space[] = " \t\r\n";
    for (char *entry; (entry = strsep(rest, ",")) != NULL;) {
        entry += strspn(entry, space);
        size_t length = strlen(entry);
        while (length > 0 && strchr(space, entry[length - 1]) != NULL)
            entry[--length] = '\0';
        if (length > 0)
            return entry;
    }
    return NULL;
}
