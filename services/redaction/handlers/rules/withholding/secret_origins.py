"""Lists the passages that a case withholds, and announces when what it hides has changed."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace

from services.redaction.domain.records import Review
from services.redaction.domain.register.linked import LinkedRegister
from services.redaction.domain.withholding.secret_records import Secret, SecretKind, SecretsVersion
from services.redaction.domain.withholding.withheld import LEFT_OUT, LiftedPassage, Passage
from services.redaction.handlers.rules.role_changes import announce_roles
from shared.ports.unit_of_work import UnitOfWork

_LONGEST_PASSAGE = 10_000  # characters: a longer one is treated as a whole file is
_SHORTEST_LEFT_OUT = 20  # characters: "Yours sincerely" is left out only where it stands


def list_withheld(case: str, uow: UnitOfWork) -> list[Secret]:
    """Return the withheld passages of a case and, for a national review, of its linked cases."""
    secrets = list(_list_own_secrets(case, uow))
    for link in uow.find(LinkedRegister, review=case):
        secrets += [_drop_labels(secret) for secret in _list_own_secrets(link.case, uow)]
    return secrets


def _drop_labels(secret: Secret) -> Secret:
    """Return a linked case's secret with "FAMILY" in place of each "FAMILY:<label>".

    A relative's label means nothing in another case, so there it stands for every relative.
    """
    kinds = {audience.partition(":")[0] for audience in secret.audiences}
    return replace(secret, audiences=tuple(sorted(kinds)))


def _list_own_secrets(case: str, uow: UnitOfWork) -> Iterator[Secret]:
    """Yield a secret for each passage that has not ended, whatever became of its document.

    A passage that an officer wants to lift is among them until a second reader agrees.
    """
    passages = [*uow.find(LiftedPassage, case=case), *uow.find(Passage, case=case, repeat=False)]
    versions_by_secret = defaultdict(list)
    for passage in passages:
        is_trivial = 0 < passage.end - passage.start < _SHORTEST_LEFT_OUT
        if not passage.ended and not (passage.reason == LEFT_OUT and is_trivial):
            versions_by_secret[passage.secret_id].append(passage)
    _sort_oldest_first(list(versions_by_secret.values()), uow)

    for versions in versions_by_secret.values():
        newest = versions[-1]
        origin = _find_origin(versions)
        if origin:
            yield _describe_passage(newest, origin)


def _sort_oldest_first(secrets: Sequence[list[Passage]], uow: UnitOfWork) -> None:
    """Sort the versions of each secret. A correction is another document, received later."""
    carried = [versions for versions in secrets if len(versions) > 1]
    if not carried:
        return
    documents = {passage.document for versions in carried for passage in versions}
    received = dict(list(uow.tally(Review, ("id", "received_at"), id=tuple(documents))))
    for versions in carried:
        versions.sort(key=lambda passage: (received[passage.document], passage.version))


def _find_origin(versions: Sequence[Passage]) -> Passage | None:
    """Return the version of a passage whose place holds the secret's words.

    A ``lost`` passage has no place in its own version, so the one first chosen stands for it.
    There is none if that was deleted with a wrong child's file.
    """
    if not versions[-1].lost:
        return versions[-1]
    for passage in versions:
        # Release 0.2.0 did not record where a lost passage came from, so it stands for itself.
        if not passage.lost or not passage.secret:
            return passage
    return None


def _describe_passage(passage: Passage, origin: Passage) -> Secret:
    kind = SecretKind.PASSAGE
    if origin.whole or origin.end - origin.start > _LONGEST_PASSAGE:
        kind = SecretKind.FILE
    return Secret(
        id=passage.secret_id,
        case=passage.case,
        kind=kind,
        origin=origin.id,
        document=passage.document,
        audiences=passage.audiences,
        reason=passage.reason,
        added_by=passage.withheld_by,
        added_at=passage.withheld_at,
        shown_to=passage.shown_to,
        for_request=passage.for_request,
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
