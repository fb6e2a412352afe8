"""Verifies files against a case identity register: what it says, what it cannot say.

Guarantees:

* Every register value and variant is looked for in every view of every file; a hit, or a part
  that cannot be opened, is a finding. Unknown is not clean.
* Before an answer is given, a made-up value planted in files of the same kinds has been found in
  every kind of place (``control``); a verifier that has gone blind cannot pass.
* A report carries places and positions, never a value, unless ``show`` or ``quote`` is set.
"""

import hashlib
from collections.abc import Hashable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from pathlib import Path

from services.redaction.proof.control import run_control, run_pixel_control
from services.redaction.proof.fold import plain, spaced
from services.redaction.proof.memo import make_key
from services.redaction.proof.pages.evidence import Evidence
from services.redaction.proof.pages.sharing import Account, shared_views
from services.redaction.proof.papers.paper_text import find_difference
from services.redaction.proof.pdfs.structure import edition_faults, letters
from services.redaction.proof.recognition import model_client
from services.redaction.proof.recognition import ocr as eyes
from services.redaction.proof.registered.kept import Kept
from services.redaction.proof.registered.matcher import Matcher
from services.redaction.proof.registered.needles import Needle, derive
from services.redaction.proof.registered.quoting import Quoter, merge_findings
from services.redaction.proof.registered.register import read_values
from services.redaction.proof.registered.seams import SeamSearch
from services.redaction.proof.registered.search import View, made_ready, search
from services.redaction.proof.report import FileReport, Finding, Report, ranges
from services.redaction.proof.spreadsheets.workbook import table_faults, workbook_faults
from services.redaction.proof.typeset.pictures import NOT_PROVED, prove_pictures
from services.redaction.proof.typeset.wording import _list_lost_words
from services.redaction.proof.views.looking import look, open_part
from services.redaction.proof.views.parts import Found, Part, Unreadable, sniff
from services.redaction.proof.withholding.case_secrets import SecretRuns
from services.redaction.proof.withholding.withheld import Runs, Withheld

VERIFIER = "lockgate-proof/10"
_BEYOND_ASCII = 128
_CHECKS = (
    "file-name", "raw-bytes", "utf16", "hex", "base64", "streams", "containers", "metadata",
    "text-two-extractors", "near-spellings",
)  # fmt: skip


def verify_files(
    register_json: str,
    files: Sequence[tuple[str, bytes | Path]],
    *,
    audience: str | None = None,
    kept: Sequence[Kept] = (),
    evidence: Mapping[int, Evidence] | None = None,
    edition: bool = False,
    ocr: bool = True,
    show: bool = False,
    withheld: Withheld | None = None,
    known: frozenset[Hashable] = frozenset(),
    words: Mapping[int, Mapping[str, int]] | None = None,
    quote: bool = False,
) -> Report:
    """Looks for every value the audience may not see.

    ``kept`` are mentions in these files that a person decided to keep, let by where they were
    kept only; entries kept for the audience by the register are left out by themselves.
    ``evidence`` is what the sources of files, by position, looked like and said: it spares reading
    what is proven to be the same, and is believed no further.
    ``edition`` adds the rules for rebuilt files; ``withheld`` the words of withheld passages.
    ``known`` are glyphs that this verifier has read already (``reference_glyphs``).
    ``words`` are those that typeset files, by position, must have, and how often.
    With ``quote``, each finding has the words behind it.

    Raises:
        Invalid: ``register-unreadable``.
        Corrupt: ``verifier-control-failed`` when the planted value was not found everywhere.
    """
    needles = made_ready(derive(read_values(register_json, audience)), kept)
    engine = eyes.choose_engine() if ocr else None
    reports: list[FileReport] = []
    findings: list[Finding] = []
    looked = _Looked(withheld=Runs(withheld) if withheld else None, known=known, needles=needles)
    looked.edition, looked.values = edition, make_key(register_json, audience)
    looked.decided = make_key(looked.values, kept)
    looked.quoter = Quoter() if quote else None
    if withheld and withheld.secrets:
        looked.secrets = SecretRuns(withheld.secrets)
    shared = False
    for index, (name, content) in enumerate(files):
        data = content if isinstance(content, bytes) else content.read_bytes()
        kind = sniff(data)
        digest = hashlib.sha256(data).hexdigest()
        looked.begin(f"{digest} {register_json}")
        found = views(name, data, kind, engine, (evidence or {}).get(index), looked)
        findings += _findings(index, found, needles, looked, kept, show=show)
        if edition:
            findings += [
                Finding(index, "file/structure", code) for code in _faults(data, kind, looked)
            ]
        if withheld and (differing := _list_differences(withheld, data)):
            findings.append(Finding(index, "file/pdf-text", "words-differ", words=differing))
        if words and index in words and (lost := _list_lost_words(words[index], looked.said)):
            findings.append(Finding(index, "file/pdf-text", "words-missing", words=lost))
        seen = looked.account
        state = _ocr_state(engine, looked, asked=ocr)
        pages = ranges(seen.whole), ranges(seen.same | looked.proved), seen.sampled
        reports.append(FileReport(digest, len(data), kind, state, *pages, sorted(looked.engines)))
        shared |= bool(seen.same)
    seen_by_eye = engine is not None and any(one.ocr != "not-available" for one in reports)
    more = {
        "structure": edition, "kept": bool(kept), "ocr": seen_by_eye,
        "same-pixels": shared or looked.compared, "covers": looked.compared,
        "proved-pictures": looked.pictured,
        "wording": bool(withheld and withheld.paper),
        "withheld": withheld is not None and bool(withheld.source.strip()),
        "all-words": bool(words),
    }  # fmt: skip
    astray = shared or any(report.pages_read for report in reports)
    kinds = {report.kind for report in reports}
    used = engine if looked.engine_used else None
    try:
        run_control(kinds, used, others=looked.others, shared=shared, astray=astray)
    finally:
        model_client.close()
    if looked.compared:
        run_pixel_control()
    return Report(
        VERIFIER,
        audience or "",
        hashlib.sha256(register_json.encode()).hexdigest(),
        tuple(reports),
        merge_findings(findings, quote=quote),
        (*_CHECKS, *(code for code, done in more.items() if done)),
        _weakest([report.ocr for report in reports]),
        "found",
    )


def _list_differences(withheld: Withheld, data: bytes) -> list[str]:
    """Return the words at which a paper's copy is not what it must be."""
    difference = find_difference(withheld.paper, data) if withheld.paper else None
    return [] if difference is None else [difference]


def views(
    name: str,
    data: bytes,
    kind: str,
    engine: str | None,
    evidence: Evidence | None,
    looked: _Looked,
) -> Iterator[Found | Finding]:
    """Every view of one file, what an eye would read included, and findings in its pixels."""
    inner = partial(_open_picture, evidence, looked) if evidence and evidence.is_of_pages else None
    yield from look(name, data, inner)
    proved: frozenset[bytes] | None = frozenset()
    if kind == "pdf" and evidence is not None and evidence.pictures is not None:
        proved = prove_pictures(data, evidence)
        looked.pictured |= bool(proved)
    if proved is None:
        yield Finding(0, "file/pdf-image", NOT_PROVED)
    elif engine is not None and kind in {"pdf", "image"}:
        yield from _view_by_eye(data, kind, engine, evidence, proved, looked)


def _open_picture(evidence: Evidence, looked: _Looked, part: Part) -> Iterator[Found]:
    """The views of a page's coded picture, but those of its own syntax that hold no value.

    Nothing else is looked for in these, so they are searched once for the same values.
    """
    needles = looked.needles
    if needles is None or part.place != "file/pdf-image":
        yield from open_part(part)
        return
    key = make_key("bytes", part.data, looked.values)
    if (known := evidence.memo.get(key)) is not None:
        yield from known
        return
    found = [
        one
        for one in open_part(part)
        if not (isinstance(one, View) and one.syntax) or any(search(needles, one, every=True))
    ]
    evidence.memo.put(key, found)
    yield from found


def _view_by_eye(
    data: bytes,
    kind: str,
    engine: str,
    evidence: Evidence | None,
    proved: frozenset[bytes],
    looked: _Looked,
) -> Iterator[Found | Finding]:
    """What an eye would read. If there are ``proved`` digests, they are of all its pictures."""
    by_specimen = eyes.how_to_read(data, kind, pictures_proved=bool(proved)) == eyes.BY_SPECIMEN
    if engine == eyes.MODELS and (
        by_specimen or (looked.edition and (proved or eyes.is_typeset(data, kind)))
    ):
        return  # loading them would cost a typed letter ten times all the rest
    if by_specimen and not eyes.unread_typefaces(data, looked.known):
        looked.specimen = True
        return
    if kind == "pdf" and not by_specimen and evidence and evidence.is_of_pages:
        yield from _view_page_edition(data, engine, evidence, looked)
        return
    looked.note_use(engine)
    if by_specimen:
        yield from looked.reading(eyes.specimen_views(data, engine, looked.known, proved))
    else:
        yield from looked.reading(eyes.ocr_views(data, kind, engine, proved))


def _view_page_edition(
    data: bytes, engine: str, evidence: Evidence, looked: _Looked
) -> Iterator[Found | Finding]:
    """Pages are proved by pixels where their changes are known, and read where that is not all."""
    may_read = evidence.models or engine != eyes.MODELS
    if (evidence.changes or evidence.typed) and looked.needles is not None:
        from services.redaction.proof.pages.page_proof import PageProof  # noqa: PLC0415 - loads OpenCV
        from services.redaction.proof.pages.typed_pages import TypedProof  # noqa: PLC0415

        proof = PageProof(looked.needles, typed=engine == eyes.MODELS, values=looked.decided)
        yield from proof.check_file(data, evidence)
        yield from TypedProof(data, evidence, proof).check_pages()
        looked.compared, looked.proved = True, proof.done
        looked.engines |= proof.engines
        looked.account.sampled += proof.sampled
        if proof.unmatched and may_read:
            looked.engine_used = True
            yield from proof.read_unmatched(engine)
    if may_read:
        yield from shared_views(data, engine, evidence, looked.key, looked.account, looked.proved)
    if looked.account.whole or looked.account.same - looked.account.recalled:
        looked.note_use(engine)
    elif looked.account.same:
        looked.engines.add(eyes.name_engine(engine))


@dataclass(slots=True)
class _Looked:
    """The letters a file's pages were seen to show, and how they were looked at."""

    letters: set[str] = field(default_factory=set)
    others: bool = False
    specimen: bool = False
    said: dict[int, list[str]] = field(default_factory=dict)
    account: Account = field(default_factory=Account)
    key: bytes = b""
    values: str = ""  # a hash of what the needles are made of
    decided: str = ""  # and of the kept mentions too
    withheld: Runs | None = None
    secrets: SecretRuns | None = None
    known: frozenset[Hashable] = frozenset()
    engine_used: bool = False
    needles: Matcher | None = None
    quoter: Quoter | None = None
    edition: bool = False
    compared: bool = False
    pictured: bool = False
    proved: set[int] = field(default_factory=set)
    engines: set[str] = field(default_factory=set)

    def note_use(self, engine: str) -> None:
        """Notes that an engine reads pages of this file."""
        self.engine_used = True
        self.engines.add(eyes.name_engine(engine))

    def begin(self, secret: str) -> None:
        """Forgets the file before; the secret is what whoever made the source cannot know."""
        self.letters.clear()
        self.said.clear()
        self.specimen = False
        self.account, self.proved, self.engines = Account(), set(), set()
        self.key = hashlib.sha256(secret.encode()).digest()

    def reading(self, found: Iterator[Found]) -> Iterator[Found]:
        """The same views; the pages that were read whole are noted."""
        for view in found:
            if view.place == eyes.READ:
                self.account.whole.add(view.page or 0)
            yield view

    def hear(self, view: View) -> None:
        """Notes what a page's text says."""
        self.said.setdefault(view.page or 0, []).append(view.text)
        known = "".join(self.letters).encode("utf-8", "surrogatepass")
        plain = bytes(code for code in known if code < _BEYOND_ASCII)
        new = view.text.encode("utf-8", "surrogatepass").translate(None, plain)
        self.letters.update(new.decode("utf-8", "surrogatepass"))

    def unsaid(self, view: View) -> set[str]:
        """Words that are seen on a page and that its text does not have."""
        said = self.said.get(view.page or 0, [])
        return _words(view.text).difference(*map(_words, said))


def _words(text: str) -> set[str]:
    return set(spaced(plain(text)).split())


def _faults(data: bytes, kind: str, looked: _Looked) -> Iterator[str]:
    if kind == "pdf":
        yield from edition_faults(data, letters("".join(looked.letters)))
    elif kind == "zip":
        yield from workbook_faults(data)
    elif kind == "text":
        yield from table_faults(data)
    else:
        yield "not-an-edition"


def _findings(
    index: int,
    found: Iterator[Found | Finding],
    needles: Matcher,
    looked: _Looked,
    kept: Sequence[Kept],
    *,
    show: bool,
) -> Iterator[Finding]:
    seams = SeamSearch(needles, kept)
    search_view = partial(_search_view, index, needles, looked, show=show)
    for view in found:
        if isinstance(view, Finding):
            yield replace(view, file=index)
            continue
        if isinstance(view, Unreadable):
            yield Finding(index, view.place, view.reason, view.page or 0)
            continue
        looked.specimen |= view.place == eyes.SPECIMEN
        page = view.page or 0
        if view.place == eyes.READ and not view.raw:
            for word in sorted(looked.unsaid(view)):
                for needle in needles.near.fragments({word}):
                    yield Finding(
                        index, view.place, "fragment", page, needle.entry, needle.kind, "", (word,)
                    )
        if view.place.startswith("file/pdf-text-"):
            looked.hear(view)
            looked.others |= view.place.endswith(("-3", "-4"))
        in_view = search_view(view)
        yield from in_view
        if in_view and looked.quoter:
            yield from looked.quoter.quote(view, in_view, search_view)
        for needle, halves in seams.quote_values(view):
            yield replace(_describe_value(index, view, needle, show=show), words=(halves,))


def _search_view(
    index: int, needles: Matcher, looked: _Looked, view: View, *, show: bool
) -> set[Finding]:
    """Return the values, withheld passages and secrets that a view's own text holds."""
    found = {_describe_value(index, view, needle, show=show) for needle in search(needles, view)}
    if looked.withheld is not None and looked.withheld.stand_in(view):
        found.add(Finding(index, view.place, "withheld", view.page or 0))
    elif looked.secrets is not None and looked.secrets.occur_in(view):
        found.add(Finding(index, view.place, "secret", view.page or 0))
    return found


def _describe_value(index: int, view: View, needle: Needle, *, show: bool) -> Finding:
    value = needle.form if show else ""
    return Finding(index, view.place, "value", view.page or 0, needle.entry, needle.kind, value)


def _ocr_state(engine: str | None, looked: _Looked, *, asked: bool) -> str:
    if not asked:
        return "not-asked"
    if engine is None or (engine == eyes.MODELS and not looked.engines):
        return "not-available"
    if looked.account.same or looked.proved:
        return eyes.SHARED
    return eyes.BY_SPECIMEN if looked.specimen else eyes.DONE


def _weakest(states: Sequence[str]) -> str:
    """What may be said of all files together."""
    order = ("not-asked", "not-available", eyes.SHARED, eyes.BY_SPECIMEN, eyes.DONE)
    return next((state for state in order if state in states), eyes.DONE)
