cairn_library(cairn_bench SYSTEM
    LINKS cairn_load
    SOURCES
        bench.c
        bench_hunt.c
        bench_lookups.c
        bench_players.c
        bench_print.c
        bench_ranges.c)

cairn_program(cairn-bench LTO LINKS cairn_bench cairn_option SOURCES bench_main.c)

# The same claims against Redis and etcd, for ./dev bench cluster.
cairn_library(cairn_baseline SYSTEM
    LINKS cairn_load
    SOURCES
        baseline.c
        baseline_etcd.c
        baseline_link.c
        baseline_redis.c)

cairn_program(cairn-rival LTO LINKS cairn_baseline cairn_option SOURCES baseline_main.c)

# Preloaded into Redis, which does not report how often it calls fsync.
cairn_listed(syncs.c)
add_library(cairn-syncs MODULE syncs.c)
target_compile_definitions(cairn-syncs PRIVATE ${CAIRN_SYSTEM_DEFINITIONS})
set_target_properties(cairn-syncs PROPERTIES LIBRARY_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/lib")
