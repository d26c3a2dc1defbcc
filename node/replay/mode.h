/* node/replay/mode.h -- Modes of cairn-replay. Each mode has its own file, with the options that
 * select it; main.c lists them. */
#ifndef CAIRN_NODE_REPLAY_MODE_H
#define CAIRN_NODE_REPLAY_MODE_H

#include <argp.h>
#include <stdint.h>

#include "node/replay/joined.h"

struct replay_mode;

#define REPLAY_JOBS_MAX 64

/* Arguments common to all modes. */
struct replay_arguments {
    const char *backup;
    const char *const *directories;
    uint32_t directories_count;
    uint32_t jobs;                  /* replay threads */
    bool json;                      /* print one JSON object */
    const struct replay_mode *mode; /* the selected mode */
};

struct replay_mode {
    const char *option; /* that selects it, such as "--until" */
    /* The mode's options. The parser's input is the struct replay_arguments; it stores its own
     * values itself. */
    const struct argp *argp;
    /* Returns EXIT_SUCCESS, or EXIT_FAILURE and a message on stderr for bad input or a mismatch. */
    int (*run)(const struct replay_arguments *arguments, const struct joined *joined);
};

/* Selects a mode, from its option parser. Selecting two modes is a usage error and exits. */
void replay_choose(const struct replay_mode *mode, struct argp_state *state);

/* Prints the program's name and an error (may be untrusted) on stderr. Returns EXIT_FAILURE. */
int replay_fail(const char *sentence);

extern const struct replay_mode mode_whole; /* the default: replay and verify everything */
extern const struct replay_mode mode_until;
extern const struct replay_mode mode_against;
extern const struct replay_mode mode_what_if;

#endif
