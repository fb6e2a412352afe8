"""The second reader's page for a relative's copy of a record: the copy beside its source."""

import textwrap
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any

from flask import Blueprint, flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue

from services.redaction.domain.passages.outlines import Outline
from services.redaction.domain.passages.selections import Choice
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Page
from services.redaction.domain.second_reading.residual import (
    DOUBTS,
    Answer,
    Risk,
    RiskKind,
    residual_risks,
)
from services.redaction.domain.withholding.withheld import LEFT_OUT
from services.redaction.handlers.approving.passages import checking, choosing
from services.redaction.handlers.approving.passages.relatives_record import (
    PassageState,
    Position,
    RecordFile,
    RelativesRecord,
    lacks_heading,
)
from services.redaction.handlers.approving.passages.stops import list_stops_in
from services.redaction.handlers.approving.questions.clearance import Answered
from services.redaction.handlers.building.copy_reading import CopyToRead
from services.redaction.handlers.documents.by_document import find_proposals
from services.redaction.handlers.documents.recipients.record_dates import apply_to_file
from services.redaction.handlers.rules.case_rules import load_kept_marks
from services.redaction.web.desk import Desk
from services.redaction.web.named import documents_named
from services.redaction.web.passages import record_pages
from services.redaction.web.passages.checking_screens import (
    CheckingScreen,
    find_screen,
    list_screens,
    list_unconfirmed,
)
from services.redaction.web.passages.choosing import tell_where_readable
from services.redaction.web.second_reading import copy_pages
from services.redaction.web.second_reading.approval import lead_on
from services.redaction.web.second_reading.release import RISKS
from services.redaction.web.withholding.withhold import name_file
from shared.domain.access.policy import Action
from shared.domain.errors import Conflict, Invalid
from shared.web.access.guard import guarded, identity

_PATH = "/documents/<document>/passages/check"
_POINTED_OUT = frozenset(
    {RiskKind.BIRTH_DATE, RiskKind.NAME_KEPT, RiskKind.PLACE_KEPT, RiskKind.NUMBER_KEPT}
)
"""What is said beside a passage. Confirming its page answers for it."""
_LONGEST_QUOTE = 60  # characters
_READERS = {"you": "You", "another": "Another second reader"}


@dataclass(frozen=True, slots=True)
class Row:
    """A passage of the source, with what is said beside it."""

    source: record_pages.ShownPassage
    stops: Sequence[record_pages.ShownStop]
    notes: Sequence[str]
    is_in_copy: bool
    is_printed: bool
    """Whether she sees it on the picture of a printed page, and not as typeset words."""
    reason: str
    asked_boxes: Sequence[Outline]
    """Where a printed page has the words that were taken back or withheld elsewhere."""

    @property
    def has_remarks(self) -> bool:
        """Whether anything is said of it, which she must then see before she confirms the page."""
        return bool(self.stops or self.notes or self.reason)


def add(pages: Blueprint, desk: Desk) -> None:
    """The page and its form."""

    @pages.get(_PATH)
    @guarded(Action.REDACTION_APPROVE, desk.find_target)
    def check_passages(document: str) -> str:
        return _render(desk, record_pages.open_record(desk, document))

    @pages.post(_PATH)
    @guarded(Action.REDACTION_APPROVE, desk.find_target)
    def decide_checked_passages(document: str) -> ResponseReturnValue:
        record = record_pages.open_record(desk, document)
        checking.require_second_reader(record, identity().actor)
        try:
            record_pages.require_unchanged(record, request.form.get("version", ""))
            return _decide(desk, record)
        except (Conflict, Invalid) as error:
            status = 409 if isinstance(error, Conflict) else 422
            return _render(desk, record_pages.open_record(desk, document), error.message), status


def _link(record: RelativesRecord, at: str = "", passage: str = "") -> str:
    """Return the address of a screen, and of the passage on it that she has gone to."""
    return url_for(
        "redaction.check_passages",
        document=record.review.id,
        audience=str(record.audience),
        at=at or None,
        passage=passage or None,
        reason=request.values.get("reason") or None,
    )


# --- deciding -------------------------------------------------------------------------------------
def _decide(desk: Desk, record: RelativesRecord) -> ResponseReturnValue:
    if not checking.is_ready_to_check(record):
        raise Conflict("passages-not-submitted", "These passages are not waiting for you")
    action, _, position_id = request.form.get("do", "").partition(":")
    if action not in {"leave-out", "leave-out-parts"}:
        record_pages.require_no_ticks()
    if action == "confirm":
        return _share_none(desk, record) if checking.is_empty(record) else _confirm(desk, record)
    left_out: list[Choice] = []
    with desk.units() as uow:
        changes = choosing.Changes(record, identity().actor, uow)
        if action == "leave-out":
            position = record.find_position(position_id)
            reason = LEFT_OUT if position.is_heading else request.form.get("reason", "")
            left_out = checking.leave_out(changes, position, choosing.check_reason(record, reason))
        elif action == "leave-out-parts":
            position = record.find_position(position_id)
            verdict = choosing.check_reason(record, request.form.get("reason", ""))
            left_out = checking.leave_out_parts(changes, position, _list_ticked(position), verdict)
        elif action == "undo":
            checking.undo(changes)
        elif action == "send-back":
            checking.send_back(changes, request.form.get("note", "").strip().replace("\r\n", "\n"))
        else:
            raise Invalid("action-unknown", "Press one of the buttons")
        uow.commit()
    tell_where_readable(record, left_out)
    if action == "send-back":
        happened = f"is back with the officer, to change the passages for {record.audience.label}."
        return lead_on(desk, record.review.id, happened)
    # She stays at the passage, to see what the copy now says there.
    passage = position_id or request.form.get("passage", "")
    return redirect(_link(record, request.form.get("at", ""), passage), 303)


def _list_ticked(position: Position) -> list[tuple[int, int]]:
    """Return the shown parts of a passage that the form names by their starts."""
    ticked = request.form.getlist("part")
    parts = checking.list_shown_parts(position)
    return [(start, end) for start, end in parts if str(start) in ticked]


def _share_none(desk: Desk, record: RelativesRecord) -> ResponseReturnValue:
    with desk.units() as uow:
        checking.share_none(choosing.Changes(record, identity().actor, uow))
        uow.commit()
    return lead_on(desk, record.review.id, f"will not be shared with {record.audience.label}.")


def _confirm(desk: Desk, record: RelativesRecord) -> ResponseReturnValue:
    """Confirm the page that was shown. After the last one, approve the copy."""
    document, relative = record.review.id, record.audience
    looked = desk.look(document, [relative])
    check = desk.check_passages(record, looked)
    copies = desk.list_copies(document, [relative])
    screens = list_screens(check, copies)
    if screens:
        _confirm_screen(desk, check, find_screen(screens, request.form.get("at", "")))
    unconfirmed = list_unconfirmed(screens, check)

    # She has seen the copy of each printed page, which is what a page with handwriting asks for.
    seen_pages = request.form.getlist("page-question")
    still_open = [question.risk for question in looked.risks if question.open_for]
    settled = [risk for risk in still_open if risk.page and risk.id in seen_pages]
    if not unconfirmed:
        # Each doubt stood beside its passage, and is part of what she confirmed.
        settled += [risk for risk in still_open if risk.kind in DOUBTS]
    if settled:
        answers = [Answered(risk.id, Answer.CONFIRMED) for risk in settled]
        desk.answer_risks(document, [relative], answers)

    if unconfirmed:
        return redirect(_link(record, unconfirmed[0].id), 303)
    if looked.clashes or len(settled) < len(still_open):
        flash("Every page is confirmed. Answer the remaining questions, then approve.", "success")
        address = url_for("redaction.release_page", document=document, audience=str(relative))
        return redirect(address, 303)
    desk.approve(document, [relative])
    return lead_on(desk, document, f"was approved for {relative.label}.")


def _confirm_screen(desk: Desk, check: checking.Checking, screen: CheckingScreen | None) -> None:
    """Raises Conflict ``passages-changed`` unless the form was shown with all that is on it."""
    record = check.record
    changed = Conflict(
        "passages-changed", "This page has changed since you opened it. Read it again"
    )
    if screen is None:
        raise changed
    hashes = check.hash_page(screen.positions)
    if not set(hashes) <= set(request.form.get("shown", "").split()):
        raise changed
    if copy := screen.copy:
        receipts = {copy.make_receipt(number, record.audience) for number in screen.numbers}
        if not receipts <= set(request.form.getlist(copy_pages.FIELD)):
            raise changed
        desk.confirm_pages(record.review.id, [copy], receipts)
    with desk.units() as uow:
        checking.confirm(record, hashes, uow)
        checking.forget_left_out(record, screen.positions, identity().actor, uow)
        uow.commit()


# --- showing --------------------------------------------------------------------------------------
def _render(desk: Desk, record: RelativesRecord, problem: str = "") -> str:
    review, person = record.review, identity().actor
    is_own_work = person in desk.authors(review.id).union(record.selection.officers)
    is_ready = checking.is_ready_to_check(record)
    return render_template(
        "redaction/checking.html",
        review=review,
        called=documents_named(desk, review.case)[review.id],
        record=record,
        whom=record.audience.label,
        link=partial(_link, record),
        version=record_pages.hash_choices(record),
        problem=problem,
        is_ready=is_ready,
        is_empty=checking.is_empty(record),
        is_own_work=is_own_work,
        can_undo=record.selection.choices_before is not None
        and record.selection.changed_by == person,
        reasons=record_pages.REASON_WORDS,
        reason=request.values.get("reason", ""),
        note=request.form.get("note", ""),
        ticked=request.form.getlist("part"),
        **(_describe_page(desk, record) if is_ready and not is_own_work else {}),
    )


def _describe_page(desk: Desk, record: RelativesRecord) -> dict[str, Any]:
    try:
        return _describe_screen(desk, record)
    except Invalid as error:
        # She must still be able to send the passages back.
        return {"refusal": error.message}


def _describe_screen(desk: Desk, record: RelativesRecord) -> dict[str, Any]:
    check = desk.check_passages(record)
    screens = list_screens(check, desk.list_copies(record.review.id, [record.audience]))
    if not screens:
        return {}
    unconfirmed = list_unconfirmed(screens, check)
    # The page that she was on is gone if she has left everything on it out.
    screen = find_screen(screens, request.values.get("at", "")) or (unconfirmed or screens)[0]
    index = screens.index(screen)

    copy, positions = screen.copy, screen.positions
    item = copy.item if copy else positions[0].file.item
    remarks = _list_remarks(desk, record, positions[0].file) if positions else []
    page_questions = [
        question.risk
        for question in check.questions
        if question.open_for and question.risk.item == item.id
        if copy and copy.draft.is_paged and question.risk.page in screen.numbers
    ]
    rows = list(_list_rows(desk, check, screen, remarks))
    return {
        "at": screen.id,
        "rows": rows,
        **_describe_current(rows, request.values.get("passage", "")),
        "part": copy and copy_pages.describe_part(copy, screen.numbers, with_file_name=False),
        "page_ends": _find_page_ends(screen),
        "item": item,
        "file_name": name_file(item) if len(record.omissions.items) > 1 else "",
        "printed": _list_printed_pages(screen),
        "page_questions": [(risk.id, RISKS[risk.kind]) for risk in page_questions],
        "hashes": check.hash_page(positions),
        "number": index + 1,
        "page_count": len(screens),
        "is_last": all(other is screen for other in unconfirmed),
        "previous_page": screens[index - 1].id if index else "",
        "following_page": screens[index + 1].id if index + 1 < len(screens) else "",
    }


def _describe_current(rows: Sequence[Row], wanted: str) -> dict[str, Any]:
    """Return the passage that she has gone to, if any, and its neighbours in the copy."""
    ids = [row.source.position.id for row in rows]
    if wanted in ids:
        index = ids.index(wanted)
        current, before, after = rows[index], rows[:index], rows[index + 1 :]
    else:
        # From nowhere, one key goes to the first passage and the other to the last.
        current, before, after = None, rows, rows
    earlier = [row.source.position.id for row in before if row.is_in_copy]
    later = [row.source.position.id for row in after if row.is_in_copy]
    return {
        "current": current,
        "parts_of_passage": _name_parts(current.source.position) if current else [],
        "previous": earlier[-1] if earlier else "",
        "following": later[0] if later else "",
    }


def _name_parts(position: Position) -> list[tuple[int, str]]:
    """Return the start and the words of each part that she can leave out by itself."""
    text = position.file.reading.text
    parts = checking.list_shown_parts(position)
    if len(parts) == 1:
        return []
    return [(start, text[start:end] or "The picture") for start, end in parts]


def _find_page_ends(screen: CheckingScreen) -> dict[int, int]:
    """Return, by page of the copy, how far into the source its words reach.

    Leaving something out can draw words up from the next typeset page, which she has yet to see.
    """
    pages = screen.copy.describe_pages() if screen.copy else {}
    return {
        number: max((end for _, end in pages[number].words), default=0) for number in screen.numbers
    }


def _list_printed_pages(screen: CheckingScreen) -> dict[int, Page]:
    """Return, by number, the pages of the source that a screen's pages of the copy are made of."""
    if screen.copy is None:
        return {}
    draft = screen.copy.draft
    printed = draft.reading.pages[: draft.printed_count]
    return {page.number: page for page in printed if page.number in screen.numbers}


def list_rows_beside(
    desk: Desk, check: checking.Checking, pages: Mapping[CopyToRead, Collection[int]]
) -> Iterator[Row]:
    """Yield the passages on some pages of a copy, and any others that she has yet to confirm."""
    record = check.record
    wanted = {position.id for position in check.list_unconfirmed_passages()}
    copies = [copy for copy in pages if record.audience in copy.audiences]
    for screen in list_screens(check, copies):
        if screen.copy and set(screen.numbers).intersection(pages[screen.copy]):
            wanted.update(position.id for position in filter(check.needs_check, screen.positions))

    for file in record.files:
        positions = [
            position
            for position in record.positions
            if position.file is file and position.id in wanted
        ]
        if positions:
            screen = CheckingScreen("", None, [], positions)
            yield from _list_rows(desk, check, screen, _list_remarks(desk, record, file))


def _list_remarks(desk: Desk, record: RelativesRecord, file: RecordFile) -> list[Risk]:
    """Return what is pointed out in her copy of a file, without being a question."""
    with desk.units() as uow:
        marks = find_proposals(file.item, uow)
        register = apply_to_file(record.register, file.item, uow)
        kept = load_kept_marks(record.review, uow, desk.vault)
    # The second reader's agreement in the table was for relatives, and not for a requester.
    agreed = {
        (mark.start, mark.end)
        for mark in marks
        if mark.id in kept.agreed and not record.for_request
    }
    text, indexes = file.reading.text, range(len(file.passages))
    shown = Covered(piece for index in indexes for piece in file.list_shown(index))
    left_out = shown.list_gaps(0, len(text))
    visible = residual_risks(
        file.item.id, text, marks, record.audience, register, withheld=left_out, agreed=agreed
    )
    return [risk for risk in visible if risk.kind in _POINTED_OUT]


def _list_rows(
    desk: Desk, check: checking.Checking, screen: CheckingScreen, remarks: Sequence[Risk]
) -> Iterator[Row]:
    record = check.record
    said: set[str] = set()
    quoted: set[str] = set()
    printed = _list_printed_pages(screen)
    for position in screen.positions:
        is_in_copy = position.state in checking.IN_COPY
        shown = Covered(position.file.list_shown(position.number))
        notes = []
        asked: list[tuple[int, int]] = []
        if is_in_copy and (shown_again := _tell_shown_again(check, position)):
            notes.append(shown_again)
        for risk in (*check.list_risks(position), *remarks):
            places = [place for place in risk.places if shown.touches(*place)]
            if risk.kind is RiskKind.SECRET_SHOWN:
                asked += [piece for place in places for piece in shown.list_within(*place)]
            # A child whom an informant's passage names is on every line. Once a page is enough.
            if places and not (risk.kind is RiskKind.INFORMANT and risk.id in said):
                said.add(risk.id)
                notes.append(_write_note(risk, position.file.reading.text[slice(*places[0])]))
        if position.state is PassageState.PART:
            notes.append("Only a part is shown. Check that it still means the same")
        if is_in_copy and lacks_heading(position, position):
            notes.append("It lacks a heading or its table's first row, so it may be misread")
        # A heading has a row of its own here, at which its stops stand.
        stops = list_stops_in(record, position, is_in_heading=False) if is_in_copy else []
        source = record_pages.describe_passage(record, position)
        yield Row(
            source=source,
            stops=_shorten_repeats(record_pages.describe_stops(desk, record, stops), quoted),
            notes=list(dict.fromkeys(notes)),
            is_in_copy=is_in_copy,
            is_printed=any(outline.page in printed for outline in source.outlines),
            reason=_name_reasons(record, position) if record.for_request else "",
            asked_boxes=record_pages.list_boxes(position, asked),
        )


def _shorten_repeats(
    stops: Sequence[record_pages.ShownStop], quoted: set[str]
) -> list[record_pages.ShownStop]:
    """Return the stops with only the first words of any secret that the page has ``quoted``."""
    shortened = []
    for stop in stops:
        secrets = [_shorten(secret) if secret in quoted else secret for secret in stop.secrets]
        quoted.update(stop.secrets)
        shortened.append(stop._replace(secrets=secrets))
    return shortened


def _shorten(words: str) -> str:
    return textwrap.shorten(words, _LONGEST_QUOTE, placeholder="…")


def _tell_shown_again(check: checking.Checking, position: Position) -> str:
    """Return a note if the copy has something of a passage that a second reader left out."""
    person = identity().actor
    if who := check.find_who_left_out(position, person):
        return f"{_READERS[who]} left this passage out, and an officer has shown it again"
    if who := check.find_who_left_out_part(position, person):
        return f"{_READERS[who]} left a part of this passage out, and an officer has shown it again"
    return ""


def _write_note(risk: Risk, words: str) -> str:
    quoted = f"\u201c{_shorten(words)}\u201d"
    if risk.source:
        # After the sentence, this document's words would be taken for the secret's.
        return f"{quoted}: {RISKS[risk.kind]}. {risk.source}"
    return f"{RISKS[risk.kind]}: {quoted}"


def _name_reasons(record: RelativesRecord, position: Position) -> str:
    """Return why some or all of a passage is left out of a requester's copy."""
    within = Covered(position.passage.ranges)
    verdicts = {
        choice.verdict
        for choice in record.choices
        if choice.item == position.file.item.id and within.touches(choice.start, choice.end)
    }
    return ", ".join(words for key, words in record_pages.REASON_WORDS.items() if key in verdicts)
