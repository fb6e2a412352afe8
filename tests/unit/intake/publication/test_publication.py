"""No publication without copies, the proceedings' leave and a proved PUBLIC edition."""

import hashlib
from functools import partial

import pytest

from services.intake.domain.cases import Case
from shared.domain.document_names import IMPROVEMENTS, REASONS_NOT_PUBLISHED, REPORT
from tests.builders.intake import site
from tests.builders.intake.publications import BLOG, BY_EMAIL, CHECKS, FIRST, Publishing
from tests.builders.intake.reviews import APPOINTMENT, REVIEWER
from tests.builders.intake.room import LA

PLAN = {"outcome": "report", "planned_on": "2027-04-07"}


@pytest.fixture
def at(tmp_path):
    """A commissioned review on 24 March 2027."""
    made = Publishing(tmp_path)
    made.on(2027, 3, 24)
    yield made
    made.close()


def test_no_publication_without_a_proved_public_edition(at):
    """Nor with another audience's, another document's, a withdrawn one, or one of several."""

    def refused():
        assert at.refused("publication-copies", BY_EMAIL)
        return at.refused("publication", CHECKS)

    assert "Plan the publication" in refused()
    assert "in the future" in at.refused("publication-plan", {**PLAN, "planned_on": "2027-03-01"})
    at.adds("publication-plan", PLAN)
    at.prove(at.hand_in(REASONS_NOT_PUBLISHED))
    assert "Upload the report" in refused()
    document = at.hand_in()
    at.prove(document, audience="PANEL")
    assert "approved for the public" in refused()
    editions = [at.prove(document), at.prove(document)]
    assert "no attachments" in refused()
    for one in editions:
        at.tell("edition.withdrawn", edition=one, document=document, audience="PUBLIC", reason="x")
    assert "approved for the public" in refused()
    assert at.is_gone()


def test_no_publication_before_seven_working_days_after_the_last_copy(at):
    """Ofsted's copy goes a day late, on 25 March; over Easter that makes it 7 April."""
    at.adds("publication-plan", {**PLAN, "planned_on": "2027-04-06"})
    assert at.due("C11") == "2027-03-24"
    edition = at.prove(at.hand_in())
    assert "Send copies" in at.refused("publication", CHECKS)
    at.adds("publication-copies", BY_EMAIL)
    assert "were sent" in at.refused(
        "publication-copies", {"way": "outside", "sent_on": "2027-01-04"}
    )
    at.deliver("panel", "dfe")
    assert "Still waiting: Ofsted" in at.refused("publication", CHECKS)
    at.on(2027, 3, 25)
    at.deliver()
    at.on(2027, 4, 6)
    assert "7 April 2027" in at.refused("publication", CHECKS)
    assert at.reads("publishing")["first_lawful_on"] == "2027-04-07"
    assert at.is_gone()
    at.on(2027, 4, 7)
    assert "all three" in at.refused("publication", {"checks": ["agreed"]})
    assert at.call("POST", "publication", CHECKS, LA).status_code == 404
    at.adds("publication", CHECKS)
    copies = [(body, (edition,)) for body in ("dfe", "ofsted", "panel")]
    assert at.mailed("copy-before-publication") == copies
    assert at.mailed("published") == [("nspcc", (edition,))]
    assert "is published" in at.refused("publication", CHECKS)


def test_no_publication_of_other_bytes_than_those_copied(at):
    """A new version needs new copies, and its own seven days."""
    at.copied()
    at.on(2027, 4, 7)
    at.prove(at.hand_in(), b"%PDF the second version")
    assert "new copies" in at.refused("publication", CHECKS)
    at.adds("publication-copies", BY_EMAIL)
    at.deliver()
    assert "16 April 2027" in at.refused("publication", CHECKS)


def test_no_publication_while_proceedings_hold_it(at):
    """It goes ahead once the hold is lifted."""
    at.copied()
    trial = {"type": "criminal", "contact": "The officer", "status": "ongoing"}
    held = at.adds("proceedings", {**trial, "holds": "publication"})
    at.on(2027, 4, 7)
    assert "Parallel proceedings" in at.refused("publication", CHECKS)
    at.adds("proceedings", {**trial, "status": "concluded", "holds": "nothing", "replaces": held})
    at.adds("publication", CHECKS)


def test_copies_that_went_another_way_count_from_their_day(at):
    """The day is given, has passed, and is not before that version existed."""
    at.on(2027, 3, 15)
    at.prove(at.hand_in())
    at.on(2027, 3, 24)
    at.adds("publication-plan", {**PLAN, "planned_on": "2027-03-24"})
    for day in ("", "2026-01-05", "2027-03-14", "2027-03-26"):
        assert "sent_on" in at.refused("publication-copies", {"way": "outside", "sent_on": day})
    at.adds("publication-copies", {"way": "outside", "sent_on": "2027-03-15"})
    assert "on time" in at.clock_of("C11")["headline"]
    at.adds("publication", CHECKS)


def test_the_public_gets_the_file_and_nothing_of_the_case(at):
    """No cookie, nothing to cache, no id; other addresses lead nowhere; the log does not fill."""
    document, edition = at.published()
    (review,) = at.listed()
    assert review["title"] == "Local child safeguarding practice review 2027-1"
    assert review["sha256"] == hashlib.sha256(FIRST).hexdigest()
    own = (at.case, at.get(Case, at.case).reference, document, edition, "SIN-", "Doyle", "per-")
    for path in ("/public/reviews", "/public/reviews.json", review["page"], review["download"]):
        answer = at.public.get(path)
        assert (answer.status_code, answer.headers["Cache-Control"]) == (200, "no-store")
        assert "Set-Cookie" not in answer.headers
        assert not [one for one in own if one in f"{answer.headers}{answer.text}"]
    assert at.public.get(review["download"]).data == FIRST
    purposes = [actor.purpose for opened, actor in at.vault.openings if opened == edition]
    assert purposes == ["publish", "public-read"]
    for other in (*own, "%00", "2027-2", f"../../cases/{at.case}", "2027-1/certificate"):
        for end in ("", "/download"):
            assert at.public.get(f"/public/reviews/{other}{end}").status_code == 404
    assert at.public.get(f"/cases/{at.case}/publishing").location.startswith("/sign-in")
    routes = [one for one in at.app.url_map.iter_rules() if one.rule.startswith("/public")]
    assert {method for one in routes for method in one.methods} == {"GET", "HEAD"}
    assert {name for one in routes for name in one.arguments} == {"number", "picture"}


@pytest.mark.parametrize("indexing", [False, True])
def test_search_engines_may_list_only_published_reviews(indexing, monkeypatch, request):
    """Only where the installation allows it, and never as a stored copy; the manager is told."""
    monkeypatch.setattr(site, "WebSettings", partial(site.WebSettings, indexing=indexing))
    at, closed = request.getfixturevalue("at"), "noindex, nofollow, noarchive"
    at.published()
    for end in ("", ".json", "/2027-1", "/2027-1/download"):
        said = at.public.get(f"/public/reviews{end}").headers["X-Robots-Tag"]
        assert said == ("noarchive" if indexing else closed)
    for path in ("/public/reviews/2027-2", "/public/reviewers", "/sign-in", "/privacy"):
        assert at.public.get(path).headers["X-Robots-Tag"] == closed
    page = at.manager.get(f"/cases/{at.case}/publishing")
    assert page.headers["X-Robots-Tag"] == closed
    assert ("Search engines may list it" if indexing else "Link to it from your own") in page.text


def test_a_file_that_is_not_the_proved_one_is_not_served(at):
    """Its hash is checked before any byte leaves."""
    at.published(sha256="0" * 64)
    answer = at.public.get("/public/reviews/2027-1/download")
    assert answer.status_code >= 500
    assert FIRST not in answer.data


def test_it_stays_for_its_year_and_can_then_be_ended(at):
    """Neither ending it nor a new draft takes it down earlier, and storage is told the day."""
    at.published()
    (told,) = at.events("review.published")
    assert dict(told.body) == {"published_on": "2027-04-07", "keep_until": "2028-04-07"}
    assert at.paper(REPORT).json["code"] == "review-published"
    at.on(2028, 4, 6)
    assert "7 April 2028" in at.refused("publication-ended", {})
    at.on(2028, 4, 7)
    assert at.listed()
    at.adds("publication-ended", {})
    assert at.is_gone()
    assert at.mailed("taken-down") == []


def test_a_national_review_stays_for_three_years(at):
    """The Panel is its publisher."""
    at.case = at.national_review(at.case)
    at.published()
    (review,) = at.listed()
    assert (review["level"], review["keep_until"]) == ("national", "2030-04-07")
    assert review["publisher"] == at.desk.partnership.panel
    at.on(2030, 4, 5)
    assert "7 April 2030" in at.refused("publication-ended", {})


@pytest.mark.parametrize("cause", ["document", "register", "destruction"])
def test_it_comes_down_by_itself_when_its_edition_no_longer_stands(at, cause):
    """Serving stops at once, though the file was read before; the timer tells everybody, once."""
    document, edition = at.published()
    assert at.public.get("/public/reviews/2027-1/download").data == FIRST
    if cause == "document":
        path = f"/documents/{document}/withdraw"
        assert at.manager.api("POST", path, json={"reason": "wrong-document"}).status_code < 300
    elif cause == "register":
        about = {"edition": edition, "document": document, "audience": "PUBLIC"}
        at.tell("edition.withdrawn", reason="register-changed", **about)
    else:
        at.tell("case.destroyed", key="key-1")
    assert at.is_gone()
    at.sweep()
    at.sweep()
    told = cause != "destruction"
    assert (len(at.mailed("taken-down")), len(at.notices("review-taken-down"))) == (4 * told, told)


def test_a_question_takes_no_published_report_down_and_its_manager_is_told(at):
    """Once, however often it is heard."""
    document, edition = at.published()
    about = {"edition": edition, "document": document, "audience": "PUBLIC"}

    at.tell("edition.questioned", open=True, **about)
    at.tell("edition.questioned", open=True, **about)
    at.sweep()

    assert at.public.get("/public/reviews/2027-1/download").data == FIRST
    assert [notice["roles"] for notice in at.notices("copy-questioned")] == [
        ["partnership-manager"]
    ]
    assert at.mailed("taken-down") == []


def test_a_question_about_a_published_report_stands_on_today_until_it_is_answered(at):
    """An email is easily missed, and the report stays online meanwhile."""
    document, edition = at.published()
    about = {"edition": edition, "document": document, "audience": "PUBLIC"}

    at.tell("edition.questioned", open=True, **about)
    assert "new question about the copy of" in at.manager.get("/today").text

    at.tell("edition.questioned", open=False, **about)
    assert "new question about the copy of" not in at.manager.get("/today").text


def test_a_report_with_an_open_question_is_published_once_that_is_answered(at):
    """The copies that were sent ahead still count."""
    document, edition = at.copied()
    at.on(2027, 4, 7)
    about = {"edition": edition, "document": document, "audience": "PUBLIC"}

    at.tell("edition.questioned", open=True, **about)
    assert "new question" in at.refused("publication", CHECKS)

    at.tell("edition.questioned", open=False, **about)
    at.adds("publication", CHECKS)
    assert at.listed()


def test_nobody_is_emailed_about_a_copy_for_the_panel_that_is_in_no_pack(at):
    """The board shows its question."""
    document = at.hand_in()
    edition = at.prove(document, audience="PANEL")

    at.tell("edition.questioned", edition=edition, document=document, audience="PANEL", open=True)

    assert at.notices("copy-questioned") == []


def test_the_manager_is_told_of_a_question_about_a_subject_access_answer(at):
    """No other copy for a relative stays open with one."""
    document, whom = at.hand_in(), "FAMILY:Father"
    edition = at.prove(document, audience=whom)

    at.tell("edition.questioned", edition=edition, document=document, audience=whom, open=True)

    assert [notice["roles"] for notice in at.notices("copy-questioned")] == [
        ["partnership-manager"]
    ]


def test_the_learning_alone_needs_the_reasons_too(at):
    """The report stays unpublished, though it has an edition for the public."""
    at.on(2027, 3, 1)
    at.prove(at.hand_in())
    at.adds("publication-plan", {**PLAN, "outcome": "learning"})
    learning = at.hand_in(IMPROVEMENTS)
    at.adds("improvements", {"file": learning})
    at.prove(learning, b"%PDF the learning")
    at.on(2027, 3, 24)
    at.adds("publication-copies", {"way": "outside", "sent_on": "2027-03-01"})
    assert "reasons" in at.refused("publication", CHECKS)
    at.prove(at.hand_in(REASONS_NOT_PUBLISHED), audience="PANEL")
    at.adds("reasons-sent", {"why": "risk-of-harm"})
    at.deliver()
    at.adds("publication", CHECKS)
    (review,) = at.listed()
    assert review["title"].startswith("Learning from local")
    assert at.public.get(review["download"]).data == b"%PDF the learning"


def test_reasons_for_not_publishing_go_to_the_panel_and_the_department_only(at):
    """Once they have gone the six months stop, and nothing is public."""
    at.adds("publication-plan", {"outcome": "not-published"})
    reasons = at.hand_in(REASONS_NOT_PUBLISHED)
    at.adds("reasons-not-published", {"file": reasons})
    assert "approved for the Panel" in at.refused("reasons-sent", {"why": "risk-of-harm"})
    edition = at.prove(reasons, audience="PANEL")
    at.prove(reasons)
    at.adds("reasons-sent", {"why": "risk-of-harm"})
    assert at.mailed("not-published") == [("dfe", (edition,)), ("panel", (edition,))]
    assert "done" not in at.clock_of("C10")["headline"]
    at.deliver()
    assert "done" in at.clock_of("C10")["headline"]
    assert "publish nothing" in at.refused("publication", CHECKS)
    assert at.is_gone()


def test_the_nspcc_gets_the_details_and_the_reviewer_no_reason_for_a_takedown(at):
    """What was typed stays with the manager and the partners."""
    at.adds("reviewer-appointed", APPOINTMENT)
    at.adds("themes", {"themes": ["neglect"]})
    at.published()
    for detail in (f"Name of {REVIEWER}", "Neglect", "/public/reviews/2027-1", "7 April 2028"):
        assert detail in at.words("published")
    assert at.call("POST", "takedown", BLOG, REVIEWER).status_code == 404
    at.adds("takedown", BLOG)
    assert at.call("GET", "takedown", None, REVIEWER).status_code == 404
    assert "is not public now" in at.manager.get(f"/cases/{at.case}/publishing").text
    assert "Doyle" not in at.browser(REVIEWER).get(f"/cases/{at.case}/publishing").text
    assert b"Doyle family" not in at.database()


@pytest.mark.parametrize("stage", ["draft", ""])
def test_a_draft_is_neither_copied_nor_published(at, stage):
    """Nor is a file that nobody called final, even after a final one whose copies went."""
    at.copied()
    at.on(2027, 4, 7)
    at.prove(at.hand_in(stage=stage), b"%PDF DRAFT. Recommendations to follow.")
    assert "is a draft" in at.refused("publication-copies", BY_EMAIL)
    assert "is a draft" in at.refused("publication", CHECKS)
