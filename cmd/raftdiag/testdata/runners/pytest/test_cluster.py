"""A suite whose clusters are stored statements. TestRunners in cmd/raftdiag runs it."""

import logging
import os
import pathlib
import sys

log = logging.getLogger("raft")
log.addHandler(logging.StreamHandler(sys.stderr))  # pytest then has each line twice
log.setLevel(logging.INFO)


def run_cluster(name: str) -> bool:
    """Logs the statements of a cluster, and returns whether its writes succeed."""
    for line in pathlib.Path(os.environ["STATEMENTS"], name + ".log").read_text().splitlines():
        log.info(line)
    return name == "healthy"


def test_elect() -> None:
    assert run_cluster("healthy")


class TestWrites:
    def test_write(self) -> None:
        assert run_cluster(os.environ["WRITE_CLUSTER"]), "not committed"

    def test_read(self) -> None:
        assert run_cluster("healthy")
