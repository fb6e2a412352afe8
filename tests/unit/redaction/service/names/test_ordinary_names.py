"""A family whose name is a word, or stands in a file format, gets its editions like any other."""

import json
from pathlib import Path

import pikepdf
import pypdfium2
import pytest

from services.redaction.commands import redact
from services.redaction.detectors.base import detect
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.register.entries import Register, load_register
from services.redaction.domain.spans import Span
from services.redaction.editions.kept import kept_mentions
from services.redaction.engine.copies import pipeline
from services.redaction.engine.detection.verifier_matches import LABEL, with_disputed
from services.redaction.proof.registered.kept import Kept
from services.redaction.proof.registered.needles import derive
from services.redaction.proof.registered.register import Value, Values
from services.redaction.proof.registered.search import View, made_ready, search
from services.redaction.readers.host.client import read_document
from shared.domain.copies.audience import Audience
from shared.ports.source import BytesSource
from tests.build_once import SANDBOX
from tests.platform_kit import START

pytestmark = pytest.mark.slow

REVIEWER = Audience.parse("REVIEWER")
NAMES = (
    "Steven Foster", "Sandra Burns", "Justin Weeks", "Hilda White", "Carrie Page", "Ferenc Strong",
    "Nguyen Thi Lang", "Norma Roper", "Yu Stout", "Jo Child",
)  # fmt: skip
WORDS = (
    "She moved to a foster placement six weeks ago and is adjusting. He rang last evening about "
    "bruises and rashes, and carried her in with burns. Foster carer told. Ethnicity: White British."
)


def register_of(*names: str) -> Register:
    """A register of relatives."""
    entries = [
        {"label": f"Relative {number}", "kind": "person", "names": [name]}
        for number, name in enumerate(names, start=1)
    ]
    return load_register(json.dumps({"entries": entries}))


@pytest.fixture(scope="module")
def edition(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """What is released of a note that has every name, and the words that spell them."""
    folder = tmp_path_factory.mktemp("ordinary")
    (folder / "note.txt").write_text(f"Seen with {', '.join(NAMES)}.\n\n{WORDS}\n")
    run = redact.Run(SANDBOX, register_of(*NAMES), REVIEWER, folder / "out", ocr=False, now=START)
    [row] = redact.redact(run, [folder / "note.txt"], lambda _line: None)
    assert (row["status"], row["reason"]) == ("released", "")
    return run.out / row["output"][0]


def test_the_words_stay_and_the_names_go(edition: Path):
    """Nothing had to be taken out to satisfy the verifier."""
    with pypdfium2.PdfDocument(edition) as document:
        text = " ".join(document[0].get_textpage().get_text_range().split())
    assert WORDS in text
    assert [name for name in NAMES if name.split()[0] in text] == []


@pytest.mark.parametrize("name", ["Page", "Strong", "Roper", "Lang"])
def test_such_a_name_is_still_found_as_a_value_in_the_file(edition: Path, name: str, tmp_path):
    """``/Page`` is syntax; ``(Page)`` is not."""
    with pikepdf.open(edition) as pdf:
        pdf.Root.Remark = pikepdf.String(name)
        pdf.save(tmp_path / "careless.pdf")
    content = (tmp_path / "careless.pdf").read_bytes()
    report = pipeline.prove("a.pdf", content, register_of(*NAMES), REVIEWER)
    found = {NAMES[one.entry] for one in report.findings if one.reason == "value"}
    assert found == {whole for whole in NAMES if name in whole}


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("Ann Foster", "We told Foster about it."),
        ("Ann Foster", "Mrs Foster carer of two"),
        ("Ann Foster", "the Fosters moved"),
        ("Ann Foster", "told ann foster"),
        ("Ann Smith", "told smith about it"),
        ("Don Okafor", "We told Don T about it."),
        ("Don Okafor", "It is Don's turn."),
        ("Ann Page", "We told Page 4 times."),
        ("Steven Okafor", "seenSte ven today"),
        ("Steven Okafor", "told ste ven today"),
        ("Steven Okafor", "s e e n s t e v e n a t"),
        ("Steven Okafor", "the okaforfamily moved"),
        ("Steven Okafor", "shewasseenwithokaforathome"),
    ],
)
def test_what_may_be_the_name_stays_a_hit(name: str, text: str):
    """With a capital, beside the other name, parted or run into other words."""
    needles = derive(Values((Value(0, "name", name),), ()))
    assert list(search(needles, View("page", text, glued=True)))


def test_what_only_the_verifier_takes_for_a_name_is_proposed():
    """It has no person's label, which would say what that person is called."""
    text, register = "Seen by Ms Small.\nSmall round bruise, small scab.", register_of("Jo Small")
    more = _more(text, register)
    assert [(span.start, span.end, span.label, span.entry) for span in more] == [
        (18, 23, LABEL, "")
    ]


BY_CHANCE = [
    ("Jo Cooper", "She was cooperative and friendly.", "cooperative"),
    ("Jo Morgan", "Pressure areas: Glamorgan score 15.", "Glamorgan"),
    ("Jo Wallis", "My bedroom wall is their landing.", "wall is"),
    ("Theresa Okafor", "Mum says theres a new lodger.", "theres a"),
    ("Jo Barnard", "Referred to Barnardo's for support.", "Barnardo"),
]


def _more(text: str, register: Register) -> list[Span]:
    return sorted(set(with_disputed(detect)(text, register)) - set(detect(text, register)))


@pytest.mark.parametrize(("name", "sentence", "words"), BY_CHANCE)
def test_letters_that_spell_a_name_by_chance_are_proposed_wherever_they_stand(
    name: str, sentence: str, words: str
):
    """Once, and no more than those words, also where the text is parted to be looked at."""
    for lead in (0, *range(1880, 2080, 7)):
        text = f"{('all well. ' * 210)[:lead]}\n{sentence}\n{'all well. ' * 20}"
        assert [text[one.start : one.end] for one in _more(text, register_of(name))] == [words]


@pytest.mark.parametrize("keep", [True, False])
@pytest.mark.parametrize(("name", "sentence"), [one[:2] for one in BY_CHANCE])
@pytest.mark.long
def test_kept_or_taken_out_they_stop_no_edition(name: str, sentence: str, *, keep: bool):
    """And while nobody has decided, they do."""
    register = register_of(name)
    reading = read_document(SANDBOX, BytesSource(sentence.encode()), ocr=False).reading
    spans = _more(reading.text, register)
    wanted = pipeline.Wanted(REVIEWER, register, [] if keep else spans, "Note")
    content = pipeline.build(reading, wanted, Labeller(), lambda: iter(()))
    kept = kept_mentions(reading.text, [(one.start, one.end) for one in spans if keep], [])
    assert not pipeline.prove("a.pdf", content, register, REVIEWER, kept).findings
    if keep:
        assert pipeline.prove("a.pdf", content, register, REVIEWER).findings


@pytest.mark.parametrize("missed", ["told coo per today", "the cooperfamily", "Mr Cooper"])
def test_a_word_that_was_kept_lets_no_mention_of_the_name_by(missed: str):
    """The decision is about that word in that place."""
    needles = derive(Values((Value(0, "name", "Jo Cooper"),), ()))
    ready = made_ready(needles, [Kept("was", "cooperative", "and")])
    assert not list(search(ready, View("page", "She was cooperative and kind.", glued=True)))
    assert list(search(ready, View("page", f"She was cooperative and {missed}.", glued=True)))


def test_half_of_a_denial_is_nobody():
    """A label in its place would say what the person is called."""
    register = register_of("Can Yilmaz", "Don Haven", "Ji Won")
    text = "Can't come. Don\u2019t ring. WON'T ANSWER. Haven't seen him, i don't know. Don's bag."
    found = with_disputed(detect)(text, register)
    assert [text[span.start : span.end] for span in found] == ["Don"]
    assert found[0].start == text.rindex("Don")
