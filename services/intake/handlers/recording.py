"""Where a record is made, and by whom."""

from dataclasses import dataclass, field

from services.intake.domain.cases import Case
from services.intake.handlers.desk import Desk
from shared.domain.access.policy import Action, Subject, Target, allows
from shared.ports.unit_of_work import UnitOfWork


@dataclass(frozen=True, slots=True)
class Recording:
    """Where a record is made, by whom, and the ports. ``request`` is empty on a case itself."""

    case: str
    by: str
    uow: UnitOfWork
    desk: Desk
    request: str = ""
    subject: Subject = field(default_factory=Subject)
    """Who asks. Without one, nothing is shown that waits for a check."""
    changes: str = ""
    """While a record is added: the id of the record that its writer chose to change."""

    @property
    def reference(self) -> str:
        """What people call the case."""
        return self.uow.get(Case, self.case).reference

    @property
    def manages(self) -> bool:
        """Whether who asks is a manager of the case."""
        return allows(self.subject, Action.CASE_MANAGE, Target(case=self.case))

    @property
    def reads_unchecked(self) -> bool:
        """Whether who asks is a manager or a partner, who read the names in typed text."""
        return allows(self.subject, Action.DECISION_SEE, Target(case=self.case))
