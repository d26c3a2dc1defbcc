/* The memory of the nodes' cores, against the allowances in docs/sizing.md. All nodes share one
 * heap, so a forked process frees one core after another, and measures what each returns. Under a
 * sanitizer, which replaces the allocator, that is nothing. */
#include <malloc.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster/base/check.h"
#include "cluster/ranges/range_state.h"
#include "tests/sim/world_internal.h"

#define MIB (UINT64_C(1) << 20)

static uint64_t heap_bytes(void)
{
    const struct mallinfo2 info = mallinfo2();
    return info.uordblks + info.hblkhd;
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
            const uint64_t before = heap_bytes();
            cluster_free(world->nodes[i].core);
            ret_bytes[i] = before - heap_bytes();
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
    if (world->report->failed)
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
