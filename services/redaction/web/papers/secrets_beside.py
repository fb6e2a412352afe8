"""The list of withheld passages that stands beside a paper while it is checked."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from functools import cache, partial
from typing import NamedTuple

from services.redaction.domain.records import Item
from services.redaction.domain.withholding.secret_records import SecretHit, SecretKind, Wording
from services.redaction.domain.withholding.withheld import REASONS, TO_THE_END, Passage
from services.redaction.engine.withholding.retellings import may_retell
from services.redaction.handlers.approving.papers.paper_secrets import PaperSecret
from services.redaction.handlers.deciding.withholding.case_places import (
    list_doubts,
    list_open_likenesses,
)
from services.redaction.handlers.deciding.withholding.lifting import CasePassage
from services.redaction.handlers.documents.case_files import open_text
from services.redaction.handlers.documents.reviews import name_documents
from services.redaction.handlers.rules.withholding.case_secrets import open_wordings
from services.redaction.handlers.rules.withholding.likenesses import Alike
from services.redaction.web.desk import Desk
from services.redaction.web.papers.lines import CheckedFile
from services.redaction.web.withholding.withhold import name_file, shorten_words
from shared.domain.copies.audience import name_audiences
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor
from shared.text.folding import fold_case
from shared.text.words import WORD
from shared.web.access.guard import identity


class Guess(NamedTuple):
    """What may retell a secret, as its reader will get it, and the id of its paragraph if any."""

    words: str
    paragraph: str


@dataclass(slots=True)
class SecretCard:
    """One secret, however often it was withheld. A whole file has its title for ``words``."""

    words: str = ""
    is_file: bool = False
    ids: list[str] = field(default_factory=list)
    reasons: set[str] = field(default_factory=set)
    readers: set[str] = field(default_factory=set)
    documents: set[str] = field(default_factory=set)
    guesses: list[Guess] = field(default_factory=list)

    @property
    def whom(self) -> str:
        """The paper's recipients from whom it is withheld, in words."""
        return name_audiences(sorted(self.readers))


class SecretList(NamedTuple):
    """The secrets that the present person may open, and one card for all the ``others``."""

    cards: list[SecretCard]
    others: SecretCard


def describe_secrets(
    desk: Desk, secrets: Sequence[PaperSecret], files: Sequence[CheckedFile]
) -> SecretList:
    """Return the list for the page. Each file that is opened for it is logged."""
    read = cache(partial(open_text, vault=desk.vault, actor=Actor(identity().actor, "review")))
    cases = {listed.secret.case for listed in secrets if listed.passage}
    with desk.units() as uow:
        titles = {case: name_documents(case, uow) for case in cases}
    is_reworded = any(file.list_reworded() for file in files)
    to_compare = [listed.secret for listed in secrets] if is_reworded else []
    wordings = open_wordings(to_compare, desk.units, desk.vault)
    cards: dict[object, SecretCard] = {}
    others = SecretCard()
    for listed in secrets:
        card = others
        if listed.passage:
            title = titles[listed.secret.case][listed.passage.origin.document]
            sameness, new_card = _start_card(listed.passage, title, read)
            card = cards.setdefault(sameness, new_card)
            card.reasons.add(REASONS[listed.secret.reason])
            card.readers.update(map(str, listed.readers))
            card.documents.add(title)
        card.ids.append(listed.secret.id)
        with desk.units() as uow:
            guesses = [guess for file in files for guess in _list_guesses(listed, file, uow)]
        for file in files if is_reworded else ():
            guesses += _list_reworded_guesses(listed, wordings[listed.secret.id], file)
        card.guesses = list(dict.fromkeys([*card.guesses, *guesses]))
    return SecretList(list(cards.values()), others)


def quote_secrets(desk: Desk, secrets: Sequence[PaperSecret]) -> dict[str, str]:
    """Return the words of those secrets that the present person may open, by their ids."""
    read = cache(partial(open_text, vault=desk.vault, actor=Actor(identity().actor, "review")))
    quotations = {}
    for listed in secrets:
        if not listed.passage:
            continue
        with desk.units() as uow:
            title = name_documents(listed.secret.case, uow)[listed.passage.origin.document]
        _, card = _start_card(listed.passage, title, read)
        quotations[listed.secret.id] = f"All of {card.words}" if card.is_file else card.words
    return quotations


def _start_card(
    passage: CasePassage, title: str, read: Callable[[Item], str]
) -> tuple[object, SecretCard]:
    """Return what is equal for all withholdings of the same thing, and a card with its words."""
    origin = passage.origin
    if origin.whole:
        return origin.document, SecretCard(title, is_file=True)
    if origin.takes_file:
        return origin.item, SecretCard(f"{title}: {name_file(passage.item)}", is_file=True)
    words = " ".join(read(passage.item)[origin.start : origin.end].split())
    sameness = tuple(WORD.findall(fold_case(words)))
    if passage.secret.kind is SecretKind.FILE:  # a passage of many pages
        words = shorten_words(words)
    return sameness, SecretCard(words)


def _list_reworded_guesses(listed: PaperSecret, wording: Wording, file: CheckedFile) -> list[Guess]:
    """Return the reworded sentences that may retell a secret. Only the author's were ranked."""
    guesses = []
    for start, end in file.list_reworded():
        sentence = "".join(file.quote(start, end, listed.readers[0]))
        paragraph = file.name_paragraph(start, end)
        if paragraph and may_retell(wording, sentence):
            guesses.append(Guess(sentence, paragraph))
    return guesses


def _list_guesses(listed: PaperSecret, file: CheckedFile, uow: UnitOfWork) -> Iterator[Guess]:
    """Yield what the second reader is asked about first, and then the likeliest other sentences."""
    item, secret_id = file.item, listed.secret.id
    hits = uow.find(SecretHit, item=item.id, secret=secret_id)
    doubts = sorted(list_doubts(hits, uow.find(Passage, case=item.case, item=item.id)))
    found = [Alike(item.id, place.start, place.end) for _, place in doubts]
    found += list_open_likenesses(item.case, uow, [secret_id])
    for alike in found:
        if alike.item != item.id:
            continue
        if alike.page or alike.end == TO_THE_END:
            yield Guess(f"A picture on page {alike.page}" if alike.page else name_file(item), "")
        elif paragraph := file.name_paragraph(alike.start, alike.end):
            sentence = file.quote(alike.start, alike.end, listed.readers[0])
            yield Guess("".join(sentence), paragraph)
