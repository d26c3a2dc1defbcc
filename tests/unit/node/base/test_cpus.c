/* tests/unit/node/base/test_cpus.c -- CPU quotas, read from copies of /proc and the cgroup file
 * systems, and the affinity mask. */
#include <sched.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "cluster/base/rng.h"
#include "node/base/cpus.h"
#include "node/base/memory_limit.h"
#include "tests/lib/folder.h"
#include "tests/lib/test.h"

#define OTHER_MOUNT "22 1 8:1 / / rw,relatime shared:1 - ext4 /dev/sda1 rw\n"
#define V2_MOUNT "30 22 0:26 / /sys/fs/cgroup rw,nosuid shared:4 - cgroup2 cgroup2 rw,nsdelegate\n"

static char root[FOLDER_BYTES];

static int set_up(void **state)
{
    (void)state;
    folder_make(root, "cpus");
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    (void)folder_remove(root);
    return 0;
}

TEST_FIXTURE(set_up, tear_down);

static void put(const char *name, const char *text)
{
    char path[FOLDER_BYTES + 256];
    (void)snprintf(path, sizeof path, "%s/%s", root, name);
    for (char *at = strchr(path + strlen(root) + 1, '/'); at != NULL; at = strchr(at + 1, '/')) {
        *at = '\0';
        (void)mkdir(path, 0700);
        *at = '/';
    }
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    assert_true(fputs(text, file) >= 0);
    assert_int_equal(fclose(file), 0);
}

TEST(without_files_or_limits_there_is_no_quota)
{
    assert_int_equal(cpus_quota(root), CPUS_UNLIMITED);
    put("proc/self/mountinfo", OTHER_MOUNT V2_MOUNT);
    assert_int_equal(cpus_quota(root), CPUS_UNLIMITED);
    put("proc/self/cgroup", "0::/a\n");
    put("sys/fs/cgroup/a/cpu.max", "max 100000\n");
    assert_int_equal(cpus_quota(root), CPUS_UNLIMITED);
}

TEST(a_container_has_its_quota_rounded_down)
{
    put("proc/self/mountinfo", OTHER_MOUNT V2_MOUNT);
    put("proc/self/cgroup", "0::/\n");
    put("sys/fs/cgroup/cpu.max", "450000 100000\n");
    assert_int_equal(cpus_quota(root), 4);
    put("sys/fs/cgroup/cpu.max", "50000 100000\n");
    assert_int_equal(cpus_quota(root), 0);
}

TEST(the_lowest_quota_of_all_ancestors_counts)
{
    put("proc/self/mountinfo", V2_MOUNT);
    put("proc/self/cgroup", "0::/system.slice/games.slice/cairn:1.service\n");
    put("sys/fs/cgroup/system.slice/games.slice/cairn:1.service/cpu.max", "900000 100000\n");
    put("sys/fs/cgroup/system.slice/other.service/cpu.max", "100000 100000\n");
    assert_int_equal(cpus_quota(root), 9);
    put("sys/fs/cgroup/system.slice/cpu.max", "300000 50000\n");
    assert_int_equal(cpus_quota(root), 6);
}

/* Without a cgroup namespace, the container's own group is what is mounted. */
TEST(v1_is_read_from_the_mount_of_the_cpu_controller)
{
    put("proc/self/mountinfo",
        "31 22 0:27 /a\\134x2db /sys/fs/cgroup/cpuset ro - cgroup cgroup rw,cpuset\n"
        "32 22 0:28 /a\\134x2db /sys/fs/cgroup/cpu,cpuacct ro - cgroup cgroup rw,cpu,cpuacct\n");
    put("proc/self/cgroup", "5:cpuset:/other\n4:cpuacct,cpu:/a\\x2db\n0::/\n");
    put("sys/fs/cgroup/cpuset/cpu.cfs_quota_us", "100000\n");
    put("sys/fs/cgroup/cpuset/cpu.cfs_period_us", "100000\n");
    put("sys/fs/cgroup/cpu,cpuacct/cpu.cfs_quota_us", "-1\n");
    put("sys/fs/cgroup/cpu,cpuacct/cpu.cfs_period_us", "100000\n");
    assert_int_equal(cpus_quota(root), CPUS_UNLIMITED);
    put("sys/fs/cgroup/cpu,cpuacct/cpu.cfs_quota_us", "500000\n");
    assert_int_equal(cpus_quota(root), 5);
    put("proc/self/cgroup", "4:cpu,cpuacct:/a\\x2dbc\n");
    assert_int_equal(cpus_quota(root), CPUS_UNLIMITED);
}

static void put_damaged(struct rng *rng, const char *name, const char *text)
{
    static const char bytes[] = " -:/\\\n,0";
    char copy[256];
    (void)snprintf(copy, sizeof copy, "%s", text);
    for (uint64_t count = rng_below(rng, 4); count > 0; count--)
        copy[rng_below(rng, strlen(text))] = bytes[rng_below(rng, sizeof bytes)];
    put(name, copy);
}

TEST(damaged_files_give_the_quota_or_none)
{
    struct rng rng;
    rng_init(&rng, 1);
    put("sys/fs/cgroup/a/cpu.max", "300000 100000\n");
    for (int i = 0; i < 1000; i++) {
        put_damaged(&rng, "proc/self/mountinfo", V2_MOUNT);
        put_damaged(&rng, "proc/self/cgroup", "1:cpu:/b\n0::/a\n");
        const uint32_t quota = cpus_quota(root);
        assert_true(quota == 3 || quota == CPUS_UNLIMITED);
    }
}

TEST_WITH(the_affinity_mask_limits_the_cpus, NULL, NULL)
{
    cpu_set_t all, one;
    assert_int_equal(sched_getaffinity(0, sizeof all, &all), 0);
    const uint32_t allowed = (uint32_t)CPU_COUNT(&all), quota = cpus_quota("");
    assert_int_equal(cpus_available(), quota >= allowed ? allowed : quota > 0 ? quota : 1);
    CPU_ZERO(&one);
    CPU_SET((size_t)sched_getcpu(), &one);
    assert_int_equal(sched_setaffinity(0, sizeof one, &one), 0);
    assert_int_equal(cpus_available(), 1);
    assert_int_equal(sched_setaffinity(0, sizeof all, &all), 0);
}

TEST(the_memory_limit_is_the_lowest_of_the_cgroups_and_the_machine)
{
    const uint64_t machine = memory_limit_bytes(root);
    assert_in_range(machine, 1 << 28, UINT64_C(1) << 50);
    put("proc/self/mountinfo", V2_MOUNT "31 22 0:27 / /v1 rw - cgroup cgroup rw,memory\n");
    put("proc/self/cgroup", "4:memory:/c\n0::/pod/container\n");
    put("sys/fs/cgroup/pod/container/memory.max", "max\n");
    put("v1/c/memory.limit_in_bytes", "9223372036854771712\n");
    assert_int_equal(memory_limit_bytes(root), machine);
    put("sys/fs/cgroup/pod/memory.max", "268435456\n");
    assert_int_equal(memory_limit_bytes(root), 1 << 28);
    put("v1/c/memory.limit_in_bytes", "134217728\n");
    assert_int_equal(memory_limit_bytes(root), 1 << 27);
}
