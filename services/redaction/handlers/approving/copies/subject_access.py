"""The copy of a file that answers a subject access request, as it is built and approved."""

from dataclasses import replace

from services.redaction.domain.reading.model import Reading
from services.redaction.domain.records import CaseRegister, Item, Proposal
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Category
from services.redaction.engine.copies.pipeline import Wanted
from services.redaction.engine.recipients.subject_access import RequestersCopy, plan_requesters_copy
from services.redaction.handlers.documents.labels import open_labels
from services.redaction.handlers.documents.second_reading.decision_hashes import is_for_requester
from shared.domain.copies.audience import Audience
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Vault


def load_requesters_copy(
    item: Item,
    reading: Reading,
    audience: Audience,
    register: Register,
    units: UnitOfWorkFactory,
    vault: Vault,
) -> RequestersCopy | None:
    """What this audience reads of a file as a requester; None if they do not get it as one."""
    if not audience.label:
        return None
    with units() as uow:
        if not is_for_requester(item, str(audience), uow):
            return None
        proposals, record = uow.find(Proposal, item=item.id), uow.get(CaseRegister, item.case)
    return plan_requesters_copy(reading, proposals, audience, register, open_labels(record, vault))


def open_to_requester(
    wanted: Wanted, item: Item, reading: Reading, units: UnitOfWorkFactory, vault: Vault
) -> Wanted:
    """A relative's edition with what a requester reads besides; any other is left as it is.

    A professional's name that was taken out everywhere is let by too: that decided its marks in
    one go, and the second reader is asked about each name.
    """
    copy = load_requesters_copy(item, reading, wanted.audience, wanted.register, units, vault)
    if copy is None:
        return wanted
    names = {reading.text[s.start : s.end] for s in copy.shown if s.category is Category.STAFF}
    if secrets := wanted.secrets:
        secrets = replace(secrets, allowed=[*secrets.allowed, *sorted(names)])
    spans = copy.leave_readable(wanted.spans)
    return replace(wanted, spans=spans, register=copy.register, secrets=secrets)
