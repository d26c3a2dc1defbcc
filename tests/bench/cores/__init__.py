"""The benchmark of worker threads: see __main__.py."""
