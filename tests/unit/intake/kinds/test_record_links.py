"""Records that answer each other, hold a file, are for some eyes only, or wait for a check."""

import io
import re

import pytest

from services.intake.domain.case_records import CaseRecord, Field, FieldType
from services.intake.domain.documents.accepted import OwnDocument
from services.intake.handlers import text_checks
from services.intake.handlers.case_records import Kind, cleared, unanswered
from services.intake.review import kinds
from services.redaction import bootstrap
from services.storage.domain.key_sets import is_source
from shared.domain.access.policy import Action, Role
from shared.domain.document_names import MEETING_PAPER, REPORT
from tests.builders.intake.messages import Scene
from tests.builders.intake.site import Site

WORDS = Field("words", "Words", FieldType.TEXT, "Enter the words")
_WHO = {"writes": Action.REVIEW_CONDUCT, "reads": Action.REVIEW_SEE, "section": "work"}
FILE = Field("paper", "Paper", FieldType.FILE, "Choose a file", purpose=MEETING_PAPER)
KINDS = (
    Kind("point", "Points", "", (WORDS,), many=True, checked_for=("REVIEWER",), **_WHO),
    Kind("retort", "Retorts", "", (WORDS,), answers="point", order=1, **_WHO),
    Kind("minute", "Minutes", "", (FILE, WORDS), many=True, order=2, **_WHO),
    Kind("jot", "Jots", "", (WORDS,), sees=lambda one, at: one.recorded_by == at.by, **_WHO),
)
PLAIN = "Why was Child A not seen?"


@pytest.fixture
def scene(tmp_path, monkeypatch, make_database):
    """A case with a reviewer and a register, in an intake that has the kinds above too."""
    (tmp_path / "linked.py").write_text(f"from {__name__} import KINDS")
    monkeypatch.setattr(kinds, "__path__", [*kinds.__path__, str(tmp_path)])
    site = Site(tmp_path / "data")
    yield Scene(site, make_database("redaction", bootstrap.RECORDS))
    site.close()


def add(scene, who, kind, **values):
    """A record by the API; the answer."""
    scene.site.clock.move(seconds=1)
    return who.api("POST", f"/cases/{scene.case}/{kind}", json=values)


def read(scene, who, kind):
    """The records that somebody gets from the API."""
    return who.api("GET", f"/cases/{scene.case}/{kind}").json


def test_typed_text_reaches_the_reviewer_only_while_it_identifies_nobody(scene):
    """Not before the check, not as an option of a form, and not once the register knows it."""
    here = f"/cases/{scene.case}"
    made = add(scene, scene.manager, "point", words="Was there quillwort in the pond?").json
    for page in ("point", "retort"):
        assert "quillwort" not in scene.reviewer.get(f"{here}/{page}").text
    assert add(scene, scene.reviewer, "retort", to=made["id"], words="No").status_code == 422
    assert "Being checked" in scene.manager.get(f"{here}/point").text
    scene.work()
    assert "quillwort" in scene.reviewer.get(f"{here}/point").text
    scene.register({"label": "Child B", "kind": "person", "names": ["Quillwort"]})
    scene.hear()
    assert read(scene, scene.reviewer, "point") == []
    scene.work()
    assert read(scene, scene.reviewer, "point") == []
    assert "<mark>quillwort</mark>" in scene.manager.get(f"{here}/point").text
    (check,) = read(scene, scene.manager, "point")[0]["checks"]
    assert add(scene, scene.manager, "passed-words", check=check["id"]).status_code == 409
    assert scene.told("record-held-back") == [["per-manager", Role.MANAGER]]
    with scene.site.units() as uow:
        assert not cleared(uow.get(CaseRecord, made["id"]), "REVIEWER", uow)


def test_the_manager_alone_passes_a_false_alarm(scene):
    """The writer sees what was marked, and so does the manager, whose word lets it through."""
    add(scene, scene.manager, "point", words="The helpline is 0161 496 0123.")
    scene.work()
    (check,) = read(scene, scene.manager, "point")[0]["checks"]
    assert add(scene, scene.reviewer, "passed-words", check=check["id"]).status_code == 404
    here, form = f"/cases/{scene.case}", {"check": check["id"]}
    passed = scene.manager.send(
        f"{here}/passed-words", {**form, "page": f"{here}/point"}, of=f"{here}/point"
    )
    assert passed.location == f"{here}/point"
    scene.work()
    assert len(read(scene, scene.reviewer, "point")) == 1


def test_an_answer_stands_on_its_card_and_follows_a_correction(scene):
    """Only the writer or the manager corrects a record."""
    here, site = f"/cases/{scene.case}", scene.site
    made = add(scene, scene.manager, "point", words=PLAIN).json["id"]
    scene.work()
    page = scene.reviewer.get(f"{here}/point").text
    assert "Not answered" in page
    assert f"{here}/retort?to={made}#form" in page
    assert scene.reviewer.send(f"{here}/retort", {"to": made, "words": "Leave"}).status_code == 303
    assert add(scene, scene.reviewer, "point", words="Mine", replaces=made).status_code == 409
    add(scene, scene.manager, "point", words=f"{PLAIN} Twice?", replaces=made)
    assert read(scene, scene.manager, "point")[1]["answers"][0]["values"]["words"] == "Leave"
    assert "Not answered" not in scene.manager.get(f"{here}/point").text
    with site.units() as uow:
        assert unanswered("point", "retort", scene.case, uow) == []


def test_a_kind_says_whose_records_a_person_sees(scene):
    """Neither the list nor the form that is filled in beforehand shows another's."""
    add(scene, scene.manager, "jot", words="For myself")
    assert read(scene, scene.reviewer, "jot") == []
    assert "For myself" not in scene.reviewer.get(f"/cases/{scene.case}/jot").text
    assert len(read(scene, scene.manager, "jot")) == 1


def test_a_form_takes_a_file_only_with_good_answers_and_the_api_takes_its_id(scene):
    """The file is the partnership's own document; another purpose or an unknown id is refused."""
    here, who = f"/cases/{scene.case}/minute", scene.reviewer

    def upload(**typed):
        return who.upload(here, {**typed, "paper": (io.BytesIO(b"%PDF-1"), "a.pdf")}, of=here)

    wrong = upload(words="")
    assert (wrong.status_code, scene.site.find(OwnDocument)) == (422, [])
    assert "Choose the file again" in wrong.text
    assert "Kept" in who.upload(here, {"words": "Kept"}, of=here).text
    assert upload(words="Agenda").status_code == 303
    (own,) = scene.site.find(OwnDocument)
    assert not is_source("original", own.id)
    assert not is_source("upload-part", own.upload)
    assert read(scene, who, "minute")[0]["values"] == {"paper": own.id, "words": "Agenda"}
    assert "Meeting paper" in who.get(here).text

    papers = f"/cases/{scene.case}/papers?name=b.pdf&purpose="
    assert who.api("POST", papers + "rapid-review", data=b"%PDF-2").status_code == 422
    paper = who.api("POST", papers + MEETING_PAPER, data=b"%PDF-2").json["id"]
    assert add(scene, who, "minute", paper=REPORT, words="No").status_code == 422
    assert add(scene, who, "minute", paper=paper, words="Notes").status_code == 201


def test_the_task_list_shows_each_person_their_steps_and_forms_lead_back_to_it(scene):
    """A reviewer gets there from the navigation, and never by the case page."""
    here, who = f"/cases/{scene.case}/review", scene.reviewer

    def standing():
        return {one["title"]: one["status"] for one in who.api("GET", here).json["tasks"]}

    assert f'href="{here}"' in who.get("/reviews").text
    assert [one["id"] for one in who.api("GET", "/own-reviews").json] == [scene.case]
    assert 'href="/reviews"' in who.get(here).text
    assert (standing()["Points"], standing()["Retorts"]) == ("If needed", "Not due yet")
    add(scene, who, "point", words=PLAIN)
    assert (standing()["Points"], standing()["Retorts"]) == ("Completed", "To do")
    assert "The Panel's answer" not in standing()
    assert who.send(f"/cases/{scene.case}/jot", {"words": "Mine"}).location == here
    assert scene.mother.get(here).status_code == 404
    for person in (who, scene.manager):
        for task in person.api("GET", here).json["tasks"]:
            if not task["address"].endswith("/correspondence"):  # a page of notification
                assert person.follow(task["address"]).status_code == 200, task


def test_a_professionals_hidden_name_is_passed_by_a_second_reader(scene, monkeypatch):
    """Not by the manager who wrote it, and only in that one text."""
    monkeypatch.setattr(text_checks, "_select_marks", lambda *_: ("text.4.11.professional",))
    reader = scene.join("per-second", Role.REDACTION_APPROVER, "")
    for words in ("Ask Farrant.", "Did Farrant fail?"):
        add(scene, scene.manager, "point", words=words)
    scene.work()
    (check,) = read(scene, scene.manager, "point")[0]["checks"]
    assert add(scene, scene.manager, "passed-words", check=check["id"]).status_code == 409

    page = f"/cases/{scene.case}/decision/second-reading"
    assert page in reader.get("/today").text
    assert "For: Independent reviewer" in reader.get(page).text
    first, _ = re.findall(r'value="(ans-[^"]+)"', reader.get(page).text)
    assert reader.send(page, {"words": first}).status_code == 303
    scene.work()
    assert len(read(scene, scene.reviewer, "point")) == 1
