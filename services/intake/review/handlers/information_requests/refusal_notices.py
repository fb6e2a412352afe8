"""What section 17 of the Freedom of Information Act asks of a letter that keeps something back."""

from services.intake.review.handlers.information_requests.on_record import (
    ANSWER,
    GIVEN,
    InformationRequest,
)
from services.intake.review.handlers.papers.word_files import Passage

REFUSED = "refused"
FOI_EXEMPTIONS = {
    "s12": "Section 12: the cost is over the limit",
    "s14": "Section 14: a vexatious or repeated request",
    "s21": "Section 21: available by other means",
    "s22": "Section 22: intended for future publication",
    "s30": "Section 30: investigations and proceedings",
    "s31": "Section 31: law enforcement",
    "s32": "Section 32: court records",
    "s36": "Section 36: effective conduct of public affairs",
    "s38": "Section 38: health and safety",
    "s40": "Section 40: personal information",
    "s41": "Section 41: provided in confidence",
    "s42": "Section 42: legal professional privilege",
    "s44": "Section 44: prohibited by law",
}
QUALIFIED = frozenset({"s22", "s30", "s31", "s36", "s38", "s42"})
"""These apply only where the public interest in withholding outweighs that in disclosure."""

_FOI_RIGHTS = (
    "You can ask us for an internal review of this answer. If you are still not satisfied, you can "
    "complain to the Information Commissioner."
)
_HOW = (
    "To ask for the review, reply to whoever sent you this letter. Your right to complain is in "
    "section 50 of the Act."
)


def find_missing_reasons(asked: InformationRequest) -> str:
    """What the manager must add to a whole or partial refusal; empty if nothing.

    An answer that neither confirms nor denies need give no reasons, since they could do either.
    """
    answer = asked.values.get(ANSWER)
    if not (asked.is_foi and answer and asked.answer in {GIVEN, REFUSED}):
        return ""
    schedule = asked.schedule
    if not answer["exemptions"]:
        if schedule and (schedule.partly_withheld or schedule.wholly_withheld):
            return "Something is withheld. Change the answer to name the exemptions."
        return ""
    if not (answer.get("reasons") or (asked.answer == REFUSED and answer["words"])):
        return "Something is withheld. Change the answer to say why each exemption applies."
    if QUALIFIED.intersection(answer["exemptions"]) and not answer.get("balance"):
        return "Change the answer to say why the public interest favours withholding."
    return ""


def write_notice(asked: InformationRequest) -> list[Passage]:
    """The end of the letter: exemptions, reasons, the public interest and how to complain.

    An answer that release 0.3.0 stored keeps its words, so that its approved letter stays valid.
    """
    answer = asked.values[ANSWER]
    named = "\n".join(FOI_EXEMPTIONS[one] for one in answer["exemptions"])
    parts = {
        "The parts of the Freedom of Information Act that we rely on": named,
        "Why they apply": named and answer.get("reasons"),
        "The public interest": named and answer.get("balance"),
        "Your rights": f"{_FOI_RIGHTS}\n{_HOW}" if "reasons" in answer else _FOI_RIGHTS,
    }
    return [Passage(heading, text) for heading, text in parts.items() if text]
