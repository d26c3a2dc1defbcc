# The parts that need no client library.
cairn_library(cairn_events SYSTEM
    LINKS cairn_node
    SOURCES
        delivery.c
        erasure_group.c
        event.c
        new_run.c
        position.c
        position_file.c
        sse.c
        time_text.c
        webhook_sign.c)

set(sources
    feed.c
    interrupt_timer.c
    jetstream.c
    main.c
    postgres.c
    postgres_charset.c
    postgres_connect.c
    postgres_erasure.c
    postgres_query.c
    relay.c
    secrets.c
    sink.c
    stall_log.c
    stop.c
    trust.c
    webhook.c
    webhook_call.c)
if(PQ_FOUND AND NATS_FOUND)
    cairn_program(cairn-relay
        LINKS cairn_events cairn_option PkgConfig::CURL PkgConfig::PQ PkgConfig::NATS PkgConfig::UTF8PROC
        SOURCES ${sources})
else()
    message(STATUS "cairn-relay is not built: libpq or libnats is missing")
    cairn_listed(${sources})
endif()
