"""A relative's copy of a record, a page at a time, to leave paragraphs out or in."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from itertools import groupby
from typing import Any

from flask import Blueprint, flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue

from services.redaction.domain.comparison import apply_within
from services.redaction.domain.decisions import Covered, require_other_person
from services.redaction.domain.file_sentences import split_paragraph
from services.redaction.domain.formatting import DrawnShape
from services.redaction.domain.pagination import Pagination
from services.redaction.domain.passages import EVERY_RELATIVE, LEFT_OUT, REASONS, Passage
from services.redaction.domain.reader_notes import list_diagrams
from services.redaction.domain.reading import Reading
from services.redaction.domain.records import Item
from services.redaction.domain.residual import BY_PARAGRAPH, Answer, RiskKind
from services.redaction.editions.apply import is_withheld
from services.redaction.engine.paragraphs import has_readable, list_paragraphs
from services.redaction.engine.reported_speech import Range
from services.redaction.handlers.approving import second_reading
from services.redaction.handlers.approving.clearance import Answered, AskedRisk, as_looked_at
from services.redaction.handlers.deciding.withholding import unwithhold
from services.redaction.handlers.documents.reviews import current_items
from services.redaction.handlers.documents.withheld_passages import passages_of
from services.redaction.web.desk import Desk
from services.redaction.web.pages.named import documents_named
from services.redaction.web.pages.release import RISKS, list_by_paragraph
from services.redaction.web.pages.withhold import Chosen, withhold_all
from shared.domain.audience import Audience
from shared.domain.errors import Invalid
from shared.domain.policy import Action
from shared.reader.screens import number_in
from shared.web.guard import guarded, identity

KEYS = "123456789abcdefghijklmnopqrstuvwxyz"
_OUT, _IN = "out", "in"
_CHANGED = "The document has changed meanwhile. Look at it again."


@dataclass(frozen=True, slots=True)
class _Paragraph:
    """``pieces`` are its sentences as the relative would read them, and whether each is withheld.

    ``own`` is what this second reader left out of it, and can put back. A diagram has its
    ``shapes``, each with its words.
    """

    place: Range
    question: AskedRisk | None
    pieces: Sequence[tuple[Range, str, bool]]
    own: Sequence[Passage]
    shapes: Sequence[tuple[DrawnShape, str]]

    @property
    def is_gone(self) -> bool:
        is_asked = self.question and self.question.open_for
        return not is_asked and all(gone for *_, gone in self.pieces)

    @property
    def ready(self) -> str:
        """What is chosen at first. A requester has a right to what is also about her."""
        if self.question and self.question.open_for:
            risk = self.question.risk
            return "" if RiskKind.ABOUT_BOTH in (risk.kind, *risk.about) else _OUT
        return _OUT if self.is_gone else _IN


class _Copy:
    """One relative's copy of a document, as pages of paragraphs."""

    def __init__(self, desk: Desk, document: str) -> None:
        family = desk.family(desk.document_target(document).case)
        self.reader = Audience.parse(request.args.get("audience") or str(next(iter(family), "")))
        self._desk, self.looked = desk, desk.look(document, [self.reader])
        require_other_person(desk.authors(document), identity().actor)
        with desk.units() as uow:
            self.review = as_looked_at(self.looked, uow)
            self._passages = passages_of(self.review, uow)
            self.seen = second_reading.digest_of(second_reading.decisions_of(self.review, uow))
            files = [one for one in current_items(self.review, uow) if one.state == "read"]
        if self.reader not in family or not list_by_paragraph(desk, self.looked):
            raise Invalid("audience-unknown", "Choose a relative, and a record of an agency.")
        self.questions = {
            (one.risk.item, one.risk.places[0]): one
            for one in self.looked.risks
            if one.risk.kind in BY_PARAGRAPH
        }
        self._readings = {one: desk.reading(one) for one in files}
        self.pages = [
            (item, page) for item, its in self._readings.items() for page in _cut_pages(its)
        ]

    def find_waiting(self) -> int:
        """The number of the first page with an open question; 0 if there is none."""
        waiting = {key for key, one in self.questions.items() if one.open_for}
        pages = enumerate(self.pages, start=1)
        return next(
            (at for at, (item, its) in pages if any((item.id, p) in waiting for p in its)), 0
        )

    def list_paragraphs(self, number: int) -> list[_Paragraph]:
        """Those of a page. Raises Invalid ``page-missing``."""
        if not self.pages:
            return []
        if not 0 < number <= len(self.pages):
            raise Invalid("page-missing", "There is no such page with words in this document.")
        item, places = self.pages[number - 1]
        reading, me = self._readings[item], identity().actor
        text, made = reading.text, self._desk.preview(item, reading, self.reader)
        gone = Covered((one.start, one.end) for one in made if is_withheld(one))
        own = [
            one
            for one in self._passages
            if one.item == item.id and one.at_approval and one.withheld_by == me
            if one.audiences == (str(self.reader),) and one.reason == LEFT_OUT
        ]

        drawn = [(at, one) for (at, _), shapes in list_diagrams(reading) for one in shapes]

        def read(place: Range) -> tuple[Range, str, bool]:
            shown = has_readable(text, place, gone)
            return place, apply_within(text, made if shown else (), *place), not shown

        return [
            _Paragraph(
                place,
                self.questions.get((item.id, place)),
                list(map(read, split_paragraph(reading, *place))),
                [one for one in own if (one.start, one.end) == place],
                [(one, read((one.start, one.end))[1]) for at, one in drawn if at in range(*place)],
            )
            for place in places
        ]


def _cut_pages(reading: Reading) -> Iterator[list[Range]]:
    """Its pages that have words; one with more paragraphs than there are keys is cut."""
    pagination = Pagination(reading)
    places = ((one.start, one.end) for one in list_paragraphs(reading))
    for _, group in groupby(places, lambda one: pagination.number_at(one[0])):
        its = list(group)
        yield from (its[at : at + len(KEYS)] for at in range(0, len(its), len(KEYS)))


def add(pages: Blueprint, desk: Desk) -> None:
    """The page and its form."""

    @pages.get("/documents/<document>/paragraphs")
    @guarded(Action.REDACTION_APPROVE, desk.find_target)
    def show_paragraphs(document: str) -> str:
        copy = _Copy(desk, document)
        return _show(
            desk, copy, number_in(request.args.get("page", "0")) or copy.find_waiting() or 1
        )

    @pages.post("/documents/<document>/paragraphs")
    @guarded(Action.REDACTION_APPROVE, desk.find_target)
    def decide_paragraphs(document: str) -> ResponseReturnValue:
        copy, number = _Copy(desk, document), number_in(request.args.get("page", ""))
        if request.form.get("seen") != copy.seen:
            return _show(desk, copy, number, {"": _CHANGED}), 409
        paragraphs = [one for one in copy.list_paragraphs(number) if one.own or not one.is_gone]
        names = (f"p-{one.place[0]}" for one in paragraphs)
        if missing := [one for one in names if request.form.get(one) not in {_IN, _OUT}]:
            errors = dict.fromkeys(missing, "Choose whether to show this paragraph")
            return _show(desk, copy, number, errors), 422
        if paragraphs:
            _save(desk, copy, copy.pages[number - 1][0], paragraphs)
        if following := _Copy(desk, document).find_waiting():
            return redirect(_link("show_paragraphs", copy, page=following), 303)
        flash(f"Every paragraph is decided for {copy.reader.label}.", "success")
        return redirect(_link("approval_page", copy, recipient=str(copy.reader)), 303)


def _link(page: str, copy: _Copy, /, **more: Any) -> str:
    more |= {"audience": str(copy.reader), "ticked": request.args.getlist("ticked")}
    return url_for(f"redaction.{page}", document=copy.review.id, **more)


def _show(desk: Desk, copy: _Copy, number: int, errors: dict[str, str] | None = None) -> str:
    return render_template(
        "redaction/paragraphs.html",
        called=documents_named(desk, copy.review.case)[copy.review.id],
        whom=copy.reader.label,
        paragraphs=list(zip(KEYS, copy.list_paragraphs(number), strict=False)),
        number=number,
        count=len(copy.pages),
        link=partial(_link, "show_paragraphs", copy),
        back=_link("approval_page", copy),
        seen=copy.seen,
        waiting=copy.find_waiting(),
        titles=RISKS,
        secrets={key: words for key, words in REASONS.items() if key != LEFT_OUT},
        errors=errors or {},
        review=copy.review,
    )


def _save(desk: Desk, copy: _Copy, item: Item, paragraphs: Sequence[_Paragraph]) -> None:
    """Leave out first and answer last, so that an interruption shows nothing."""
    document, form = copy.review.id, request.form
    chosen, shown, undone = list[Chosen](), set[Range](), list[Passage]()
    for one in paragraphs:
        key = one.place[0]
        parts = [at for at, *_ in one.pieces if str(at[0]) in form.getlist(f"part-{key}")]
        why = form.get(f"why-{key}", "")
        if form[f"p-{key}"] == _OUT or (why and not parts):
            parts = [one.place]
        else:
            shown.add(one.place)
            undone += one.own
        # Relatives talk to each other, so a secret is kept from all of them.
        whom = EVERY_RELATIVE if why and why != LEFT_OUT else str(copy.reader)
        # A requester's schedule must name the exemption.
        why = why or ("third-party" if copy.reader in copy.looked.requesters else LEFT_OUT)
        chosen += [Chosen([whom], why, item.id, *at) for at in parts]
    if chosen:
        withhold_all(desk, document, chosen, at_approval=True)
    with desk.units() as uow:
        for passage in undone:
            unwithhold(document, passage.id, person=identity().actor, uow=uow, at_approval=True)
        uow.commit()
    if given := [
        Answered(one.risk.id, Answer.REASONABLE)
        for one in desk.look(document, [copy.reader]).risks
        if one.open_for and one.risk.kind in BY_PARAGRAPH
        if one.risk.item == item.id and one.risk.places[0] in shown
    ]:
        desk.answer_risks(document, [copy.reader], given)
