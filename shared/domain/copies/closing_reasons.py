"""Why today's rules close a copy. Redaction decides it, and the other services act on the code."""

from enum import StrEnum


class ClosingReason(StrEnum):
    """The ``reason`` of an ``edition.withdrawn`` event that follows from a change of rules."""

    READ_AGAIN = "read-again"
    FILES_CHANGED = "files-changed"
    RECIPIENT_CHANGED = "recipient-changed"
    PAGE_NOT_CHECKED = "page-not-checked"
    PASSAGE_WITHHELD = "passage-withheld"
    PASSAGE_LEFT_OUT = "passage-left-out"
    PASSAGE_UNASKED = "passage-unasked"
    COMMENTS_SHOWN = "comments-shown"
    PASSAGE_LIFTED = "passage-lifted"
    REGISTER_CHANGED = "register-changed"
    MORE_TAKEN_OUT = "more-taken-out"
    LABEL_CHANGED = "label-changed"
    NEW_QUESTION = "new-question"
    TITLE_IDENTIFIES = "title-identifies"
    COPY_UNREADABLE = "copy-unreadable"
    DECISIONS_CHANGED = "decisions-changed"


IN_WORDS: dict[str, str] = {
    ClosingReason.READ_AGAIN: "the document is being read again",
    ClosingReason.FILES_CHANGED: "a file of the document was held back, or can now be read",
    ClosingReason.RECIPIENT_CHANGED: "the register gives this recipient's label to somebody else",
    ClosingReason.PAGE_NOT_CHECKED: "an officer must look at a page again",
    ClosingReason.PASSAGE_WITHHELD: "a passage of the document is now withheld from this recipient",
    ClosingReason.PASSAGE_LEFT_OUT: "the copy shows a passage that is now left out for a relative",
    ClosingReason.PASSAGE_UNASKED: "the copy shows a passage that nobody was asked about",
    ClosingReason.COMMENTS_SHOWN: "an earlier version of Lockgate printed the PDF's comments in it",
    ClosingReason.PASSAGE_LIFTED: "an officer wants this recipient to read a withheld passage",
    ClosingReason.REGISTER_CHANGED: "the register changed",
    ClosingReason.MORE_TAKEN_OUT: "the copy shows something that is now redacted",
    ClosingReason.LABEL_CHANGED: "a label in the copy changed",
    ClosingReason.NEW_QUESTION: "there is a new question about what the copy shows",
    ClosingReason.TITLE_IDENTIFIES: (
        "a title of the document contains something that is now redacted"
    ),
    ClosingReason.COPY_UNREADABLE: "the copy could not be checked, and its source is destroyed",
    ClosingReason.DECISIONS_CHANGED: "the decisions changed before the copy was made",
}
"""Each reason as staff read it, after "Closed for the reviewer:"."""

TOLD_TO_READERS = frozenset(
    {
        ClosingReason.READ_AGAIN,
        ClosingReason.FILES_CHANGED,
        ClosingReason.PAGE_NOT_CHECKED,
        ClosingReason.PASSAGE_LIFTED,
        ClosingReason.REGISTER_CHANGED,
        ClosingReason.LABEL_CHANGED,
        ClosingReason.NEW_QUESTION,
        ClosingReason.TITLE_IDENTIFIES,
    }
)
"""For these, professionals get an email that a document is being corrected, without the reason.

They get none when a person has just hidden something from them. It would tell somebody who has
downloaded the copy that it is worth reading again. A relative gets none for any reason.
"""
