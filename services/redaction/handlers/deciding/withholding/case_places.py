"""Places across a whole case, for an officer to go through: of a secret, or of a search."""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from itertools import islice
from typing import Any

from services.redaction.domain.marks.decisions import places_of
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.senders_words import blank_notes
from services.redaction.domain.records import (
    Edition,
    Item,
    Proposal,
    ProposalState,
    Review,
    ReviewState,
)
from services.redaction.domain.withholding.secret_records import (
    Match,
    SecretHit,
    SecretKind,
    SecretPlace,
)
from services.redaction.domain.withholding.withheld import TO_THE_END, Passage
from services.redaction.handlers.documents.case_files import (
    OPENED_AT_ONCE,
    list_files,
    open_noted_text,
    open_text,
)
from services.redaction.handlers.documents.reviews import name_documents
from services.redaction.handlers.rules.catching_up import catch_up
from services.redaction.handlers.rules.copies.closing import list_copies, name_copies
from services.redaction.handlers.rules.withholding.case_secrets import name_words
from services.redaction.handlers.rules.withholding.likenesses import Alike, list_likenesses
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, Vault

Json = dict[str, Any]
MOST_PLACES = 500
_AROUND, _LONGEST = 60, 300
_DOUBTS = {Match.SIMILAR: "Similar to a withheld passage", Match.MENTION: "Named with an informant"}


def find_hits(case: str, uow: UnitOfWork, **where: Any) -> list[SecretHit]:
    """What was found in the files that are under review now."""
    hits = [
        *uow.find(SecretHit, case=case, **where),
        *_find_words(case, where.get("secret", ()), uow),
    ]
    files = {one.id for one in list_files(case, uow)} if hits else set()
    return [one for one in hits if one.item in files]


def _find_words(case: str, secrets: Collection[str], uow: UnitOfWork) -> Iterator[SecretHit]:
    """The marks on those of the secrets that are words."""
    if not any(one.startswith(SecretKind.WORDS) for one in secrets):
        return
    for (value,) in uow.tally(Proposal, ("fingerprint",), case=case):
        if (key := name_words(case, value)) in secrets:
            for one in uow.find(Proposal, case=case, fingerprint=value):
                how = Match.SAME if one.state is ProposalState.ACCEPTED else Match.SIMILAR
                yield SecretHit(
                    "", case, key, one.document, one.item, (f"{one.start}.{one.end}.{how}",), (), ()
                )


def describe_reach(
    case: str, secrets: Collection[str], uow: UnitOfWork, closed: Sequence[str] = ()
) -> str:
    """How far these secrets reach, and which copies were withdrawn, in sentences."""
    hits = find_hits(case, uow, secret=tuple(secrets))
    places = {(hit.document, hit.item, one) for hit in hits for one in hit.places}
    sure = [document for document, _, one in places if one.certain]
    said = (
        [f"{_count(len(sure), 'place')} in {_count(len(set(sure)), 'document')}."] if sure else []
    )
    if doubts := len(places) - len(sure) + len(list_open_likenesses(case, uow, secrets)):
        said.append(f"{_count(doubts, 'other place')} may give it away.")
    found = uow.tally(Edition, ("id",), case=case, withdrawn_for=tuple(secrets))
    held_it = [edition for (edition,) in found]
    if any(secret.startswith(SecretKind.WORDS) for secret in secrets):
        held_it = list(closed)  # An edition notes only the passage for which it was withdrawn.
    if named := name_copies(list_copies(case, held_it, uow)):
        said.append(f"These copies included it and are withdrawn: {named}.")
    # A copy also closes for a new question, such as a mention of an informant.
    others = [edition for edition in closed if edition not in held_it]
    if named := name_copies(list_copies(case, others, uow)):
        told = "These copies are closed until the second reader approves them again"
        said.append(f"{told}: {named}.")
    return " ".join(said)


def list_doubts(
    hits: Iterable[SecretHit], passages: Sequence[Passage]
) -> set[tuple[str, SecretPlace]]:
    """The doubtful places that nobody has withheld, each with its file."""
    return {
        (hit.item, one)
        for hit in hits
        for one in hit.places
        if not one.certain and not _is_withheld(hit.item, one, passages)
    }


def show_places(
    case: str,
    places: Collection[tuple[str, SecretPlace]],
    units: UnitOfWorkFactory,
    vault: Vault,
    actor: Actor,
) -> Json:
    """Places, given with their files, with the words around each."""
    with units() as uow:
        wanted = {item for item, _ in places}
        files = [one for one in list_files(case, uow) if one.id in wanted]

    def select(file: Item, _text: str) -> list[SecretPlace]:
        return sorted(one for item, one in places if item == file.id)

    read = partial(open_text, vault=vault, actor=actor)
    return _list_places(case, files, select, units, vault, read)


def list_open_likenesses(
    case: str, uow: UnitOfWork, secrets: Collection[str] | None = None
) -> list[Alike]:
    """The likenesses of these passages, or of all, that nobody has withheld or is asked about."""
    if not (found := list_likenesses(case, uow, secrets)):
        return []
    items = {one.item for one in found}
    passages = uow.find(Passage, case=case, item=items)
    asked: dict[str, list[tuple[int, int]]] = defaultdict(list)
    for hit in uow.find(SecretHit, item=items):
        asked[hit.item] += [one[:2] for one in hit.places if not one.certain]
    return [
        one
        for one in found
        if not _is_withheld(one.item, SecretPlace(one.start, one.end or TO_THE_END), passages)
        and not Covered(asked[one.item]).touches(one.start, one.end)
    ]


def show_likenesses(
    case: str, found: Sequence[Alike], units: UnitOfWorkFactory, vault: Vault, actor: Actor
) -> list[Json]:
    """As places, in the order given."""
    places = show_places(
        case, {(one.item, SecretPlace(*one[1:3])) for one in found}, units, vault, actor
    )
    by_place = {(one["item"], one["start"]): one for one in places["places"]}
    return [
        by_place[one[:2]]
        | {
            "state": "Similar to a withheld picture"
            if one.page
            else "May retell a withheld passage"
        }
        | ({"words": f"A picture on page {one.page}", "after": "", "end": 0} if one.page else {})
        for one in found
        if one[:2] in by_place
    ]


def search_case(
    case: str, words: str, units: UnitOfWorkFactory, vault: Vault, actor: Actor
) -> Json:
    """Where words occur in any document of the case. The opening of each file is logged."""
    with units() as uow:
        files = list_files(case, uow)

    own: dict[Item, str] = {}

    def read(file: Item) -> str:
        text, notes = open_noted_text(file, vault, actor)
        own[file] = blank_notes(text, notes)
        return text

    def search(file: Item, _text: str) -> list[SecretPlace]:
        return [SecretPlace(*one) for one in places_of(own.pop(file), words)]

    return _list_places(case, files, search, units, vault, read)


def _list_places(
    case: str,
    files: Sequence[Item],
    find: Callable[[Item, str], Sequence[SecretPlace]],
    units: UnitOfWorkFactory,
    vault: Vault,
    read: Callable[[Item], str],
) -> Json:
    with ThreadPoolExecutor(OPENED_AT_ONCE) as pool:
        texts = zip(files, pool.map(read, files), strict=True)
        every = ((file, text, one) for file, text in texts for one in find(file, text))
        found = list(islice(every, MOST_PLACES + 1))
    # Each place is said to be redacted or not, which must be by today's decisions.
    catch_up(case, {file.document for file, _text, _place in found}, units, vault)
    with units() as uow:
        names, passages = name_documents(case, uow), uow.find(Passage, case=case)
        open_now = {one.id for one in uow.find(Review, case=case, state=ReviewState.PROPOSED)}
        out = {
            item: uow.tally(Proposal, ("start", "end"), item=item, state=ProposalState.ACCEPTED)
            for item in {file.id for file, _, _ in found}
        }
    listed = []
    for file, text, place in found[:MOST_PLACES]:
        start, end, match = place._replace(end=min(place.end, len(text)))
        taken = any(first <= start and end <= last for first, last in out[file.id])
        state = "Withheld" if _is_withheld(file.id, place, passages) else _DOUBTS.get(match, "")
        long = end - start > _LONGEST
        listed.append({
            "document": file.document, "item": file.id, "start": start, "end": end,
            "name": names[file.document] + f", part {file.path[2:]}" * (file.path != "0"),
            "before": text[max(0, start - _AROUND) : start],
            "words": text[start : min(end, start + _LONGEST)],
            "after": "" if long else text[end : end + _AROUND],
            "state": "Redacted" if taken else state, "taken_out": taken,
            "open": file.document in open_now,
        })  # fmt: skip
    return {"places": listed, "more": len(found) > MOST_PLACES}


def _is_withheld(item: str, place: SecretPlace, passages: Iterable[Passage]) -> bool:
    """A sentence counts as withheld without its full stop."""
    return any(
        one.item == item and (one.whole or (one.start <= place.start and place.end - 1 <= one.end))
        for one in passages
    )


def _count(number: int, thing: str) -> str:
    return f"{number} {thing}{'s' * (number != 1)}"
