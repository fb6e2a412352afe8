"""A registered value stays readable only when an officer confirms and a second reader says why."""

import re
from dataclasses import replace
from functools import partial

import pytest

from services.redaction.domain.records import Edition, EditionState, ProposalState, RiskAnswer
from services.redaction.domain.second_reading.residual import ABOUT_SENTENCES, RiskKind, make_risk
from services.redaction.earlier_data.kept_values import shows_unexplained_value
from shared.domain.errors import Conflict
from shared.ports.vault import Actor
from tests.builders.redaction.older_cases import upgrade_after
from tests.builders.redaction.room import CASE
from tests.builders.redaction.site import APPROVER, OFFICER, Site, ask, make_site

CHILD = {"label": "Child A", "kind": "person", "role": "child", "names": ["Tilly Doyle"]}
MOTHER = {"label": "Mother", "kind": "person", "role": "parent", "names": ["Becky Marsh"]}
NOTE = "Tilly Doyle attended with Becky Marsh. Write to quorvel.lane@example.org about it."
PATH = "/documents/doc-1"
KIND = "registered-kept"


@pytest.fixture
def site(make_database, clock) -> Site:
    """The service with its real readers and detectors, and the note waiting for decisions."""
    made = make_site(make_database, clock)
    made.open_case(make_register(CHILD, MOTHER))
    made.accept("doc-1", NOTE.encode())
    return made


def make_register(*entries: dict) -> dict:
    """The case's register with these entries."""
    return {"case": CASE, "entries": list(entries)}


def find_mark(site: Site, words: str):
    """The proposal for these words of the note."""
    return next(one for one in site.proposals("doc-1") if NOTE[one.start : one.end] == words)


def keep(site: Site, words: str) -> None:
    """Keep these words as a program does, take out the rest, and submit."""
    body = {"proposals": [find_mark(site, words).id], "state": "rejected"}
    ask(site, OFFICER, "POST", f"{PATH}/decisions", 200, body)
    site.decide_all("doc-1")
    site.submit("doc-1")


def list_asked(site: Site, audience: str) -> list[str]:
    """The kept registered words that the second reader is asked about for one recipient."""
    risks = [one.risk for one in site.look("doc-1", audience).risks if one.risk.kind == KIND]
    return [NOTE[start:end] for one in risks for start, end in one.places]


def release(site: Site, audience: str) -> Edition:
    """Answer what is asked, approve, and give the proved edition."""
    site.answer("doc-1", audience)
    site.approve("doc-1", audience)
    site.work()
    [edition] = site.editions("doc-1", EditionState.PROVED)
    return edition


@pytest.mark.parametrize("audience", ["REVIEWER", "PARTNER", "PANEL", "FAMILY:Mother", "PUBLIC"])
def test_a_kept_name_needs_a_reason_for_every_recipient(site: Site, audience: str):
    """It is one question, and approval waits for its answer."""
    keep(site, "Tilly Doyle")
    kinds = [one.risk.kind for one in site.look("doc-1", audience).risks]
    assert [one for one in kinds if one not in ABOUT_SENTENCES] == [KIND]
    with pytest.raises(Conflict) as refusal:
        site.approve("doc-1", audience)
    assert refusal.value.code == "risks-unanswered"
    assert release(site, audience).answers


def test_the_page_asks_it_for_the_panel(site: Site):
    """With the words as the Panel would read them."""
    keep(site, "Tilly Doyle")
    page = site.browser(APPROVER).post(PATH, f"{PATH}/approval", 200, audience="PANEL")
    assert "A name or detail on the register was kept" in page
    assert "Lockgate has no questions" not in page


def test_nobody_is_asked_about_what_they_may_read_or_will_not_get(site: Site):
    """A relative's own name, an agency's own record, and a name inside a withheld passage."""
    site.withhold(
        "passage-1",
        "doc-1",
        item=site.items("doc-1")[0].id,
        start=0,
        end=38,
        audiences=["REVIEWER"],
        reason="harm",
    )
    keep(site, "Becky Marsh")
    asked = {one: list_asked(site, one) for one in ("FAMILY:Mother", "OWN", "REVIEWER", "PANEL")}
    assert asked == {"FAMILY:Mother": [], "OWN": [], "REVIEWER": [], "PANEL": ["Becky Marsh"]}


def test_what_is_left_of_a_kept_name_is_asked_about(site: Site):
    """Taking out the surname by hand leaves the first name readable."""
    site.add_words("doc-1", "Doyle")
    keep(site, "Tilly Doyle")
    assert [one.strip() for one in list_asked(site, "PANEL")] == ["Tilly"]


def test_giving_a_name_the_recipients_own_label_does_not_excuse_it(site: Site):
    """The child's name is labelled as the mother's, then kept."""
    marks = [find_mark(site, "Tilly Doyle").id]
    change = {"key": "relabel-1", "op": "label", "marks": marks, "label": "Mother"}
    ask(site, OFFICER, "POST", f"{PATH}/changes", 200, {"changes": [change]})
    keep(site, "Tilly Doyle")
    assert list_asked(site, "FAMILY:Mother") == ["Tilly Doyle"]


def test_a_keep_that_is_carried_to_a_new_version_is_asked_about_again(site: Site):
    """The decision goes along; the reason only while its sentence is the same."""
    keep(site, "Tilly Doyle")
    release(site, "PANEL")
    site.accept("doc-1", f"{NOTE} Nothing else.".encode(), version=2)
    assert find_mark(site, "Tilly Doyle").state is ProposalState.REJECTED
    assert [one.open_for for one in site.look("doc-1", "PANEL").risks] == [()]
    site.accept("doc-1", NOTE.replace(".", " as well.", 1).encode(), version=3)
    keep(site, "Tilly Doyle")
    [asked] = site.look("doc-1", "PANEL").risks
    assert (asked.risk.kind, asked.open_for) == (KIND, ("PANEL",))


def test_a_name_registered_later_inside_kept_words_withdraws_the_copy(site: Site):
    """The kept address is still no match of the register, but it spells the new name."""
    keep(site, "quorvel.lane@example.org")
    assert not release(site, "PANEL").answers
    lodger = {"label": "Lodger", "kind": "person", "names": ["Quorvel Lane"]}
    site.register(make_register(CHILD, MOTHER, lodger))
    site.work()
    assert not site.editions("doc-1", EditionState.PROVED)
    assert list_asked(site, "PANEL") == ["quorvel.lane@example.org"]


def test_a_kept_name_that_a_recipient_may_no_longer_read_withdraws_the_copy(site: Site):
    """Nothing was asked while the register kept it for them."""
    site.register(make_register(CHILD | {"keep_for": ["PANEL"]}, MOTHER))
    site.work()
    keep(site, "Tilly Doyle")
    assert not release(site, "PANEL").answers
    site.register(make_register(CHILD, MOTHER))
    site.work()
    assert not site.editions("doc-1", EditionState.PROVED)


def test_a_copy_with_a_reason_outlasts_other_changes_of_the_register(site: Site):
    """Somebody is added whom the note does not name."""
    keep(site, "Tilly Doyle")
    edition = release(site, "PANEL")
    site.register(make_register(CHILD, MOTHER, {"label": "Lodger", "kind": "person"}))
    site.work()
    assert [one.id for one in site.editions("doc-1", EditionState.PROVED)] == [edition.id]


def test_an_approved_copy_is_told_by_its_answers(site: Site):
    """A relative's question about a kept name, as release 0.3.0 asked it, counts as a reason."""
    keep(site, "Tilly Doyle")
    edition = release(site, "FAMILY:Mother")
    with site.units() as uow:
        check = partial(shows_unexplained_value, edition, uow, site.vault, Actor(APPROVER, "look"))
        assert not check()
        [answer] = (one for one in uow.find(RiskAnswer) if one.kind == KIND)
        uow.remove(RiskAnswer, answer.id)
        assert check()
        earlier = make_risk(edition.item, RiskKind.NAME_KEPT, [(0, 11)])
        uow.add(replace(answer, id="earlier", risk=earlier.id, kind=str(earlier.kind), revision=0))
        assert not check()


@pytest.mark.parametrize("reach", ["one", "value", "label"])
def test_the_forms_ask_before_they_keep_a_registered_value(site: Site, reach: str):
    """Nothing is kept until the page that asks is sent."""
    officer, mark = site.browser(OFFICER), find_mark(site, "Tilly Doyle")
    sent = {"proposal": mark.id, "label": mark.label, "seen": "accepted"}
    page = officer.post(PATH, f"{PATH}/decide", 200, decision=f"rejected:{reach}", **sent)
    assert "Tilly Doyle" in page
    assert find_mark(site, "Tilly Doyle").state is ProposalState.ACCEPTED
    form = dict(re.findall(r'<input type="hidden" name="(?!csrf)(\w+)" value="([^"]*)"', page))
    officer.post(PATH, f"{PATH}/decide", **form)
    assert find_mark(site, "Tilly Doyle").state is ProposalState.REJECTED


def test_the_workbench_is_told_which_marks_hold_a_registered_value(site: Site):
    """Also one that a rule found, once its words spell somebody on the register."""

    def list_flags() -> list[bool]:
        marks = ask(site, OFFICER, "GET", f"{PATH}/workbench", 200)["marks"]
        return [one.get("registered", False) for one in marks]

    assert list_flags() == [True, True, False]
    lodger = {"label": "Lodger", "kind": "person", "names": ["Quorvel Lane"]}
    site.register(make_register(CHILD, MOTHER, lodger))
    site.work()
    assert list_flags() == [True, True, True]


@pytest.mark.parametrize("explained", [False, True])
def test_the_upgrade_withdraws_a_copy_whose_kept_name_has_no_reason(site: Site, explained):
    """Release 0.3.0 asked for none before the Panel got it."""
    keep(site, "Tilly Doyle")
    release(site, "PANEL")
    with upgrade_after(site), site.units() as uow:
        for answer in () if explained else uow.find(RiskAnswer):
            uow.remove(RiskAnswer, answer.id)
        uow.commit()
    assert len(site.editions("doc-1", EditionState.PROVED)) == explained
