foreach(name IN ITEMS scale versus moves envelope disk rows paired)
    cairn_python_test(unit_bench_${name} unit 60 bench/test_${name}.py)
endforeach()

# The benchmarks in their shortest form: they must measure everything, however slow the result.
function(cairn_bench_test name)
    cairn_python_test(integration_${name} integration 240 bench ${ARGN}
        --bin "${PROJECT_BINARY_DIR}/bin" --out "${PROJECT_BINARY_DIR}/${name}" NEEDS programs)
endfunction()
cairn_bench_test(bench smoke)
cairn_bench_test(bench_cluster cluster-smoke)

foreach(name IN ITEMS events moves photos scale)
    cairn_python_test(integration_bench_${name} integration 240 bench/${name}.py --short
        --bin "${PROJECT_BINARY_DIR}/bin" --out "${PROJECT_BINARY_DIR}/bench_${name}" NEEDS programs)
endforeach()
cairn_python_test(integration_bench_disk integration 240 bench/disk.py --short --trace
    --bin "${PROJECT_BINARY_DIR}/bin" --out "${PROJECT_BINARY_DIR}/bench_disk" NEEDS programs)
set_property(TEST integration_bench_disk PROPERTY SKIP_REGULAR_EXPRESSION "cannot throttle a volume")
# The server in Debian's redis-tools has another name.
set(rival "${PROJECT_BINARY_DIR}/bench_versus")
file(MAKE_DIRECTORY "${rival}")
file(CREATE_LINK /usr/bin/redis-check-rdb "${rival}/redis-server" SYMBOLIC)
cairn_python_test(integration_bench_versus integration 240 bench/versus.py --short
    --bin "${PROJECT_BINARY_DIR}/bin" --out "${rival}" NEEDS programs)
set_property(TEST integration_bench_versus PROPERTY ENVIRONMENT_MODIFICATION "PATH=path_list_append:${rival}")
set_tests_properties(integration_bench_scale PROPERTIES ENVIRONMENT_MODIFICATION "PATH=path_list_append:${rival}"
    SKIP_REGULAR_EXPRESSION "cannot create a cgroup;the cpu controller")

cairn_python_test(integration_bench_envelope integration 600 bench/envelope --short all
    --bin "${PROJECT_BINARY_DIR}/bin" --out "${PROJECT_BINARY_DIR}/bench_envelope" NEEDS programs)
set_property(TEST integration_bench_envelope PROPERTY RUN_SERIAL ON)

# The current build stands in for the earlier release, whose optimised build would take minutes.
foreach(name IN ITEMS compare prize turns)
    cairn_python_test(integration_bench_${name} integration 240 bench/${name}.py --short
        --baseline "${PROJECT_BINARY_DIR}/bin"
        --bin "${PROJECT_BINARY_DIR}/bin" --out "${PROJECT_BINARY_DIR}/bench_${name}" NEEDS programs)
endforeach()

# Fails if memory grows without an explanation.
cairn_bench_test(soak soak 1 --players 5000 --growth-max 2)
