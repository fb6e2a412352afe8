"""What the table of a case shows, and the way by which changes to it come in."""

import io
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from functools import cache, partial
from itertools import islice, zip_longest
from typing import Any

from PIL import Image

from services.redaction.detectors.word_lists.nicknames import NICKNAMES
from services.redaction.domain.case_table.rows import Row, RowState, Section
from services.redaction.domain.case_table.terms import Marks, Owner
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.marks.pictures import PICTURE
from services.redaction.domain.marks.workbench_records import AppliedChange
from services.redaction.domain.names.person_labels import suggest_people
from services.redaction.domain.recipients.policy import Treatment
from services.redaction.domain.records import CaseRegister, Item, ProposalState, Spot
from services.redaction.domain.register.entries import EntryKind, Register
from services.redaction.domain.spans import BY_REGISTERED_WORD, Category
from services.redaction.handlers.approving.board.behind import has_documents_behind
from services.redaction.handlers.approving.needless_marks import (
    RecordRecipients,
    list_record_recipients,
)
from services.redaction.handlers.deciding.case_table import changes as table_changes
from services.redaction.handlers.deciding.case_table.changes import SENTENCES
from services.redaction.handlers.deciding.case_table.word_list import ListedWord, list_words
from services.redaction.handlers.deciding.changes import Change
from services.redaction.handlers.documents.case_files import open_text
from services.redaction.handlers.documents.labels import open_labels, with_labels
from services.redaction.handlers.documents.recipients.choices import CaseRecipients
from services.redaction.handlers.documents.register.stored_register import open_salt
from services.redaction.handlers.documents.reviews import name_documents
from services.redaction.handlers.rules.case_rules import CaseRules
from services.redaction.handlers.rules.case_table.case_terms import (
    CaseTerms,
    load_terms,
    recall_case_terms,
    widen_to_quotation,
)
from services.redaction.handlers.rules.case_table.following import find_marks
from services.redaction.handlers.rules.role_changes import ROLE
from services.redaction.readers.base import picture_hashes
from services.redaction.web.desk import Desk
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.errors import Invalid
from shared.ports.retry import commit_with_retry
from shared.ports.vault import Actor
from shared.web.access.guard import identity

Json = dict[str, Any]
WORDS_SHOWN = 20
_UNREAD_SHOWN = 20
_MOST_SENTENCES = 50  # Each may open a file.
_TRIED = 12  # places, since many are copies of one sentence
READERS = {
    "the reviewer": Audience(AudienceKind.REVIEWER),
    "partners": Audience(AudienceKind.PARTNER),
    "the Panel": Audience(AudienceKind.PANEL),
    "relatives": Audience(AudienceKind.FAMILY, "Any"),
    "the public": Audience(AudienceKind.PUBLIC),
}
"""Each kind of recipient, as a sentence names it."""
_PUBLIC = Audience(AudienceKind.PUBLIC)
_SECTIONS = list(Section)


@dataclass(frozen=True, slots=True)
class Table:
    """The rows of a case, doubtful ones first and needless ones last, and whom a name may mean."""

    case: CaseTerms
    rows: Sequence[Row]
    may_be: Mapping[str, Mapping[str, str]]
    rules: CaseRules | None = None
    recipients: RecordRecipients = field(default_factory=dict)

    def waits_for_officer(self, row: Row) -> bool:
        """Return whether a row has a mark that needs a decision, or its second reader disagrees."""
        if row.state is RowState.OPEN:
            return self._changes_a_copy(row, only_open=True)
        return row.waits_for_officer

    def waits_for_second_reader(self, row: Row) -> bool:
        """Return whether a row is to be confirmed. A take-out that changes no copy is not."""
        return row.waits_for_second_reader and not self.is_needless(row)

    def is_for_public(self, row: Row) -> bool:
        """Return whether the public is chosen for one of the records that have a row."""
        every_marks = (marks for term in row.terms for marks in term.marks)
        return any(_PUBLIC in (self._get_recipients(marks) or ()) for marks in every_marks)

    def is_needless(self, row: Row) -> bool:
        """Return whether nobody has to decide or confirm a row for the recipients chosen now."""
        if row.state is RowState.OPEN:
            return not self._changes_a_copy(row, only_open=True)
        if row.state is RowState.KEPT and row.category == Category.POSSIBLE_NAME:
            # "Not a name" makes such a Keep, also where every recipient reads the words anyway.
            return bool(row.counts.total()) and not self._changes_a_copy(row)
        is_only_taken_out = row.is_plain_take_out and bool(row.counts.total())
        return is_only_taken_out and not self._changes_a_copy(row)

    def _changes_a_copy(self, row: Row, *, only_open: bool = False) -> bool:
        for term in row.terms:
            for marks in term.marks:
                if only_open and marks.state is not ProposalState.OPEN:
                    continue
                recipients = self._get_recipients(marks)
                if self.rules is None or recipients is None:
                    return True
                if self.rules.changes_a_copy(marks.key, term, recipients):
                    return True
        return False

    def _get_recipients(self, marks: Marks) -> tuple[Audience, ...] | None:
        """Return who is chosen for the record that has these marks, or None if it is a paper."""
        review, _item = self.case.files[marks.key.item]
        return self.recipients.get(review.id)

    def find(self, key: str) -> Row | None:
        """The row with this id, if it is still there."""
        return next((one for one in self.rows if one.id == key), None)

    def name_everybody(self) -> dict[str, str]:
        """By label, each person of the case as a list offers them: the registered ones first."""
        entries = self.rules.register.entries if self.rules else ()
        names = {one.label: list(one.names[:1]) for one in entries if one.kind is EntryKind.PERSON}
        for row in sorted(self.rows, key=lambda one: one.label):
            if (
                row.key.owner is Owner.LABEL
                and row.category in PEOPLE
                and row.state is not RowState.KEPT
            ):
                names.setdefault(row.label, []).extend(
                    text for one in row.terms for text in one.written
                )
        return {
            label: f"{label} ({max(its, key=len)})" if its else label
            for label, its in names.items()
        }

    def describe(self, row: Row) -> Json:
        """A row without its role and sentences, which are sealed."""
        items = {one.key.item for term in row.terms for one in term.marks}
        forms = [
            {"id": term.id, "text": text, "places": many}
            for term in row.terms
            for text, many in term.written.items()
        ]
        said = row.confirmation
        return {
            "id": row.id,
            "version": row.version,
            "section": row.section,
            "category": row.category,
            "label": row.label,
            "registered": row.registered,
            "doubt": _is_doubtful(row, self.may_be),
            "forms": sorted(forms, key=lambda one: (-one["places"], one["text"])),
            "places": row.counts.total(),
            "undecided": row.counts[ProposalState.OPEN],
            "taken_out": row.counts[ProposalState.ACCEPTED],
            "kept": row.counts[ProposalState.REJECTED],
            "documents": len({self.case.files[item][0].id for item in items}),
            "state": row.state,
            "second_reader": "" if said is None else "agreed" if said.agreed else "disagreed",
            "needless": self.is_needless(row),
            "plain": row.is_plain_take_out,
            "unread_sentences": len(self.case.list_unread_sentences(row)),
            **self._name_readers(row),
        }

    def _name_readers(self, row: Row) -> Json:
        """Who reads a row as written although it is taken out, who a broader form, and who none."""
        if self.rules is None:
            return {}
        named = {whom: name for name, whom in READERS.items()}
        if row.key.owner is Owner.ENTRY:
            named |= {one: one.label for one in map(Audience.parse, self.rules.register.relatives)}
        found = self.rules.list_readers(row, named)

        def list_names(treated: Treatment | None) -> list[str]:
            return [name for whom, name in named.items() if found.get(whom) is treated]

        return {
            "read_by": list_names(Treatment.KEEP),
            "read_broadly_by": list_names(Treatment.GENERALISE),
            "hidden_from": list_names(None),
        }


def open_table(desk: Desk, case: str) -> Table:
    """The table as it stands. Labels that it hands out are kept, as wherever they are shown."""
    with desk.units() as uow:
        record = uow.get(CaseRegister, case)
    rules = CaseRules(case, desk.units, desk.vault, desk.open_register(record))
    entries = [one.label for one in rules.register.entries]

    def load() -> CaseTerms:
        loaded = recall_case_terms(case, entries, uow, desk.vault)
        labeller = loaded.terms.labeller
        if labeller.assigned != open_labels(loaded.record, desk.vault).assigned:
            uow.save(with_labels(loaded.record, labeller, desk.vault))
        return loaded

    loaded = commit_with_retry(load, uow := desk.units())
    may_be = suggest_people(loaded.terms.labeller, NICKNAMES)

    rows = _list_shown_rows(loaded)
    with desk.units() as uow:
        reviews = {review.id: review for review, _item in loaded.files.values()}
        recipients = list_record_recipients(reviews.values(), CaseRecipients(case, uow))
    table = Table(loaded, rows, may_be, rules, recipients)

    def rank(row: Row) -> tuple[bool, bool, int, int, str]:
        is_sure = not _is_doubtful(row, may_be)
        section = _SECTIONS.index(row.section)
        return table.is_needless(row), is_sure, section, -row.counts.total(), row.id

    return replace(table, rows=sorted(rows, key=rank))


def is_table_behind(desk: Desk, case: str) -> bool:
    """Return whether a document may add to the table when it is opened."""
    with desk.units() as uow:
        return has_documents_behind(case, uow, desk.vault)


def glance_at_table(desk: Desk, case: str, document: str, recipients: RecordRecipients) -> Table:
    """Return one document's part of the rows, unsorted, only to tell whether any waits.

    Opening the register is logged, so it is left closed. Without it, a row can seem to change a
    copy when it does not, but no row that waits is missed.
    """
    with desk.units() as uow:
        loaded = load_terms(case, uow, desk.vault, document=document)
    rules = CaseRules(case, desk.units, desk.vault, Register())
    return Table(loaded, _list_shown_rows(loaded), {}, rules, recipients)


def _list_shown_rows(loaded: CaseTerms) -> list[Row]:
    return [row for row in loaded.rows if row.category != PICTURE or row.counts.total() > 1]


def _is_doubtful(row: Row, may_be: Mapping[str, object]) -> bool:
    return row.key.doubt or (row.key.owner is Owner.LABEL and row.label in may_be)


def open_roles(desk: Desk, case: str, rows: Sequence[Row]) -> dict[str, str]:
    """By id, the role of each of these rows that was given one."""
    sealed = {one.id: one.sealed_role for one in rows if one.sealed_role}
    opened = desk.vault.open_values(case, ROLE, [*sealed.values()]) if sealed else []
    return dict(zip(sealed, map(bytes.decode, opened), strict=True))


def show_places(desk: Desk, table: Table, row: Row) -> Json:
    """Three ``sentences`` or ``pictures``, of different forms and files if there are any.

    Of a Keep they are those that no agreement covers yet. ``more_sentences`` follow for a Keep, and
    for a registered name that is also a word. Each opening of a file is logged.
    """
    if unread := dict(islice(table.case.list_unread_sentences(row).items(), _UNREAD_SHOWN)):
        with desk.units() as uow:
            names = name_documents(table.case.record.id, uow)
        quoted = _quote(desk, list(unread.values()), names, whole=True)
        said = [one | {"id": key} for key, one in zip(unread, quoted, strict=True)]
        return {"sentences": said[:SENTENCES], "more_sentences": said[SENTENCES:], "pictures": []}
    in_turn = [one for some in zip_longest(*(t.marks for t in row.terms)) for one in some if one]
    most, tried = SENTENCES, _TRIED
    if any(marks.key.detector == BY_REGISTERED_WORD for marks in in_turn):
        # A single sentence may mean the person, so a sample cannot answer this row.
        most = tried = _MOST_SENTENCES
    by_file = {group.key.item: group for group in reversed(in_turn[:tried])}
    chosen = list(dict.fromkeys([*reversed(by_file.values()), *in_turn[:tried]]))[:tried]
    with desk.units() as uow:
        found, names = find_marks(chosen, uow), name_documents(table.case.record.id, uow)
    first = dict(found)
    marks = [*(first[one] for one in chosen if one in first), *(mark for _, mark in found)]
    different = {one.anchor: one for one in reversed(marks)}
    marks = [mark for mark in dict.fromkeys(marks) if different[mark.anchor] is mark][:most]
    if row.category == PICTURE:
        with desk.units() as uow:
            spots = uow.find(Spot, id=[one.id for one in marks])
        pictures = [asdict(one) | {"name": names[one.document]} for one in spots]
        return {"sentences": [], "pictures": pictures}
    places = [(table.case.files[one.item][1], one.start, one.end) for one in marks]
    quoted = _quote(desk, places, names)
    more = {"more_sentences": quoted[SENTENCES:]} if len(quoted) > SENTENCES else {}
    return {"sentences": quoted[:SENTENCES], **more, "pictures": []}


def _quote(
    desk: Desk,
    places: Sequence[tuple[Item, int, int]],
    names: Mapping[str, str],
    *,
    whole: bool = False,
) -> list[Json]:
    read = cache(partial(open_text, vault=desk.vault, actor=Actor(identity().actor, "review")))
    quoted = []
    for item, start, end in places:
        text = read(item)
        first, last = widen_to_quotation(text, start, end, whole=whole)
        quoted.append({
            "document": item.document, "name": names[item.document], "item": item.id,
            "start": start, "end": end, "before": text[first:start], "words": text[start:end],
            "after": text[end:last],
        })  # fmt: skip
    return quoted


def open_word_list(desk: Desk, case: str) -> tuple[list[ListedWord], list[ListedWord]]:
    """The words of the last list that are left, and those that were passed."""
    with desk.units() as uow:
        words = list_words(case, uow, open_salt(case, uow, desk.vault))
    return [one for one in words if not one.passed], [one for one in words if one.passed]


def quote_words(desk: Desk, case: str, words: Sequence[ListedWord]) -> list[Json]:
    """Each with its count, and in its sentence."""
    with desk.units() as uow:
        names = name_documents(case, uow)
    said = _quote(desk, [(one.item, one.start, one.end) for one in words], names)
    return [
        its | {"id": one.id, "places": one.places} for one, its in zip(words, said, strict=True)
    ]


def draw_picture(desk: Desk, item: str, key: str) -> bytes:
    """A spot of a file as PNG, cut from the pixels that the sandbox drew. Raises Invalid."""
    with desk.units() as uow:
        file, spots = uow.get(Item, item), uow.find(Spot, id=key, item=item)
    if not spots:
        raise Invalid("spot-missing", "There is no such picture in this file.")
    [spot], out = spots, io.BytesIO()
    page = desk.reading(file).pages[spot.page - 1]
    drawn = desk.page_pixels(file, spot.page, picture_hashes.DPI).upright(page)
    image = Image.frombytes(drawn.mode, (drawn.width_px, drawn.height_px), drawn.pixels)
    left, top, right, bottom = (
        int(edge * image.width / page.width) for edge in (spot.x0, spot.y0, spot.x1, spot.y1)
    )
    image.crop((left, top, min(right + 1, image.width), min(bottom + 1, image.height))).save(
        out, "PNG", compress_level=2
    )
    return out.getvalue()


def change_table(desk: Desk, case: str, change: Change) -> AppliedChange:
    """Make one change as the present person."""
    return table_changes.apply(case, change, desk.act_as_officer(), desk.units)
