"""The labels of a case's identity register, which requests and relatives' accounts refer to."""

from services.intake.domain.register_people import RegisterNote
from shared.ports.unit_of_work import UnitOfWork


def labels_of(case: str, uow: UnitOfWork) -> tuple[str, ...]:
    """The labels of the register's people, children first; asks nothing of the vault."""
    return tuple(label for note in uow.find(RegisterNote, id=case) for label in note.labels)
