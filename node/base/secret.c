#include "node/base/secret.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>

bool secret_is_configured(const struct secret_source *source)
{
    return source->name[0] != '\0';
}

FILE *secret_open(const struct secret_source *source)
{
    if (source->value == NULL)
        return fopen(source->name, "rbe");
    const size_t bytes = strlen(source->value);
    FILE *stream = fmemopen(NULL, bytes + 1, "w+");
    if (stream == NULL)
        return NULL;
    if (fwrite(source->value, 1, bytes, stream) == bytes && fseek(stream, 0, SEEK_SET) == 0)
        return stream;
    (void)fclose(stream);
    return NULL;
}

bool secret_is_pipe(const struct secret_source *source, FILE *stream)
{
    struct stat about;
    return source->value == NULL && fstat(fileno(stream), &about) == 0 && !S_ISREG(about.st_mode);
}

enum status secret_check_mode(const struct secret_source *source, FILE *stream)
{
    struct stat about;
    if (source->value != NULL)
        return STATUS_OK;
    if (fstat(fileno(stream), &about) != 0)
        return STATUS_IO;
    if (!S_ISREG(about.st_mode))
        return STATUS_OK;
    if ((about.st_mode & S_IWOTH) != 0)
        return STATUS_UNSUPPORTED;
    return (about.st_mode & S_IROTH) == 0 || source->world_readable ? STATUS_OK : STATUS_CONFLICT;
}

const char *secret_refusal(enum status status)
{
    switch (status) {
    case STATUS_IO:
        return strerror(errno);
    case STATUS_CONFLICT:
        return "may be read by everybody: chmod o-rw, or set " SECRET_WORLD_READABLE_VARIABLE
               "=true";
    case STATUS_UNSUPPORTED:
        return "may be written by everybody: chmod o-rw";
    default:
        return status_name(status);
    }
}
