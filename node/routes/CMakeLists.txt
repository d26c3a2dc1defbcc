cairn_sources(cairn_node
    dispatch.c
    routes.c
    table.c)

add_subdirectory(codec)
add_subdirectory(cache)
add_subdirectory(request)
add_subdirectory(views)
add_subdirectory(proof)
add_subdirectory(metrics)
add_subdirectory(handlers)

# The web pages are embedded in the program.
set(embedded "${CMAKE_CURRENT_BINARY_DIR}")
file(GLOB_RECURSE site CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/node/pages/*" "${PROJECT_SOURCE_DIR}/docs/*.png")
set(guide event-day.md special-cases.md editor.md import.md answers.md player-page.md)
list(TRANSFORM guide PREPEND "${PROJECT_SOURCE_DIR}/docs/")
set(operator_help "${PROJECT_SOURCE_DIR}/docs/troubleshoot.md")
find_program(CAIRN_CMARK cmark-gfm REQUIRED)
add_custom_command(
    OUTPUT "${embedded}/site.c"
    COMMAND "${CMAKE_COMMAND}" -D "FOLDER=${PROJECT_SOURCE_DIR}/node/pages" -D "OUT=${embedded}/site.c"
            -D "GUIDE=${guide}" -D "OPERATOR_HELP=${operator_help}" -D "CMARK=${CAIRN_CMARK}"
            -P "${PROJECT_SOURCE_DIR}/cmake/embed_site.cmake"
    DEPENDS ${site} ${guide} ${operator_help} "${PROJECT_SOURCE_DIR}/cmake/embed_site.cmake"
            "${PROJECT_SOURCE_DIR}/cmake/guide.cmake"
    VERBATIM)
add_library(cairn_site STATIC "${embedded}/site.c")
target_link_libraries(cairn_site PRIVATE cairn_flags)
set_target_properties(cairn_site PROPERTIES EXPORT_COMPILE_COMMANDS OFF)
