/* node/arguments.h -- The command line of cairnd. */
#ifndef CAIRN_NODE_ARGUMENTS_H
#define CAIRN_NODE_ARGUMENTS_H

#include <stdint.h>

#include "node/config/config.h"

/* The strings point into the command line. */
struct cairnd_arguments {
    struct config_source source;
    const char **settings; /* the --set arguments, which `source` counts */
    bool check, print, allow_clock_jump, recover;
    const char **others; /* the --with arguments */
    uint32_t other_count;
    const char *lost;
    const char *restore; /* the backup file */
};

/* Parses the command line. Exits after --help, --version or a usage error. */
void cairnd_arguments_init(struct cairnd_arguments *arguments, int count, char **words);
void cairnd_arguments_fini(struct cairnd_arguments *arguments);

#endif
