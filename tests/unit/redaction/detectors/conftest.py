"""Each test runs on the rules alone and, in the gate, with the real name model."""

import pytest

from tests.builders.detectors import detecting


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    """Both ways, unless the test is marked ``rules_alone``."""
    if not metafunc.definition.get_closest_marker("rules_alone"):
        ways = [
            pytest.param(False, id="rules"),
            pytest.param(True, id="model", marks=pytest.mark.gate),
        ]
        metafunc.parametrize("has_model", ways, indirect=True)


@pytest.fixture(autouse=True)
def has_model(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> bool:
    """Whether detection has the real model in this run of the test."""
    if wanted := getattr(request, "param", False):
        monkeypatch.setattr(detecting, "MODEL", request.getfixturevalue("name_model"))
    return wanted
