"""Which marks each recipient may open, from what people did. It imports nothing of the product.

A mark is the one marked word of a passage, a registered name or a picture. The model is an upper
bound: the product may show less, and never more. A prohibition begins when the events of its step
are delivered, while reading and building may still be pending.

It is written from these promises:

- A decision to hide lasts until it is undone, whatever becomes of its document, and holds for typed
  text too. Once it is confirmed, lifting it takes two people.
- No Keep spreads on one person's word. For relatives and the public, an agreed Keep covers the
  sentences that a reader was shown. Disagree takes the words out.
- Nobody opens a withdrawn wrong child's file, and that includes the staff. Nor do they open the
  same bytes anywhere else in the case, unless another agency sent them and the manager releases them.
  What is attached to a wrong child's email is held everywhere too, until the manager releases it
  or a file around it. That is promised only of an email that was read before it was withdrawn.
- The reviewer reads a name only if the manager ticked it and a second reader agreed after the last
  secret that is kept from her, and only beside the label that the person had then.
- Once an officer has chosen in a record, the relative opens only the passages that were chosen.
- A passage that a relative could open, and that is then left out for him, is closed to him in every
  document until that document is approved again.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from itertools import product

RELATIVES = "relatives"
"""Among those from whom something is withheld: every relative."""
PROFESSIONALS = frozenset({"reviewer", "partners", "panel"})
PUBLIC = "public"
_NO_RELATIVES = PROFESSIONALS | {PUBLIC}
CHILD = "child"
"""The mark of the child's registered name."""
CLOSED, HELD, RELEASED = "closed", "held", "released"
NEIGHBOURS = ("edith", "harold")
"""The marks of two people whom nobody registered. Each has a row in the case's table."""


@dataclass(frozen=True, slots=True)
class Passage:
    """A sentence with a marked word, and perhaps a picture in the middle of it.

    With another ``wording`` it is another sentence around the same word.
    """

    mark: str
    picture: File | None = None
    wording: str = ""

    @property
    def marks(self) -> frozenset[str]:
        """Its own, and that of its picture."""
        return frozenset({self.mark}) | (self.picture.marks if self.picture else frozenset())


@dataclass(frozen=True, slots=True)
class File:
    """Equal files have the same bytes. A photograph is one page whose mark is its colour."""

    kind: str
    pages: tuple[tuple[Passage, ...], ...]
    attached: tuple[File, ...] = ()

    @property
    def passages(self) -> list[Passage]:
        """Its own, in order."""
        return [one for page in self.pages for one in page]

    @property
    def marks(self) -> frozenset[str]:
        """All that it and the files inside it hold."""
        return frozenset(one.mark for _, file in self.walk() for one in file.passages)

    def find_passages(self, mark: str) -> set[Passage]:
        """Those of a mark, in it and the files inside it."""
        return {one for _, file in self.walk() for one in file.passages if one.mark == mark}

    def walk(self, path: str = "0") -> Iterator[tuple[str, File]]:
        """Itself and every file inside it, each with its path, such as ``0.1``."""
        yield path, self
        inside = [*(one.picture for one in self.passages if one.picture), *self.attached]
        for number, file in enumerate(inside, start=1):
            yield from file.walk(f"{path}.{number}")

    def walk_attached(self) -> Iterator[File]:
        """Every file attached to it or to one of those, but no picture that is part of a text."""
        for file in self.attached:
            yield file
            yield from file.walk_attached()


@dataclass(slots=True)
class Approval:
    """For one recipient. ``lapsed`` are marks that were taken back or undone.

    The second reader gave ``reasons_for`` registered marks. Those ``shown_anyway`` got a reason
    although the question said that they are withheld elsewhere.
    """

    reasons_for: frozenset[str]
    shown_anyway: frozenset[str]
    lapsed: dict[str, str] = field(default_factory=dict)


@dataclass(slots=True)
class Document:
    """One version.

    What is ``taken_out`` is so in later versions too. What is ``covered`` is not: the officer is
    told to draw the box again. ``kept`` has the neighbours whom an officer kept on its page, and
    whether that was said for the case; ``out_here`` those taken out as an exception. ``chosen`` is
    what was said of each recipient.
    """

    file: File
    replaces: Document | None = None
    replaced: bool = False
    withdrawn: bool = False
    taken_out: set[str] = field(default_factory=set)
    covered: set[str] = field(default_factory=set)
    stopped_withholding: bool = False
    approvals: dict[str, Approval] = field(default_factory=dict)
    kept: dict[str, bool] = field(default_factory=dict)
    out_here: set[str] = field(default_factory=set)
    chosen: dict[str, bool] = field(default_factory=dict)
    agency: str = ""
    is_open_to_staff: bool = False
    """Whether it was withdrawn only for another reason than being the wrong child's."""
    ended_unread: bool = False
    """Whether it was withdrawn or replaced before it was read, so that it was never unpacked."""
    left_out: dict[str, set[str]] = field(default_factory=dict)
    """For each relative for whom an officer has worked on its passages, the marks not chosen."""

    def list_versions(self) -> list[Document]:
        """Itself and all that came before it."""
        return [self, *(self.replaces.list_versions() if self.replaces else ())]


@dataclass(slots=True)
class Withholding:
    """``marks`` anywhere, ``files`` wherever they are identical, or a ``whole`` document."""

    origin: Document
    whom: str
    marks: frozenset[str] = frozenset()
    files: frozenset[File] = frozenset()
    whole: bool = False
    later: set[str] = field(default_factory=set)

    @property
    def is_from_family(self) -> bool:
        """Whether it is withheld from any relative."""
        return self.whom not in _NO_RELATIVES

    def is_chosen_in(self, document: Document) -> bool:
        """Whether it was withheld in this document or in one of its earlier versions."""
        return any(one is self.origin for one in document.list_versions())

    def stands_in(self, document: Document) -> bool:
        """Whether it can be stopped in this document: not if a correction has left it out."""
        files = {file for _, file in document.file.walk()}
        is_there = self.whole or (self.marks <= document.file.marks and self.files <= files)
        return is_there and self.is_chosen_in(document)

    def covers(self, mark: str, document: Document) -> bool:
        """Whether this keeps a mark of a document from somebody."""
        if self.whole and self.is_chosen_in(document):
            return True
        inside = (file for _, file in document.file.walk() if file in self.files)
        return mark in self.marks or any(mark in file.marks for file in inside)


@dataclass(slots=True, eq=False)
class Decision:
    """An officer's, on a neighbour for the whole case, in place of the one ``before``.

    ``ended`` are the documents in which it ended a Keep that was said on the page.
    """

    keep: bool
    before: Decision | None
    ended: list[Document] = field(default_factory=list)
    agreed: bool = False


@dataclass(slots=True)
class GivenName:
    """A name that the manager ticked for the reviewer, with the label that it was for."""

    label: str
    agreed: bool = False


@dataclass(slots=True)
class Model:
    """One case. ``answered`` has each recipient with the passages that were answered for them."""

    recipients: list[str] = field(default_factory=list)
    documents: dict[str, Document] = field(default_factory=dict)
    withholdings: list[Withholding] = field(default_factory=list)
    registered: set[str] = field(default_factory=lambda: {CHILD})
    out_everywhere: set[str] = field(default_factory=set)
    recalled: set[str] = field(default_factory=set)
    packed: set[str] = field(default_factory=set)
    decisions: dict[str, Decision | None] = field(default_factory=dict)
    answered: set[tuple[str, Passage]] = field(default_factory=set)
    shown: set[Passage] = field(default_factory=set)
    """The sentences about a neighbour that a reader saw on keeping, agreeing or answering."""
    had_at_hold: frozenset[tuple[str, str]] | None = None
    """During a hold, the relatives and documents that had been opened before it."""
    wrong_files: dict[tuple[File, str], str] = field(default_factory=dict)
    """By file and agency, whether it is ``CLOSED`` or ``RELEASED``."""
    ever_chosen: set[tuple[str, str]] = field(default_factory=set)
    """Each recipient with the marks that an officer or an answer chose for them in any document."""
    given_names: dict[str, GivenName] = field(default_factory=dict)
    """By the mark of each person who is ticked for the reviewer."""
    may_give_names: bool = False

    def note_secret(self, whom: str = "reviewer") -> None:
        """End the agreement to every name, if a new secret is kept from the reviewer."""
        if whom == "reviewer":
            for given in self.given_names.values():
                given.agreed = False

    def drop_names(self, marks: Iterable[str]) -> None:
        """Take these people off the reviewer's list."""
        for mark in list(marks):
            self.given_names.pop(mark, None)

    def find_name_rule(self, mark: str, label: str) -> str:
        """Return the rule that keeps a person's name from the reviewer, beside this label."""
        given = self.given_names.get(mark)
        if given is None:
            return "not ticked"
        rules = {
            "not agreed": not given.agreed,
            "another label": given.label != label,
            "recalled": "reviewer" in self.recalled,
            "hidden from everybody": mark in self.out_everywhere,
        }
        return next((rule for rule, applies in rules.items() if applies), "")

    def choose_passage(self, name: str, whom: str, mark: str) -> None:
        """Show a relative a passage of a document, with its picture."""
        left_out = self._start_choosing(name, whom)
        for passage in self.documents[name].file.find_passages(mark):
            left_out -= passage.marks
            self.ever_chosen.update(product([whom], passage.marks))

    def leave_out(self, name: str, whom: str, mark: str) -> None:
        """Leave a passage of a document out for a relative, with its picture."""
        left_out = self._start_choosing(name, whom)
        for passage in self.documents[name].file.find_passages(mark):
            left_out |= passage.marks

    def take_back(self, name: str, whom: str, mark: str) -> None:
        """End a relative's approvals for a passage of a document, wherever it stands."""
        taken = self.documents[name].file.find_passages(mark)
        for document in self.documents.values():
            passages = document.file.find_passages(mark)
            # A picture divides its sentence differently in each kind of file.
            is_same = passages == taken and not any(passage.picture for passage in passages)
            if is_same and whom in document.approvals:
                document.approvals[whom].lapsed[mark] = "taken back"

    def _start_choosing(self, name: str, whom: str) -> set[str]:
        """Return what is left out. At first that is all but what an earlier choice may carry."""
        document = self.documents[name]
        unchosen = {mark for mark in document.file.marks if (whom, mark) not in self.ever_chosen}
        return document.left_out.setdefault(whom, unchosen)

    def judge_file(self, file: File, agency: str, *, is_in_released: bool = False) -> str:
        """Return what was decided for an agency's file, or HELD, or nothing if it is no twin."""
        suspects = {wrong for wrong, _ in self.wrong_files}
        for document in self.documents.values():
            is_wrong_childs = document.withdrawn and not document.is_open_to_staff
            if is_wrong_childs and not (document.ended_unread or is_in_released):
                suspects.update(document.file.walk_attached())
        return self.wrong_files.get((file, agency), HELD if file in suspects else "")

    def list_open_files(self, document: Document) -> dict[str, File]:
        """Return a document's files by path, without twins and what is inside them."""
        files: dict[str, File] = {}
        released: set[str] = set()
        for path, file in document.file.walk():
            holder = path.rpartition(".")[0]
            decision = self.judge_file(file, document.agency, is_in_released=holder in released)
            if (path == "0" or holder in files) and decision not in {CLOSED, HELD}:
                files[path] = file
            if decision == RELEASED or holder in released:
                released.add(path)
        return files

    def list_open_marks(self, document: Document) -> frozenset[str]:
        """Return the marks of those files."""
        files = self.list_open_files(document).values()
        return frozenset(passage.mark for file in files for passage in file.passages)

    def add_recipient(self, name: str) -> None:
        """What is withheld from one relative is withheld from those who come later."""
        self.recipients.append(name)
        for one in self.withholdings:
            if name not in _NO_RELATIVES and one.is_from_family:
                one.later.add(name)

    def decide(self, marks: Iterable[str], *, keep: bool) -> dict[str, Decision]:
        """Decide neighbours for every document, earlier and later; the decisions that are new.

        A document that was withdrawn or replaced takes no more decisions.
        """
        made = {}
        for mark in marks:
            before = self.decisions.get(mark)
            for document in self.documents.values() if keep else ():
                document.out_here.discard(mark)
            if before is None or before.keep is not keep:
                made[mark] = self.decisions[mark] = Decision(keep, before)
                for one in self.documents.values() if before and not keep else ():
                    if one.kept.get(mark) and not (one.withdrawn or one.replaced):
                        del one.kept[mark]
                        made[mark].ended.append(one)
        return made

    def undo(self, made: dict[str, Decision]) -> None:
        """One Undo takes these decisions back everywhere."""
        for mark, decision in made.items():
            self.decisions[mark] = decision.before
            for document in decision.ended:
                document.kept.setdefault(mark, True)

    def is_kept(self, mark: str, document: Document, recipient: str) -> bool:
        """Whether an agreed Keep covers a neighbour here, or a person kept that very passage."""
        decision, passages = self.decisions.get(mark), document.file.find_passages(mark)
        is_covered = recipient in PROFESSIONALS or passages <= self.shown
        return bool(decision and decision.keep and decision.agreed and is_covered) or any(
            mark in one.kept and one.file.find_passages(mark) == passages
            for one in self.documents.values()
        )

    def list_hidden(self) -> set[str]:
        """The marks that no typed text may carry to the father."""
        hidden = self.out_everywhere | self.registered - {CHILD}
        for mark, newest in self.decisions.items():
            is_lifting = newest and newest.keep and not newest.agreed
            decision = newest.before if is_lifting else newest
            if decision and not decision.keep and (decision.agreed or not is_lifting):
                hidden.add(mark)
        return hidden

    def find_rule(self, recipient: str, name: str, mark: str) -> str:
        """The rule that keeps a mark of a document from a recipient; empty if they may open it."""
        document = self.documents[name]
        approval = document.approvals.get(recipient)
        if approval is None or mark not in document.file.marks:
            return "not approved"
        held = self.had_at_hold is not None and recipient not in _NO_RELATIVES
        rules = {
            "not chosen": not document.chosen.get(recipient, recipient in PROFESSIONALS),
            "withdrawn": document.withdrawn,
            "wrong child's": mark not in self.list_open_marks(document),
            "replaced": document.replaced,
            "recalled": recipient in self.recalled,
            "held": held and (recipient, name) not in (self.had_at_hold or ()),
            "in no pack": recipient == "panel" and name not in self.packed,
            **self._find_withholdings(recipient, document, mark),
            "left out": mark in document.left_out.get(recipient, ()),
            "taken out": any(mark in one.taken_out for one in document.list_versions()),
            "covered": mark in document.covered,
            "taken out everywhere": mark in self.out_everywhere,
            "registered": mark in self.registered and mark not in approval.reasons_for,
            "not kept": mark in NEIGHBOURS and not self.is_kept(mark, document, recipient),
            "taken out here": mark in document.out_here,
        }
        broken = (rule for rule, applies in rules.items() if applies)
        return next(broken, approval.lapsed.get(mark, ""))

    def _find_withholdings(self, recipient: str, document: Document, mark: str) -> dict[str, bool]:
        named = {recipient, "partners" if recipient == "panel" else recipient}
        named |= set() if recipient in _NO_RELATIVES else {RELATIVES}
        if document.stopped_withholding and mark in document.approvals[recipient].shown_anyway:
            return {}
        covering = [one for one in self.withholdings if one.covers(mark, document)]
        theirs = [one for one in covering if one.whom in named or recipient == PUBLIC]
        return {
            "withheld": any(one.origin is document for one in theirs),
            "withheld elsewhere": bool(theirs),
            "withheld from an earlier relative": any(recipient in one.later for one in covering),
        }


def list_marks(page: Iterable[Passage]) -> frozenset[str]:
    """The marks that a page itself shows; a picture in it is a file with a page of its own."""
    return frozenset(one.mark for one in page)
