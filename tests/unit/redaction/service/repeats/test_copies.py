"""A repeated page is named and takes the decisions, but it must still be looked at."""

from dataclasses import replace
from random import Random

import pytest

from services.redaction.domain.reading.model import Spot, SpotKind
from services.redaction.domain.records import EditionState
from shared.domain.errors import Refused
from shared.ports.vault import Actor, ObjectContext
from tests.builders.redaction.repeated_pages import get_page, submit
from tests.builders.redaction.room import worded_pages
from tests.builders.redaction.site import OFFICER, reading_site
from tests.builders.redaction.workbench import Bench

FILLER = " ".join(
    Random(1).choices("was seen at home and the visit went on as planned".split(), k=90)
)
LETTER = (
    f"Amelia lives with Becky.\n{FILLER}\nAunt Carol came to Larch Grove and Aunt Sally is a game."
)


@pytest.fixture
def first(make_database, clock) -> Bench:
    """An officer at a letter, which is H-03."""
    site = reading_site(make_database, clock)
    site.accept("doc-1", LETTER.encode())
    site.hear("document.named", document="doc-1", reference="H-03", purpose="health", audience="")
    return Bench(site)


@pytest.mark.parametrize("arrives", ["before", "after"])
def test_the_same_page_takes_the_decisions_but_must_be_seen(first, arrives):
    """Whether it came before the first was submitted or after, and however its lines are broken."""
    text = LETTER.replace(" with ", "\nwith  ")
    copy = first.another("doc-2", text) if arrives == "before" else None
    assert copy is None or not get_page(copy)["seen"]
    first.decide(first.marks("Sally"), "rejected")
    start = LETTER.index("Larch Grove")
    first.do("select", item=first.item, start=start, end=start + 11)
    submit(first)
    copy = copy or first.another("doc-2", text)

    page = get_page(copy)
    assert (page["seen"], page["repeats"]["heading"]) == (False, "The same as H-03, page 1")
    decided = {words: copy.states(words) for words in ("Carol", "Sally", "Larch Grove", "Becky")}
    assert decided == {one: ["rejected" if one == "Sally" else "accepted"] for one in decided}
    officer, place = first.site.browser(OFFICER), "/documents/doc-2"
    assert "The same as H-03, page 1" in officer.get(f"{place}?view=forms")


def test_a_copy_has_its_own_second_reader_and_proof(first):
    """Whoever checked the first cannot approve the copy, and its edition is proved by itself."""
    copy, site = first.another("doc-2", LETTER), first.site
    submit(first)
    copy.ask("POST", "/submission", 204)
    with pytest.raises(Refused, match="Someone else"):
        site.approve("doc-2", person=OFFICER)
    site.approve("doc-2")
    site.work()

    assert len(site.prove.seen) == len(site.editions("doc-2", EditionState.PROVED)) == 1
    assert site.editions("doc-1") == []


def test_a_near_copy_takes_the_decisions_but_must_be_seen(first):
    """The word that differs is marked, and a word that was kept is not kept in other company."""
    text = LETTER.replace("is a game", "is a danger")
    copy = first.another("doc-2", text)
    first.decide(first.marks("Sally"), "rejected")
    submit(first)

    page = get_page(copy)
    assert (page["seen"], page["repeats"]["same"]) == (False, False)
    assert [text[start:end] for start, end in page["repeats"]["differences"]] == ["danger."]
    assert (copy.states("Carol"), copy.states("Sally")) == (["accepted"], ["open"])


def test_a_keep_does_not_pass_into_a_sentence_that_differs_further_on(first):
    """The three words on each side of it are the same."""
    copy = first.another("doc-2", LETTER.replace("Aunt Carol came", "Aunt Carol never came"))
    first.decide(first.marks("Sally"), "rejected", scope="here")
    submit(first)
    assert (copy.states("Carol"), copy.states("Sally")) == (["accepted"], ["open"])


def test_a_decision_in_the_copy_stays(first):
    """The first document's decision does not replace it."""
    copy = first.another("doc-2", LETTER)
    copy.decide(copy.marks("Carol"), "rejected")
    submit(first)
    assert (copy.states("Carol"), get_page(copy)["seen"]) == (["rejected"], False)


@pytest.mark.parametrize("decided", [False, True])
def test_words_that_are_hidden_from_everybody_are_so_in_the_copy(first, decided):
    """Unless its own officer has decided them."""
    copy = first.another("doc-2", LETTER)
    if decided:
        copy.decide(copy.marks("Becky"), "accepted")
    first.do("label", marks=[one["id"] for one in first.marks("Becky")], label="Removed")
    submit(first)
    [mark] = copy.marks("Becky")
    assert mark["label"] == ("Mother" if decided else "Removed")


def test_the_partnerships_own_papers_take_no_decisions(first):
    """A letter may keep a name only because of whom it is to."""
    event = first.site.accepted("doc-2", LETTER.encode())
    first.site.again(replace(event, body={**event.body, "agency": "partnership"}))
    letter = replace(first, document="doc-2")
    letter.decide(letter.marks("Becky"), "rejected")
    submit(letter)
    assert (first.states("Becky"), get_page(first)["seen"]) == (["open"], False)


def test_the_copy_may_be_decided_first(first):
    """The earlier document then takes the decisions."""
    submit(first.another("doc-2", LETTER))
    assert first.states("Carol") == ["accepted"]


def test_a_page_does_not_name_a_withdrawn_document(first):
    """Nobody could follow the link."""
    copy = first.another("doc-2", LETTER)
    assert get_page(copy)["repeats"]["document"] == "doc-1"
    first.site.withdraw("doc-1")
    assert get_page(copy)["repeats"] is None


def test_an_identical_scan_is_recognised_once_and_takes_the_boxes(first):
    """Another scan with the same words is read by itself, and gets no box. Both must be seen."""
    site, spot = first.site, Spot(1, 10.0, 100.0, 60.0, 140.0, SpotKind.HANDWRITING)
    for data in (b"scan", b"scanned again"):
        site.read.readings[data] = worded_pages(f"Becky {FILLER}"[::-1], spots=(spot,))
    before = site.read.reads
    scan, twin, again = (
        first.another(f"doc-{number}", data)
        for number, data in enumerate(("scan", "scan", "scanned again"), start=2)
    )
    assert site.read.reads - before == 2
    scan.do("spots", spots=[one["id"] for one in scan.view["spots"]], state="covered")
    scan.do("box", item=scan.item, page=1, x0=1, y0=1, x1=9, y1=9)
    submit(scan)

    assert (len(twin.view["boxes"]), twin.view["spots"][0]["state"]) == (2, "covered")
    assert (get_page(twin)["seen"], get_page(again)["seen"]) == (False, False)
    assert (again.view["boxes"], get_page(again)["repeats"]["same"]) == ([], False)


def test_a_page_that_its_own_file_repeats_is_named_and_must_be_seen(first):
    """Also after the document was submitted: nobody else has checked it."""
    first.site.read.readings[b"twice"] = worded_pages(FILLER[::-1], "between", FILLER[::-1])
    twice = first.another("doc-2", "twice")
    twice.do("seen", item=twice.item, pages=[1, 2])
    submit(twice, look=False)
    *others, last = twice.view["items"][0]["pages"]
    assert [page["repeats"] for page in others] == [None, None]
    assert (last["repeats"]["heading"], last["seen"]) == (
        "The same words as Document 2, page 1",
        False,
    )


def test_documents_that_are_read_side_by_side_find_each_other(first):
    """The second is read and stored while the first is still being read."""
    site, text = first.site, FILLER[::-1]
    event = site.accepted("doc-3", text.encode())
    site.read.meanwhile = lambda: site.again(event)
    assert get_page(first.another("doc-2", text))["repeats"]["document"] == "doc-3"


def test_nothing_is_recognised_across_cases(first):
    """The same scan in another case is read again and names nothing."""
    site = first.site
    site.read.readings[b"scan"] = worded_pages(FILLER[::-1])
    site.vault.create_case("case-2")
    place = ObjectContext("case-2", "doc-9", 1, "original")
    sealed = site.vault.seal("elsewhere", place, [b"scan"], Actor("intake", "upload"))
    event = site.accepted("doc-8", b"scan")
    body = {**event.body, "document": "doc-9", "object": sealed.object}
    site.again(replace(event, case="case-2", body=body))
    before = site.read.reads

    assert get_page(first.another("doc-2", "scan"))["repeats"] is None
    assert site.read.reads == before + 1
