/* The memory of the nodes' cores, against the allowances in docs/sizing.md. All nodes share one
 * heap, so a forked process frees one core after another, and measures what each returns. A
 * sanitizer replaces the allocator and adds memory of its own, so nothing is measured under one. */
#include <fcntl.h>
#include <malloc.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster/base/check.h"
#include "node/base/sanitized.h"
#include "tests/sim/world/world_internal.h"

#define MIB (UINT64_C(1) << 20)

/* Small blocks stay resident when they are freed, and large ones are hardly touched (memory.c). So
 * this falls by the size of a small block, and by the resident part of a large one. */
static int64_t heap_bytes(void)
{
    char text[128] = {0}, *resident;
    const int file = open("/proc/self/statm", O_RDONLY | O_CLOEXEC);
    CHECK(file >= 0 && read(file, text, sizeof text - 1) > 0 && close(file) == 0);
    (void)strtoll(text, &resident, 10);
    return (int64_t)mallinfo2().uordblks + strtoll(resident, NULL, 10) * sysconf(_SC_PAGESIZE);
}

static void measure(const struct world *world, uint64_t ret_bytes[WORLD_NODES_MAX])
{
    const ssize_t size = WORLD_NODES_MAX * sizeof *ret_bytes;
    int ends[2];
    CHECK(pipe(ends) == 0);
    const pid_t child = fork();
    CHECK(child >= 0);
    if (child == 0) {
        for (uint32_t i = 0; i < world->options.nodes; i++) {
            const int64_t before = heap_bytes();
            cluster_free(world->nodes[i].core);
            const int64_t freed = before - heap_bytes();
            ret_bytes[i] = freed > 0 ? (uint64_t)freed : 0;
        }
        _exit(write(ends[1], ret_bytes, (size_t)size) != size);
    }
    CHECK(close(ends[1]) == 0 && read(ends[0], ret_bytes, (size_t)size) == size);
    CHECK(close(ends[0]) == 0 && waitpid(child, NULL, 0) == child);
}

/* The few thousand players, finds and corrections of a world fit into the node's own allowance. */
static uint64_t allowance(const struct node *node)
{
    struct cluster_memory memory;
    cluster_memory(node->core, &memory);
    return 64 * MIB + system_files_bytes(cluster_system(node->core)) + memory.ledgers_bytes;
}

void memory_check(struct world *world)
{
    uint64_t bytes[WORLD_NODES_MAX] = {0};
    if (SANITIZED || world->report->failed)
        return;
    measure(world, bytes);
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const uint64_t most = allowance(&world->nodes[i]);
        world_trace(world, "n%u: %u KiB of memory", i + 1, (unsigned)(bytes[i] >> 10));
        if (bytes[i] > most)
            world_fail(world, "G14: n%u takes %u MiB of memory, above its bound of %u MiB", i + 1,
                       (unsigned)(bytes[i] / MIB), (unsigned)(most / MIB));
    }
}
