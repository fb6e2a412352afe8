"""A release beside the one before it: what each sends, asks and keeps, the other can bear.

``released/VERSION`` is what a release wrote down of itself (``tests.upgrade.record``).
What a program may rely on is compared in ``test_interfaces.py``.
"""

import json
from collections import Counter
from pathlib import Path

import pytest
from sqlalchemy import MetaData

from services.commands.backup import rows
from services.hosting.composition import RECORDS
from shared.adapters.database.engines import open_engine, reading, writing
from shared.adapters.migrate import differences, folder_of, migrate
from shared.contracts import events
from shared.contracts.envelope import from_bytes
from shared.contracts.events import SERVICES
from shared.domain.errors import LockgateError
from tests.faults.frame import Outcome, Report
from tests.upgrade import made_up
from tests.upgrade.record import RELEASED, fill, find_last_release, messages, units_of
from tests.upgrade.rules import misfits, rule_of

releases = pytest.mark.parametrize("release", sorted(RELEASED.iterdir()), ids=lambda one: one.name)
ONE_WAY = {("storage", "0002"): [("case_key", "wrapped")]}
"""What a step takes out of a database for good: the wrapped keys, which went to the keyring."""
each_service = pytest.mark.parametrize("service", SERVICES)


@pytest.fixture(params=["sqlite", "postgresql"])
def url(request: pytest.FixtureRequest, tmp_path: Path) -> str:
    """A fresh database of each kind."""
    if request.param == "sqlite":
        return f"sqlite:///{tmp_path / 'databases'}"
    return str(request.getfixturevalue("postgres_url"))


def kept(release: Path, name: str) -> dict | list:
    """What a release wrote down."""
    return json.loads((release / name).read_text())


# --- messages -------------------------------------------------------------------------------------
@releases
def test_messages_of_the_release_are_understood(release: Path, faults: Report) -> None:
    """Every message that a worker of the release sent is read, and heard on the same queues."""
    sent, refused = (release / "messages.jsonl").read_bytes().splitlines(), []
    for line in sent:
        try:
            event = from_bytes(line, made_up.verify)
            events.check_body(event.type, event.version, event.producer, event.body)
        except LockgateError as error:
            refused.append(f"{json.loads(line)['type']}: {error.code}")
    outcome = Outcome(len(sent), stuck=len(refused), found=tuple(refused))
    faults.row(f"upgrade: messages of {release.name} to today's workers", outcome)
    for rule in kept(release, "events.json"):
        assert set(rule["queues"]) <= set(events.spec(rule["type"], rule["version"]).queues)


def test_messages_of_today_are_understood_by_the_last_release(faults: Report) -> None:
    """What today's workers send of the types it knows is of a version and form that it takes."""
    release = find_last_release()
    rules = {(rule["type"], rule["version"]): rule for rule in kept(release, "events.json")}
    members = json.loads((release / "messages.jsonl").read_bytes().splitlines()[0]).keys()
    known = {name for name, _ in rules}
    outcome = Outcome()
    for line in messages():
        event = json.loads(line)
        if event["type"] not in known:
            continue  # its workers park it until they are upgraded
        sent = events.choose_version(event["type"], event["body"])
        assert (event["type"], sent) in rules, f"{event['type']} is sent before it is understood"
        if event["version"] == sent:
            assert event.keys() == members
            wrong = misfits(rules[event["type"], sent], event["body"])
            found = tuple(f"{event['type']}: {member}" for member in wrong)
            outcome += Outcome(1, stuck=bool(found), found=found)
    faults.row(f"upgrade: today's messages by the contract of {release.name}", outcome)


@releases
def test_a_version_never_changes(release: Path) -> None:
    """A body that takes other members than before has another version."""
    now = {(spec.type, spec.version): rule_of(spec) for spec in events.specs()}
    for rule in kept(release, "events.json"):
        assert now[rule["type"], rule["version"]]["body"] == rule["body"]


@pytest.mark.parametrize(("label", "version"), [("Father B", 1), ("Mother's ex-partner", 2)])
def test_only_a_label_that_needs_it_takes_the_newer_version(label: str, version: int) -> None:
    """Older workers go on understanding every audience that they know."""
    body = {"release": "rel-1", "audience": f"FAMILY:{label}", "person": "per-1"}
    assert events.choose_version("release.joined-late", body) == version
    events.check_body("release.joined-late", version, "storage", body)


# --- databases ------------------------------------------------------------------------------------
@releases
def test_rows_of_the_release_are_kept(release: Path, url: str, faults: Report) -> None:
    """A database of the release is brought up with its rows, and down again as it was."""
    outcome = sum((up_and_down(release, service, url) for service in SERVICES), Outcome())
    engine = "SQLite" if url.startswith("sqlite") else "PostgreSQL"
    faults.row(f"upgrade: rows of {release.name} up and down again, {engine}", outcome)


def up_and_down(release: Path, service: str, url: str) -> Outcome:
    """What became of the rows of one service."""
    before = (release / f"rows-{service}.jsonl").read_bytes()
    step = kept(release, "steps.json")[service]
    units = units_of(url, service)
    migrate(service, units.engine, step)
    with writing(units.engine) as connection:
        rows.load(connection, [before])

    migrate(service, units.engine)
    tables = by_column(before)
    with units() as uow:
        for one in RECORDS[service]:
            assert len(uow.find(one.kind)) == len(tables.get(one.table, ()))
    migrate(service, units.engine, step)

    were, are = _counted(by_column(before)), _counted(dumped(units.engine))
    units.engine.dispose()
    changed = tuple(sorted({table for table, _ in (were - are) + (are - were)}))
    return Outcome(were.total(), (were - are).total(), (are - were).total(), found=changed)


def _counted(tables: dict[str, list[dict]]) -> Counter[tuple[str, str]]:
    return Counter(
        (name, json.dumps(row, sort_keys=True)) for name, table in tables.items() for row in table
    )


@each_service
@pytest.mark.slow
@pytest.mark.long
def test_every_step_keeps_what_was_there(service: str, url: str) -> None:
    """Up and down again over each step, the rows of before are the same."""
    engine = open_engine(url, service)
    steps = sorted(path.stem[:4] for path in folder_of(service).glob("[0-9]*.py"))
    migrate(service, engine, steps[0])
    made_up.fill_tables(engine)
    for step, following in zip(steps, [*steps[1:], "head"], strict=True):
        before = dumped(engine)
        migrate(service, engine, following)
        migrate(service, engine, step)
        after = dumped(engine)
        for table, column in ONE_WAY.get((service, following), ()):
            forget(before[table], column)
            forget(after[table], column)
        assert after == before, f"step {following} back to {step}"
        migrate(service, engine, following)
    assert differences(service, engine) == []
    engine.dispose()


@each_service
def test_records_of_today_fill_the_newest_tables(service: str, tmp_path: Path) -> None:
    """What a release will write down of itself can be made."""
    units = units_of(f"sqlite:///{tmp_path / 'databases'}", service)
    migrate(service, units.engine)
    fill(units, service)
    with units() as uow:
        for one in RECORDS[service]:
            if one.table == "change_token":
                assert uow.count(one.kind)
                continue
            expected = [made_up.record(one.kind, number) for number in (1, 2)]
            assert sorted(map(repr, uow.find(one.kind))) == sorted(map(repr, expected))
    units.engine.dispose()


def forget(found: list[dict], column: str) -> None:
    """Leave a column out of the comparison."""
    for row in found:
        row.pop(column, None)


def dumped(engine) -> dict[str, list[dict]]:
    """Every row of a database by table, whatever its tables are, but for the number of its form."""
    metadata = MetaData()
    with reading(engine) as connection:
        metadata.reflect(connection)
        metadata.remove(metadata.tables["schema_version"])
        return by_column(b"".join(rows.dump(connection, metadata)))


def by_column(dump: bytes) -> dict[str, list[dict]]:
    """Rows by table, each by column: a step may put a column elsewhere."""
    found: dict[str, list[dict]] = {}
    columns, table = [], []
    for line in map(json.loads, dump.splitlines()):
        if isinstance(line, dict):
            columns = [name for name, _kind in line["columns"]]
            table = found.setdefault(line["table"], [])
        else:
            table.append(dict(zip(columns, line, strict=True)))
    return found


# --- the rules themselves -------------------------------------------------------------------------


def test_what_does_not_fit_is_noticed() -> None:
    """A member too many, one of another form and one that is missing are each named."""
    rule = rule_of(events.spec("upload.received", 1))
    assert list(misfits(rule, {"upload": "up-1", "more": 1})) == ["more"]
    assert list(misfits(rule, {"upload": "not an id"})) == ["upload"]
    assert list(misfits(rule, {})) == ["upload"]
