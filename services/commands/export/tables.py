"""How tables are exported. A table or plain column that is not named here goes as it is.

The exceptions fail closed: a column of bytes is left out until it is declared, and so is any column
whose name suggests a credential.
"""

import re

_CREDENTIALS = """
    api_token invitation known_device pack_link reviewer_token session throttle work_account"""
_KEYS = "case_key index_key unmoved_key"
_WORKING = """
    applied_change case_fact chronology_copy chronology_file file_findings file_terms holder
    index_segment item_print last_look log_state membership_facts page_copy passage_answer
    person_access question_fact reading_place reopening search_index upload_part deferred_work
    change_token page_starts roles_fact roles_version likeness sealed_words sealed_passage
    approved_copy closed_item twin_fact wrong_file_fact left_out_sentences copy_search
    safeguard_outage conversion_fact pause_note awaited_answer routine term_index"""
PRIVATE_NOTES = frozenset({"marked_passage", "reader_note", "row_note"})
OMITTED_TABLES = frozenset(f"{_CREDENTIALS} {_KEYS} {_WORKING}".split())

_CREDENTIAL = re.compile("password|totp|recovery|digest|token|salt|email_index|idempotency")
_OMITTED_COLUMNS = frozenset(
    {"object.header", "log_leaf.leaf_hash", "log_leaf.path", "log_leaf.checkpoint"}
    | {"message.sealed_passage"}  # a quotation, which its copy may have lost since
    | {"edition.sealed_stops"}  # words of a source, for the officer who mends its copy
    | {"name_choice.name_key"}  # a keyed hash, which says nothing without the case's key
    | {"case_register.sealed_linked_incidents"}  # facts of other cases
)

SEALED_TEXT = {
    "appointment.sealed_post": "signatory-post",
    "case_decision.sealed_words": "redaction-selected-words",
    "case_seat.sealed_body": "seat-body",
    "clock_fact.sealed_reason": "clock-reason",
    "clock_fact.sealed_reference": "sin-reference",
    "document.sealed_name": "file-name",
    "edition.sealed_title": "redaction-file-title",
    "edition_fact.sealed_order": "edition-order",
    "edition_fact.sealed_title": "edition-title",
    "extension.sealed_reason": "extension-reason",
    "file_title.sealed": "redaction-file-title",
    "guest.sealed_mobile": "guest-mobile",
    "message.sealed": "message",
    "message.sealed_answer": "message",
    "pack.sealed_reference": "sin-reference",
    "pack_draft.sealed_reference": "sin-reference",
    "person.sealed_email": "person-email",
    "person.sealed_name": "person-name",
    "request.sealed_asked": "request-asked",
    "request_details.sealed_contact": "request-contact",
    "rewording.sealed": "redaction-rewording",
    "risk_answer.sealed_note": "redaction-risk-note",
    "selection.sealed_note": "redaction-sent-back-note",
    "send_back.sealed_note": "redaction-sent-back-note",
    "team_member.sealed_post": "signatory-post",
    "team_seat.sealed_body": "seat-body",
    "term_decision.sealed_role": "redaction-role",
    "upload.sealed_name": "file-name",
    "word_decision.sealed_word": "redaction-listed-word",
}
"""The purpose that each column is sealed for. Purposes are a stored format and never change."""
SEALED_JSON = {
    "agency_contact.sealed_details": "agency-contact",
    "asked_agencies.sealed": "redaction-asked-agencies",
    "case_record.sealed": "case-record",
    "case_register.sealed_labels": "redaction-labels",
    "decision_draft.sealed": "decision-draft",
    "dispatch.sealed": "dispatch",
    "draft.sealed": "draft",
    "nil_return.sealed_systems": "systems-searched",
    "passed_words.sealed": "passed-words",
    "pool_reviewer.sealed": "pool-entry",
    "sealed_secret.sealed": "redaction-secret",
    "threshold.sealed": "threshold",
}
SEALED = SEALED_TEXT | SEALED_JSON
CLEAR_JSON = frozenset({"case_destruction.certificate", "log_leaf.body", "receipt.body"})
FILE_NAMES = frozenset({"file-name", "redaction-file-title", "edition-title", "edition-order"})
"""Purposes that stay sealed for a withdrawn document, which may be another child's."""

CASE_COLUMNS = {
    "contact": "sealed_under",
    "linked_case": "review",
    "linked_register": "review",
    "person": "sealed_under",
}
"""Where a row names its case, if not in ``case`` or at the start of its key."""
PARENTS = {
    "advocate_fact": ("id", "membership_facts", "person"),
    "download_rule": ("id", "release", "id"),
    "marked_passage": ("release", "release", "id"),
    "page_check": ("document", "review", "id"),
    "reader_note": ("release", "release", "id"),
    "request_email": ("request", "request", "id"),
}
"""Rows that have the case of another: their column, and the table and column that it refers to."""


def is_omitted(table: str, column: str) -> bool:
    """Whether a column holds a credential, a key or a working value."""
    return bool(_CREDENTIAL.search(column)) or f"{table}.{column}" in _OMITTED_COLUMNS
