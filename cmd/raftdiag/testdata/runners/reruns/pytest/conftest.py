"""Failures whose names are hard to select. TestReruns in cmd/raftdiag runs them."""

import os
import pathlib
from collections.abc import Callable

import pytest


@pytest.fixture(scope="session")
def play() -> Callable[[str], None]:
    """Returns a function that prints the statements of a cluster, and fails unless its case is empty."""

    def run(case: str) -> None:
        folder = pathlib.Path(os.environ["STATEMENTS"])
        print((folder / ("stuck.log" if case else "healthy.log")).read_text())
        if case:
            (folder / "ran" / case).touch()
            raise AssertionError(case)

    return run
