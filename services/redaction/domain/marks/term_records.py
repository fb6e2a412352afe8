"""What is kept of the decisions that hold for a whole case.

A *term* is one value, or one form of one person's name, wherever in the case it is proposed. Its id
is a keyed hash. The table's rows are gathered from terms at each use, so that a decision stays with
its words when labels are joined, parted or changed.
"""

from dataclasses import dataclass
from datetime import datetime

from shared.ports.records import Record

FOR_CASE = "case"
"""The ``decided_by`` of a mark that follows the case's decision. It is nobody's own work."""
WORD_PURPOSE = "redaction-listed-word"


def name_for_public(sentence: str) -> str:
    """Return the key under which a Keep in this sentence is agreed for the public."""
    return f"PUBLIC {sentence}"


@dataclass(frozen=True, slots=True)
class TermDecision:
    """An officer's decision on the term ``id``, made by the ``AppliedChange`` ``change``.

    From ``binds_since`` its words are hidden on every way out, until a Keep is agreed. A decision
    that only spread from a page does not bind. ``from_all`` overrules what the policy would let
    some recipients read. ``confirmed`` is the change that a second reader confirmed.
    """

    id: str
    case: str
    take_out: bool
    change: str
    decided_by: str
    decided_at: datetime
    sealed_role: bytes = b""
    binds_since: datetime | None = None
    from_all: bool | None = None
    confirmed: str | None = None


@dataclass(frozen=True, slots=True)
class TermConfirmation:
    """What a second reader said of the term ``id``. It holds while that is as they ``saw`` it.

    ``reason`` is the ``Answer`` with which they agreed to a Keep. ``entry_role`` is the register's
    role that they were shown, if it is one of the fixed ones. ``sentences`` are the keys of those
    in which they read the kept words; where they agreed for the public, ``name_for_public`` too.
    """

    id: str
    case: str
    saw: str
    agreed: bool
    reason: str
    said_by: str
    said_at: datetime
    entry_role: str | None = None
    sentences: tuple[str, ...] | None = None


@dataclass(frozen=True, slots=True)
class WordDecision:
    """What an officer said of a word on the last list: it is no name, or it is taken out.

    ``id`` is the case and the word's key. Only release 0.4.0 wrote the last three fields.
    """

    id: str
    case: str
    decided_by: str
    decided_at: datetime
    take_out: bool = False
    fingerprint: str = ""
    label: str = ""
    sealed_word: bytes = b""


@dataclass(frozen=True, slots=True)
class FileTerms:
    """One piece of the words that are proposed in a file, so that the table need not open it.

    It is sealed under the same keys as the file, and is lost with it.
    """

    id: str
    case: str
    item: str
    piece: int
    sealed: bytes


@dataclass(frozen=True, slots=True)
class SealedWords:
    """One piece of the words that were taken out of a file: see ``domain.hidden_words``.

    It is sealed under the case's key, so that decisions outlast the file.
    """

    id: str
    case: str
    document: str
    item: str
    piece: int
    sealed: bytes


@dataclass(frozen=True, slots=True)
class TermIndex:
    """The keyed hashes under which a decision can concern the marks of the document ``id``.

    They hold while the document and the case's labels have this ``stamp``. ``followed`` is a hash
    of what had been decided about them when the marks last followed. The row whose id is the case's
    has no keys, and its ``followed`` is of all the case's decisions.
    """

    id: str
    case: str
    stamp: str
    term_keys: bytes
    followed: str


RECORDS = (
    Record(TermIndex, "term_index", indexed=(("case",),)),
    Record(SealedWords, "sealed_words", indexed=(("document",),), tracked_by="document"),
    Record(TermDecision, "term_decision", indexed=(("case",),), tracked_by="case"),
    Record(TermConfirmation, "term_confirmation", indexed=(("case",),), tracked_by="case"),
    Record(WordDecision, "word_decision", indexed=(("case",),)),
    Record(FileTerms, "file_terms", indexed=(("case",), ("item",))),
)
