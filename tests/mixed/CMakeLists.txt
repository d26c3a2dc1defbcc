# The first release's core and this tree's in one simulated cluster. The test links the program itself, because the
# first release is built by a fixture.
set(earlier "${PROJECT_BINARY_DIR}/earlier/f6ad2cb")
set(first_core "${PROJECT_BINARY_DIR}/earlier/core.o")
add_custom_command(OUTPUT "${first_core}"
    COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/build" "${PROJECT_SOURCE_DIR}" "${earlier}" "${first_core}"
    DEPENDS build actor.c actor.h
    VERBATIM)
cairn_program(mixed_worlds LINKS cairn_sim cairn_proto SOURCES actor.c world.c)
target_sources(mixed_worlds PRIVATE "${first_core}")
set_target_properties(mixed_worlds PROPERTIES EXCLUDE_FROM_ALL ON)
cairn_test(integration_mixed integration 600
    COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/run" "${earlier}" "${CMAKE_COMMAND}" "${PROJECT_BINARY_DIR}" NEEDS cairn_sim)
set_tests_properties(integration_mixed PROPERTIES FIXTURES_REQUIRED first_release)
