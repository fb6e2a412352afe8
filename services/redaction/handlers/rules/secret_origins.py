"""Which passages a case withholds, and telling others when what it hides has changed."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from services.redaction.domain.linked import LinkedRegister
from services.redaction.domain.passages import LEFT_OUT, LiftedPassage, Passage
from services.redaction.domain.records import Item, Review, ReviewState
from services.redaction.domain.secret_records import Secret, SecretKind, SecretsVersion
from services.redaction.domain.workbench_records import CaseDecision
from services.redaction.handlers.rules.role_changes import announce_roles
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory

_LONGEST_PASSAGE = 10_000
_SHORTEST_LEFT_OUT = 20  # characters: "Yours sincerely" is left out only where it stands


def list_withheld(case: str, uow: UnitOfWork) -> list[Secret]:
    """The withheld passages of a case and, for a national review, of the cases that it links.

    A relative's label means nothing in another case, so there it stands for every relative.
    """
    found = list(_list_passages(case, uow))
    for link in uow.find(LinkedRegister, review=case):
        found += [
            replace(one, audiences=tuple(sorted({a.partition(":")[0] for a in one.audiences})))
            for one in _list_passages(link.case, uow)
        ]
    return list({one.id: one for one in found}.values())


def _list_passages(case: str, uow: UnitOfWork) -> Iterator[Secret]:
    """Those of each document's last version that was read, also if it was withdrawn since.

    Those of a replaced document stay until a later version has been read and has taken them over.
    """
    passages = [*uow.find(LiftedPassage, case=case), *uow.find(Passage, case=case, repeat=False)]
    if not passages:
        return
    versions = dict(sorted(uow.tally(Item, ("document", "version"), case=case)))
    reviews = uow.tally(Review, ("id", "state", "replaces", "carried_from"), case=case)
    replaced = {key for key, state, *_ in reviews if state == ReviewState.SUPERSEDED}
    replaced &= {
        before if carried is None else carried
        for key, _, before, carried in reviews
        if key in versions
    }
    for one in passages:
        if one.reason == LEFT_OUT and 0 < one.end - one.start < _SHORTEST_LEFT_OUT:
            continue
        is_newest = one.version == versions[one.document] and one.document not in replaced
        if is_newest or isinstance(one, LiftedPassage):
            chosen = (
                next((old for old in passages if old.id == one.secret), one) if one.lost else one
            )
            long = chosen.whole or chosen.end - chosen.start > _LONGEST_PASSAGE
            yield Secret(
                one.secret or one.id, case, SecretKind.FILE if long else SecretKind.PASSAGE,
                chosen.id, one.document, one.audiences, one.reason, one.withheld_by,
                one.withheld_at, one.shown_to,
            )  # fmt: skip


def find_origins(ids: Sequence[str], uow: UnitOfWork) -> list[Passage]:
    """The passages with these ids, also where an officer waits to lift them."""
    return [*uow.find(Passage, id=ids), *uow.find(LiftedPassage, id=ids)]


def announce_secrets(case: str, uow: UnitOfWork, *, own_roles: bool = True) -> None:
    """Have the documents and typed text of a case, and of its national reviews, checked again."""
    for one in (case, *(link.review for link in uow.find(LinkedRegister, case=case))):
        known = uow.find(SecretsVersion, id=one)
        version = known[0].version + 1 if known else 1
        if known:
            uow.save(replace(known[0], version=version))
        else:
            uow.add(SecretsVersion(one, version))
        uow.emit("secrets.changed", case=one, aggregate=f"{one}.secrets", body={"version": version})
        if own_roles or one != case:
            announce_roles(one, uow)


def announce_older_secrets(units: UnitOfWorkFactory) -> None:
    """Apply to each whole case, once, what release 0.2.0 kept for single documents."""
    with units() as uow:
        cases = {*uow.tally(Passage, ("case",)), *uow.tally(CaseDecision, ("case",))}
        for (case,) in sorted(cases.difference(uow.tally(SecretsVersion, ("id",)))):
            announce_secrets(case, uow)
        uow.commit()
