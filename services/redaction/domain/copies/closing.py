"""Decides whether a live copy may stay open. ``find_reason_to_close`` is the one place that does.

A *copy* is one recipient's edition of one file. It is *live* from its approval until it is
withdrawn. What it hid when it was approved is compared with what today's rules would hide.
To *close* a copy is to withdraw its edition.

Nothing here knows what was changed or by whom, and nothing here does I/O.
"""

from bisect import bisect_right
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from services.redaction.domain.copies.approved import CopyContents, Replaced, Shows, WithheldRange
from services.redaction.domain.copies.same_person import is_same_person
from services.redaction.domain.ranges import Covered
from services.redaction.domain.recipients.policy import Treatment, outdates_dates
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Category
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.copies.closing_reasons import ClosingReason

MAY_HAVE_LEFT = frozenset({AudienceKind.PANEL, AudienceKind.PUBLIC})
"""Those whose copies may have left Lockgate, in a pack or published.

Closing one sends it again, or takes it down.
"""


class Question(NamedTuple):
    """Something in a file that a person must judge: an undecided mark, or a residual risk."""

    id: str
    keys: dict[tuple[int, int], str]
    """By each of its places, a key that is the same whenever the same is asked about that place."""
    is_answered: bool
    """Whether a second reader has answered it for this recipient."""
    matches_register: bool
    """Whether it is about words that match a name or a detail in the case's register."""
    is_unsure: bool = False
    """Whether that match is itself a guess, such as a misspelling or a name that fits two."""
    is_hint: bool = False
    """Whether it is only pointed out to those who choose a relative's passages."""
    is_repeat: bool = False
    """Whether it is about words that were left out for a relative in another place."""
    is_taken_back: bool = False
    """Whether those words had been approved for this very relative."""
    is_hidden_elsewhere: bool = False
    """Whether a person has hidden the same words as a name, or withheld them from this reader."""
    is_about_typed: bool = False
    """Whether it is about a wording or a label, which a copy shows where it replaces a place."""


class Registers(NamedTuple):
    """The register with which a copy was last compared, and the one that is in force."""

    before: Register
    now: Register


@dataclass(frozen=True, slots=True)
class LiveCopy:
    """A live copy beside today's rules."""

    audience: Audience
    approved: CopyContents
    """What the copy leaves out."""
    today: CopyContents
    """What it would leave out if it were made now. An undecided mark is a question, not a part."""
    questions: Sequence[Question] = ()
    """What would be asked if it were approved now. Empty if the file's text cannot be opened."""
    unchosen: Sequence[tuple[int, int]] = ()
    """The words and pictures that today's copy would lack because no officer chose them."""
    undecided: Collection[tuple[int, int]] = ()
    """The places of the marks on which no person's decision stands today."""
    registers: Registers | None = None
    """None for a caller without the vault. Then only new decisions are compared."""
    is_register_new: bool = False
    """Whether the register has changed, and this copy was not yet held to the marks it brings."""
    is_read_again: bool = False
    """Whether an officer has had its pages recognised anew. A new register does not do that."""
    needs_page_check: bool = False
    """Whether a page was spared a look as a repeat of another, which has changed since."""
    lifted: Sequence[WithheldRange] = ()
    """The withheld passages that an officer wants this recipient to read after all."""
    failed_check: ClosingReason | None = None
    """What a slow check found, as in its typed title or, without a source, in its own text."""
    cannot_be_built: bool = False
    """Whether it is not built yet, and the decisions that it was approved with have changed."""
    twins: frozenset[str] = frozenset()
    """The ids of the document's files that are closed or held as a wrong child's."""
    is_given_answer: bool = False
    """Whether it answered a subject access request that is now closed."""


# It is one flat list, so that every reason and its rank can be read in one place.
def find_reason_to_close(copy: LiveCopy) -> ClosingReason | None:  # noqa: C901, PLR0911, PLR0912
    """Return why a copy must close, or None if it may stay open. The first reason found is given.

    Hiding more than today's rules ask is no reason by itself. Only step 4 closes a harmless copy.
    """
    # 1. It was approved for another reading of the document, or for another person.
    if copy.is_read_again:
        return ClosingReason.READ_AGAIN
    if set(copy.approved.held_back) - copy.twins != set(copy.today.held_back) - copy.twins:
        # A copy tells its reader which files of the document could not be read. A wrong child's
        # file is left aside: it takes its own copies with it, not those of the email around it.
        return ClosingReason.FILES_CHANGED
    if _is_for_somebody_else(copy):
        return ClosingReason.RECIPIENT_CHANGED

    # 2. It shows what is hidden today, or writes what is no longer true.
    if list_newly_withheld(copy):
        return ClosingReason.PASSAGE_WITHHELD
    if not _leaves_out(copy.approved, copy.unchosen):
        return ClosingReason.PASSAGE_LEFT_OUT
    if _has_outdated_dates(copy):
        return ClosingReason.REGISTER_CHANGED
    if _shows_hidden_words(copy) or _lacks_a_cover(copy):
        return _blame_register_or(ClosingReason.MORE_TAKEN_OUT, copy)
    if _has_outdated_label(copy) or _has_retracted_label(copy):
        return _blame_register_or(ClosingReason.LABEL_CHANGED, copy)
    if copy.failed_check:
        return copy.failed_check

    # 3. It shows something that a person has yet to look at.
    closing = [question for question in list_new_questions(copy) if _closes(question, copy)]
    if any(question.is_taken_back for question in closing):
        # This comes first because he is sent no email for it, as he is for the reasons below.
        return ClosingReason.PASSAGE_LEFT_OUT
    # A spot is a region of a scanned page that an officer must cover or leave.
    has_new_spot = not set(copy.today.spots) <= set(copy.approved.spots)
    if copy.needs_page_check or has_new_spot:
        return ClosingReason.PAGE_NOT_CHECKED
    if any(question.matches_register and not question.is_unsure for question in closing):
        return _blame_register_or(ClosingReason.NEW_QUESTION, copy)
    if closing:
        return ClosingReason.NEW_QUESTION

    # 4. It does no harm, but stands in the way of the copy that is wanted.
    if _hides_lifted_passage(copy):
        # Only a recipient who lacks a copy puts the document back in the second reader's queue.
        return ClosingReason.PASSAGE_LIFTED
    if copy.cannot_be_built:
        # Building would fail, and send the document back to its officer.
        return ClosingReason.DECISIONS_CHANGED
    return None


def _closes(question: Question, copy: LiveCopy) -> bool:
    """Return whether a new question closes the copy. If not, it waits for a person's answer."""
    kind = copy.audience.kind
    if question.is_repeat and copy.is_given_answer:
        # He has a right to it, and with his request closed no such copy can be made again.
        return False
    if question.is_taken_back:
        # Its answer is always newer than the taking back, so it counts.
        return not question.is_answered
    if kind is AudienceKind.FAMILY:
        # A relative recognises everybody, so she reads nothing that people have not judged.
        # An earlier answer does not count: it was given for what was known then.
        return True
    if question.is_answered or not question.matches_register:
        # A doubt about somebody who is not on the register must not stop a professional's work.
        return False
    if question.is_unsure:
        # It may be a registered person's name, so the reviewer's and partners' copies close. But
        # a guess never takes down a published report, or has a pack sent again.
        return kind not in MAY_HAVE_LEFT
    return True


def list_new_questions(copy: LiveCopy) -> list[Question]:
    """Return the questions about a place that the copy shows, and that were not asked before.

    A question about words that only a later copy would show, as after a Keep, is not among them.
    """
    asked_before = set(copy.approved.questions)
    replaced = _join_ranges(copy.approved.replaced)
    new_questions = []
    for question in copy.questions:
        for (start, end), key in question.keys.items():
            is_shown = question.is_about_typed or not replaced.holds(start, end)
            if is_shown and key not in asked_before:
                new_questions.append(question)
                break
    return new_questions


def list_newly_withheld(copy: LiveCopy) -> list[WithheldRange]:
    """Return the passages that are withheld from the recipient today, and not in the copy."""
    newly_withheld = [
        passage
        for passage in copy.today.passages
        if not any(earlier.holds(passage) for earlier in copy.approved.passages)
    ]
    # When a wrong child's file is deleted, a repeat takes the place of a passage that was in it.
    # That withholds nothing new from a copy which already leaves out all that it would today.
    in_twins = {earlier.secret for earlier in copy.approved.passages if earlier.item in copy.twins}
    if in_twins and _leaves_out(copy.approved, _list_left_out(copy.today)):
        return [passage for passage in newly_withheld if passage.secret not in in_twins]
    return newly_withheld


def _list_left_out(contents: CopyContents) -> list[tuple[int, int]]:
    """Return the places of which a copy shows nothing, not even a label."""
    return [(place.start, place.end) for place in contents.replaced if place.shows == Shows.NOTHING]


def _leaves_out(contents: CopyContents, places: Iterable[tuple[int, int]]) -> bool:
    left_out = Covered(_list_left_out(contents))
    return all(left_out.holds(*place) for place in places)


def _blame_register_or(reason: ClosingReason, copy: LiveCopy) -> ClosingReason:
    """Return "the register changed" if the difference came with a new register, else the reason."""
    if not copy.is_register_new:
        return reason
    # While a new register is applied to a large case, officers go on taking words out.
    places_before = {(mark.start, mark.end) for mark in copy.approved.marks}
    for mark in copy.today.marks:
        if mark.by_hand and (mark.start, mark.end) not in places_before:
            return reason
    return ClosingReason.REGISTER_CHANGED


def _is_for_somebody_else(copy: LiveCopy) -> bool:
    """Return whether a relative's label has left the register, or gone to another person."""
    if copy.registers is None or not copy.audience.label:
        return False
    before, now = copy.registers
    recipient = before.entry(copy.audience.label)
    return recipient is not None and not is_same_person(recipient, before, now)


def _has_outdated_dates(copy: LiveCopy) -> bool:
    """Return whether its dates are finer than the register allows, or count from another day."""
    if copy.registers is None or not _has_dates(copy):
        return False
    return outdates_dates(copy.registers.before, copy.registers.now, copy.audience)


def _has_dates(copy: LiveCopy) -> bool:
    return any(mark.category == Category.DATE for mark in copy.approved.marks)


def _shows_hidden_words(copy: LiveCopy) -> bool:
    """Return whether the copy shows any of the words that are hidden today, even in part."""
    # Most often, today's copy replaces words that this one has as they are written.
    replaced = _join_ranges(copy.approved.replaced)
    labelled_today = [place for place in copy.today.replaced if place.label_hash]
    if not all(replaced.touches(place.start, place.end) for place in labelled_today):
        return True

    # The marks tell the rest: words that the copy hides only in part, and a date that it shows as
    # a month and is to be hidden wholly. They are all there is if the text cannot be opened.
    unchanged = set(copy.approved.marks)
    if copy.registers is None:
        # How a mark is treated depends on the register. Without it, only a new mark counts.
        unchanged = {mark._replace(treatment=how) for mark in unchanged for how in Treatment}
    wholly_hidden = _join_ranges(
        place for place in copy.approved.replaced if place.shows != Shows.BROADER
    )
    for mark in copy.today.marks:
        if mark.treatment == Treatment.KEEP or mark in unchanged:
            continue
        if not wholly_hidden.holds(mark.start, mark.end):
            return True
    return False


def _lacks_a_cover(copy: LiveCopy) -> bool:
    """Return whether a box hides something from the recipient today, and not in the copy."""
    # Without the register, nobody can say whose details a box hides. Then only a new box counts.
    covered = {
        cover.place for cover in copy.approved.covers if cover.hides or copy.registers is None
    }
    return any(cover.hides and cover.place not in covered for cover in copy.today.covers)


def _has_outdated_label(copy: LiveCopy) -> bool:
    """Return whether today's copy has another label in a place where this one has a label."""
    # A label has no hash without the vault or the file's text, and is then not compared.
    labels = sorted(place for place in copy.approved.replaced if place.label_hash)
    ends = [place.end for place in labels]
    for today in copy.today.replaced:
        index = bisect_right(ends, today.start)
        while today.label_hash and index < len(labels) and labels[index].start < today.end:
            if labels[index].label_hash != today.label_hash:
                return True
            index += 1

    on_covers = {cover.place: cover.label_hash for cover in copy.approved.covers}
    for cover in copy.today.covers:
        written = on_covers.get(cover.place)
        if written and cover.label_hash and written != cover.label_hash:
            return True
    return False


def _has_retracted_label(copy: LiveCopy) -> bool:
    """Return whether the copy says who somebody is on a person's word, which was undone since.

    It may say "[Father] has hepatitis" of the lodger. There is no new label to compare yet.
    """
    withheld = Covered(_list_left_out(copy.approved))
    return any(
        place in copy.undecided and not withheld.holds(*place)
        for place in copy.approved.chosen_labels
    )


def _hides_lifted_passage(copy: LiveCopy) -> bool:
    return any(passage in copy.approved.passages for passage in copy.lifted)


def shows_less_than_allowed(copy: LiveCopy) -> bool:
    """Return whether the copy hides something that its recipient could read in a new one.

    That closes nothing. It only has the next approval make a new copy.
    """
    if copy.registers and _has_dates(copy):
        before, now = copy.registers
        # Asked the other way round: would today's dates be too fine for the earlier register?
        if outdates_dates(now, before, copy.audience):
            return True
    replaced_today = _join_ranges(copy.today.replaced)
    if not all(replaced_today.touches(place.start, place.end) for place in copy.approved.replaced):
        return True
    covered_today = {cover.place for cover in copy.today.covers if cover.hides}
    return any(cover.hides and cover.place not in covered_today for cover in copy.approved.covers)


def _join_ranges(places: Iterable[Replaced]) -> Covered:
    return Covered((place.start, place.end) for place in places)
