"""The rapid review is written in sections by several people and enters as a document."""

import re
from dataclasses import replace
from functools import partial

import pytest

from services.intake import bootstrap
from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.documents.accepted import Document, DocumentState
from services.intake.domain.documents.uploads import Upload, UploadState
from services.intake.domain.drafts import Draft
from services.intake.domain.rapid_review.sections import SECTIONS, Section
from services.intake.handlers.case_records import Recording
from services.intake.handlers.deadlines import NewFact, record_fact
from services.intake.handlers.desk import Partnership
from services.intake.handlers.documents import uploads
from services.intake.review.handlers.rapid_review import writing as rapid_review
from services.intake.review.handlers.rapid_review.sections_file import load_sections
from shared.domain.access.policy import Role
from shared.domain.errors import Invalid, Unavailable
from tests.builders.intake.rapid_review import ACTION, DUE, Writing
from tests.builders.intake.room import CHILD, ICB, LA, MANAGER
from tests.builders.intake.writers import logged, said, standing, word_of


@pytest.fixture
def site(tmp_path):
    """Intake, with a case."""
    made = Writing(tmp_path)
    yield made
    made.close()


def test_half_a_review_is_saved_as_it_is_typed_and_rests_sealed(site) -> None:
    """Nothing else has to be filled in; the log gets the sitting, not each save."""
    page = site.section("incident", site.partner)
    for text in ("<b>", f"<b>{CHILD} was", f"<b>{CHILD} was found\r\nat home"):
        assert page.type(text).status_code == 200
    shown = site.manager.get(site.here).text
    assert f"&lt;b&gt;{CHILD} was found\nat home" in shown
    assert f"Last written by Name of {LA}, 30 November 2026 at 9:00am" in shown
    assert CHILD.encode() not in site.database()
    assert logged(site, "draft-written") == [{"actor": LA, "part": "incident", "set_aside": "no"}]


def test_without_scripts_the_button_saves_and_leads_to_the_next_section(site) -> None:
    """Too long a text gets the error summary and stays in its box."""
    page = site.section("safety")
    refused = page.press("word " * 4001)
    assert refused.status_code == 422
    assert "There is a problem" in refused.text
    assert "word " * 4000 in refused.text
    assert "Shorten this" in page.type("word " * 4001).json["detail"]
    assert page.press("All are safe.", then="next").location.endswith("/sections/child")
    assert site.section("safety").text == "All are safe."
    assert site.manager.get(f"{site.here}/sections/unheard-of").status_code == 404


def test_a_colleagues_newer_words_are_never_written_over_and_nobodys_are_lost(site) -> None:
    """Both wordings are kept and shown, and nothing is sent until somebody has chosen."""
    mine, theirs = site.section("equality"), site.section("equality", site.partner)
    theirs.type("Their words")
    assert mine.type("My wo").status_code == 409
    assert mine.type("My words").status_code == 409
    both = site.section("equality")
    assert both.text == "Their words"
    assert re.findall(r"My wo\w*", both.source) == ["My words"]
    assert "Choose between the two versions" in said(site.send_review())
    both.press("Their words. My words", settled=re.findall(r'value="(dft-[^"]+)"', both.source))
    assert len(site.find(Draft)) == 1
    assert logged(site, "draft-settled")[0]["written_by"] == MANAGER
    assert site.send_review().status_code == 303


def test_words_set_aside_are_deleted_only_as_they_were_seen(site) -> None:
    """Their writer may have typed on."""
    mine, theirs = site.section("child"), site.section("child", site.partner)
    mine.type("Mine")
    assert theirs.press("Theirs").location.endswith("/sections/child")
    both = site.section("child")
    theirs.type("Theirs, and more")
    both.press("Mine", settled=re.findall(r'value="(dft-[^"]+)"', both.source))
    assert "Theirs, and more" in site.section("child").source


def test_no_conflict_is_made_of_a_lost_answer_or_of_a_page_that_was_only_read(site) -> None:
    """Two tabs of one person do meet."""
    site.section("child").press("First")
    reader, writer, other_tab = (site.section("child") for _ in range(3))
    writer.type("Second", answer_lost=True)
    assert writer.type("Third").status_code == 200
    reader.press("First")
    assert (site.section("child").text, len(site.find(Draft))) == ("Third", 1)
    assert other_tab.type("Fourth").status_code == 409


def test_safety_actions_are_shared_first_and_remind_unless_they_are_done(site) -> None:
    """The partners are told when somebody says so, and read them before a word is written."""
    share = partial(site.manager.send, f"/cases/{site.case}/safety-actions-shared", of=site.here)
    assert "Add an immediate safety action first" in share({}).text
    for done in ("no", "yes"):
        site.manager.send(f"/cases/{site.case}/safety-action", {**ACTION, **DUE, "done": done})
    assert not site.notices()
    assert share({}).location == site.here
    assert site.notices() == [("safety-actions-shared", [Role.SIGNATORY])]
    read = site.browser(ICB, Role.SIGNATORY).get(site.here).text
    assert read.index(ACTION["what"]) < read.index("The child")
    site.remind(days=1)
    assert len(site.notices()) == 1
    site.remind(days=2)
    assert site.notices()[1:] == [("safety-action-due", [Role.MANAGER])]
    assert "Overdue" in site.page()


def test_the_document_has_real_headings_safety_first_and_names_its_authors(site) -> None:
    """Control characters, as pasted text has them, neither break it nor part a name."""
    site.section("equality", site.partner).press("Con\x01sidered.\x0bSecond line\uffff")
    site.browser(ICB, Role.SIGNATORY).send(f"/cases/{site.case}/safety-action", ACTION | DUE)
    assert site.send_review().status_code == 303
    made = word_of(site, standing(site, site.case, "rapid-review"))
    assert [(one.style.name, one.text) for one in made.paragraphs] == [
        ("Heading 1", "Immediate safety"),
        ("Heading 1", "Equality and diversity"),
        ("Normal", "Considered."),
        ("Normal", "Second line"),
    ]
    row = [cell.text for cell in made.tables[0].rows[1].cells]
    assert row == [ACTION["what"], ACTION["owner"], "2 December 2026", "Not yet"]
    (written,) = site.events("document.written")
    assert list(written.body["people"]) == sorted([MANAGER, LA, ICB])
    assert "The case needs a redaction officer" in site.page()


def test_nothing_on_equality_blocks_sending_unless_a_reason_is_given(site) -> None:
    """The Panel reads the reason. An empty review is not sent at all."""
    empty = said(site.send_review("Not known yet"))
    assert "Write the rapid review before you send it" in empty
    assert "Not known yet</textarea>" in empty
    site.section("incident").press("A fall.")
    assert "or say why it is empty" in said(site.send_review())
    assert not site.find(Upload)
    site.send_review("Not known yet")
    last = word_of(site, standing(site, site.case, "rapid-review")).paragraphs[-1].text
    assert last == "This section is empty. The reason: Not known yet"
    assert "has changed since" not in site.page()


def test_a_changed_draft_is_said_and_its_new_version_replaces_the_one_before(site) -> None:
    """The same words are not sent twice, nor a version while another is being checked."""
    site.section("equality").press("First")
    site.send_review()
    assert "Being checked" in site.page()
    assert "nothing has changed since" in said(site.send_review())
    site.section("equality").press("Second")
    assert "still being checked" in said(site.send_review())
    first = standing(site, site.case, "rapid-review")
    assert f'href="/redaction/documents/{first.id}/read"' in site.page()
    assert "The draft has changed since it was sent" in site.page()
    site.send_review()
    second = standing(site, site.case, "rapid-review")
    assert (second.replaces, second.version) == (first.id, 2)
    assert site.get(Document, first.id).state is DocumentState.REPLACED
    assert "R-01 Rapid review, version 2" in site.page()
    assert [one["replaces"] for one in logged(site, "draft-sent")] == ["", first.id]


def test_a_sending_that_broke_off_is_said_and_can_be_made_again(site, monkeypatch) -> None:
    """What was begun is given up, so that only one version ever stands."""

    def away(*_, **__):
        raise Unavailable("vault-away", "Away.")

    site.section("equality").press("Words")
    with monkeypatch.context() as patch:
        patch.setattr(uploads, "finish", away)
        assert site.send_review().status_code == 503
    assert "The upload did not finish" in site.page()
    site.send_review()
    standing(site, site.case, "rapid-review")
    assert {one.state for one in site.find(Upload)} == {UploadState.ABANDONED, UploadState.ACCEPTED}


def test_a_word_file_takes_the_place_of_the_draft_and_refusals_are_said(site) -> None:
    """A refused file leaves the version before it standing."""
    assert "Choose a file to upload" in site.upload_as("review", "").text
    assert "Save As" in site.upload_as("review", "review.doc").text
    assert site.upload_as("review", "empty.docx", b"").status_code == 422
    site.section("equality").press("Words")
    site.send_review()
    first = standing(site, site.case, "rapid-review")
    assert site.upload_as("review", "Final (2).DOCX").status_code == 303
    second = standing(site, site.case, "rapid-review")
    assert second.replaces == first.id
    assert "The uploaded file is the rapid review" in site.page()
    site.sandbox.answer = {"file_type": "docx", "findings": ["file-encrypted"]}
    site.upload_as("review", "locked.docx")
    assert standing(site, site.case, "rapid-review") == second
    assert "Not accepted" in site.page()
    assert "password" in site.page()


def test_other_papers_stand_beside_each_other(site) -> None:
    """Each is a document with a reference of its own."""
    for name in ("genogram.pdf", "notification.pdf"):
        assert site.upload_as("papers", name, name.encode()).status_code == 303
    site.work()
    assert {one.state for one in site.find(Document)} == {DocumentState.ACCEPTED}
    for words in ("genogram.pdf", "S-01 Partnership paper", "S-02 Partnership paper"):
        assert words in site.page()


def test_a_notification_that_starts_no_rapid_review_gets_an_explanation(site) -> None:
    """Nothing can be sent or uploaded as one."""
    site.section("equality").press("Words")
    with site.unit() as uow:
        fact = NewFact(FactKind.DEATH_WITHOUT_REVIEW, site.clock.now())
        record_fact(site.case, fact, by=MANAGER, **site.ports(uow))
    assert "This case has no rapid review" in site.page()
    assert "Send for redaction" not in site.page()
    assert site.manager.get(f"{site.here}/sections/child").location == site.here
    assert site.send_review().status_code == site.upload_as("review", "a.docx").status_code == 422
    assert not site.find(Upload)


OWN = b"""\xef\xbb\xbf[[section]]\r
key = "equality"\r
heading = "Fairness"\r
[[section]]\r
key = "safety"\r
heading = "Safe now?"\r
hint = "Every child"\r
"""


def test_a_partnership_names_its_own_sections(tmp_path, monkeypatch) -> None:
    """Safety stands first wherever the file has it."""
    (tmp_path / "own.toml").write_bytes(OWN)
    sections = load_sections(tmp_path / "own.toml")
    assert sections == (
        Section("safety", "Safe now?", "Every child"),
        Section("equality", "Fairness"),
    )
    assert load_sections(None) == SECTIONS
    own = partial(bootstrap.build, partnership=Partnership(sections=sections))
    monkeypatch.setattr(bootstrap, "build", own)
    site = Writing(tmp_path / "data")
    assert re.findall(r">\d+\. ([^<]+)</h2>", site.page()) == ["Safe now?", "Fairness"]
    site.close()


def test_text_under_a_heading_that_was_removed_stays_in_the_review(site) -> None:
    """It stands last, under its old heading, until somebody empties it."""
    site.section("voice").press("She liked school.")
    fewer = replace(site.desk, partnership=Partnership(sections=(SECTIONS[0], SECTIONS[7])))

    def review():
        with site.units() as uow:
            return rapid_review.rapid_review(Recording(site.case, MANAGER, uow, fewer))

    (kept,) = review().passages
    assert (kept.heading, kept.text) == ("The child's voice and daily life", "She liked school.")
    site.section("voice").press("")
    assert [one.key for one in review().sections] == ["safety", "equality"]


@pytest.mark.parametrize(
    "wrong",
    [
        None,
        b"",
        b"\xff\xfe",
        b"section = 3",
        OWN.replace(b"hint", b"hnit"),
        OWN.replace(b'"Fairness"', b"3"),
        OWN.replace(b'"equality"', b'"fairness"'),
        OWN + b'[[section]]\nkey = "safety"\nheading = "Twice"',
        OWN + b'[[section]]\nkey = "A/b"\nheading = "Key"',
    ],
)
def test_a_file_of_sections_that_cannot_be_used_is_refused(tmp_path, wrong) -> None:
    """Missing, not TOML, misspelt, or without equality."""
    if wrong is not None:
        (tmp_path / "own.toml").write_bytes(wrong)
    with pytest.raises(Invalid) as refused:
        load_sections(tmp_path / "own.toml")
    assert refused.value.code == "setting-invalid"
