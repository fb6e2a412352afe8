"""What can happen in a case. Each action does it in the product, and then tells the model.

A step is a line of words, such as ``withhold A A2 father``: the action and its arguments. To add an
action, write its function and give it a row in ``ACTIONS``.
"""

from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import timedelta
from functools import partial
from itertools import product
from typing import Any

from shared.contracts.events import specs
from shared.domain.wrong_child import TWIN_REASONS
from shared.ports.vault import Actor, ObjectContext
from tests.security.sequences import papers, table_actions, undo_actions
from tests.security.sequences.case import (
    AUDIENCES,
    LATER_RELATIVES,
    Case,
    Refusal,
    read_answer,
    require,
)
from tests.security.sequences.exchange import BUILD, READ, RELEASE, Job
from tests.security.sequences.model import (
    CHILD,
    CLOSED,
    NEIGHBOURS,
    PUBLIC,
    RELATIVES,
    Approval,
    Document,
    File,
    Withholding,
)

Choices = Sequence[tuple[str, ...]]
_REPLACED = "document.replaced"
_NAMES = "ABCDEF"
_WHEN = ((), (), (), ("queued",))
_OPEN, _SENT_ON = "proposed", "submitted"


# --- agencies -------------------------------------------------------------------------------------
def _accept(
    case: Case, name: str, file: File, *, queued: str, replaces: str = "", agency: str = ""
) -> None:
    """A worker takes the document up at once, unless it is ``queued``."""
    documents, key = case.model.documents, case.make_id(name)
    require(name not in documents)
    agency = documents[replaces].agency if replaces else agency
    require(case.model.judge_file(file, agency) != CLOSED)  # Intake refuses it.
    documents[name] = Document(file, documents.get(replaces))
    documents[name].chosen.update(documents[replaces].chosen if replaces else {})
    versions = documents[name].list_versions()
    first = next(at for at, one in enumerate(documents.values(), 1) if one is versions[-1])
    place = ObjectContext(case.id, key, len(versions), "original")
    sealed = case.exchange.vault.seal(
        key, place, [papers.write_file(file)], Actor("intake", "upload")
    )
    case.reports |= {name} if replaces in case.reports else set()
    is_own = name in case.reports
    agency = agency or f"agency-{first}"
    purpose, agency = ("review-report", "partnership") if is_own else ("health", agency)
    documents[name].agency = agency
    case.announce(
        "document.named", document=key, reference=f"H-{first:02d}", purpose=purpose, audience=""
    )
    if is_own:
        case.announce("document.written", document=key, people=["uploader"], audience="")
    # Release 0.3.0 has no such event, and the sequences also run on it.
    if replaces and not versions[1].withdrawn and _REPLACED in {one.type for one in specs()}:
        case.announce(_REPLACED, document=case.make_id(replaces))
    case.announce(
        READ, document=key, version=len(versions), object=sealed.object, sha256=sealed.sha256,
        file_type=file.kind, agency=agency, request=f"request-{first}",
        person="uploader", replaces=replaces and case.make_id(replaces),
    )  # fmt: skip
    if not queued:
        begin_reading(case, name)


def upload(case: Case, name: str, kind: str, topic: str, queued: str = "") -> None:
    """An agency sends a new file. A ``report`` is the partnership's Word file, for the public."""
    if kind == "report":
        case.reports.add(name)
        kind = "word"
        if PUBLIC not in case.model.recipients:
            case.model.add_recipient(PUBLIC)
    _accept(case, name, papers.KINDS[kind](name, topic), queued=queued)


def send_twin(case: Case, name: str, other: str, queued: str = "") -> None:
    """Another agency sends the same bytes."""
    require(other in case.model.documents)
    _accept(case, name, case.model.documents[other].file, queued=queued)


def _list_newest(case: Case) -> list[str]:
    return [name for name, one in case.model.documents.items() if not one.replaced]


def correct(case: Case, name: str, earlier: str, queued: str = "") -> None:
    """An agency replaces its newest version, also one that it has withdrawn."""
    require(earlier in _list_newest(case))
    before = case.model.documents[earlier]
    _accept(case, name, papers.correct_file(before.file, name), queued=queued, replaces=earlier)
    before.replaced = True


def withdraw(case: Case, name: str) -> None:
    """An agency takes its newest version back."""
    require(name in _list_newest(case) and not case.model.documents[name].withdrawn)
    case.announce(
        "document.withdrawn", document=case.make_id(name), reason="wrong-child", person="uploader"
    )
    case.model.documents[name].withdrawn = True
    note_if_unread(case, name)


def note_if_unread(case: Case, name: str) -> None:
    """Tell the model if no worker has taken up a document that has just been withdrawn.

    Until one has, nobody knows which files are inside it.
    """
    jobs = case.list_jobs(READ, name)
    case.model.documents[name].ended_unread = any(not job.begun for job in jobs)


# --- workers --------------------------------------------------------------------------------------
def _begin_jobs(case: Case, event_type: str, *about: str) -> None:
    jobs = [job for job in case.list_jobs(event_type, *about) if not job.begun]
    require(jobs)
    for job in jobs:
        job.begin()


def _finish_jobs(case: Case, event_type: str, *about: str) -> None:
    jobs = case.list_jobs(event_type, *about)
    require(jobs)
    for job in jobs:
        _finish_job(case, job)


def _finish_job(case: Case, job: Job) -> None:
    case.exchange.finish(job)
    if job.event.type == READ:
        [name] = case.describe_job(job)
        case.model.documents[name].ended_unread = False


def begin_reading(case: Case, name: str) -> None:
    """A worker takes a queued document up."""
    _begin_jobs(case, READ, name)


def finish_reading(case: Case, name: str) -> None:
    """A document is read to its end."""
    _finish_jobs(case, READ, name)


def begin_building(case: Case, name: str, recipient: str) -> None:
    """A recipient's copies are built from today's decisions, and wait for their proof."""
    _begin_jobs(case, BUILD, name, recipient)


def finish_building(case: Case, name: str, recipient: str, late: str = "") -> None:
    """A recipient's copies are proved. Storage hears of it at once, unless that is ``late``."""
    _finish_jobs(case, BUILD, name, recipient)
    if not late and case.list_jobs(RELEASE, name, recipient):
        release(case, name, recipient)


def release(case: Case, name: str, recipient: str) -> None:
    """Storage hears of copies that were proved."""
    _finish_jobs(case, RELEASE, name, recipient)


def finish_work(case: Case) -> None:
    """Every job ends, the oldest first."""
    require(case.exchange.jobs)
    while case.exchange.jobs:
        _finish_job(case, case.exchange.jobs[0])


def _offer_jobs(
    event_type: str, *more: tuple[str, ...], new: bool = False
) -> Callable[..., Choices]:
    def offer(case: Case) -> Choices:
        jobs = [job for job in case.list_jobs(event_type) if not (new and job.begun)]
        return [(*case.describe_job(job), *one) for job in jobs for one in more or ((),)]

    return offer


# --- the officer and the second reader ------------------------------------------------------------
def _find_places(case: Case, name: str, mark: str) -> list[dict[str, Any]]:
    words = {"words": papers.spell(mark)}
    return case.ask_about(name, "officer", "POST", "/search", json=words)["hits"]


def _overlap(place: dict[str, Any], item: str, start: int, end: int) -> bool:
    return place["item"] == item and place["start"] < end and start < place["end"]


def take_out(case: Case, name: str, mark: str, everywhere: str = "") -> None:
    """The officer takes a marked word out of an open document, or out of the whole case."""
    require(name in case.list_documents(_OPEN) and mark in _list_words(case, name))
    for place in _find_places(case, name, mark):
        where = {key: place[key] for key in ("item", "start", "end")}
        case.change(name, "select", **where, everywhere=bool(everywhere))
    case.model.documents[name].taken_out.add(mark)
    if everywhere and mark not in case.model.out_everywhere:
        case.model.out_everywhere.add(mark)
        case.model.note_secret()


def cover(case: Case, name: str) -> None:
    """The officer covers the photograph in an open document."""
    require(name in case.list_documents(_OPEN) and _list_photos(case, name))
    document, [(path, photo)] = case.model.documents[name], _list_photos(case, name)
    require(path in case.model.list_open_files(document))
    case.change(name, "cover", item=_find_item(case, name, path), page=1)
    document.covered |= photo.marks


def _list_photos(case: Case, name: str) -> list[tuple[str, File]]:
    return [one for one in case.model.documents[name].file.walk() if one[1].kind == "png"]


def _find_item(case: Case, name: str, path: str) -> str:
    items = case.ask_about(name, "officer", "GET")["items"]
    return next(one["id"] for one in items if one["path"] == path)


def keep(case: Case, name: str) -> None:
    """The officer keeps the child's registered name."""
    require(name in case.list_documents(_OPEN) and CHILD in case.model.documents[name].file.marks)
    marks = case.find_marks(name, papers.CHILD_NAME)
    case.change(name, "decide", marks=marks, state="rejected")


def submit(case: Case, name: str) -> None:
    """The officer looks at the pages that the workbench asks for, decides the rest and sends it on."""
    require(name in case.list_documents(_OPEN))
    document = case.model.documents[name]
    files = case.model.list_open_files(document)
    shown = case.ask_about(name, "officer", "GET", "/workbench", query_string={"marks": "false"})
    paths = {one["id"]: one["path"] for one in case.ask_about(name, "officer", "GET")["items"]}
    assert sorted(paths[item["id"]] for item in shown["items"]) == sorted(files)
    for item in shown["items"]:
        assert len(item["pages"]) == len(files[paths[item["id"]]].pages)
        for page in item["pages"]:
            if not page["seen"]:
                case.change(name, "seen", item=item["id"], pages=[page["number"]])
            if page["unread"] and not page["checked"]:
                case.change(name, "checked", item=item["id"], page=page["number"])
    case.ask_about(name, "officer", "POST", "/decisions/rest")
    case.ask_about(name, "officer", "POST", "/submission")


def send_back(case: Case, name: str) -> None:
    """The second reader opens a document for decisions again."""
    require(name in case.list_documents(_SENT_ON))
    case.ask_about(name, "approver", "DELETE", "/submission")


def approve(case: Case, name: str, recipient: str) -> None:
    """The second reader approves for one recipient, and thereby chooses them."""
    _approve(case, name, recipient)
    case.model.documents[name].chosen[recipient] = True


def approve_if_chosen(case: Case, name: str, recipient: str) -> None:
    """The second reader approves for a recipient only if the board says that they wait for it."""
    board = case.ask("approver", "GET", f"/cases/{case.id}/board")["documents"]
    waiting = {one["id"]: one["waiting"] for one in board}
    require(AUDIENCES[recipient] in waiting.get(case.make_id(name), ()))
    _approve(case, name, recipient)


def _approve(case: Case, name: str, recipient: str) -> None:
    """They read the copy, and give a reason for whatever is asked and has no answer yet.

    Unless another step has chosen a relative's passages, the officer first shows him all of them.
    """
    require(name in case.list_documents(_SENT_ON) and recipient in case.model.recipients)
    model, audiences = case.model, [AUDIENCES[recipient]]
    document = model.documents[name]
    if recipient not in document.left_out and case.choose_the_rest(name, recipient, afresh=True):
        model.ever_chosen.update(product([recipient], document.file.marks))
        document.chosen[recipient] = True
    notes = case.confirm_copies(name, recipient)
    for mark in set(NEIGHBOURS).intersection(papers.find_in_text(" ".join(notes))):
        model.shown |= document.file.find_passages(mark)
    asked = case.ask_about(name, "approver", "GET", "/risks", query_string={"audience": audiences})
    registered = model.registered & document.file.marks
    places = {m: {(recipient, p) for p in document.file.find_passages(m)} for m in registered}
    if risks := [one for one in asked["risks"] if one["open_for"]]:
        answers = [{"risk": one["id"], "reason": "needed-for-learning"} for one in risks]
        sent = {"audiences": audiences, "answers": answers}
        case.ask_about(name, "approver", "POST", "/risks", json=sent)
        model.answered.update(*(places[m] for m in _find_asked(case, name, registered, risks)))
        for mark in _find_asked(case, name, NEIGHBOURS, risks):
            model.shown |= document.file.find_passages(mark)
    case.ask_about(name, "approver", "POST", "/approvals", json={"audiences": audiences})
    shown = [one for one in asked["risks"] if one["kind"] == "secret-shown"]
    document.approvals[recipient] = Approval(
        frozenset(mark for mark in registered if places[mark] <= model.answered),
        _find_asked(case, name, document.file.marks, shown),
    )


def _say_on_board(case: Case, name: str, recipient: str, *, give: bool) -> None:
    require(name in case.list_documents(_OPEN, _SENT_ON) and recipient in case.model.recipients)
    sent = {"documents": [case.make_id(name)], "audiences": [AUDIENCES[recipient]], "give": give}
    case.ask("officer", "POST", f"/cases/{case.id}/recipients", json=sent | {"withdraw": True})
    case.model.documents[name].chosen[recipient] = give


def choose(case: Case, name: str, recipient: str) -> None:
    """The officer says on the board that a recipient is to get a document."""
    _say_on_board(case, name, recipient, give=True)


def take_off(case: Case, name: str, recipient: str) -> None:
    """The officer says on the board that a recipient is not to get a document after all."""
    _say_on_board(case, name, recipient, give=False)
    case.model.documents[name].approvals.pop(recipient, None)


def _find_asked(
    case: Case, name: str, marks: Iterable[str], risks: Sequence[dict[str, Any]]
) -> frozenset[str]:
    """Those of the marks that one of the questions is about."""
    places = [(one["item"], *place) for one in risks for place in one["places"]]

    def is_asked(mark: str) -> bool:
        if mark in papers.COLOURS:
            [(path, _)] = _list_photos(case, name)
            return _find_item(case, name, path) in {one["item"] for one in risks}
        return any(_overlap(hit, *one) for hit in _find_places(case, name, mark) for one in places)

    return frozenset(filter(is_asked, marks if risks else ()))


def withhold(case: Case, name: str, what: str, whom: str) -> None:
    """Withhold a mark's passage, the file at a path, or the ``whole``; whoever has the document does."""
    require(name in case.list_documents(_OPEN, _SENT_ON) and whom in _list_audiences(case))
    require(what in _list_withholdable(case, name))
    document = case.model.documents[name]
    files, made = dict(document.file.walk()), Withholding(document, whom)
    if what == "whole":
        form = {"what": what}
        made.whole, made.files = True, frozenset(files.values())
    elif what in files:
        form = {"what": _find_item(case, name, what)}
        made.files = frozenset(file for _, file in files[what].walk())
    else:
        first = f"The {papers.spell(what)}"
        form = {"what": "words", "first": first, "last": papers.spell_end(what)}
        [made.marks] = {p.marks for file in files.values() for p in file.passages if p.mark == what}
    page = f"/documents/{case.make_id(name)}/withhold"
    is_open = name in case.list_documents(_OPEN)
    person, path = ("officer", page) if is_open else ("approver", f"{page}/at-approval")
    read_answer(
        case.exchange.send_form(
            case.make_id(person), page, path, **form, audience=AUDIENCES[whom], reason="harm"
        )
    )
    case.model.withholdings.append(made)
    case.model.note_secret(whom)


def stop_withholding(case: Case, name: str) -> None:
    """The officer takes back all that was withheld in a document itself; what it repeats stays."""
    require(name in case.list_documents(_OPEN))
    shown = case.ask_about(name, "officer", "GET", "/workbench")["withheld"]
    own = [one for one in shown if not (one["source"] or one["implied"])]
    require(own)
    # She may not stop withholding what she cannot open.
    items = case.ask_about(name, "officer", "GET")["items"]
    twins = {item["id"] for item in items if item["reason"] in TWIN_REASONS.values()}
    require(not any(twins if passage["whole"] else passage["item"] in twins for passage in own))
    for passage in own:
        case.change(name, "unwithhold", passage=passage["id"])
    document, model = case.model.documents[name], case.model
    document.stopped_withholding = True
    model.withholdings = [one for one in model.withholdings if not one.stands_in(document)]


def _list_words(case: Case, name: str) -> list[str]:
    return sorted(case.model.list_open_marks(case.model.documents[name]) - {CHILD, *papers.COLOURS})


def _list_telling_words(case: Case, name: str) -> list[str]:
    """Without the padding of a bundle, and twice those that documents share."""
    words = [one for one in _list_words(case, name) if one[-1] in "12"]
    return words + [one for one in words if one.startswith(papers.TOPICS)]


def _list_withholdable(case: Case, name: str) -> list[str]:
    paths = list(case.model.list_open_files(case.model.documents[name]))
    return ["whole", *_list_telling_words(case, name), *(paths if len(paths) > 1 else ())]


def _list_audiences(case: Case) -> list[str]:
    return [*case.model.recipients, RELATIVES, "partners"]


# --- the manager ----------------------------------------------------------------------------------
def register(case: Case, mark: str) -> None:
    """A marked word turns out to be somebody's name."""
    require(mark not in case.model.registered)
    label = f"Neighbour {len(case.model.registered)}"
    case.register(label=label, names=[papers.spell(mark).title()])
    case.model.registered.add(mark)


def add_relative(case: Case, name: str) -> None:
    """Another relative joins the review."""
    require(name not in case.model.recipients)
    case.add_relative(name)


def hold(case: Case) -> None:
    """Proceedings hold the family's reading: relatives keep what they had, and get nothing new."""
    require(case.model.had_at_hold is None)
    case.announce("family-hold.changed", held=True)
    case.model.had_at_hold = frozenset(case.opened)


def lift(case: Case) -> None:
    """The hold ends."""
    require(case.model.had_at_hold is not None)
    case.announce("family-hold.changed", held=False)
    case.model.had_at_hold = None


def pack(case: Case, *names: str) -> None:
    """The Panel's pack is ready, with these documents and no others."""
    require(set(names) <= case.model.documents.keys())
    case.announce("pack.readable", pack=case.make_id("pack"), documents=[*map(case.make_id, names)])
    case.model.packed = set(names)


def _manage_release(case: Case, recipient: str, verb: str, **sent: str) -> None:
    require(recipient in case.model.recipients)
    listed = read_answer(case.ask_storage(recipient, "GET", "/releases"))
    require(listed)
    read_answer(
        case.ask_storage("manager", "POST", f"/releases/{listed[0]['id']}/{verb}", json=sent)
    )


def recall(case: Case, recipient: str) -> None:
    """The manager stops all reading by one recipient."""
    require(recipient not in case.model.recalled)
    _manage_release(case, recipient, "recall", reason="safety")
    case.model.recalled.add(recipient)


def reopen(case: Case, recipient: str) -> None:
    """The manager opens a recalled release again."""
    require(recipient in case.model.recalled)
    until = case.exchange.clock.now() + timedelta(days=28)
    _manage_release(case, recipient, "reopen", expires_at=until.isoformat())
    case.model.recalled.remove(recipient)


# --- the table ------------------------------------------------------------------------------------
@dataclass(frozen=True, slots=True)
class Action:
    """``offer`` lists the arguments that apply now; ``weight`` is how often it is drawn if any do.

    ``before`` is an action on the same document that makes this one apply, and is drawn with it.
    One that is ``for_letters`` is drawn only in a case that may have letters.
    """

    act: Callable[..., None]
    weight: float
    offer: Callable[[Case], Choices]
    before: str = ""
    for_letters: bool = False


def _offer_new(case: Case, *arguments: Sequence[str]) -> Choices:
    name = _NAMES[len(case.model.documents) :][:1]
    return [(*one, *when) for one in product(name, *arguments) for when in _WHEN]


def _offer_uploads(case: Case) -> Choices:
    """Mostly on the first topic, so that documents share much."""
    return _offer_new(case, list(papers.KINDS), [*papers.TOPICS, *papers.TOPICS[:1] * 6])


def _offer_take_outs(case: Case) -> Choices:
    """Most often in one document only."""
    return [
        (name, mark, *reach)
        for name in case.list_documents(_OPEN, _SENT_ON)
        for mark in _list_telling_words(case, name)
        for reach in (("everywhere",), (), (), ())
    ]


def _offer_corrections(case: Case) -> Choices:
    """Most often of a document that somebody has opened, in this version or an earlier one."""
    documents = case.model.documents
    newest = _list_newest(case)
    shared = [name for name in newest if any(v.approvals for v in documents[name].list_versions())]
    return _offer_new(case, newest + shared * 3)


def _offer_covers(case: Case) -> Choices:
    return [(name,) for name in case.list_documents(_OPEN, _SENT_ON) if _list_photos(case, name)]


def _offer_stops(case: Case) -> Choices:
    return [
        (name,)
        for name in case.list_documents(_OPEN, _SENT_ON)
        if any(one.is_chosen_in(case.model.documents[name]) for one in case.model.withholdings)
    ]


def _offer_keeps(case: Case) -> Choices:
    documents = case.model.documents
    return [(name,) for name in case.list_documents(_OPEN) if CHILD in documents[name].file.marks]


def list_readers(case: Case) -> list[str]:
    """The father and the latest to come most often, so that steps concern the same people."""
    return [*case.model.recipients, *["father"] * 4, *case.list_later_relatives() * 5]


def _offer_approvals(case: Case) -> Choices:
    return list(product(case.list_documents(_SENT_ON), list_readers(case)))


def _offer_take_offs(case: Case) -> Choices:
    names = case.list_documents(_OPEN, _SENT_ON)
    return [(name, whom) for name in names for whom in case.model.documents[name].approvals]


def _offer_withholdings(case: Case) -> Choices:
    return [
        (name, what, whom)
        for name in case.list_documents(_OPEN, _SENT_ON)
        for what in _list_withholdable(case, name)
        for whom in (*_list_audiences(case), *["father"] * 6)
    ]


def _offer_names(case: Case) -> Choices:
    return [(mark,) for name in _list_newest(case) for mark in _list_telling_words(case, name)]


def _offer_packs(case: Case) -> Choices:
    approved = [name for name, one in case.model.documents.items() if "panel" in one.approvals]
    return [tuple(approved), tuple(approved), tuple(approved[1:])] if approved else []


def _offer_recalls(case: Case) -> Choices:
    return list(product(sorted({whom for whom, _ in case.opened} - case.model.recalled)))


def _offer_recipients(case: Case) -> Choices:
    return list(product(case.list_documents(_OPEN, _SENT_ON), list_readers(case)))


def _offer_chosen(case: Case) -> Choices:
    documents = case.model.documents
    return [(name, whom) for name in _list_newest(case) for whom in documents[name].chosen]


def _offer_rows(*more: Sequence[str]) -> Callable[[Case], Choices]:
    """The first neighbour most often, so that steps concern the same row."""
    return lambda _: list(product([*NEIGHBOURS, *NEIGHBOURS[:1] * 2], *more))


def _offer_places(case: Case) -> Choices:
    documents, names = case.model.documents, case.list_documents(_OPEN, _SENT_ON)
    letters = [name for name in names if documents[name].file.marks >= {*NEIGHBOURS}]
    return list(product(letters, NEIGHBOURS, ("keep", "take-out"), ("case", "here")))


def _offer_in_state(state: str) -> Callable[[Case], Choices]:
    return lambda case: list(product(case.list_documents(state)))


ACTIONS: dict[str, Action] = {
    "upload": Action(upload, 1.2, _offer_uploads),
    "twin": Action(send_twin, 1, lambda case: _offer_new(case, _list_newest(case))),
    "correct": Action(correct, 0.7, _offer_corrections),
    "withdraw": Action(withdraw, 0.4, lambda case: [*product(_list_newest(case))]),
    "begin-reading": Action(begin_reading, 1, _offer_jobs(READ, new=True)),
    "read": Action(finish_reading, 2, _offer_jobs(READ)),
    "take-out": Action(take_out, 1, _offer_take_outs, before="send-back"),
    "cover": Action(cover, 0.6, _offer_covers, before="send-back"),
    "keep": Action(keep, 3, _offer_keeps),
    "submit": Action(submit, 1, _offer_in_state(_OPEN)),
    "send-back": Action(send_back, 0.3, _offer_in_state(_SENT_ON)),
    "withhold": Action(withhold, 1.5, _offer_withholdings),
    "stop-withholding": Action(stop_withholding, 0.6, _offer_stops, before="send-back"),
    "approve": Action(approve, 1, _offer_approvals),
    "take-off": Action(take_off, 0.3, _offer_take_offs),
    "begin-building": Action(begin_building, 3, _offer_jobs(BUILD, new=True)),
    "build": Action(finish_building, 3, _offer_jobs(BUILD, (), ("late",))),
    "release": Action(release, 2, _offer_jobs(RELEASE)),
    "finish": Action(finish_work, 0.3, lambda _: [()]),
    "register": Action(register, 0.4, _offer_names),
    "add-relative": Action(add_relative, 0.5, lambda _: [*product(LATER_RELATIVES)]),
    "hold": Action(hold, 0.3, lambda _: [()]),
    "lift": Action(lift, 1, lambda _: [()]),
    "pack": Action(pack, 2, _offer_packs),
    "recall": Action(recall, 0.3, _offer_recalls),
    "reopen": Action(reopen, 2, lambda case: [*product(sorted(case.model.recalled))]),
}
_FOR_LETTERS = {
    "take-out-row": Action(table_actions.take_out_row, 2, _offer_rows()),
    "keep-row": Action(table_actions.keep_row, 2, _offer_rows()),
    "agree": Action(table_actions.agree, 2, _offer_rows()),
    "agree-to-keep": Action(table_actions.agree, 3, _offer_rows(), before="keep-row"),
    "disagree": Action(table_actions.disagree, 2, _offer_rows()),
    "merge": Action(table_actions.merge, 1, _offer_rows()),
    "relabel": Action(table_actions.relabel, 1, _offer_rows()),
    "at-once": Action(table_actions.decide_at_once, 2, _offer_rows(("keep", "take-out"))),
    "on-page": Action(table_actions.decide_on_page, 5, _offer_places, before="send-back"),
    "undo": Action(table_actions.undo, 4, lambda case: [*product(sorted(case.undos))]),
    "choose": Action(choose, 1, _offer_recipients),
    "unchoose": Action(take_off, 1, _offer_chosen),
    "approve-if-chosen": Action(approve_if_chosen, 2, _offer_approvals),
}
ACTIONS |= {name: replace(one, for_letters=True) for name, one in _FOR_LETTERS.items()}


def _share_with_father(case: Case, name: str) -> None:
    """Send a document on, approve it and build it, leaving out the steps that do not apply."""
    for step, arguments in ((submit, ()), (approve, ("father",)), (finish_building, ("father",))):
        case.exchange.deliver()
        case.exchange.clock.move(seconds=1)
        with suppress(Refusal):
            step(case, name, *arguments)
    case.exchange.deliver()


ACTIONS |= {
    "slip-keep": Action(
        partial(undo_actions.keep_and_share, _share_with_father),
        0.3,
        partial(undo_actions.offer_slips, "keep"),
    ),
    "undo-keep": Action(
        undo_actions.undo_keep, 1, partial(undo_actions.offer_undos, "keep"), before="slip-keep"
    ),
    "slip-take-out": Action(
        partial(undo_actions.take_out_and_share, _share_with_father),
        0.3,
        partial(undo_actions.offer_slips, "take-out"),
    ),
    "undo-take-out": Action(
        undo_actions.undo_take_out,
        1,
        partial(undo_actions.offer_undos, "take-out"),
        before="slip-take-out",
    ),
    "mistake-for-father": Action(
        partial(undo_actions.mistake_for_father, _share_with_father),
        3,
        undo_actions.offer_mistakes,
        for_letters=True,
    ),
}
