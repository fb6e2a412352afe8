"""The draft of the rapid review as a Word file for a meeting, and that file brought back."""

import re
from collections.abc import Iterable
from typing import Any

from services.intake.domain.drafts import fingerprint
from services.intake.domain.rapid_review.rich_text import (
    Blocks,
    Node,
    dump_document,
    load_document,
    make_line,
    write_plain,
)
from services.intake.domain.rapid_review.sections import SAFETY
from services.intake.handlers.case_records import Recording
from services.intake.review.handlers.downloads import Download, logged
from services.intake.review.handlers.papers.drafts import Part, Typed, write
from services.intake.review.handlers.papers.word_files import Passage, make_headed_table, word_file
from services.intake.review.handlers.rapid_review.starting_text import offer_sections
from services.intake.review.handlers.rapid_review.writing import (
    UNPLACED,
    RapidReview,
    rapid_review,
    require_needed,
)
from shared.domain.errors import Invalid, Unavailable
from shared.domain.ids import new_id
from shared.ports.sandbox import Limits, Sandbox
from shared.ports.source import BytesSource

MAX_BYTES = 20 << 20
_PROGRAM = "services.intake.review.handlers.rapid_review.word_draft_program"
_LIMITS = Limits(wall_seconds=60, cpu_seconds=30, frame_bytes=8 << 20, total_bytes=8 << 20)
_MEDIA_TYPE = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
_CASE, _ACTIONS, _OFFERED = "_case", "_actions", "_offered-"


def export_draft(at: Recording) -> Download:
    """Every section under its heading, or the text that it starts from; the download is logged.

    The file's properties hold each section's fingerprints, which tell later who changed what.
    """
    review = rapid_review(at)
    properties = {_CASE: at.case, _ACTIONS: _hash_blocks([make_headed_table(review.action_rows)])}
    passages, offered = [], offer_sections(review.sections, at)
    for written in review.sections:
        one = offered.get(written.key, written)
        properties[one.key] = f"{fingerprint(written.text)} {_hash_blocks(written.blocks)}"
        if one is not written:
            properties[_OFFERED + one.key] = _hash_blocks(one.blocks)
        table = review.action_rows if one.key == SAFETY else ()
        passages.append(Passage(one.heading, one.text, table, one.document))
    made = Download("rapid-review-draft.docx", _MEDIA_TYPE, word_file(passages, properties))
    return logged(made, "rapid-review-draft", by=at.by, desk=at.desk, case=at.case)


def _hash_blocks(blocks: Iterable[Node]) -> str:
    lines = write_plain(load_document(dump_document(tuple(blocks))))
    return fingerprint(" ".join(lines.split()))


def import_draft(chunks: Iterable[bytes], sandbox: Sandbox | None, at: Recording) -> str:
    """Save the sections that were changed in Word, all or none, and say what happened; commits.

    A section that was also changed here keeps both wordings. Raises Invalid ``draft-file``.
    """
    passages, properties = _read_file(chunks, sandbox)
    require_needed(at)
    if properties.get(_CASE, at.case) != at.case:
        raise Invalid("draft-file", "This is the draft of another case. Choose this case's file")
    review, opening = rapid_review(at), new_id("key")
    placed, unplaced = _place_passages(passages, review, properties.get(_ACTIONS, ""))
    parts = {UNPLACED.key: UNPLACED} | {one.key: one for one in review.sections}
    changes: dict[str, tuple[Blocks, str]] = {}
    for key, blocks in placed.items():
        seen, _, exported = properties.get(key, f"{fingerprint('')} {fingerprint('')}").partition(
            " "
        )
        if parts[key].draft and _hash_blocks(blocks) == properties.get(_OFFERED + key):
            continue  # an untouched starting text gives way to what somebody wrote
        if _hash_blocks(blocks) not in {exported, _hash_blocks(parts[key].blocks)}:
            changes[key] = blocks, seen
    said = f"Sections changed in the Word file: {len(changes)}."
    if unplaced:
        rest = parts[UNPLACED.key]
        blocks, seen = changes.get(rest.key, (rest.blocks, fingerprint(rest.text)))
        changes[rest.key] = (*blocks, *unplaced), seen
        said += f" Some text does not belong to any section. It is kept under {UNPLACED.heading}."
    checked = [(parts[key], _check(parts[key], *one, opening)) for key, one in changes.items()]
    if both := sum(not write(part, typed, at) for part, typed in checked):
        said += f" Sections that were also changed here, and now have two versions: {both}."
    at.uow.commit()
    return said


def _check(part: Part, blocks: Blocks, seen: str, opening: str) -> Typed:
    typed = Typed("", seen, opening, dump_document(blocks))
    try:
        typed.check(formatted=True)
    except Invalid as error:
        raise Invalid("draft-file", f"{part.heading}: {error.message}") from error
    return typed


def _place_passages(
    passages: list[tuple[str, Blocks]], review: RapidReview, actions: str
) -> tuple[dict[str, Blocks], Blocks]:
    """The blocks of each section by its key, and those of none.

    Safety actions are records: their table is dropped if unchanged, and else fits no section.
    """
    keys = {_fold_heading(one.heading): one.key for one in review.sections}
    head = "".join(review.action_rows[0]) if review.actions else None
    placed: dict[str, Blocks] = {}
    unplaced: list[Node] = []
    for heading, blocks in passages:
        key = keys.get(_fold_heading(heading))
        if key is None:
            unplaced += [make_line(heading, "heading"), *blocks] if heading else blocks
            continue
        own = [one for one in blocks if key != SAFETY or _hash_blocks([one]) != actions]
        if key == SAFETY and len(own) == len(blocks):
            edited = [one for one in own if one.content[0].words == head][:1]
            unplaced += edited
            own = [one for one in own if one not in edited]
        placed[key] = (*placed.get(key, ()), *own)
    return placed, tuple(unplaced)


def _fold_heading(heading: str) -> str:
    return re.sub(r"^[\d\W]+|\W", "", heading.casefold()) or heading


def _read_file(
    chunks: Iterable[bytes], sandbox: Sandbox | None
) -> tuple[list[tuple[str, Blocks]], dict[str, str]]:
    if sandbox is None:
        raise Unavailable("sandbox-unavailable", "Files cannot be read here.")
    content = bytearray()
    for chunk in chunks:
        content += chunk
        if len(content) > MAX_BYTES:
            raise Invalid("draft-file", "The file must be smaller than 20MB. Remove its pictures")
    try:
        untrusted: Any
        [untrusted] = sandbox.run(_PROGRAM, {}, BytesSource(bytes(content)), _LIMITS)
        passages = [(str(heading), str(body)) for heading, body in untrusted["passages"]]
        properties = {name: str(value) for name, value in untrusted["properties"].items()}
    except (Invalid, ValueError, TypeError, KeyError, AttributeError) as error:
        raise Invalid(
            "draft-file", "This file cannot be read. In Word, save it as .docx without a password"
        ) from error
    return [(heading, load_document(body)) for heading, body in passages], properties
