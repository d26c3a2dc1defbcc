#include "node/replay/against_waiting.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "cluster/base/check.h"

#define BLOCK_CLAIMS UINT32_C(16384)
#define BLOCK_BYTES  (BLOCK_CLAIMS * sizeof(struct against_judged))

void against_waiting_init(struct against_waiting *waiting)
{
    *waiting = (struct against_waiting){.first = 1, .end = 1, .begin = 1};
}

static void free_block(struct against_judged *block)
{
    if (block != NULL)
        (void)munmap(block, BLOCK_BYTES);
}

void against_waiting_fini(struct against_waiting *waiting)
{
    for (uint32_t i = 0; i < waiting->count; i++)
        free_block(waiting->blocks[i]);
    free_block(waiting->spare);
    free(waiting->blocks);
    *waiting = (struct against_waiting){0};
}

const char *against_waiting_folder(void)
{
    const char *folder = getenv("TMPDIR");
    return folder != NULL && folder[0] != '\0' ? folder : "/var/tmp";
}

/* Allocates the file's space up front, because a mapped page without backing would raise SIGBUS. */
static struct against_judged *map_file(int fd)
{
    const int error = posix_fallocate(fd, 0, (off_t)BLOCK_BYTES);
    if (error != 0) {
        errno = error;
        return NULL;
    }
    void *block = mmap(NULL, BLOCK_BYTES, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
    return block != MAP_FAILED ? block : NULL;
}

static struct against_judged *new_block(void)
{
    char path[4096];
    const int length =
        snprintf(path, sizeof path, "%s/cairn-replay-XXXXXX", against_waiting_folder());
    if (length < 0 || (size_t)length >= sizeof path) {
        errno = ENAMETOOLONG;
        return NULL;
    }
    const int fd = mkostemp(path, O_CLOEXEC);
    if (fd < 0)
        return NULL;
    (void)unlink(path);
    struct against_judged *block = map_file(fd);
    const int error = errno;
    (void)close(fd);
    errno = error;
    return block;
}

static enum status add_block(struct against_waiting *waiting)
{
    if (waiting->count == waiting->capacity) {
        const uint32_t capacity = 2 * waiting->capacity + 16;
        struct against_judged **more =
            reallocarray(waiting->blocks, capacity, sizeof(struct against_judged *));
        if (more == NULL)
            return STATUS_NO_MEMORY;
        waiting->blocks = more;
        waiting->capacity = capacity;
    }
    struct against_judged *block = waiting->spare != NULL ? waiting->spare : new_block();
    if (block == NULL)
        return STATUS_IO;
    waiting->spare = NULL;
    waiting->blocks[waiting->count++] = block;
    return STATUS_OK;
}

enum status against_waiting_add(struct against_waiting *waiting, struct against_judged **ret_claim)
{
    if (waiting->end - waiting->begin == (uint64_t)waiting->count * BLOCK_CLAIMS) {
        const enum status status = add_block(waiting);
        if (status != STATUS_OK)
            return status;
    }
    waiting->end++;
    *ret_claim = against_waiting_at(waiting, waiting->end - 1);
    memset(*ret_claim, 0, sizeof **ret_claim);
    return STATUS_OK;
}

struct against_judged *against_waiting_at(const struct against_waiting *waiting, uint64_t number)
{
    CHECK(number >= waiting->first);
    CHECK(number < waiting->end);
    const uint64_t at = number - waiting->begin;
    return &waiting->blocks[at / BLOCK_CLAIMS][at % BLOCK_CLAIMS];
}

void against_waiting_drop(struct against_waiting *waiting)
{
    CHECK(waiting->first < waiting->end);
    waiting->first++;
    if (waiting->first - waiting->begin < BLOCK_CLAIMS)
        return;
    free_block(waiting->spare);
    waiting->spare = waiting->blocks[0];
    waiting->count--;
    memmove(waiting->blocks, waiting->blocks + 1, waiting->count * sizeof(struct against_judged *));
    waiting->begin = waiting->first;
}
