foreach(name IN ITEMS scale versus moves envelope disk cores rows paired)
    cairn_python_test(unit_bench_${name} unit 60 bench/test_${name}.py)
endforeach()

# The benchmarks in their shortest form: they must measure everything, however slow the result.
function(cairn_bench_test name)
    cairn_python_test(integration_${name} integration 240 bench ${ARGN}
        --bin "${PROJECT_BINARY_DIR}/bin" --out "${PROJECT_BINARY_DIR}/${name}" NEEDS programs)
endfunction()
cairn_bench_test(bench smoke)
cairn_bench_test(bench_cluster cluster-smoke)

foreach(name IN ITEMS archive batching events greedy moves photos replay scale)
    cairn_python_test(integration_bench_${name} integration 240 bench/${name}.py --short
        --bin "${PROJECT_BINARY_DIR}/bin" --out "${PROJECT_BINARY_DIR}/bench_${name}" NEEDS programs)
endforeach()
cairn_python_test(integration_bench_disk integration 240 bench/disk.py --short --trace
    --bin "${PROJECT_BINARY_DIR}/bin" --out "${PROJECT_BINARY_DIR}/bench_disk" NEEDS programs)
set_property(TEST integration_bench_disk PROPERTY SKIP_REGULAR_EXPRESSION "cannot throttle a volume")
if(TARGET cairn-relay)
    cairn_python_test(integration_bench_relay integration 240 bench/relay.py --short
        --bin "${PROJECT_BINARY_DIR}/bin" --out "${PROJECT_BINARY_DIR}/bench_relay" NEEDS programs cairn-relay)
    set_property(TEST integration_bench_relay PROPERTY SKIP_REGULAR_EXPRESSION "is missing: ./dev install")
endif()

cairn_python_test(integration_bench_envelope integration 600 bench/envelope --short all
    --bin "${PROJECT_BINARY_DIR}/bin" --out "${PROJECT_BINARY_DIR}/bench_envelope" NEEDS programs)
set_property(TEST integration_bench_envelope PROPERTY RUN_SERIAL ON)

# The current build stands in for the earlier release, whose optimised build would take minutes.
cairn_python_test(integration_bench_cores integration 240 bench/cores --short --no-shares
    --baseline "${PROJECT_BINARY_DIR}/bin"
    --bin "${PROJECT_BINARY_DIR}/bin" --out "${PROJECT_BINARY_DIR}/bench_cores" NEEDS programs)
cairn_python_test(integration_bench_compare integration 240 bench/compare.py --short
    --baseline "${PROJECT_BINARY_DIR}/bin"
    --bin "${PROJECT_BINARY_DIR}/bin" --out "${PROJECT_BINARY_DIR}/bench_compare" NEEDS programs)
cairn_python_test(integration_bench_prize integration 240 bench/prize.py --short
    --baseline "${PROJECT_BINARY_DIR}/bin"
    --bin "${PROJECT_BINARY_DIR}/bin" --out "${PROJECT_BINARY_DIR}/bench_prize" NEEDS programs)
cairn_python_test(integration_bench_turns integration 240 bench/turns.py --short
    --baseline "${PROJECT_BINARY_DIR}/bin"
    --bin "${PROJECT_BINARY_DIR}/bin" --out "${PROJECT_BINARY_DIR}/bench_turns" NEEDS programs)
cairn_python_test(integration_bench_cores_shares integration 240 bench/cores --short --shares scaling
    --bin "${PROJECT_BINARY_DIR}/bin" --out "${PROJECT_BINARY_DIR}/bench_cores_shares" NEEDS programs)
set_property(TEST integration_bench_cores_shares PROPERTY SKIP_REGULAR_EXPRESSION "nodes cannot be held")

# Fails if memory grows without an explanation.
cairn_bench_test(soak soak 1 --players 5000 --growth-max 2)
