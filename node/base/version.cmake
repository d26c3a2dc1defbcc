# cmake -DROOT=source-tree -DOUTPUT=file.c -P version.cmake
# Writes the commit into a C file, which is touched only if the commit has changed.

# --git-dir keeps git from searching parent directories, which may belong to another repository.
execute_process(COMMAND git "--git-dir=${ROOT}/.git" rev-parse --verify --short=7 HEAD
    RESULT_VARIABLE result OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
if(NOT result EQUAL 0)
    set(commit unknown)
endif()
file(CONFIGURE OUTPUT "${OUTPUT}" @ONLY CONTENT [[
#include "node/base/option.h"

const char option_commit[] = "@commit@";
]])
