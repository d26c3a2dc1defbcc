cairn_python_test(unit_up unit 60 up/test_up.py)
cairn_python_test(integration_up_island integration 120 up/test_island.py NEEDS cairnd cairnctl)
cairn_test(unit_install unit 60
    COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/test_install" "${PROJECT_SOURCE_DIR}/scripts/install.sh")
cairn_test(unit_tally unit 60 COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/test_tally" "${PROJECT_SOURCE_DIR}/scripts")
