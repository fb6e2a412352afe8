"""The page on which both readers check one of the partnership's own papers against its case."""

from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property, partial
from typing import Any

from flask import Blueprint, flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue

from services.redaction.domain.case_table.terms import derive_id
from services.redaction.domain.papers.questions import RARE_FACTS
from services.redaction.domain.reading.pagination import Pagination
from services.redaction.domain.recipients.policy import date_style
from services.redaction.domain.records import (
    UNDER_REVIEW,
    Item,
    Proposal,
    ProposalState,
    Review,
    ReviewState,
    SpotState,
)
from services.redaction.domain.register.entries import DateStyle
from services.redaction.domain.second_reading.residual import KEPT, Answer, RiskKind
from services.redaction.domain.spans import Detect
from services.redaction.engine.papers.lines import LineKind
from services.redaction.handlers.approving import approvals, second_reading
from services.redaction.handlers.approving.board.allocation import choose_recipients
from services.redaction.handlers.approving.papers import paper_secrets
from services.redaction.handlers.approving.papers.author_lists import (
    find_author_list,
    send_to_author,
)
from services.redaction.handlers.approving.questions.asked_risks import AskedRisk
from services.redaction.handlers.approving.questions.clearance import Answered, Clearance
from services.redaction.handlers.deciding.marks import faults
from services.redaction.handlers.deciding.papers.rewording import (
    Typed,
    WordingChecker,
    store_selection,
    store_wordings,
)
from services.redaction.handlers.documents.papers.own_papers import is_paper, is_paper_file
from services.redaction.handlers.documents.recipients.choices import list_chosen, list_written_for
from services.redaction.handlers.documents.reviews import find_rewordings
from services.redaction.handlers.rules.case_rules import CaseRules
from services.redaction.handlers.rules.reconciling import catch_up_documents
from services.redaction.web.copies.preview import is_paged, list_dropped
from services.redaction.web.desk import Desk
from services.redaction.web.named import KINDS_OF_FINDING, documents_named, recipients_of
from services.redaction.web.paper_secrets import list_my_secrets
from services.redaction.web.papers.lines import OFFER, OWN, PASS, CheckedFile, Line, Sentence
from services.redaction.web.papers.secrets_beside import describe_secrets
from services.redaction.web.papers.selected_words import Selected, read_selection
from services.redaction.web.second_reading import copy_pages, release
from services.redaction.web.second_reading.approval import describe_made, lead_on
from shared.domain.access.policy import Action, Target
from shared.domain.copies.audience import Audience, AudienceKind, name_audiences
from shared.domain.errors import Conflict, Invalid
from shared.web.access.guard import guarded, identity, may
from shared.web.pages.forms import Form
from shared.web.titles import titles_of

_PATH = "/documents/<document>/check"
_HEADINGS = {
    LineKind.MUST_CHANGE: "Must change",
    LineKind.IN_RECORDS: "Found in the records",
    LineKind.OTHER_NAME: "Other names",
    LineKind.EXACT_DAY: "Exact dates",
    LineKind.SELECTED: "Words that the officer selected",
}
_AGREED_AS_LINES = KEPT | {RARE_FACTS, RiskKind.MUST_CHANGE, RiskKind.DATES_UNASKED}
"""The kinds of question that the page shows in its own way, and that need no reason."""
_PUBLIC = Audience(AudienceKind.PUBLIC)
_CHANGED = (
    "Nothing was saved, because this document changed after you opened the page. Check it and "
    "answer again"
)


def blueprint(desk: Desk, detect: Detect) -> Blueprint:
    """The page, and what each reader sends from it."""
    pages = Blueprint("paper_check", __name__)

    @pages.get(_PATH)
    @guarded(Action.REDACTION_SEE, desk.find_target)
    def show(document: str) -> str:
        paper = _open(desk, document)
        if paper.is_deciding:
            with desk.units() as uow:
                second_reading.take(paper.review, identity().actor, uow)
                # An earlier release may have read it, and started its marks in another way.
                catch_up_documents(paper.review.case, [document], uow, desk.vault, desk.clock.now())
                uow.commit()
            paper = _open(desk, document)
        return _render(paper, Form())

    @pages.post(_PATH)
    @guarded(Action.REDACTION_DECIDE, desk.find_target)
    def decide(document: str) -> ResponseReturnValue:
        return _answer(desk, document, lambda paper: _decide(paper, detect))

    @pages.post(f"{_PATH}/agreement")
    @guarded(Action.REDACTION_APPROVE, desk.find_target)
    def agree(document: str) -> ResponseReturnValue:
        return _answer(desk, document, _agree)

    return pages


class _WrongFields(Exception):
    """The form is to be shown again, with these messages by field."""

    def __init__(self, errors: dict[str, str]) -> None:
        super().__init__()
        self.errors = errors


@dataclass(frozen=True)
class _Paper:
    """A paper as the present person sees it, for the ``readers`` who are ticked."""

    desk: Desk
    review: Review
    offered: dict[str, str]
    ticked: Sequence[Audience]
    readers: Sequence[Audience]
    """The ticked recipients or, if there are none, the one whom it is likeliest to be for."""

    @cached_property
    def items(self) -> list[Item]:
        return [item for item in self.desk.sight(self.review.id).items if item.state == "read"]

    @cached_property
    def files(self) -> list[CheckedFile]:
        with self.desk.units() as uow:
            own = [item for item in self.items if is_paper_file(item, uow)]
        return [CheckedFile(self.desk, self.review, item, self.readers) for item in own]

    @cached_property
    def lines(self) -> list[tuple[CheckedFile, Line]]:
        return [(file, line) for file in self.files for line in file.list_lines()]

    @cached_property
    def secrets(self) -> list[paper_secrets.PaperSecret]:
        with self.desk.units() as uow:
            return list_my_secrets(self.review, self.readers, uow, self.desk.vault)

    def list_unread_secrets(self) -> set[str]:
        """Return the ids of the secrets that no second reader has read this draft for."""
        with self.desk.units() as uow:
            return paper_secrets.list_unread(self.review, self.secrets, identity().actor, uow)

    @property
    def is_deciding(self) -> bool:
        is_officer = may(Action.REDACTION_DECIDE, Target(case=self.review.case))
        return is_officer and self.review.state is ReviewState.PROPOSED

    @cached_property
    def is_approving(self) -> bool:
        is_second_reader = may(Action.REDACTION_APPROVE, Target(case=self.review.case))
        is_own_work = identity().actor in self.desk.authors(self.review.id)
        return is_second_reader and self.review.state is ReviewState.SUBMITTED and not is_own_work

    def hash_state(self) -> str:
        """Return what a form carries, so that nobody acts on another paper than she was shown."""
        sight = self.desk.sight(self.review.id)
        with self.desk.units() as uow:
            decisions = second_reading.decisions_of(sight.review, uow)
            typed = [(w.id, w.revision) for w in find_rewordings(sight.review, uow)]
        marks = sorted((mark.id, str(mark.state)) for mark in sight.proposals)
        return derive_id(str(sight.review.state), decisions, typed, marks)

    def list_pages(self) -> Iterator[tuple[Item, int]]:
        """Yield the pages that are shown whole here. Those of a record inside it are not."""
        for file in self.files:
            for page in Pagination(file.reading).pages:
                yield file.item, page.number


def _open(desk: Desk, document: str) -> _Paper:
    """Raises Invalid ``paper-missing``, and Conflict ``review-not-open``."""
    with desk.units() as uow:
        review = uow.get(Review, document)
        if not is_paper(review, uow):
            raise Invalid("paper-missing", "This is not one of the partnership's own documents.")
        if review.state not in UNDER_REVIEW:
            raise Conflict(
                "review-not-open", "This document was replaced, withdrawn or is being read."
            )
        chosen = list_chosen(review, uow)
        written_for = list_written_for(titles_of([document], uow)[document])
    offered = dict(recipients_of(desk, review))
    wanted = request.values.getlist("audience") if "ticks" in request.values else chosen
    ticked = [Audience.parse(text) for text in offered if text in wanted]
    likeliest = next(text for text in (*written_for, str(_PUBLIC), *offered) if text in offered)
    readers = ticked or [Audience.parse(likeliest)]
    if review.state is ReviewState.PROPOSED and str(_PUBLIC) in offered and _PUBLIC not in readers:
        readers = [*readers, _PUBLIC]  # Her answers will hold for the public too.
    return _Paper(desk, review, offered, ticked, readers)


def _answer(
    desk: Desk, document: str, act: Callable[[_Paper], ResponseReturnValue]
) -> ResponseReturnValue:
    """Do what a form asks, or show the page again with what is wrong."""
    paper = _open(desk, document)
    typed: dict[str, Any] = {
        name: request.form.getlist(name) if name.startswith("withhold-") else request.form[name]
        for name in request.form
    }
    if request.form.get("version") != paper.hash_state():
        return _render(paper, Form(errors={"": _CHANGED})), 409
    try:
        return act(paper)
    except _WrongFields as wrong:
        return _render(_open(desk, document), Form(typed=typed, errors=wrong.errors)), 422
    except (Conflict, Invalid) as error:
        return _render(_open(desk, document), Form(typed=typed, errors={"": error.message})), 409


# --- the officer ----------------------------------------------------------------------------------
@dataclass
class _Answers:
    """What an officer's form decides."""

    states: dict[ProposalState, list[Proposal]] = field(default_factory=lambda: defaultdict(list))
    typed: dict[Proposal, Typed] = field(default_factory=dict)
    untyped: list[Proposal] = field(default_factory=list)
    errors: dict[str, str] = field(default_factory=dict)


def _decide(paper: _Paper, detect: Detect) -> ResponseReturnValue:
    desk, document = paper.desk, paper.review.id
    action = request.form.get("do", "")
    answers = _read_answers(paper, detect, takes_offers=action == "offers")
    make_checker = partial(_make_checker, paper, detect)
    selected = read_selection(desk, paper.files, make_checker, answers.errors)
    if answers.errors:
        raise _WrongFields(answers.errors)

    # The words come first: they count only once their mark is taken out.
    with desk.units() as uow:
        store_wordings(
            document,
            answers.typed,
            answers.untyped,
            person=identity().actor,
            uow=uow,
            vault=desk.vault,
        )
        uow.commit()
    for state, marks in answers.states.items():
        if seen := {mark.id: mark.state for mark in marks if mark.state is not state}:
            desk.apply_change(
                document, "decide", marks=seen, state=state, everywhere=False, scope="here"
            )
    if selected:
        _store_selected(desk, selected)

    now = _open(desk, document)
    waiting = [line for _, line in now.lines if line.list_open()]
    if action == "submit":
        return _submit(now, waiting)
    if action == "author":
        return _send_list(now)
    if selected and action != "offers":
        # She reads on from there. A banner would take her to the top of the page.
        paragraph = selected.file.name_paragraph(selected.mark.start, selected.mark.end)
        return redirect(url_for("paper_check.show", document=document, _anchor=paragraph), 303)
    told = (
        f"Warnings that still need an answer: {len(waiting)}."
        if waiting
        else "Every warning has an answer."
    )
    flash(f"Your answers are saved. {told}", "success")
    return redirect(url_for("paper_check.show", document=document), 303)


def _make_checker(paper: _Paper, detect: Detect, file: CheckedFile) -> WordingChecker:
    desk = paper.desk
    rules = CaseRules(paper.review.case, desk.units, desk.vault, file.register)
    return WordingChecker(paper.review, rules, detect, desk.units, desk.vault)


def _store_selected(desk: Desk, selected: Selected) -> None:
    with desk.units() as uow:
        store_selection(
            selected.mark,
            selected.typed,
            person=identity().actor,
            uow=uow,
            vault=desk.vault,
            clock=desk.clock,
        )
        uow.commit()


def _read_answers(paper: _Paper, detect: Detect, *, takes_offers: bool) -> _Answers:
    answers = _Answers()
    for file, line in paper.lines:
        name = f"line-{line.id}"
        answer = request.form.get(name, "")
        if not answer and any(request.form.get(box.name, "").strip() for box in line.fields):
            answer = OWN  # She typed, and made no choice.
        if answer == OWN:
            _read_wordings(file, line, _make_checker(paper, detect, file), answers)
        elif answer == PASS and not line.need.may_pass and line.answer != PASS:
            answers.errors[name] = f"Reword \u201c{line.words}\u201d. It cannot be kept as written"
        elif answer in {OFFER, PASS}:
            state = ProposalState.ACCEPTED if answer == OFFER else ProposalState.REJECTED
            answers.states[state] += line.marks
            answers.untyped += line.marks
        elif takes_offers and not _needs_own_answer(line):
            answers.states[ProposalState.ACCEPTED] += line.list_open()
            answers.untyped += line.list_open()
    for file in paper.files:
        for marks in answers.states.values():
            marks.extend(file.list_dates_under(marks))
    # Nobody is asked about these. A recipient who comes to get their passage gets the offer.
    for file in paper.files:
        answers.states[ProposalState.ACCEPTED] += file.list_withheld()
    return answers


def _needs_own_answer(line: Line) -> bool:
    # A day that one copy has both as written and counted would give Day 0 away.
    return line.may_be_coming or line.needs_wording or (line.is_day and line.has_pass)


def _read_wordings(
    file: CheckedFile, line: Line, checker: WordingChecker, answers: _Answers
) -> None:
    for box in line.fields:
        try:
            typed = checker.check(
                request.form.get(box.name, ""), file.item, file.text, box.marks[0]
            )
        except Invalid as error:
            answers.errors[box.name] = f"\u201c{box.written}\u201d: {error.message}"
        else:
            answers.typed |= dict.fromkeys(box.marks, typed)
            answers.states[ProposalState.ACCEPTED] += box.marks


def _send_list(paper: _Paper) -> ResponseReturnValue:
    """Ask the author to reword the lines that have no answer."""
    desk, review = paper.desk, paper.review
    places = [
        (mark.start, mark.end)
        for file, line in paper.lines
        if file.item.path == "0"
        for mark in line.list_open()
    ]
    with desk.units() as uow:
        send_to_author(
            review, places, person=identity().actor, uow=uow, vault=desk.vault, clock=desk.clock
        )
        uow.commit()
    flash(
        "Your answers are saved, and the author was sent the list of words that have no answer.",
        "success",
    )
    return redirect(url_for("paper_check.show", document=review.id), 303)


def _submit(paper: _Paper, waiting: Sequence[Line]) -> ResponseReturnValue:
    desk, review = paper.desk, paper.review
    if waiting:
        raise _WrongFields(
            {
                f"line-{line.id}": f"Choose what to do with \u201c{line.words}\u201d"
                for line in waiting
            }
        )
    by_item = defaultdict(list)
    for item, page in paper.list_pages():
        by_item[item.id].append(page)
    for item_id, pages in by_item.items():
        desk.apply_change(review.id, "seen", item=item_id, pages=pages)
    desk.submit(review.id)
    flash("The document was sent to the second reader.", "success")
    return redirect(url_for("redaction.board_page", case=review.case), 303)


# --- the second reader ----------------------------------------------------------------------------
def _agree(paper: _Paper) -> ResponseReturnValue:
    desk, document, ticked = paper.desk, paper.review.id, paper.ticked
    action = request.form.get("do", "")
    if action == "send-back":
        return _send_back(paper)
    if action == "show":
        place = url_for(
            "paper_check.show", document=document, ticks=1, audience=[*map(str, ticked)]
        )
        return redirect(place, 303)
    if not ticked:
        raise _WrongFields({"audience": "Choose at least one recipient"})
    if not set(map(str, ticked)) <= set(request.form.getlist("shown-for")):
        raise _WrongFields(
            {"audience": "You added recipients. Read this page again before you approve"}
        )

    looked = desk.look(document, ticked)
    _require_dates_answered(looked)
    if _list_open(looked, RARE_FACTS) and not request.form.get("rare-facts"):
        raise _WrongFields({"rare-facts": "Confirm that you have read the unusual facts"})
    unread_secrets = _require_secrets_confirmed(paper)
    if copy_pages.confirm_shown(desk, document, ticked):
        raise _WrongFields({"whole": "A copy changed after you opened this page. Read it again"})
    with desk.units() as uow:
        seen = second_reading.digest_of(second_reading.decisions_of(paper.review, uow))
    desk.see_pages(document, seen, [(item.id, page) for item, page in paper.list_pages()])
    if unread_secrets:
        with desk.units() as uow:
            paper_secrets.note_reading(
                paper.review, unread_secrets, person=identity().actor, uow=uow, clock=desk.clock
            )
            uow.commit()

    answered, told = release.apply_answers(desk, document, ticked)
    if not answered.ok:
        raise _WrongFields(dict(answered.errors))
    # Withholding more may have changed the questions, and it only ever hides some of their places.
    agreed = _list_open(desk.look(document, ticked), *(KEPT | {RARE_FACTS}))
    answers = [Answered(q.risk.id, Answer.NOBODY, audiences=q.open_for) for q in agreed]
    desk.answer_risks(document, ticked, answers)
    made = desk.approve(document, ticked)
    return lead_on(desk, document, f"was approved. {describe_made(made)} {told}".strip())


def _require_dates_answered(looked: Clearance) -> None:
    if _list_open(looked, RiskKind.MUST_CHANGE):
        raise _WrongFields({"note": "A date must still be reworded. Send the document back"})
    if _list_open(looked, RiskKind.DATES_UNASKED):
        message = "The officer must first check the dates. Send the document back"
        raise _WrongFields({"note": message})


def _require_secrets_confirmed(paper: _Paper) -> set[str]:
    """Return the ids of the secrets that she now says she has read the paper for."""
    unread = paper.list_unread_secrets()
    confirmed = set(request.form.get("secrets-read", "").split())
    if unread and not confirmed:
        message = "Confirm that you have read the document for the withheld passages"
        raise _WrongFields({"secrets-read": message})
    if not unread <= confirmed:
        message = "More was withheld after you opened this page. Read the document for that too"
        raise _WrongFields({"secrets-read": message})
    return unread


def _list_open(looked: Clearance, *kinds: RiskKind) -> list[AskedRisk]:
    """Return the open questions of these kinds, but for those about a record inside the paper."""
    return [q for q in _list_own(looked) if q.open_for and q.risk.kind in kinds]


def _list_unasked_for(looked: Clearance) -> list[str]:
    """Return the recipients whose copies would reword dates that no officer was asked about."""
    questions = _list_open(looked, RiskKind.DATES_UNASKED)
    return sorted({audience for question in questions for audience in question.open_for})


def _list_own(looked: Clearance) -> list[AskedRisk]:
    return [
        question
        for question in looked.risks
        if question.risk.kind in _AGREED_AS_LINES and question.risk.item.endswith(".0")
    ]


def _send_back(paper: _Paper) -> ResponseReturnValue:
    desk = paper.desk
    note = request.form.get("note", "").strip().replace("\r\n", "\n")
    unasked_for = _list_unasked_for(desk.look(paper.review.id, paper.ticked))
    if not note and not unasked_for:
        raise _WrongFields({"note": "Say what the officer should change"})
    note = note or f"Check the dates for: {name_audiences(unasked_for)}."
    with desk.units() as uow:
        if unasked_for:
            # The officer is asked only about the dates of those who are to get the paper.
            choose_recipients(
                paper.review.case,
                [paper.review.id],
                unasked_for,
                give=True,
                person=identity().actor,
                uow=uow,
                vault=desk.vault,
            )
        approvals.send_back_with_note(
            paper.review.id,
            note,
            person=identity().actor,
            uow=uow,
            vault=desk.vault,
            clock=desk.clock,
        )
        uow.commit()
    return lead_on(desk, paper.review.id, "was sent back with your note.")


# --- showing --------------------------------------------------------------------------------------
def _render(paper: _Paper, form: Form) -> str:
    desk, review = paper.desk, paper.review
    is_sent_on = review.state is ReviewState.SUBMITTED
    looked = desk.look(review.id, paper.readers)
    own = _list_own(looked)
    # Until every line is answered, only the questions about secrets and speech are sure to stay.
    others = [
        question
        for question in looked.risks
        if question not in own
        if is_sent_on or question.risk.source or question.risk.kind is RiskKind.REPORTED
    ]
    with desk.units() as uow:
        note = approvals.sent_back_note(review, uow, desk.vault, answered=is_sent_on)
        author_list = find_author_list(review, uow)
        is_stopped = bool(faults.list_stopped(review, uow))
    lines = [line for _, line in paper.lines]
    register = paper.files[0].register if paper.files else None
    return render_template(
        "redaction/paper_check.html",
        review=review,
        called=documents_named(desk, review.case),
        paper=paper,
        version=paper.hash_state(),
        approving=paper.is_approving,
        note=note,
        author_list=author_list,
        is_stopped=is_stopped,
        sections={
            heading: [line for line in lines if line.need.kind is kind]
            for kind, heading in _HEADINGS.items()
        },
        line_count=len(lines),
        open_count=sum(1 for line in lines if line.list_open()),
        counts_days=register is not None
        and any(date_style(reader, register) is DateStyle.DAY for reader in paper.readers),
        must_go_back=bool(_list_open(looked, RiskKind.MUST_CHANGE)) and is_sent_on,
        unasked_for=name_audiences(_list_unasked_for(looked)) if is_sent_on else "",
        rare_facts=_list_rare_facts(paper, own) if is_sent_on else [],
        must_confirm_facts=bool(_list_open(looked, RARE_FACTS)),
        secrets=describe_secrets(desk, paper.secrets, paper.files),
        unread_secrets=" ".join(sorted(paper.list_unread_secrets())),
        looked=replace(looked, two_ways=()),
        findings=KINDS_OF_FINDING,
        **_describe_whole(paper),
        **release.questions(desk, replace(looked, risks=tuple(others)), form),
    )


def _list_rare_facts(paper: _Paper, questions: Sequence[AskedRisk]) -> list[Sentence]:
    """Return each sentence with a rare fact once, as the public will read it."""
    sentences: dict[str, Sentence] = {}
    for question in questions:
        for start, end in question.risk.places if question.risk.kind is RARE_FACTS else ():
            sentence = paper.files[0].quote(start, end, _PUBLIC)
            sentences.setdefault("".join(sentence), sentence)
    return list(sentences.values())


def _describe_whole(paper: _Paper) -> dict[str, Any]:
    """The copies or, for the officer, their pictures, and what only the workbench can decide."""
    desk, sight = paper.desk, paper.desk.sight(paper.review.id)
    reader = max(paper.readers, key=lambda reader: (reader == _PUBLIC, bool(reader.label)))
    pictured = [
        (file.item, page.number)
        for file in paper.files
        if is_paged(desk, file.item, file.reading, reader)
        for page in file.reading.pages
    ]
    checked = {(check.item, check.page) for check in sight.checks}
    return {
        "whole_reader": reader,
        "to_read": copy_pages.describe_all_pages(desk, paper.review.id, paper.readers)
        if paper.is_approving
        else None,
        "pictured": pictured,
        "dropped": list_dropped(desk, paper.items[0], reader) if paper.items else [],
        "open_pictures": sum(spot.state is SpotState.OPEN for spot in sight.spots)
        + sum(
            (item.id, page) not in checked for item in paper.items for page in item.pages_to_check
        ),
        "other_files": len(paper.items) - len(paper.files),
    }
