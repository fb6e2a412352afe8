"""Saving and reading what several people write. The log gets one entry a sitting, not a key."""

import json
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace

from services.intake.domain.drafts import Draft, check_text, fingerprint
from services.intake.domain.rapid_review.rich_text import (
    Blocks,
    dump_document,
    load_document,
    make_paragraphs,
    parse_plain,
    write_plain,
)
from services.intake.handlers.case_records import Recording
from services.intake.handlers.deadlines import open_case_record
from services.intake.handlers.desk import Desk
from services.intake.log_entries import log_made_again
from shared.contracts.envelope import canonical
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork

_PURPOSE = "draft"


@dataclass(frozen=True, slots=True)
class Typed:
    """What a form sends: ``seen`` is the fingerprint of the text that it began from.

    ``opening`` is the same for every save from one opening of the page. The editor sends
    ``untrusted_document``, which then counts instead of the text.
    """

    untrusted_text: str
    seen: str
    opening: str
    untrusted_document: str = ""

    def check(self, *, formatted: bool) -> tuple[str, Blocks]:
        """The plain text, and its document if it has any formatting.

        Raises Invalid ``draft-too-long`` or ``draft-format``.
        """
        if formatted and self.untrusted_document:
            blocks = load_document(self.untrusted_document)
            text = check_text(write_plain(blocks))
        else:
            text = check_text(self.untrusted_text)
            blocks = parse_plain(self.untrusted_text) if formatted else ()
        return text, () if blocks == make_paragraphs(text) else blocks


@dataclass(frozen=True, slots=True)
class Part:
    """One part as it is read: its text, and each colleague's words that were set aside.

    A ``formatted`` part takes formatting; where it has any, ``text`` is its ``document`` as text.
    """

    key: str
    heading: str
    hint: str = ""
    text: str = ""
    draft: Draft | None = None
    asides: tuple[tuple[Draft, str], ...] = ()
    document: Blocks = ()
    formatted: bool = False
    aside_documents: tuple[Blocks, ...] = ()

    @property
    def blocks(self) -> Blocks:
        """Its document, or else its text as paragraphs."""
        return self.document or make_paragraphs(self.text)


def parts_of(case: str, *, uow: UnitOfWork, desk: Desk) -> dict[str, Part]:
    """Everything that was written on a case, by part."""
    drafts = uow.find(Draft, case=case, order_by="aside")
    opened = _opened(drafts, desk)
    parts: dict[str, Part] = {}
    for draft, words in zip(drafts, opened, strict=True):
        text, document = words["text"], _get_document(words)
        if draft.aside:
            part = parts[draft.part]
            parts[draft.part] = replace(
                part,
                asides=(*part.asides, (draft, text)),
                aside_documents=(*part.aside_documents, document),
            )
        else:
            parts[draft.part] = Part(draft.part, words["heading"], "", text, draft, (), document)
    return parts


def _get_document(words: dict[str, str]) -> Blocks:
    return load_document(words["document"]) if "document" in words else ()


def _opened(drafts: Sequence[Draft], desk: Desk) -> list[dict[str, str]]:
    sealed = [one.sealed for one in drafts]
    opened = desk.open_texts(drafts[0].case, _PURPOSE, sealed) if drafts else []
    return [json.loads(one) for one in opened]


def write(part: Part, typed: Typed, at: Recording) -> bool:
    """Keep the text; False where a colleague wrote meanwhile, and it was set aside instead.

    Raises Invalid ``draft-too-long`` or ``draft-format``, Conflict ``case-destroyed``.
    """
    open_case_record(at.case, at.uow)
    text, document = typed.check(formatted=part.formatted)
    part = replace(part, text=text, document=document)
    sitting = fingerprint(f"{at.by} {typed.opening}")[:32]
    found = {one.aside: one for one in at.uow.find(Draft, case=at.case, part=part.key)}
    standing, own = found.get(""), found.get(sitting)
    stored = _opened([standing], at.desk)[0] if standing else {"text": ""}
    present = stored["text"]
    # The same sitting may name an older text: the answer to its last save was lost.
    unopposed = not standing or standing.sitting == sitting or fingerprint(present) == typed.seen
    reformatted = bool(typed.untrusted_document) and document != _get_document(stored)
    has_news = (text != present or reformatted) and (unopposed or fingerprint(text) != typed.seen)
    if has_news and not unopposed:
        _keep(own, part, sitting, sitting, at)
        return False
    if has_news:
        _keep(standing, part, sitting, "", at)
    if own:
        at.uow.remove(Draft, own.id)
    return True


def _keep(before: Draft | None, part: Part, sitting: str, aside: str, at: Recording) -> None:
    document = {"document": dump_document(part.document)} if part.document else {}
    words = canonical({"heading": part.heading, "text": part.text, **document})
    draft = Draft(
        id=before.id if before else new_id("dft"),
        case=at.case,
        part=part.key,
        aside=aside,
        sealed=at.desk.vault.seal_value(at.case, _PURPOSE, words),
        sitting=sitting,
        written_by=at.by,
        written_at=at.desk.clock.now(),
        authors=tuple(sorted({at.by, *(before.authors if before else ())})),
        revision=before.revision if before else 0,
    )
    if before:
        at.uow.save(draft)
    else:
        at.uow.add(draft)
    if not before or before.sitting != sitting:
        facts = {"actor": at.by, "part": part.key, "set_aside": "yes" if aside else "no"}
        log_made_again(f"{at.case}-{sitting}", "draft-written", at.case, facts, at.desk.vault)


def aside_name(draft: Draft) -> str:
    """How a form names words that were set aside, as they are now."""
    return f"{draft.id}.{draft.revision}"


def settle(part: Part, names: Collection[str], at: Recording) -> None:
    """Delete the words that were set aside under these names; what changed since stays."""
    found = at.uow.find(Draft, case=at.case, part=part.key, order_by="aside")
    gone = [one for one in found if one.aside and aside_name(one) in names]
    for one in gone:
        at.uow.remove(Draft, one.id)
        facts = {"actor": at.by, "part": part.key, "written_by": one.written_by}
        log_made_again(f"settled-{one.id}", "draft-settled", at.case, facts, at.desk.vault)
    if gone:  # their words may have been copied
        authors = {*found[0].authors, *(one.written_by for one in gone)}
        at.uow.save(replace(found[0], authors=tuple(sorted(authors))))


def authors_of(parts: Collection[Part]) -> set[str]:
    """Everybody who wrote in these."""
    return {person for one in parts if one.draft for person in one.draft.authors}
