add_subdirectory(attack)
add_subdirectory(load)
add_subdirectory(bench)
add_subdirectory(planted)

# The rig is a Python program, which looks for the other programs beside itself.
file(MAKE_DIRECTORY "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
file(CREATE_LINK "${CMAKE_CURRENT_SOURCE_DIR}/rig/cairn-chaos" "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/cairn-chaos" SYMBOLIC)
