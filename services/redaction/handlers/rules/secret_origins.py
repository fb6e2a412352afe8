"""Lists the passages that a case withholds, and announces when what it hides has changed."""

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

_LONGEST_PASSAGE = 10_000  # characters: a longer one is treated as a whole file is
_SHORTEST_LEFT_OUT = 20  # characters: "Yours sincerely" is left out only where it stands


def list_withheld(case: str, uow: UnitOfWork) -> list[Secret]:
    """Return the withheld passages of a case and, for a national review, of its linked cases."""
    secrets = list(_list_own_secrets(case, uow))
    for link in uow.find(LinkedRegister, review=case):
        secrets += [_drop_labels(secret) for secret in _list_own_secrets(link.case, uow)]
    # A correction can carry one passage to several places, which are all the same secret.
    secrets_by_id = {secret.id: secret for secret in secrets}
    return list(secrets_by_id.values())


def _drop_labels(secret: Secret) -> Secret:
    """Return a linked case's secret with "FAMILY" in place of each "FAMILY:<label>".

    A relative's label means nothing in another case, so there it stands for every relative.
    """
    kinds = {audience.partition(":")[0] for audience in secret.audiences}
    return replace(secret, audiences=tuple(sorted(kinds)))


def _list_own_secrets(case: str, uow: UnitOfWork) -> Iterator[Secret]:
    """Yield the passages of each document's last version that was read, even if it was withdrawn.

    A passage that an officer wants to lift is among them until a second reader agrees.
    """
    passages = [*uow.find(LiftedPassage, case=case), *uow.find(Passage, case=case, repeat=False)]
    if not passages:
        return
    # The pairs are sorted, so each document ends up with its highest version.
    last_versions = dict(sorted(uow.tally(Item, ("document", "version"), case=case)))
    taken_over = _list_taken_over(case, set(last_versions), uow)
    for passage in passages:
        if passage.reason == LEFT_OUT and 0 < passage.end - passage.start < _SHORTEST_LEFT_OUT:
            continue
        is_last_version = passage.version == last_versions[passage.document]
        is_current = is_last_version and passage.document not in taken_over
        if is_current or isinstance(passage, LiftedPassage):
            yield _describe_passage(passage, _find_origin(passage, passages))


def _list_taken_over(case: str, read_documents: set[str], uow: UnitOfWork) -> set[str]:
    """Return the replaced documents whose passages a later version has taken over.

    Until that version has been read, the replaced document's passages stay in force.
    """
    superseded = set()
    carried_over = set()
    reviews = uow.tally(Review, ("id", "state", "replaces", "carried_from"), case=case)
    for document, state, replaces, carried_from in reviews:
        if state == ReviewState.SUPERSEDED:
            superseded.add(document)
        if document not in read_documents:
            continue
        if carried_from is None:  # An earlier release read it, and did not record this.
            carried_over.add(replaces)
        else:
            carried_over.add(carried_from)
    return superseded & carried_over


def _find_origin(passage: Passage, passages: Sequence[Passage]) -> Passage:
    """Return the passage whose place holds the secret's words.

    A ``lost`` passage has no place in its own version, so the one first chosen stands for it.
    """
    if passage.lost:
        for earlier in passages:
            if earlier.id == passage.secret:
                return earlier
    return passage


def _describe_passage(passage: Passage, origin: Passage) -> Secret:
    kind = SecretKind.PASSAGE
    if origin.whole or origin.end - origin.start > _LONGEST_PASSAGE:
        kind = SecretKind.FILE
    return Secret(
        id=passage.secret or passage.id,
        case=passage.case,
        kind=kind,
        origin=origin.id,
        document=passage.document,
        audiences=passage.audiences,
        reason=passage.reason,
        added_by=passage.withheld_by,
        added_at=passage.withheld_at,
        shown_to=passage.shown_to,
    )


def find_origins(ids: Sequence[str], uow: UnitOfWork) -> list[Passage]:
    """Return the passages with these ids, including those that an officer wants to lift."""
    return [*uow.find(Passage, id=ids), *uow.find(LiftedPassage, id=ids)]


def announce_secrets(case: str, uow: UnitOfWork, *, own_roles: bool = True) -> None:
    """Have the documents and typed text of a case, and of its national reviews, checked again.

    Professionals' roles are checked again too, in the case itself only if ``own_roles`` is set.
    """
    national_reviews = [link.review for link in uow.find(LinkedRegister, case=case)]
    for affected in (case, *national_reviews):
        version = _raise_version(affected, uow)
        uow.emit(
            "secrets.changed",
            case=affected,
            aggregate=f"{affected}.secrets",
            body={"version": version},
        )
        if own_roles or affected != case:
            announce_roles(affected, uow)


def _raise_version(case: str, uow: UnitOfWork) -> int:
    """Count one more change to the case's secrets, and return the new count."""
    stored = uow.find(SecretsVersion, id=case)
    if not stored:
        uow.add(SecretsVersion(case, 1))
        return 1
    version = stored[0].version + 1
    uow.save(replace(stored[0], version=version))
    return version


def announce_older_secrets(units: UnitOfWorkFactory) -> None:
    """Apply to each whole case, once, what release 0.2.0 kept for single documents."""
    with units() as uow:
        with_secrets = {*uow.tally(Passage, ("case",)), *uow.tally(CaseDecision, ("case",))}
        announced = uow.tally(SecretsVersion, ("id",))
        for (case,) in sorted(with_secrets.difference(announced)):
            announce_secrets(case, uow)
        uow.commit()
