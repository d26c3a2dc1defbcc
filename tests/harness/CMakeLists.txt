cairn_python_test(unit_harness unit 60 harness/test_harness.py)
cairn_python_test(unit_harness_throttle unit 120 harness/test_throttle.py)
