"""Keeps hashes of what was left out for a relative, so that its repeats can be pointed out.

What is merely left out is no secret: no repeat is withheld for it, and no retelling is sought.
"""

import re
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from services.redaction.domain.case_table.terms import derive_id
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.marks.decisions import span_of
from services.redaction.domain.passages.record_passages import PassageKind
from services.redaction.domain.passages.selection_records import (
    LeftOutSentences,
    Selection,
    SelectionState,
)
from services.redaction.domain.passages.selections import FileChoices, list_pieces, parse_choices
from services.redaction.domain.passages.taking_back import list_taken_back
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.reading.reader_notes import blank_pictures
from services.redaction.domain.recipients.policy import replacements
from services.redaction.domain.records import (
    CaseRegister,
    Item,
    Proposal,
    ProposalState,
    Review,
)
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Replacement
from services.redaction.engine.passages.repeated_sentences import (
    FEWEST_IN_PASSAGE,
    HashedSentence,
    SentenceIndex,
    hash_blocks,
    hash_both_ways,
)
from services.redaction.handlers.documents.by_document import find_proposals
from services.redaction.handlers.documents.case_files import SEARCHER
from services.redaction.handlers.documents.labels import open_labels
from services.redaction.handlers.documents.register.stored_register import open_register, open_salt
from services.redaction.handlers.documents.selections import list_passages
from services.redaction.handlers.rules.passages.taken_back_pictures import hash_pictures
from shared.domain.copies.audience import Audience, AudienceKind
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault

Range = tuple[int, int]

_REVIEWER = Audience(AudienceKind.REVIEWER)
_HASHING = 2
"""It is raised when more is hashed, so that what is stored is hashed again."""
_PICTURE = "picture:"
"""In a line of ``taken_back_passages``, it stands before a picture's hash, in place of blocks."""


def list_labels(
    case: str,
    text: str,
    marks: Sequence[Proposal],
    register: Register,
    uow: UnitOfWork,
    vault: Vault,
) -> list[Replacement]:
    """Return the labels that the reviewer reads in a text, in order. She writes with those.

    A made-up name that the register gives somebody for the report stands for their label too.
    """
    spans = sorted(span_of(mark) for mark in marks if mark.state is not ProposalState.REJECTED)
    labeller = open_labels(uow.get(CaseRegister, case), vault)
    made_up = [
        Replacement(found.start(), found.end(), entry.label)
        for entry in register.entries
        if entry.report_name
        for found in re.finditer(rf"(?<!\w){re.escape(entry.report_name)}(?!\w)", text)
    ]
    taken = Covered((name.start, name.end) for name in made_up)
    labels = [
        label
        for label in replacements(text, spans, _REVIEWER, register, labeller)
        if not taken.touches(label.start, label.end)
    ]
    return sorted([*made_up, *labels], key=lambda label: label.start)


def index_left_out(
    selection: Selection,
    readings: Mapping[Item, Reading],
    uow: UnitOfWork,
    vault: Vault,
    register: Register | None = None,
) -> bool:
    """Store hashes of the sentences that a selection leaves out. Return whether they changed.

    What is taken back counts at once. The rest counts when the officer has finished choosing.
    """
    found = uow.find(LeftOutSentences, id=selection.id)
    case, document = selection.case, selection.document
    blank = LeftOutSentences(selection.id, case, document, selection.audience, b"")
    stored = found[0] if found else blank
    hashed = hash_selection(selection, readings, register, uow, vault)
    pictures = _list_taken_back_pictures(selection, readings, uow, vault)
    indexed = replace(
        stored,
        taken_back=tuple(sorted(hashed.taken_back)) or None,
        taken_back_passages=tuple(sorted(hashed.taken_back_passages | pictures)) or None,
    )
    if selection.state is not SelectionState.CHOOSING:
        indexed = replace(indexed, hashes=b"".join(sorted(hashed.entries)))
    if indexed == stored:
        return False

    stamp = stamp_labels(case, [document], uow)[document]
    write = uow.save if found else uow.add
    write(replace(indexed, labels_stamp=stamp))
    return True


def _list_taken_back_pictures(
    selection: Selection, readings: Mapping[Item, Reading], uow: UnitOfWork, vault: Vault
) -> set[str]:
    """Return the lines for the pictures that were taken back. No label changes them."""
    lines = set()
    for item, reading in readings.items():
        choices = list_taken_back(selection, item.id)
        if not choices:
            continue
        for picture in hash_pictures(item, reading, uow, vault):
            start, end = picture.place
            for choice in choices:
                if choice.start <= start and end <= choice.end:
                    key = derive_id(selection.id, choice.verdict, item.id, start, end, _PICTURE)
                    lines.add(f"{key} {_PICTURE}{picture.hash}")
    return lines


def stamp_labels(case: str, documents: Collection[str], uow: UnitOfWork) -> dict[str, str]:
    """Return a stamp of what the labels in each document depend on.

    Its own marks are settled whenever it is sent on.
    """
    labels_version = uow.get(CaseRegister, case).labels_version
    return {
        review.id: derive_id(
            _HASHING, labels_version, review.register_version, str(review.submitted_at)
        )
        for review in uow.find(Review, id=sorted(documents))
    }


class HashedSelection(NamedTuple):
    """What ``LeftOutSentences`` stores of a selection."""

    entries: set[bytes]
    taken_back: set[str]
    taken_back_passages: set[str]


def hash_selection(
    selection: Selection,
    readings: Mapping[Item, Reading],
    register: Register | None,
    uow: UnitOfWork,
    vault: Vault,
) -> HashedSelection:
    """Return the entries of what is left out, and the lines of what was taken back.

    While an officer is choosing there are no entries, since she has not come to everything yet.
    """
    case = selection.case
    is_handed_on = selection.state is not SelectionState.CHOOSING
    items = [item for item in readings if is_handed_on or list_taken_back(selection, item.id)]
    hashed = HashedSelection(set(), set(), set())
    if not items:
        return hashed
    if register is None:
        register = open_register(uow.get(CaseRegister, case), vault, SEARCHER).register

    salt = open_salt(case, uow, vault)
    files = []
    for item in items:
        reading, marks = readings[item], find_proposals(item, uow)
        labels = list_labels(case, reading.text, marks, register, uow, vault)
        names = Covered((mark.start, mark.end) for mark in marks if mark.category in PEOPLE)
        files.append(_File(item, reading, labels, names, salt))
    for file in files:
        _add_taken_back(selection, file, hashed)
    if is_handed_on:
        hashed.entries.update(_hash_left_out(selection, files))
    return hashed


class _File(NamedTuple):
    item: Item
    reading: Reading
    labels: Sequence[Replacement]
    names: Covered
    salt: bytes

    def hash(self, ranges: Sequence[Range], *, is_taken_back: bool = False) -> set[HashedSentence]:
        text = self.reading.text
        return hash_both_ways(text, ranges, self.salt, self.labels, is_taken_back=is_taken_back)

    def list_ranges(self, kinds: Collection[PassageKind]) -> list[Range]:
        passages = [passage for passage in list_passages(self.reading) if passage.kind in kinds]
        return [place for passage in passages for place in passage.text_ranges]


def _hash_left_out(selection: Selection, files: Sequence[_File]) -> set[bytes]:
    choices = parse_choices(selection.choices)
    left_out: set[bytes] = set()
    shown: set[bytes] = set()
    for file in files:
        chosen = FileChoices.of(file.item.id, choices).shown
        body = file.list_ranges({PassageKind.BODY})
        left_out.update(*file.hash(list_pieces(file.reading.text, body, chosen)))
        shown.update(*file.hash([piece for place in body for piece in chosen.list_within(*place)]))
    # A form's standard wording stands in passages of both kinds, and she reads it anyway.
    return left_out - shown


def _add_taken_back(selection: Selection, file: _File, hashed: HashedSelection) -> None:
    """Add the lines for what was taken back in one file."""
    text = file.reading.text
    by_approval = defaultdict(list)
    for choice in list_taken_back(selection, file.item.id):
        by_approval[choice.verdict].append((choice.start, choice.end))
    passages = file.list_ranges(set(PassageKind) - {PassageKind.PART_NAME})
    for approval, ranges in by_approval.items():
        taken = Covered(ranges)
        pieces = [piece for place in passages for piece in taken.list_within(*place)]
        # Any other picture has the same note, such as "[picture, part 1]".
        pieces = [(start, end) for start, end in pieces if blank_pictures(text[start:end]).strip()]
        for sentence in file.hash(pieces, is_taken_back=True):
            key = derive_id(selection.id, approval, sentence.as_written)
            hashed.taken_back.add(f"{key} {b''.join(sorted(set(sentence))).hex()}")
        for start, end in pieces:
            key = derive_id(selection.id, approval, file.item.id, start, end)
            names = [text[first:last] for first, last in file.names.list_within(start, end)]
            for blocks in hash_blocks(text[start:end], names, file.salt):
                hashed.taken_back_passages.add(f"{key} {blocks}")


class Origin(NamedTuple):
    """Where and for whom sentences were left out."""

    document: str
    audience: Audience
    taken_back_as: str = ""
    """For one sentence or passage that was taken back, the id of that act."""


def _list_entries(rows: Sequence[LeftOutSentences]) -> Iterator[tuple[Origin, bytes]]:
    for row in sorted(rows, key=lambda found: (found.document, found.id)):
        audience = Audience.parse(row.audience)
        yield Origin(row.document, audience), row.hashes
        for line in row.taken_back or ():
            key, hashes = line.split()
            yield Origin(row.document, audience, key), bytes.fromhex(hashes)


def _list_passages(rows: Sequence[LeftOutSentences]) -> list[tuple[Origin, str]]:
    lines = _read_lines(rows)
    return [(origin, blocks) for origin, blocks in lines if not blocks.startswith(_PICTURE)]


def load_taken_back_pictures(
    case: str, audience: Audience, uow: UnitOfWork
) -> dict[str, list[Origin]]:
    """Return, by a picture's hash, where it was taken back from a relative."""
    origins: dict[str, list[Origin]] = {}
    for origin, line in _read_lines(uow.find(LeftOutSentences, case=case, audience=str(audience))):
        if line.startswith(_PICTURE):
            origins.setdefault(line.removeprefix(_PICTURE), []).append(origin)
    return origins


def _read_lines(rows: Sequence[LeftOutSentences]) -> Iterator[tuple[Origin, str]]:
    for row in sorted(rows, key=lambda found: (found.document, found.id)):
        for line in row.taken_back_passages or ():
            key, blocks = line.split()
            yield Origin(row.document, Audience.parse(row.audience), key), blocks


def load_left_out(
    case: str,
    audience: Audience,
    uow: UnitOfWork,
    vault: Vault,
    *,
    but: Collection[str] = (),
    fewest_words: int = FEWEST_IN_PASSAGE,
) -> SentenceIndex:
    """Return what was left out for an audience in the case's records, ``but`` for some of them."""
    rows = []
    if audience.kind is AudienceKind.FAMILY:
        hers = uow.find(LeftOutSentences, case=case, audience=str(audience))
        rows = [row for row in hers if row.document not in but]
    entries: dict[str, bytes] = defaultdict(bytes)
    for origin, hashes in _list_entries(rows):
        entries[origin.document] += hashes
    passages = [(origin.document, blocks) for origin, blocks in _list_passages(rows)]
    salt = open_salt(case, uow, vault) if entries else b""
    return SentenceIndex(entries, salt, passages, fewest_words=fewest_words)


def load_asked_about(
    case: str, audience: Audience, uow: UnitOfWork, vault: Vault, *, is_record: bool
) -> tuple[SentenceIndex, dict[str, Origin]]:
    """Return the sentences whose repeats are questions in a copy, and the origin of each source.

    In a relative's record, those are the ones that were taken back from her. In a paper they are
    all that were left out for her or, since any relative can read the public's copy, for anybody.
    """
    rows = []
    if audience.kind is AudienceKind.FAMILY:
        rows = uow.find(LeftOutSentences, case=case, audience=str(audience))
    elif audience.kind is AudienceKind.PUBLIC and not is_record:
        rows = uow.find(LeftOutSentences, case=case)

    entries: dict[str, bytes] = {}
    origins: dict[str, Origin] = {}
    for origin, hashes in _list_entries(rows):
        if hashes and (origin.taken_back_as or not is_record):
            source = f"{origin.document} {len(entries)}"
            entries[source], origins[source] = hashes, origin
    passages = []
    for origin, blocks in _list_passages(rows):
        origins[origin.taken_back_as] = origin
        passages.append((origin.taken_back_as, blocks))
    salt = open_salt(case, uow, vault) if origins else b""
    return SentenceIndex(entries, salt, passages), origins


def forget_left_out(item: Item, uow: UnitOfWork) -> None:
    """Remove the hashes of a destroyed or deleted file's document."""
    for (key,) in uow.tally(LeftOutSentences, ("id",), case=item.case, document=item.document):
        uow.remove(LeftOutSentences, key)
