"""The tables of docs/roles.md: the policy table, in words for a manager."""

from functools import partial

from services.intake.people.domain import CASE_ROLES
from services.intake.people.pages.labels import ROLES
from shared.domain.access import policy
from shared.domain.access.policy import Action, Role, Scope
from tests.manual.docstrings import read_attribute_docstrings
from tests.manual.markdown import Entries, unwrap, write_table

SOURCE = "the policy table in `shared/domain/access/policy.py`"
# A form's label may end in a hint, such as "(approves redaction)".
_NAMES = {Role(value): label.partition(" (")[0] for value, label in ROLES}
_REACH = {
    Scope.CASE: "On their own cases",
    Scope.AGENCY: "For their own agency",
    Scope.SELF: "If it is their own",
    Scope.SUBMITTED: "Once the pack is sent",
    Scope.ANY: "Everywhere",
}
_SITE_WIDE = {Scope.ANY, Scope.AGENCY, Scope.SUBMITTED}


def read_parts() -> dict[str, object]:
    """Return what the template can use."""
    meanings = read_attribute_docstrings(Action)
    rows = {
        action.value: (unwrap(meanings[action.name]), _say_who_may(action), f"`{action}`")
        for action in Action
    }
    return {
        "roles": _write_roles(),
        "table": Entries(rows, partial(write_table, ("What", "Who may", "Action"))),
    }


def _write_roles() -> str:
    meanings = read_attribute_docstrings(Role)
    rows = [
        (_NAMES[role], unwrap(meanings[role.name]), _say_where_held(role), f"`{role}`")
        for role in Role
    ]
    return write_table(("Role", "What they do", "Held", "Name in the API"), rows)


def _say_where_held(role: Role) -> str:
    scopes = {scope for rules in policy.TABLE.values() for holder, scope in rules if holder is role}
    places = []
    if role in CASE_ROLES:
        places.append("on a case")
    if scopes & _SITE_WIDE:
        places.append("everywhere")
    return ", or ".join(places)


def _say_who_may(action: Action) -> str:
    sentences = _list_holders(action)
    if any(action in actions for actions in policy.GUEST_TABLE.values()):
        guests = [_NAMES[role] for role, left in policy.GUEST_TABLE.items() if action in left]
        sentences.append(f"Also as a guest: {_join_names(guests)}.")
    if action in policy._LEFT_TO_A_TOKEN:
        sentences.append("Also with a reviewer's token.")
    return "<br>".join(sentences)


def _list_holders(action: Action) -> list[str]:
    if action is Action.PUBLIC:
        return ["Anybody."]
    if action is Action.SERVICE_CALL:
        return ["Only Lockgate's own services."]
    if action in policy.OWN:
        return ["Anybody who has signed in."]
    sentences = []
    for scope, reach in _REACH.items():
        holders = [_NAMES[role] for role in Role if (role, scope) in policy.TABLE[action]]
        if holders:
            sentences.append(f"{reach}: {_join_names(holders)}.")
    return sentences


def _join_names(names: list[str]) -> str:
    return ", ".join(name if name.startswith("Panel") else name.lower() for name in names)
