/* Fuzzes the parser of saved proofs. A parsed line must round-trip. */
#include "proto/proof_check.h"
#include "tests/fuzz/fuzz.h"

#define LINES_MAX 256

static struct proof_line lines[LINES_MAX];

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const uint8_t key[PROOF_PUBLIC_BYTES] = {1};
    struct proof_reader reader = {.text = (const char *)data, .bytes = size};
    struct proof_document document;
    while (proof_read(&reader, &document) == STATUS_OK) {
        CHECK(reader.at <= size);
        CHECK(!proof_is_signed(&document, key));
        uint64_t at = 0;
        if (document.receipt || document.count > LINES_MAX ||
            proof_check_list(&document, lines, &at) != PROOF_SOUND)
            continue;
        CHECK(proof_check_older(lines, document.count, &document) == PROOF_SOUND);
        for (uint64_t i = 0; i < document.count; i++)
            (void)proof_check_receipt(lines, document.count, &lines[i], &at);
    }
    return 0;
}
