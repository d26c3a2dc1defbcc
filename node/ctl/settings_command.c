/* The `settings` commands: show the cluster's settings, and change one. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/bounds.h"
#include "node/ctl/commands.h"
#include "node/ctl/print.h"

#define TARGET "/v1/cluster/settings"
#define PREFIX "cluster."

static void show_settings(const json_t *settings)
{
    static const char *const fixed[] = {"ranges", "epoch_ms", "replace_after_ms"};
    const char *zone = print_text(settings, "preferred_zone");
    for (size_t i = 0; i < sizeof fixed / sizeof fixed[0]; i++)
        (void)printf("%-17s %lld (fixed)\n", fixed[i], print_integer(settings, fixed[i]));
    (void)printf("%-17s %lld\n", "replicas", print_integer(settings, "replicas"));
    (void)printf("%-17s %lld\n", "players_max", print_integer(settings, "players_max"));
    (void)printf("%-17s %lld\n", "round_trip_ms", print_integer(settings, "round_trip_ms"));
    (void)printf("%-17s ", "preferred_zone");
    print_clean(stdout, zone[0] != '\0' ? zone : "(none)");
    (void)fputc('\n', stdout);
}

int ctl_settings(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    (void)arguments;
    struct ctl_answer answer = ctl_get(ctl, TARGET);
    return ctl_finish(ctl, &answer, show_settings);
}

/* Anything but plain digits is sent as a string, so that the node's error names the valid values.
 */
static json_t *parse_value(const char *key, const char *text)
{
    const size_t digits = strspn(text, "0123456789");
    if (strcmp(key, "preferred_zone") != 0 && digits > 0 && text[digits] == '\0')
        return json_integer(strtoll(text, NULL, 10));
    return json_string(text);
}

/* Returns true without asking if `value` is no possible rise, which the node accepts or explains.
 */
static bool confirm_replicas(struct ctl *ctl, const char *value, struct ctl_answer *ret_refusal)
{
    const struct ctl_answer settings = ctl_get(ctl, TARGET);
    if (!settings.ok) {
        *ret_refusal = settings;
        return false;
    }
    const long long before = print_integer(settings.json, "replicas"),
                    after = strtoll(value, NULL, 10);
    json_decref(settings.json);
    if (before < 1 || after <= before || after > REPLICAS_MAX || after % 2 == 0)
        return true;
    char typed[16] = "";
    (void)fprintf(stderr,
                  "Raising replicas from %lld to %lld is permanent. The ranges then need %lld%% "
                  "more memory and disk in all, the cluster takes fewer claims per second, and it "
                  "can no longer shrink below %lld nodes.\nType the new value to confirm: ",
                  before, after, 100 * (after - before) / before, after);
    if (fgets(typed, sizeof typed, stdin) != NULL && strtoll(typed, NULL, 10) == after)
        return true;
    *ret_refusal = ctl_problem("nothing was changed");
    return false;
}

int ctl_set_setting(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    const char *key = arguments->words[0];
    if (strncmp(key, PREFIX, strlen(PREFIX)) == 0)
        key += strlen(PREFIX);
    struct ctl_answer answer;
    if (strcmp(key, "replicas") == 0 && !arguments->yes &&
        !confirm_replicas(ctl, arguments->words[1], &answer))
        return ctl_finish(ctl, &answer, show_settings);
    json_t *body = json_pack("{s:o}", key, parse_value(key, arguments->words[1]));
    char *text = body != NULL ? json_dumps(body, JSON_COMPACT) : NULL;
    answer = text != NULL ? ctl_send(ctl, &(struct ctl_request){.method = "PATCH",
                                                                .target = TARGET,
                                                                .content_type = "application/json",
                                                                .body = text,
                                                                .body_bytes = strlen(text)})
                          : ctl_problem("the key or the value is not UTF-8");
    free(text);
    json_decref(body);
    return ctl_finish(ctl, &answer, show_settings);
}
