"""Makes an email's subject and body from its template. The words are in ``emails``."""

from datetime import date
from string import Template

from services.notification.domain.emails import (
    accounts,
    data_protection,
    decisions,
    deliveries,
    readers,
    redaction,
    referrals,
    reminders,
    requests,
    reviews,
)
from services.notification.domain.emails.words import FOOT, NO_PASSWORD, OWN_LINK_FOOT, Words
from shared.domain.errors import Invalid

REQUEST_TEMPLATES = frozenset({"request-issued", "guest-request", "request-chased"})
"""The emails that ask somebody to answer a request."""

ONCE_A_DAY = frozenset(
    {
        "deletion-proposed",
        "destruction-proposed",
        "earlier-decision-wanted",
        "export-to-agree",
        "names-to-agree",
        "referral-waiting",
        "terms-to-agree",
        "words-to-read",
    }
)
"""The emails that ask for an answer which stands on Today. A person gets one a day for a case."""
_SEE_TODAY = (
    "\n\nYou get at most one email a day like this for each case. Today lists everything that "
    "waits for your answer."
)

_TEMPLATES: dict[str, Words] = {
    **accounts.EMAILS,
    **data_protection.EMAILS,
    **decisions.EMAILS,
    **deliveries.EMAILS,
    **readers.EMAILS,
    **redaction.EMAILS,
    **referrals.EMAILS,
    **reminders.EMAILS,
    **requests.EMAILS,
    **reviews.EMAILS,
}


def names() -> frozenset[str]:
    """Every template."""
    return frozenset(_TEMPLATES)


def render(
    template: str, *, site: str, own_link: str = "", reference: str = "", **dates: str
) -> tuple[str, str]:
    """Subject and body of a message, dates in words; ``own_link`` is a path instead of signing in.

    Only an email about a request or a due date gives the ``reference``.

    Raises Invalid ``template-unknown``, and ``template-dates`` when a date that it needs is not
    given.
    """
    try:
        words = _TEMPLATES[template]
    except KeyError as error:
        raise Invalid("template-unknown", "There is no such message.") from error
    shown = {name: _in_words(value) for name, value in dates.items()}
    foot = OWN_LINK_FOOT if own_link else FOOT
    text = words.body + (_SEE_TODAY if template in ONCE_A_DAY else "")
    text += (NO_PASSWORD if own_link.startswith("/link/") else "") + foot
    try:
        body = Template(text).substitute(link=site.rstrip("/") + (own_link or words.path), **shown)
    except KeyError as error:
        raise Invalid("template-dates", "The message lacks a date that it names.") from error
    if reference and template in REQUEST_TEMPLATES:
        due = f", due {shown['due_on']}" if dates.get("due_on") else ""
        return f"{words.subject}: {reference}{due}", body
    is_about_due_date = "$due_on" in words.body or template == "delay-notice-due"
    if reference and (is_about_due_date or template == "request-withdrawn"):
        return f"{words.subject} ({reference})", f"Case reference: {reference}\n\n{body}"
    return words.subject, body


def _in_words(value: str) -> str:
    """``2026-03-02`` as ``2 March 2026``; no date as ``not set``."""
    try:
        day = date.fromisoformat(value)
    except ValueError:
        return "not set"
    return f"{day.day} {day:%B %Y}"


def subject_of(template: str) -> str:
    """The subject line of a template, for lists; a pack has no email of its own."""
    return (
        _TEMPLATES[template].subject
        if template in _TEMPLATES
        else deliveries.OTHER_SUBJECTS[template]
    )
