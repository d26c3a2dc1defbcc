/* Fuzz target for S3's responses. What the parser passes on is bounded and terminated, an error's
 * code is plain, and a listing that is cut short is never mistaken for a whole one. */
#include <ctype.h>

#include "node/photos/photo_store.h"
#include "node/photos/s3_xml.h"
#include "tests/fuzz/fuzz.h"

static void on_key(void *context, const char *key)
{
    struct photo_key parts;
    char again[PHOTO_KEY_BYTES];
    (void)context;
    CHECK(strlen(key) < S3_TEXT_BYTES);
    if (!photo_key_parse(&parts, key))
        return;
    photo_key_format(again, parts.instance, &parts.id);
    CHECK(strncmp(key, again, strlen(again)) == 0);
    CHECK(parts.temporary == (strcmp(key, again) != 0));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const char end[] = "</ListBucketResult>";
    struct s3_document document = {.on_key = on_key};
    const bool valid = s3_xml_parse(&document, (const char *)data, size);
    CHECK(memchr(document.code, 0, sizeof document.code) != NULL);
    for (const char *at = document.code; *at != '\0'; at++)
        CHECK(isalnum((unsigned char)*at));
    if (valid && size >= strlen(end) && memcmp(data + size - strlen(end), end, strlen(end)) == 0)
        CHECK(!s3_xml_parse(&document, (const char *)data, size - strlen(end)));
    return 0;
}
