"""Says who reads dates and ages as written, beside the reviewer, in each file of a case.

A register as it is opened gives them to nobody else. Only these functions change that, so a route
that does not call them shows less, never more.
"""

from dataclasses import replace

from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.recipients.policy import PACK_READERS
from services.redaction.domain.records import CaseRegister, Item, Review
from services.redaction.domain.register.entries import Register
from services.redaction.handlers.documents.papers.own_papers import is_paper_file
from shared.domain.copies.audience import AudienceKind
from shared.domain.document_names import IMPROVEMENTS, REASONS_NOT_PUBLISHED, REPORT
from shared.ports.unit_of_work import UnitOfWork
from shared.web.titles import titles_of

_COPIES_THAT_OTHERS_GET = {
    # An agency that checks a draft's facts opens the partners' copy.
    REPORT: frozenset({AudienceKind.PARTNER}),
    IMPROVEMENTS: frozenset({AudienceKind.PARTNER}),
    # The Department for Education is sent the Panel's copy.
    REASONS_NOT_PUBLISHED: frozenset({AudienceKind.PANEL}),
    # Until intake has said what a paper is, it may be any of these.
    "": PACK_READERS,
}
"""By a paper's purpose, the copies that have no exact dates because somebody else reads them."""


def apply_to_pack(register: Register, case_record: CaseRegister) -> Register:
    """Return the register as it applies to what only the Panel and the partners read."""
    return replace(
        register, exact_dates_for=PACK_READERS if case_record.exact_dates else frozenset()
    )


def apply_to_records(register: Register, case_record: CaseRegister) -> Register:
    """Return the register as it applies to the agencies' records of a case."""
    register = apply_to_pack(register, case_record)
    return replace(register, dates_as_written=bool(case_record.dates_as_written))


def apply_to_file(register: Register, item: Item, uow: UnitOfWork) -> Register:
    """Return the register as it applies to one file, which may be a paper of the partnership."""
    register = apply_to_records(register, uow.get(CaseRegister, item.case))
    if is_paper_file(item, uow):
        register = replace(register, dates_as_written=False)
    if register.exact_dates_for and uow.get(Review, item.document).agency == PARTNERSHIP:
        purpose = titles_of([item.document], uow)[item.document].purpose
        passed_on = _COPIES_THAT_OTHERS_GET.get(purpose, frozenset())
        register = replace(register, exact_dates_for=register.exact_dates_for - passed_on)
    return register
