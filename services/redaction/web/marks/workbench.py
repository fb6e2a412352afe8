"""What the workbench shows of a document, and the way by which an officer's changes come in."""

import hashlib
import io
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from functools import partial
from typing import Any

from PIL import Image

from services.redaction.cache import MINUTE, Cache
from services.redaction.domain.case_table.terms import IN_PLACE, LISTED
from services.redaction.domain.copies.boxes import get_label
from services.redaction.domain.marks.decisions import places_of
from services.redaction.domain.marks.groups import NAMED
from services.redaction.domain.marks.looks import Outcome
from services.redaction.domain.marks.workbench_records import AppliedChange, PageViews
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.reading.formatting import Formatting
from services.redaction.domain.reading.pagination import ShownPage
from services.redaction.domain.recipients.policy import READ_AS_WRITTEN, Treatment, treatment
from services.redaction.domain.records import (
    CaseRegister,
    Edition,
    Item,
    PageCheck,
    Proposal,
    ProposalState,
    Region,
    Review,
    ReviewState,
    Spot,
)
from services.redaction.domain.register.entries import Register
from services.redaction.domain.second_reading.records import Reopening
from services.redaction.domain.spans import Category, Reason, Span
from services.redaction.domain.withholding.secret_records import SecretHit
from services.redaction.domain.withholding.withheld import EVERY_RELATIVE, REASONS, Passage
from services.redaction.editions.typeset.pieces import make_readable
from services.redaction.engine.copies.kept_values import select_registered
from services.redaction.handlers.approving import differences
from services.redaction.handlers.approving.board.work_queue import list_case_work
from services.redaction.handlers.approving.copies.outcomes import Outcomes
from services.redaction.handlers.approving.needless_marks import (
    RecordRecipients,
    list_needless_marks,
    load_record_recipients,
)
from services.redaction.handlers.deciding import changes
from services.redaction.handlers.deciding.marks import faults
from services.redaction.handlers.deciding.marks.listing import Marks
from services.redaction.handlers.deciding.marks.page_views import views_of
from services.redaction.handlers.deciding.marks.proposals import open_review
from services.redaction.handlers.deciding.undo.notes import list_entries
from services.redaction.handlers.deciding.withholding import case_places
from services.redaction.handlers.documents.labels import open_labels
from services.redaction.handlers.documents.papers.own_papers import is_paper, is_paper_file
from services.redaction.handlers.documents.recipients.record_dates import apply_to_records
from services.redaction.handlers.documents.recipients.relatives import list_invited
from services.redaction.handlers.documents.recipients.requesters import list_requesters
from services.redaction.handlers.documents.register.stored_register import open_register
from services.redaction.handlers.documents.reviews import current_spots, name_documents
from services.redaction.handlers.documents.second_reading.reopenings import (
    find_reopening,
    note_visits,
)
from services.redaction.handlers.documents.withheld_passages import passages_of
from services.redaction.handlers.reading.open_files import OpenFile, OpenFiles
from services.redaction.handlers.reading.repeats.repeated_pages import CopiedPage, describe_copies
from services.redaction.handlers.rules.copies.closing import WouldWithdraw
from services.redaction.handlers.rules.found_names import list_found_by_rules
from services.redaction.handlers.rules.papers.marks import find_deadlines
from services.redaction.handlers.rules.secret_questions import describe_repeats
from services.redaction.handlers.rules.withholding.likenesses import (
    Alike,
    compare_files,
    drop_own_paper,
)
from services.redaction.web.case_table.contents import READERS
from services.redaction.web.desk import Desk
from services.redaction.web.marks.known_outcomes import find_known_outcomes, recall_outcomes
from services.redaction.web.marks.schemas import checked_change
from services.redaction.web.named import (
    KINDS_OF_FINDING,
    SPOT_NAMES,
    list_people,
    recipients_of,
)
from services.redaction.web.queue_page import next_document
from services.redaction.web.undo_api import report_notes
from shared.domain.access.policy import Action, Target
from shared.domain.copies.audience import Audience
from shared.domain.errors import Conflict, Invalid
from shared.office.text_styles import PLAIN
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor
from shared.web.access.guard import identity, may
from shared.web.retry import while_nothing_stands

Json = dict[str, Any]
MOST_HITS = 1000
_MANY_MARKS = 2000
_LONGEST_QUOTE = 80
_LAST_PAGE = 999_999
_BOX = ("id", "item", "page", "x0", "y0", "x1", "y1")
_PASSAGE = ("id", "item", "start", "end", "whole", "audiences", "reason", "lost", "implied")
_STYLE = ("highlight", "italic", "underlined", "struck")
_BLOCK = ("kind", "level", "start", "end", "cells", "table", "header")


@dataclass(frozen=True, slots=True)
class _Rows:
    """All that is stored of a document but its proposals.

    Of those, how many have each revision and the count of the case's changes tell any change.
    """

    review: Review
    register: CaseRegister
    views: Sequence[tuple[Item, PageViews]]
    boxes: Sequence[Region]
    checks: Sequence[PageCheck]
    spots: Sequence[Spot]
    passages: Sequence[Passage]
    revisions: Mapping[tuple[Any, ...], int]
    changes: int
    sources: Mapping[str, str]
    hits: Sequence[SecretHit]
    copies: Mapping[tuple[str, int], CopiedPage]
    reopening: Reopening | None
    stopped: Sequence[Edition]
    alike: Sequence[Alike]
    recipients: RecordRecipients
    added_relatives: Sequence[Sequence[Audience]]

    @classmethod
    def of(cls, document: str, uow: UnitOfWork) -> _Rows:
        review = uow.get(Review, document)
        views = views_of(review, uow)
        items = tuple(item.id for item, _ in views)
        passages = passages_of(review, uow)
        alike = drop_own_paper(case_places.list_open_likenesses(review.case, uow), document, uow)
        return cls(
            review,
            uow.get(CaseRegister, review.case),
            views,
            uow.find(Region, item=items),
            uow.find(PageCheck, document=document),
            current_spots(review, uow),
            passages,
            dict(sorted(uow.tally(Proposal, ("revision",), item=items).items())),
            uow.count(AppliedChange, case=review.case),
            describe_repeats(review.case, passages, uow),
            uow.find(SecretHit, item=items),
            describe_copies(review, uow),
            find_reopening(review, uow),
            faults.list_stopped(review, uow) if review.state is ReviewState.PROPOSED else (),
            [likeness for likeness in alike if likeness.item in items],
            load_record_recipients(review, uow),
            [sorted(list_invited(review.case, uow)), sorted(list_requesters(review.case, uow))],
        )

    @property
    def may_decide(self) -> bool:
        allowed = may(Action.REDACTION_DECIDE, Target(case=self.review.case))
        return allowed and self.review.state is ReviewState.PROPOSED

    @property
    def tag(self) -> str:
        return hashlib.sha256(repr((identity().actor, self.may_decide, self)).encode()).hexdigest()


class Workbench:
    """The workbench of one running service; it keeps open files in memory."""

    def __init__(self, desk: Desk) -> None:
        self._desk = desk
        self._files = OpenFiles(desk.vault, desk.clock)
        self._marks = Marks(desk.units, desk.vault, desk.clock)
        self._registers: Cache[Register] = Cache(desk.clock, MINUTE, 50)
        self._recipients: Cache[list[tuple[str, str]]] = Cache(desk.clock, MINUTE, 200)
        self._stopped: Cache[list[faults.Fault]] = Cache(desk.clock, 15 * MINUTE, 50)
        self._pictures: Cache[bytes] = Cache(desk.clock, 5 * MINUTE, 64 << 20, len, sliding=True)

    def tag(self, document: str) -> str:
        """An entity tag of ``view``, made without opening a file."""
        with self._desk.units() as uow:
            return _Rows.of(document, uow).tag

    def view(
        self, document: str, *, marks: bool = True, wait_for_outcomes: bool = True
    ) -> tuple[Json, str]:
        """The document with all that was proposed and decided, and its entity tag.

        Without ``marks``, one that has very many is answered as an outline, which has no tag.
        Without ``wait_for_outcomes``, it has outcomes only if all are worked out already.
        """
        with self._desk.units() as uow:
            rows = _Rows.of(document, uow)
            items = [item for item, _ in rows.views]
            by_rules = list_found_by_rules(items, uow)
            ids = tuple(item.id for item in items)
            in_place = uow.tally(Proposal, ("id",), item=ids, detector=tuple(IN_PLACE))
            is_own_paper = is_paper(rows.review, uow)
            needless = {
                mark.id for mark in list_needless_marks(rows.recipients, uow, self._desk.vault)
            }
            from_all = uow.tally(Proposal, ("id",), item=ids, from_all=True)
        register = self._register(rows.register)
        for_records = apply_to_records(register, rows.register)
        loading = not marks and sum(rows.revisions.values()) > _MANY_MARKS
        files = {item.id: self._open(item) for item, _ in rows.views}
        shown = {
            "state": rows.review.state,
            "may_decide": rows.may_decide and not loading,
            "loading": loading,
            "items": [
                _item(files[item.id], views, rows) | {"by_model": item not in by_rules}
                for item, views in rows.views
            ],
            "groups": [],
            "marks": [],
            "labels": [],
            "outcomes": [],
            "outcomes_pending": False,
            "people": list_people(register),
            "boxes": self._describe_boxes(rows),
            "spots": [
                _some(one, (*_BOX, "kind", "state")) | {"name": SPOT_NAMES[one.kind]}
                for one in rows.spots
            ],
            "withheld": [
                _some(one, _PASSAGE) | {"source": rows.sources.get(one.id, "")}
                for one in rows.passages
            ],
            "case_wide": _describe_case_wide(rows.review, in_place),
            "faults": self._describe_faults(rows, files),
            "doubts": len(case_places.list_doubts(rows.hits, rows.passages)) + len(rows.alike),
            "recipients": self._recipients_of(rows),
            "categories": _choices(KINDS_OF_FINDING),
            "readers": _list_readers(register if is_own_paper else for_records),
            "attachment_readers": _list_readers(for_records),
            "withhold_reasons": _choices(REASONS),
        }
        if loading:
            return shown, ""
        found, record = self._marks.of(
            rows.review, rows.register, self._register(rows.register), files, identity().actor
        )
        deadlines = self._find_deadlines(rows.review, files.values(), register)
        for mark in found["marks"]:
            if mark["id"] in deadlines:
                mark["doubt"] = True  # No button that redacts many marks counts a doubt.
            if mark["id"] in needless:
                mark["needless"] = True
            if (mark["id"],) in from_all:
                mark["from_all"] = True
        shown |= found
        outcomes = self._gather_outcomes(files.values(), register, wait=wait_for_outcomes)
        shown["outcomes_pending"] = outcomes is None
        _add_outcomes(shown, outcomes or {})
        return shown, replace(rows, register=record).tag

    def _gather_outcomes(
        self, files: Iterable[OpenFile], register: Register, *, wait: bool
    ) -> Outcomes | None:
        outcomes: Outcomes = {}
        for file in files:
            if wait:
                outcomes |= recall_outcomes(self._desk, file.item, file.reading, register)
            elif (known := find_known_outcomes(self._desk, file.item, register)) is not None:
                outcomes |= known
            else:
                return None
        return outcomes

    def _find_deadlines(
        self, review: Review, files: Iterable[OpenFile], register: Register
    ) -> set[str]:
        deadlines: set[str] = set()
        if review.agency != PARTNERSHIP or review.state is not ReviewState.PROPOSED:
            return deadlines
        vault = self._desk.vault
        with self._desk.units() as uow:
            for file in files:
                if is_paper_file(file.item, uow):
                    text = file.reading.text
                    deadlines |= find_deadlines(review, file.item, text, register, uow, vault)
        return deadlines

    def page(self, document: str, item: str, number: int, picture: str) -> Json:
        """One page's text with its words, if it has a ``picture``, or else its blocks."""
        file, page = self._page(document, item, number)
        words = page.printed.words if page.printed else ()
        blocks = file.reading.blocks if page.printed else page.blocks
        paragraphs = (cell for one in blocks for cell in one.cells or [(one.start, one.end)])
        return {
            "text": file.reading.text[page.start : page.end],
            "start": page.start,
            "picture": picture if page.printed else None,
            "words": [word[:6] for word in words],
            "bold": _clip_ranges(file.reading.bold, page),
            "styles": _list_styles(file.reading.formatting, page),
            "handwritten": _clip_ranges(file.reading.handwritten, page),
            "paragraphs": _clip_ranges(paragraphs, page),
            "cells": _clip_ranges((cell for block in blocks for cell in block.cells), page),
            "blocks": [_some(block, _BLOCK) for block in page.blocks],
        }

    def picture(
        self, document: str, item: str, number: int, dpi: int, *, whole: bool = False
    ) -> bytes:
        """The upright page without marks, as PNG. Raises Invalid ``page-missing``.

        The ``whole`` page is as it was sent, with all that lay around a photographed sheet.
        """
        file, page = self._page(document, item, number)
        if (printed := page.printed) is None:
            raise Invalid("page-missing", "This page is text and has no picture.")
        draw = self._desk._open_page(file.item, number, dpi)  # noqa: SLF001

        def encode() -> bytes:
            drawn = draw() if whole else draw().upright(printed)
            image = Image.frombytes(drawn.mode, (drawn.width_px, drawn.height_px), drawn.pixels)
            out = io.BytesIO()
            image.save(out, "PNG", compress_level=2)
            return out.getvalue()

        key = (file.item.object, file.item.reading, number, dpi, whole)
        return self._pictures.get(key, encode)

    def search(self, document: str, words: str) -> Json:
        """Where words stand, whatever their case; ``more`` when there are too many to list."""
        with self._desk.units() as uow:
            items = [item for item, _ in views_of(uow.get(Review, document), uow)]
        hits: list[Json] = []
        for file in map(self._open, items):
            at = file.pagination.number_at
            hits += [
                {"item": file.item.id, "page": at(start), "start": start, "end": end}
                for start, end in places_of(file.reading.text, words)[: MOST_HITS + 1 - len(hits)]
            ]
        return {"hits": hits[:MOST_HITS], "more": len(hits) > MOST_HITS}

    def search_case(self, document: str, words: str) -> Json:
        """Where words occur in any document of this one's case."""
        desk, actor = self._desk, Actor(identity().actor, "review")
        case = desk.document_target(document).case
        return case_places.search_case(case, words, desk.units, desk.vault, actor)

    def list_places(self, document: str, secrets: Sequence[str]) -> Json:
        """The places of these secrets in the case; without any, the doubts in this document."""
        desk, actor = self._desk, Actor(identity().actor, "review")
        with desk.units() as uow:
            rows = _Rows.of(document, uow)
            hits = case_places.find_hits(rows.review.case, uow, secret=tuple(secrets))
            alike = (
                case_places.list_open_likenesses(rows.review.case, uow, secrets)
                if secrets
                else rows.alike
            )
            alike = drop_own_paper(alike, document, uow)
        places = {(hit.item, one) for hit in hits for one in hit.places}
        places = places if secrets else case_places.list_doubts(rows.hits, rows.passages)
        case, ports = rows.review.case, (desk.units, desk.vault, actor)
        shown = case_places.show_places(case, places, *ports)
        return shown | {
            "places": shown["places"] + case_places.show_likenesses(case, alike, *ports)
        }

    def list_differences(self, document: str) -> Json:
        """What is hidden in only one of two near copies, in words and with its place here."""
        with self._desk.units() as uow:
            pairs = differences.list_near_copies(document, uow)
        found = list(differences.find_differences(pairs, self._open))
        if not found:
            return {"copies": len(pairs), "differences": []}
        with self._desk.units() as uow:
            record = uow.get(CaseRegister, pairs[0][0].review.case)
            names = name_documents(record.id, uow)
        listed = [self._describe_difference(one, document, names, record) for one in found]
        return {"copies": len(pairs), "differences": listed}

    def find_next(self, document: str) -> Json:
        """The next document that waits for the present person, and what is left in the case."""
        with self._desk.units() as uow:
            review = uow.get(Review, document)
            left = _describe_left(review.case, uow)
        following = next_document(self._desk, review)
        with self._desk.units() as uow:
            is_own_paper = bool(following) and is_paper(uow.get(Review, str(following)), uow)
        return {"document": following, "is_paper": is_own_paper, "left": left}

    def change(self, document: str, key: object, checked: Callable[[], changes.Change]) -> Json:
        """The result of one change; one that is malformed or cannot be made has an ``error``."""
        desk = self._desk
        by = changes.Officer(identity().actor, desk.vault, desk.clock, self._open, self._register)
        result: Json = {"key": key, "changed": 0, "conflicts": [], "error": None, "undo": []}
        try:
            target, steps = while_nothing_stands(partial(self._prepare, document, checked()))
            elsewhere = {} if target == document else {"document": target}
            for step in steps:
                made = while_nothing_stands(partial(changes.apply, target, step, by, desk.units))
                if step["op"] == "withhold":
                    compare_files(made.case, desk.units, desk.vault, desk.sandbox)
                self._add_outcome(made, result)
                if list_entries(made):
                    result["undo"].insert(0, {"op": "undo", "change": step["key"], **elsewhere})
        except (Invalid, Conflict) as refusal:
            result["error"] = _some(refusal, ("code", "message"))
            if isinstance(refusal, WouldWithdraw):
                result["error"]["facts"] = refusal.facts
        return result

    def _prepare(self, document: str, change: changes.Change) -> tuple[str, list[changes.Change]]:
        """The document that a change is about, and the decisions that it comes to there."""
        units = self._desk.units
        if change["op"] == "visit":
            with units() as uow:
                note_visits(open_review(document, uow), change["faults"], uow)
                uow.commit()
            return document, []
        if change["op"] == "alike":
            return self._prepare_alike(document, change)
        if other := change.get("document"):
            with units() as uow:
                if not uow.count(Review, id=other, case=uow.get(Review, document).case):
                    raise Invalid("change-missing", "You made no such change to this document.")
        return other or document, [change]

    def _prepare_alike(
        self, document: str, change: changes.Change
    ) -> tuple[str, list[changes.Change]]:
        """Nothing is left to do about a difference that is gone."""
        with self._desk.units() as uow:
            pairs = differences.list_near_copies(open_review(document, uow).id, uow)
        for one in differences.find_differences(pairs, self._open):
            if one.id == change["difference"]:
                state = ProposalState(change["state"])
                target, steps = differences.prepare_deciding_alike(
                    one, state, document, self._desk.units
                )
                keys = (
                    hashlib.sha256(repr((change["key"], s)).encode()).hexdigest() for s in steps
                )
                return target, [checked_change(s | {"key": next(keys)}) for s in steps]
        return document, []

    def _add_outcome(self, made: AppliedChange, result: Json) -> None:
        result["changed"] += made.changed
        result["conflicts"] += made.conflicts
        result |= report_notes(self._desk, made)
        with self._desk.units() as uow:
            secrets = changes.find_new_secrets(made, uow)
            if secrets and (
                said := case_places.describe_reach(made.case, secrets, uow, made.closed or ())
            ):
                result["reach"] = {"secrets": secrets, "said": said}

    def _describe_faults(self, rows: _Rows, files: Mapping[str, OpenFile]) -> list[Json]:
        found = faults.list_named_faults(rows.reopening, files)
        if rows.stopped:
            register = self._register(rows.register)
            found += self._stopped.get(
                (rows.register.version, *((one.id, one.revision) for one in rows.stopped)),
                partial(
                    faults.find_stopped_faults,
                    rows.stopped,
                    files,
                    register,
                    self._desk.units,
                    self._desk.vault,
                ),
            )
        visited = rows.reopening.visited if rows.reopening else ()
        return [asdict(one) | {"visited": one.id in visited} for one in found]

    def _describe_difference(
        self,
        difference: differences.Difference,
        document: str,
        names: Mapping[str, str],
        record: CaseRegister,
    ) -> Json:
        mark, place = difference.marks[0], difference.places[0]
        sides = [
            (difference.hidden, mark.start, mark.end, "redacted"),
            (difference.readable, place.start, place.end, "readable"),
        ]
        (own, start, end, here), (other, at, _, there) = sorted(
            sides, key=lambda side: side[0].review.id != document
        )
        text = self._open(difference.hidden.item).reading.text
        words, name = text[mark.start : mark.end][:_LONGEST_QUOTE], names[other.review.id]
        if other.item.path != "0":
            name += f", {_name_file(other.item).lower()}"
        page = self._open(other.item).pagination.number_at(at)
        return {
            "id": difference.id,
            "item": own.item.id,
            "start": start,
            "end": end,
            "words": words,
            "document": other.review.id,
            "said": f"“{words}” is {here} here and {there} in {name}, page {page}.",
            "hidden_here": own is difference.hidden,
            "may_keep": difference.may_keep(document),
            "sent_on": other.review.state is ReviewState.SUBMITTED,
            "registered": bool(select_registered(text, [mark], self._register(record))),
        }

    def _describe_boxes(self, rows: _Rows) -> list[Json]:
        labelled = any(one.label and not one.entry for one in rows.boxes)
        labeller = open_labels(rows.register, self._desk.vault) if labelled else Labeller()
        return [
            _some(one, _BOX)
            | {"label": get_label(one, labeller)}
            | {name: value for name, value in _some(one, ("entry", "mark")).items() if value}
            for one in rows.boxes
        ]

    def _open(self, item: Item, pages: str = "") -> OpenFile:
        return self._files.open(item, Actor(identity().actor, "review", pages))

    def _page(self, document: str, item: str, number: int) -> tuple[OpenFile, ShownPage]:
        pages = str(number) if 1 <= number <= _LAST_PAGE else ""
        file = self._open(self._desk.file(document, item), pages)
        if not 1 <= number <= len(file.pagination.pages):
            raise Invalid("page-missing", "There is no such page.")
        return file, file.pagination.pages[number - 1]

    def _register(self, record: CaseRegister) -> Register:
        actor = Actor(identity().actor, "register")
        return self._registers.get(
            (actor, record.id, record.object),
            lambda: open_register(record, self._desk.vault, actor).register,
        )

    def _recipients_of(self, rows: _Rows) -> list[Json]:
        key = (identity().actor, rows.review.id, rows.register.version)
        named = self._recipients.get(key, partial(recipients_of, self._desk, rows.review))
        every = [*named, (EVERY_RELATIVE, "Every relative")]
        return [{"audience": audience, "name": name} for audience, name in every]


def _add_outcomes(shown: Json, outcomes: Outcomes) -> None:
    """List each outcome once, since thousands of marks share a few, and refer to it by number."""
    numbers: dict[Outcome, int] = {}
    for kind in ("marks", "boxes", "spots", "withheld"):
        for thing in shown[kind]:
            thing["outcomes"] = {
                state: numbers.setdefault(outcome, len(numbers))
                for state, outcome in outcomes.get(thing["id"], {}).items()
            }
    shown["outcomes"] = [outcome._asdict() for outcome in numbers]


def _describe_case_wide(review: Review, in_place: Iterable[tuple[Any, ...]]) -> Json:
    """Which decisions can hold for the case, so that the page promises no other that it will."""
    return {
        "categories": LISTED,
        "named": sorted(NAMED),
        "in_place": sorted(key for (key,) in in_place),
        "keeps": review.agency != PARTNERSHIP,
    }


def _describe_left(case: str, uow: UnitOfWork) -> str:
    """How many documents of a case wait for what, in sentences."""
    states = [
        one.review.state
        for one in list_case_work(case, uow)
        if one.review.state is not ReviewState.SUBMITTED or one.waits_for_approver
    ]
    said = [
        f"{count} {f'document {one}' if count == 1 else f'documents {many}'} {what}."
        for state, one, many, what in (
            (ReviewState.PROPOSED, "waits", "wait", "for decisions"),
            (ReviewState.WAITING, "is", "are", "being read"),
            (ReviewState.QUARANTINED, "is", "are", "held back"),
            (ReviewState.SUBMITTED, "waits", "wait", "for the second reader"),
        )
        if (count := states.count(state))
    ]
    return " ".join(said) or "No document waits for anybody."


def _some(thing: object, names: Sequence[str]) -> Json:
    return {name: getattr(thing, name) for name in names}


def _clip_ranges(ranges: Iterable[tuple[int, int]], page: ShownPage) -> list[tuple[int, int]]:
    first, last = page.start, page.end
    return [(max(a, first), min(b, last)) for a, b in ranges if a < last and first < b]


def _list_styles(formatting: Formatting, page: ShownPage) -> list[Json]:
    """The styled stretches of a page, each in an ink that can be read on white."""
    return [
        {"start": start, "end": end, **_some(style, _STYLE), "ink": make_readable(style.ink, "")}
        for start, end, style in formatting.styles
        if start < page.end and page.start < end and style._replace(size=PLAIN.size) != PLAIN
    ]


def _list_readers(register: Register) -> list[Json]:
    """For each kind that some still read once it is taken out: who exactly, and who broadly."""
    listed = []
    for category in sorted(READ_AS_WRITTEN | {Category.DATE_OF_BIRTH}):
        span = Span(0, 0, category, "", Reason.QUASI_ID, "", 1.0)
        exact, broad = (
            [name for name, whom in READERS.items() if treatment(span, whom, register) is how]
            for how in (Treatment.KEEP, Treatment.GENERALISE)
        )
        hidden = [name for name in READERS if name not in exact and name not in broad]
        listed.append({"category": category, "exact": exact, "broad": broad, "hidden": hidden})
    return listed


def _choices(names: Mapping[str, str]) -> list[Json]:
    return [{"value": value, "name": name} for value, name in names.items()]


def _name_file(item: Item) -> str:
    return "Main file" if item.path == "0" else f"Part {item.path[2:]}"


def _item(file: OpenFile, views: PageViews, rows: _Rows) -> Json:
    item, seen = file.item, set(views.seen)
    checked = {one.page for one in rows.checks if one.item == item.id}
    return {
        "id": item.id,
        "name": _name_file(item),
        "paged": bool(file.reading.pages),
        "pages": [
            {
                "number": page.number,
                "width": page.size[0],
                "height": page.size[1],
                "start": page.start,
                "end": page.end,
                "unread": page.number in item.unread_pages,
                "handwritten": page.number in (item.handwritten_pages or ()),
                "checked": page.number in checked,
                "seen": page.number in seen,
                "repeats": (copy := rows.copies.get((item.id, page.number))) and asdict(copy),
            }
            for page in file.pagination.pages
        ],
    }
