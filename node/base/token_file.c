#include "node/base/token_file.h"

#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

/* Permissions are not checked for a pipe or a terminal. */
static bool is_private(FILE *file)
{
    struct stat about;
    return fstat(fileno(file), &about) == 0 &&
           (!S_ISREG(about.st_mode) || (about.st_mode & (S_IROTH | S_IWOTH)) == 0);
}

enum status token_file_read(char ret_token[TOKEN_BYTES], const char *path)
{
    char line[TOKEN_BYTES];
    FILE *file = fopen(path, "re");
    if (file == NULL)
        return STATUS_IO;
    const bool private = is_private(file);
    const bool read = private && fgets(line, sizeof line, file) != NULL;
    const int error = ferror(file) != 0 ? errno : 0;
    (void)fclose(file);
    if (!private)
        return STATUS_CONFLICT;
    if (error != 0) {
        errno = error;
        return STATUS_IO;
    }
    if (!read)
        return STATUS_INVALID;
    if (strchr(line, '\n') == NULL && strlen(line) == sizeof line - 1)
        return STATUS_TOO_LARGE;
    const char *token = line + strspn(line, " \t");
    size_t bytes = strlen(token);
    while (bytes > 0 && strchr(" \t\r\n", token[bytes - 1]) != NULL)
        bytes--;
    for (size_t i = 0; i < bytes; i++) {
        if (token[i] <= ' ' || token[i] > '~')
            return STATUS_INVALID;
    }
    if (bytes == 0)
        return STATUS_INVALID;
    memcpy(ret_token, token, bytes);
    ret_token[bytes] = '\0';
    return STATUS_OK;
}

const char *token_file_refusal(enum status status)
{
    switch (status) {
    case STATUS_IO:
        return strerror(errno);
    case STATUS_CONFLICT:
        return "may be read by everybody: chmod o-rw";
    case STATUS_INVALID:
        return "does not begin with a line of printable characters";
    case STATUS_TOO_LARGE:
        return "has a first line of more than 4094 bytes";
    default:
        return status_name(status);
    }
}
