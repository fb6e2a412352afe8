"""Before a document goes out: what remains visible, copies that differ, and the approver's answers.

The page shows each residual risk with the words around it and asks for a reason to let it stand.
A passage that reports what somebody said, or resembles a secret, can be withheld from here.
A subject access requester's questions can also be answered for the whole document at once.
Once every one is answered and no copy differs, the document can be approved from here.
"""

import hashlib
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache
from textwrap import shorten
from typing import Any

from flask import Blueprint, Response, flash, redirect, render_template, request, url_for
from werkzeug.wrappers import Response as Redirect

from services.redaction.domain.marks.decisions import require_other_person
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.records import ReviewState, RiskAnswer
from services.redaction.domain.second_reading.residual import ABOUT_SENTENCES, Answer, RiskKind
from services.redaction.domain.spans import Replacement
from services.redaction.domain.withholding.withheld import REASONS, TO_THE_END
from services.redaction.handlers.approving.questions.asked_risks import AskedRisk
from services.redaction.handlers.approving.questions.clearance import MAX_NOTE, Answered, Clearance
from services.redaction.handlers.rules.copies.live import list_pausing_places
from services.redaction.web import views
from services.redaction.web.desk import Desk
from services.redaction.web.named import (
    KINDS_OF_FINDING,
    audience_named,
    documents_named,
    recipients_of,
)
from services.redaction.web.withholding import withhold
from services.redaction.web.withholding.withhold import Chosen, shown_passages, withhold_all
from shared.domain.access.policy import Action, Target
from shared.domain.copies.audience import Audience, AudienceKind, name_audiences
from shared.domain.errors import Conflict, Invalid
from shared.web.access.guard import guarded, identity, may
from shared.web.pages.forms import Form

_Places = tuple[tuple[int, tuple[str, str, str]], ...]
PLACES_SHOWN = 8
_LONGEST_QUOTATION = 80
RISKS_SHOWN = 100
"""How many are asked about at a time; the next follow when these are answered."""
RISKS = {
    RiskKind.HANDWRITING: "A page has handwriting",
    RiskKind.UNREAD_LINES: "A page shows lines that Lockgate could not read",
    RiskKind.REGISTERED_KEPT: "A name or detail on the register was kept",
    RiskKind.COMBINATION: "A rare fact, a place and a time appear close together",
    RiskKind.BIRTH_DATE: "An exact age beside a day gives the date of birth away",
    RiskKind.EXACT_DATES: "Exact dates are kept",
    RiskKind.SIBLINGS: "How many brothers and sisters there are, or who came first",
    RiskKind.EVENT: "An unusual event is kept",
    RiskKind.RELATIONSHIP: "Who is related to whom is kept",
    RiskKind.QUOTE: "The press or a public post is mentioned, and can be searched for",
    RiskKind.NAME_KEPT: "A name was kept",
    RiskKind.PLACE_KEPT: "A place was kept",
    RiskKind.TRAIT_KEPT: "A detail that could identify somebody was kept",
    RiskKind.NUMBER_KEPT: "Numbers or contacts were kept",
    RiskKind.REPORTED: "What a child, a neighbour or another relative said",
    RiskKind.WITHHELD_ELSEWHERE: "A withheld passage is repeated",
    RiskKind.SECRET_SHOWN: "Words that are hidden elsewhere can be read here",
    RiskKind.LIKE_WITHHELD: "This is like a withheld passage",
    RiskKind.INFORMANT: "This mentions somebody whom an informant's passage names",
    RiskKind.HIDDEN_BY_SENDER: "The sender hid this, and the officer kept it",
    RiskKind.ABOUT_ANOTHER: "This is about somebody else",
    RiskKind.ABOUT_BOTH: "This may be about the requester and somebody else",
    RiskKind.PROFESSIONAL: "A professional is named",
    RiskKind.NAME_FOUND_LATER: (
        "This may be a name, a number or a birth, and no officer was asked about it"
    ),
    RiskKind.MUST_CHANGE: "The day of a birth, a death or the incident must be reworded",
    RiskKind.DATES_UNASKED: (
        "The officer must check the dates for this recipient. Choose them as a recipient, then "
        "send the document back"
    ),
}
_WHOLE_FILE = {
    RiskKind.WITHHELD_ELSEWHERE: "A withheld file is repeated",
    RiskKind.SECRET_SHOWN: "A file that is withheld can be seen here",
}
_GROUPS = {
    RiskKind.ABOUT_ANOTHER: "Paragraphs about other people",
    RiskKind.ABOUT_BOTH: "Paragraphs that may be about the requester and somebody else",
    RiskKind.PROFESSIONAL: "Professionals who are named",
}
"""A requester's questions that can be answered together, with their heading."""
_BY_SENTENCE = frozenset(
    {RiskKind.NAME_KEPT, RiskKind.PLACE_KEPT, RiskKind.TRAIT_KEPT, RiskKind.SECRET_SHOWN}
)
"""An answer covers only sentences that were shown, so these show them all."""
_WITHHOLD = "withhold"
DISCLOSURES = (
    (str(Answer.REASONABLE), "It is reasonable to disclose it"),
    (str(Answer.KNOWN), "The recipient knows it already"),
    (str(Answer.CONSENT), "That person has agreed"),
    (str(Answer.THEIRS), "It is about nobody else"),
)
CONFIRMATIONS = ((str(Answer.WITHHELD), "Yes, withhold it here too"),)
ANSWERS = (
    ("", "Choose a reason"),
    (str(Answer.NEEDED), "The learning needs it"),
    (str(Answer.KNOWN), "The recipient knows it already"),
    (str(Answer.PUBLISHED), "It is public already"),
    (str(Answer.NOBODY), "It identifies nobody here"),
)
PAGE_ANSWERS = ((str(Answer.CONFIRMED), "I have read it, and it can be shared like this"),)
_IN_WORDS = dict(ANSWERS + CONFIRMATIONS + DISCLOSURES + PAGE_ANSWERS)


@dataclass(frozen=True, slots=True)
class ShownAnswer:
    """An answer with its note, and the recipients for whom it holds, in words."""

    answer: RiskAnswer
    note: str
    whom: str


@dataclass(frozen=True, slots=True)
class ShownRisk:
    """A residual risk as the page shows it: words around each place, pages, and its answers.

    ``readings`` has the places once for each group of recipients who would read them alike.
    While it is open, only its new places are shown, for the recipients who lack an answer.
    """

    asked: AskedRisk
    title: str
    places: _Places
    more: int
    audiences: tuple[str, ...]
    note: str
    readings: tuple[tuple[str, _Places], ...] = ()
    file: str = ""
    """What the file is called, if the question is about all of it: it may have no words."""
    shown_as: str = ""
    """Whose copy of a page is shown beside its original."""
    given: tuple[ShownAnswer, ...] = ()


@dataclass(frozen=True, slots=True)
class ShownGroup:
    """One requester's questions of one kind; ``waiting`` counts all that have no answer."""

    id: str
    kind: RiskKind
    title: str
    whom: str
    waiting: int
    risks: Sequence[ShownRisk]


def add(pages: Blueprint, desk: Desk) -> None:
    """The routes of the page before approval, and of the one it leads to for withholding."""
    withhold.add(pages, desk)

    @pages.get("/documents/<document>/release")
    @guarded(Action.REDACTION_SEE, desk.find_target)
    def release_page(document: str) -> str:
        return _page(desk, document, Form())

    @pages.get("/documents/<document>/pausing-words")
    @guarded(Action.REDACTION_SEE, desk.find_target)
    def pausing_words(document: str) -> Response:
        # Today fetches these, since intake must hold no words of a record.
        return Response(_quote_pausing_words(desk, document), mimetype="text/plain")

    @pages.post("/documents/<document>/release")
    @guarded(Action.REDACTION_APPROVE, desk.find_target)
    def answer_risks(document: str) -> Redirect | tuple[str, int]:
        audiences = _asked()
        form = save_answers(desk, document, audiences)
        if not form.ok:
            return _page(desk, document, form), 409 if "" in form.errors else 422
        flash("Your answers are saved.", "success")
        where = url_for(
            "redaction.release_page", document=document, audience=[str(one) for one in audiences]
        )
        return redirect(where, 303)


def _quote_pausing_words(desk: Desk, document: str) -> str:
    """Return the words for which the Panel's copy is paused, each in quotation marks."""
    with desk.units() as uow:
        places = list_pausing_places(document, Audience(AudienceKind.PANEL), uow, desk.vault)
    found = []
    for item, own_places in places.items():
        text = desk.reading(desk.item(item)).text
        found += [shorten(text[start:end], _LONGEST_QUOTATION) for start, end in own_places]
    different = [words for words in dict.fromkeys(found) if words]  # A picture has no words.
    quoted = ", ".join(f"\u201c{words}\u201d" for words in different[:PLACES_SHOWN])
    return f"{quoted} and more" if len(different) > PLACES_SHOWN else quoted


def _asked() -> list[Audience]:
    return [Audience.parse(text) for text in request.args.getlist("audience")[:50]]


def save_answers(desk: Desk, document: str, audiences: Sequence[Audience]) -> Form:
    """Withhold and answer what the posted questions say; with errors, nothing of it is kept.

    The error named "" says that the document has moved on. A question that withholding changes is
    asked again.
    """
    form, told = apply_answers(desk, document, audiences)
    if told:
        flash(told, "success")
    return form


def apply_answers(desk: Desk, document: str, audiences: Sequence[Audience]) -> tuple[Form, str]:
    """The same without a banner: the form and, if it has no error, how far withholding reached."""
    looked = desk.look(document, audiences)
    typed: dict[str, Any] = {name: value.strip() for name, value in request.form.items()}
    errors: dict[str, str] = {}
    chosen, given = [], []
    for one in looked.risks:
        if one.risk.kind in _GROUPS:
            continue
        whom = typed[f"withhold-{one.risk.id}"] = request.form.getlist(f"withhold-{one.risk.id}")
        chosen += _to_withhold(one, typed, errors)
        if set(one.audiences) - set(whom):
            given += _answer(one, typed, errors)
    for key, risks in group_risks(looked).items():
        withheld, answers = _answer_group(key, risks, typed, errors)
        chosen += _join_places(desk, withheld)
        given += answers
    if errors:
        return Form(typed=typed, errors=errors), ""
    told = ""
    try:
        if chosen:
            require_other_person(desk.authors(document), identity().actor)
            told = withhold_all(desk, document, chosen, at_approval=True)
            left = {one.risk.id for one in desk.look(document, audiences).risks}
            given = [one for one in given if one.risk in left]
        if given or not told:
            desk.answer_risks(document, audiences, given)
    except (Conflict, Invalid) as error:
        return Form(typed=typed, errors={"": f"{told} {error.message}".strip()}), ""
    return Form(typed=typed), told


def group_risks(looked: Clearance) -> dict[str, list[AskedRisk]]:
    """Requesters' questions by kind and requester, under the id of the answer for them all."""
    groups: dict[str, list[AskedRisk]] = {}
    for one in looked.risks:
        if one.risk.kind in _GROUPS:
            whom = hashlib.sha256(one.audiences[0].encode()).hexdigest()[:12]
            groups.setdefault(f"all-{one.risk.kind}-{whom}", []).append(one)
    return groups


def _answer_group(
    key: str, risks: Sequence[AskedRisk], typed: Mapping[str, Any], errors: dict[str, str]
) -> tuple[list[AskedRisk], list[Answered]]:
    """Those to withhold and those answered. The answer for all holds where there is no other."""
    withheld, given = [], []
    for one in risks:
        own = one.risk.id if typed.get(f"reason-{one.risk.id}") or not one.open_for else key
        reason, note = typed.get(f"reason-{own}", ""), typed.get(f"note-{own}", "")
        if reason == _WITHHOLD:
            withheld.append(one)
        elif len(note) > MAX_NOTE:
            errors[f"note-{own}"] = f"The note must be {MAX_NOTE} characters or fewer"
        elif reason in dict(DISCLOSURES):
            given.append(Answered(one.risk.id, reason, note, one.open_for))
        elif own == key and key in request.form.getlist("asked"):
            errors[f"reason-{key}"] = (
                f"Choose a reason or withhold: {_GROUPS[one.risk.kind].lower()}"
            )
    return withheld, given


def _join_places(desk: Desk, risks: Sequence[AskedRisk]) -> list[Chosen]:
    """Their places as third-party information, neighbouring sentences as one passage."""
    read = cache(lambda item: desk.reading(desk.item(item)).text)
    joined: list[Chosen] = []
    for item, start, end in sorted((r.risk.item, *at) for r in risks for at in r.risk.places):
        if joined and joined[-1].item == item and not read(item)[joined[-1].end : start].strip():
            joined[-1] = replace(joined[-1], end=end)
        else:
            joined.append(Chosen(list(risks[0].audiences), "third-party", item, start, end))
    return joined


def _to_withhold(one: AskedRisk, typed: Mapping[str, Any], errors: dict[str, str]) -> list[Chosen]:
    """The passage, if it is to be withheld; half an answer is an error, never a release."""
    name, why = f"withhold-{one.risk.id}", f"why-{one.risk.id}"
    whom = [audience for audience in one.audiences if audience in typed[name]]
    if whom and typed.get(why) not in REASONS:
        errors[why] = "Choose why the passage is withheld"
    elif typed.get(why) and not whom:
        errors[name] = "Choose who to withhold the passage from"
    return [Chosen(whom, typed.get(why, ""), one.risk.item, *at) for at in one.risk.places if whom]


def _answer(one: AskedRisk, typed: Mapping[str, Any], errors: dict[str, str]) -> list[Answered]:
    """Its answer, if the form showed it: for those who lack one, or else for all."""
    key = one.risk.id
    shown = request.form.getlist("asked") + request.form.getlist("reported")
    if f"reason-{key}" not in typed and key not in shown:
        return []
    reason, note = typed.get(f"reason-{key}", ""), typed.get(f"note-{key}", "")
    if not reason and not one.open_for:
        return []
    if one.risk.page and reason != Answer.CONFIRMED:
        errors[f"reason-{key}"] = f"Confirm page {one.risk.page}, or send the document back"
    elif not one.risk.page and reason not in {
        value for value, _ in ANSWERS + CONFIRMATIONS if value
    }:
        errors[f"reason-{key}"] = f"Choose a reason: {RISKS[one.risk.kind].lower()}"
    elif len(note) > MAX_NOTE:
        errors[f"note-{key}"] = f"The note must be {MAX_NOTE} characters or fewer"
    return [Answered(one.risk.id, reason, note, one.open_for)]


def questions(
    desk: Desk, looked: Clearance, form: Form, every: Sequence[ShownRisk] | None = None
) -> dict[str, Any]:
    """The context of ``redaction/_questions.html``, besides ``review`` and ``approving``.

    ``every`` are the document's ``shown_risks`` without a limit, if they are at hand.
    """
    listed = [
        one
        for one in (shown_risks(desk, looked, most=None) if every is None else every)
        if not one.asked.same_as or one.asked.risk.kind in _GROUPS
    ]
    shown = listed[:RISKS_SHOWN]
    single = [one for one in shown if one.asked.risk.kind not in _GROUPS]
    single = [one for one in single if not one.asked.risk.page]
    return {
        "pages_to_confirm": [one for one in shown if one.asked.risk.page],
        "page_answers": PAGE_ANSWERS,
        "said": [one for one in single if is_passage(one)],
        "risks": [one for one in single if not is_passage(one)],
        "groups": [_show_group(key, risks, shown) for key, risks in group_risks(looked).items()],
        "disclosures": (*DISCLOSURES, (_WITHHOLD, "Withhold it")),
        "hidden": len(listed) - len(shown),
        "unanswered": sum(1 for one in looked.risks if one.open_for and not one.same_as),
        "withheld": shown_passages(desk, looked.document),
        "answers": ANSWERS,
        "answer_words": _IN_WORDS,
        "confirmations": CONFIRMATIONS,
        "whys": [("", "Choose a reason"), *REASONS.items()],
        "typed": form.typed or _given(shown),
        "errors": form.errors,
    }


def _show_group(key: str, risks: Sequence[AskedRisk], shown: Sequence[ShownRisk]) -> ShownGroup:
    ids = {one.risk.id for one in risks}
    return ShownGroup(
        key,
        risks[0].risk.kind,
        _GROUPS[risks[0].risk.kind],
        whom=name_audiences(risks[0].audiences),
        waiting=sum(1 for one in risks if one.open_for),
        risks=[one for one in shown if one.asked.risk.id in ids],
    )


def is_passage(one: ShownRisk) -> bool:
    """Whether a question is about a passage that can be withheld in place of an answer."""
    return bool(one.asked.risk.source) or one.asked.risk.kind in ABOUT_SENTENCES


def _page(desk: Desk, document: str, form: Form) -> str:
    audiences = _asked()
    sight = desk.sight(document)
    looked = desk.look(document, audiences)
    awaiting_choice = [
        relative for relative, selection in looked.selections.items() if not selection.officers
    ]
    case = Target(case=sight.review.case)
    open_now = sight.review.state is ReviewState.SUBMITTED
    own_work = identity().actor in desk.authors(document)
    approving = open_now and not own_work and may(Action.REDACTION_APPROVE, case)
    return render_template(
        "redaction/release.html",
        sight=sight,
        review=sight.review,
        chosen=[str(one) for one in audiences],
        named=[audience_named(str(one)) for one in audiences],
        audiences=recipients_of(desk, sight.review),
        called=documents_named(desk, sight.review.case),
        looked=looked,
        findings=KINDS_OF_FINDING,
        approving=approving,
        awaiting_choice=awaiting_choice,
        own_work=own_work and open_now,
        **questions(desk, looked, form),
    )


def shown_risks(desk: Desk, looked: Clearance, most: int | None = RISKS_SHOWN) -> list[ShownRisk]:
    """The risks with the words around them, as each recipient concerned would read them."""
    read = cache(lambda item: desk.reading(desk.item(item)))
    write = cache(
        lambda item, whom: desk.preview(desk.item(item), read(item), Audience.parse(whom))
    )
    first = sorted(looked.risks, key=lambda risk: not risk.open_for)[:most]
    return [
        replace(_shown_risk(desk, one, read(one.risk.item), write), given=_show_answers(desk, one))
        for one in first
    ]


def _show_answers(desk: Desk, one: AskedRisk) -> tuple[ShownAnswer, ...]:
    """Each answer once, with all for whom it was given."""
    alike: dict[tuple[object, ...], list[str]] = {}
    for whom, answer in one.answers.items():
        key = (answer.answer, answer.sealed_note, answer.answered_by, answer.carried_from)
        alike.setdefault(key, []).append(whom)
    return tuple(
        ShownAnswer(one.answers[whom[0]], desk.note(one.answers[whom[0]]), name_audiences(whom))
        for whom in alike.values()
    )


def _shown_risk(
    desk: Desk, one: AskedRisk, reading: Reading, write: Callable[[str, str], Sequence[Replacement]]
) -> ShownRisk:
    every, asked_for = one.new_places or one.risk.places, one.open_for or one.audiences
    places = every if one.open_for and one.risk.kind in _BY_SENTENCE else every[:PLACES_SHOWN]
    note = next((desk.note(answer) for answer in one.answers.values() if answer.sealed_note), "")
    named = tuple(audience_named(text) for text in asked_for)
    if one.risk.page:
        file = withhold.name_file(desk.item(one.risk.item))
        shown_as = audience_named(one.risk.shown_as)
        return ShownRisk(one, RISKS[one.risk.kind], (), 0, named, note, (), file, shown_as)
    if places == ((0, TO_THE_END),):
        title = _WHOLE_FILE.get(one.risk.kind, RISKS[one.risk.kind])
        file = withhold.name_file(desk.item(one.risk.item))
        return ShownRisk(one, title, (), 0, named, note, file=file)
    readers: dict[_Places, list[str]] = {}
    for whom in asked_for:
        # The recipient reads "[Withheld]", by which nobody could judge the passage.
        made = () if one.risk.kind is RiskKind.WITHHELD_ELSEWHERE else write(one.risk.item, whom)
        shown = tuple(
            (views.page_of(reading, start), views.around_of(reading, start, end, made))
            for start, end in places
        )
        readers.setdefault(shown, []).append(whom)
    return ShownRisk(
        asked=one,
        title=RISKS[one.risk.kind],
        places=next(iter(readers)),
        readings=tuple((name_audiences(whom), shown) for shown, whom in readers.items()),
        more=len(every) - len(places),
        audiences=named,
        note=note,
    )


def _given(risks: Sequence[ShownRisk]) -> dict[str, str]:
    """The answers that hold for all recipients alike, to be shown in the form again."""
    typed: dict[str, str] = {}
    for one in risks:
        answers = {(given.answer.answer, given.note) for given in one.given}
        if len(answers) == 1 and not one.asked.open_for:
            key = one.asked.risk.id
            typed[f"reason-{key}"], typed[f"note-{key}"] = answers.pop()
    return typed
