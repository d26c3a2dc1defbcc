#include "tests/lib/scratch.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

static void ignore(void *context, uint64_t write_seq, enum status status)
{
    (void)context;
    (void)write_seq;
    (void)status;
}

struct store_settings scratch_settings(const char *path)
{
    return (struct store_settings){.path = path, .completed = ignore};
}

void scratch_init(struct scratch *scratch, const char *name)
{
    *scratch = (struct scratch){.store = NULL};
    folder_make(scratch->folder, name);
    (void)snprintf(scratch->path, sizeof scratch->path, "%s/log", scratch->folder);
    scratch->settings = scratch_settings(scratch->path);
}

int scratch_fini(struct scratch *scratch)
{
    scratch_close(scratch);
    return folder_remove(scratch->folder);
}

void scratch_open(struct scratch *scratch)
{
    struct store_error error = {.text = ""};
    scratch_close(scratch);
    if (store_open(&scratch->store, &scratch->settings, &error) != STATUS_OK)
        fail_msg("%s", error.text);
}

void scratch_close(struct scratch *scratch)
{
    store_close(scratch->store);
    scratch->store = NULL;
}

void scratch_submit(struct scratch *scratch)
{
    assert_int_equal(store_submit(scratch->store, ++scratch->write_seq), STATUS_OK);
    assert_int_equal(store_drain(scratch->store), STATUS_OK);
}
