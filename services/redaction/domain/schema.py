"""The tables in which the redaction service keeps its records."""

from services.redaction.domain.copies.approved import APPROVED_COPY
from services.redaction.domain.detection.found_names import RECORDS as FINDINGS_RECORDS
from services.redaction.domain.marks.term_records import RECORDS as TERM_RECORDS
from services.redaction.domain.marks.workbench_records import WORKBENCH_RECORDS
from services.redaction.domain.papers.authorship import AuthorList, Authorship
from services.redaction.domain.papers.records import PAPER_RECORDS
from services.redaction.domain.passages.selection_records import SELECTION_RECORDS
from services.redaction.domain.recipients.case_reading import CaseReading
from services.redaction.domain.records import (
    CaseRegister,
    CheckedText,
    Edition,
    Item,
    ItemPrint,
    PageCheck,
    Proposal,
    Region,
    Review,
    RiskAnswer,
    Spot,
)
from services.redaction.domain.register.linked import LinkedRegister
from services.redaction.domain.typed_text.passed_words import PassedWords
from services.redaction.domain.withholding.secret_records import SECRET_RECORDS
from services.redaction.domain.withholding.withheld import LiftedPassage, Passage
from shared.ports.records import CHANGE_TOKENS, Record

RECORDS = (
    Record(CaseRegister, "case_register"),
    Record(Authorship, "authorship", indexed=(("case",),)),
    Record(AuthorList, "author_list"),
    Record(CaseReading, "case_reading"),
    Record(LinkedRegister, "linked_register", indexed=(("review",), ("case",))),
    Record(Review, "review", indexed=(("case", "state"),), tracked_by="id"),
    Record(
        Item,
        "item",
        unique=(("document", "version", "path"),),
        indexed=(("case",),),
        tracked_by="document",
    ),
    Record(
        Proposal,
        "proposal",
        indexed=(
            ("item", "start"),
            ("document",),
            ("case", "fingerprint"),
            ("case", "detector"),
            ("case", "state", "document"),
        ),
        tracked_by="document",
    ),
    Record(Region, "region", indexed=(("item",),)),
    Record(PageCheck, "page_check", indexed=(("document",),)),
    Record(ItemPrint, "item_print", indexed=(("case",),), tracked_by="document"),
    CHANGE_TOKENS,
    Record(Spot, "spot", indexed=(("item",), ("document",), ("case",))),
    Record(RiskAnswer, "risk_answer", indexed=(("document", "version"),)),
    Record(CheckedText, "checked_text", indexed=(("case",),)),
    Record(PassedWords, "passed_words", indexed=(("case",),)),
    Record(Passage, "passage", indexed=(("document", "version"), ("case",))),
    Record(LiftedPassage, "lifted_passage", indexed=(("case",),)),
    *WORKBENCH_RECORDS,
    *SECRET_RECORDS,
    *FINDINGS_RECORDS,
    *TERM_RECORDS,
    *SELECTION_RECORDS,
    *PAPER_RECORDS,
    APPROVED_COPY,
    Record(
        Edition,
        "edition",
        unique=(("item", "audience", "version", "decisions"),),
        indexed=(("document",), ("case", "audience"), ("case", "state")),
    ),
)
