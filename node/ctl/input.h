/* node/ctl/input.h -- Input files of cairnctl's commands, where `-` means standard input. */
#ifndef CAIRN_NODE_CTL_INPUT_H
#define CAIRN_NODE_CTL_INPUT_H

#include <stddef.h>

/* Returns the file's name for messages. */
const char *input_name(const char *path);
bool input_is_standard(const char *path);

/* Reads at most `bytes_max` + 1 bytes, so that the caller can detect an oversized file. The caller
 * frees the text. On failure, returns false and sets errno. */
bool input_read(const char *path, size_t bytes_max, char **ret_text, size_t *ret_bytes);

/* Reads the answer to a [y/N] question. The end of the input means no. */
bool input_agrees(void);

#endif
