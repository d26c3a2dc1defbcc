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

# The same claims against a Valkey or Redis Cluster, for ./dev bench versus.
cairn_library(cairn_baseline SYSTEM
    LINKS cairn_load
    SOURCES
        baseline.c
        baseline_link.c
        baseline_redis.c)

cairn_program(cairn-rival LTO LINKS cairn_baseline cairn_option SOURCES baseline_main.c)
