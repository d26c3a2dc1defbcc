"""The package that starts nodes, talks to them and waits, for tests, benchmarks and the chaos rig.

It uses only the standard library. The runner of test cases is harness.cases."""

from harness.client import Answer, Endpoint, head_of, insist, metric, receive, request, send
from harness.cluster import Cluster, is_replicated
from harness.node import Node
from harness.process import Process, reserve_port, stopped
from harness.programs import BIN, SOURCE, cairnctl, run
from harness.waiting import WAIT_S, Failure, wait_until

__all__ = ["Answer", "BIN", "Cluster", "Endpoint", "Failure", "Node", "Process", "SOURCE", "WAIT_S", "cairnctl",
           "head_of", "insist", "is_replicated", "metric", "receive", "request", "reserve_port", "run", "send",
           "stopped", "wait_until"]
