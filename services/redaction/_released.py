"""Functions that only programs written against earlier releases call (``shared._moved``)."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Hashable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from decimal import Decimal
from functools import cache, partial
from itertools import pairwise
from typing import Any

from PIL import Image

from services.redaction.detectors.cells.rows import with_cells
from services.redaction.detectors.ner.guess_ends import end_at_gaps
from services.redaction.domain.case_table.terms import MarkKey, Term, Terms
from services.redaction.domain.copies.boxes import get_label
from services.redaction.domain.marks.decisions import (
    _WITHIN,
    accepted_spans,
    by_hand,
    places_of,
    reaches,
)
from services.redaction.domain.marks.term_records import TermDecision
from services.redaction.domain.marks.workbench_records import CaseDecision
from services.redaction.domain.names.labels import EARLIER, Labeller
from services.redaction.domain.reading.model import Page, Reading
from services.redaction.domain.reading.reader_notes import _NOTE, Range, _guess_notes
from services.redaction.domain.recipients.policy import (
    PACK_READERS,
    TABLE,
    Treatment,
    no_longer_kept,
    outdates_dates,
    reads_as_written,
    replacements,
)
from services.redaction.domain.records import (
    CaseRegister,
    Edition,
    EditionState,
    Item,
    Proposal,
    ProposalState,
    Region,
    Review,
    ReviewState,
)
from services.redaction.domain.register.entries import Register
from services.redaction.domain.second_reading.records import Approval
from services.redaction.domain.second_reading.residual import BY_PARAGRAPH, RiskKind
from services.redaction.domain.spans import BY_HAND, Category, Span
from services.redaction.domain.withholding.withheld import (
    Passage,
    concerns,
    is_everything,
    with_withheld,
    withheld_in,
)
from services.redaction.editions.typeset.content import bracketed
from services.redaction.engine.copies.page_cache import PageCache, _in_use
from services.redaction.handlers.approving.board.work_queue import Progress, measure_progress
from services.redaction.handlers.approving.questions.clearance import Clearance
from services.redaction.handlers.deciding.copies.file_titles import CheckTitle, choose_file_title
from services.redaction.handlers.deciding.copies.own_titles import OwnTitle
from services.redaction.handlers.deciding.marks.case_decisions import _take_out
from services.redaction.handlers.deciding.marks.proposals import (
    decide_marks,
    find_labelled,
    find_named,
    in_open_reviews,
    open_review,
    select_reached,
)
from services.redaction.handlers.documents.copies.withdrawals import (
    LIVE,
    SHOWS_LESS,
    _relabel_boxes,
    announce_submitted,
    withdraw_edition,
)
from services.redaction.handlers.documents.labels import open_labels
from services.redaction.handlers.documents.recipients.choices import list_written_for
from services.redaction.handlers.documents.recipients.record_dates import apply_to_file
from services.redaction.handlers.documents.reviews import open_reading
from services.redaction.handlers.rules.case_table.case_terms import CaseTerms
from services.redaction.handlers.rules.case_table.word_rules import load_decisions, load_word_rules
from services.redaction.handlers.rules.older_decisions import WORDS
from services.redaction.handlers.rules.passages.questions import PassageReader, ask_about_passages
from services.redaction.handlers.rules.reconciling import reconcile_case
from services.redaction.handlers.rules.withholding.secret_origins import announce_secrets
from services.redaction.proof.recognition.rotated_and_faint import find_astray
from services.redaction.readers.base.assemble import MERGED_COLUMNS
from services.redaction.readers.base.lines import RawWord
from services.redaction.readers.base.package import Package
from services.redaction.readers.base.turning import Turn
from services.redaction.readers.marks.mark import get_box, is_within
from services.redaction.readers.office.cell_formats.cell_values import _SIGNIFICANT
from services.redaction.readers.office.spreadsheets.parts import find_merges
from services.redaction.readers.recognition.ocr import GreyImage, recognise
from services.redaction.readers.recognition.scans.page import read_ringed_scan
from services.redaction.web.desk import Desk
from shared.domain.copies.audience import Audience, AudienceKind
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, Vault
from shared.sealed.sealed_text import ignore_destroyed_key
from shared.text.sentences import Layout, split_sentences
from shared.web.titles import titles_of


def strip_remarks(text: str) -> str:
    """A text without what reads like a reader's notes. A reading says where they are."""
    return strip_notes(text).strip()


def whole_words(text: str, words: str) -> list[tuple[int, int]]:
    """The same where they are no piece of a longer word."""
    return [
        (start, end)
        for start, end in places_of(text, words)
        if not any(at and _WITHIN.match(text, at - 1) for at in (start, end))
    ]


def strip_notes(text: str) -> str:
    """The text without the ranges of ``find_notes``."""
    return _NOTE.sub(r"\g<words>", text) if "[" in text else text


def find_notes(text: str) -> Iterator[Range]:
    """The ranges of a text without pages that read like notes, in order."""
    return _guess_notes(text, _NOTE)


def make_named_term(fingerprint: str, label: str) -> Term:
    """The term that a name will have which an officer took out under a label."""
    key = MarkKey("", fingerprint, Category.PERSON, label, label, BY_HAND, 1.0, -1)
    return Terms(b"", Labeller()).meet_value(key, "")


def share_page_cache(key: Hashable) -> PageCache:
    """The cache that others hold under this key, or a new one; it goes with its last holder."""
    return _in_use.setdefault(key, PageCache())


def remembered(case: str, uow: UnitOfWork) -> tuple[str, ...]:
    """For whom the last of the agencies' documents in a case was approved; never the public."""
    last = uow.find(
        Approval, case=case, is_return=True, order_by="approved_at", descending=True, limit=1
    )
    return tuple(one for one in last[0].audiences if one != AudienceKind.PUBLIC) if last else ()


def progress_of(review: Review, uow: UnitOfWork) -> Progress:
    """``measure_progress`` of one document."""
    return measure_progress([review], uow)[review.id]


def case_labels(record: CaseRegister, vault: Vault) -> dict[str, str]:
    """The numbering of people and places that nobody registered."""
    assigned = open_labels(record, vault).assigned
    return {key: label for key, label in assigned.items() if not key.startswith(EARLIER)}


def selected_words(
    case: str, texts: Sequence[tuple[Item, str]], salt: bytes, *, uow: UnitOfWork, vault: Vault
) -> Iterator[Proposal]:
    """Proposals for the words that people selected everywhere, decided as they decided them."""
    reconcile_case(case, (), uow, vault, uow.get(CaseRegister, case).changed_at)
    for one in (one for one in load_word_rules(case, uow, vault).binding if one.like.entry):
        for item, text in texts:
            places = whole_words(text, one.words)
            for made in by_hand(item, text, places, one.like.category, one.like.label, salt):
                yield _take_out(made, one.decided_by, one.binds_since)


def remember_words(example: Proposal, words: str, *, uow: UnitOfWork, vault: Vault) -> None:
    """Have the words that a person took out as ``example`` sought in later documents."""
    assert example.decided_at is not None
    key = f"{example.case}.{example.fingerprint}"
    uow.remove(CaseDecision, key)
    uow.add(
        CaseDecision(
            id=key,
            case=example.case,
            fingerprint=example.fingerprint,
            take_out=True,
            decided_by=example.decided_by,
            decided_at=example.decided_at,
            sealed_words=vault.seal_value(example.case, WORDS, words.encode()),
            category=example.category,
            label=example.label,
        )
    )
    announce_secrets(example.case, uow)


def remember(
    case: str,
    fingerprints: Iterable[str],
    state: ProposalState,
    *,
    person: str,
    at: datetime,
    uow: UnitOfWork,
) -> None:
    """Let a decision on these values hold for later documents; OPEN forgets it."""
    for value in fingerprints:
        key = f"{case}.{value}"
        if state is ProposalState.ACCEPTED and uow.count(CaseDecision, id=key, take_out=True):
            continue
        uow.remove(CaseDecision, key)
        if state is not ProposalState.ACCEPTED:
            for one in uow.find(TermDecision, case=case, change=key, confirmed=None):
                uow.remove(TermDecision, one.id)
        if state is not ProposalState.OPEN:
            uow.add(CaseDecision(key, case, value, state is ProposalState.ACCEPTED, person, at))
    announce_secrets(case, uow)


def decide_label(
    document: str,
    label: str,
    state: ProposalState,
    *,
    person: str,
    uow: UnitOfWork,
    clock: Clock,
) -> int:
    """Decide everything that carries a label ("Child A") in all open documents of the case."""
    marks = find_labelled(open_review(document, uow).case, label, uow)
    return decide_marks(select_reached(marks, state, document), None, state, person, uow, clock)[0]


def decide_value(
    document: str,
    proposal: str,
    state: ProposalState,
    *,
    person: str,
    uow: UnitOfWork,
    clock: Clock,
) -> int:
    """Decide every mention of the same value in the case's open documents, and its later ones."""
    review = open_review(document, uow)
    [example] = find_named(review, [proposal], uow)
    case, values = review.case, (example.fingerprint,)
    same = in_open_reviews(uow.find(Proposal, case=case, fingerprint=values), case, uow)
    marks = [one for one in same if one.id == proposal or reaches(state, one)]
    changed, lost = decide_marks(
        select_reached(marks, state, document), None, state, person, uow, clock
    )
    if proposal not in lost:
        remember(case, values, state, person=person, at=clock.now(), uow=uow)
    return changed


def cuts_astray(page: Image.Image) -> Iterator[Image.Image]:
    """Every piece of such writing, dark on white and level; it may be upside down."""
    return (cut.picture for cut in find_astray(page))


def plain_number(number: Decimal, *, percent: bool = False) -> str:
    """Digits without exponent, rounded to what the file's arithmetic can mean."""
    if number.adjusted() > 308 or number.adjusted() < -308:  # noqa: PLR2004 - beyond any real cell
        return str(number)
    rounded = Decimal(f"{number:.{_SIGNIFICANT}g}") * (100 if percent else 1)
    text = f"{rounded:f}"
    text = text.rstrip("0").rstrip(".") if "." in text else text
    return f"{text}%" if percent else text


def merged_down(package: Package, part: str) -> dict[tuple[int, int], int]:
    """The last row of each merged cell in the first columns, by its first row and its column."""
    merges = find_merges(package, part).items()
    return {first: last[0] for first, last in merges if first[1] < MERGED_COLUMNS}


def read_scan(image: GreyImage, dpi: float) -> tuple[list[RawWord] | None, Turn]:
    """The words in reading order, where they stand after the turn that sets the page upright.

    None, and no turn, for a page that no engine could read.
    """
    return read_ringed_scan(image, dpi)[:2]


def with_turned(words: list[RawWord], image: GreyImage, dpi: float) -> list[RawWord] | None:
    """Words that something else read on an image, with the turned ones as they are meant, last.

    ``recognise`` does this by itself. None when the engine gives no answer.
    """
    found = recognise(image, dpi)
    if found is None:
        return None
    after = max((word.group for word in words), default=0) + 1
    turned = [replace(word, group=after + word.group) for word in found if word.turned]
    boxes = list(map(get_box, turned))
    return [word for word in words if not is_within(get_box(word), boxes)] + turned


def meant_for(desk: Desk, review: Review) -> list[str]:
    """Whom the partnership wrote a document for; nobody for a return."""
    with desk.units() as uow:
        title = titles_of([review.id], uow)[review.id]
    return list(list_written_for(title))


def split_block(text: str, start: int, end: int) -> Iterator[Range]:
    """The sentences of a block; none ends after a title or an initial, or inside a quotation."""
    return split_sentences(text, start, end, layout=Layout.PARAGRAPH)


def join_wrapped_lines(text: str) -> str:
    """The same with a space for each line break after a small letter or a comma."""
    return re.sub(r"(?<=[a-z,])\n", " ", text)


@dataclass(frozen=True, slots=True)
class SharedFile:
    """A file with the editions of it that were made or are being made, and what shaped them."""

    item: Item
    editions: Sequence[Edition]
    proposals: Sequence[Proposal]
    passages: Sequence[Passage]
    boxes: Sequence[Region] = ()

    def written_otherwise(
        self,
        text: str,
        register: Register,
        labels: Labeller,
        *,
        spans: Sequence[Span] | None = None,
        new_labels: Labeller | None = None,
    ) -> Iterator[Edition]:
        """The editions whose text is another with these ``spans`` out, or with ``new_labels``."""
        taken = accepted_spans(self.proposals)
        if spans == taken and new_labels is None:
            return
        relabelled = any(
            get_label(box, labels) != get_label(box, new_labels or labels) for box in self.boxes
        )
        for edition in self.editions:
            audience = Audience.parse(edition.audience)
            theirs = [
                one
                for one in self.passages
                if (one.whole or one.item == self.item.id) and concerns(one, audience)
            ]
            withheld = withheld_in(self.item.id, theirs, audience, {self.item.id: text})
            if is_everything(withheld):
                continue
            labeller = Labeller(labels.assigned)
            before = replacements(text, taken, audience, register, labeller)
            if new_labels:
                labeller = Labeller(new_labels.assigned)
            after = replacements(
                text, taken if spans is None else spans, audience, register, labeller
            )
            was, now = (with_withheld(text, made, withheld) for made in (before, after))
            if relabelled or was != now:
                yield edition


def shared_files(uow: UnitOfWork, **where: Any) -> list[SharedFile]:
    """The files of a ``case`` or of a ``document`` that have editions."""
    by_item: dict[str, list[Edition]] = {}
    for edition in uow.find(Edition, state=LIVE, order_by="approved_at", **where):
        by_item.setdefault(edition.item, []).append(edition)
    return [
        SharedFile(
            item,
            by_item[item.id],
            uow.find(Proposal, item=item.id),
            uow.find(Passage, document=item.document, version=item.version),
            uow.find(Region, item=item.id),
        )
        for item in (uow.get(Item, key) for key in by_item)
    ]


def labelled_otherwise(
    files: Iterable[SharedFile],
    register: Register,
    before: Labeller,
    after: Labeller,
    vault: Vault,
    actor: Actor,
) -> list[Edition]:
    """The editions that would write another label for somebody; each file's opening is logged."""
    if before.assigned == after.assigned:
        return []
    found: list[Edition] = []
    for file in files:
        with ignore_destroyed_key():
            text = open_reading(file.item, vault, actor).text
            found += file.written_otherwise(text, register, before, new_labels=after)
    return found


def showing_more(
    case: str, before: Register, after: Register, uow: UnitOfWork, *, gone_too: bool = True
) -> list[Edition]:
    """The proved editions that show by one register what the other hides from their audience.

    That is what is no longer kept for it (``gone_too``: also of entries that are no more), and
    dates that are written coarser or counted from another day. With ``gone_too`` it is also a box
    whose label is no longer that person's.
    """

    @cache
    def hidden(audience: str) -> list[str]:
        lost = no_longer_kept(before, after, Audience.parse(audience))
        return sorted(label for label in lost if gone_too or after.entry(label))

    found = []
    relabelled = {box.item for box in _relabel_boxes(case, before, after, uow) if gone_too}
    for edition in uow.find(Edition, case=case, state=EditionState.PROVED):
        labels = hidden(edition.audience)
        too_exact = _list_too_exact(edition, before, after, uow)
        out = (ProposalState.ACCEPTED, ProposalState.OPEN)
        taken = partial(uow.count, Proposal, item=edition.item, state=out)
        if (
            edition.item in relabelled
            or (labels and taken(entry=labels))
            or (labels and uow.count(Region, item=edition.item, entry=labels))
            or (too_exact and taken(category=too_exact))
        ):
            found.append(edition)
    return found


def _list_too_exact(
    edition: Edition, before: Register, after: Register, uow: UnitOfWork
) -> list[str]:
    """Return the categories, of dates and ages, that an edition must not write as it did before."""
    reader = Audience.parse(edition.audience)
    if reader.kind in {AudienceKind.FAMILY, *PACK_READERS}:
        item = uow.get(Item, edition.item)
        before = apply_to_file(before, item, uow)
        after = apply_to_file(after, item, uow)
    if not outdates_dates(before, after, reader):
        return []
    if reads_as_written(reader, before) and TABLE[Category.AGE, reader.kind] is not Treatment.KEEP:
        # Their ages become bands together with their dates.
        return [str(Category.DATE), str(Category.AGE)]
    return [str(Category.DATE)]


def withdraw_outdated(case: str, before: Register, after: Register, uow: UnitOfWork) -> None:
    """Withdraw the editions that show their audience what the register now hides from it.

    Those that show less than they now might stay until the approver has them replaced, who is told
    where a relative is to read a child's name. An edition that is still to be built is stopped
    there, because the register changed.
    """
    withdrawn = showing_more(case, before, after, uow)
    for box in _relabel_boxes(case, before, after, uow):
        uow.save(box)
    gone = {edition.id for edition in withdrawn}
    behind = [
        one for one in showing_more(case, after, before, uow, gone_too=False) if one.id not in gone
    ]
    for edition in behind:
        uow.save(replace(edition, reason=SHOWS_LESS))
    named = {str(one) for entry in after.entries for one in entry.name_for}
    withdraw_for_approval(withdrawn, uow, {one.document for one in behind if one.audience in named})


def withdraw_for_approval(
    editions: Sequence[Edition], uow: UnitOfWork, also: Collection[str] = ()
) -> None:
    """Withdraw editions; their documents, and the documents ``also``, wait for the approver."""
    for edition in editions:
        withdraw_edition(edition, "register-changed", uow)
    for document in sorted({*also, *(edition.document for edition in editions)}):
        review = uow.get(Review, document)
        if review.state is ReviewState.SUBMITTED:
            announce_submitted(review, uow)


def withdraw_unasked(before: CaseTerms, uow: UnitOfWork) -> None:
    """Withdraw relatives' copies with a Keep that an agreement covered ``before``, and not now.

    The agreement spared the second reader their question about it.
    """
    now, items = load_decisions(before.record.id, uow), set[str]()
    for term in filter(before.decisions.is_agreed_keep, before.terms.list_all()):
        if not now.is_agreed_keep(term):
            items.update(one.key.item for one in term.marks if one.state is ProposalState.REJECTED)
        unread = {*before.decisions.list_read_sentences(term)} - {*now.list_read_sentences(term)}
        items.update(item.id for key, (item, *_) in before.list_sentences(term) if key in unread)
    live = uow.find(Edition, item=tuple(items), state=LIVE)
    withdraw_for_approval(
        [one for one in live if one.audience.startswith(AudienceKind.FAMILY)], uow
    )


def close_copies(
    documents: Collection[str],
    changed: Sequence[Proposal],
    uow: UnitOfWork,
    open_register: Callable[[], Register],  # noqa: ARG001 - only new decisions are compared
) -> None:
    """Withdraw these documents' copies that show what was hidden since their approval."""
    every = {*documents, *(mark.document for mark in changed)}
    for (case,) in uow.tally(Review, ("case",), id=sorted(every)):
        reconcile_case(case, every, uow, announce=False)


def judge_paragraphs(
    reading: Reading, proposals: Sequence[Proposal], reader: Audience, register: Register
) -> Iterator[tuple[Range, RiskKind]]:
    """The passages that need a question before a relative reads them, which is all of them."""
    copy = PassageReader("", reader, tuple(proposals), register, (), (), frozenset(), "")
    for risk in ask_about_passages(reading, copy):
        for place in risk.places:
            yield place, risk.kind


def list_by_paragraph(desk: Desk, looked: Clearance) -> dict[str, int]:  # noqa: ARG001
    """The relatives whose copy of a record is decided by the passage, and how many wait."""
    asked = [question for question in looked.risks if question.risk.kind in BY_PARAGRAPH]
    relatives = map(str, looked.selections)
    return {whom: sum(whom in question.open_for for question in asked) for whom in relatives}


def cut_at_line_ends(text: str, pages: Sequence[Page], found: list[Span]) -> list[Span]:
    """Return ``found`` with each guess ended where its words are set apart."""
    laid_out = with_cells(Reading("pdf", text, (), tuple(pages)))
    return end_at_gaps(laid_out, found)


_CUT = 4  # letters: words up to here are not shortened


def clipped(label: str) -> str:
    """A label with its longer words cut: "Soc. Wor. 2"."""
    return " ".join(f"{w[:3]}." if w.isalpha() and len(w) > _CUT else w for w in label.split())


def initials(label: str) -> str:
    """A label's initials with its letter or number: "SW 2". Of "date: March 2016", the value."""
    if ": " in label:
        return clipped(label.partition(": ")[2])
    shown = [w[0] if w[:1].isalpha() and len(w) > 1 else f" {w}" for w in label.split()]
    return "".join(shown).strip()


SHORTER: tuple[Callable[[str], str], ...] = (clipped, initials)


def shorten(label: str, form: int) -> str:
    """A label, with or without its brackets, in the first or second shorter form; whole for 0."""
    return SHORTER[form - 1](bracketed(label)[1:-1]) if form else label


def choose_title(
    edition: Edition,
    review: Review,
    check: CheckTitle,
    units: UnitOfWorkFactory,
    vault: Vault,
    own: OwnTitle | None = None,
    check_own: CheckTitle | None = None,
    *,
    is_whole: bool = True,
) -> tuple[str, bytes | None]:
    """What an edition's recipients see it called and, if that was typed, the sealed words."""
    return choose_file_title(
        edition.item,
        edition.audience,
        review,
        check,
        units,
        vault,
        own,
        check_own,
        is_whole=is_whole,
    )


_HEADING = re.compile(r"\S+(?: \S+)*")
_RULE, _DASHES = re.compile(r" *[-=_]{2}[-=_ ]*"), re.compile(r"[-=_]+")
_LEAST, _MOST = 3, 40  # columns; and lines, at least
Cells = list[tuple[int, int]]


def list_tables(lines: Sequence[str]) -> Iterator[dict[int, Cells]]:
    """Of each table, by the number of each line, the ranges of its cells. A rule has none."""
    first = 0
    while first <= len(lines) - _LEAST:
        head, under = lines[first : first + 2]
        ruled = list(_DASHES.finditer(under)) if _RULE.fullmatch(under) else []
        edges = [one.start() for one in ruled[1:] or list(_HEADING.finditer(head))[1:]]
        end = first
        if (ruled and edges) or len(edges) + 1 >= _LEAST:
            while end < len(lines) and len(edges) < _MOST and _fits_edges(lines[end], edges):
                end += 1
        if end - first >= _LEAST:
            yield {at: _cut_cells(lines[at], edges) for at in range(first, end)}
        first = end if end - first >= _LEAST else first + 1


def _fits_edges(line: str, edges: Sequence[int]) -> bool:
    is_parted = "\t" not in line and not any(line[at - 1 : at].strip() for at in edges)
    return bool(line) and (is_parted or bool(_RULE.fullmatch(line)))


def _cut_cells(line: str, edges: Sequence[int]) -> Cells:
    cells = []
    for start, end in pairwise([0, *(min(at, len(line)) for at in edges), len(line)]):
        first = end - len(line[start:end].lstrip())
        cells.append((first, first + len(line[start:end].strip())))
    return [] if _RULE.fullmatch(line) else cells
