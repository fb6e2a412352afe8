"""The partnership's own papers, on their way through a whole installation."""

import html
import io
import re
from contextlib import suppress
from dataclasses import replace
from io import BytesIO
from typing import Any

import pypdf
from pdfminer.high_level import extract_text

from services.commands.demo.stories.client import Player, StoryError, wait_for
from services.commands.demo.stories.judgement import read_copies, redact_the_rest
from services.commands.demo.stories.story import Story
from services.intake.domain.family_letters import TELEPHONE, Letterhead, suggested
from tests.builders.intake.room import CONTENT

CONTACT = "01632 960555"
PARTNERSHIP = "Kirklees Safeguarding Children Partnership"


def page(player: Player, path: str) -> str:
    """The words of a page."""
    return html.unescape(player.browser().get(player.base + path, timeout=60).text)


def proposed(story: Story, listed_on: str, count: int = 1) -> tuple[str, Any]:
    """The address and the view of the last document on a page, once redaction has read it."""
    link = re.compile(r"/redaction/documents/([\w-]+)/read")
    found = wait_for(
        "a document", lambda: link.findall(page(story.players["manager"], listed_on))[count - 1 :]
    )
    place = f"/redaction/api/v1/documents/{found[0]}"

    def read() -> Any:
        answer = story.players["redaction-officer"].attempt("GET", place)
        return answer.ok and answer.json()["review"]["state"] == "proposed" and answer.json()

    return place, wait_for("proposals", read)


def submit(story: Story, place: str) -> None:
    """The officer takes out whatever is still open."""
    redact_the_rest(story.players["redaction-officer"], place)
    story.players["redaction-officer"].api("POST", f"{place}/submission")


def approve(player: Player, place: str, audience: str) -> Any:
    """Read the copy, answer for what remains visible, and approve. Return the last answer."""
    with suppress(StoryError):  # Whoever may not read it must be refused the approval too.
        read_copies(player, place, [audience])
    risks = player.api("GET", f"{place}/risks", params={"audience": audience})["risks"]
    answers = [{"risk": one["id"], "reason": "needed-for-learning"} for one in risks]
    if answers:
        player.attempt("POST", f"{place}/risks", json={"audiences": [audience], "answers": answers})
    return player.attempt("POST", f"{place}/approvals", json={"audiences": [audience]})


def text_of(pdf: bytes) -> str:
    """Its words, with single spaces."""
    pages = pypdf.PdfReader(io.BytesIO(pdf)).pages
    return " ".join(" ".join(one.extract_text() for one in pages).split())


def sent_letter(story: Story, label: str, letter: str, count: int) -> str:
    """A letter as the officer hands it on: the greeting, and whoever is not registered, kept."""
    manager, officer = story.players["manager"], story.players["redaction-officer"]
    here = f"/cases/{story.case}/family"
    (path,) = re.findall(f'href="([^"]+)">Write the letter to {label}', page(manager, here))
    manager.submit(path, path, text=letter, then="send")
    place, seen = proposed(story, here, count)
    greeting = letter.index("\n", letter.index("Dear "))
    kept = [one["id"] for one in seen["proposals"] if not one["entry"] or one["end"] <= greeting]
    officer.api("POST", f"{place}/decisions", json={"proposals": kept, "state": "rejected"})
    submit(story, place)
    return place


def letter_to(name: str) -> str:
    """The suggested letter, finished."""
    head = Letterhead(PARTNERSHIP, name, "Helen Whitaker")
    signed = replace(CONTENT, rationale="We want to know why worries about Tilly were missed.")
    return suggested(head, signed).replace(TELEPHONE, CONTACT)


def words_of(pdf):
    """The text of a PDF, on one line."""
    return " ".join(extract_text(BytesIO(pdf)).split())
