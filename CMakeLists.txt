cmake_minimum_required(VERSION 4.4)
project(cairn LANGUAGES C CXX)

# The suffix -dev marks the builds between two releases. project(VERSION) accepts no suffix.
set(CAIRN_VERSION 0.7.0-dev CACHE INTERNAL "")

foreach(language IN ITEMS C CXX)
    set(compiler "${CMAKE_${language}_COMPILER_ID} ${CMAKE_${language}_COMPILER_VERSION}")
    if(NOT (compiler MATCHES "^GNU ([0-9]+)" AND CMAKE_MATCH_1 GREATER_EQUAL 16) AND
       NOT (compiler MATCHES "^Clang ([0-9]+)" AND CMAKE_MATCH_1 GREATER_EQUAL 22))
        message(FATAL_ERROR "Cairn needs GCC 16 or Clang 22, but ${PROJECT_BINARY_DIR} uses ${compiler}.\n"
                            "Delete that folder, and build with ./dev, which installs GCC 16 if it is missing.")
    endif()
endforeach()

set(CMAKE_C_STANDARD 23)
set(CMAKE_C_STANDARD_REQUIRED ON)
set(CMAKE_C_EXTENSIONS OFF)
# C++ is only for two interfaces: node/base/json_scan.cpp to simdjson, and node/store/store_env.cpp to RocksDB.
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/bin")

set(CAIRN_SANITIZE "" CACHE STRING "What -fsanitize= is given; empty for none")
set(CAIRN_SANITIZE_OPTIMISE 1 CACHE STRING "The optimisation level of a build with sanitizers")

include(CheckPIESupported)
check_pie_supported(LANGUAGES C CXX)
enable_testing()

# --- Build time --------------------------------------------------------------------------------

set(CAIRN_CACHE "" CACHE PATH "A folder for what all checkouts share, which ./dev sets; empty for none")

# The compiler may be a script, whose date says nothing about the program that it runs.
execute_process(COMMAND "${CMAKE_C_COMPILER}" --version OUTPUT_VARIABLE c_version)
execute_process(COMMAND "${CMAKE_CXX_COMPILER}" --version OUTPUT_VARIABLE cxx_version)
string(MD5 compiler_digest "${c_version}${cxx_version}")

# Only once: a ccache that is installed later would change every command, and so rebuild everything.
if(NOT DEFINED CAIRN_CCACHE)
    find_program(CAIRN_CCACHE ccache)
endif()
foreach(language IN ITEMS C CXX)
    if(CAIRN_CCACHE AND NOT CMAKE_${language}_COMPILER_LAUNCHER)
        # In its other modes, ccache misses a change to a file of #embed. Below its base folder it makes paths relative,
        # so all checkouts share their objects.
        set(CMAKE_${language}_COMPILER_LAUNCHER env CCACHE_DEPEND=1 "CCACHE_BASEDIR=${PROJECT_SOURCE_DIR}"
            CCACHE_COMPILERCHECK=string:${compiler_digest} "${CAIRN_CCACHE}")
    endif()
endforeach()

if(CMAKE_BUILD_TYPE STREQUAL "Release" AND CMAKE_C_COMPILER_ID STREQUAL "GNU")
    include(cmake/lto.cmake)
endif()
if(CMAKE_BUILD_TYPE STREQUAL "Release" OR CAIRN_SANITIZE)
    include(cmake/unity.cmake)
endif()

# --- Dependencies ------------------------------------------------------------------------------

find_package(PkgConfig REQUIRED)
find_package(Threads REQUIRED)

# Older libraft commits entries of old terms by counting and ties commits to the leader's own last
# write: acknowledged claims would be lost. 0.22.0 ignores a snapshot's trailing entries, so it asks
# for entries that were compacted, and it frees those of a message that it fails to process.
pkg_check_modules(RAFT QUIET IMPORTED_TARGET raft>=0.22.1)
if(NOT RAFT_FOUND)
    pkg_check_modules(RAFT_OTHER QUIET raft)
    if(RAFT_OTHER_FOUND)
        set(found "version ${RAFT_OTHER_VERSION} is installed")
    else()
        set(found "none is installed")
    endif()
    message(FATAL_ERROR "Cairn needs libraft 0.22.1 or newer; ${found}.\n"
                        "On Debian 12 it is in bookworm-backports: ./dev install fetches it. "
                        "On other systems, ./dev builds in a container with Docker or Podman.")
endif()
# Its archive, where there is one: machines that only run Cairn have no backports, and so no libraft.
find_library(CAIRN_RAFT_ARCHIVE libraft.a HINTS "${RAFT_LIBDIR}")
if(CAIRN_RAFT_ARCHIVE)
    add_library(raft STATIC IMPORTED)
    set_target_properties(raft PROPERTIES
        IMPORTED_LOCATION "${CAIRN_RAFT_ARCHIVE}"
        INTERFACE_INCLUDE_DIRECTORIES "${RAFT_INCLUDEDIR}")
else()
    add_library(raft ALIAS PkgConfig::RAFT)
endif()

# Cairn reads RocksDB's write-ahead log (node/store/store_recovery.c) and preallocates it (store_fill.h). With a
# version that writes it differently, a torn write could look like corruption, or corruption go unnoticed.
set(CAIRN_ROCKSDB_TRIED 11 CACHE STRING "The newest major version of RocksDB that the log store was tested with")
pkg_check_modules(ROCKSDB REQUIRED IMPORTED_TARGET rocksdb>=7.8)
string(REGEX MATCH "^[0-9]+" major "${ROCKSDB_VERSION}")
if(major VERSION_GREATER CAIRN_ROCKSDB_TRIED)
    message(FATAL_ERROR "RocksDB ${ROCKSDB_VERSION} is installed, but Cairn's access to its write-ahead log was tested "
                        "only up to version ${CAIRN_ROCKSDB_TRIED}.\n"
                        "Install an older version, or configure with -DCAIRN_ROCKSDB_TRIED=${major} and check that "
                        "the tests unit_store* and integration_store* pass.")
endif()
pkg_check_modules(LIBEVENT REQUIRED IMPORTED_TARGET libevent>=2.1.12 libevent_pthreads libevent_openssl)
pkg_check_modules(OPENSSL REQUIRED IMPORTED_TARGET openssl>=3.0)
pkg_check_modules(CURL REQUIRED IMPORTED_TARGET libcurl>=7.85)
pkg_check_modules(JANSSON REQUIRED IMPORTED_TARGET jansson)
pkg_check_modules(YAML REQUIRED IMPORTED_TARGET yaml-0.1)
pkg_check_modules(LZ4 REQUIRED IMPORTED_TARGET liblz4)
pkg_check_modules(PROTOBUF_C REQUIRED IMPORTED_TARGET libprotobuf-c)
pkg_check_modules(SODIUM REQUIRED IMPORTED_TARGET libsodium)
pkg_check_modules(UTF8PROC REQUIRED IMPORTED_TARGET libutf8proc)
pkg_check_modules(XXHASH REQUIRED IMPORTED_TARGET libxxhash)
pkg_check_modules(ZLIB REQUIRED IMPORTED_TARGET zlib)
find_package(nng CONFIG REQUIRED)
# No version is requested: simdjson's own check accepts only the same minor version.
find_package(simdjson CONFIG REQUIRED)
if(simdjson_VERSION VERSION_LESS 3.0.1)
    message(FATAL_ERROR "Cairn needs simdjson 3.0.1 or newer; version ${simdjson_VERSION} is installed.")
endif()

# http-parser comes without a description of itself.
find_path(HTTP_PARSER_INCLUDE_DIR http_parser.h REQUIRED)
find_library(HTTP_PARSER_LIBRARY http_parser REQUIRED)
add_library(http_parser UNKNOWN IMPORTED)
set_target_properties(http_parser PROPERTIES
    IMPORTED_LOCATION "${HTTP_PARSER_LIBRARY}"
    INTERFACE_INCLUDE_DIRECTORIES "${HTTP_PARSER_INCLUDE_DIR}")

# What cairn-relay takes events to. No node needs it.
pkg_check_modules(PQ QUIET IMPORTED_TARGET libpq)
pkg_check_modules(NATS QUIET IMPORTED_TARGET libnats>=3.4)

# What cairnctl prints codes with.
pkg_check_modules(QRENCODE REQUIRED IMPORTED_TARGET libqrencode)

# The importer's parsers. libcsv has no pkg-config file.
pkg_check_modules(EXPAT REQUIRED IMPORTED_TARGET expat)
pkg_check_modules(LIBZIP REQUIRED IMPORTED_TARGET libzip)
find_path(CSV_INCLUDE_DIR csv.h REQUIRED)
find_library(CSV_LIBRARY csv REQUIRED)
add_library(csv UNKNOWN IMPORTED)
set_target_properties(csv PROPERTIES
    IMPORTED_LOCATION "${CSV_LIBRARY}"
    INTERFACE_INCLUDE_DIRECTORIES "${CSV_INCLUDE_DIR}")

# --- Flags: one target that all of ours link ----------------------------------------------------

add_library(cairn_flags INTERFACE)
target_include_directories(cairn_flags INTERFACE "${PROJECT_SOURCE_DIR}")
target_compile_options(cairn_flags INTERFACE
    -Wall -Wextra -Werror -Wpedantic -Wshadow -Wconversion -Wsign-conversion
    "$<$<COMPILE_LANGUAGE:C>:-Wstrict-prototypes;-Wmissing-prototypes>"
    -Wvla -Wwrite-strings -Wundef -Wcast-qual -Wformat=2
    "$<$<COMPILE_LANGUAGE:CXX>:-Wmissing-declarations;-fno-exceptions>"
    -fno-common -fno-omit-frame-pointer)
# Messages and debug information name files from the root of the checkout, so objects do not depend on its place.
file(RELATIVE_PATH relative_root "${PROJECT_BINARY_DIR}" "${PROJECT_SOURCE_DIR}")
set(prefix_maps "-ffile-prefix-map=${PROJECT_SOURCE_DIR}/=" "-ffile-prefix-map=${relative_root}="
    "-fdebug-prefix-map=${PROJECT_BINARY_DIR}=.")
target_compile_options(cairn_flags INTERFACE ${prefix_maps})
# By default, gcc's initialisers clear only one member of a union, and leave the rest of a larger one undefined.
target_compile_options(cairn_flags INTERFACE "$<$<COMPILE_LANG_AND_ID:C,GNU>:-fzero-init-padding-bits=unions>")
target_link_options(cairn_flags INTERFACE -Wl,--as-needed)
target_compile_options(cairn_flags INTERFACE
    "$<$<CONFIG:Release>:-U_FORTIFY_SOURCE;-D_FORTIFY_SOURCE=3;-fstack-protector-strong;-fstack-clash-protection>")
target_link_options(cairn_flags INTERFACE
    "$<$<CONFIG:Release>:-Wl,-z,relro;-Wl,-z,now;-Wl,-z,noexecstack>")
if(CAIRN_SANITIZE)
    add_compile_options(-O${CAIRN_SANITIZE_OPTIMISE} -g1)
    target_compile_options(cairn_flags INTERFACE "-fsanitize=${CAIRN_SANITIZE}" -fno-sanitize-recover=all)
    target_link_options(cairn_flags INTERFACE "-fsanitize=${CAIRN_SANITIZE}")
endif()

# The core and the codecs are plain C23; whatever touches the machine gets its interfaces.
set(CAIRN_SYSTEM_DEFINITIONS _GNU_SOURCE "CAIRN_VERSION=\"${CAIRN_VERSION}\"")

# cairn_listed(FILES...): records source files, relative to the current folder, as accounted for.
function(cairn_listed)
    list(TRANSFORM ARGN PREPEND "${CMAKE_CURRENT_SOURCE_DIR}/")
    set_property(GLOBAL APPEND PROPERTY CAIRN_LISTED ${ARGN})
endfunction()

# cairn_sources(TARGET FILES...): adds files of the current folder to a target.
function(cairn_sources target)
    cairn_listed(${ARGN})
    list(TRANSFORM ARGN PREPEND "${CMAKE_CURRENT_SOURCE_DIR}/")
    target_sources(${target} PRIVATE ${ARGN})
endfunction()

# cairn_library(NAME [SYSTEM] [NO_LTO] LINKS targets... SOURCES files...): SYSTEM is for code that does I/O. NO_LTO is
# for code that gains nothing from it, and is then compiled once for all programs.
function(cairn_library name)
    cmake_parse_arguments(PARSE_ARGV 1 arg "SYSTEM;NO_LTO" "" "LINKS;SOURCES")
    add_library(${name} STATIC)
    cairn_sources(${name} ${arg_SOURCES})
    target_link_libraries(${name} PUBLIC cairn_flags ${arg_LINKS})
    if(NOT arg_NO_LTO)
        set_property(GLOBAL APPEND PROPERTY CAIRN_LTO_LIBRARIES ${name})
    endif()
    if(arg_SYSTEM)
        target_compile_definitions(${name} PRIVATE ${CAIRN_SYSTEM_DEFINITIONS})
    endif()
endfunction()

# cairn_program(NAME [LTO] LINKS targets... SOURCES files...): LTO is for programs whose speed is measured, and
# for those of ./dev up; see cmake/lto.cmake.
function(cairn_program name)
    cmake_parse_arguments(PARSE_ARGV 1 arg "LTO" "" "LINKS;SOURCES")
    add_executable(${name})
    cairn_sources(${name} ${arg_SOURCES})
    target_link_libraries(${name} PRIVATE cairn_flags ${arg_LINKS})
    if(arg_LTO)
        set_property(GLOBAL APPEND PROPERTY CAIRN_LTO_PROGRAMS ${name})
    endif()
    target_compile_definitions(${name} PRIVATE ${CAIRN_SYSTEM_DEFINITIONS})
endfunction()

# --- Folders ------------------------------------------------------------------------------------

add_subdirectory(cluster)
add_subdirectory(proto)
add_subdirectory(node)
add_subdirectory(chaos)
include(packaging/install.cmake)
add_subdirectory(tests)

# A source file that no CMakeLists.txt names would silently be left out.
set(patterns cluster proto node chaos tests)
list(TRANSFORM patterns PREPEND "${PROJECT_SOURCE_DIR}/")
list(TRANSFORM patterns APPEND "/*.c")
list(TRANSFORM patterns APPEND "pp" OUTPUT_VARIABLE cpp_patterns)
file(GLOB_RECURSE unlisted CONFIGURE_DEPENDS ${patterns} ${cpp_patterns})
get_property(listed GLOBAL PROPERTY CAIRN_LISTED)
list(REMOVE_ITEM unlisted ${listed})
if(unlisted)
    list(JOIN unlisted ", " unlisted)
    message(FATAL_ERROR "Add these files to the CMakeLists.txt of their folder: ${unlisted}")
endif()
