"""A copy that an earlier release approved is closed by a change that is made today."""

import io
from typing import Any

import pypdf

from services.commands.demo.stories.client import Player, wait_for
from shared.settings import Settings
from tests.builders.upgrade.releases import run_site
from tests.installations import PROJECT

RELEASES = "/library/api/v1/releases"
SHOWN = "skull fracture"
"""In every release's demo, the reviewer reads these words in the hospital's letter."""


def check_old_copy_closes(
    settings: Settings, players: dict[str, Player], given_before: list[dict[str, Any]]
) -> None:
    """Run today's code, register words that an old copy shows, and check that the copy closes.

    ``given_before`` is the reviewer's list of releases, as the earlier release answered it. This
    changes the case and sends emails, so a test calls it last.
    """
    reviewer = players["reviewer"]
    with run_site(PROJECT, settings):
        case, copy, path = _find_old_copy(reviewer, given_before)
        _add_to_register(players["redaction-officer"], case, "Detail 1", SHOWN)

        wait_for("the old copy to close", lambda: copy not in _list_copies(reviewer, case))
        assert reviewer.attempt("GET", path).status_code == 404
        # Losing the whole release would have passed the checks above too.
        assert _list_copies(reviewer, case)


def register_unused_words(players: dict[str, Player], given_before: list[dict[str, Any]]) -> None:
    """Save the register with words that no document has, so that today's detectors read them all."""
    case, _copy, _path = _find_old_copy(players["reviewer"], given_before)
    _add_to_register(players["redaction-officer"], case, "Detail 2", "quixotic zeppelin")


def _find_old_copy(reviewer: Player, given_before: list[dict[str, Any]]) -> tuple[str, str, str]:
    """Return the case, id and address of an old copy in which the reviewer still reads ``SHOWN``."""
    for release in given_before:
        for copy in release["items"]:
            path = f"{RELEASES}/{release['id']}/files/{copy['id']}"
            if SHOWN in _read_pdf(reviewer.attempt("GET", path).content):
                return release["case"], copy["id"], path
    raise AssertionError(f"No copy that the release gave the reviewer shows {SHOWN!r}.")


def _read_pdf(content: bytes) -> str:
    """Return the words of a PDF, and none for a spreadsheet or a refusal."""
    if not content.startswith(b"%PDF"):
        return ""
    pages = pypdf.PdfReader(io.BytesIO(content)).pages
    return " ".join(word for page in pages for word in page.extract_text().split())


def _add_to_register(officer: Player, case: str, label: str, words: str) -> None:
    path = f"/redaction/api/v1/cases/{case}/register"
    in_force = officer.api("GET", path)
    register = in_force["register"]
    register["entries"].append({"label": label, "kind": "other", "names": [words]})
    officer.api("PUT", path, json={"base_version": in_force["version"], "register": register})


def _list_copies(reviewer: Player, case: str) -> list[str]:
    releases = [release for release in reviewer.api("GET", RELEASES) if release["case"] == case]
    return [copy["id"] for release in releases for copy in release["items"]]
