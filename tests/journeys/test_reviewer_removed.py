"""A reviewer is removed in the middle of a review, and another takes over."""

import io
import zipfile
from typing import Any

import pytest

from services.commands.demo.stories.client import Player, wait_for
from services.commands.demo.stories.story import SEATS
from tests.builders.intake.reviews import TERMS
from tests.builders.journeys.own_documents import text_of
from tests.builders.journeys.reviewers import SECOND, commissioned

pytestmark = [pytest.mark.slow, pytest.mark.long, pytest.mark.usefixtures("without_ocr")]

WORK = {"sort": "review-meeting", "held_at": "2027-02-01T10:00:00Z", "purpose": "To plan the work."}


def bundle_of(reader: Player) -> tuple[str, list[Any]]:
    """The address of their bundle, and the exact editions in it."""
    (release,) = wait_for("a bundle", lambda: reader.api("GET", "/library/api/v1/releases"))
    editions = [(one["document"], one["sha256"]) for one in release["items"]]
    return f"/library/api/v1/releases/{release['id']}/bundle", editions


def test_a_reviewer_is_removed_and_replaced(lockgate, monkeypatch) -> None:
    """Access ends, the work stays, the replacement has the same bundle, and all three are told."""
    story = commissioned(lockgate, monkeypatch)
    manager, first, second = (story.players[key] for key in ("manager", "reviewer", SECOND))
    here = f"/api/v1/cases/{story.case}"

    def appoint(key: str) -> None:
        checked = {"person": story.people[key], "independent": "yes", "conflicts": "none"}
        manager.api("POST", f"{here}/reviewer-appointed", json=checked)

    def notified() -> int:
        return [one["kind"] for one in manager.api("GET", f"{here}/facts")].count(
            "reviewer-notified"
        )

    terms = TERMS | {"questions": "Why were worries about Tilly Doyle not shared?"}
    version = manager.api("POST", f"{here}/terms-of-reference", json=terms)["id"]
    for key in SEATS:
        answer = {"version": version, "answer": "agree"}
        story.players[key].api("POST", f"{here}/terms-agreed", json=answer)
    story.documents.append(manager.api("POST", f"{here}/terms")["document"])
    appoint("reviewer")
    story.decide_redactions()
    story.approve()
    bundle, editions = bundle_of(first)
    with zipfile.ZipFile(io.BytesIO(first.call("GET", bundle).content)) as archive:
        read = " ".join(text_of(archive.read(n)) for n in archive.namelist() if n.endswith(".pdf"))
    assert "Why were worries about Child A not shared?" in read
    first.api("POST", f"{here}/meeting", json=WORK)
    wait_for("the first notices", lambda: notified() == 1)

    removal = {"person": story.people["reviewer"], "why": "conflict", "reason": "A past post."}
    manager.api("POST", f"{here}/reviewer-removed", json=removal)
    assert first.attempt("GET", f"{here}/meeting").status_code == 404
    wait_for("the bundle to close", lambda: not first.attempt("GET", bundle).ok, patience=60)
    assert [one["values"]["purpose"] for one in manager.api("GET", f"{here}/meeting")] == [
        WORK["purpose"]
    ]

    assert second.attempt("GET", f"{here}/meeting").status_code == 404
    appoint(SECOND)
    assert bundle_of(second)[1] == editions
    (kept,) = wait_for("the work", lambda: second.api("GET", f"{here}/meeting"))
    assert kept["recorded_by"] == story.people["reviewer"]
    wait_for("the second notices", lambda: notified() == 2)
    clocks = manager.api("GET", f"{here}/clocks", params={"all": "true"})
    assert {one["state"] for one in clocks if one["code"] == "C9"} == {"stopped"}
    assert not first.attempt("GET", bundle).ok
