"""A national review is redacted and proved against its cases' registers, which it never shows."""

import json
from dataclasses import replace

import pytest

from services.redaction.domain.records import CaseRegister, EditionState, Proposal
from services.redaction.handlers.reading.register import registers
from shared.domain.errors import Unavailable
from shared.ports.vault import Actor
from tests.builders.redaction.copies import published
from tests.builders.redaction.room import CASE
from tests.builders.redaction.site import MANAGER, OFFICER, Site, make_site

pytestmark = pytest.mark.slow

FIRST, SECOND = "case-first", "case-second"
CHILD = {"label": "Child A", "kind": "person", "role": "child", "names": ["Zephyrine Quillfeather"]}
PET = {"label": "Nickname", "kind": "other", "names": ["little sparrow"]}
REPORT = b"The review found that Zephyrine Quillfeather was unheard. At home it was little sparrow."


def save(site: Site, case: str, *entries: dict) -> None:
    """Put a register in force on any case."""
    with site.units() as uow:
        registers.save_register(
            case, json.dumps({"entries": entries}), base_version=uow.get(CaseRegister, case).version,
            person=OFFICER, uow=uow, vault=site.vault, clock=site.clock,
        )  # fmt: skip
        uow.commit()


def accept(site: Site) -> None:
    """The report arrives."""
    site.accept("doc-1", REPORT)


@pytest.fixture
def site(make_database, clock) -> Site:
    """A national review of two cases, with real detectors and the real verifier."""
    made = make_site(make_database, clock, really_prove=True)
    for case in (FIRST, SECOND):
        made.again(replace(made.event("case.opened", reference=case), case=case))
    save(made, FIRST, {**CHILD, "names": ["Barnaby Oakenshaw"]})
    save(made, SECOND, {**CHILD, "keep_for": ["PUBLIC"]})
    made.hear("case.opened", reference="NR-2026-0001")
    return made


def test_a_national_report_loses_a_linked_child_also_after_their_register_changes(site: Site):
    """What the linked case keeps for the public is not kept here; a new value recalls the copy."""
    site.hear("case.linked", cases=[FIRST, SECOND])
    accept(site)
    site.through("doc-1", "PUBLIC")
    assert "[Case 2 - Child 1] was unheard" in published(site)
    assert "little sparrow" in published(site)
    save(site, FIRST, PET)
    site.work()
    assert [one.state for one in site.editions("doc-1")] == [EditionState.WITHDRAWN]
    if not site.review("doc-1").submitted_by:
        site.decide_all("doc-1")
        site.submit("doc-1")
    site.answer("doc-1", "PUBLIC")
    site.approve("doc-1", "PUBLIC")
    site.work()
    assert "sparrow" not in published(site)
    assert "[Case 2 - Child 1] was unheard" in published(site)


@pytest.mark.parametrize("own", [(), ({**CHILD, "keep_for": ["PUBLIC"]},)])
def test_the_verifier_stops_a_linked_child_that_was_missed(site: Site, own):
    """Even where the review's own register keeps the same name for the public."""
    site.hear("case.linked", cases=[FIRST, SECOND])
    save(site, CASE, *own)
    accept(site)
    missed = site.proposals("doc-1")
    with site.units() as uow:
        for one in missed:
            uow.remove(Proposal, one.id)
        uow.commit()
    site.through("doc-1", "PUBLIC")
    assert [(one.state, one.reason) for one in site.editions("doc-1")] == [
        (EditionState.BLOCKED, "verifier-found")
    ]


def test_the_reviews_manager_sees_and_changes_only_its_own_entries(site: Site):
    """Saving keeps the copies, and so does the end of a linked case."""
    site.hear("case.linked", cases=[FIRST, SECOND])
    site.vault.destroy_case(SECOND)
    save(site, CASE, {"label": "Adult 1", "kind": "person", "names": ["Owen Person"]})
    save(site, FIRST, PET)
    manager = site.browser(MANAGER)
    shown = manager.get(f"/cases/{CASE}/register") + site.app.test_client().get(
        f"/api/v1/cases/{CASE}/register", headers={"Authorization": f"Bearer {site.token(MANAGER)}"}
    ).get_data(as_text=True)
    assert shown.count("Owen Person") >= 2
    assert not [word for word in ("Zephyrine", "sparrow", "Case 2") if word in shown]
    assert site.sent("register.people-listed")[-1]["labels"] == ["Adult 1"]
    with site.units() as uow:
        record = uow.get(CaseRegister, CASE)
    whole = registers.open_register(record, site.vault, Actor("test", "test")).register
    assert [one.names[0] for one in whole.entries] == [
        "Owen Person", "little sparrow", "Zephyrine Quillfeather",
    ]  # fmt: skip


def test_nothing_of_a_national_review_is_read_before_its_links_are_heard_of(site: Site):
    """Nor can a register of its own stand in for them."""
    for attempt in (lambda: accept(site), lambda: save(site, CASE, PET)):
        with pytest.raises(Unavailable, match="linked cases"):
            attempt()
