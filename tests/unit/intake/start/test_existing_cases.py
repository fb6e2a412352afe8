"""A case that began elsewhere comes in with its dates and files; a duplicate hands its dates on."""

import pytest

from services.intake.domain.cases import Case
from services.intake.domain.decision.decisions import Signature
from services.intake.domain.documents.accepted import Document
from services.intake.domain.requests.asking import AgencyRequest
from services.intake.pages.page_answers import get_answers
from services.intake.review.handlers.holds import find_hold
from shared.domain.access.policy import Role
from tests.builders.intake.brought_in import FINISHED, NOTIFIED, REVIEWING, bring_in, refer
from tests.builders.intake.case_start import told
from tests.builders.intake.room import LA, MANAGER


@pytest.fixture
def manager(site):
    """Signed in."""
    return site.browser(MANAGER, Role.MANAGER)


def _list_late(manager, case):
    clocks = manager.api("GET", f"/cases/{case}/clocks?all=true").json
    return {one["code"]: one["due_on"] for one in clocks if one["state"] == "late"}


def _send(manager, case, path, content, agency, stop=None):
    manager.site.clock.move(seconds=1)
    about = {"path": path, "size": len(content), "agency": agency}
    upload = manager.api(
        "POST", f"/cases/{case}/folder", json=about, headers={"Idempotency-Key": "k"}
    ).json
    if upload["state"] == "open":
        place, at = f"/uploads/{upload['id']}", upload["offset"]
        manager.api("PATCH", place, data=content[at:stop], headers={"Upload-Offset": str(at)})
        manager.api("POST", f"{place}/complete")
    manager.site.work()
    return upload


def test_a_finished_case_has_no_late_clock_no_signature_and_no_reader_at_the_panel(site, manager):
    """Sent twice, it is one case."""
    case = bring_in(manager, FINISHED).json["id"]
    assert bring_in(manager, FINISHED).json["id"] == case
    assert bring_in(manager, REVIEWING).status_code == 409
    assert (_list_late(manager, case), site.find(Signature)) == ({}, [])
    assert manager.get(f"/cases/{case}/record").text.count("as done elsewhere") == 6
    assert not [one for one in site.events() if one.body.get("owners") or one.body.get("people")]
    site.add_person("per-panel", roles=(Role.PANEL.value,))
    panel = site.browser("per-panel", Role.PANEL)
    assert "CSPR-" not in panel.get("/panel/cases").text
    assert panel.get(f"/cases/{case}/review").status_code == 404


def test_the_end_of_a_case_follows_its_own_dates_and_not_the_day_it_was_typed_in(site, manager):
    """It is finished, so nothing holds its destruction."""
    standing = get_answers(site.service).find_standing(bring_in(manager, FINISHED).json["id"])
    assert standing.holds == ()
    assert standing.began_on < standing.last_step.day < site.desk.today().replace(month=1, day=1)


def test_what_is_not_done_keeps_its_deadline_also_after_a_correction(site, manager):
    """A step that was claimed by mistake can be taken back."""
    case = bring_in(manager, REVIEWING).json["id"]
    assert _list_late(manager, case) == {"C10": "2025-05-22"}
    site.clock.move(minutes=1)
    corrected = {name: one for name, one in NOTIFIED.items() if name != "guidance"}
    assert manager.api("POST", f"/cases/{case}/existing-case", json=corrected).status_code == 201
    late = _list_late(manager, case)
    assert (late["C5"], "C10" in late) == ("2024-11-27", False)


@pytest.mark.parametrize(
    "wrong",
    [{"sent_on": ""}, {"published_on": ""}, {"notified_on": "2024-11-01"}, {"stage": "sent"}],
)
def test_dates_that_do_not_fit_open_no_case(site, manager, wrong):
    """Finishing cannot hide a duty."""
    assert bring_in(manager, FINISHED | wrong).status_code == 422
    assert site.find(Case) == []


def test_nothing_is_published_until_a_partner_confirms_the_decision(site, manager):
    """The manager cannot."""
    case = bring_in(manager, REVIEWING).json["id"]
    site.appoint_all(case)
    place, sent = f"/cases/{case}/earlier-decision", {"decision": "2024-11-22"}
    assert manager.api("POST", place, json=sent).status_code == 404
    with site.units() as uow:
        assert "must confirm" in find_hold(case, "PUBLIC", uow)
    partner = site.browser(LA, Role.SIGNATORY)
    assert place in partner.get(f"/cases/{case}").text
    assert partner.send(place, sent).status_code == 303
    assert partner.get(place).status_code == 200
    with site.units() as uow:
        assert find_hold(case, "PUBLIC", uow) == ""


def test_a_folder_goes_on_where_it_broke_off_and_its_agencies_learn_nothing(site, manager):
    """The same file from another agency is kept; given again for another agency, it moves."""
    case, (one, other) = bring_in(manager, FINISHED).json["id"], site.agencies[:2]
    _send(manager, case, "a/first.txt", b"Seen.", one, stop=2)
    assert _send(manager, case, "a/first.txt", b"Seen.", one)["offset"] == 2
    upload = _send(manager, case, "a/first.txt", b"Seen.", other)
    _send(manager, case, "a/again.txt", b"Seen.", one)
    for agency in ("", other):
        _send(manager, case, "b/theirs.txt", b"Seen.", agency)
    account = {it["path"]: it["state"] for it in manager.api("GET", f"/cases/{case}/folder").json}
    assert account == {"a/first.txt": "TAKEN", "a/again.txt": "TAKEN", "b/theirs.txt": "REPEATED"}
    assert len(site.find(Document, state="accepted")) == 2
    assert len(site.find(AgencyRequest, state="answered")) == 2
    assert b"theirs.txt" not in site.database()
    assert site.officer().api("GET", "/requests").json == []
    for place in ("/uploads/{id}", "/requests/{request}", "/documents/{document}"):
        assert site.officer().api("GET", place.format_map(upload)).status_code == 404
    for page in (f"/requests/{upload['request']}", "/dashboard", "/today"):
        assert manager.get(page).status_code == 200
    assert len(site.find_returns(case).documents) == 3  # with the misfiled version


def test_a_brought_in_twin_of_a_wrong_childs_file_is_held(site, manager):
    """The folder's account says so, and the file is not taken again for the first agency."""
    case, (first, second) = bring_in(manager, FINISHED).json["id"], site.agencies[:2]
    wrong = _send(manager, case, "a/wrong.txt", b"Seen.", first)
    manager.api("POST", f"/documents/{wrong['document']}/withdraw", json={"reason": "wrong-child"})
    _send(manager, case, "a/again.txt", b"Seen.", first)
    _send(manager, case, "b/theirs.txt", b"Seen.", second)

    lines = manager.api("GET", f"/cases/{case}/folder").json
    assert {line["path"]: line["state"] for line in lines} == {
        "a/wrong.txt": "WITHDRAWN",
        "a/again.txt": "REPEATED",
        "b/theirs.txt": "HELD",
    }
    for page in ("folder", "breaches", "held-file"):
        assert manager.get(f"/cases/{case}/{page}").status_code == 200


def test_a_duplicate_is_pointed_out_and_hands_over_its_earlier_date(site, manager):
    """Only to a manager who may see both."""
    first = bring_in(manager, {**NOTIFIED, "stage": "not-notified", "notified_on": ""}).json["id"]
    second = refer(site, child_name="OHARA, Zoe", aware_at="2024-10-28T10:00:00+00:00")
    sister = refer(site, child_name="Mia O'Hara")
    site.add_person("per-other", roles=(Role.MANAGER.value,))
    other = site.browser("per-other", Role.MANAGER)
    assert [
        "may be a duplicate" in who.get(f"/cases/{case}/take-on").text
        for who, case in ((manager, second), (other, second), (manager, sister))
    ] == [True, False, False]
    manager.send(f"/cases/{second}/take-on", {})
    compared = {"of": first, "compared": first}
    assert manager.send(f"/cases/{second}/duplicate", compared).status_code == 303
    assert _list_late(manager, first)["C1"] == "2024-11-04"
    assert told(site, "referral-duplicate") == [{site.officer().person}]
    assert "Closed as a duplicate" in site.officer().get("/refer").text
    assert manager.send(f"/cases/{first}/duplicate", {"of": second}).status_code == 422


def test_a_case_passes_to_another_area_only_with_their_acceptance(site, manager):
    """A program still reads ``closed``."""
    case = refer(site)
    manager.send(f"/cases/{case}/take-on", {})
    place, sent = f"/cases/{case}/passed-on", {"area": "Northby", "accepted_by": "Their manager"}
    assert manager.api("POST", place, json=sent).status_code == 422
    assert manager.api("POST", place, json=sent | {"accepted_on": "2026-01-05"}).status_code == 201
    [seen] = site.officer().api("GET", "/referrals").json
    assert (seen["state"], seen["closed_as"]) == ("closed", "passed-on")
    assert told(site, "referral-passed-on") == [{site.officer().person}]
