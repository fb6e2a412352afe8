"""kill -9 at the named points of the pack by email, of records, publication and takedown.

One machine, and a mail server that keeps whatever it is sent. Points inside the vault and the bus
are the same for every writer: ``test_named_points`` dies at those.
"""

from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path

import pytest

from services.storage.fsck.tables import open_tables
from shared.runtime import compose
from tests.builders.journeys.publications import publish
from tests.faults.checker import counted, look
from tests.faults.checker_review import MAILBOXES, RECORD, count_logged_records, read_emails
from tests.faults.frame import WIDE, Outcome, Report
from tests.faults.kept import KeptLockgate
from tests.faults.review_lap import ReviewLap
from tests.faults.world import World
from tests.simulators.smtp import relay, write_certificate

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("without_ocr")]

FAULT = "kill -9 at named points, {}"
MAILED = "after MailSender.send in notification.handlers.mailing"
LOGGED = "after Vault.log in intake.handlers.case_records"
COMMITTED = "after UnitOfWork.commit in intake.api.review.case_records"
HALF_COMMITTED = "after UnitOfWork.commit in intake.handlers.case_records"
"""Reached only without the protection ``one-transaction``."""
POINTS = {
    "pack by email": (MAILED, "handlers.mailing:", "handlers.packing:", "[panel.pack-sent]"),
    "records": (COMMITTED, "case_records:", "handlers.text_checks:", "handlers.deadlines:",
                "[answer.written]", "[answer.checked]"),
    "publication": (LOGGED, "case_records:", "correspondence.dispatch:", "handlers.notices:",
                    "publication.public_reviews:", "[review.published]", "[dispatch.requested]",
                    "[dispatch.changed]"),
    "takedown": (COMMITTED, "case_records:", "correspondence.dispatch:", "[case.notice]",
                 "MailSender.send in notification.handlers.notices"),
}  # fmt: skip
"""Words in the names of each writer's points. A run that is not wide dies at the first only."""


@pytest.fixture
def world(tmp_path: Path) -> Iterator[World]:
    """All of Lockgate in one process, with a mailbox for each national body."""
    trusted = write_certificate(tmp_path / "relay.pem")
    with relay(certificate=trusted) as server:
        variables = {f"LOCKGATE_{body.upper()}_MAILBOX": to for body, to in MAILBOXES.items()} | {
            "LOCKGATE_MAIL_URL": f"smtp+starttls://127.0.0.1:{server.port}",
            "LOCKGATE_PANEL_URL": "",
            "LOCKGATE_PANEL_KEY_FILE": "",
            "SSL_CERT_FILE": str(trusted),
        }
        running = KeptLockgate(tmp_path / "one", variables)
        try:
            made = World(running)
            made.place = replace(made.place, relayed=server.received)
            yield made
        finally:
            running.stop()


@pytest.fixture
def lap(world: World) -> ReviewLap:
    """A review whose decision is open for signature."""
    made = ReviewLap(world.people, lambda _line: None, ledger=world.ledger, audiences=("PANEL",))
    made.prepare_pack()
    return made


def count_traces(world: World) -> tuple[int, int]:
    """Emails that came again unchanged, and log entries of records that were never committed."""
    emails = read_emails(world.place.relayed or ())
    rows = open_tables(compose.database_url(world.place.settings))
    attempts = count_logged_records(rows).keys() - {row["id"] for row in rows(RECORD)}
    return emails.total() - len(emails), len(attempts)


def test_each_writer_dies_at_its_points(world: World, lap: ReviewLap, faults: Report) -> None:
    """Pack, records, publication and takedown each take effect once, and everybody is told."""

    def attack(writer: str, step: Callable[[], None]) -> None:
        points = POINTS[writer] if WIDE else POINTS[writer][:1]
        repeats, attempts = count_traces(world)
        world.keeper.arm(matching="|".join(points), label=writer)
        step()
        outcome = world.settled(0, patience=900)  # still armed: most deaths follow the answer
        world.keeper.untell("kill")
        died = [line for line in world.keeper.killed() if line.endswith(f"({writer})")]
        after = count_traces(world)
        faults.row(
            FAULT.format(writer), Outcome(len(died)) + outcome,
            emails_repeated=after[0] - repeats, attempts_on_the_log=after[1] - attempts,
        )  # fmt: skip
        assert [words for words in points if not any(words in line for line in died)] == []

    attack("pack by email", lap.mail_pack)
    attack("records", lap.write_records)
    lap.prepare_report()
    assert world.settled(0).clean
    attack("publication", lap.publish)
    attack("takedown", lap.take_down)
    assert set(world.keeper.ends()) == {"lockgate -9"}


def test_without_their_protections(world: World, lap: ReviewLap, faults: Report) -> None:
    """The checker notices a second pack, a record that is not logged and a review left online."""

    def attack(removed: str, writer: str, point: str, step: Callable[[], None], harm: str) -> None:
        before = len(world.keeper.killed())
        world.keeper.arm(matching=point, label=writer)
        step()
        world.keeper.untell("kill")
        found = [one for one in look(world.place, world.ledger, None) if one.what == harm]
        outcome = Outcome(len(world.keeper.killed()) - before) + counted(found)
        faults.control(removed, FAULT.format(writer), outcome)

    world.begin_anew("removed", "message-id")
    harm = "pack in the Panel's mailbox"
    attack("the same Message-ID", "pack by email", MAILED, lap.mail_pack, harm)
    world.begin_anew("removed", "one-transaction")
    harm = "record recommendation on the log"
    attack("one transaction", "records", HALF_COMMITTED, lap.write_records, harm)
    lap.prepare_report()
    attack("one transaction", "publication", HALF_COMMITTED, lap.publish, "publication")
    publish(lap.players["manager"], lap.case)
    harm = "publication still served after its takedown"
    attack("one transaction", "takedown", HALF_COMMITTED, lap.take_down, harm)
