#include "cluster/hunt/fault.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/hunt/definition.h"

/* Appends as many whole characters as fit, and nothing after a text that did not fit. */
static void write_text(struct hunt_fault *fault, const char *text, size_t length)
{
    const size_t space = fault->truncated ? 0 : sizeof fault->detail - 1 - strlen(fault->detail);
    strncat(fault->detail, text, utf8_prefix(text, length < space ? length : space));
    fault->truncated |= length > space;
}

static void write_argument(struct hunt_fault *fault, const char *name, struct fault_value value)
{
    char digits[24];
    (void)snprintf(digits, sizeof digits, "%lld", (long long)value.number);
    const char *text = value.text != NULL ? value.text : digits;
    const size_t start = strlen(fault->detail);
    write_text(fault, text, strlen(text));
    CHECK(fault->argument_count < FAULT_ARGUMENTS_MAX);
    fault->arguments[fault->argument_count++] =
        (struct fault_argument){name, value.number, value.text != NULL, (uint8_t)start,
                                (uint8_t)(strlen(fault->detail) - start)};
}

static void write_message(struct hunt_fault *fault, const char *at, const struct fault_value *value)
{
    for (; *at != '\0'; at++) {
        if (*at == '{' && at[1] != ' ') {
            write_argument(fault, at + 1, *value++);
            at += strcspn(at, "}");
        } else if (*at == '<' && value->number == 0 && (value->text == NULL || !value->text[0])) {
            value++;
            at += strcspn(at, ">");
        } else if (*at != '<' && *at != '>') {
            const size_t length = 1 + strcspn(at + 1, "{<>");
            write_text(fault, at, length);
            at += length - 1;
        }
    }
}

struct hunt_fault fault_make(const char *row, const char *message,
                             const struct fault_value values[FAULT_ARGUMENTS_MAX])
{
    struct hunt_fault fault = {.row = row};
    write_message(&fault, message, values);
    return fault;
}

void fault_append(struct hunt_fault *fault, const char *clause, const char *text)
{
    write_message(fault, clause, (struct fault_value[FAULT_ARGUMENTS_MAX]){{.text = text}});
}

size_t fault_code_length(const struct hunt_fault *fault)
{
    const char *wording = strstr(fault->row, "__");
    return wording != NULL ? (size_t)(wording - fault->row) : strlen(fault->row);
}

struct fault_field fault_field(const char *format, ...)
{
    struct fault_field field;
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(field.text, sizeof field.text, format, arguments);
    va_end(arguments);
    return field;
}
