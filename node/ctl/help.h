/* node/ctl/help.h -- cairnctl's help, generated from the command table. */
#ifndef CAIRN_NODE_CTL_HELP_H
#define CAIRN_NODE_CTL_HELP_H

#include <stddef.h>

/* Prints the help for the command that `words` begin with, for every command if they are "all", and
 * otherwise the overview. The words end with NULL. No line exceeds 79 columns. */
void ctl_help(const char *const *words);

/* Returns true if `words` begin with an unknown command or subcommand, and then writes the error
 * message, with the nearest known name. There must be at least one word. */
bool ctl_unknown_command(const char *const *words, char *ret_message, size_t size);

#endif
