"""Emails about redacting and approving documents, and about typed text that is held back."""

from services.notification.domain.emails.words import Words

EMAILS = {
    "words-to-change": Words(
        "Please change some words in your draft",
        "A redaction officer asks you to change some words in a report, rapid review or letter "
        "that you wrote or uploaded. Open the page where you added it, and choose See the words to "
        "change.",
    ),
    "answer-stopped": Words(
        "An answer to a reader is held back",
        "An answer may identify somebody, so its reader cannot see it. Open the case, then "
        "Messages from readers.",
        "/cases",
    ),
    "record-held-back": Words(
        "An entry on a review is held back",
        "An entry may identify somebody, so others cannot see it. Open the review to see which "
        "words to change.",
        "/reviews",
    ),
    "copies-closed": Words(
        "Redacted copies were closed",
        "Copies on one of your cases showed words that must be redacted, so their recipients can "
        "no longer open them. The case's log says which. Check who has read them, and ask the "
        "second reader to approve them again if the original documents are still kept.",
        "/cases",
    ),
    "copies-unasked": Words(
        "Check the copies that relatives have",
        "On one of your cases, an earlier version of Lockgate shared passages with relatives "
        "without asking anybody to check them. Those copies are paused until people have "
        "chosen their passages. Open the case, then Documents, to see them.",
        "/cases",
    ),
    "names-unpicked": Words(
        "Choose which name a relative reads",
        "On one of your cases, a relative reads several names of one person. One may be a former "
        "or an adoptive name. Open the case's register, and choose the name that they should read.",
        "/cases",
    ),
    "copy-questioned": Words(
        "There is a new question about a copy that may have been sent",
        "A copy on one of your cases may show something that identifies somebody. It may have been "
        "sent or published already, and Lockgate has not taken it down. Open the case, then "
        "Documents, and ask the second reader to answer the question today.",
        "/cases",
    ),
    "papers-altered": Words(
        "Check the dates and ages in documents that were sent",
        "An earlier version of Lockgate reworded dates or ages in a report, rapid review or letter "
        "without asking, and may have changed its meaning. Open the case, then Documents, then "
        "Compare with the original.",
        "/cases",
    ),
    "text-held-back": Words(
        "Something typed on a case is held back",
        "Something typed on one of your cases contains words that its readers are not allowed to "
        "see. Open the case to see which words to change.",
        "/cases",
    ),
    "document-quarantined": Words(
        "A document needs your attention",
        "A document could not be read safely and is held back. Sign in to see why and what to do.",
        "/redaction/",
    ),
    # Deliveries that an earlier release stored name these two.
    "document-proposed": Words(
        "A document is ready for redaction decisions",
        "Lockgate has read a document. Decide whether to redact or keep each suggestion.",
        "/redaction/",
    ),
    "review-submitted": Words(
        "A document needs your approval",
        "A redaction officer has finished a document. A second reader must check it before it is "
        "shared.",
        "/redaction/",
    ),
    "review-waiting": Words(
        "Documents are waiting for you",
        "Documents are waiting for you to redact or approve them. You get at most one of these "
        "emails a day, so look on the site for any that arrive later.",
        "/redaction/",
    ),
    "edition-blocked": Words(
        "A redacted copy failed the final check",
        "A redacted document did not pass the final check. Nothing was shared. Sign in to see why, "
        "and look at the document again.",
        "/redaction/",
    ),
    "names-to-agree": Words(
        "Names for a reviewer need a second reader's check",
        "A manager has chosen names that a reviewer may know. The reviewer cannot read them until "
        "you agree. Sign in, and open the task on Today.",
        "/today",
    ),
    "words-to-read": Words(
        "Some words need a second reader's check",
        "Words in a decision, letter or answer may identify somebody. The text is held back until "
        "you pass the words, or its author changes them.",
        "/decisions",
    ),
}
