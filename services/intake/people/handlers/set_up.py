"""What the administrator and the manager of a new installation have still to do.

Nothing is ticked off or stored: each step is read from the people, agencies and roles there are.
"""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass

from services.intake.domain.decision.decisions import Seat
from services.intake.people.handlers import team_leavers
from services.intake.people.handlers.directory import PersonView
from services.intake.people.records import Agency, AgencyContact, CaseMembership, Person
from shared.domain.access.policy import Role
from shared.ports.unit_of_work import UnitOfWork

_TEAM = {Role.REDACTION_OFFICER: 1, Role.REDACTION_APPROVER: 1, Role.SIGNATORY: len(Seat)}


@dataclass(frozen=True, slots=True)
class SetUpStep:
    """One step; it has no ``address`` while an earlier step must come first."""

    title: str
    hint: str
    address: str
    done: bool


def list_administrator_steps(people: Sequence[PersonView]) -> list[SetUpStep]:
    """The administrator's steps, given everybody who has an account."""
    managers = [one for one in people if one.active and Role.MANAGER in one.roles]
    return [
        SetUpStep(
            "Add a partnership manager",
            "They open cases and invite everybody who works on them. Do not choose yourself",
            "/people/new",
            bool(managers),
        ),
        SetUpStep(
            "Give the manager their link",
            "This is completed when they have used it to sign in",
            f"/people/{managers[0].id}" if managers else "",
            any(one.enrolled for one in managers),
        ),
        SetUpStep(
            "Add an auditor",
            "They check who opened what. This is usually your data protection officer",
            "/people/new",
            any(one.active and Role.AUDITOR in one.roles for one in people),
        ),
    ]


def list_manager_steps(uow: UnitOfWork) -> list[SetUpStep]:
    """The managers' steps. The team may be the standing team, or have been chosen on a case."""
    agencies = [one for (one,) in uow.tally(Agency, ("id",))]
    on_cases = Counter(uow.tally(CaseMembership, ("role",)))
    team = team_leavers.list_present_members(uow)
    roles = on_cases | Counter((one.role,) for one in team if not one.deputy_for)
    return [
        SetUpStep(
            "Add the agencies that you ask for records",
            "Give each a contact. You can paste them from a spreadsheet",
            "/agencies",
            bool(uow.count(AgencyContact) or uow.count(Person, agency=agencies)),
        ),
        SetUpStep(
            "Open your first case",
            "Do this when you hear of a serious incident. Lockgate then tracks the statutory "
            "deadlines",
            "/cases/new",
            bool(on_cases),
        ),
        SetUpStep(
            "Choose your team",
            "A redaction officer, a second reader and somebody to sign for each of the 3 partners",
            "/team" if on_cases else "",
            all(roles[role.value,] >= least for role, least in _TEAM.items()),
        ),
    ]
