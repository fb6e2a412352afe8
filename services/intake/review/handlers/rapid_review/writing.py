"""The rapid review: its sections and safety actions as they stand, and sending it for redaction."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import date
from pathlib import PurePath

from services.intake.domain.case_records import CaseRecord, Values, WrongFields
from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.drafts import fingerprint
from services.intake.domain.rapid_review.sections import EQUALITY, SAFETY
from services.intake.handlers.case_records import Recording, holding, values_of
from services.intake.handlers.deadlines import timeline
from services.intake.review.handlers.papers.drafts import Part, Typed, authors_of, parts_of, write
from services.intake.review.handlers.papers.own_documents import Sending, send_file, send_text
from services.intake.review.handlers.papers.word_files import Passage
from shared.domain.copies.audience import AudienceKind
from shared.domain.document_names import RAPID_REVIEW
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import new_id

SAFETY_ACTION = "safety-action"
SAFETY_SHARED = "safety-actions-shared"
UNPLACED = Part(
    "_unplaced",
    "Other text from the Word file",
    "This text does not belong to any section. Move what you need into a section or a safety "
    "action, then delete the rest.",
    formatted=True,
)

_REASON = "_without-equality"
"""The part that holds why nothing stands under equality; no section can have this key."""
_NO_SECTIONS = (_REASON, f"{AudienceKind.FAMILY}:")
_REMOVED = "This heading is not on the partnership's list any more. Empty it to leave it out."


@dataclass(frozen=True, slots=True)
class RapidReview:
    """The draft. ``reason`` says why the section on equality is empty.

    ``emptied`` are sections under no current heading; a page that is open may still save them.
    """

    sections: tuple[Part, ...]
    actions: tuple[tuple[CaseRecord, Values], ...]
    reason: Part
    emptied: tuple[Part, ...] = ()

    def section(self, key: str) -> Part:
        """Raises Invalid ``section-missing``."""
        for one in (*self.sections, *self.emptied):
            if one.key == key:
                return one
        raise Invalid("section-missing", "The rapid review has no such section.")

    @property
    def is_begun(self) -> bool:
        """Whether anything stands in a section."""
        return any(one.text for one in self.sections)

    @property
    def authors(self) -> set[str]:
        """Everybody whose words it holds."""
        recorders = {record.recorded_by for record, _ in self.actions}
        return authors_of((*self.sections, *self.emptied, self.reason)) | recorders

    @property
    def passages(self) -> list[Passage]:
        """What its document says: every section in which something stands."""
        return [one for one in map(self._passage, self.sections) if one.text or one.table]

    @property
    def action_rows(self) -> tuple[tuple[str, ...], ...]:
        """The safety actions under their column headings; empty if there are none."""
        rows = [_row(values) for _, values in self.actions]
        return (("Action", "Owner", "By", "Done"), *rows) if rows else ()

    def _passage(self, part: Part) -> Passage:
        if part.key == SAFETY:
            return Passage(part.heading, part.text, self.action_rows, part.document)
        if part.key == EQUALITY and not part.text and self.reason.text:
            return Passage(part.heading, f"This section is empty. The reason: {self.reason.text}")
        return Passage(part.heading, part.text, document=part.document)


def _row(action: Values) -> tuple[str, ...]:
    day = date.fromisoformat(action["due"])
    done = "Yes" if action["done"] == "yes" else "Not yet"
    return action["what"], action["owner"], f"{day.day} {day:%B %Y}", done


def rapid_review(at: Recording) -> RapidReview:
    """The partnership's sections, then what was written under headings that it has removed."""
    written = parts_of(at.case, uow=at.uow, desk=at.desk)
    sections = [
        replace(written.pop(one.key, Part(one.key, "")), heading=one.heading, hint=one.hint)
        for one in at.desk.partnership.sections
    ]
    others = [
        replace(one, hint=UNPLACED.hint if one.key == UNPLACED.key else _REMOVED)
        for one in written.values()
        if not one.key.startswith(_NO_SECTIONS)
    ]
    sections += [one for one in others if one.text or one.asides]
    emptied = tuple(replace(one, formatted=True) for one in others if one not in sections)
    sections = [replace(one, formatted=True) for one in sections]
    records = holding(SAFETY_ACTION, at.case, at.uow)
    actions = sorted(zip(records, values_of(records, at.desk), strict=True), key=_by_day)
    return RapidReview(
        tuple(sections), tuple(actions), written.get(_REASON, Part(_REASON, "")), emptied
    )


def _by_day(action: tuple[CaseRecord, Values]) -> tuple[str, str]:
    return action[1]["due"], action[1]["what"]


def is_needed(at: Recording) -> bool:
    """False for the kind of notification that starts no rapid review."""
    return timeline(at.case, at.uow).fact(FactKind.DEATH_WITHOUT_REVIEW) is None


def require_needed(at: Recording) -> None:
    """Raises Conflict ``no-rapid-review``."""
    if not is_needed(at):
        raise Conflict("no-rapid-review", "This kind of notification has no rapid review.")


def send_review(untrusted_reason: str, at: Recording) -> None:
    """Send the draft for redaction; commits. The reason counts where equality is empty.

    Raises WrongFields for what must be written or settled first, Conflict ``no-rapid-review``, and
    what ``send_text`` raises.
    """
    require_needed(at)
    review = rapid_review(at)
    errors = {
        f"section-{one.key}": f"Choose between the two versions of {one.heading}"
        for one in review.sections
        if one.asides
    }
    if any(one.key == UNPLACED.key for one in review.sections):
        errors[f"section-{UNPLACED.key}"] = f"Move or delete what is under {UNPLACED.heading}"
    if not review.is_begun:
        errors[f"section-{SAFETY}"] = "Write the rapid review before you send it"
    equality = review.section(EQUALITY)
    if not equality.text and not untrusted_reason.strip():
        errors["reason"] = f"Write the section {equality.heading}, or say why it is empty"
    if errors:
        raise WrongFields(errors)
    if not equality.text:
        typed = Typed(untrusted_reason, fingerprint(review.reason.text), new_id("key"))
        write(review.reason, typed, at)
        review = rapid_review(at)
    shown = {one.heading for one in review.passages}
    blank = (one for one in review.sections if not one.text)
    empty = tuple(one.key for one in blank if one.key == EQUALITY or one.heading not in shown)
    sending = Sending(RAPID_REVIEW, authors=review.authors, empty_sections=empty)
    send_text(sending, review.passages, at)


def upload_review(name: str, chunks: Iterable[bytes], at: Recording) -> None:
    """Take in a review that was written elsewhere, perhaps from the draft; commits.

    Raises Invalid ``review-file``, Conflict ``no-rapid-review``, and what ``send_file`` raises.
    """
    require_needed(at)
    if PurePath(name.strip()).suffix.lower() != ".docx":
        raise Invalid("review-file", "Choose a Word file. In Word, use Save As and choose .docx")
    send_file(Sending(RAPID_REVIEW, authors=rapid_review(at).authors), name, chunks, at)
