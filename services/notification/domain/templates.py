"""The words of every email. None holds a name, a date of birth, a place or a case's nickname.

A message says that something waits and where to sign in. The only variable parts are the address of
the site, a path in it, and dates.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from string import Template

from shared.domain.errors import Invalid


@dataclass(frozen=True, slots=True)
class Words:
    """One template: subject, body, and the path a person goes to after signing in."""

    subject: str
    body: str
    path: str = "/"


_FOOT = (
    "\n\nSign in: $link\n\n"
    "This message holds no case details on purpose. If you did not expect it, tell the person who "
    "runs Lockgate for your partnership. Do not reply with case details by email."
)

_CHANGES = "/account/changes"

_TEMPLATES: dict[str, Words] = {
    "account-changed": Words(
        "An account was changed",
        "Your account, or one that concerns you, was changed. The site says how and by whom.",
        _CHANGES,
    ),
    "own-invited": Words(
        "You are invited to Lockgate",
        "An administrator has made a link with which you choose your password. They will give it "
        "to you themselves. If you do not get it, or it does not work, tell the partnership's "
        "manager.",
    ),
    "own-link-made": Words(
        "A link to reset your account was made",
        "An administrator has made a link that sets a new password and code for your account. If "
        "you did not ask for it, sign in, stop the link, and tell the partnership's manager.",
        _CHANGES,
    ),
    "own-link-used": Words(
        "A password was set for your account",
        "A link was used to set the password of your account. If that was not you, somebody else "
        "can act in your name: ring the partnership's manager now.",
        _CHANGES,
    ),
    "own-contact-changed": Words(
        "Your name or email address was changed",
        "An administrator has changed the name or the email address of your account. If the "
        "address was changed, this is the last message to the old one. If you did not ask for "
        "this, ring the partnership's manager now.",
        _CHANGES,
    ),
    "own-let-in": Words(
        "Your account is open again",
        "An administrator has let your account in again. If you have left, or did not know that "
        "it was shut out, tell the partnership's manager.",
        _CHANGES,
    ),
    "link-waits": Words(
        "A link waits for your agreement",
        "An administrator has made a link that sets the password of somebody on one of your "
        "cases. It does not work until a second person agrees. Speak to the person yourself "
        "first.",
        _CHANGES,
    ),
    "member-link-made": Words(
        "A link was made for somebody on your case",
        "A link was made that sets the password of somebody on one of your cases. The site says "
        "for whom and by whom, and lets you stop it.",
        _CHANGES,
    ),
    "member-link-used": Words(
        "A password was set for somebody on your case",
        "A link was used to set the password of somebody on one of your cases. The site says "
        "whose. Check with them that they used it themselves.",
        _CHANGES,
    ),
    "member-contact-changed": Words(
        "The details of somebody on your case were changed",
        "An administrator has changed the name or the email address of somebody on one of your "
        "cases. The site says whose.",
        _CHANGES,
    ),
    "member-let-in": Words(
        "Somebody on your case was let in again",
        "An administrator has let in again somebody who was shut out. They have their roles on "
        "your cases back. If they should not, take the roles away under People on this case.",
        _CHANGES,
    ),
    "case-taken-on": Words(
        "One of your cases has a new manager",
        "One of your cases had no manager, and somebody has taken it on. The site says who. If "
        "you do not know them, or the earlier manager has not left, tell the data protection "
        "officer now.",
        _CHANGES,
    ),
    "agency-officer-added": Words(
        "Your agency has another records officer",
        "An administrator has let somebody act as a records officer of your agency. The site says "
        "who. If you do not know them, tell the partnership's manager now.",
        _CHANGES,
    ),
    "agency-token-made": Words(
        "An API token was made for your agency",
        "A token was made with which a system can act for your agency. The site says who made it. "
        "If you did not expect it, revoke it and tell the partnership's manager.",
        "/api-tokens",
    ),
    "agency-token-ended": Words(
        "An API token of your agency has ended",
        "A token of your agency has ended, because the person who made it has left or their "
        "account was reset. If a system still needs it, make a new one.",
        "/api-tokens",
    ),
    "case-changed": Words(
        "One of your cases needs your attention",
        "Something was recorded on one of your cases. The site says what.",
    ),
    "request-issued": Words(
        "Records are requested from your agency",
        "A safeguarding partnership asks your agency for records, or for a nil return if you hold "
        "none. Please answer by $due_on.",
        "/requests",
    ),
    "upload-receipt": Words(
        "Your upload was accepted",
        "A file that you uploaded was checked, sealed and accepted. Your receipt is on the site.",
        "/requests",
    ),
    "upload-refused": Words(
        "Your upload could not be accepted",
        "A file that you uploaded was not accepted and is not kept. The site says why and what to "
        "do next.",
        "/requests",
    ),
    "nil-return-receipt": Words(
        "Your nil return was recorded",
        "Your agency's nil return was recorded and is on the log. You can see it on the site.",
        "/requests",
    ),
    "document-withdrawn": Words(
        "A document was withdrawn",
        "A document was withdrawn by the agency that sent it. It is closed to everybody now.",
    ),
    "document-quarantined": Words(
        "A document needs your attention",
        "A document could not be read safely and is held back. The site says why and what to do.",
        "/redaction/",
    ),
    "document-proposed": Words(
        "A document is ready for redaction decisions",
        "A document has been read and its proposals wait for your decisions.",
        "/redaction/",
    ),
    "review-submitted": Words(
        "A document waits for your approval",
        "A redaction officer has finished a document. A second person must check it before it is "
        "shared.",
        "/redaction/",
    ),
    "review-waiting": Words(
        "Documents wait for you",
        "You were added to a case. Some of its documents wait already, for your redaction "
        "decisions or for your approval.",
        "/redaction/",
    ),
    "edition-blocked": Words(
        "A document was stopped before release",
        "A redacted document did not pass its last check. Nothing was shared. The site says why; "
        "please look at it again.",
        "/redaction/",
    ),
    "release-opened": Words(
        "Documents are ready for you",
        "Documents are ready for you to read. You can read them until $expires_on.",
        "/library/",
    ),
    "release-recalled": Words(
        "Documents are no longer available",
        "Documents that were open to you have been closed. If you have questions, ask the person "
        "who invited you.",
        "/library/",
    ),
    "release-ended": Words(
        "A document cannot be read by the person it is for",
        "A document was approved for somebody whose time to read has ended. Open their release and "
        "choose a later last day if they are to read it.",
        "/library/releases",
    ),
    "decision-to-sign": Words(
        "A decision waits for your signature",
        "A rapid review decision is ready for you to read and sign.",
        "/decisions",
    ),
    "decision-signed": Words(
        "A decision was signed",
        "One of the safeguarding partners has signed a decision.",
    ),
    "decision-blocked": Words(
        "The text of a decision must be changed",
        "The text of a decision holds something that identifies a person. Change the text; the "
        "partners must then sign the new decision. If a review pack with this text has not reached "
        "the Panel yet, it will not be sent.",
    ),
    "annex-gone": Words(
        "The partners must sign a new decision",
        "An agency corrected or took back a document that was to go to the Panel with a signed "
        "decision. If the review pack has not reached the Panel yet, it will not be sent. Write a "
        "new decision without that document; the partners must then sign it.",
        "/deliveries/",
    ),
    "clock-reminder": Words(
        "A statutory clock needs your attention",
        "A statutory clock on one of your cases is due soon or has passed. Due date: $due_on.",
    ),
    "pack-waiting": Words(
        "A review pack is ready for the Panel",
        "A signed review pack is ready. It can be collected on the site.",
        "/deliveries/packs",
    ),
    "pack-unheard": Words(
        "A review pack waits, and nobody at the Panel knows",
        "A signed review pack is ready for the Panel to collect. Nobody of its secretariat is on "
        "the case, so nobody there was told. Give one of them their role under People on this "
        "case; they are then told by email.",
        "/cases",
    ),
    "pack-received": Words(
        "The Panel has confirmed receipt",
        "The Panel's signed receipt has arrived and is on the record.",
        "/board",
    ),
    "delivery-parked": Words(
        "Something could not be delivered",
        "A delivery failed several times and needs a person. Nothing was lost.",
        "/deliveries/",
    ),
}


def names() -> frozenset[str]:
    """Every template."""
    return frozenset(_TEMPLATES)


def render(template: str, *, site: str, **dates: str) -> tuple[str, str]:
    """Subject and body of a message, dates in words.

    Raises Invalid ``template-unknown``, and ``template-dates`` when a date that it needs is not
    given.
    """
    try:
        words = _TEMPLATES[template]
    except KeyError as error:
        raise Invalid("template-unknown", "There is no such message.") from error
    shown = {name: _in_words(value) for name, value in dates.items()}
    try:
        body = Template(words.body + _FOOT).substitute(link=site.rstrip("/") + words.path, **shown)
    except KeyError as error:
        raise Invalid("template-dates", "The message lacks a date that it names.") from error
    return words.subject, body


def _in_words(value: str) -> str:
    """``2026-03-02`` as ``2 March 2026``; no date as ``not set``."""
    try:
        day = date.fromisoformat(value)
    except ValueError:
        return "not set"
    return f"{day.day} {day:%B %Y}"


_OTHER = {
    "panel-pack": "Review pack for the Panel",
    "pack-assembly": "Putting together the review pack",
}


def subject_of(template: str) -> str:
    """The subject line of a template, for lists; a pack has no email of its own."""
    return _TEMPLATES[template].subject if template in _TEMPLATES else _OTHER[template]


_REASONS = {
    "contact-unknown": "No address is known for this person yet.",
    "contact-empty": "This person has no email address. Ask an administrator to add one.",
    "mail-address": "The email address does not work. Ask an administrator to correct it.",
    "mail-unavailable": "The mail server does not answer, or asks to come later.",
    "mail-sign-in": "The mail server does not accept Lockgate's sign-in. Tell an administrator.",
    "mail-token": "The token for the mail server cannot be read. Tell an administrator.",
    "mail-not-permitted": "The mail server does not let Lockgate send this. Tell an administrator.",
    "mail-certificate": "The mail server's certificate cannot be verified. Tell an administrator.",
    "mail-refused": "The mail server refuses this email. Tell an administrator.",
    "panel-certificate": "The certificate of the Panel's gateway cannot be verified. Tell an "
    "administrator.",
    "panel-unreachable": "The Panel's gateway does not answer.",
    "panel-busy": "The Panel's gateway asks to come later.",
    "panel-refused": "The Panel's gateway refused the pack. Ask the Panel's secretariat why.",
    "receipt-corrupt": "The Panel's receipt could not be verified. Ask the Panel's secretariat.",
    "receipt-mismatch": "The Panel's receipt is about something else. Ask the secretariat.",
    "receipt-malformed": "The Panel's receipt lacks a part. Ask the Panel's secretariat.",
    "pack-annexes-changed": "An annex changed. The pack is being put together again.",
    "decision-blocked": "Its text identifies a person. Change the text; the partners must then "
    "sign a new decision.",
    "annex-gone": "An agency corrected or took back one of its documents. The partners must sign a "
    "new decision.",
    "decision-replaced": "The partners signed a newer decision. Its pack goes instead.",
    "pack-content": "A part of the pack is not what was signed or approved. Tell an administrator.",
    "carrier-missing": "No gateway is set up for this. Tell an administrator.",
    "delivery-crashed": "Something unexpected happened. Tell an administrator.",
}


def reason_of(code: str) -> str:
    """What a person should know about a failure; the bare code where there are no words."""
    return _REASONS.get(code, code)
