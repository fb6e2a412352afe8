"""Emails about requests to agencies, their returns, and the files that are sent."""

from services.notification.domain.emails.words import Words

EMAILS = {
    "guest-request": Words(
        "Records are requested from your agency",
        "A safeguarding partnership is asking your agency to send records, or to confirm that you "
        "hold none. Open your link to see what is needed, and by when.",
    ),
    "own-upload-refused": Words(
        "Your upload could not be accepted",
        "A file that you added to a case was not accepted and is not kept. The page on which you "
        "added it says why and what to do next.",
        "/cases",
    ),
    "request-issued": Words(
        "Records are requested from your agency",
        "A safeguarding partnership asks your agency for records, or for a nil return if you hold "
        "none. Please answer by $due_on. The duty to answer is set by law; the date is set by the "
        "partnership, which can give you more time.",
        "/requests",
    ),
    "request-changed": Words(
        "A request to your agency was changed",
        "The partnership has changed who a request is about, its form or its contact. Read it "
        "again before you answer.",
        "/requests",
    ),
    "request-date-changed": Words(
        "The date of a request to your agency was changed",
        "The partnership has changed the date of a request. Please answer by $due_on.",
        "/requests",
    ),
    "request-withdrawn": Words(
        "A request to your agency was withdrawn",
        "The partnership has withdrawn a request, so you need not send anything for it. Any files "
        "that you have already sent are kept.",
        "/requests",
    ),
    "request-chased": Words(
        "Your agency's return is still awaited",
        "A safeguarding partnership is still waiting for your records, or for a nil return. Please "
        "answer by $due_on. The duty to answer is set by law; the date is set by the partnership. "
        "If you have sent all your files, choose 'That is everything'. If you need more time, ask "
        "on the request's page.",
        "/requests",
    ),
    "request-escalated": Words(
        "An agency has not made its return",
        "The manager of one of your cases asks you to take this up with the agency. The agency was "
        "asked to answer by $due_on. That is the partnership's own date, not a statutory one, but "
        "the rapid review depends on it. The case's page says which agency.",
        "/cases",
    ),
    "file-unreadable": Words(
        "A file that you sent cannot be read",
        "We accepted your file, but it cannot be read, so the review cannot use it. Open the "
        "request to see which file it is, and send a corrected version.",
    ),
    "question-for-agency": Words(
        "There is a message about a request to your agency",
        "The partnership has asked or answered a question. This does not change your deadline.",
        "/requests",
    ),
    "question-for-manager": Words(
        "An agency has written about a request",
        "An agency has asked or answered a question on one of your cases.",
        "/cases",
    ),
    "return-complete": Words(
        "An agency has made its return",
        "An agency has said that it has sent everything for one of your cases, or that it holds "
        "nothing.",
        "/cases",
    ),
    "return-recorded": Words(
        "Your agency's return was recorded",
        "The partnership has recorded that it has your agency's whole return. Your receipt is on "
        "the site. If something is missing, you can still send it there.",
        "/requests",
    ),
    "upload-receipt": Words(
        "Your upload was accepted",
        "A file that you uploaded was checked, encrypted and accepted. Your receipt is on the "
        "site.",
    ),
    "upload-locked": Words(
        "Your upload needs its password",
        "A file that you uploaded is protected and cannot be read yet. Open the request on the "
        "site and enter the file's password there within 7 days, or the file is deleted. Never "
        "send a password by email.",
    ),
    "upload-given-up": Words(
        "Your agency needs to send a file again",
        "A file from your agency was protected, and its password was not entered in time. The file "
        "was not read and is not kept. Send it again on the request's page, which says which file "
        "it was, and enter its password there. Never send a password by email.",
        "/requests",
    ),
    "return-file-given-up": Words(
        "An agency's file was deleted unread",
        "A file for one of your cases was protected, and its password was not entered in time. The "
        "agency was asked to send it again. Open the case, then the agency's request, to see which "
        "file it was.",
        "/cases",
    ),
    "folder-file-given-up": Words(
        "A file that you brought in was deleted unread",
        "A file in a case's folder was protected, and its password was not entered in time. Open "
        "the case and bring the folder in again, then enter the password.",
        "/cases",
    ),
    "upload-refused": Words(
        "Your upload could not be accepted",
        "A file that you uploaded was not accepted and is not kept. Sign in to see why and what to "
        "do next.",
    ),
    "nil-return-receipt": Words(
        "Your nil return was recorded",
        "Your agency's nil return was recorded and is on the log. You can see it on the site.",
        "/requests",
    ),
    "document-withdrawn": Words(
        "A document was withdrawn",
        "Its agency or a manager has withdrawn a document. Its redacted copies are closed now.",
    ),
}
