/* Fuzz target for number formats, far faster than a whole workbook. The input is a number, and then
 * a text that serves both as a code and as what a sheet shows. Results are valid UTF-8. */
#include <math.h>

#include "cluster/base/utf8.h"
#include "node/import/shown_number.h"
#include "tests/fuzz/fuzz.h"

static void check_text(const char *text)
{
    CHECK(utf8_prefix(text, strlen(text)) == strlen(text));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char input[NUMBER_SHOWN_BYTES] = "", shown[NUMBER_SHOWN_BYTES], *code;
    if (size == 0 || size >= sizeof input)
        return 0;
    memcpy(input, data, size);
    const double value = strtod(input, &code);
    if (!isfinite(value) || utf8_prefix(code, strlen(code)) != strlen(code))
        return 0;
    (void)number_format_read(code);
    if (number_format_show_text(shown, code, "é"))
        check_text(shown);
    if (number_format_show(shown, code, value) && shown_number_simplify(shown, value))
        check_text(shown);
    memcpy(shown, code, strlen(code) + 1);
    if (shown_number_simplify(shown, value))
        check_text(shown);
    return 0;
}
