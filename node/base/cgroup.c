#include "node/base/cgroup.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A line of /proc/self/mountinfo (proc(5)). */
struct cgroup_mount {
    const char *group; /* the cgroup that is mounted */
    const char *at;
    const char *type;
    const char *options;
};

static uint64_t smaller(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

static FILE *open_in(const char *folder, const char *name)
{
    char path[PATH_MAX];
    const int bytes = snprintf(path, sizeof path, "%s/%s", folder, name);
    return bytes > 0 && (size_t)bytes < sizeof path ? fopen(path, "re") : NULL;
}

uint64_t cgroup_number(const char *folder, const char *name, unsigned position)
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

static bool lists(const char *list, const char *controller)
{
    for (size_t bytes = 0; *list != '\0'; list += bytes + (list[bytes] == ',')) {
        bytes = strcspn(list, ",");
        if (bytes == strlen(controller) && strncmp(list, controller, bytes) == 0)
            return true;
    }
    return false;
}

/* Finds the process's cgroup in the lines "id:controllers:path". v2 has no controllers. */
static bool find_group(char ret_group[PATH_MAX], const char *root, const char *controller, bool v2)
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
        found = rest != NULL && (v2 ? controllers[0] == '\0' : lists(controllers, controller));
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

static uint64_t limit_of_mount(const char *root, const struct cgroup_mount *mount,
                               const char *controller, cgroup_limit_fn *limit_in)
{
    char group[PATH_MAX], folder[PATH_MAX];
    const bool v2 = strcmp(mount->type, "cgroup2") == 0;
    const bool v1 = strcmp(mount->type, "cgroup") == 0 && lists(mount->options, controller);
    const char *below = (v1 || v2) && find_group(group, root, controller, v2)
                            ? path_below(group, mount->group)
                            : NULL;
    if (below == NULL)
        return CGROUP_UNLIMITED;
    const int bytes = snprintf(folder, sizeof folder, "%s%s%s", root, mount->at, below);
    if (bytes < 0 || (size_t)bytes >= sizeof folder)
        return CGROUP_UNLIMITED;
    char *top = folder + strlen(root) + strlen(mount->at);
    uint64_t lowest = limit_in(folder, v2);
    for (char *slash = strrchr(top, '/'); slash != NULL; slash = strrchr(top, '/')) {
        *slash = '\0';
        lowest = smaller(lowest, limit_in(folder, v2));
    }
    return lowest;
}

uint64_t cgroup_lowest(const char *root, const char *controller, cgroup_limit_fn *limit_in)
{
    uint64_t lowest = CGROUP_UNLIMITED;
    char *line = NULL;
    size_t capacity = 0;
    FILE *file = open_in(root, "proc/self/mountinfo");
    if (file == NULL)
        return lowest;
    while (getline(&line, &capacity, file) > 0) {
        struct cgroup_mount mount;
        if (read_mount(&mount, line))
            lowest = smaller(lowest, limit_of_mount(root, &mount, controller, limit_in));
    }
    free(line);
    (void)fclose(file);
    return lowest;
}
