"""Fixtures for every test: a clock that is told the time, signing keys, databases and servers."""

import gc
import os
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path

import pytest
from hypothesis import settings

from shared.adapters.database.engines import open_engine
from shared.adapters.database.unit_of_work import SqlUnits, sql_unit_of_work
from shared.observe import trace
from shared.ports.records import Record
from tests.databases import make_tables
from tests.environment import RULES_ALONE, WAIVERS
from tests.faults.frame import Report
from tests.platform_kit import FakeClock, fake_sign

pytest.register_assert_rewrite("tests.builders")
os.environ.update(RULES_ALONE | WAIVERS)
settings.load_profile("ci")  # the same examples each time, however long one takes

pytest_plugins = [
    "tests.build_once",
    "tests.servers",
    "tests.chromium",
    "tests.name_model",
    "tests.tiers",
    "tests.file_times",
    "tests.compose.fixture",
]


@pytest.hookimpl(wrapper=True)
def pytest_collection() -> Iterator[None]:
    """Garbage collection leaves the collected tests alone: looking through them takes seconds."""
    gc.disable()
    try:
        return (yield)
    finally:
        gc.freeze()
        gc.set_threshold(20_000, 5, 5)  # by default, a tenth of the time goes on collecting
        gc.enable()


@pytest.fixture(scope="module", autouse=True)
def _garbage_of_one_file() -> Iterator[None]:
    """Collect what a file's tests left open; what libraries still hold is not looked at again."""
    yield
    gc.collect()
    gc.freeze()


@pytest.fixture(autouse=True)
def no_work_under_way() -> None:
    """No test goes on with a trace that one before it began, as a request does that is not read."""
    trace.forget()


@pytest.fixture(scope="session")
def programs_but_tesseract(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A folder with a link to every other program on the path."""
    programs = tmp_path_factory.mktemp("programs")
    folders = [Path(folder) for folder in reversed(os.get_exec_path())]
    found = {one.name: one.absolute() for folder in folders for one in folder.glob("*")}
    for name in found.keys() - {"tesseract"}:
        (programs / name).symlink_to(found[name])
    return programs


@pytest.fixture
def without_ocr(monkeypatch: pytest.MonkeyPatch, programs_but_tesseract: Path) -> None:
    """No text recognition and no tesseract, which are half of what a story costs."""
    monkeypatch.setenv("LOCKGATE_OCR", "false")
    monkeypatch.setenv("PATH", str(programs_but_tesseract))


@pytest.fixture
def clock() -> FakeClock:
    """A clock that stands at 2 March 2026, 09:00 UTC until it is moved."""
    return FakeClock()


@pytest.fixture
def faults(request: pytest.FixtureRequest) -> Iterator[Report]:
    """The table of faults of this run; a test that breaks off has a row that says so."""
    report = Report()
    yield report
    report.ended(request.node.name)


MakeDatabase = Callable[[str, Sequence[Record]], SqlUnits]


@pytest.fixture
def make_database(tmp_path: Path, clock: FakeClock) -> Iterator[MakeDatabase]:
    """Make a service's SQLite database with all its tables; gives its units of work."""
    made: list[SqlUnits] = []

    def make(service: str, records: Sequence[Record]) -> SqlUnits:
        engine = open_engine(f"sqlite:///{tmp_path / 'databases'}", service)
        units = sql_unit_of_work(service, engine, records, fake_sign(service), clock)
        make_tables(engine, service, units.tables.metadata)
        made.append(units)
        return units

    yield make
    for units in made:
        units.engine.dispose()


def pytest_make_parametrize_id(val: object) -> str | None:
    """Name bytes plainly, so that ids are readable and the same in every process."""
    return "bytes" if isinstance(val, bytes) else None
