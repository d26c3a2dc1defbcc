#include "node/base/cpus.h"

#include <sched.h>

#include "node/base/cgroup.h"

/* The most that Linux can be built for. A smaller mask makes sched_getaffinity fail. */
#define MASK_CPUS 8192

static uint64_t quota_in(const char *folder, bool v2)
{
    const uint64_t quota_us = cgroup_number(folder, v2 ? "cpu.max" : "cpu.cfs_quota_us", 0);
    const uint64_t period_us =
        cgroup_number(folder, v2 ? "cpu.max" : "cpu.cfs_period_us", v2 ? 1 : 0);
    if (quota_us == 0 || period_us == 0)
        return CGROUP_UNLIMITED;
    return quota_us / period_us;
}

uint32_t cpus_quota(const char *root)
{
    const uint64_t quota = cgroup_lowest(root, "cpu", quota_in);
    return quota < CPUS_UNLIMITED ? (uint32_t)quota : CPUS_UNLIMITED;
}

uint32_t cpus_available(void)
{
    cpu_set_t mask[MASK_CPUS / CPU_SETSIZE];
    const int allowed =
        sched_getaffinity(0, sizeof mask, mask) == 0 ? CPU_COUNT_S(sizeof mask, mask) : 1;
    const uint32_t quota = cpus_quota("");
    const uint32_t cpus = quota < (uint32_t)allowed ? quota : (uint32_t)allowed;
    return cpus > 0 ? cpus : 1;
}
