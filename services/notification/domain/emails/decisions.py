"""Emails about the rapid review, signing its decision, and the Panel's answer."""

from services.notification.domain.emails.words import Words

EMAILS = {
    "earlier-decision-wanted": Words(
        "Confirm a decision before a review is published",
        "A decision to hold a review was taken outside Lockgate. The review cannot be published "
        "until one safeguarding partner confirms it. Sign in, and open the task on Today.",
        "/today",
    ),
    "safety-actions-shared": Words(
        "Immediate safety actions: please read them now",
        "Actions for a child's immediate safety were shared with you ahead of the rapid review. "
        "Open the case, then its rapid review. The actions are at the top.",
        "/cases",
    ),
    "safety-action-due": Words(
        "An immediate safety action is due",
        "An action for a child's immediate safety is due on $due_on and is not recorded as done. "
        "Open the case, then its rapid review.",
        "/cases",
    ),
    "decision-to-sign": Words(
        "A decision needs your signature",
        "A rapid review decision is ready for you to read and sign.",
        "/decisions",
    ),
    "decision-signed": Words(
        "A decision was signed",
        "One of the safeguarding partners has signed a decision.",
    ),
    "decision-blocked": Words(
        "The text of a decision must be changed",
        "The text of a decision contains something that identifies a person. The words are "
        "highlighted. Change the text; the partners must then sign the new decision. If the words "
        "identify nobody, ask a second reader to pass them. Until then a pack with this text will "
        "not be sent to the Panel.",
        "/decisions",
    ),
    "pack-on-hold": Words(
        "The signed pack is on hold",
        "Every partner has signed, but the pack will not go to the Panel until you send it. The "
        "deadline does not move.",
        "/decisions",
    ),
    "register-differs": Words(
        "The signed pack is held back",
        "The notification and the register of one of your cases disagree. The Today page shows "
        "how. The pack will be sent once that is corrected; the deadline does not move.",
        "/cases",
    ),
    "annex-gone": Words(
        "The partners must sign a new decision",
        "An agency corrected or withdrew a document that was to go to the Panel with a signed "
        "decision. If the review pack has not reached the Panel yet, it will not be sent. Write a "
        "new decision without that document; the partners must then sign it.",
        "/deliveries/",
    ),
    "panel-answer": Words(
        "The Panel has answered",
        "The Panel's answer to a rapid review has been recorded. Read it on the case.",
        "/cases",
    ),
    "panel-suggests-review": Words(
        "The Panel has answered: a further decision is needed",
        "The Panel's answer to a rapid review has been recorded. The partners must consider it and "
        "make a further decision.",
        "/cases",
    ),
    "panel-query": Words(
        "The Panel has a query",
        "The Panel has a query about a rapid review. Read it on the case, and reply there.",
        "/cases",
    ),
    "panel-reply": Words(
        "The partnership has replied to your query",
        "The reply is first checked for anything that identifies a person. You can then read it.",
        "/panel/cases",
    ),
}
