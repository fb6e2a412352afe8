"""Reads which words of a paper the officer selected, and what is to stand in their place."""

from collections.abc import Callable, Sequence
from typing import NamedTuple

from flask import request

from services.redaction.domain.papers.selected_words import Range, find_at, list_whole_places
from services.redaction.domain.papers.wording import find_start
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.reader_notes import list_pictures
from services.redaction.domain.records import Proposal
from services.redaction.handlers.deciding.papers.rewording import (
    Typed,
    WordingChecker,
    mark_selection,
)
from services.redaction.web.desk import Desk
from services.redaction.web.papers.lines import CheckedFile
from shared.domain.errors import Invalid
from shared.reader.screens import number_in

REWORD, REMOVE = "reword", "remove"
"""The values of the two buttons."""
_WORDS, _PLACE, _WORDING = "selected-words", "selected-place", "wording-selected"
_LONGEST = 5_000  # characters


class Selected(NamedTuple):
    """A mark that is not stored yet, and its checked wording; none if its words are removed."""

    file: CheckedFile
    mark: Proposal
    typed: Typed | None


def read_selection(
    desk: Desk,
    files: Sequence[CheckedFile],
    make_checker: Callable[[CheckedFile], WordingChecker],
    errors: dict[str, str],
) -> Selected | None:
    """Return the change that the form asks for, if any. What is wrong is added to ``errors``.

    Words that she typed count whichever button she pressed, so that they are never lost unseen.
    """
    action = request.form.get("do", "")
    wording = request.form.get(_WORDING, "").strip()
    if action not in {REWORD, REMOVE} and not wording:
        return None
    try:
        file, place = _find_place(files)
        _require_no_picture(file, place)
    except Invalid as error:
        errors[_WORDS] = error.message
        return None
    with desk.units() as uow:
        mark = mark_selection(file.item, file.text, place, uow, desk.vault)
    if action == REMOVE:
        return Selected(file, mark, None)

    # The wording of a date replaces the "on" before it, which she did not select.
    opening = file.text[find_start(file.text, mark.start, mark.category) : mark.start]
    try:
        typed = make_checker(file).check(wording and opening + wording, file.item, file.text, mark)
    except Invalid as error:
        errors[_WORDING] = error.message
        return None
    return Selected(file, mark, typed)


def _require_no_picture(file: CheckedFile, place: Range) -> None:
    """A picture leaves as a file of its own, whatever becomes of the words around it."""
    if Covered(note for _, note in list_pictures(file.reading)).touches(*place):
        raise Invalid(
            "selection-picture",
            "Select words only. To take a picture out, withhold it in the workbench",
        )


def _find_place(files: Sequence[CheckedFile]) -> tuple[CheckedFile, Range]:
    """Return where the selected words are. Without the page's script, they must be there once."""
    words = request.form.get(_WORDS, "").strip()
    if not words:
        raise Invalid("selection-empty", "Select or type the words to change")
    if len(words) > _LONGEST:
        raise Invalid("selection-long", f"Select up to {_LONGEST:,} characters at a time")

    item_id, _, start = request.form.get(_PLACE, "").rpartition(":")
    for file in files:
        place = find_at(file.text, words, number_in(start)) if file.item.id == item_id else None
        if place and file.name_paragraph(*place):
            return file, place

    places = [
        (file, place)
        for file in files
        for place in list_whole_places(file.text, words)
        if file.name_paragraph(*place)
    ]
    if not places:
        raise Invalid(
            "selection-missing", "These words were not found. Select them within one paragraph"
        )
    if len(places) > 1:
        raise Invalid(
            "selection-unclear",
            f"These words are in {len(places)} places. Select them in the text, or type more "
            "of their sentence",
        )
    return places[0]
