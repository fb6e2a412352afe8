"""Once a site is live, a pack that went only to the practice receiver does not count as sent."""

import pytest

from services.intake.handlers.deadlines import find_submitted
from services.intake.review.handlers.decision.decisions import find_correctable
from tests.builders.intake.case_start import Manager, boxes
from tests.builders.intake.decisions import Deciding
from tests.builders.intake.room import ICB, LA, POLICE
from tests.plain_words import said

NOT_WITH_THE_PANEL = "The Panel does not have the pack"
PACK = "pack-1"


@pytest.fixture
def signed(site, make_database) -> Deciding:
    """A case whose decision all partners have signed."""
    case = Deciding(site, make_database)
    case.settle()
    version = site.open_for_signature(case.case)
    for person in (LA, ICB, POLICE):
        site.sign(version, person)
    site.clock.move(minutes=1)
    return case


def report(case: Deciding, way: str, when: str, receipt: str = "receipt-1") -> None:
    """Notification says that a mailbox or a gateway took the pack."""
    about = {"decision": case.decision.id, "pack": PACK}
    if way == "mailbox":
        case.tell("panel.pack-sent", **about, sent_at=when)
    else:
        case.tell("panel.receipt-recorded", **about, receipt=receipt, received_at=when)


def tell_rehearsed(case: Deciding, when: str) -> None:
    """Notification says that it was only practice."""
    case.tell("panel.pack-rehearsed", decision=case.decision.id, pack=PACK, at=when)


def is_with_the_panel(case: Deciding) -> bool:
    """Whether the deadline, the page, the Panel's list and corrections, which must agree, say so."""
    manager = Manager(case.site, case.case)
    with case.site.units() as uow:
        answers = {
            "done on time" in manager.clocks()["C5"]["headline"],
            NOT_WITH_THE_PANEL not in said(manager.reads()),
            case.case in find_submitted(uow),
            find_correctable(case.case, uow) is not None,
        }
    [answer] = answers
    return answer


@pytest.mark.parametrize("way", ["mailbox", "gateway"])
@pytest.mark.parametrize("is_late", [False, True], ids=["in order", "report heard late"])
def test_the_deadline_runs_again_until_the_pack_really_leaves(signed, way, is_late):
    """Every report may come twice."""
    practised_at = signed.site.clock.now().isoformat()
    if not is_late:
        report(signed, way, practised_at)
        assert is_with_the_panel(signed)
    for _ in range(2):
        tell_rehearsed(signed, practised_at)
        report(signed, way, practised_at)
    assert (is_with_the_panel(signed), signed.decision.receipt) == (False, "")
    report(signed, way, signed.site.clock.now().isoformat(), "receipt-2")
    assert is_with_the_panel(signed)
    assert signed.decision.receipt == ("receipt-2" if way == "gateway" else "")


def test_an_acknowledgement_that_was_played_does_not_count(signed):
    """The manager recorded it on the practice site, to finish the case."""
    manager = Manager(signed.site, signed.case)
    report(signed, "mailbox", manager.now.isoformat())
    manager.sends("pack-acknowledged", boxes("acknowledged_at", manager.now))
    tell_rehearsed(signed, manager.now.isoformat())
    assert (is_with_the_panel(signed), signed.decision.receipt) == (False, "")


def test_a_pack_that_the_manager_sent_herself_still_counts(signed):
    """Only what Lockgate reported is taken back."""
    manager = Manager(signed.site, signed.case)
    report(signed, "mailbox", manager.now.isoformat())
    manager.sends("pack-sent", {"way": "email", **boxes("sent_at", manager.now)})
    tell_rehearsed(signed, manager.now.isoformat())
    assert is_with_the_panel(signed)


def test_a_receipt_counts_although_the_clock_was_set_back_before_it_came(signed):
    """By the clock it is recorded before the notification, like the receipt of an earlier one."""
    received_at = signed.site.clock.now().isoformat()
    signed.site.clock.move(hours=-1)
    report(signed, "gateway", received_at)
    signed.site.clock.move(hours=1)
    assert is_with_the_panel(signed)
