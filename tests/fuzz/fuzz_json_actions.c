/* POST /hunt in JSON: a byte of flags, then the body. Whatever the fast path accepts must give the
 * same actions, or the same fault, through jansson, on both planes. */
#include "node/routes/codec/json_actions.h"
#include "tests/fuzz/fuzz_actions.h"

struct decoded {
    enum status status;
    struct request_actions actions;
    struct request_fault fault;
};

static struct decoded read_actions(const struct json_request *request, enum plane plane)
{
    struct decoded decoded = {0};
    decoded.status = json_actions_read(&decoded.actions, request, FUZZ_HUNT, plane, &decoded.fault);
    if (decoded.status == STATUS_OK) {
        check_actions(&decoded.actions, plane);
    } else {
        CHECK(decoded.status == STATUS_INVALID);
        check_fault(&decoded.fault);
    }
    return decoded;
}

static void check_same(const struct decoded *a, const struct decoded *b)
{
    CHECK(a->status == b->status);
    CHECK(a->actions.count == b->actions.count);
    for (uint32_t i = 0; i < a->actions.count; i++)
        check_same_action(&a->actions.list[i], &b->actions.list[i]);
    if (a->status == STATUS_OK)
        return;
    CHECK(a->fault.status == b->fault.status);
    CHECK(strcmp(a->fault.code, b->fault.code) == 0);
    CHECK(strcmp(a->fault.field, b->fault.field) == 0);
    CHECK(strcmp(a->fault.detail, b->fault.detail) == 0);
}

/* Returns whether the request is valid on this plane. */
static bool compare_on(const struct json_request *fast, const struct json_request *slow,
                       enum plane plane)
{
    const struct decoded got = read_actions(fast, plane);
    const struct decoded expected = read_actions(slow, plane);
    check_same(&got, &expected);
    free(got.actions.list);
    free(expected.actions.list);
    return got.status == STATUS_OK;
}

static void compare(const struct json_request *fast, const uint8_t *body, size_t bytes)
{
    struct json_request slow;
    struct request_fault fault;
    CHECK(json_request_read_slow(&slow, body, bytes, fast->names_hunt, &fault) == STATUS_OK);
    CHECK(strcmp(fast->hunt.text, slow.hunt.text) == 0);
    const bool flat = compare_on(fast, &slow, PLANE_FLAT);
    const bool geo = compare_on(fast, &slow, PLANE_GEO);
    CHECK(flat || geo);
    json_request_fini(&slow);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fuzz_input input = {data, size};
    struct json_request request;
    struct request_fault fault;
    size_t bytes;
    const uint8_t flags = fuzz_u8(&input);
    const bool names_hunt = (flags & 1) == 0;
    uint8_t *body = fuzz_bytes(&input, SIZE_MAX, &bytes);
    const enum status status = json_request_read(&request, body, bytes, names_hunt, &fault);
    if (status == STATUS_OK) {
        CHECK(!names_hunt || request.hunt.text[0] != '\0');
        if (request.root == NULL) {
            compare(&request, body, bytes);
        } else {
            free(read_actions(&request, PLANE_FLAT).actions.list);
            free(read_actions(&request, PLANE_GEO).actions.list);
        }
        json_request_fini(&request);
    } else {
        CHECK(status == STATUS_INVALID);
        check_fault(&fault);
    }
    free(body);
    return 0;
}
