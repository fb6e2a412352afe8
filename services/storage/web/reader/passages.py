"""Passages that a recipient marks, each with a private note and the questions asked about it.

No quotation is kept. It is read from the recipient's copy as it is now, so words that were taken
out or withheld since cannot be read through a note.
"""

import json
import re
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import lru_cache

from services.storage.domain.passages import MOST_WORDS, digest_words, find_digest, find_selection
from services.storage.domain.reader_records import MarkedPassage, QuestionFact, SearchIndex
from services.storage.domain.records import ReleaseItem
from services.storage.handlers.reader.reading import ReleaseView, edition_context
from services.storage.handlers.search_index import PAGE_END, Indexer
from services.storage.web.reader.notes import Note, check_note, join_versions, name_purpose
from services.storage.web.reader.reading import Reader
from shared.domain.copies.audience import AudienceKind
from shared.domain.document_names import describe_document, title_of
from shared.domain.errors import Conflict, Invalid, Unavailable
from shared.domain.ids import new_id
from shared.ports.vault import RELEASE_READ, Actor
from shared.reader.pages import Box, Page
from shared.sealed.sealed_text import ignore_destroyed_key
from shared.web.cited_passages import CitedPassage, seal_passage
from shared.web.titles import titles_of

_NEAR_PAGES = (0, -1, 1, -2, 2)
"""Where a passage is looked for in a copy that was made again, from the page that it was on."""
_FEWEST_TO_MOVE = 4  # fewer words on another page are more likely another place
_MOST_CITED = 400  # letters; they must fit into an address

_ReadText = Callable[[ReleaseItem, int], str]


@dataclass(frozen=True, slots=True)
class Question:
    """A question to an agency, and those of its answers that are in the bundle."""

    id: str
    answers: Sequence[ReleaseItem]


@dataclass(frozen=True, slots=True)
class Passage:
    """A passage as its marker sees it. Without an ``item``, it is in no copy that they can read.

    ``words`` numbers its words on the page, and ``letters_before`` counts what stands before them.
    ``original_page`` is 0 if it is not known.
    """

    id: str
    document: str
    page: int
    citation: str
    text: str
    version: int
    saved_at: datetime
    questions: Sequence[Question] = ()
    item: ReleaseItem | None = None
    quotation: str = ""
    words: range = range(0)
    letters_before: int = 0
    original_page: int = 0

    def find_boxes(self, page: Page) -> list[Box]:
        """Its words in the picture of its page."""
        at = find_selection([one.text for one in page.words], self.quotation, self.letters_before)
        return Page(1, page.section, words=page.words[at.start : at.stop]).lines


@dataclass(frozen=True, slots=True)
class Passages:
    """Passages over the reader. Every method takes a release that its caller has checked."""

    reader: Reader

    def list_all(self, view: ReleaseView, *, quotes: bool = True) -> list[Passage]:
        """In the contents' order. Each page that is quoted is first put on record as opened."""
        found = self._describe(view, self._find(view), quotes=quotes)
        places = {(one.item, one.page) for one in found if one.item}
        opened = {place for place in places if self._record_opening(view, *place)}
        order = {item.document: at for at, item in enumerate(view.in_order)}
        return sorted(
            (one if (one.item, one.page) in opened else _unquote(one) for one in found),
            key=lambda one: (order.get(one.document, len(order)), one.page, one.words.start),
        )

    def list_for_export(self, view: ReleaseView) -> list[tuple[Note, str]]:
        """Each note with its quotation, which is empty unless documents may be downloaded now."""
        quotes = view.readable and view.downloads
        there = {one.document for one in view.items}
        return [
            (
                Note(
                    "", one.document, one.page, one.citation, one.text, one.version, one.saved_at,
                    current=bool(one.item) if quotes else one.document in there,
                ),
                one.quotation,
            )
            for one in self.list_all(view, quotes=quotes)
        ]  # fmt: skip

    def list_on_page(self, view: ReleaseView, item: ReleaseItem, page: int) -> list[Passage]:
        """Those on a page whose opening is on record already, and those that it has lost."""
        near = self._find(view, document=item.document, page=[page - by for by in _NEAR_PAGES])
        found = (one for one in self._describe(view, near) if one.item in {item, None})
        return sorted((one for one in found if one.page == page), key=lambda one: one.words.start)

    def list_answered(self, view: ReleaseView, item: ReleaseItem) -> list[str]:
        """The ids of this recipient's questions that a file answers."""
        found = self.reader.desk.read(
            lambda uow: uow.find(QuestionFact, id=item.document, person=view.release.person)
        )
        return [one.question for one in found]

    def mark(
        self,
        view: ReleaseView,
        item: ReleaseItem,
        page: int,
        selected: str,
        text: str = "",
        near: int = 0,
    ) -> Passage:
        """Mark the words of a page that were ``selected``; the same again adds to their note.

        Raises Invalid ``passage-words`` and ``note-long``, and as ``Reader.page``.
        """
        words = self.reader.page(view, item, page, words=False).text.split()
        at, text = find_selection(words, selected, near), check_note(text)
        if not selected.strip():
            raise Invalid("passage-words", "Select or type the words to mark.")
        if not at:
            said = "These words are not together on this page. Select them in the text."
            raise Invalid("passage-words", said)
        if len(at) > MOST_WORDS:
            raise Invalid("passage-words", f"A passage must be {MOST_WORDS} words or fewer.")
        for same in self.list_on_page(view, item, page):
            if same.words == at:
                saved = self.save_note(view, same.id, text, 0)
                return replace(same, text=saved.text, version=saved.version)
        desk = self.reader.desk
        sealed = self._seal(view, digest_words(words[at.start : at.stop]), text)
        made = MarkedPassage(
            new_id("psg"), view.release.id, item.id, item.document, page,
            at.start, len(at), sealed, desk.clock.now(),
        )  # fmt: skip
        desk.write(lambda uow: uow.add(made))
        return self._describe(view, [made])[0]

    def save_note(self, view: ReleaseView, passage: str, text: str, seen: int) -> Passage:
        """As ``Notes.save``; the answer quotes nothing. Raises Invalid ``passage-missing`` too."""
        before = self._get(view, passage)
        [(digest, earlier)] = self._open(view, [before])
        text = check_note(text)
        text = text if seen == before.revision + 1 else join_versions(earlier, text)
        if text != earlier:
            desk = self.reader.desk
            sealed = self._seal(view, digest, text)
            changed = replace(before, sealed=sealed, saved_at=desk.clock.now())
            try:
                desk.write(lambda uow: uow.save(changed))
            except Conflict as error:
                said = "This was just changed in another window. Try again."
                raise Unavailable("storage-busy", said) from error
        return self._describe(view, [self._get(view, passage)], quotes=False)[0]

    def remove(self, view: ReleaseView, passage: str) -> None:
        """Remove it with its note; its questions stay. Raises Invalid ``passage-missing``."""
        found = self._get(view, passage)
        self.reader.desk.write(lambda uow: uow.remove(MarkedPassage, found.id))

    def seal_for_question(self, view: ReleaseView, passage: Passage) -> str:
        """What a question about it carries; empty unless a reviewer reads an agency's words."""
        item, release = passage.item, view.release
        title = view.titles.get(passage.document)
        if not item or release.audience != AudienceKind.REVIEWER:
            return ""
        if not title or describe_document(title.purpose) == title_of(title.purpose):  # no sender
            return ""
        words = passage.quotation[:_MOST_CITED] + " …" * (len(passage.quotation) > _MOST_CITED)
        cited = CitedPassage(
            passage.id, release.person, item.edition, passage.citation, passage.original_page, words
        )
        return seal_passage(cited, release.case, item.document, self.reader.desk.vault)

    def _find(self, view: ReleaseView, **only: str | list[int]) -> list[MarkedPassage]:
        release = view.release.id
        return self.reader.desk.read(lambda uow: uow.find(MarkedPassage, release=release, **only))  # type: ignore[arg-type]

    def _get(self, view: ReleaseView, passage: str) -> MarkedPassage:
        for found in self._find(view, id=passage):
            return found
        raise Invalid("passage-missing", "There is no such passage.")

    def _seal(self, view: ReleaseView, digest: str, text: str) -> bytes:
        value = json.dumps([digest, text]).encode()
        return self.reader.desk.vault.seal_value(view.release.case, name_purpose(view), value)

    def _open(self, view: ReleaseView, records: Iterable[MarkedPassage]) -> list[list[str]]:
        sealed = [one.sealed for one in records]
        opened = self.reader.desk.vault.open_values(view.release.case, name_purpose(view), sealed)
        return [json.loads(one) for one in opened]

    def _describe(
        self, view: ReleaseView, records: Sequence[MarkedPassage], *, quotes: bool = True
    ) -> list[Passage]:
        if not records:
            return []
        desk, read_text = self.reader.desk, self._make_text_reader(view)
        titles = desk.read(lambda uow: titles_of({one.document for one in records}, uow))
        facts = desk.read(
            lambda uow: uow.find(
                QuestionFact, case=view.release.case, person=view.release.person, order_by="id"
            )
        )
        items, found = {one.id: one for one in view.items}, []
        records = sorted(records, key=lambda one: one.document)
        for one, (digest, text) in zip(records, self._open(view, records), strict=True):
            citation = titles[one.document].reference or "Document"
            if one.item in items:
                citation = view.citation(items[one.item], one.page)
            questions = _list_questions(view, [it for it in facts if it.passage == one.id])
            passage = Passage(
                one.id, one.document, one.page, citation, text, one.revision + 1, one.saved_at,
                questions,
            )  # fmt: skip
            found.append(_quote(passage, one, digest, view, read_text) if quotes else passage)
        return found

    def _make_text_reader(self, view: ReleaseView) -> _ReadText:
        """Gives a page's text from its index, or from the file while that is not indexed yet."""
        desk = self.reader.desk

        @lru_cache(maxsize=16)
        def read_index(item: ReleaseItem) -> list[str]:
            indexes = desk.read(lambda uow: uow.find(SearchIndex, id=item.edition))
            if not indexes or desk.sandbox is None:
                return []
            text = Indexer(desk.units, desk.vault, desk.sandbox).text(indexes[0])
            return text.split(PAGE_END)[:-1]

        def read_text(item: ReleaseItem, page: int) -> str:
            with ignore_destroyed_key():
                if not desk.shows(view.release, item) or page < 1:
                    return ""
                if page <= len(read_index(item)):
                    return read_index(item)[page - 1]
                if page <= self.reader.page_count(view, item):
                    return self.reader.page(view, item, page, words=False).text
            return ""

        return read_text

    def _record_opening(self, view: ReleaseView, item: ReleaseItem, page: int) -> bool:
        """False if the file is destroyed. The vault raises for one that may not leave."""
        actor = Actor(view.release.person, RELEASE_READ, str(page))
        with ignore_destroyed_key():
            self.reader.desk.vault.open(item.object, edition_context(view.release, item), actor)
            return True
        return False


def _quote(
    passage: Passage, record: MarkedPassage, digest: str, view: ReleaseView, read_text: _ReadText
) -> Passage:
    """The passage where its words are now: in its own copy, or in one that took its place."""
    files = [one for one in view.items if one.document == record.document]
    own = [one for one in files if one.id == record.item]
    moves = not own and record.length >= _FEWEST_TO_MOVE
    for page in (record.page + by for by in (_NEAR_PAGES if moves else (0,))):
        for item in own or files:
            found = list(re.finditer(r"\S+", read_text(item, page)))
            words = [one[0] for one in found]
            if at := find_digest(words, digest, record.length, record.first):
                start = found[at.start].start()
                return replace(
                    passage,
                    item=item,
                    page=page,
                    citation=view.citation(item, page, start, found[at.stop - 1].start()),
                    original_page=view.find_original_page(item, page, start),
                    quotation=" ".join(words[at.start : at.stop]),
                    words=at,
                    letters_before=sum(map(len, words[: at.start])),
                )
    return passage


def _unquote(passage: Passage) -> Passage:
    return replace(passage, item=None, quotation="", words=range(0))


def _list_questions(view: ReleaseView, facts: Sequence[QuestionFact]) -> list[Question]:
    answered = {(one.question, one.answer) for one in facts}
    return [
        Question(key, [one for one in view.items if (key, one.document) in answered])
        for key in sorted({one.question for one in facts})
    ]
