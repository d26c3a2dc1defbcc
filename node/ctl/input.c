#include "node/ctl/input.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

bool input_is_standard(const char *path)
{
    return strcmp(path, "-") == 0;
}

const char *input_name(const char *path)
{
    return input_is_standard(path) ? "standard input" : path;
}

bool input_read(const char *path, size_t bytes_max, char **ret_text, size_t *ret_bytes)
{
    FILE *stream = input_is_standard(path) ? stdin : fopen(path, "re");
    if (stream == NULL)
        return false;
    char *text = malloc(bytes_max + 1);
    const size_t bytes = text != NULL ? fread(text, 1, bytes_max + 1, stream) : 0;
    const bool failed = text == NULL || ferror(stream) != 0;
    const int error = errno;
    if (stream != stdin)
        (void)fclose(stream);
    errno = error;
    if (failed) {
        free(text);
        return false;
    }
    *ret_text = text;
    *ret_bytes = bytes;
    return true;
}

bool input_agrees(void)
{
    char line[16];
    if (fgets(line, sizeof line, stdin) == NULL)
        return false;
    line[strcspn(line, " \r\n")] = '\0';
    return strcasecmp(line, "y") == 0 || strcasecmp(line, "yes") == 0;
}
