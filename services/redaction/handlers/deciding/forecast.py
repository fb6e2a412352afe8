"""What a change of the register would withdraw, worked out before it is saved.

Only the register's own values are sought, which is quick enough for a page. Reading the documents
again with every detector, after saving, has the last word.
"""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from services.redaction.detectors.base import detect
from services.redaction.detectors.registered.matcher import REGISTERED
from services.redaction.detectors.registered.naming import NAME
from services.redaction.domain._copy_comparison import MAY_HAVE_LEFT
from services.redaction.domain.decisions import Covered, accepted_spans, is_unsure
from services.redaction.domain.labels import Labeller
from services.redaction.domain.person_labels import make_way, owned
from services.redaction.domain.records import CaseRegister, Edition, EditionState
from services.redaction.domain.register import Entry, Register
from services.redaction.domain.spans import Span
from services.redaction.engine.verifier_matches import with_disputed
from services.redaction.handlers.documents.case_files import open_text
from services.redaction.handlers.documents.labels import open_labels
from services.redaction.handlers.documents.outdated import (
    SharedFile,
    labelled_otherwise,
    shared_files,
)
from services.redaction.handlers.documents.stored_register import open_register
from services.redaction.handlers.documents.withdrawals import LIVE, showing_more
from services.redaction.handlers.reading._report_names import (
    check_report_names,
    differs_only_in_report_names,
)
from services.redaction.handlers.reading.counted_days import check_counting
from services.redaction.handlers.reading.registers import checked_register
from services.redaction.handlers.reading.relatives_labels import list_labels_passed_on
from shared.domain.audience import Audience
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Actor, Vault

_REGISTERED = with_disputed(partial(detect, detectors=(REGISTERED,)))


def would_withdraw(
    case: str,
    untrusted_text: str,
    base_version: int,
    *,
    units: UnitOfWorkFactory,
    vault: Vault,
    actor: Actor,
) -> list[Edition]:
    """The editions that saving this register would withdraw or stop. Raises as saving does."""
    with units() as uow:
        record = uow.get(CaseRegister, case)
    before = open_register(record, vault, actor).register
    after = checked_register(untrusted_text, record, before, base_version)
    with units() as uow:
        check_report_names(after, before, uow, vault)
        check_counting(record, before, after, uow)
        if differs_only_in_report_names(before, after):
            return []
        files = shared_files(uow, case=case)
        found = showing_more(case, before, after, uow)
        passed_on = list_labels_passed_on(case, before, after, uow)
        found += uow.find(Edition, case=case, audience=passed_on, state=LIVE)
    found += [one for file in files for one in file.editions if one.state is EditionState.APPROVED]
    labels = open_labels(record, vault)
    moved = Labeller(labels.assigned)
    make_way(moved, after)
    found += labelled_otherwise(files, after, labels, moved, vault, actor)
    if _sought(before) != _sought(after):
        for file in files:
            if text := open_text(file.item, vault, actor):
                found += _list_showing_new_matches(file, text, before, after, moved)
    return list({one.id: one for one in found}.values())


def _list_showing_new_matches(
    file: SharedFile, text: str, before: Register, after: Register, labels: Labeller
) -> list[Edition]:
    """Return the editions of a file that the new register's matches would close."""
    spans = _spans_after(file, text, before, after)
    # A doubtful match closes no copy for the Panel or the public.
    decided = set(accepted_spans(file.proposals))
    certain = [
        span
        for span in spans
        if span in decided or span.detector != NAME or not is_unsure(NAME, span.confidence)
    ]
    by_certain = set(file.written_otherwise(text, after, labels, spans=certain))
    return [
        edition
        for edition in file.written_otherwise(text, after, labels, spans=spans)
        if edition in by_certain or Audience.parse(edition.audience).kind not in MAY_HAVE_LEFT
    ]


def _sought(register: Register) -> set[Entry]:
    return {replace(entry, keep_for=(), name_for=(), report_name="") for entry in register.entries}


def _spans_after(file: SharedFile, text: str, before: Register, after: Register) -> list[Span]:
    """What is out of a file, with the matches of the new register in place of the old one's."""
    old, new = (
        {span for span in _REGISTERED(text, register) if span.detector == NAME}
        for register in (before, after)
    )
    same = {(*span[:4], span.entry) for span in old} & {(*span[:4], span.entry) for span in new}
    gained = sorted(span for span in new if (*span[:4], span.entry) not in same)
    lost = Covered(span[:2] for span in old if (*span[:4], span.entry) not in same)
    taken = [
        span._replace(entry="", detector="", label=span.category.title())
        if span.detector == NAME and lost.touches(span.start, span.end)
        else span
        for span in accepted_spans(file.proposals)
    ]
    return sorted([*gained, *owned(taken, gained)])
