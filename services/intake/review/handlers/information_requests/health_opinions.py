"""Opinions on whether health information would cause a subject access requester serious harm."""

from dataclasses import dataclass
from datetime import date, timedelta

from services.intake.domain.case_records import CaseRecord, Values
from services.intake.domain.documents.accepted import Document, DocumentName, DocumentState
from services.intake.handlers.case_records import Recording, holding, values_of
from services.intake.handlers.documents.naming import names_of
from shared.domain.calendar import add_months
from shared.domain.copies.health_holds import HEALTH_PURPOSES, HealthRule

OPINION = "information-opinion"
NO_HARM, KNOWN, HARM, AWAITED = "no-serious-harm", "known", "serious-harm", "awaited"
MONTHS_IN_DATE = 6


@dataclass(frozen=True, slots=True)
class HealthRecords:
    """For one request: its rule, the requester's opinions, and the documents that are kept back."""

    rule: HealthRule
    opinions: list[tuple[CaseRecord, Values]]
    waiting: list[DocumentName]
    harmful: list[DocumentName]


def load_health_records(
    received: CaseRecord, closure: CaseRecord | None, requests: list[str], at: Recording
) -> HealthRecords:
    """From a request's first record, its closure, and the ids of all the same person's requests.

    Of the opinions on a document the one given last counts, and no note overrules serious harm.
    What waits when a request is closed goes on waiting.
    """
    records = holding(OPINION, at.case, at.uow, about=requests)
    opinions: list[tuple[CaseRecord, Values]] = sorted(
        zip(records, values_of(records, at.desk), strict=True), key=lambda one: one[1]["on"]
    )
    documents = at.uow.find(Document, case=at.case)
    names = names_of([one.id for one in documents], at.uow)
    versions = _group_versions(documents, names)
    waiting: set[str] = set()
    for document in documents:
        if closure and document.accepted_at <= closure.recorded_at:
            own_names = versions[document.id]
            waiting.update(name.reference for name in own_names if name.purpose in HEALTH_PURPOSES)
    harmful, cleared = set[str](), dict[str, str]()
    for record, values in opinions:
        for name in (names[one] for one in values["documents"]):
            references = {version.reference for version in versions[name.id]}
            waiting |= references
            if record.outcome == HARM:
                harmful |= references
            elif record.outcome == KNOWN:
                cleared[name.id] = ""
            elif record.outcome == NO_HARM:
                harmful -= references
                if cleared.get(name.id) != "":
                    cleared[name.id] = find_last_day(date.fromisoformat(values["on"])).isoformat()
    rule = HealthRule(
        received.recorded_at, not closure, frozenset(waiting), frozenset(harmful), cleared
    )
    in_force = [
        names[d.id] for d in documents if d.state is DocumentState.ACCEPTED and d.id in names
    ]
    now = at.desk.clock.now()
    held = [one for one in in_force if rule.keeps_back(one.id, one.reference, one.purpose, now)]
    held.sort(key=lambda one: one.reference)
    return HealthRecords(
        rule,
        opinions,
        [one for one in held if one.reference not in harmful],
        [one for one in held if one.reference in harmful],
    )


def _group_versions(
    documents: list[Document], names: dict[str, DocumentName]
) -> dict[str, list[DocumentName]]:
    """Return, by a document's id, the names of all its versions.

    They share one reference, unless the file was moved to another kind of agency.
    """
    versions: dict[str, list[DocumentName]] = {}
    for document in sorted(documents, key=lambda document: document.version):
        group = versions.get(document.replaces, [])
        if document.id in names:
            group.append(names[document.id])
        versions[document.id] = group
    return versions


def find_last_day(given_on: date) -> date:
    """The last day on which an opinion is under six months old."""
    return add_months(given_on, MONTHS_IN_DATE) - timedelta(days=1)
