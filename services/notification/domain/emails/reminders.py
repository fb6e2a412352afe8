"""Emails about a deadline, or a case that needs attention."""

from services.notification.domain.emails.words import Words

_GUIDANCE = "The date comes from statutory guidance."
_PRACTICE = "The date is the partnership's usual practice."
_DEADLINES = {
    "c1": ("notify the Panel of a serious incident", _GUIDANCE, "/cases"),
    "c2": ("tell the safeguarding partners of a serious incident", _GUIDANCE, "/cases"),
    "c3": ("notify the Secretary of State and Ofsted", _GUIDANCE, "/cases"),
    "c4": ("ask agencies for their records", _PRACTICE, "/cases"),
    "c5": ("send a rapid review to the Panel", _GUIDANCE, "/cases"),
    "c6": (
        "send an agency's return",
        "The partnership set this date, and can give more time.",
        "/",
    ),
    "c7": ("sign a rapid review", "It must reach the Panel on the same day.", "/decisions"),
    "c9": ("send the reviewer's name to the Panel, the DfE and Ofsted", _PRACTICE, "/cases"),
    "c10": ("publish a local review", _GUIDANCE, "/cases"),
    "c11": (
        "send out the copies before publication",
        f"{_GUIDANCE} If you send them late, you must publish later.",
        "/cases",
    ),
    "c13": ("answer a subject access request", "This is a statutory time limit.", "/cases"),
    "c14": ("answer a freedom of information request", "This is a statutory time limit.", "/cases"),
    "c15": (
        "report a data breach to the ICO",
        (
            "The statutory 72 hours end during that day; the case page gives the time. Tell your "
            "data protection officer now, then record the report or why none is needed."
        ),
        "/cases",
    ),
    "c16": ("check the progress and quality of a review", _PRACTICE, "/cases"),
}

EMAILS = {
    "case-changed": Words(
        "One of your cases needs your attention",
        "Something was recorded on one of your cases. Sign in to see what it is.",
    ),
    "clock-reminder-c8": Words(
        "No answer from the Panel is recorded yet",
        "The Panel's answer to a rapid review was expected by $due_on. This is not a deadline. "
        "Record the answer if you have it, or ask the Panel's secretariat.",
        "/cases",
    ),
    "clock-reminder-c12": Words(
        "A review has been public for the required time",
        "A published review had to stay public until $due_on. You do not need to do anything: it "
        "stays public until you remove it from the public page.",
        "/cases",
    ),
    "clock-reminder": Words(
        "A deadline needs your attention",
        "A deadline on one of your cases is near or has passed. Due date: $due_on.",
    ),
    **{
        f"clock-reminder-{code}": Words(
            f"Deadline: {duty}",
            f"The last day to {duty} is $due_on. {basis}",
            path,
        )
        for code, (duty, basis, path) in _DEADLINES.items()
    },
}
