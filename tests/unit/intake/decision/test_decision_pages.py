"""The decision's form and page: drafts, the rapid review as a document, annexes, the deadline."""

import json
import re

import pytest

from services.intake.domain.decision.decisions import (
    Criterion,
    DecisionState,
    DecisionVersion,
    content_json,
)
from shared.domain.access.policy import Role
from shared.domain.document_names import AGENCY_FORM, FAMILY_LETTER
from shared.domain.errors import Invalid
from tests.builders.intake.case_start import summary
from tests.builders.intake.decisions import FORM, RESTS, Deciding
from tests.builders.intake.room import CONTENT, ICB, LA, POLICE
from tests.plain_words import jargon_in, said

pytestmark = pytest.mark.slow


@pytest.fixture
def at(site, make_database) -> Deciding:
    """A notified case without a rapid review."""
    return Deciding(site, make_database)


def autosave(at: Deciding, **typed: str) -> None:
    """What the form's script sends."""
    [url] = re.findall(r'data-autosave="(.*?)"', at.form())
    hidden = dict(re.findall(r'name="(follows)" value="(.*?)"', at.form()))
    assert at.manager.send(url, {**hidden, **typed}, of=at.page).status_code == 200


def test_half_a_decision_is_kept_as_a_draft(at):
    """By the script or the button; sealed, its author's alone, and no version."""
    autosave(at, rationale="Half a thought about Batley")
    assert "Half a thought about Batley" in at.form()
    assert b"Batley" not in at.site.database()
    at.site.add_person("per-other")
    assert "Batley" not in at.with_role("per-other", Role.MANAGER).get(f"{at.page}/edit").text
    assert at.send("draft", outcome="", rationale="A little more").status_code == 303
    assert ("A little more" in at.form(), "Continue your draft" in at.reads()) == (True, True)
    assert at.site.find(DecisionVersion) == []


def test_completeness_is_asked_when_it_is_sent(at):
    """Each gap has its error, a missing rapid review too, and what was typed stays a draft."""
    gaps = at.send(**dict.fromkeys(FORM, "") | {"rationale": "Only this"})
    assert set(summary(gaps)) == set(FORM) - {"rationale", "panel-concluded-reason"}
    assert "Only this" in at.form()
    assert set(summary(at.send(rationale="x" * 20_001))) == {"rationale"}
    assert set(summary(at.send())) == {"rapid-review"}
    assert f"/cases/{at.case}/rapid-review" in at.form()
    assert 'name="rapid_review"' not in at.form()
    assert at.site.find(DecisionVersion) == []


def test_only_sending_a_changed_text_voids_signatures(at):
    """Neither a draft, nor throwing it away, nor sending the same words again."""
    at.approved_review()
    at.send()
    at.sign(LA)
    autosave(at, rationale="Second thoughts")
    assert "since you opened this form" not in at.form()
    at.send("discard")
    assert "Second thoughts" not in at.form()
    at.send()
    assert (at.decision.version, "Signed: Name of per-la" in at.reads()) == (1, True)
    at.send(rationale="Second thoughts")
    assert (at.decision.version, "Signed: Name of per-la" in at.reads()) == (2, False)


def test_a_draft_that_was_overtaken_says_so(at):
    """Also days later, when it is opened again."""
    autosave(at, rationale="Mine")
    at.site.write(at.case)
    assert "since you opened this form" in at.form()


def test_signing_waits_for_the_panels_copy_of_the_rapid_review(at):
    """A copy for somebody else does not count, and one that is withdrawn stops the signing."""
    review = at.own_document()
    at.send()
    at.approve(review, "REVIEWER")
    assert at.decision.state is DecisionState.WAITING
    assert (at.sign(LA).status_code, at.site.events("decision.opened-for-signature")) == (422, [])
    edition = at.approve(review)
    assert len(at.site.events("decision.opened-for-signature")) == 1
    assert at.sign(LA).status_code == 303
    about = {"edition": edition, "document": review, "audience": "PANEL"}
    at.tell("edition.withdrawn", **about, reason="register-changed")
    assert "Sign for" not in at.reads(ICB)
    assert "must be approved again" in at.sign(ICB).text
    at.approve(review)
    assert at.sign(ICB).status_code == 303


def test_a_new_version_of_the_rapid_review_is_signed_anew(at):
    """One button takes it; the document is the first annex of format 2."""
    first = at.approved_review()
    annex = at.site.document(at.site.ask(at.case)[0]).id
    at.send(annexes=[annex])
    at.sign(LA)
    second = at.own_document(replaces=first)
    at.approve(second)
    assert (at.sign(ICB).status_code, "Use the new rapid review" in at.reads()) == (422, True)
    at.manager.send(f"/decisions/{at.decision.id}/prepare", {"version": "1"}, of=at.page)
    at.settle()
    shown = at.manager.api("GET", at.page).json
    assert (shown["state"], shown["missing"]) == ("open", ["la", "icb", "police"])
    content = shown["content"]
    assert (content["format"], content["rapid_review"]) == ("lockgate-decision/2", "")
    assert (content["review_document"], content["annexes"]) == (second, [second, annex])


def test_the_api_takes_a_document_or_a_text(at):
    """Never both, nor another document; a text alone is format 1 and has no further key."""
    review, letter = at.own_document(), at.own_document(FAMILY_LETTER)
    plain = json.loads(content_json(at.case, CONTENT))
    assert (plain.pop("format"), "review_document" in plain) == ("lockgate-decision/1", False)
    del plain["case"]

    def put(**changes):
        return at.manager.api("PUT", at.page, json={**plain, "based_on": 0, **changes})

    assert put(review_document=review).json["code"] == "review-document"
    assert put(review_document=letter, rapid_review="").json["code"] == "review-document"
    assert put(review_document=review, rapid_review="").json["content"]["annexes"] == [review]


def test_forms_and_letters_are_never_annexes(at):
    """They are not offered, and are refused when named."""
    for purpose in (AGENCY_FORM, FAMILY_LETTER, "review-report", "panel-letter"):
        document = at.own_document(purpose)
        assert document not in at.form()
        with pytest.raises(Invalid, match="annex-not-for-panel"):
            at.site.write(at.case, annexes=(document,))


def test_an_annex_shows_the_stage_of_the_panels_copy(at):
    """Not that of another recipient's, nor of a part of it."""
    annex = at.site.document(at.site.ask(at.case)[0]).id
    at.site.write(at.case, annexes=(annex,))
    at.approve(annex, "REVIEWER")
    assert "The Panel's copy is not approved yet" in said(at.reads())
    at.tell("edition.blocked", edition="edn-1", document=annex, audience="PANEL", reason="found")
    assert "The Panel's copy is held up" in said(at.reads())
    at.tell("edition.proved", edition="edn-2", document=annex, audience="PANEL", **RESTS)
    assert "as=panel" not in at.reads()
    at.approve(annex)
    assert "The Panel's copy is approved" in said(at.reads())


def test_a_partner_sees_the_deadline_first_and_opens_what_they_sign(at):
    """Documents have neutral names; the hash is folded away; nothing says what the Panel has."""
    review, annex = at.approved_review(), at.site.document(at.site.ask(at.case)[0]).id
    at.approve(annex)
    at.send(annexes=[annex])
    at.site.clock.move(days=1)
    later = at.site.open_case(aware_at=at.site.clock.now())
    at.site.notify(later)
    at.site.appoint_all(later)
    listed = said(at.site.browser(LA).get("/decisions").text)
    assert re.search(
        "Due Monday 21 December 2026 - 14 working days left Read and sign CSPR-2026-0001 For "
        "you to sign Due Tuesday 22 December 2026 .* CSPR-2026-0002 Not written yet",
        listed,
    )
    page = at.reads(LA)
    assert page.index("Due Monday 21 December 2026") < page.index("What the partners decide")
    for document in (review, annex):
        assert f'href="/redaction/documents/{document}/read"' in page
        assert f'href="/redaction/documents/{document}/read?as=panel"' in page
    assert ("R-01 Rapid review" in page, "A-01 Agency return" in page) == (True, True)
    assert f'href="/deliveries/cases/{at.case}/pack"' in page
    unfolded = re.sub(r"<details.*?</details>", "", page, flags=re.DOTALL)
    assert not re.search("Doyle|[0-9a-f]{64}", said(unfolded))
    assert jargon_in(page + at.form()) == []
    for person in (LA, ICB, POLICE):
        at.sign(person)
    assert not re.search("Panel (holds|has (?!concluded))", said(at.reads()))


def test_a_notification_without_a_rapid_review_has_no_decision(at):
    """The page says so, and the form is refused."""
    at.approved_review()
    at.manager.send(f"/cases/{at.case}/notification-kind", {"kind": "looked-after-death"})
    assert "Write the decision" not in at.reads()
    assert "has no rapid review" in at.send().text
    assert at.site.find(DecisionVersion) == []


def test_a_reason_is_marked_at_its_own_criterion(at):
    """In whatever order the API was given the answers."""
    answers = [{"criterion": one, "met": True, "reason": "Yes."} for one in reversed(Criterion)]
    answers[0]["reason"] = "Tilly"
    sent = {key: FORM[key] for key in ("outcome", "rationale", "national_view", "national_reason")}
    sent |= {"based_on": 0, "rapid_review": "By labels.", "answers": answers}
    made = at.manager.api("PUT", at.page, json=sent).json
    at.manager.api("POST", f"/decisions/{made['id']}/prepare", json={"version": 1})
    at.settle()
    assert re.findall(r'id="([a-z-]+)-reason-hint"', at.form()) == ["panel-concluded"]


def test_what_the_panel_concluded_needs_a_reason_only_if_it_has(at):
    """The missing rapid review is then the only gap."""
    unexplained = {"panel-concluded-reason": ""}
    assert set(summary(at.send(**unexplained, **{"panel-concluded-met": "no"}))) == {"rapid-review"}
    refused = at.send(**unexplained, **{"panel-concluded-met": "yes"})
    assert set(summary(refused)) == {"panel-concluded-reason"}
