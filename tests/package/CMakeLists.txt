# The package on a bare Debian tree, which is made once for all presets, and an installation from a plain clone.
set(machines "${PROJECT_SOURCE_DIR}/build/package")
cairn_test(package_tree package 300 COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/tree" "${machines}")
cairn_test(package_made package 120
    COMMAND "${PROJECT_SOURCE_DIR}/packaging/debian/build" "${PROJECT_BINARY_DIR}" NEEDS installed)
set_tests_properties(package_tree package_made PROPERTIES FIXTURES_SETUP package)
cairn_python_test(package_installed package 300 package/test_package.py "${machines}" "${PROJECT_BINARY_DIR}/package"
    NEEDS installed)
cairn_python_test(package_rehearsal package 300 package/test_rehearsal.py "${machines}" "${PROJECT_BINARY_DIR}/package"
    NEEDS installed)
cairn_python_test(package_deploy package 1200 package/test_deploy.py "${machines}" "${PROJECT_BINARY_DIR}/package"
    NEEDS installed)
set(earlier "${PROJECT_BINARY_DIR}/earlier-package")
cairn_test(package_earlier package 600 COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/earlier" "${PROJECT_SOURCE_DIR}" 7578ccda "${earlier}")
set_tests_properties(package_earlier PROPERTIES FIXTURES_SETUP earlier_package)
cairn_python_test(package_restore package 1200 package/test_restore.py "${machines}" "${PROJECT_BINARY_DIR}/package"
    "${earlier}/package" NEEDS installed)
cairn_python_test(package_podman package 2400 package/test_podman.py "${machines}" "${earlier}/package")
# They share apt's cache, which it locks.
set_tests_properties(package_installed package_rehearsal package_deploy
    PROPERTIES FIXTURES_REQUIRED package RESOURCE_LOCK archives)
set_tests_properties(package_restore package_podman
    PROPERTIES FIXTURES_REQUIRED "package;earlier_package" RESOURCE_LOCK archives)
cairn_python_test(package_compose package 10 package/test_compose.py "${PROJECT_SOURCE_DIR}/compose.yaml")
cairn_test(package_clone package 240
    COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/test_clone" "${PROJECT_SOURCE_DIR}" "${PROJECT_BINARY_DIR}/clone")
