"""Works out what a document's copies would leave out if they were made now, and what is asked.

Without the vault there is no register and no text, and once the sources are destroyed there is no
text. The decisions alone then say where something is hidden, but not which label stands there.
"""

import hmac
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property
from typing import NamedTuple

from services.redaction.domain.case_table.terms import derive_id
from services.redaction.domain.copies.approved import (
    CopyContents,
    Cover,
    HiddenMark,
    Replaced,
    Shows,
    WithheldRange,
)
from services.redaction.domain.copies.boxes import get_label
from services.redaction.domain.copies.closing import Question
from services.redaction.domain.copies.guesses import list_replacements
from services.redaction.domain.dates.birth_dates import name_days
from services.redaction.domain.marks.decisions import (
    accepted_spans,
    in_doubt,
    is_identified,
    is_open_day,
    matches_register,
    span_of,
)
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.passages.selections import list_pieces
from services.redaction.domain.passages.taking_back import (
    TAKEN_BACK,
    get_shared_key,
    list_taken_back,
)
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.recipients.policy import Treatment, is_own, treatment
from services.redaction.domain.records import (
    Item,
    Proposal,
    ProposalState,
    Region,
    Review,
    ReviewState,
    RiskAnswer,
    Spot,
)
from services.redaction.domain.register.entries import Register
from services.redaction.domain.second_reading.records import PassageAnswer
from services.redaction.domain.second_reading.residual import Risk, RiskKind, make_risk
from services.redaction.domain.spans import BY_HAND, Category, Reason, Replacement, Span
from services.redaction.domain.withholding.withheld import (
    LEFT_OUT,
    TO_THE_END,
    Passage,
    concerns,
    is_asked_afresh,
)
from services.redaction.engine.case_table.taken_words import may_be_everyday_words
from services.redaction.engine.passages.hints import Hint
from services.redaction.engine.recipients.subject_access import RequestersCopy, plan_requesters_copy
from services.redaction.handlers.documents.by_document import find_proposals
from services.redaction.handlers.documents.case_files import SEARCHER, pass_over
from services.redaction.handlers.documents.recipients.record_dates import apply_to_file
from services.redaction.handlers.documents.reviews import current_items, open_reading
from services.redaction.handlers.documents.selections import (
    DocumentOmissions,
    Omissions,
    list_passages,
)
from services.redaction.handlers.documents.transactions import join_transaction
from services.redaction.handlers.documents.withheld_passages import passages_of
from services.redaction.handlers.rules.case_rules import load_kept_marks
from services.redaction.handlers.rules.case_table.word_rules import load_word_rules
from services.redaction.handlers.rules.found_names import find_hidden_late_names, list_late_names
from services.redaction.handlers.rules.papers.typed_wordings import list_readable_wordings
from services.redaction.handlers.rules.passages.hints import find_hints
from services.redaction.handlers.rules.second_reading.document_questions import DocumentQuestions
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.wrong_child import TWIN_REASONS
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault
from shared.sealed.sealed_text import ignore_destroyed_key


@dataclass(frozen=True, slots=True)
class OpenedCase:
    """What only the vault gives of a case. Describing a copy may add labels to ``labeller``."""

    vault: Vault
    register: Register
    register_version: int
    salt: bytes
    labeller: Labeller


class CopyToday(NamedTuple):
    """One reader's copy of one file, as it would be made now."""

    contents: CopyContents
    questions: list[Question]
    undecided: set[tuple[int, int]]
    has_text: bool
    unchosen: Sequence[tuple[int, int]]
    """What it lacks because an officer did not choose it."""
    has_unasked: bool
    """Whether it shows a passage that nobody was ever asked about."""


class DocumentToday:
    """Today's decisions about one document, loaded once for all its copies.

    With ``before``, what people decided at that time or later is left out. Unless it is
    ``with_choices``, a relative's copy lacks only what is withheld, whatever was chosen for her.
    """

    def __init__(
        self,
        review: Review,
        case: OpenedCase | None,
        uow: UnitOfWork,
        before: datetime | None = None,
        *,
        with_choices: bool = True,
    ) -> None:
        self._review = review
        self._case = case
        self._uow = uow
        self._before = before
        self._register = case.register if case else Register()
        self._items = {item.id: item for item in current_items(review, uow)}
        self._passages = [
            passage for passage in passages_of(review, uow) if self._counts(passage.withheld_at)
        ]
        self._readings: dict[str, Reading] = {}
        self._with_choices = with_choices
        self.omissions = DocumentOmissions.load(
            review, self._items, self._passages, self._open_reading, self._open_reading, uow
        )

    def describe(self, item: Item, readers: Mapping[Audience, bool]) -> dict[Audience, CopyToday]:
        """Return each reader's copy of a file. Each is given with whether she is a requester."""
        # A paper and its attachments differ in how relatives read their dates.
        self._register = apply_to_file(self._register, item, self._uow)
        marks = [
            mark
            for mark in find_proposals(item, self._uow)
            if not mark.decided_by or self._counts(mark.decided_at)
        ]
        boxes = [box for box in self._uow.find(Region, item=item.id) if self._counts(box.drawn_at)]
        spots = sorted(spot for (spot,) in self._uow.tally(Spot, ("id",), item=item.id))
        held_back = [file.id for file in self._items.values() if file.state == "quarantined"]
        spans = accepted_spans(marks)
        chosen_labels = [(mark.start, mark.end) for mark in marks if _has_chosen_label(mark)]
        # A name that is asked about again because of a namesake keeps the time of its decision.
        undecided = {
            (mark.start, mark.end)
            for mark in marks
            if mark.state is ProposalState.OPEN and mark.decided_at is None
        }

        reading = self._open_readings_for(item)
        requesters = dict.fromkeys(readers, None) | self._plan_requesters(reading, marks, readers)
        questions = self._ask(item, marks, requesters) if reading else {}

        copies = {}
        for audience, for_request in readers.items():
            passages = self._list_withheld_from(audience, for_request=for_request)
            unchosen: Sequence[tuple[int, int]] = ()
            if reading:
                omissions = self._describe_omissions(item, audience, for_request=for_request)
                replaced = self._replace_in_text(
                    item, spans, audience, requesters[audience], omissions
                )
                # Without an officer's choices, only withholding leaves more out.
                unchosen = omissions.unchosen if omissions.is_by_officer else ()
            else:
                replaced = self._replace_without_text(item, spans, audience, passages)
            asked = questions.get(audience, [])
            contents = CopyContents(
                passages=passages,
                marks=[self._describe_mark(span, audience) for span in spans],
                replaced=sorted(replaced),
                covers=[self._describe_box(box, audience) for box in boxes],
                chosen_labels=chosen_labels,
                spots=spots,
                held_back=held_back,
                questions=sorted({key for question in asked for key in question.keys.values()}),
            )
            selection = self.omissions.find_selection(audience, for_request=for_request)
            copies[audience] = CopyToday(
                contents,
                asked,
                undecided,
                has_text=reading is not None,
                unchosen=unchosen,
                has_unasked=bool(selection and selection.has_unasked),
            )
        return copies

    def list_twins(self) -> frozenset[str]:
        """Return the ids of the files that are held back as twins of a wrong child's file."""
        items = self._items.values()
        return frozenset(item.id for item in items if item.reason in TWIN_REASONS.values())

    def list_lifted(self, audience: Audience) -> list[WithheldRange]:
        """Return the passages that an officer wants this relative to read after all."""
        return [
            _describe_passage(passage)
            for passage in self._passages
            if str(audience) in (passage.lifted or ())
        ]

    def _counts(self, decided_at: datetime | None) -> bool:
        return self._before is None or decided_at is None or decided_at < self._before

    def _open_readings_for(self, item: Item) -> Reading | None:
        """Return a file's reading, if it and those of the withheld passages can all be opened."""
        if self._case is None or item.id not in self._items:
            return None
        with pass_over(item), ignore_destroyed_key():
            for passage in self._passages:
                if not passage.whole:
                    self._open_reading(self._items[passage.item])
            return self._open_reading(item)
        return None

    def _open_reading(self, item: Item) -> Reading:
        assert self._case is not None
        if item.id not in self._readings:
            self._readings[item.id] = open_reading(item, self._case.vault, SEARCHER)
        return self._readings[item.id]

    def _plan_requesters(
        self, reading: Reading | None, marks: Sequence[Proposal], readers: Mapping[Audience, bool]
    ) -> dict[Audience, RequestersCopy]:
        if reading is None or self._case is None:
            return {}
        labeller = self._case.labeller
        return {
            audience: plan_requesters_copy(reading, marks, audience, self._register, labeller)
            for audience, is_requester in readers.items()
            if is_requester
        }

    # --- what is left out -----------------------------------------------------------------------
    def _describe_omissions(
        self, item: Item, audience: Audience, *, for_request: bool
    ) -> Omissions:
        if not self._with_choices:
            withheld = self.omissions.list_withheld(
                item, audience, self._register, for_request=False
            )
            return Omissions(withheld)
        return self.omissions.describe(item, audience, self._register, for_request=for_request)

    def _list_withheld_from(self, audience: Audience, *, for_request: bool) -> list[WithheldRange]:
        register = self._case.register if self._case else None
        return [
            _describe_passage(passage)
            for passage in self._passages
            # An implied passage only notes a repeat that its original takes anyway.
            if not passage.implied and concerns(passage, audience, register)
            if not (for_request and is_asked_afresh(passage))
        ]

    def _describe_mark(self, span: Span, audience: Audience) -> HiddenMark:
        return HiddenMark(
            start=span.start,
            end=span.end,
            category=str(span.category),
            by_hand=span.detector == BY_HAND,
            treatment=str(treatment(span, audience, self._register)),
        )

    def _describe_box(self, box: Region, audience: Audience) -> Cover:
        under_it = Span(0, 0, Category.OTHER, "", Reason.DIRECT_ID, BY_HAND, 1.0, box.entry or "")
        hides = not is_own(under_it, audience, self._register)
        label_hash = ""
        if hides and self._case:
            label_hash = self._hash_label(get_label(box, self._case.labeller))
        return Cover(box.page, box.x0, box.y0, box.x1, box.y1, hides, label_hash)

    def _replace_in_text(
        self,
        item: Item,
        spans: Sequence[Span],
        audience: Audience,
        requesters_copy: RequestersCopy | None,
        omissions: Omissions,
    ) -> list[Replaced]:
        """Return the withheld ranges, and what the policy writes outside them."""
        assert self._case is not None
        left_out = [(place.start, place.end) for place in omissions.withheld]
        left_out += [picture.place for picture in omissions.hidden_pictures]
        replaced = [Replaced(start, end, Shows.NOTHING, "") for start, end in left_out]
        gone = Covered(left_out)

        register = self._register
        if requesters_copy:
            spans = requesters_copy.leave_readable(spans)
            register = requesters_copy.register
        broader = Covered(
            (span.start, span.end) for span in spans if self._shows_broader(span, audience)
        )
        reading = self._open_reading(item)
        typed = self._list_typed(item, audience)
        for place in list_replacements(reading, spans, audience, register, self._case.labeller):
            if gone.touches(place.start, place.end):
                # A label that a passage touches goes with it.
                replaced.append(Replaced(place.start, place.end, Shows.NOTHING, ""))
                continue
            is_broader = broader.touches(place.start, place.end)
            label = "" if is_broader else place.text
            if typed is not None:
                # An offer is known by the label that it stands for, as in copies of release 0.5.0.
                own = [words.text for words in typed if place.start <= words.start < place.end]
                label = " ".join(own) or label or "the offer"
            shows = Shows.BROADER if is_broader else Shows.LABEL
            replaced.append(
                Replaced(place.start, place.end, shows, label and self._hash_label(label))
            )
        return replaced

    def _list_typed(self, item: Item, audience: Audience) -> list[Replacement] | None:
        """Return the wordings that officers typed for a paper, or None for a record."""
        assert self._case is not None
        if self.omissions.is_record(item):
            return None
        units = join_transaction(self._uow)
        return list_readable_wordings(item, audience, self._register, units, self._case.vault)

    def _replace_without_text(
        self,
        item: Item,
        spans: Sequence[Span],
        audience: Audience,
        passages: Sequence[WithheldRange],
    ) -> list[Replaced]:
        replaced = [
            Replaced(passage.start, passage.end, Shows.NOTHING, "")
            for passage in passages
            if passage.item in {"", item.id}
        ]
        for span in spans:
            if self._shows_broader(span, audience):
                replaced.append(Replaced(span.start, span.end, Shows.BROADER, ""))
            elif treatment(span, audience, self._register) is not Treatment.KEEP:
                replaced.append(Replaced(span.start, span.end, Shows.LABEL, ""))
        return replaced

    def _shows_broader(self, span: Span, audience: Audience) -> bool:
        if span.category is Category.STAFF:
            return False  # The public reads a role, which is a label without its number.
        return treatment(span, audience, self._register) is Treatment.GENERALISE

    def _hash_label(self, label: str) -> str:
        assert self._case is not None
        return hmac.digest(self._case.salt, f"label\0{label}".encode(), "sha256").hex()[:12]

    # --- what is asked --------------------------------------------------------------------------
    def _ask(
        self,
        item: Item,
        marks: Sequence[Proposal],
        readers: Mapping[Audience, RequestersCopy | None],
    ) -> dict[Audience, list[Question]]:
        undecided = [mark for mark in marks if mark.state is ProposalState.OPEN]
        if self._review.state is ReviewState.SUBMITTED:
            # There such a day is among the risks, which a second reader can answer.
            undecided = [mark for mark in undecided if not is_open_day(mark)]
        unsure = {
            (mark.start, mark.end) for mark in marks if matches_register(mark) and in_doubt(mark)
        }
        text, questions = self._open_reading(item).text, {}
        for recipient, risks in self._questions.ask_about_file(item, marks, readers):
            audience = recipient.audience
            questions[audience] = [
                self._describe_risk(risk, text, audience, unsure) for risk in risks
            ]
            questions[audience] += self._list_other_people(item, marks, audience)
            if not recipient.is_requester:
                questions[audience] += self._list_taken_back_in_request(item, audience)
            for mark in undecided:
                # A mark that this reader may read either way is no question about her copy.
                words = text[mark.start : mark.end]
                if treatment(span_of(mark), audience, self._register, words) is not Treatment.KEEP:
                    question = _describe_undecided(mark)
                    if mark.id in self._hidden_late_names:
                        pauses = self._pauses_undecided(mark, undecided, text, audience)
                        question = question._replace(is_hidden_elsewhere=pauses)
                    questions[audience].append(question)
        return questions

    def _list_other_people(
        self, item: Item, marks: Sequence[Proposal], audience: Audience
    ) -> Iterator[Question]:
        """Yield the passages of a relative's record that mention another private person.

        If a corrected register makes "her" child somebody else's, people must choose again.
        """
        if not self.omissions.is_record(item) or audience.kind is not AudienceKind.FAMILY:
            return
        reading = self._open_reading(item)
        hints = find_hints(reading, marks, audience, self._register)
        for passage, own_hints in zip(list_passages(reading), hints, strict=True):
            if Hint.OTHER_PERSON in own_hints:
                keys = {at: _derive_key(Hint.OTHER_PERSON, at, ()) for at in passage.text_ranges}
                yield Question("", keys, is_answered=False, matches_register=False, is_hint=True)

    def _list_taken_back_in_request(self, item: Item, audience: Audience) -> Iterator[Question]:
        """Yield what was taken back from a file while choosing for her subject access request.

        Her earlier copy has it in the same place. So this finds pictures and single words too,
        which the search for sentences cannot.
        """
        selection = self.omissions.find_selection(audience, for_request=True)
        if selection is None:
            return
        text = self._open_reading(item).text
        omissions = self._describe_omissions(item, audience, for_request=False)
        gone = Covered([*omissions.unchosen, *((at.start, at.end) for at in omissions.withheld)])
        for choice in list_taken_back(selection, item.id):
            places = list_pieces(text, [(choice.start, choice.end)], gone)
            yield Question(
                id="",
                keys={place: _derive_key(TAKEN_BACK, place, (choice.verdict,)) for place in places},
                is_answered=False,
                matches_register=False,
                is_hint=True,
                is_taken_back=True,
            )

    @cached_property
    def _questions(self) -> DocumentQuestions:
        assert self._case is not None
        return DocumentQuestions(
            review=self._review,
            register=self._register,
            omissions=self.omissions,
            late_names=list_late_names(self._review, self._uow),
            agreed_keeps=load_kept_marks(self._review, self._uow, self._case.vault),
            units=join_transaction(self._uow),
            vault=self._case.vault,
        )

    @cached_property
    def _answered(self) -> set[tuple[str, str]]:
        """The id of each risk that a second reader has answered, with the audience."""
        review = self._review
        answers = self._uow.tally(
            RiskAnswer, ("risk", "audience"), document=review.id, version=review.version
        )
        return {(risk, audience) for risk, audience in answers}

    @cached_property
    def _hidden_late_names(self) -> set[str]:
        review = self._review
        return find_hidden_late_names(review.case, [review.id], self._uow).get(review.id, set())

    def _pauses_undecided(
        self, mark: Proposal, undecided: Sequence[Proposal], text: str, audience: Audience
    ) -> bool:
        """Return whether a mark of a name that is hidden elsewhere pauses as its question would."""
        places = sorted(
            (other.start, other.end) for other in undecided if other.fingerprint == mark.fingerprint
        )
        # A second reader may have allowed the name before the document was opened again.
        asked_before = make_risk(mark.item, RiskKind.NAME_FOUND_LATER, places)
        if (asked_before.id, str(audience)) in self._answered:
            return False
        return not self._is_only_guessed(text, mark.start, mark.end)

    def _is_only_guessed(self, text: str, start: int, end: int) -> bool:
        """Return whether a place is as "hope" is to the "Hope" whom an officer redacted."""
        words = text[start:end]
        if any(name_days(words)) or not may_be_everyday_words(text, start, end):
            return False
        # A sentence's first word has its capital either way, so only small letters can tell.
        return not (words.islower() and words in self._redacted_spellings)

    @cached_property
    def _redacted_spellings(self) -> set[str]:
        assert self._case is not None
        stored = load_word_rules(self._review.case, self._uow, self._case.vault).stored
        return {hidden.words for of_file in stored.values() for hidden in of_file if hidden.taken}

    def _describe_risk(
        self, risk: Risk, text: str, audience: Audience, unsure: set[tuple[int, int]]
    ) -> Question:
        """Describe a risk. ``unsure`` are the places of the doubtful matches of the register."""
        is_answered = (risk.id, str(audience)) in self._answered
        shared_key = get_shared_key(risk)
        if shared_key and not is_answered:
            # It may have been answered in another of her copies.
            answers = self._uow.count(PassageAnswer, case=self._review.case, passage=shared_key)
            is_answered = bool(answers)
        is_repeat = bool(shared_key) or risk.about == (LEFT_OUT,)
        is_secret = (risk.kind is RiskKind.SECRET_SHOWN and not is_repeat) or risk.is_quotation
        is_hidden_name = (
            risk.kind is RiskKind.NAME_FOUND_LATER
            and risk.id in self._hidden_late_names
            and not all(self._is_only_guessed(text, start, end) for start, end in risk.places)
        )
        return Question(
            id=risk.id,
            keys={place: _derive_key(risk.kind, place, risk.about) for place in risk.places},
            is_answered=is_answered,
            matches_register=risk.kind in {RiskKind.REGISTERED_KEPT, RiskKind.MUST_CHANGE},
            # Keeping "Friday", which only might be Ann Friday, makes the match no more certain.
            is_unsure=unsure.issuperset(risk.places),
            is_repeat=is_repeat,
            is_taken_back=bool(shared_key),
            is_hidden_elsewhere=is_secret or is_hidden_name,
            is_about_typed=risk.is_about_typed,
        )


def _has_chosen_label(mark: Proposal) -> bool:
    if mark.state is not ProposalState.ACCEPTED:
        return False
    return mark.detector == BY_HAND or is_identified(mark)


def _describe_passage(passage: Passage) -> WithheldRange:
    secret = passage.secret or passage.id
    if passage.whole:
        return WithheldRange("", 0, TO_THE_END, secret)
    return WithheldRange(passage.item, passage.start, passage.end, secret)


def _describe_undecided(mark: Proposal) -> Question:
    place = (mark.start, mark.end)
    return Question(
        id=mark.id,
        keys={place: _derive_key("undecided", place, (mark.entry,))},
        is_answered=False,
        matches_register=matches_register(mark) or bool(mark.candidates),
        is_unsure=in_doubt(mark),
    )


def _derive_key(kind: str, place: tuple[int, int], about: Sequence[str]) -> str:
    return derive_id(str(kind), place, [str(subject) for subject in about])[:16]
