/* Fuzzes the body of a preview, and plays whatever is accepted. The response must be JSON with one
 * result for each action, and no prize may be left pending. */
#include <jansson.h>

#include "node/routes/views/json_preview.h"
#include "tests/fuzz/fuzz_actions.h"

static void check_answer(const struct json_preview *request)
{
    static char no_tiles[] = "";
    static const struct config config = {.http.map_tiles = no_tiles};
    struct json_text text = {0};
    json_preview_answer(&text, request, &config);
    CHECK(json_text_ok(&text));
    json_t *root = json_loadb(text.data, text.used, JSON_REJECT_DUPLICATES, NULL);
    const json_t *pending = json_object_get(json_object_get(root, "player"), "pending");
    CHECK(json_is_array(pending) && json_array_size(pending) == 0);
    CHECK(json_array_size(json_object_get(root, "results")) == request->actions.count);
    json_decref(root);
    json_text_fini(&text);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct json_preview request = {.real_ms = INT64_C(1800000000000)};
    CHECK(name_set(&request.hunt, "h", 1) == STATUS_OK);
    const enum status status = json_preview_read(&request, data, size);
    CHECK(status == STATUS_OK || status == STATUS_INVALID);
    if (status == STATUS_OK)
        check_answer(&request);
    else if (request.faults.count == 0)
        check_fault(&request.fault);
    json_preview_fini(&request);
    return 0;
}
