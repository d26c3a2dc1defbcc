cairn_python_test(unit_harness unit 60 harness/test_harness.py)
