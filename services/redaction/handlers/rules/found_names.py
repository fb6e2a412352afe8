"""Works out which names a case has, from what was found and decided in its documents.

A file gives a name to its case until an officer has kept all its proposals of that name. An
identifier counts as a name, and so does the day of a birth. A name is handled only as its key, a
hash under the case's salt. If a name turns up after a document was sent on, it cannot be proposed
there, so this module turns it into a question for the second reader.
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from functools import cache, partial
from itertools import batched, chain
from typing import NamedTuple

from services.redaction.detectors.structured.identifiers.same_numbers import IDENTIFIERS
from services.redaction.domain.case_table.terms import SOUGHT
from services.redaction.domain.dates.birth_dates import SAME_DAY, UNCLEAR, UNCLEAR_IN_PAPER
from services.redaction.domain.detection.found_names import (
    BY_CASE,
    FileFindings,
    is_day_key,
    shorten_fingerprint,
    unpack_numbers,
)
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.marks.decisions import list_covering
from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.ranges import Covered
from services.redaction.domain.records import (
    UNDER_REVIEW,
    Edition,
    Item,
    Proposal,
    ProposalState,
    Review,
    RiskAnswer,
)
from services.redaction.domain.second_reading.residual import Risk, RiskKind, make_risk
from services.redaction.domain.spans import BY_HAND, BY_SENDER, SPREAD, Category
from services.redaction.domain.withholding.withheld import TO_THE_END, Passage, concerns
from services.redaction.handlers.documents.by_document import derive_from_documents
from services.redaction.handlers.documents.copies.withdrawals import LIVE
from shared.domain.copies.audience import Audience
from shared.ports.unit_of_work import UnitOfWork

_ELSEWHERE = "another document"
_UNCONFIRMED = (UNCLEAR, UNCLEAR_IN_PAPER)
"""The labels of dates that give the case no birth until an officer confirms one."""
NameDocuments = Callable[[], Mapping[str, str]]
"""A function that returns what the documents of a case are called, by id."""


class _FileNames(NamedTuple):
    """The keys of the names that one file gives its case. These sort in order of arrival."""

    document_number: int
    document: str
    item: str
    keys: set[int]


class _Origin(NamedTuple):
    """The document of a file, and the keys of the names that the file gives."""

    document: str
    keys: set[int]


class _TakenOut(NamedTuple):
    """Words that are taken out in a document. Marks that did not come from elsewhere sort first."""

    came_from_elsewhere: bool
    document: str
    key: int


class _Mark(NamedTuple):
    """The columns of a proposal that say whether a mention under it needs a question."""

    start: int
    end: int
    category: str
    detector: str
    state: ProposalState


class _Phrase(NamedTuple):
    """Mentions that follow one another, such as a first name and a surname."""

    keys: tuple[int, ...]
    start: int
    end: int


class _UndecidedMark(NamedTuple):
    id: str
    document: str
    item: str
    start: int
    end: int
    fingerprint: str


class _LateName(NamedTuple):
    """A question about a name, with the keys of the name's words."""

    keys: tuple[int, ...]
    question: Risk


class CaseNames:
    """The keys of a case's names, as they are now. ``new`` are findings that are not stored yet."""

    def __init__(
        self,
        case: str,
        uow: UnitOfWork,
        new: Iterable[FileFindings] = (),
        new_marks: Iterable[Proposal] = (),
    ) -> None:
        self._origins, self._file_counts = derive_from_documents(
            case, uow, "names", partial(_load_file_names, uow), _join_file_names
        )
        unconfirmed = [mark for mark in new_marks if mark.label in _UNCONFIRMED]
        for findings in new:
            starts = {mark.start for mark in unconfirmed if mark.item == findings.id}
            keys = _list_given_keys(findings.names, kept_starts=starts)
            # Both values are shared through a cache, so they are copied and never changed.
            self._origins = self._origins | {findings.id: _Origin(findings.document, keys)}
            self._file_counts = self._file_counts + Counter(keys)

    def select_for(self, item: str, keys: Iterable[int]) -> set[int]:
        """Return those of the keys that a file other than ``item`` gives.

        The detectors have sought a file's own names in it, but not its own births.
        """
        own_keys = self._origins[item].keys if item in self._origins else set()
        selected = set()
        for key in self._file_counts.keys() & keys:
            if key not in own_keys or self._file_counts[key] > 1 or is_day_key(key):
                selected.add(key)
        return selected

    def list_keys(self) -> frozenset[tuple[int, bool]]:
        """Return each key, and whether several files give it.

        While this stays the same, so does the answer of ``select_for`` for an unchanged file.
        """
        return frozenset((key, count > 1) for key, count in self._file_counts.items())

    def find_origin(self, item: str, key: int) -> str:
        """Return the first document in which a file other than ``item`` gives a name, or ""."""
        for other_item, origin in self._origins.items():
            if other_item != item and key in origin.keys:
                return origin.document
        return ""


def _load_file_names(uow: UnitOfWork, documents: Sequence[str]) -> dict[str, list[_FileNames]]:
    """Return the names that each file gives, by document. Only versions under review count."""
    reviews = uow.tally(Review, ("number", "id", "version"), id=documents, state=UNDER_REVIEW)
    numbers = {(document, version): number for number, document, version in reviews}

    kept_names = uow.tally(
        Proposal,
        ("item", "start"),
        document=documents,
        state=ProposalState.REJECTED,
        category=(*PEOPLE, *IDENTIFIERS, Category.DATE_OF_BIRTH),
    )
    unconfirmed = uow.tally(Proposal, ("item", "start"), document=documents, label=_UNCONFIRMED)
    kept_starts = defaultdict(set)
    for item, start in chain(kept_names, unconfirmed):
        kept_starts[item].add(start)

    by_document = defaultdict(list)
    columns = ("document", "version", "id", "names")
    for document, version, item, names in uow.tally(FileFindings, columns, document=documents):
        number = numbers.get((document, version))
        if number is not None:
            keys = _list_given_keys(names, kept_starts[item])
            by_document[document].append(_FileNames(number, document, item, keys))
    return by_document


def _list_given_keys(names: bytes, kept_starts: Collection[int]) -> set[int]:
    """Return the keys in ``FileFindings.names`` that have a proposal which nobody has kept."""
    numbers = unpack_numbers(names)
    keys, starts = numbers[::2], numbers[1::2]
    return {key for key, start in zip(keys, starts, strict=True) if start not in kept_starts}


def _join_file_names(
    by_document: Mapping[str, list[_FileNames]],
) -> tuple[dict[str, _Origin], Counter[int]]:
    """Return each file's names in order of arrival, and how many files give each name."""
    files = sorted(chain.from_iterable(by_document.values()))
    origins = {file.item: _Origin(file.document, file.keys) for file in files}
    file_counts = Counter(chain.from_iterable(file.keys for file in files))
    return origins, file_counts


def list_found_by_rules(items: Sequence[Item], uow: UnitOfWork) -> list[Item]:
    """Return the readable files among these that the name model has not read."""
    item_ids = tuple(item.id for item in items)
    read_by_model = uow.tally(FileFindings, ("id",), id=item_ids, by_model=True)
    return [item for item in items if item.state == "read" and (item.id,) not in read_by_model]


def announce_names(case: str, document: str, uow: UnitOfWork) -> None:
    """Have the case searched for its names, after a change to one of its documents."""
    uow.emit("names.changed", case=case, aggregate=f"{document}.names", body={"document": document})


def describe_origins(
    proposals: Iterable[Proposal], name_documents: NameDocuments, uow: UnitOfWork
) -> dict[str, str]:
    """Return, for each proposal that another document gave rise to, what that document is called.

    The answer is by the proposal's id. A document in which the words were taken out is preferred
    to one in which they were only found.
    """
    from_elsewhere = [
        mark for mark in proposals if mark.detector in {BY_CASE, *SPREAD} and mark.label != SAME_DAY
    ]
    if not from_elsewhere:
        return {}
    case = from_elsewhere[0].case
    find_origin = cache(CaseNames(case, uow).find_origin)
    titles = name_documents()
    mention_keys = {}
    for findings in uow.find(FileFindings, id=tuple({mark.item for mark in from_elsewhere})):
        for key, start, _end in findings.list_mentions():
            mention_keys[findings.id, start] = key
    taken_out_in = _find_where_taken_out(case, uow)

    origins = {}
    for mark in from_elsewhere:
        key = _find_first_key(mark, mention_keys)
        document = taken_out_in.get(key) or find_origin(mark.item, key)
        origins[mark.id] = titles.get(document, _ELSEWHERE)
    return origins


def _find_first_key(mark: Proposal, mention_keys: Mapping[tuple[str, int], int]) -> int:
    """Return the key of the first mention that starts inside a mark, or 0 if none does."""
    for position in range(mark.start, mark.end):
        key = mention_keys.get((mark.item, position))
        if key:
            return key
    return 0


def _find_where_taken_out(case: str, uow: UnitOfWork) -> dict[int, str]:
    """Return a document in which words are taken out, by the key of the words."""

    def load(documents: Sequence[str]) -> dict[str, list[_TakenOut]]:
        marks = uow.tally(
            Proposal,
            ("detector", "document", "fingerprint"),
            document=documents,
            state=ProposalState.ACCEPTED,
            category=SOUGHT,
        )
        by_document = defaultdict(list)
        for detector, document, fingerprint in marks:
            key = shorten_fingerprint(fingerprint)
            by_document[document].append(_TakenOut(detector in SPREAD, document, key))
        return by_document

    def join(by_document: Mapping[str, list[_TakenOut]]) -> dict[int, str]:
        documents: dict[int, str] = {}
        for taken_out in sorted(chain.from_iterable(by_document.values())):
            documents.setdefault(taken_out.key, taken_out.document)
        return documents

    return derive_from_documents(case, uow, "taken-out-in", load, join)


def list_late_names(
    review: Review, uow: UnitOfWork, name_documents: NameDocuments | None = None
) -> list[Risk]:
    """Return a question for each name that was found after a document was sent on, and has no mark.

    With ``name_documents``, each question says where its name was found.
    """
    late_names = _find_late_names([review], uow).get(review.id, [])
    if not late_names or name_documents is None:
        return [late.question for late in late_names]
    names = CaseNames(review.case, uow)
    titles = name_documents()
    taken_out_in = _find_where_taken_out(review.case, uow)

    questions = []
    for (key, *_later_words), question in late_names:
        if key in taken_out_in:
            title = titles.get(taken_out_in[key], "the whole case")
            source = f"Redacted in {title}"
        else:
            origin = names.find_origin(question.item, key)
            if is_day_key(key):
                source = f"Found as a date of birth in {titles.get(origin, 'this document')}"
                if review.agency != PARTNERSHIP:
                    source += ". One answer in People, places and numbers settles every record"
            else:
                source = f"Found as a name in {titles.get(origin, _ELSEWHERE)}"
        questions.append(replace(question, source=source))
    return questions


def find_hidden_late_names(
    case: str, documents: Collection[str], uow: UnitOfWork
) -> dict[str, set[str]]:
    """Return, by document, the ids of the late names' questions that are no longer a guess.

    A person has redacted that name, or a word of it, somewhere in the case. In a document that is
    open for decisions again, each such question has become an undecided mark, and has its id.
    """
    waiting = uow.tally(FileFindings, ("document",), document=sorted(documents), waiting=True)
    rows = uow.tally(
        Proposal,
        _UndecidedMark._fields,
        document=sorted(documents),
        state=ProposalState.OPEN,
        category=SOUGHT,
    )
    undecided = [_UndecidedMark(*row) for row in rows]
    if not waiting and not undecided:
        return {}
    reviews = uow.find(Review, id=[document for (document,) in waiting])
    hidden_keys = derive_from_documents(
        case, uow, "hidden-by-people", partial(_load_hidden_keys, uow), _join_keys
    )
    found = defaultdict(set)
    for document, late_names in _find_late_names(reviews, uow).items():
        for late in late_names:
            if not hidden_keys.isdisjoint(late.keys):
                found[document].add(late.question.id)
    for mark in _select_hidden_marks(undecided, hidden_keys, uow):
        found[mark.document].add(mark.id)
    return found


def _select_hidden_marks(
    marks: Sequence[_UndecidedMark], hidden_keys: Collection[int], uow: UnitOfWork
) -> list[_UndecidedMark]:
    """Return the marks of which the whole name, or one word, has one of these keys."""
    hidden_words = {}
    for findings in uow.find(FileFindings, id=sorted({mark.item for mark in marks})):
        mentions = findings.list_mentions()
        places = [(start, end) for key, start, end in mentions if key in hidden_keys]
        hidden_words[findings.id] = Covered(places)

    selected = []
    for mark in marks:
        in_file = hidden_words.get(mark.item)
        has_hidden_word = in_file is not None and in_file.touches(mark.start, mark.end)
        if has_hidden_word or shorten_fingerprint(mark.fingerprint) in hidden_keys:
            selected.append(mark)
    return selected


def _load_hidden_keys(uow: UnitOfWork, documents: Sequence[str]) -> dict[str, list[int]]:
    """Return, by document, the keys of the names that a person has redacted in it."""
    in_use = [key for (key,) in uow.tally(Review, ("id",), id=documents, state=UNDER_REVIEW)]
    columns = ("document", "item", "start", "fingerprint", "decided_by")
    marks = uow.tally(
        Proposal, columns, document=in_use, state=ProposalState.ACCEPTED, category=SOUGHT
    )
    keys = defaultdict(list)
    starts = set()
    for document, item, start, fingerprint, decided_by in marks:
        if decided_by:  # Without that, it is a sure guess that nobody was asked about.
            keys[document].append(shorten_fingerprint(fingerprint))
            starts.add((item, start))
    # A name of several words is sought word by word, so each word has a key of its own.
    for document, item, names, mentions in uow.tally(
        FileFindings, ("document", "id", "names", "mentions"), document=sorted(keys)
    ):
        for key, start in batched(unpack_numbers(names), 2, strict=True):
            if (item, start) in starts and not is_day_key(key):
                keys[document].append(key)
        # Redacting a birth does not say whether other events of that day give it away.
        for key, start, _end in batched(unpack_numbers(mentions), 3, strict=True):
            if (item, start) in starts and is_day_key(key):
                keys[document].append(key)
    return keys


def _join_keys(by_document: Mapping[str, list[int]]) -> frozenset[int]:
    return frozenset(chain.from_iterable(by_document.values()))


def is_readable(risk: Risk, withheld: Sequence[tuple[int, int]]) -> bool:
    """Return whether any place of a question is not wholly inside one of the withheld ranges."""
    for start, end in risk.places:
        if not any(first <= start and end <= last for first, last in withheld):
            return True
    return False


def list_shared_late_names(review: Review, uow: UnitOfWork) -> list[Risk]:
    """Return the questions of ``list_late_names`` that concern a live copy.

    The name can be read in that copy, and no second reader has answered for its recipient.
    """
    return find_shared_late_names([review], uow).get(review.id, [])


def find_shared_late_names(reviews: Sequence[Review], uow: UnitOfWork) -> dict[str, list[Risk]]:
    """Return ``list_shared_late_names`` for each document, with a fixed number of queries."""
    live_copies = uow.tally(
        Edition,
        ("document", "item", "audience"),
        state=LIVE,
        document=[review.id for review in reviews],
    )
    audiences = defaultdict(set)
    for document, item, audience in live_copies:
        audiences[document, item].add(audience)
    with_copies = {document for document, _item in audiences}
    late_names = _find_late_names([review for review in reviews if review.id in with_copies], uow)

    answered = uow.tally(RiskAnswer, ("document", "risk", "audience"), document=tuple(late_names))
    versions = {review.id: review.version for review in reviews}
    passages = defaultdict(list)
    for passage in uow.find(Passage, document=tuple(late_names)):
        if passage.version == versions[passage.document]:
            passages[passage.document].append(passage)

    def is_open_in_a_copy(document: str, question: Risk) -> bool:
        for audience in audiences[document, question.item]:
            withheld = _list_withheld_ranges(passages[document], question.item, audience)
            is_answered = (document, question.id, audience) in answered
            if not is_answered and is_readable(question, withheld):
                return True
        return False

    shared = {}
    for document, found in late_names.items():
        questions = [late.question for late in found]
        shared[document] = [asked for asked in questions if is_open_in_a_copy(document, asked)]
    return shared


def _list_withheld_ranges(
    passages: Iterable[Passage], item: str, audience: str
) -> list[tuple[int, int]]:
    """Return the ranges of a file that its document's passages withhold from an audience."""
    ranges = []
    for passage in passages:
        is_in_file = passage.whole or passage.item == item
        if not is_in_file or not concerns(passage, Audience.parse(audience)):
            continue
        if passage.whole:
            ranges.append((0, TO_THE_END))
        else:
            ranges.append((passage.start, passage.end))
    return ranges


def _find_late_names(reviews: Sequence[Review], uow: UnitOfWork) -> dict[str, list[_LateName]]:
    """Return the late names by document, for those documents in which a change is waiting."""
    current_versions = {(review.id, review.version) for review in reviews}
    waiting = [
        findings
        for findings in uow.find(FileFindings, document=[r.id for r in reviews], waiting=True)
        if (findings.document, findings.version) in current_versions
    ]
    marks = defaultdict(list)
    waiting_items = [findings.id for findings in waiting]
    for item, *columns in uow.tally(Proposal, ("item", *_Mark._fields), item=waiting_items):
        marks[item].append(_Mark(*columns))

    late_names = defaultdict(list)
    for findings in waiting:
        late_names[findings.document].extend(_ask_about_mentions(findings, marks[findings.id]))
    return late_names


def _ask_about_mentions(findings: FileFindings, marks: Sequence[_Mark]) -> list[_LateName]:
    """Return one question for each name in a file that no mark covers, with all its places."""
    covered = _find_covered(marks)
    # The day of a birth lies under an ordinary date's mark, and under its own until it is decided.
    decided = [mark for mark in marks if mark.state is not ProposalState.OPEN]
    covered_days = _find_covered(
        [mark for mark in decided if mark.category != Category.DATE or mark.detector == BY_HAND]
    )
    phrases: list[_Phrase] = []
    for key, start, end in findings.list_mentions():
        if (covered_days if is_day_key(key) else covered).touches(start, end):
            continue
        if phrases and start - phrases[-1].end == 1:
            # Neighbouring words, such as "Craig Dunn", make one question.
            previous = phrases.pop()
            phrases.append(_Phrase((*previous.keys, key), previous.start, end))
        else:
            phrases.append(_Phrase((key,), start, end))

    places_by_name = defaultdict(list)
    for phrase in phrases:
        places_by_name[phrase.keys].append((phrase.start, phrase.end))
    return [
        _LateName(keys, make_risk(findings.id, RiskKind.NAME_FOUND_LATER, places))
        for keys, places in places_by_name.items()
    ]


def _find_covered(marks: Sequence[_Mark]) -> Covered:
    """Return the ranges in which a name needs no question, because a mark deals with it."""
    ranges = list_covering((mark.start, mark.end, mark.category, mark.detector) for mark in marks)
    for mark in marks:
        # What the sender hid covers a name only as long as no officer has chosen to show it.
        if mark.detector == BY_SENDER and mark.state is not ProposalState.REJECTED:
            ranges.append((mark.start, mark.end))
    return Covered(ranges)
