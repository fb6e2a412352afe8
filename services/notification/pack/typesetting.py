"""Cover, rapid review and decision as accessible PDFs. Their text goes in as data, not as code."""

import io
from collections.abc import Mapping, Sequence
from datetime import date, datetime
from functools import cache, partial
from typing import Any

from pikepdf import Pdf

from services.notification.pack.date_styles import DAY_ZERO_NOTE
from shared.domain.errors import Corrupt
from shared.pdf.typesetting import section, typeset, typeset_pdf
from shared.web.pages.layout import uk_date, uk_time

_DRAFT_MARK = rb"""
#set text(font: "Libertinus Serif", size: 12pt, weight: "bold", fill: rgb("b10e1e"))
#set page(paper: "a4", fill: none, foreground: place(top + center, dy: 6mm)[
  DRAFT: not to be sent to the Panel
])
~
"""
_PRACTICE = "Practice only. This pack comes from a practice site, which sends nothing to the Panel."
_EARLIER_LABELS = (
    "Labels such as [Child A] stand for names. A label means the same in every file of this pack."
)
_EARLIER_AGENCIES = "Agencies are given by sector, because a name could identify the child."
_LABELS = "Labels such as Child A stand for names."
_BRACKETS = "Square brackets show where words were replaced or taken out."

_OUTCOMES = {
    "commission-lcspr": "Commission a local child safeguarding practice review",
    "no-lcspr": "No local child safeguarding practice review",
    "other-learning": "Other learning, without a review",
}
_NATIONAL = {
    "not-national": "A national review is not more appropriate",
    "national": "A national review may be more appropriate",
    "undecided": "No settled view",
}
_CRITERIA = {
    "improvements": "Improvements needed, including some identified before",
    "themes": "Recurrent themes",
    "working-together": "How agencies worked together",
    "panel-concluded": "The Panel's view that a local review may be more appropriate",
}
_LACKING = (KeyError, TypeError, AttributeError, ValueError)
_SEATS = {"la": "Local authority", "icb": "Integrated care board", "police": "Police"}


def cover_pdf(
    cover: Mapping[str, Any],
    decision: Mapping[str, Any],
    signatures: Mapping[str, Any],
    sin_reference: str,
    annexes: Sequence[tuple[str, str]],
    date_notes: Sequence[str] = (),
    *,
    practice: bool = False,
    old_wording: bool = False,
) -> bytes:
    """Who sends what, about which case, and who signed; ``annexes`` are (file name, title).

    ``practice`` adds the notice of a practice site. ``old_wording`` gives the cover of 0.6.0.
    What the cover does not know is left out. Raises Corrupt for a decision without its parts.
    """
    try:
        signed = signatures["signatures"]
        earlier = _has_earlier_layout(cover)
        if earlier:
            notes = [_EARLIER_LABELS, DAY_ZERO_NOTE]
        elif old_wording:
            notes = [_EARLIER_LABELS, *date_notes]
        else:
            labels = f"{_LABELS} {_BRACKETS}" if annexes else _LABELS
            notes = [" ".join((labels, *date_notes))]
        on_agencies = [_EARLIER_AGENCIES] if old_wording else []
        known = [
            ("Safeguarding partnership", cover.get("partnership") if earlier else ""),
            ("Contact", cover.get("contact")),
            ("Area", cover.get("area")),
            ("Case reference", cover.get("case_reference")),
            ("Serious incident notification", sin_reference),
            *((words, _format_day(day)) for words, day in cover.get("dates", ())),
            ("Decision", _OUTCOMES[decision["outcome"]]),
            ("National review", _NATIONAL[decision["national_view"]]),
        ]
        sections = [
            *_list_correction(decision),
            section("", rows=[row for row in known if row[1]]),
            section("Signatories", rows=[_signatory(one) for one in signed or _seats(cover)]),
            *([] if earlier else _list_gaps(cover["gaps"], on_agencies, draft=not signed)),
            section(
                "Annexes", [] if annexes else ["There are none."], [(t, n) for n, t in annexes]
            ),
            section("Reading this pack", notes),
        ]
    except _LACKING as error:
        raise _incomplete() from error
    kind = "Correction to rapid review" if "correction" in decision else "Rapid review"
    title = f"{kind} {cover.get('case_reference') or sin_reference}"
    notice = _PRACTICE if practice else ""
    set_cover = partial(
        typeset, title, "Cover", sections, sender=_name_sender(cover), notice=notice
    )
    spacious = set_cover()
    if earlier or old_wording or _count_pages(spacious) == 1:
        return spacious
    # A last page with only a few lines is saved by setting the cover closer.
    return min(spacious, set_cover(compact=True), key=_count_pages)


def _count_pages(pdf: bytes) -> int:
    with Pdf.open(io.BytesIO(pdf)) as document:
        return len(document.pages)


def _has_earlier_layout(cover: Mapping[str, Any]) -> bool:
    """Whether the cover was sealed by 0.2.0 or before: its pack keeps the bytes that were sent."""
    return "gaps" not in cover


def _name_sender(cover: Mapping[str, Any]) -> str:
    if _has_earlier_layout(cover):
        return ""
    return str(cover.get("partnership") or "The safeguarding partners")


def _format_day(iso: str) -> str:
    return uk_date(date.fromisoformat(iso)) if iso else ""


def _list_correction(decision: Mapping[str, Any]) -> list[dict[str, Any]]:
    text = decision.get("correction")
    return [section("What is corrected", _paragraphs(text))] if text else []


def _list_gaps(
    gaps: Mapping[str, Any], on_agencies: Sequence[str], *, draft: bool
) -> list[dict[str, Any]]:
    """The sections on what is missing and on the agencies that were asked."""
    asked, actions = gaps["agencies"], gaps["open_actions"]
    awaited = [one["label"] for one in asked if one["asked_on"] and not one["answered_on"]]
    rows = [
        ("Sections left empty", "\n".join(gaps["empty_sections"])),
        ("Returns outstanding", ", ".join(awaited)),
        ("Safety actions not yet done", str(actions or "")),
    ]
    missing = [row for row in rows if row[1]]
    dated = f"This is the position on {_format_day(gaps['on'])}."
    dated += " The signed pack brings it up to date." if draft else ""
    table = [
        (one["label"], _format_day(one["asked_on"]), one["answer"], _format_day(one["answered_on"]))
        for one in asked
    ]
    agencies = section(
        "Agencies asked and answered",
        on_agencies,
        table=[("Agency", "Asked on", "Answer", "Answered on"), *table],
    )
    return [
        *([section("What is missing", [dated], missing)] if missing else []),
        *([agencies] if asked else []),
    ]


def rapid_review_pdf(decision: Mapping[str, Any], sin_reference: str) -> bytes:
    """The rapid review as signed. Raises Corrupt for a decision without its parts."""
    try:
        sections = [*_notified(sin_reference), section("", _paragraphs(decision["rapid_review"]))]
    except _LACKING as error:
        raise _incomplete() from error
    return typeset("Rapid review", "Rapid review", sections)


def decision_pdf(
    decision: Mapping[str, Any], signatures: Mapping[str, Any], sin_reference: str
) -> bytes:
    """Decision, rationale, criteria, national view, dissent and signatures; Corrupt as above."""
    try:
        signed = signatures["signatures"]
        dissent = [
            paragraph
            for one in signed
            if one["dissents"]
            for paragraph in (f"{_body(one)} dissents:", *_paragraphs(one.get("reason", "")))
        ]
        sections = [
            *_notified(sin_reference),
            *_list_correction(decision),
            section("Decision", [_OUTCOMES[decision["outcome"]]]),
            section("Rationale", _paragraphs(decision["rationale"])),
            section("Local criteria (regulation 11)", _criteria(decision["answers"])),
            section(
                "National review",
                [_NATIONAL[decision["national_view"]], *_paragraphs(decision["national_reason"])],
            ),
            *([section("Dissent", dissent)] if dissent else []),
            section(
                "Signatures",
                [] if signed else ["Signatures stand here once every partner has signed."],
                [_signatory(one) for one in signed],
            ),
        ]
    except _LACKING as error:
        raise _incomplete() from error
    sender = _name_sender(signatures.get("cover") or {})
    return typeset("Decision of the safeguarding partners", "Decision", sections, sender=sender)


@cache
def draft_mark() -> bytes:
    """A page that is empty but for the words at its top, to be laid over each page of a draft."""
    return typeset_pdf(_DRAFT_MARK, "", ())


def _notified(sin_reference: str) -> list[dict[str, Any]]:
    """Nothing in a part that stands behind the cover, which has the reference."""
    return [section("Serious incident notification", [sin_reference])] if sin_reference else []


def _criteria(answers: Sequence[Mapping[str, Any]]) -> list[str]:
    return [
        f"{_CRITERIA[answer['criterion']]}: {'yes' if answer['met'] else 'no'}. {answer['reason']}"
        for answer in answers
    ]


def _seats(cover: Mapping[str, Any]) -> Sequence[Mapping[str, Any]]:
    return cover.get("seats") or [{"seat": seat} for seat in _SEATS]


def _body(one: Mapping[str, Any]) -> str:
    return str(one.get("body") or _SEATS.get(one["seat"], one["seat"]))


def _signatory(one: Mapping[str, Any]) -> tuple[str, str]:
    """A signature, or a seat that is still to sign."""
    who = ", ".join(one[part] for part in ("name", "post") if one.get(part))
    did = "To sign"
    if "signed_at" in one:
        did = "Signed with dissent" if one["dissents"] else "Signed"
        did += " as delegate" if one.get("as_delegate") else ""
        did += f" on {uk_time(datetime.fromisoformat(one['signed_at']))}"
    return _body(one), f"{who}\n{did}".strip()


def _paragraphs(text: str) -> list[str]:
    return [part.strip() for part in text.split("\n\n") if part.strip()]


def _incomplete() -> Corrupt:
    return Corrupt("pack-content", "The signed decision lacks a part that the Panel needs.")
