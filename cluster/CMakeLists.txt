# The core: pure C23, without I/O, clocks or threads.
cairn_library(cairn_cluster LINKS raft PkgConfig::SODIUM)

add_subdirectory(base)
add_subdirectory(values)
add_subdirectory(members)
add_subdirectory(hunt)
add_subdirectory(epochs)
add_subdirectory(raft)
add_subdirectory(snapshot)
add_subdirectory(system)
add_subdirectory(ranges)
add_subdirectory(legacy)
add_subdirectory(step)
add_subdirectory(recovery)
add_subdirectory(replay)

# The unit tests spend most of their time in these folders, so optimising them pays even in the preset asan-quick.
if(CAIRN_SANITIZE AND CAIRN_SANITIZE_OPTIMISE EQUAL 0)
    get_target_property(hot cairn_cluster SOURCES)
    list(FILTER hot INCLUDE REGEX "/cluster/(base|values|hunt|epochs)/[^/]*$")
    set_source_files_properties(${hot} PROPERTIES COMPILE_OPTIONS -O1)
endif()
