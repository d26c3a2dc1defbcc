#include "node/base/cpus.h"

#include <limits.h>
#include <sched.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The most that Linux can be built for. A smaller mask makes sched_getaffinity fail. */
#define MASK_CPUS 8192

/* A line of /proc/self/mountinfo (proc(5)). */
struct cgroup_mount {
    const char *group; /* the cgroup that is mounted */
    const char *at;
    const char *type;
    const char *options;
};

static uint32_t smaller(uint32_t a, uint32_t b)
{
    return a < b ? a : b;
}

static FILE *open_in(const char *folder, const char *name)
{
    char path[PATH_MAX];
    const int bytes = snprintf(path, sizeof path, "%s/%s", folder, name);
    return bytes > 0 && (size_t)bytes < sizeof path ? fopen(path, "re") : NULL;
}

/* Returns the file's number at this position, or 0. "max" and -1, which mean no limit, give 0. */
static uint64_t read_number(const char *folder, const char *name, unsigned position)
{
    char line[64] = "";
    FILE *file = open_in(folder, name);
    if (file == NULL)
        return 0;
    char *at = fgets(line, sizeof line, file);
    (void)fclose(file);
    long long number = 0;
    for (unsigned i = 0; at != NULL && i <= position; i++)
        number = strtoll(at, &at, 10);
    return number > 0 ? (uint64_t)number : 0;
}

static uint32_t quota_in(const char *folder, bool v2)
{
    const uint64_t quota_us = read_number(folder, v2 ? "cpu.max" : "cpu.cfs_quota_us", 0);
    const uint64_t period_us =
        read_number(folder, v2 ? "cpu.max" : "cpu.cfs_period_us", v2 ? 1 : 0);
    if (quota_us == 0 || period_us == 0 || quota_us / period_us >= CPUS_UNLIMITED)
        return CPUS_UNLIMITED;
    return (uint32_t)(quota_us / period_us);
}

static bool lists_cpu(const char *list)
{
    for (size_t bytes = 0; *list != '\0'; list += bytes + (list[bytes] == ',')) {
        bytes = strcspn(list, ",");
        if (bytes == 3 && strncmp(list, "cpu", 3) == 0)
            return true;
    }
    return false;
}

/* Finds the process's cgroup in the lines "id:controllers:path". v2 has no controllers. */
static bool find_group(char ret_group[PATH_MAX], const char *root, bool v2)
{
    char line[PATH_MAX];
    bool found = false;
    FILE *file = open_in(root, "proc/self/cgroup");
    if (file == NULL)
        return false;
    while (!found && fgets(line, sizeof line, file) != NULL) {
        char *rest = line;
        (void)strsep(&rest, ":");
        const char *controllers = strsep(&rest, ":");
        found = rest != NULL && (v2 ? controllers[0] == '\0' : lists_cpu(controllers));
        if (found)
            (void)snprintf(ret_group, PATH_MAX, "%s", strsep(&rest, "\n"));
    }
    (void)fclose(file);
    return found;
}

/* Decodes the octal escapes of a path in place: systemd's unit names contain backslashes. */
static const char *unescape(char *text)
{
    char *to = text;
    for (const char *at = text; *at != '\0'; at++) {
        if (*at == '\\' && strspn(at + 1, "01234567") >= 3) {
            *to++ = (char)((at[1] - '0') * 64 + (at[2] - '0') * 8 + (at[3] - '0'));
            at += 3;
        } else {
            *to++ = *at;
        }
    }
    *to = '\0';
    return text;
}

static bool read_mount(struct cgroup_mount *ret_mount, char *line)
{
    char *fields[5];
    char *rest = strstr(line, " - ");
    if (rest == NULL)
        return false;
    *rest = '\0';
    rest += strlen(" - ");
    for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++)
        fields[i] = strsep(&line, " ");
    const char *type = strsep(&rest, " ");
    (void)strsep(&rest, " ");
    if (fields[4] == NULL || rest == NULL)
        return false;
    *ret_mount =
        (struct cgroup_mount){unescape(fields[3]), unescape(fields[4]), type, strsep(&rest, "\n")};
    return true;
}

/* Returns the part of `group` below the mounted cgroup, or NULL if it is not in there. */
static const char *path_below(const char *group, const char *mounted)
{
    const size_t bytes = strcmp(mounted, "/") == 0 ? 0 : strlen(mounted);
    const bool inside =
        strncmp(group, mounted, bytes) == 0 && (group[bytes] == '/' || group[bytes] == '\0');
    return inside ? group + bytes : NULL;
}

static uint32_t quota_of_mount(const char *root, const struct cgroup_mount *mount)
{
    char group[PATH_MAX], folder[PATH_MAX];
    const bool v2 = strcmp(mount->type, "cgroup2") == 0;
    const bool v1 = strcmp(mount->type, "cgroup") == 0 && lists_cpu(mount->options);
    const char *below =
        (v1 || v2) && find_group(group, root, v2) ? path_below(group, mount->group) : NULL;
    if (below == NULL)
        return CPUS_UNLIMITED;
    const int bytes = snprintf(folder, sizeof folder, "%s%s%s", root, mount->at, below);
    if (bytes < 0 || (size_t)bytes >= sizeof folder)
        return CPUS_UNLIMITED;
    char *top = folder + strlen(root) + strlen(mount->at);
    uint32_t lowest = quota_in(folder, v2);
    for (char *slash = strrchr(top, '/'); slash != NULL; slash = strrchr(top, '/')) {
        *slash = '\0';
        lowest = smaller(lowest, quota_in(folder, v2));
    }
    return lowest;
}

uint32_t cpus_quota(const char *root)
{
    uint32_t lowest = CPUS_UNLIMITED;
    char *line = NULL;
    size_t capacity = 0;
    FILE *file = open_in(root, "proc/self/mountinfo");
    if (file == NULL)
        return lowest;
    while (getline(&line, &capacity, file) > 0) {
        struct cgroup_mount mount;
        if (read_mount(&mount, line))
            lowest = smaller(lowest, quota_of_mount(root, &mount));
    }
    free(line);
    (void)fclose(file);
    return lowest;
}

uint32_t cpus_available(void)
{
    cpu_set_t mask[MASK_CPUS / CPU_SETSIZE];
    const int allowed =
        sched_getaffinity(0, sizeof mask, mask) == 0 ? CPU_COUNT_S(sizeof mask, mask) : 1;
    const uint32_t cpus = smaller((uint32_t)allowed, cpus_quota(""));
    return cpus > 0 ? cpus : 1;
}
