#include "node/ctl/output.h"

#include <errno.h>
#include <stdio.h>

#include "node/base/unfinished.h"
#include "node/ctl/input.h"

static bool write_all(FILE *stream, const char *content, size_t bytes)
{
    return fwrite(content, 1, bytes, stream) == bytes && fflush(stream) == 0;
}

bool output_write(const char *path, const char *content, size_t bytes, mode_t mode)
{
    struct unfinished file = {0};
    if (input_is_standard(path))
        return write_all(stdout, content, bytes);
    FILE *stream = unfinished_open(&file, path, mode) ? unfinished_stream(&file) : NULL;
    bool saved = stream != NULL && write_all(stream, content, bytes);
    saved = (stream == NULL || fclose(stream) == 0) && saved && unfinished_publish(&file);
    const int error = errno;
    unfinished_close(&file);
    errno = error;
    return saved;
}
