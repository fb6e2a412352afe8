"""What release 0.5.0 stored under its own folds and sentences still resolves.

The release is taken from the repository's history, and writes a case full of names and sentences
that it read otherwise. All checks are in one test, so that the case is written once.
"""

from pathlib import Path
from typing import Any

import pytest

from services.commands.demo.command import players
from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.review_story import ReviewStory
from services.redaction.handlers.approving.passages.unasked_copies import OLDER_KINDS
from tests.builders.upgrade import whole_story as whole
from tests.builders.upgrade.releases import (
    extract_release,
    list_documents_to_close,
    lockgate,
    run_site,
)
from tests.builders.upgrade.snapshot import find_losses
from tests.installations import PROJECT, fresh_settings

pytestmark = pytest.mark.long
RELEASE = "d81e7267"
PEOPLE = (
    "The lodger is Mr Paweł Głowacki. The driver was Mr Pawel Glowacki. "
    "A parcel came from Mrs Ingrid Sørensen, and one from Mr Ta\u200briq Mah\u00admood."
)
LATER_PEOPLE = (
    "We met Mr Pawel Glowacki. We wrote to Mr Paweł Głowacki. We rang Mrs Ingrid Sorensen."
)
CLINIC = "Since Sept. 2024 the clinic is held in Harrogate. The ward sent for Mr Okonedo."
CLINIC_GOES_ON = " By noon the brindlewick one was shut."
NAMESAKES = ("Paweł Głowacki", "Pawel Glowacki")
MOTHER = "Rebecca Ashworth"
MENTION = f"In Sept. 2024 the ward wrote to {MOTHER}, see para. 4 of the letter. It was posted."
HIDDEN, RUN_TOGETHER = "Żółta Łąka", "The bus stops at żółtałąka on its way."


class Case:
    """The people of a case at its API."""

    def __init__(self, story: ReviewStory) -> None:
        self.story, self.texts = story, dict[str, str]()
        self.officer, self.approver = story.players["redaction-officer"], story.players["approver"]

    def upload(self, text: str) -> str:
        """Have a note sent and read, and return its id."""
        document = whole.upload_note(self.story, text)
        self.texts[document] = text
        return document

    def read(self, document: str) -> dict[str, Any]:
        """Return what the officer is told of a document."""
        return self.officer.api("GET", f"/redaction/api/v1/documents/{document}")

    def find_row(self, words: str) -> dict[str, Any]:
        """Return the one row of the case's table that has these words among its forms."""
        rows = self.officer.api("GET", self.story._redaction("table"))
        (row,) = (row for row in rows if words in [form["text"] for form in row["forms"]])
        return row

    def decide_row(self, words: str, op: str, **agreement: str) -> None:
        """Have the officer decide a row, and the second reader agree."""
        for person, path, sent in (
            (self.officer, "changes", {"op": op}),
            (self.approver, "confirmations", {"op": "agree", **agreement}),
        ):
            row = self.find_row(words)
            named = {"key": f"{row['id']}-{path}", "row": row["id"], "version": row["version"]}
            person.api("POST", self.story._redaction(f"table/{path}"), json=sent | named)

    def read_states(self, document: str) -> dict[str, str]:
        """Return the state of each mark by its words."""
        text, marks = self.texts[document], self.read(document)["proposals"]
        return {text[mark["start"] : mark["end"]]: mark["state"] for mark in marks}

    def list_questions(self, document: str) -> list[tuple[str, str, bool]]:
        """Return each question about the father's copy: its id, its kind, and if it is open.

        The release also asked about paragraphs, which an officer chooses today.
        """
        path, query = f"/redaction/api/v1/documents/{document}/risks", {"audience": whole.FATHER}
        risks = self.approver.api("GET", path, params=query)["risks"]
        return [
            (risk["id"], risk["kind"], bool(risk["open_for"]))
            for risk in risks
            if risk["kind"] not in OLDER_KINDS
        ]

    def describe(self) -> dict[str, Any]:
        """Return all that an upgrade must leave as it is."""
        rows = self.officer.api("GET", self.story._redaction("table"))
        return {"rows": rows} | {
            document: (self.read(document)["editions"], self.list_questions(document))
            for document in self.texts
        }


def hide_words_of_a_withdrawn_note(case: Case) -> None:
    """Take a name out for the whole case, and have the only note that holds it withdrawn."""
    document = case.upload("The landlord is Mr Işık Yıldız.")
    case.decide_row("Mr Işık Yıldız", "take-out")
    withdrawal = f"/api/v1/documents/{document}/withdraw"
    case.story.players["hospital-officer"].api("POST", withdrawal, json={"reason": "wrong-child"})
    del case.texts[document]
    wait_for("its row to lose its places", lambda: not case.find_row("Mr Işık Yıldız")["places"])


def withhold_informant(case: Case) -> None:
    """Keep from the father what the mother told, so that each mention of her is a question."""
    document = case.upload(
        f"{MOTHER} told the nurse that the boy was alone in the street at night."
    )
    page = f"/redaction/documents/{document}/withhold"
    case.officer.submit(
        page, page, what="words", first=case.texts[document], audience=whole.FATHER,
        reason="informant",
    )  # fmt: skip


@pytest.mark.slow
@pytest.mark.usefixtures("without_ocr")
def test_labels_keeps_answers_and_indexes_of_the_fifth_release_resolve(tmp_path: Path) -> None:
    """Nothing changes by the upgrade, and each decision reaches later documents."""
    release, settings = extract_release(RELEASE, tmp_path), fresh_settings(tmp_path / "data")
    assert lockgate(release, settings, "--version").split()[-1] == "0.5.0"
    with run_site(release, settings):
        story = whole.AnyReleaseStory(players(settings), lambda _line: None)
        for step in (story.open_case, story.invite, story.fill_register, story.ask_agencies):
            step()
        case = Case(story)
        people, clinic = case.upload(PEOPLE), case.upload(CLINIC + CLINIC_GOES_ON)
        indexed = case.upload(RUN_TOGETHER)
        case.decide_row("Mr Paweł Głowacki", "take-out")
        case.decide_row("Mrs Ingrid Sørensen", "take-out")
        case.decide_row("Harrogate", "keep", reason="identifies-nobody")
        hide_words_of_a_withdrawn_note(case)
        withhold_informant(case)
        mention = case.upload(MENTION)
        for document in (people, clinic, mention):
            story.pass_for(document, whole.FATHER)
        before = case.describe()
        labels = {name: case.find_row(f"Mr {name}")["label"] for name in NAMESAKES}
    assert len(set(labels.values())) == 2
    assert "informant-named" in [kind for _, kind, _ in before[mention][1]]

    lockgate(PROJECT, settings, "migrate")
    assert list_documents_to_close(settings) == []
    with run_site(PROJECT, settings):
        after = case.describe()
        # Rows may have gained fields, but none that they had may differ.
        assert not list(find_losses(before["rows"], after["rows"]))
        assert len(after.pop("rows")) == len(before.pop("rows"))
        assert after == before

        later = case.upload(LATER_PEOPLE)
        assert case.read_states(later) == dict.fromkeys(case.read_states(later), "accepted")
        for name, label in labels.items():
            row = case.find_row(f"Mr {name}")
            assert (row["label"], row["documents"]) == (label, 2)
        assert case.find_row("Mrs Ingrid Sorensen") == case.find_row("Mrs Ingrid Sørensen")
        assert all(case.describe()[document] == before[document] for document in (people, clinic))

        stranger = case.upload("The rent went to Isik Yildiz in cash.")
        assert case.read_states(stranger) == {"Isik Yildiz": "accepted"}

        # Only the run-together letters of the release's index say that this file holds the words.
        case.upload(f"They moved to {HIDDEN} in the spring.")
        case.decide_row(HIDDEN, "take-out")
        wait_for("the old file", lambda: case.read_states(indexed).get("żółtałąka") == "accepted")

        # A new mark has the file's words noted again, and the Keep still covers its sentence.
        case.upload("They moved to Brindlewick.")
        case.decide_row("Brindlewick", "take-out")
        wait_for("the new mark", lambda: "brindlewick" in case.read_states(clinic))
        assert case.find_row("Harrogate")["unread_sentences"] == 0
