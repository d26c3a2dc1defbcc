cairn_test(unit_play_rules unit 20 COMMAND "${nodejs}" "${CMAKE_CURRENT_SOURCE_DIR}/rules.js")
cairn_test(unit_screen_rules unit 20 COMMAND "${nodejs}" "${CMAKE_CURRENT_SOURCE_DIR}/screen_rules.js")
cairn_test(unit_station_rules unit 20 COMMAND "${nodejs}" "${CMAKE_CURRENT_SOURCE_DIR}/station_rules.js")
cairn_test(unit_event_day_rules unit 20 COMMAND "${nodejs}" "${CMAKE_CURRENT_SOURCE_DIR}/event_day_rules.js")
cairn_test(unit_editor_rules unit 20 COMMAND "${nodejs}" "${CMAKE_CURRENT_SOURCE_DIR}/editor_rules.js")
cairn_test(unit_page_colour unit 20 COMMAND "${nodejs}" "${CMAKE_CURRENT_SOURCE_DIR}/colour.js")
cairn_test(unit_page_words unit 20 COMMAND "${nodejs}" "${CMAKE_CURRENT_SOURCE_DIR}/words.js")

set(run "${nodejs}" "${CMAKE_CURRENT_SOURCE_DIR}/run.js")
foreach(part RANGE 1 2)
    cairn_test(integration_browser_${part} integration 1200 COMMAND ${run} --part=${part}/2 NEEDS cairnd cairnctl)
    cairn_slow_tests(integration_browser_${part} 300)
endforeach()
foreach(part RANGE 1 4)
    cairn_test(integration_browser_${part}_long integration 1200
        COMMAND ${run} --long --part=${part}/4 NEEDS cairnd cairnctl)
    cairn_slow_tests(integration_browser_${part}_long 240)
endforeach()

# ./dev soak browsers installs these browsers and runs the tests.
foreach(engine IN ITEMS firefox webkit)
    cairn_test(integration_journey_${engine} integration 180
        COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/isolate" "${nodejs}" "${CMAKE_CURRENT_SOURCE_DIR}/journey.js" ${engine}
        NEEDS cairnd)
endforeach()
