"""What one audience's edition of a file is to hide, by today's decisions."""

from collections.abc import Sequence
from dataclasses import fields, replace
from functools import partial
from operator import attrgetter
from typing import Any

from services.redaction.domain.copies.boxes import place_boxes
from services.redaction.domain.marks.decisions import (
    accepted_spans,
    is_kept_by_rule,
    is_open_day,
    span_of,
)
from services.redaction.domain.papers.agency_wording import Agency
from services.redaction.domain.passages.outlines import list_outlines
from services.redaction.domain.passages.record_passages import Picture
from services.redaction.domain.passages.running_margins import find_running_margins
from services.redaction.domain.passages.selections import list_pieces
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.anchored import list_anchored
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.reading.reader_notes import list_pictures
from services.redaction.domain.records import (
    CaseRegister,
    Item,
    PageCheck,
    Proposal,
    ProposalState,
    Region,
    Review,
    ReviewState,
    Spot,
    SpotState,
)
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import BY_HAND, BY_SENDER, Category, Reason, Span
from services.redaction.domain.withholding.withheld import concerns
from services.redaction.editions.pages.page_edition import Region as Box
from services.redaction.editions.withheld import NOT_CHOSEN
from services.redaction.engine.copies import pipeline
from services.redaction.handlers.approving.copies.subject_access import open_to_requester
from services.redaction.handlers.approving.papers.action_dates import drop_action_dates
from services.redaction.handlers.documents.by_document import find_proposals
from services.redaction.handlers.documents.labels import REMOVED, reserving
from services.redaction.handlers.documents.papers.asked_agencies import open_asked_agencies
from services.redaction.handlers.documents.papers.authorship import addressee_of
from services.redaction.handlers.documents.recipients.record_dates import apply_to_file
from services.redaction.handlers.documents.register.stored_register import open_register
from services.redaction.handlers.documents.reviews import current_items, open_reading
from services.redaction.handlers.documents.second_reading.decision_hashes import is_for_requester
from services.redaction.handlers.documents.selections import (
    DocumentOmissions,
    Omissions,
    list_passages,
    open_to_compare,
)
from services.redaction.handlers.documents.withheld_passages import passages_of
from services.redaction.handlers.reading.register.report_names import list_real_report_names
from services.redaction.handlers.rules.papers.typed_wordings import list_readable_wordings
from services.redaction.handlers.rules.secret_questions import load_file_secrets
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.document_names import (
    IMPROVEMENTS,
    LETTER_TITLE,
    RAPID_REVIEW,
    REPORT,
    SELF_TITLED,
)
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, Vault
from shared.web.titles import titles_of

_TITLED = frozenset({RAPID_REVIEW, REPORT, IMPROVEMENTS})


class FilePlans:
    """Today's decisions about one file, loaded once for the editions of any number of audiences.

    The case's register is opened, and that is logged, unless the caller has just opened it.
    """

    def __init__(
        self,
        item: Item,
        reading: Reading,
        units: UnitOfWorkFactory,
        vault: Vault,
        actor: Actor,
        register: Register | None = None,
    ) -> None:
        self._item, self._reading = item, reading
        self._units, self._vault, self._actor = units, vault, actor
        with units() as uow:
            self._review = review = uow.get(Review, item.document)
            record = uow.get(CaseRegister, item.case)
            self._passages = passages_of(review, uow)
            self._files = {one.id: one for one in current_items(review, uow)}
            self._omissions = DocumentOmissions.load(
                review,
                self._files,
                self._passages,
                self._open_reading,
                partial(open_to_compare, vault),
                uow,
            )
            self._proposals = sorted(find_proposals(item, uow), key=attrgetter("id"))
            if review.state is ReviewState.SUBMITTED:
                # A copy that is approved now has such a day, so its preview must not hide it.
                self._proposals = [mark for mark in self._proposals if not is_open_day(mark)]
            self._regions = uow.find(Region, item=item.id)
            self._pictures = {f"{item.id}.{part}": note for part, note in list_pictures(reading)}
            self._covers = uow.find(Region, item=tuple(self._pictures))
            self._decided = uow.find(Spot, item=item.id, state=(SpotState.COVERED, SpotState.LEFT))
            self._checks = uow.find(PageCheck, item=item.id)
            self._title = LETTER_TITLE if addressee_of(review.id, uow) else "Redacted document"
            named = titles_of([review.id], uow)[review.id]
        self._purpose, self._reference = named.purpose, named.reference
        if named.purpose in _TITLED:
            self._title = named.title
        register = register or open_register(record, vault, actor).register
        with units() as uow:
            self._register = apply_to_file(register, item, uow)
            self._agencies: Sequence[Agency] = ()
            if not self._omissions.is_record(item):
                self._register = _without_real_names(self._register, uow, vault)
                self._agencies = open_asked_agencies(item.case, uow, vault)
        self._accepted = accepted_spans(self._proposals)
        self._readings = {item.id: reading}

    def plan(
        self,
        audience: Audience,
        *,
        open_too: bool = False,
        as_relative: bool = False,
        for_request: bool | None = None,
    ) -> pipeline.Wanted:
        """All that decides one audience's edition; see ``wanted_for``."""
        item, reading, register = self._item, self._reading, self._register
        units, vault, proposals = self._units, self._vault, self._proposals
        undecided = [span_of(p) for p in proposals if open_too and p.state is ProposalState.OPEN]
        if for_request is None:
            for_request = not as_relative and self._is_for_requester(audience)
        omissions = self._omissions.describe(item, audience, register, for_request=for_request)
        withheld = omissions.withheld
        secrets = (
            None
            if open_too
            else load_file_secrets(
                item,
                reading.text,
                register,
                units,
                vault,
                has_earlier_sentences=reading.has_earlier_sentences,
            )
        )
        if secrets and for_request:
            secrets = secrets.for_requester()
        wanted = pipeline.Wanted(
            audience=audience,
            register=register,
            spans=self._list_spans([*self._accepted, *undecided], audience),
            title=self._write_title(audience),
            reviewed=[check.page for check in self._checks],
            kept=[
                (p.start, p.end)
                for p in proposals
                if p.state is ProposalState.REJECTED and p.detector != BY_SENDER
                if not is_kept_by_rule(p)
            ],
            withheld=withheld,
            held_back=[one.path[2:] for one in self._files.values() if one.state == "quarantined"],
            secrets=secrets.describe_for_verifier(audience, withheld) if secrets else None,
            passed=[Box(one.page, one.x0, one.y0, one.x1, one.y1) for one in self._decided],
        )
        wanted = self._add_wordings(wanted, for_request=for_request)
        wanted = wanted if as_relative else open_to_requester(wanted, item, reading, units, vault)
        if self._regions:
            wanted = self._add_boxes(wanted)
        if omissions.is_by_officer:
            margins = find_running_margins(reading, wanted.withheld)
            wanted = replace(wanted, is_chosen=True, margins=margins)
            # A picture in another file's text is chosen there, and as a whole.
            if pipeline.is_paged(reading, wanted) and not self._omissions.find_holder(item):
                wanted = _show_only_chosen(wanted, reading, omissions)
        return wanted

    @property
    def marks(self) -> Sequence[Proposal]:
        """The file's marks, as they are decided today."""
        return self._proposals

    def plan_words(self, audience: Audience, marks: Sequence[Proposal]) -> pipeline.Wanted:
        """Return what decides the words of an edition that had these marks and every passage.

        What is undecided counts as taken out. The plan has no boxes, and is not for building.
        """
        item, register = self._item, self._register
        for_request = self._is_for_requester(audience)
        undecided = [span_of(mark) for mark in marks if mark.state is ProposalState.OPEN]
        withheld = self._omissions.list_withheld(item, audience, register, for_request=for_request)
        spans = self._list_spans([*accepted_spans(marks), *undecided], audience)
        wanted = pipeline.Wanted(audience, register, spans, self._title, withheld=withheld)
        wanted = self._add_wordings(wanted, for_request=for_request)
        return open_to_requester(wanted, item, self._reading, self._units, self._vault)

    def _list_spans(self, taken_out: Sequence[Span], audience: Audience) -> list[Span]:
        spans = sorted([*taken_out, *self._list_notes_on_hidden(audience)])
        is_rapid_review = self._purpose == RAPID_REVIEW and self._item.path == "0"
        if is_rapid_review and audience.kind is AudienceKind.PANEL:
            return drop_action_dates(
                spans, self._reading, self._review, self._register, self._units, self._vault
            )
        return spans

    def _add_wordings(self, wanted: pipeline.Wanted, *, for_request: bool) -> pipeline.Wanted:
        """Return the plan with what only a paper of the partnership has."""
        if self._omissions.is_record(self._item):
            return wanted
        wordings = list_readable_wordings(
            self._item, wanted.audience, self._register, self._units, self._vault
        )
        # Comments are the author's asides. Only a subject access requester has a right to them.
        return replace(wanted, wordings=wordings, agencies=self._agencies, has_comments=for_request)

    def _is_for_requester(self, audience: Audience) -> bool:
        if not audience.label:
            return False
        with self._units() as uow:
            return is_for_requester(self._item, str(audience), uow)

    def _add_boxes(self, wanted: pipeline.Wanted) -> pipeline.Wanted:
        place = partial(
            place_boxes,
            self._regions,
            self._proposals,
            self._reading,
            wanted.spans,
            wanted.audience,
            wanted.register,
        )
        boxes, spans = reserving(self._item.case, place, units=self._units, vault=self._vault)
        drawn = [Box(one.page, one.x0, one.y0, one.x1, one.y1, one.label) for one in boxes]
        return replace(wanted, regions=drawn, spans=spans)

    def _write_title(self, audience: Audience) -> str:
        """A record bears the reference by which its recipients' lists know it."""
        title = self._title if self._item.path == "0" else "Redacted attachment"
        is_cited = self._purpose in SELF_TITLED and audience.kind is not AudienceKind.PUBLIC
        return f"{title} {self._reference}" if is_cited and title != LETTER_TITLE else title

    def _list_notes_on_hidden(self, audience: Audience) -> list[Span]:
        """What hangs on removed words, or on a picture that is withheld or has a cover.

        No check can tell whether a caption or a description tells what the cover hides.
        """
        gone = {one.item for one in self._covers}
        gone |= {
            p.item for p in self._passages if p.takes_file and concerns(p, audience, self._register)
        }
        hidden = [note for item, note in self._pictures.items() if item in gone]
        hidden += [one[:2] for one in self._accepted if one.detector in {BY_HAND, BY_SENDER}]
        return [
            Span(*place, Category.OTHER, REMOVED, Reason.DIRECT_ID, BY_HAND, 1.0, REMOVED)
            for place in list_anchored(self._reading, hidden, wholly=True)
        ]

    def _open_reading(self, file: Item) -> Reading:
        if file.id not in self._readings:
            self._readings[file.id] = open_reading(file, self._vault, self._actor)
        return self._readings[file.id]


def _without_real_names(register: Register, uow: UnitOfWork, vault: Vault) -> Register:
    """Return the register without the report's names that have turned out to be somebody's."""
    real = list_real_report_names(register, uow, vault)
    entries = (
        replace(entry, report_name="") if entry.report_name in real else entry
        for entry in register.entries
    )
    return replace(register, entries=tuple(entries))


def _show_only_chosen(
    wanted: pipeline.Wanted, reading: Reading, omissions: Omissions
) -> pipeline.Wanted:
    """Return the plan of a copy of printed pages that shows only the chosen passages' areas."""
    gone = Covered([*omissions.unchosen, *((place.start, place.end) for place in wanted.withheld)])
    areas = [
        Box(
            outline.page,
            outline.x,
            outline.y,
            outline.x + outline.width,
            outline.y + outline.height,
        )
        for passage in list_passages(reading)
        if list_pieces(reading.text, passage.ranges, gone)
        for outline in list_outlines(reading, passage)
    ]
    covers = [_make_box(picture, NOT_CHOSEN) for picture in omissions.hidden_pictures]
    return replace(
        wanted,
        regions=[*wanted.regions, *covers],
        chosen_pictures=[_make_box(picture, "") for picture in omissions.shown_pictures],
        chosen_areas=areas,
    )


def _make_box(picture: Picture, label: str) -> Box:
    return Box(picture.page, picture.x0, picture.y0, picture.x1, picture.y1, label)


def wanted_for(
    item: Item,
    reading: Reading,
    audience: Audience,
    units: UnitOfWorkFactory,
    vault: Vault,
    actor: Actor,
    *,
    open_too: bool = False,
    as_relative: bool = False,
    for_request: bool | None = None,
) -> pipeline.Wanted:
    """All that decides one edition; with ``open_too``, what is undecided counts as taken out.

    With ``as_relative``, a subject access requester reads no more than any relative.
    ``for_request`` says whose passages she gets: those chosen for her request, or as a relative.
    """
    plans = FilePlans(item, reading, units, vault, actor)
    return plans.plan(audience, open_too=open_too, as_relative=as_relative, for_request=for_request)


def freeze_plan(wanted: pipeline.Wanted) -> pipeline.Wanted:
    """The same with tuples for lists: hashable, if it has no secrets and is no paper."""
    values = ((one.name, getattr(wanted, one.name)) for one in fields(wanted))
    lists: dict[str, Any] = {name: tuple(its) for name, its in values if isinstance(its, list)}
    return replace(wanted, **lists)
