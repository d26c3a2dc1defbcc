set(here "${CMAKE_CURRENT_SOURCE_DIR}")
set(root "${PROJECT_SOURCE_DIR}")

set(limit 1600)

# ./dev lint: checks that need no compiled code.
cairn_test(lint_layers lint ${limit} COMMAND "${here}/layers" "${root}")
cairn_test(lint_paths lint ${limit} COMMAND "${here}/paths" "${root}")
cairn_test(lint_durations lint ${limit} COMMAND "${here}/durations" "${root}/tests/durations.txt")
cairn_python_test(lint_pages lint ${limit} style/pages "${root}")
cairn_python_test(lint_page_imports lint ${limit} style/page_imports.py "${root}")
cairn_python_test(lint_vendor lint ${limit} style/vendor "${root}")
cairn_python_test(lint_words lint ${limit} style/words.py "${root}")
cairn_python_test(lint_chart lint ${limit} style/chart.py "${root}")
cairn_python_test(lint_secrets lint ${limit} style/test_secret_files.py)
cairn_python_test(lint_manual lint ${limit} style/test_manual.py)
cairn_python_test(lint_workflows lint ${limit} style/test_workflows.py)
cairn_python_test(lint_release_check lint ${limit} style/test_release_check.py)
cairn_python_test(lint_api_reference lint ${limit} style/reference_api.py "${root}")
cairn_python_test(lint_fault_codes lint ${limit} style/reference_faults.py "${root}")
cairn_python_test(lint_hunt_keys lint ${limit} style/reference_hunt_keys.py "${root}")
cairn_python_test(lint_availability lint ${limit} style/reference_availability.py "${root}")
cairn_test(lint_openapi lint ${limit} COMMAND "${nodejs}" "${here}/openapi.mjs" "${root}/node/routes/openapi.yaml")
foreach(linter IN ITEMS format python shell javascript)
    cairn_python_test(lint_${linter} lint ${limit} style/scripts.py "${root}" ${linter})
endforeach()
cairn_test(lint_pages_format lint ${limit} COMMAND "${nodejs}" "${root}/tests/browser/format.js")
cairn_test(lint_pages_types lint ${limit} COMMAND "${nodejs}" "${here}/page_types.mjs")

# cairn_mypy_test(NAME MYPYPATH ARGUMENTS...): all checkouts share mypy's cache.
function(cairn_mypy_test name path)
    set(cache /dev/null)
    if(CAIRN_CACHE)
        set(cache "${CAIRN_CACHE}/lint/${name}")
    endif()
    cairn_test(${name} lint ${limit} COMMAND env MYPYPATH=${path} mypy --strict "--cache-dir=${cache}" ${ARGN})
endfunction()
cairn_mypy_test(lint_chaos_types chaos/rig:tests:clients/python --explicit-package-bases --python-version 3.11
    chaos/rig chaos/rig/cairn-chaos tests/harness)
cairn_mypy_test(lint_scripts_types scripts:chaos/rig:tests:clients/python --explicit-package-bases
    --follow-imports=silent --python-version 3.11 scripts)
cairn_mypy_test(lint_python_client_types clients/python --python-version 3.8 clients/python/cairn)
cairn_mypy_test(lint_example_types docs/clients docs/clients/verify.py docs/clients/against_redis.py
    tests/integration/clients/play.py tests/integration/clients/team.py)

cairn_test(lint_checks lint ${limit} COMMAND "${here}/test_checks" "${CMAKE_C_COMPILER}" "${CMAKE_NM}" "${CMAKE_AR}")

# The static analyzer takes most of clang-tidy's time, so lint_tidy runs it on changed files only.
set(tidy style/tidy.py "${root}" "${PROJECT_BINARY_DIR}" NEEDS cairn_schema cairn_commit)
cairn_python_test(lint_tidy lint ${limit} ${tidy})
cairn_python_test(lint_analyzer lint 3600 ${tidy})
set_property(TEST lint_analyzer APPEND PROPERTY ENVIRONMENT CAIRN_ANALYZE=all)

# Checks of what was built.
cairn_test(style_symbols style 60
    COMMAND "${here}/symbols" "${CMAKE_NM}" "$<TARGET_FILE:cairn_cluster>" NEEDS cairn_cluster)
cairn_test(style_symbols_proto style 60
    COMMAND "${here}/symbols" "${CMAKE_NM}" "$<TARGET_FILE:cairn_proto>" NEEDS cairn_proto)
cairn_test(style_installed_manual style 60
    COMMAND "${here}/installed_manual" "${root}" "${CMAKE_COMMAND}" "${PROJECT_BINARY_DIR}")
cairn_test(style_calls style 60
    COMMAND "${here}/calls" "${CMAKE_NM}" "$<TARGET_OBJECTS:cairn_node>" NEEDS cairn_node)
cairn_python_test(style_cairnctl_reference style 60 style/reference_cairnctl.py "${root}" NEEDS cairnctl)
cairn_python_test(style_metrics_reference style 60 style/reference_metrics.py "${root}" NEEDS cairnd)
