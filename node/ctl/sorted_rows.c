#include "node/ctl/sorted_rows.h"

#include <stdlib.h>
#include <unistd.h>

#define FIRST_CAPACITY 1024
#define COPY_BYTES     1024

struct sorted_row {
    uint64_t offset;
    uint32_t bytes;
    uint32_t key;
};

bool sorted_rows_open(struct sorted_rows *rows, const char *path)
{
    *rows = (struct sorted_rows){0};
    if (unfinished_open(&rows->file, path, 0600))
        rows->stream = unfinished_stream(&rows->file);
    return rows->stream != NULL;
}

static bool make_space(struct sorted_rows *rows)
{
    if (rows->count < rows->capacity)
        return true;
    const size_t capacity = rows->capacity > 0 ? 2 * rows->capacity : FIRST_CAPACITY;
    struct sorted_row *index = realloc(rows->index, capacity * sizeof *index);
    if (index == NULL)
        return false;
    rows->index = index;
    rows->capacity = capacity;
    return true;
}

void sorted_rows_add(struct sorted_rows *rows, uint32_t key)
{
    const off_t end = ftello(rows->stream);
    rows->failed = rows->failed || end < 0 || !make_space(rows);
    if (rows->failed)
        return;
    rows->index[rows->count++] = (struct sorted_row){
        .offset = rows->bytes, .bytes = (uint32_t)((uint64_t)end - rows->bytes), .key = key};
    rows->bytes = (uint64_t)end;
}

static int by_key(const void *left, const void *right)
{
    const struct sorted_row *a = left, *b = right;
    if (a->key != b->key)
        return a->key < b->key ? -1 : 1;
    return (a->offset > b->offset) - (a->offset < b->offset);
}

static bool copy_row(int fd, const struct sorted_row *row, FILE *out)
{
    char buffer[COPY_BYTES];
    for (size_t done = 0; done < row->bytes;) {
        const size_t left = row->bytes - done;
        const ssize_t got = pread(fd, buffer, left < sizeof buffer ? left : sizeof buffer,
                                  (off_t)(row->offset + done));
        if (got <= 0 || fwrite(buffer, 1, (size_t)got, out) != (size_t)got)
            return false;
        done += (size_t)got;
    }
    return true;
}

bool sorted_rows_copy(struct sorted_rows *rows, FILE *out)
{
    if (rows->failed || fflush(rows->stream) != 0 || ferror(rows->stream) != 0)
        return false;
    if (rows->count > 0)
        qsort(rows->index, rows->count, sizeof *rows->index, by_key);
    for (size_t i = 0; i < rows->count; i++) {
        if (!copy_row(rows->file.fd, &rows->index[i], out))
            return false;
    }
    return true;
}

void sorted_rows_close(struct sorted_rows *rows)
{
    if (rows->stream != NULL)
        (void)fclose(rows->stream);
    unfinished_close(&rows->file);
    free(rows->index);
    *rows = (struct sorted_rows){0};
}
