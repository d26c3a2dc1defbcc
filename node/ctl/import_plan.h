/* node/ctl/import_plan.h -- The plan and the rows of an import (import_json.h), on stderr. */
#ifndef CAIRN_NODE_CTL_IMPORT_PLAN_H
#define CAIRN_NODE_CTL_IMPORT_PLAN_H

#include <jansson.h>

#include "node/import/places.h"

void import_plan_print(const json_t *report);

/* Prints the flags of each option of an unclear table, with the row that they give. */
void import_plan_print_options(const json_t *report, const struct plan_request *request);

/* Prints the questions that do not stop an import, and the flag that answers them. */
void import_plan_print_questions(const struct import_places *places, const char *file);

#endif
