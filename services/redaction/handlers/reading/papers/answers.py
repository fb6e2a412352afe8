"""How the marks of one of the partnership's own papers begin, in a first draft and in the next."""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from services.redaction.detectors.base import _without_judge
from services.redaction.domain.dates.birth_dates import UNCLEAR, UNCLEAR_IN_PAPER
from services.redaction.domain.detection.overlap import resolve
from services.redaction.domain.marks.decisions import places_of
from services.redaction.domain.marks.term_records import FOR_CASE
from services.redaction.domain.papers.agency_wording import find_agency_names
from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.papers.records import Rewording, name_rewording
from services.redaction.domain.papers.selected_words import is_selection, list_whole_places
from services.redaction.domain.ranges import Covered
from services.redaction.domain.records import Item, Proposal, ProposalState, Review
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import BY_HAND, BY_SENDER, Category, Detect, Findings, Span
from services.redaction.handlers.documents.by_document import find_proposals
from services.redaction.handlers.documents.case_files import open_text, pass_over
from services.redaction.handlers.documents.papers.asked_agencies import open_asked_agencies
from services.redaction.handlers.documents.papers.own_papers import is_paper_file
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.text.sentences import Layout, find_sentence

_PARAGRAPH_NUMBER = re.compile(r"\A\d{1,3}(?:\.\d{1,3})*\.?\s")
_REACH = 2_000  # characters of a sentence on either side of a mark

_Setting = tuple[str, str, str]
"""A mark's words, between what stands before and after them in their sentence."""


def choose_detection(
    detect: Detect, review: Review, units: UnitOfWorkFactory, vault: Vault
) -> Detect:
    """Return how a document is searched.

    In one of the partnership's own, no guess is set aside, and the name of each agency that the
    case has asked is found whole.
    """
    if review.agency != PARTNERSHIP:
        return detect
    with units() as uow:
        agencies = open_asked_agencies(review.case, uow, vault)
    find_all = _without_judge(detect)

    def find_with_agencies(text: str, register: Register) -> list[Span]:
        found = Findings.of(find_all(text, register))
        names = list(find_agency_names(text, agencies))
        return found.with_spans(resolve([*found, *names], text, threshold=0.0)) if names else found

    return find_with_agencies


def prepare_marks(
    marks: Sequence[Proposal], texts: Mapping[str, str], publisher: str, uow: UnitOfWork
) -> list[Proposal]:
    """Return freshly detected marks as they stand in a paper. Those of a record are unchanged.

    The ``publisher``'s name is on the cover, so neither it nor the area in it is a secret.
    """
    own_names = {
        item.id: Covered(places_of(texts[item.id], publisher))
        for item in uow.find(Item, id=sorted(texts))
        if is_paper_file(item, uow)
    }
    prepared = []
    for mark in marks:
        if mark.item not in own_names:
            prepared.append(mark)
        elif mark.label == UNCLEAR:
            prepared.append(replace(mark, label=UNCLEAR_IN_PAPER))
        elif not _is_of_publisher(mark, texts[mark.item], own_names[mark.item], publisher):
            prepared.append(mark)
    return prepared


def _is_of_publisher(mark: Proposal, text: str, own_name: Covered, publisher: str) -> bool:
    if mark.entry or mark.detector in {"register", BY_HAND, BY_SENDER}:
        return False
    is_in_name = f" {text[mark.start : mark.end]} " in f" {publisher} "
    return own_name.holds(mark.start, mark.end) or (is_in_name and mark.category == Category.PLACE)


def carry_answers(
    marks: Sequence[Proposal],
    texts: Mapping[str, str],
    earlier_items: Sequence[Item],
    uow: UnitOfWork,
    vault: Vault,
) -> list[Proposal]:
    """Return a new draft's marks with the answers of its unchanged sentences, and no others.

    The typed wordings of those sentences are stored for the new draft too.
    """
    papers = {item.id for item in uow.find(Item, id=sorted(texts)) if is_paper_file(item, uow)}
    answers = defaultdict(list)
    for setting, mark, wording in _list_answers(earlier_items if papers else (), uow, vault):
        answers[setting].append((mark, wording))

    seen_before = _list_selected_words(earlier_items if papers else (), uow, vault)

    carried = []
    for mark in marks:
        if mark.item not in papers or mark.detector == BY_SENDER:
            carried.append(mark)
            continue
        text = texts[mark.item]
        setting = _find_setting(text, mark.start, mark.end)
        if is_selection(mark) and setting not in answers:
            # Selected words are asked about in a new sentence, and not where she left them before.
            whole_places = list_whole_places(text, text[mark.start : mark.end])
            if setting in seen_before or (mark.start, mark.end) not in whole_places:
                continue
        same = answers.get(setting, [])
        # Equal sentences cannot be told apart, so they must have been answered alike.
        if len({earlier.state for earlier, _ in same}) != 1 or not _is_same_thing(mark, same[0][0]):
            carried.append(replace(mark, state=ProposalState.OPEN, decided_by="", decided_at=None))
            continue
        earlier, wording = same[0]
        carried.append(
            replace(
                mark,
                state=earlier.state,
                decided_by=earlier.decided_by,
                decided_at=earlier.decided_at,
            )
        )
        key = name_rewording(mark.item, mark.start, mark.end)
        if wording and not uow.count(Rewording, id=key):
            place = {"start": mark.start, "end": mark.end, "revision": 0}
            uow.add(replace(wording, id=key, document=mark.document, item=mark.item, **place))  # type: ignore[arg-type]
    return carried


def _is_same_thing(mark: Proposal, earlier: Proposal) -> bool:
    """Return False for words that were passed before the register came to have them."""
    return earlier.state is ProposalState.ACCEPTED or mark.entry == earlier.entry


def _list_answers(
    items: Sequence[Item], uow: UnitOfWork, vault: Vault
) -> Iterator[tuple[_Setting, Proposal, Rewording | None]]:
    for item in items:
        marks = [m for m in find_proposals(item, uow) if m.decided_by not in {"", FOR_CASE}]
        if not marks:
            continue
        typed = {found.id: found for found in uow.find(Rewording, document=item.document)}
        with pass_over(item):
            text = open_text(item, vault)
            for mark in marks:
                wording = typed.get(name_rewording(item.id, mark.start, mark.end))
                yield _find_setting(text, mark.start, mark.end), mark, wording


def _list_selected_words(items: Sequence[Item], uow: UnitOfWork, vault: Vault) -> set[_Setting]:
    """Return every setting of the words that were selected in one place of these files."""
    settings = set()
    for item in items:
        selections = list(filter(is_selection, find_proposals(item, uow)))
        if not selections:
            continue
        with pass_over(item):
            text = open_text(item, vault)
            for words in {text[mark.start : mark.end] for mark in selections}:
                settings |= {_find_setting(text, *place) for place in places_of(text, words)}
    return settings


def _find_setting(text: str, mark_start: int, mark_end: int) -> _Setting:
    """A paragraph's number is left aside, since one new paragraph changes all that follow."""
    line_start = text.rfind("\n", 0, mark_start) + 1
    line = text[line_start:mark_end] + text[mark_end:].partition("\n")[0]
    start, end = mark_start - line_start, mark_end - line_start
    first, last = find_sentence(line, start, end, _REACH, layout=Layout.PARAGRAPH)
    before = _PARAGRAPH_NUMBER.sub("", line[first:start])
    return " ".join(before.split()), line[start:end], " ".join(line[end:last].split())
