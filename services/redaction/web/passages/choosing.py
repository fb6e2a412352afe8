"""The workbench's screen on which an officer chooses the passages that one relative may read.

Every key presses a button of one form, and the answer is the page again, at the next passage. So it
works without scripts, and only the server decides what a key may show.
"""

from collections import Counter
from collections.abc import Sequence
from functools import partial
from itertools import takewhile
from typing import Any

from flask import Blueprint, flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue

from services.redaction.domain.passages.record_passages import PassageKind
from services.redaction.domain.passages.selection_records import SelectionState
from services.redaction.domain.passages.selections import (
    EVERYTHING,
    SHOWN,
    Choice,
    list_pieces,
    parse_choices,
)
from services.redaction.domain.ranges import Covered
from services.redaction.domain.records import ReviewState
from services.redaction.domain.withholding.withheld import EVERY_RELATIVE, LEFT_OUT, REASONS
from services.redaction.handlers.approving.board.work_queue import list_case_work
from services.redaction.handlers.approving.passages import choosing
from services.redaction.handlers.approving.passages.checking import (
    find_what_reader_left_out,
    open_note,
)
from services.redaction.handlers.approving.passages.first_choices import add_first_choices
from services.redaction.handlers.approving.passages.redacted_words import find_redacted
from services.redaction.handlers.approving.passages.relatives_copies import (
    has_live_copy,
    name_copies_showing,
)
from services.redaction.handlers.approving.passages.relatives_record import (
    PassageState,
    Position,
    RelativesRecord,
)
from services.redaction.handlers.approving.passages.stops import list_stops
from services.redaction.handlers.deciding.withholding import passages as withholding
from services.redaction.handlers.rules.catching_up import catch_up_passages
from services.redaction.handlers.rules.copies.closing import Closings, list_copies, name_copies
from services.redaction.web.desk import Desk
from services.redaction.web.named import documents_named
from services.redaction.web.passages import record_pages
from services.redaction.web.withholding.withhold import Chosen, name_file, withhold_all
from shared.domain.access.policy import Action, Role
from shared.domain.errors import Conflict, Invalid
from shared.web.access.guard import guarded, identity

Range = tuple[int, int]

_PATH = "/documents/<document>/passages"
_SHOWING = frozenset({"show", "show-hinted", "show-parts"})
_DECIDING_TICKED_PARTS = frozenset({"show-parts", "secret", "leave-out"})


def add(pages: Blueprint, desk: Desk) -> None:
    """The screen and its form."""

    @pages.get(_PATH)
    @guarded(Action.REDACTION_DECIDE, desk.find_target)
    def choose_passages(document: str) -> str:
        record = _open(desk, document)
        return _render(desk, record, _find_current(record, request.args.get("at", "")))

    @pages.post(_PATH)
    @guarded(Action.REDACTION_DECIDE, desk.find_target)
    def change_passages(document: str) -> ResponseReturnValue:
        record = _open(desk, document)
        at = request.form.get("at", "")
        try:
            record_pages.require_unchanged(record, request.form.get("version", ""))
            action, _, _ = request.form.get("do", "").partition(":")
            if action not in _DECIDING_TICKED_PARTS:
                record_pages.require_no_ticks()
            if action == "submit":
                return _submit(desk, record)
            at = _change(desk, record, record.find_position(at))
        except (Conflict, Invalid) as error:
            record = _open(desk, document)
            status = 409 if isinstance(error, Conflict) else 422
            return _render(desk, record, _find_current(record, at), error.message), status
        return redirect(_link(record, at), 303)


def _open(desk: Desk, document: str) -> RelativesRecord:
    record = record_pages.open_record(desk, document)
    add_first_choices(record)
    return record


def _link(record: RelativesRecord, at: str = "") -> str:
    return url_for(
        "redaction.choose_passages",
        document=record.review.id,
        audience=str(record.audience),
        at=at or None,
        reason=request.values.get("reason") or None,
    )


def _find_current(record: RelativesRecord, at: str) -> Position | None:
    """Return the passage that is asked for, or else the one at which to go on."""
    if at:
        return record.find_position(at)
    return _find_start(record.positions) if record.positions else None


def _find_start(positions: Sequence[Position]) -> Position:
    """Return the first of some passages that is undecided, or else that she is asked about."""
    undecided = [position for position in positions if position.needs_decision]
    return (undecided or _list_askable(positions) or positions)[0]


def _list_askable(positions: Sequence[Position]) -> list[Position]:
    """Return the passages that she is asked about. A heading is seen with what stands under it."""
    return [
        position
        for position in positions
        if not position.is_heading and position.state is not PassageState.WITHHELD
    ]


# --- changing -------------------------------------------------------------------------------------
def _change(desk: Desk, record: RelativesRecord, current: Position) -> str:
    """Do what the pressed button says, and return the id of the passage to go on at."""
    action, _, argument = request.form.get("do", "").partition(":")
    last = current  # the last passage that the action deals with
    stays = False
    parts = current.file.list_parts(current.number)
    ticked = [part for part in parts if str(part[0]) in request.form.getlist("part")]
    if action in _SHOWING:
        new = _show(record, current, action, argument, ticked)
    elif action == "leave-out":
        new = choosing.leave_out(current, LEFT_OUT if current.is_heading else _read_reason(record))
    elif action == "leave-out-heading":
        new = choosing.leave_out(_find_heading(record, argument), LEFT_OUT)
        stays = True
    elif action == "leave-out-rest":
        several = _list_rest(record, current, argument)
        new, last = choosing.leave_out_undecided(several, _read_reason(record)), several[-1]
    elif action == "secret":
        _mark_secret(desk, record, current, argument, ticked)
        new = choosing.choose(current, ticked or current.passage.ranges, argument)
        # The rest of a passage is still to be decided when only a part of it became a secret.
        stays = 0 < len(ticked) < len(parts)
    else:
        return _take_back(desk, record, current, action, argument)

    _store(desk, record, new)
    if stays:
        return current.id
    if action == "secret":
        record = _open(desk, record.review.id)  # The passages that repeat it are withheld too.
    following = _list_askable(record.list_from(last)[1:])
    return following[0].id if following else last.id


def _show(
    record: RelativesRecord, current: Position, action: str, argument: str, ticked: Sequence[Range]
) -> list[Choice]:
    """Return the choices that show the current passage, or a part of it, and never another."""
    # A form that does not say which stops it showed passes none.
    stops_seen = request.form.get("stops", "").split()

    if action == "show-parts":
        going = [*ticked, *_list_parts_left_out(current)]
        rest = [part for part in current.file.list_parts(current.number) if part not in going]
        chosen = rest if argument == "unticked" else ticked
        new = choosing.show_parts(current, chosen, _read_reason(record))
        choosing.require_stops_seen(record, current, stops_seen)
        return new
    passes_stops = action == "show-hinted"
    return choosing.show(record, current, despite_hints=passes_stops, stops_seen=stops_seen)


def _list_parts_left_out(position: Position) -> list[Range]:
    """Return the parts that were cut from a passage. They stay out when she cuts another."""
    if position.state is not PassageState.PART:
        return []
    file = position.file
    parts = file.list_parts(position.number)
    return [part for part in parts if file.choices.left_out.touches(*part)]


def _read_reason(record: RelativesRecord) -> str:
    return choosing.check_reason(record, request.form.get("reason", ""))


def _store(desk: Desk, record: RelativesRecord, new: Sequence[Choice]) -> None:
    """Store an officer's choices, and tell her what they mean for copies that are already out."""
    with desk.units() as uow:
        closings = Closings(record.review.case, uow)
        choosing.Changes(record, identity().actor, uow).choose(new)
        closed = list_copies(record.review.case, closings.list_ids(), uow)
        uow.commit()
    if closed:
        told = "These copies are closed until the second reader approves them again"
        flash(f"{told}: {name_copies(closed)}.", "success")
    tell_where_readable(record, new)


def _find_heading(record: RelativesRecord, position_id: str) -> Position:
    heading = record.find_position(position_id)
    if not heading.is_heading:
        raise Invalid("passage-missing", "There is no such heading in this document.")
    return heading


def tell_where_readable(record: RelativesRecord, new: Sequence[Choice]) -> None:
    """Say on the next page in which documents the relative can read what was just left out."""
    left_out = [choice for choice in new if choice.verdict != SHOWN]
    if documents := name_copies_showing(record, left_out):
        flash(
            f"{record.audience.label} can already read words that you left out, in "
            f"{'; '.join(documents)}. To take them back, leave them out there too.",
            "warning",
        )


def _list_rest(record: RelativesRecord, current: Position, reach: str) -> Sequence[Position]:
    """Return the passages from the current one to the end of its page, section or document."""
    rest = record.list_from(current)
    if reach == "page":
        # She never stops at the headings just before it, and they must not return on a later page.
        before, _ = _split_around(record, current)
        headings = takewhile(lambda position: position.is_heading, before)
        return [position for position in (*headings, *rest) if position.page_id == current.page_id]
    if reach != "section":
        return rest
    heading = (current.number,) if current.is_heading else current.passage.headings[-1:]
    section = [current]
    for position in rest[1:]:
        is_under_it = set(heading) <= set(position.passage.headings)
        is_margin = position.passage.kind is PassageKind.MARGIN
        begins_first_section = position.is_heading and not heading
        if (
            position.file is not current.file
            or begins_first_section
            or not (is_under_it or is_margin)
        ):
            break
        section.append(position)
    return section


def _mark_secret(
    desk: Desk, record: RelativesRecord, current: Position, reason: str, ticked: Sequence[Range]
) -> None:
    """Withhold a passage, or its ticked parts, from every relative: they talk to each other."""
    if reason not in choosing.SECRET_REASONS:
        raise Invalid("withhold-reason", "Choose why it is withheld")
    file = current.file
    if ticked:
        unticked = Covered(part for part in file.list_parts(current.number) if part not in ticked)
        places = list_pieces(file.reading.text, current.passage.text_ranges, unticked)
    elif len(file.passages) == 1 and current.passage.pictures:
        places = [EVERYTHING]
    else:
        places = record.list_secret_ranges(current)
    if not places:
        raise Invalid(
            "passage-range",
            "You can withhold only words or a whole file. Leave this picture out instead",
        )
    chosen = [Chosen([EVERY_RELATIVE], reason, file.item.id, *place) for place in places]
    # As at approval, so that the document need not be opened for decisions again.
    told = withhold_all(desk, record.review.id, chosen, at_approval=True)
    if ticked:
        said = "What you ticked is withheld from every relative."
    elif record.quote_secret_part(current):
        said = "Part of the passage is withheld from every relative. The rest of it is no secret."
    else:
        said = "It is withheld from every relative."
    flash(said + told.removeprefix("It is withheld."), "success")


def _take_back(
    desk: Desk, record: RelativesRecord, current: Position, action: str, passage_id: str
) -> str:
    """Undo her last change, or stop a secret that she marked. Return where that was."""
    person, review = identity().actor, record.review
    states_before = {position.id: position.state for position in record.positions}
    secrets: list[str] = []
    with desk.units() as uow:
        if action == "undo":
            secrets = _list_last_secrets(record)
            choosing.Changes(record, person, uow).undo(as_officer=True)
            for secret in secrets:
                withholding.unwithhold(review.id, secret, person=person, uow=uow, at_approval=True)
        elif action == "stop-secret":
            for passage in passage_id.split():
                withholding.unwithhold(review.id, passage, person=person, uow=uow, at_approval=True)
        else:
            raise Invalid("action-unknown", "Press one of the buttons")
        uow.commit()
    if action == "stop-secret" or secrets:
        catch_up_passages(review.case, desk.units, desk.vault)
        flash(
            "The passage is no longer withheld. Any copy that was closed because of it must be "
            "approved again.",
            "success",
        )
        record = _open(desk, review.id)
    changed = [
        position
        for position in record.positions
        if position.state != states_before[position.id] and not position.is_heading
    ]
    return (changed[0] if changed else current).id


def _list_last_secrets(record: RelativesRecord) -> list[str]:
    """Return the ids of the withheld passages that the last change of her choices made."""
    before = parse_choices(record.selection.choices_before or ())
    secrets = []
    for passage in record.omissions.passages:
        marked_before, marked_now = (
            Covered(
                (choice.start, choice.end)
                for choice in choices
                if choice.item == passage.item and choice.verdict == passage.reason
            ).touches(passage.start, passage.end)
            for choices in (before, record.choices)
        )
        is_secret = passage.reason in choosing.SECRET_REASONS and not passage.repeat
        if is_secret and marked_now and not marked_before:
            secrets.append(passage.id)
    return secrets


def _submit(desk: Desk, record: RelativesRecord) -> ResponseReturnValue:
    person, review, label = identity().actor, record.review, record.audience.label
    undecided = [position for position in record.positions if position.needs_decision]
    unchosen = choosing.leave_out_undecided(undecided, LEFT_OUT)
    with desk.units() as uow:
        choosing.Changes(record, person, uow).submit()
        uow.commit()
    called = documents_named(desk, review.case)[review.id]
    if not record.for_request and not choosing.has_anything_shown(record):
        told = f"No part of {called} will be shared with {label}."
    elif review.state is ReviewState.SUBMITTED:
        told = f"The passages of {called} for {label} were sent to the second reader."
    else:
        told = f"The passages for {label} go to the second reader when you send them this document."
    flash(told, "success")
    tell_where_readable(record, unchosen)
    if review.state is not ReviewState.SUBMITTED:
        return redirect(url_for("redaction.document_page", document=review.id), 303)

    with desk.units() as uow:
        waiting = list_case_work(review.case, uow)
    for work in waiting:
        is_hers = work.waits_for(person, Role.REDACTION_OFFICER) and not work.waits_for_officer
        if is_hers and str(record.audience) in work.to_choose:
            place = {"document": work.review.id, "audience": str(record.audience)}
            return redirect(url_for(("redaction.choose_passages"), **place), 303)  # type: ignore[arg-type]
    return redirect(url_for("redaction.board_page", case=review.case), 303)


# --- showing --------------------------------------------------------------------------------------
def _render(
    desk: Desk, record: RelativesRecord, current: Position | None, problem: str = ""
) -> str:
    review = record.review
    to_decide = [position for position in record.positions if not position.is_heading]
    return render_template(
        "redaction/choosing.html",
        review=review,
        called=documents_named(desk, review.case)[review.id],
        record=record,
        whom=record.audience.label,
        link=partial(_link, record),
        version=record_pages.hash_choices(record),
        problem=problem,
        note=open_note(record),
        counts=Counter(str(position.state) for position in to_decide),
        is_handed_on=record.selection.state is not SelectionState.CHOOSING,
        is_approved=record.selection.state is SelectionState.APPROVED,
        has_copy=has_live_copy(record),
        can_undo=record.selection.choices_before is not None
        and record.selection.changed_by == identity().actor,
        reasons=record_pages.REASON_WORDS,
        reason=request.values.get("reason", ""),
        ticked=request.form.getlist("part"),
        secrets={reason: REASONS[reason] for reason in choosing.SECRET_REASONS},
        **(_describe_page(desk, record, current) if current else {"current": None}),
    )


def _describe_page(desk: Desk, record: RelativesRecord, current: Position) -> dict[str, Any]:
    pages = record.list_pages()
    page_index = [page[0].page_id for page in pages].index(current.page_id)
    file = current.file
    redacted = find_redacted(record, file, identity().actor)
    shown = [
        record_pages.describe_passage(record, position, record.list_own_hints(position), redacted)
        for position in pages[page_index]
    ]
    headings = [
        record_pages.describe_passage(record, Position(file, number), redacted=redacted)
        for number in current.passage.headings
        if file.passages[number].kind is PassageKind.HEADING
    ]
    text = file.reading.text
    parts = [
        (start, text[start:end] or "The picture") for start, end in file.list_parts(current.number)
    ]
    is_last_page = page_index + 1 == len(pages)
    return {
        "current": next(passage for passage in shown if passage.position.id == current.id),
        "shown": shown,
        "stops": record_pages.describe_stops(desk, record, list_stops(record, current)),
        "printed": record_pages.list_printed_pages(shown),
        "item": file.item,
        "file_name": name_file(file.item) if len(record.files) > 1 else "",
        "above": record_pages.list_headings_above(pages[page_index][0]),
        "headings": headings,
        "parts_of_passage": parts if len(parts) > 1 and not current.is_heading else [],
        "starts_left_out": [start for start, _ in _list_parts_left_out(current)],
        "second_reader_left_out": find_what_reader_left_out(record, current),
        "own_secrets": _list_own_secrets(desk, record, current),
        "secret_link": _link_nearest_secret(record, current, pages[page_index]),
        "readable_in": name_copies_showing(record, _list_left_out(current)),
        "number": page_index + 1,
        "page_count": len(pages),
        "previous_page": _find_start(pages[page_index - 1]).id if page_index else "",
        "following_page": "" if is_last_page else _find_start(pages[page_index + 1]).id,
        **_find_neighbours(record, current),
    }


def _split_around(
    record: RelativesRecord, current: Position
) -> tuple[list[Position], list[Position]]:
    """Return the passages before the current one and those after it, the nearest first."""
    index = [position.id for position in record.positions].index(current.id)
    return record.positions[:index][::-1], record.positions[index + 1 :]


def _find_neighbours(record: RelativesRecord, current: Position) -> dict[str, str]:
    """Return the ids of the passages that the keys lead to. Each is empty if there is none."""
    before, after = _split_around(record, current)
    # The search for what is undecided goes round, so that she finds what she passed over.
    undecided = [position.id for position in (*after, *reversed(before)) if position.needs_decision]
    return {
        "previous": before[0].id if before else "",
        "following": after[0].id if after else "",
        "previous_undecided": undecided[-1] if undecided else "",
        "following_undecided": undecided[0] if undecided else "",
    }


def _link_nearest_secret(
    record: RelativesRecord, current: Position, page: Sequence[Position]
) -> str:
    """Return the address of what may give away a secret on this page, or the one just before it.

    Withholding a page's last passage leads to the next page, where she still needs the link.
    """
    before, _ = _split_around(record, current)
    earlier_on_page = [position for position in before if position.page_id == current.page_id]
    for position in (current, *(earlier_on_page or before[:1]), *page):
        if links := record_pages.link_secrets(record, position):
            return links[0]
    return ""


def _list_left_out(position: Position) -> list[Choice]:
    left_out = position.file.choices.left_out
    pieces = [piece for place in position.passage.ranges for piece in left_out.list_within(*place)]
    return choosing.choose(position, pieces, LEFT_OUT)


def _list_own_secrets(desk: Desk, record: RelativesRecord, current: Position) -> list[str]:
    """Return the ids of the secrets in a passage that the officer can still take back alone."""
    places = current.passage.ranges
    in_it = [
        passage
        for passage in record.omissions.passages
        if passage.item == current.file.item.id and not passage.repeat
        if any(passage.start < end and start < passage.end for start, end in places)
    ]
    with desk.units() as uow:
        return [p.id for p in in_it if withholding.may_take_back(p, identity().actor, uow)]
