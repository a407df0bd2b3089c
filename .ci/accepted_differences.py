"""A pytest plugin for a release's own tests: those in accepted-differences.txt have to fail."""

from pathlib import Path

import pytest

RELEASE = Path(__file__).parents[1] / "release"


def rows(name: str, separator: str) -> list[list[str]]:
    lines = (RELEASE / name).read_text().splitlines()
    return [line.split(separator) for line in lines if line and not line.startswith("#")]


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--release", help="the commit whose tests these are")


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    version = dict(rows("releases.txt", " "))[config.getoption("release")]
    differences = rows("accepted-differences.txt", " | ")
    reasons = {case: reason for release, case, reason in differences if release == version}
    for item in items:
        case = f"{item.path.name}::{item.name}"
        if reason := reasons.get(case) or reasons.get(case.partition("[")[0]):
            # Such a test would fail only by its timeout
            hangs = reason.startswith("private: it waits for")
            item.add_marker(pytest.mark.xfail(reason=reason, strict=True, run=not hangs))
