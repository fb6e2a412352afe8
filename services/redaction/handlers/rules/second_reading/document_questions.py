"""Asks about the words that the copies of a document's files show.

The second reader gets these questions before approval. Afterwards, a live copy is held to them.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from services.redaction.domain.case_table.terms import derive_id
from services.redaction.domain.copies.comparison import apply_within
from services.redaction.domain.marks.decisions import accepted_spans, fingerprint
from services.redaction.domain.passages.selections import (
    EVERYTHING,
    list_pieces,
)
from services.redaction.domain.passages.taking_back import TAKEN_BACK, get_shared_key
from services.redaction.domain.ranges import Covered, merge_ranges
from services.redaction.domain.recipients.policy import Treatment, treatment
from services.redaction.domain.records import Item, Proposal, Review
from services.redaction.domain.register.entries import Register
from services.redaction.domain.second_reading.residual import Risk, RiskKind, make_risk
from services.redaction.domain.spans import Replacement
from services.redaction.domain.withholding.withheld import LEFT_OUT
from services.redaction.engine.recipients.subject_access import RequestersCopy
from services.redaction.handlers.documents.parsed_readings import compute_once
from services.redaction.handlers.documents.recipients.record_dates import apply_to_file
from services.redaction.handlers.documents.register.stored_register import open_salt
from services.redaction.handlers.documents.reviews import name_documents
from services.redaction.handlers.documents.selections import (
    DocumentOmissions,
    Omissions,
)
from services.redaction.handlers.rules.case_rules import KeptMarks
from services.redaction.handlers.rules.papers.typed_wordings import list_readable_wordings
from services.redaction.handlers.rules.passages.left_out import (
    Origin,
    list_labels,
    load_asked_about,
    load_taken_back_pictures,
)
from services.redaction.handlers.rules.passages.taken_back_pictures import hash_pictures
from services.redaction.handlers.rules.second_reading.file_questions import (
    FileState,
    Recipient,
    list_questions,
)
from services.redaction.handlers.rules.secret_questions import FileSecrets, load_file_secrets
from shared.domain.copies.audience import Audience, AudienceKind
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.text.sentences import find_sentence

_REACH = 300  # characters of a sentence on either side of an officer's words


@dataclass(frozen=True, slots=True)
class DocumentQuestions:
    """What the questions about one document depend on, besides the marks of each file."""

    review: Review
    register: Register
    omissions: DocumentOmissions
    late_names: Sequence[Risk]
    agreed_keeps: KeptMarks
    units: UnitOfWorkFactory
    vault: Vault

    def ask_about_file(
        self,
        item: Item,
        marks: Sequence[Proposal],
        readers: Mapping[Audience, RequestersCopy | None],
    ) -> list[tuple[Recipient, tuple[Risk, ...]]]:
        """Return each reader with the questions about their copy of a file.

        A subject access requester is given with what she reads beyond a relative's copy.
        """
        reading = self.omissions.open_reading(item)
        with self.units() as uow:
            register = apply_to_file(self.register, item, uow)
        secrets = load_file_secrets(
            item,
            reading.text,
            register,
            self.units,
            self.vault,
            has_earlier_sentences=reading.has_earlier_sentences,
        )
        recipients = tuple(
            self._describe_recipient(audience, requesters_copy, secrets, marks)
            for audience, requesters_copy in readers.items()
        )
        state = FileState(
            item=item.id,
            proposals=tuple(marks),
            register=register,
            agreed=frozenset(self.agreed_keeps.agreed),
            late=tuple(risk for risk in self.late_names if risk.item == item.id),
            is_record=self.omissions.is_record(item),
            agreed_for_public=frozenset(self.agreed_keeps.agreed_for_public),
        )
        questions = compute_once(list_questions, reading, state, recipients)
        return list(zip(recipients, questions, strict=True))

    def _describe_recipient(
        self,
        audience: Audience,
        requesters_copy: RequestersCopy | None,
        secrets: FileSecrets,
        marks: Sequence[Proposal],
    ) -> Recipient:
        """Return what is left out for an audience in a file, and what she reads as a requester."""
        item, for_request = secrets.item, requesters_copy is not None
        omissions = self.omissions.describe(item, audience, self.register, for_request=for_request)
        withheld = omissions.withheld
        if for_request:
            secrets = secrets.for_requester()
        risks = [
            *secrets.list_risks(audience, withheld),
            *self._ask_about_repeats(secrets, marks, audience, withheld),
            *self._ask_about_pictures(item, audience, omissions),
            *_ask_about_labels(secrets, marks, audience, withheld),
        ]
        if not self.omissions.is_record(item):
            risks += self._ask_about_typed(secrets, audience, withheld, risks)
        recipient = Recipient(
            audience=audience,
            withheld=tuple(withheld),
            about_secrets=tuple({risk.id: risk for risk in risks}.values()),
            is_chosen=omissions.is_by_officer and audience.kind is AudienceKind.FAMILY,
        )
        if requesters_copy is None:
            return recipient
        withheld_places = [(passage.start, passage.end) for passage in withheld]
        sentences = requesters_copy.list_risks(item.id, secrets.text, withheld_places)
        own_places = frozenset((span.start, span.end) for span in requesters_copy.shown)
        return replace(recipient, is_requester=True, own=own_places, sentences=tuple(sentences))

    def _ask_about_typed(
        self,
        secrets: FileSecrets,
        audience: Audience,
        withheld: Sequence[Replacement],
        asked: Sequence[Risk],
    ) -> list[Risk]:
        """Return a question for each reworded sentence that now resembles what a reader lacks.

        The search of a file knows only the author's words. A sentence that is ``asked`` about for
        those needs no second question, since it is shown as it will be read.
        """
        item, text = secrets.item, secrets.text
        gone = Covered((place.start, place.end) for place in withheld)
        readable = list_readable_wordings(item, audience, self.register, self.units, self.vault)
        wordings = [typed for typed in readable if not gone.holds(typed.start, typed.end)]
        if not wordings:
            return []
        with self.units() as uow:
            left_out, origins = load_asked_about(
                item.case, audience, uow, self.vault, is_record=False
            )
            names = name_documents(item.case, uow)
            salt = open_salt(item.case, uow, self.vault)
        sources = {secret.id: source for secret, _, source in secrets.secrets}

        questions = []
        sentences = [find_sentence(text, typed.start, typed.end, _REACH) for typed in wordings]
        for place in merge_ranges(sentences):
            reworded = apply_within(text, wordings, *place)
            likenesses = secrets.rules.find_passages(reworded, audience) if secrets.rules else []
            alike = {
                secret.id: sources[secret.id] for secret, _ in likenesses if secret.id in sources
            }
            for repeat in left_out.find_repeats(reworded):
                alike.setdefault(LEFT_OUT, _describe_left_out(origins[repeat.source], names))
            for risk in asked:
                if Covered(risk.places).touches(*place):
                    alike.pop(LEFT_OUT if get_shared_key(risk) else risk.about[0], None)
            for subject, source in alike.items():
                # Other words are another question.
                about = (subject, fingerprint(salt, reworded))
                question = replace(
                    make_risk(f"{item.id} {about}", RiskKind.LIKE_WITHHELD, [place]),
                    item=item.id,
                    source=f"{source}. The officer's new words are like it",
                    about=about,
                    is_about_typed=True,
                )
                questions.append(question)
        return questions

    def _ask_about_pictures(
        self, item: Item, audience: Audience, omissions: Omissions
    ) -> Iterator[Risk]:
        """Yield the questions about where a relative's copy has a picture that was taken back."""
        if audience.kind is not AudienceKind.FAMILY:
            return
        with self.units() as uow:
            origins = load_taken_back_pictures(item.case, audience, uow)
        if not origins:
            return
        reading = self.omissions.open_reading(item)
        with self.units() as uow:
            pictures = list(hash_pictures(item, reading, uow, self.vault))
            names = name_documents(item.case, uow)

        withheld = [(place.start, place.end) for place in omissions.withheld]
        gone = Covered([*withheld, *omissions.unchosen])
        places: dict[Origin, list[tuple[int, int]]] = defaultdict(list)
        for picture in pictures:
            if not gone.holds(*picture.place):
                for origin in origins.get(picture.hash, ()):
                    places[origin].append(picture.place)
        for origin, shown in places.items():
            where = names[origin.document]
            asked = [EVERYTHING] if EVERYTHING in shown else shown
            yield replace(
                make_risk(f"{item.id} {origin.taken_back_as}", RiskKind.SECRET_SHOWN, asked),
                item=item.id,
                source=f"This picture was taken back from {audience.label} in {where}",
                about=(TAKEN_BACK, origin.taken_back_as),
            )

    def _ask_about_repeats(
        self,
        secrets: FileSecrets,
        marks: Sequence[Proposal],
        audience: Audience,
        withheld: Sequence[Replacement],
    ) -> Iterator[Risk]:
        """Yield the questions about where a copy repeats what was left out of a record."""
        item, text = secrets.item, secrets.text
        is_record = self.omissions.is_record(item)
        with self.units() as uow:
            sought, origins = load_asked_about(
                item.case, audience, uow, self.vault, is_record=is_record
            )
            if sought.is_empty:
                return
            labels = list_labels(item.case, text, marks, self.register, uow, self.vault)
            names = name_documents(item.case, uow)
            salt = open_salt(item.case, uow, self.vault)

        unread = [(place.start, place.end) for place in withheld]
        gone = Covered(unread)
        taken_back: dict[Origin, list[tuple[int, int]]] = defaultdict(list)
        left_out: dict[tuple[int, int], Origin] = {}
        for start, end, source, is_whole in sought.list_every_repeat(text, labels, unread):
            origin = origins[source]
            if not is_whole:
                # Shared wording may be harmless in one sentence and not in the next, so an answer
                # covers only the same words.
                key = derive_id(origin.taken_back_as, fingerprint(salt, text[start:end]))
                origin = origin._replace(taken_back_as=key)
            if not list_pieces(text, [(start, end)], gone):
                continue
            if origin.taken_back_as and origin.audience == audience:
                taken_back[origin].append((start, end))
            else:
                left_out.setdefault((start, end), origin)

        for origin, places in taken_back.items():
            id_source = f"{item.id} {origin.taken_back_as}"
            yield replace(
                make_risk(id_source, RiskKind.SECRET_SHOWN, places),
                item=item.id,
                source=f"Taken back from {audience.label} in {names[origin.document]}",
                about=(TAKEN_BACK, origin.taken_back_as),
            )
        asked = Covered(place for places in taken_back.values() for place in places)
        for place, origin in left_out.items():
            if not asked.holds(*place):
                yield replace(
                    make_risk(f"{item.id} {audience}", RiskKind.SECRET_SHOWN, [place]),
                    item=item.id,
                    source=_describe_left_out(origin, names),
                    about=(LEFT_OUT,),
                )


def _ask_about_labels(
    secrets: FileSecrets,
    marks: Sequence[Proposal],
    audience: Audience,
    withheld: Sequence[Replacement],
) -> Iterator[Risk]:
    """Yield a question for each label of the register in a copy that says what the case hides.

    Any other such label is replaced by a neutral one, but only people change the register.
    """
    rules, register = secrets.rules, secrets.register
    if rules is None:
        return
    used = {mark.entry for mark in marks} & {entry.label for entry in register.entries}
    gone = Covered((place.start, place.end) for place in withheld)
    for label in rules.select_with_hidden_words(used):
        places = [
            (span.start, span.end)
            for span in accepted_spans(marks)
            if span.label == label and not gone.touches(span.start, span.end)
            if treatment(span, audience, register) not in {Treatment.KEEP, Treatment.REMOVE}
        ]
        if places:
            yield replace(
                make_risk(f"{secrets.item.id} {label}", RiskKind.SECRET_SHOWN, places),
                item=secrets.item.id,
                source=f"The label {label} has such words. Change it on the register",
                about=(label,),
                is_about_typed=True,
            )


def _describe_left_out(origin: Origin, names: Mapping[str, str]) -> str:
    return f"Left out for {origin.audience.label} in {names[origin.document]}"
