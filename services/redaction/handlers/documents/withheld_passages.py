"""What is withheld in one document, and from whom."""

import hashlib
from collections.abc import Callable, Sequence

from services.redaction.domain.records import Review
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Replacement
from services.redaction.domain.withholding.withheld import Passage, concerns, withheld_in
from shared.contracts.envelope import canonical
from shared.domain.copies.audience import Audience
from shared.ports.unit_of_work import UnitOfWork


def passages_of(review: Review, uow: UnitOfWork) -> list[Passage]:
    """What is withheld in the version under review, in the order of the text."""
    found = uow.find(Passage, document=review.id, version=review.version)
    return sorted(found, key=lambda one: (not one.whole, one.item, one.start, one.id))


def withheld_hash(review: Review, audience: str, uow: UnitOfWork) -> tuple[str, ...]:
    """What to add to the hash of decisions for one audience: nothing if nothing is withheld."""
    body = sorted(
        [one.item, one.start, one.end, one.whole, one.reason]
        for one in passages_of(review, uow)
        if concerns(one, Audience.parse(audience)) and not one.implied
    )
    return (
        (f"withheld-{hashlib.sha256(canonical({'passages': body})).hexdigest()}",) if body else ()
    )


def withheld_from(
    audience: Audience,
    item: str,
    passages: Sequence[Passage],
    register: Register,
    text_of: Callable[[str], str],
) -> list[Replacement]:
    """What an audience does not get of one file; ``text_of`` opens a file's text by its id."""
    theirs = [one for one in passages if concerns(one, audience, register)]
    if not theirs:
        return []
    files = {item, *(one.item for one in theirs if not one.whole)}
    return withheld_in(item, theirs, audience, {one: text_of(one) for one in files})
