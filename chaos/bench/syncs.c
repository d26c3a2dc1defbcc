/* Preload library that counts the fsync and fdatasync calls of programs that do not report them:
 *
 *     CAIRN_SYNCS=FILE LD_PRELOAD=libcairn-syncs.so redis-server ...
 *
 * The first eight bytes of FILE hold the total for all processes that share it. */
#include <fcntl.h>
#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

static _Atomic uint64_t *syncs;

__attribute__((constructor)) static void find_file(void)
{
    const char *path = getenv("CAIRN_SYNCS");
    const int fd = path != NULL ? open(path, O_RDWR | O_CLOEXEC) : -1;
    if (fd < 0)
        return;
    void *data = mmap(NULL, sizeof *syncs, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
    if (data != MAP_FAILED)
        syncs = data;
    (void)close(fd);
}

static void count(void)
{
    if (syncs != NULL)
        (void)atomic_fetch_add_explicit(syncs, 1, memory_order_relaxed);
}

/* These override the C library's functions. */
int fsync(int fd)
{
    count();
    return (int)syscall(SYS_fsync, fd);
}

int fdatasync(int fd)
{
    count();
    return (int)syscall(SYS_fdatasync, fd);
}
