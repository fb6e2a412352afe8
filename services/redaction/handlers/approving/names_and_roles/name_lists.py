"""The manager's choice of the names that one reviewer may know, and a second reader's agreement."""

from collections.abc import Collection
from dataclasses import dataclass, replace
from datetime import datetime

from services.redaction.domain.case_table.terms import derive_id
from services.redaction.domain.recipients.name_choices import NameChoice
from services.redaction.domain.register.entries import Register
from services.redaction.handlers.approving.names_and_roles.name_offers import (
    Offer,
    index_names,
    list_offers,
)
from services.redaction.handlers.rules.case_table.case_terms import load_terms
from services.redaction.handlers.rules.name_changes import (
    announce_awaited,
    list_reviewers,
    list_reviewers_secrets,
    note_name_changes,
)
from shared.domain.errors import Conflict, Invalid, Refused
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry, Vault

_CHANGED = "This list has changed since you opened the page. Check it again."


@dataclass(frozen=True, slots=True)
class NameList:
    """One reviewer's list as it stands. ``secrets`` are those that are kept from her."""

    case: str
    membership: str
    reviewer: str
    offers: list[Offer]
    choices: list[NameChoice]
    secrets: set[str]

    @property
    def standing(self) -> dict[str, NameChoice]:
        """The choices that still find their name, by label."""
        offered = index_names(self.offers)
        return {choice.label: choice for choice in self.choices if choice.name_key in offered}

    @property
    def waits(self) -> bool:
        """Whether any choice has no agreement."""
        return any(not choice.agreed_by for choice in self.choices)

    @property
    def choice_version(self) -> str:
        """What a manager's form names, so that it cannot overrule a change that she did not see."""
        return derive_id(self.membership, [choice.id for choice in self.choices])

    @property
    def agreement_version(self) -> str:
        """What a second reader's form names: the names, their warnings and the secrets."""
        standing = self.standing
        shown = [
            (standing[offer.label].id, offer.withheld_for)
            for offer in self.offers
            if offer.label in standing
        ]
        return derive_id(self.choice_version, shown, sorted(self.secrets))


def load_name_list(
    case: str,
    reviewer: str,
    register: Register,
    doubted: Collection[str],
    uow: UnitOfWork,
    vault: Vault,
) -> NameList:
    """Return a reviewer's list. Raises Conflict ``names-not-offered`` if she can have none.

    ``doubted`` are the labels of children who may belong to another case. Of those, only a name
    that she reads already is listed, so that it can be taken away.
    """
    memberships = [key for key, person in list_reviewers(case, uow).items() if person == reviewer]
    if not memberships:
        raise Conflict("names-not-offered", "This reviewer cannot be given names.")
    # The secrets are read first, so that a new one cannot be agreed to without its warning.
    secrets = list_reviewers_secrets(case, uow)
    loaded = load_terms(case, uow, vault, entries=[entry.label for entry in register.entries])
    choices = uow.find(NameChoice, case=case, membership=memberships, order_by="id")
    agreed = {choice.name_key for choice in choices if choice.agreed_by}
    offers = []
    for offer in list_offers(register, loaded, uow, vault):
        if offer.label not in doubted:
            offers.append(offer)
        elif read := {key: name for key, name in offer.names.items() if key in agreed}:
            offers.append(replace(offer, names=read))
    return NameList(
        case=case,
        membership=memberships[0],
        reviewer=reviewer,
        offers=offers,
        choices=choices,
        secrets=secrets,
    )


def choose_names(
    names: NameList,
    name_keys: Collection[str],
    *,
    version: str,
    person: str,
    now: datetime,
    uow: UnitOfWork,
    vault: Vault,
) -> None:
    """Make these the chosen names. Any other goes at once, and a new one waits for agreement.

    Raises Conflict ``names-changed`` for a form that is out of date, and Invalid ``names-several``
    for two names of one person.
    """
    offered = index_names(names.offers)
    wanted = set(name_keys)
    if version != names.choice_version or not wanted <= offered.keys():
        raise Conflict("names-changed", _CHANGED)
    if len({offered[name_key].label for name_key in wanted}) < len(wanted):
        raise Invalid("names-several", "Choose one name for each person")

    for choice in names.choices:
        if choice.name_key not in wanted:
            _remove_choice(names, choice, person, uow, vault)
    for name_key in sorted(wanted - {choice.name_key for choice in names.choices}):
        offer = offered[name_key]
        choice = NameChoice(
            id=new_id("name"),
            case=names.case,
            membership=names.membership,
            label=offer.label,
            name_key=name_key,
            is_registered=offer.is_registered,
            chosen_by=person,
            chosen_at=now,
        )
        uow.add(choice)
        _log_change("chosen", names, choice, person, vault)
    note_name_changes(names.case, uow)
    announce_awaited(names.case, names.membership, uow)


def agree_names(
    names: NameList,
    choice_ids: Collection[str],
    *,
    version: str,
    person: str,
    uow: UnitOfWork,
    vault: Vault,
) -> None:
    """Agree to these choices beside today's secrets, and take every other off the list.

    Raises Conflict ``names-changed`` for a form that is out of date, and Refused ``own-work`` if
    the person made one of the choices.
    """
    agreed = [choice for choice in names.standing.values() if choice.id in choice_ids]
    if version != names.agreement_version or len(agreed) != len(set(choice_ids)):
        raise Conflict("names-changed", _CHANGED)
    if any(choice.chosen_by == person for choice in agreed):
        raise Refused("own-work", "You chose some of these names. Someone else must agree to them.")

    for choice in names.choices:
        if choice not in agreed:
            _remove_choice(names, choice, person, uow, vault)
        elif not choice.agreed_by:
            uow.save(replace(choice, agreed_by=person, known_secrets=tuple(sorted(names.secrets))))
            _log_change("agreed", names, choice, person, vault)
    note_name_changes(names.case, uow)
    announce_awaited(names.case, names.membership, uow)


def list_waiting_reviewers(case: str, uow: UnitOfWork) -> set[str]:
    """Return the reviewers who have a name that waits for a second reader."""
    waiting = uow.tally(NameChoice, ("membership",), case=case, agreed_by="")
    reviewers = list_reviewers(case, uow) if waiting else {}
    return {person for membership, person in reviewers.items() if (membership,) in waiting}


def _remove_choice(
    names: NameList, choice: NameChoice, person: str, uow: UnitOfWork, vault: Vault
) -> None:
    uow.remove(NameChoice, choice.id)
    _log_change("removed", names, choice, person, vault)


def _log_change(change: str, names: NameList, choice: NameChoice, by: str, vault: Vault) -> None:
    facts = {"by": by, "reviewer": names.reviewer, "choice": choice.id, "change": change}
    entry_id = f"name.{derive_id(facts, choice.revision)}"
    vault.log(LogEntry(entry_id, "reviewer-names-changed", names.case, facts))
