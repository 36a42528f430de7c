"""See conftest.py."""

import unittest
from collections.abc import Callable

import pytest

Play = Callable[[str], None]


def test_passes(play: Play) -> None:
    play("")


@pytest.mark.parametrize("name", ["a.b [c] - d::e"])
def test_parameter(play: Play, name: str) -> None:
    play("case_parameter")


def test_subtests(play: Play, subtests: pytest.Subtests) -> None:
    for i, case in enumerate(["", "case_subtest", ""]):
        with subtests.test("round", i=i):
            play(case)


class TestOuter:
    class TestInner:
        def test_nested(self, play: Play) -> None:
            play("case_nested")


class TestSetUp:
    @pytest.fixture(scope="class", autouse=True)
    @classmethod
    def cluster(cls, play: Play) -> None:
        play("case_setup")

    def test_unreached(self) -> None:
        pass


class lower_case(unittest.TestCase):
    @pytest.fixture(autouse=True)
    def keep(self, play: Play) -> None:
        self.play = play

    def test_rounds(self) -> None:
        for i, case in enumerate(["", "case_unittest", ""]):
            with self.subTest(i=i):
                self.play(case)
