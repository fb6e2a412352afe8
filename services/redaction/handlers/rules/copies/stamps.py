"""Stamps for all that a copy is compared with, so that no file is opened while they stay the same.

Whatever ``DocumentToday`` or ``LiveCopy`` comes to depend on must be in a stamp. The stateful test
compares every copy afresh after each step, and fails if a stamp missed a change.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator

from services.redaction.domain.case_table.terms import derive_id
from services.redaction.domain.marks.term_records import TermIndex
from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.papers.records import Rewording
from services.redaction.domain.passages.selection_records import LeftOutSentences, Selection
from services.redaction.domain.records import (
    CaseRegister,
    Item,
    Proposal,
    ProposalState,
    Region,
    Review,
    Spot,
)
from services.redaction.domain.withholding.secret_records import SecretHit
from services.redaction.domain.withholding.withheld import Passage
from services.redaction.handlers.rules.found_names import find_hidden_late_names
from services.redaction.handlers.rules.withholding.secret_origins import list_withheld
from shared.ports.records import ChangeToken
from shared.ports.unit_of_work import UnitOfWork


def stamp_case(record: CaseRegister) -> str:
    """Return a stamp of what may concern any copy of a case: its register and its labels."""
    return f"{record.version}.{record.labels_version or 0}"


def has_same_labels(case_stamp: str, record: CaseRegister) -> bool:
    """Return whether no label has changed since a case had this stamp, whatever its register."""
    _register, _, labels = case_stamp.partition(".")
    return labels == stamp_case(record).partition(".")[2]


def stamp_documents(case: str, documents: Collection[str], uow: UnitOfWork) -> dict[str, str]:
    """Return a stamp of each document's own state, and of the case's rules that meet it."""
    ids = sorted(documents)
    items = [item for (item,) in uow.tally(Item, ("id",), document=ids)]
    facts: dict[str, list[object]] = defaultdict(list)

    # A document's token changes with its review, its files, its marks and the names found in it.
    # The case's own token changes with the decisions that were made for the whole case.
    tokens = dict(uow.tally(ChangeToken, ("id", "token"), id=[case, *ids]).keys())
    for document in ids:
        facts[document].append(tokens.get(document))
    # A Keep is asked about unless two people agree on it for the case. So the decisions on the
    # document's own terms count, or all the case's if it has no index of those.
    kept = uow.tally(Proposal, ("document",), document=ids, state=ProposalState.REJECTED)
    with_keeps = [document for (document,) in kept]
    followed = dict(uow.tally(TermIndex, ("id", "followed"), id=with_keeps).keys())
    for document in with_keeps:
        facts[document].append(followed.get(document) or tokens.get(case))

    for passage in uow.find(Passage, document=ids):
        facts[passage.document].append(passage)
    for box in uow.find(Region, item=items):
        facts[box.document].append(box)
    for document, spot in uow.tally(Spot, ("document", "id"), document=ids):
        facts[document].append(spot)

    for document, fact in _list_selection_facts(case, ids, uow):
        facts[document].append(fact)

    # A guess that a word is a name pauses a copy once somebody redacts it in another document.
    for document, questions in find_hidden_late_names(case, ids, uow).items():
        facts[document].append(sorted(questions))

    secrets = {secret.id: secret for secret in list_withheld(case, uow)}
    for document, *wording in uow.tally(Rewording, ("document", "id", "revision"), document=ids):
        # A typed wording is held to all the words and passages that the case hides.
        facts[document].append((wording, tokens.get(case), sorted(map(repr, secrets.values()))))
    for hit in uow.find(SecretHit, item=items):
        facts[hit.document].append((hit.found, secrets.get(hit.secret)))
    # The people whom an informant's passage names are asked about wherever they are mentioned.
    informants = [secret for secret in secrets.values() if secret.reason == "informant"]

    return {
        document: derive_id(sorted(map(repr, [*facts[document], *informants]))) for document in ids
    }


def _list_selection_facts(
    case: str, ids: list[str], uow: UnitOfWork
) -> Iterator[tuple[str, object]]:
    """Yield, with its document, each fact about the passages that were chosen for relatives."""
    taken_back: dict[str, list[str]] = defaultdict(list)
    hashed = uow.tally(
        LeftOutSentences, ("audience", "taken_back", "taken_back_passages"), case=case
    )
    for audience, sentences, passages in hashed:
        taken_back[audience] += [*(sentences or ()), *(passages or ())]

    columns = ("document", "id", "audience", "officers", "revision", "has_unasked")
    selections = uow.tally(Selection, columns, document=ids)
    for document, selection, audience, officers, revision, has_unasked in selections:
        if has_unasked:
            yield document, (selection, "unasked")
        if officers:  # A selection without them shapes no copy.
            yield document, (selection, revision)
        # A record that was approved for a relative has a selection, whoever chose the passages.
        if taken_back[audience]:
            yield document, derive_id(sorted(taken_back[audience]))
    # A paper is asked about wherever it repeats what was left out of a record.
    if left_out := sorted(uow.tally(LeftOutSentences, ("id", "revision"), case=case)):
        for (document,) in uow.tally(Review, ("id",), id=ids, agency=PARTNERSHIP):
            yield document, left_out
