"""Runs the detectors over the files of a document, and proposes what to take out."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from functools import cache, partial

from services.redaction.domain.detection.sender_marks import find_sender_marks
from services.redaction.domain.marks.decisions import fingerprint, proposed
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.reading.reader_headings import list_reader_headings
from services.redaction.domain.records import ItemPrint, Proposal, Spot, SpotState
from services.redaction.domain.repeats.likeness import page_marks, sketch
from services.redaction.domain.spans import Detect, Findings
from services.redaction.engine.detection.past_notes import detect_past_notes
from services.redaction.engine.detection.registered_words import find_registered_words
from services.redaction.handlers.documents.register.stored_register import CaseSecrets
from services.redaction.handlers.reading.detection.ambiguous_names import add_candidates
from services.redaction.handlers.reading.detection.model_answers import keep_answers
from services.redaction.handlers.reading.detection.verifier_readings import (
    VerifierReadings,
    propose_missed,
)
from services.redaction.handlers.reading.file_tree import READER, ReadItem
from services.redaction.handlers.reading.repeats.repeated_pages import list_likest_files
from services.redaction.handlers.reading.versions.version_before import ByHand
from shared.domain.errors import Invalid
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Vault


@dataclass(slots=True)
class Detected:
    """A document's files with their findings, all their proposals, and their prints by id."""

    files: list[ReadItem] = field(default_factory=list)
    proposals: list[Proposal] = field(default_factory=list)
    prints: dict[str, ItemPrint] = field(default_factory=dict)


def detect_in_files(
    files: Sequence[ReadItem],
    secrets: CaseSecrets,
    detect: Detect,
    added: Sequence[ByHand],
    verifier: VerifierReadings | None,
    units: UnitOfWorkFactory,
    vault: Vault,
) -> Detected:
    """Return every file's proposals and print. One that a detector cannot finish is held back."""
    detected = Detected()
    for unsearched in files:
        item, reading = unsearched.item, unsearched.reading
        make_print = cache(partial(item_print, unsearched, secrets.salt))
        missed_spots: list[Spot] = []
        try:
            with keep_answers(item, vault, partial(list_likest_files, make_print, units)):
                file = add_findings(unsearched, secrets, detect)
                proposals = propose(file, secrets, detect, added)
                if verifier and reading:
                    twins = [other.item for other in detected.files if other.digest == file.digest]
                    read_again = verifier.list_readings(item, reading, READER, file.digest, twins)
                    missed, missed_spots = propose_missed(
                        item, reading, read_again, proposals, secrets, detect
                    )
                    proposals += missed
            detected.proposals += proposals
            pictures = []
            if reading:
                detected.prints[item.id] = make_print()
                pictures = _hash_pictures(reading, secrets.salt)
            detected.files.append(replace(file, missed=missed_spots, pictures=pictures))
        except Invalid as refusal:
            held_back = replace(
                item, state="quarantined", reason=refusal.code, reading="", unread_pages=()
            )
            detected.files.append(ReadItem(held_back, reading=None))
    return detected


def _hash_pictures(reading: Reading, salt: bytes) -> list[str | None]:
    """Return the keyed hash of each spot's picture, or None for a spot that has no picture."""
    return [
        fingerprint(salt, f"\0{spot_hash}") if spot_hash else None
        for spot_hash in reading.spot_hashes
    ]


def add_findings(entry: ReadItem, secrets: CaseSecrets, detect: Detect) -> ReadItem:
    """Return the file with what the detectors answer. They are asked only once."""
    if entry.reading is None or entry.findings is not None:
        return entry
    found = detect_past_notes(detect, entry.reading, secrets.register)
    return replace(entry, findings=Findings.of(found))


def propose(
    entry: ReadItem, secrets: CaseSecrets, detect: Detect, added: Sequence[ByHand] = ()
) -> list[Proposal]:
    """Return the proposals for one file: what detectors find, and what people took out before."""
    if entry.reading is None:
        return []
    text = entry.reading.text
    findings = add_findings(entry, secrets, detect).findings or ()
    spans = [*findings, *find_sender_marks(entry.reading)]

    already_found = {(span.start, span.end, span.category) for span in spans}
    headings = Covered(list_reader_headings(entry.reading) if added else ())
    for by_hand in added:
        spans += [
            span
            for span in by_hand.spans(text)
            if (span.start, span.end, span.category) not in already_found
            and not headings.holds(span.start, span.end)
        ]
    spans += find_registered_words(entry.reading, secrets.register, spans)

    # Of proposals with one id the first is kept, at the place in the order that the last one had.
    proposals = proposed(entry.item, text, spans, secrets.salt)
    by_id = {proposal.id: proposal for proposal in reversed(proposals)}
    return add_candidates(reversed(by_id.values()), text, secrets.register)


def item_print(entry: ReadItem, salt: bytes) -> ItemPrint:
    """Return the hashes by which a file is recognised later, without its text."""
    item, reading = entry.item, entry.reading
    assert reading is not None
    return ItemPrint(
        id=item.id,
        document=item.document,
        case=item.case,
        shingles=sketch(salt, reading.text),
        pages=page_marks(salt, reading),
        digest=entry.digest,
    )


def list_spots(file: ReadItem) -> list[Spot]:
    """Return the regions without words that the reader or the verifier points out in a file."""
    item = file.item
    pointed_out = file.reading.spots if file.reading else ()
    spots = []
    for index, region in enumerate(pointed_out):
        spot = Spot(
            id=f"{item.id}.s{index + 1}",
            item=item.id,
            document=item.document,
            case=item.case,
            page=region.page,
            x0=region.x0,
            y0=region.y0,
            x1=region.x1,
            y1=region.y1,
            kind=str(region.kind),
            state=SpotState.OPEN,
            decided_by="",
            decided_at=None,
            picture=file.pictures[index] if file.pictures else None,
        )
        spots.append(spot)
    return [*spots, *file.missed]
