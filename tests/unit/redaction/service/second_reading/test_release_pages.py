"""The same on the pages: what remains visible, copies, regions, strangers, dates, previews."""

import io
import json
import re
from dataclasses import replace

import pytest
from PIL import Image

from services.commands.demo.stories.files import custody_scan
from services.redaction.domain.reading.model import Spot, SpotKind
from services.redaction.domain.records import ProposalState, Region
from services.redaction.domain.records import Spot as SpotRecord
from services.redaction.readers.host.client import read_document
from shared.ports.vault import Actor, ObjectContext
from tests.builders.redaction.room import CASE, REGISTER, worded_pages
from tests.builders.redaction.second_reading import LETTER, PLAIN, SPOTS, TELLING
from tests.builders.redaction.site import (
    APPROVER,
    HERE,
    MANAGER,
    OFFICER,
    Site,
    reading_site,
    submitted,
)
from tests.plain_words import said

pytestmark = pytest.mark.slow

PATH = "/documents/doc-1"
ANSWER = re.compile(r'name="(reason-[0-9a-f]+)" type="radio" value="needed')


@pytest.fixture
def site(make_database, clock) -> Site:
    """The service with its people and one case; documents are read by a fake."""
    return reading_site(make_database, clock)


# --- residual risks -------------------------------------------------------------------------------
def test_an_approver_answers_what_remains_visible_and_then_approves(site: Site):
    """Approve leads to the list, the list asks for every answer, and the answers stay to be read."""
    submitted(site, "doc-1", TELLING)
    approver = site.browser(APPROVER)
    text = approver.post(PATH, f"{PATH}/approve", audience=["PUBLIC", "PANEL"])
    assert "What remains visible in Document 1" in text
    assert "Answer the remaining questions" in text
    assert "youngest of four" in text
    assert "[Child A] is" in text, "what is taken out is not shown around it"
    assert "Amelia" not in text
    assert "Approve for" not in text
    there = f"{PATH}/release?audience=PUBLIC&audience=PANEL"
    names = ANSWER.findall(text)
    wrong = approver.post(there, there, 422, **dict.fromkeys(names, ""))
    assert wrong.count("Choose a reason: ") == 2 * len(names), "on top and at each field"
    notes = {name.replace("reason", "note"): "Said by Becky" for name in names}
    given = dict.fromkeys(names, "already-public")
    text = approver.post(there, there, **given, **notes)
    assert "Your answers are saved" in text
    assert text.count("It is public already</strong>. Said by Becky") == len(names) > 0
    site.see_pages("doc-1")
    done = approver.post(there, f"{PATH}/approve", audience=["PUBLIC", "PANEL"])
    assert "2 copies are being built" in done
    record = approver.get(PATH)
    assert "Answers of the second reader" in record
    assert "Nothing was asked" in record
    assert "Said by Becky" in approver.get(f"{PATH}/release?audience=PUBLIC")


def test_a_note_may_not_be_a_document(site: Site):
    """The field says how long it may be."""
    submitted(site, "doc-1", TELLING)
    approver, there = site.browser(APPROVER), f"{PATH}/release?audience=FAMILY:Mother"
    names = ANSWER.findall(approver.get(there))
    long = {names[0].replace("reason", "note"): "x" * 501}
    answers = dict.fromkeys(names, "already-public")
    assert "500 characters or fewer" in approver.post(there, there, 422, **answers, **long)


def test_an_officer_sees_the_list_and_cannot_answer_it(site: Site):
    """It helps to decide; the answers are somebody else's."""
    submitted(site, "doc-1", TELLING)
    officer, there = site.browser(OFFICER), f"{PATH}/release?audience=FAMILY:Mother"
    page = officer.get(there)
    assert "youngest of four" in page
    assert "somebody else must answer" in page
    assert not ANSWER.findall(page)
    officer.post(PATH, there, 404)
    assert "Choose a recipient to see what remains visible" in officer.get(f"{PATH}/release")
    assert "It can miss things" in officer.get(f"{PATH}/release?audience=REVIEWER")


def test_copies_that_differ_and_values_decided_two_ways_are_shown_with_links(site: Site):
    """The approver sees where, by number, and cannot approve past it."""
    site.read.readings[b"scan"] = worded_pages("A first page.", LETTER)
    site.accept("doc-2", b"scan")
    site.accept("doc-1", LETTER.encode())
    site.decide_here("doc-1")
    site.submit("doc-1")
    site.decide_here("doc-2", ProposalState.OPEN)  # submitting decided the copy too
    approver = site.browser(APPROVER)
    page = approver.get(PATH)
    assert "it is redacted differently" in page
    assert "not decided yet in" in page
    assert "“Carol”" in approver.get(f"{PATH}/approval"), "which word it is about"
    assert "Document 1, page 2" in page, "the copy came first and has the first number"
    text = approver.post(PATH, f"{PATH}/approve", audience=["REVIEWER"])
    assert "Make the same decision in both" in text
    [carol] = [one for one in site.proposals("doc-2") if one.label == "Person"]
    site.decide_all("doc-2")
    site.browser(OFFICER).post(
        "/documents/doc-2", "/documents/doc-2/decide", decision="rejected:one", proposal=carol.id
    )
    page = approver.get(PATH)
    assert "Decided in two ways" in page
    assert "kept in" in page


# --- regions without words ------------------------------------------------------------------------
def test_regions_without_words_are_covered_or_left_with_one_click(site: Site):
    """Each has its buttons; the rest can be covered at once; nothing is sent while one waits."""
    site.read.readings[b"scan"] = worded_pages("Amelia sleeps", "Becky calls", spots=SPOTS)
    site.accept("doc-1", b"scan")
    site.decide_all("doc-1")
    officer = site.browser(OFFICER)
    page = officer.get(PATH)
    assert "A signature" in page
    assert "1 on page 2" in page
    assert "Decide whether to cover each picture" in officer.post(PATH, f"{PATH}/submit", 409)
    with site.units() as uow:
        first, _ = uow.find(SpotRecord, order_by="id")
    page = officer.post(PATH, f"{PATH}/spots", spot=first.id, decision="left")
    assert "left visible" in page
    officer.post(PATH, f"{PATH}/spots", 422, spot=first.id, decision="burn")
    page = officer.post(PATH, f"{PATH}/spots?page=2", every="yes", decision="covered")
    assert "A logo" in page
    assert "covered" in page
    assert "Remove the box Logo" not in page, "a cover is undone where it was made"
    with site.units() as uow:
        assert [one.label for one in uow.find(Region)] == ["Logo"]
    assert "sent to the second reader" in officer.post(PATH, f"{PATH}/submit")


def test_after_a_decision_the_page_is_at_what_was_decided(site: Site):
    """The address leads to the proposal or the region, and that place can take the focus."""
    site.read.readings[b"scan"] = worded_pages("Amelia sleeps", spots=SPOTS[:1])
    site.accept("doc-1", b"scan")
    officer = site.browser(OFFICER)
    page = officer.get(PATH)
    token = page.partition('name="csrf_token" value="')[2].partition('"')[0]
    with site.units() as uow:
        [spot] = uow.find(SpotRecord)
    for action, name, place, decision in (
        ("decide", "proposal", site.proposals("doc-1")[0].id, "accepted:one"),
        ("spots", "spot", spot.id, "covered"),
    ):
        sent = {"csrf_token": token, name: place, "decision": decision}
        answer = officer.client.post(f"{PATH}/{action}", data=sent, headers={"Origin": HERE})
        assert answer.location.endswith(f"#{place}")
        assert f'id="{place}" tabindex="-1"' in page


def test_regions_are_outlined_on_the_page(site: Site):
    """A real page, with the dashed frame of what is still to decide where the reader saw something."""
    place = site.accepted("doc-1", custody_scan())
    context = ObjectContext(CASE, "doc-1", 1, "original")
    source = site.vault.open(place.body["object"], context, Actor("test", "test"))
    reading = read_document(site.sandbox, source, ocr=False).reading
    spot = Spot(1, 100.0, 100.0, 300.0, 200.0, SpotKind.FACE)
    site.read.readings[custody_scan()] = replace(reading, spots=(spot,))
    site.again(place)
    [item] = site.items("doc-1")
    image = site.browser(OFFICER).client.get(f"/items/{item.id}/pages/1.png")
    picture = Image.open(io.BytesIO(image.data))
    x, y = round(200 * 100 / 72), round(100 * 100 / 72)
    top_edge = picture.crop((x, y - 3, x + 20, y + 4))
    assert {(11, 12, 12), (255, 221, 0)} <= {colour for _, colour in top_edge.getcolors()}


# --- undo, accept, preview, carry forward ---------------------------------------------------------
def test_undo_all_of_a_value_on_the_page(site: Site):
    """Take out in the whole case, undo everywhere: both documents follow."""
    for document in ("doc-1", "doc-2"):
        site.accept(document, PLAIN)
    officer = site.browser(OFFICER)
    [becky] = [one for one in site.proposals("doc-1") if one.label == "Mother"]
    for state in (ProposalState.ACCEPTED, ProposalState.OPEN):
        form = {"decision": f"{state}:value", "proposal": becky.id}
        assert "2 decisions saved" in officer.post(PATH, f"{PATH}/decide", **form)
        for document in ("doc-1", "doc-2"):
            assert [p.state for p in site.proposals(document) if p.label == "Mother"] == [state]


def test_accept_all_of_a_person_on_the_page(site: Site):
    """Everything under the entry's label, and all of it back."""
    for document in ("doc-1", "doc-2"):
        site.accept(document, PLAIN)
    officer = site.browser(OFFICER)
    assert "<option>Child A</option>" in officer.get(PATH)
    for state in (ProposalState.ACCEPTED, ProposalState.OPEN):
        form = {"decision": f"{state}:label", "label": "Child A"}
        assert "2 decisions saved" in officer.post(PATH, f"{PATH}/decide", **form)
        assert {p.state for p in site.proposals("doc-2") if p.label == "Child A"} == {state}


def test_preview_per_recipient_on_the_page(site: Site):
    """As the mother, as the Panel; children are no recipients."""
    site.accept("doc-1", PLAIN)
    officer = site.browser(OFFICER)
    mothers = officer.get(f"{PATH}/preview?audience=FAMILY:Mother")
    assert "[Child A] lives with Becky." in said(mothers)
    assert "Document 1 for Mother" in mothers
    assert "[Child A] lives with [Mother]" in said(officer.get(f"{PATH}/preview?audience=PANEL"))
    assert "Family: Child A" not in mothers


def test_decisions_and_boxes_carry_forward_to_a_new_version_on_the_page(site: Site):
    """What was decided stays decided; the page says where a box must be drawn again."""
    site.read.readings[b"one"] = worded_pages("Amelia sleeps", "Becky calls")
    site.read.readings[b"two"] = worded_pages("Amelia sleeps", "Becky shouts")
    site.accept("doc-1", b"one")
    site.decide_all("doc-1")
    for page in (1, 2):
        site.draw("doc-1", site.items("doc-1")[0].id, page=page)
    site.accept("doc-1", b"two", version=2)
    page = site.browser(OFFICER).get(PATH)
    assert "0 suggestions to decide, of 2" in page
    assert "Remove the box without a label" in page
    assert "Draw the box again on page 2" in page


# --- strangers and the register -------------------------------------------------------------------
def test_people_nobody_registered_are_added_on_the_page(site: Site):
    """Offered with their names ticked, from the register and from the review; then registered."""
    site.accept("doc-1", PLAIN)
    officer = site.browser(OFFICER)
    assert "Names that are not on the register: 1" in officer.get(PATH)
    register, people = f"/cases/{CASE}/register", f"/cases/{CASE}/people"
    assert f'href="{people}"' in officer.get(register)
    assert f'class="govuk-link" href="{people}"' not in site.browser(MANAGER).get(register)
    page = officer.get(f"{people}?from=doc-1")
    assert f'href="{PATH}" class="govuk-back-link"' in page
    [row] = re.findall(r"row=(\w+)[^>]*>[^<]*<span[^>]*>: Carol", page)
    [label] = re.findall(r'[?;]label=([\w+]+)["&]', officer.get(f"{people}?row={row}"))
    [stranger] = set(
        re.findall(r'"stranger" value="(\w+)"', officer.get(f"{people}?label={label}"))
    )
    hers = f"{people}?person={stranger}"
    assert 'value="Carol" checked' in officer.get(hers)
    assert "Add as one new" not in site.browser(APPROVER).get(hers)
    form = {"stranger": stranger, "version": 1, "label": "Carol", "role": "relative"}
    assert "includes a name" in officer.post(hers, people, 422, **form, names="Carol")
    form["label"] = "Aunt"
    assert "Choose at least one name" in officer.post(hers, people, 422, **form)
    assert "Added to the register" in officer.post(hers, people, **form, names="Carol")
    site.work()
    assert re.search(r">Aunt<span[^>]*>: Carol", officer.get(people))


def test_the_incident_and_coarser_dates_are_given_on_a_page(site: Site):
    """A day in three boxes and a style for each recipient; shown on the register."""
    officer, register = site.browser(OFFICER), f"/cases/{CASE}/register"
    dates = f"{register}/dates"
    boxes = {"incident-day": "4", "incident-month": "March", "incident-year": "2026"}
    wrong = officer.post(dates, dates, 422, version=1, **{**boxes, "incident-day": "31",
                                                         "incident-month": "4"})  # fmt: skip
    assert "Enter a real date" in wrong
    assert "Choose how dates should appear" in officer.post(
        dates, dates, 422, version=1, **boxes, panel="never"
    )
    page = officer.post(dates, dates, version=1, **boxes, reviewer="month")
    assert "4 March 2026" in page
    assert page.count("Month and year") == 1, "reviewer as asked"
    assert page.count("Days from the incident") == 2
    assert 'value="2026"' in officer.get(dates)
    site.browser(APPROVER).get(dates, 404)
    cleared = dict.fromkeys(boxes, "")
    assert "Not entered" in officer.post(dates, dates, version=2, **cleared)


def test_labels_that_tell_are_pointed_out_on_the_register(site: Site):
    """Amelia is Child A by chance: the officer looks again, and may leave it."""
    page = site.browser(OFFICER).get(f"/cases/{CASE}/register")
    assert "A label could help to identify somebody" in page
    assert "shows an initial" in page


def test_a_place_in_the_family_that_no_entry_matches_is_pointed_out(site: Site):
    """One letter in small, and nothing can be approved for the mother: the register says so."""
    for person, label in (("per-1", "Mother"), ("per-2", "mother")):
        site.hear(
            "membership.granted", membership=f"mem-{person}", person=person, role="family",
            agency="", audience=f"FAMILY:{label}",
        )  # fmt: skip
    page = site.browser(MANAGER).get(f"/cases/{CASE}/register")
    assert "label “mother”" in page
    assert "label “Mother”" not in page
    assert f'href="/cases/{CASE}/people"' in page


@pytest.mark.parametrize(
    ("typed", "field", "words"),
    [
        ({"label": "12"}, "label", "Enter a label of letters"),
        ({"label": "Mother"}, "label", "Another entry already has this one"),
        ({"names": "Big Aunt Polly", "label": "Polly"}, "label", "includes a name"),
        ({"names": "x" * 401}, "names", "Shorten each line"),
        (
            {"identifiers": "999 000 0018"},
            "identifiers",
            "the type of number, a colon and the number",
        ),
        ({"keep_for": "Mother"}, "keep_for", "Choose who may read these details"),
    ],
)
def test_what_is_wrong_with_an_entry_is_said_at_its_field(
    site: Site, typed: dict[str, str], field: str, words: str
):
    """In plain words, and never as a place in the register's JSON."""
    entry = f"/cases/{CASE}/register/entry"
    form = {"version": 1, "label": "Aunt", "kind": "person", "role": "relative"}
    wrong = site.browser(OFFICER).post(entry, entry, 422, **form | typed)
    assert f'<a href="#{field}">' in wrong
    assert words in wrong
    assert "entries[" not in wrong


def test_who_may_read_an_entry_is_chosen_by_name(site: Site):
    """Nobody types a code: the family of the register and the other recipients are listed."""
    officer, path = site.browser(OFFICER), f"/cases/{CASE}/register"
    entry = f"{path}/entry?label=Child+A"
    page = officer.get(entry)
    offered = re.findall(r'name="keep_for" type="checkbox" value="([^"]+)"', page)
    assert offered == ["FAMILY:Child A", "FAMILY:Mother", "PANEL", "PARTNER", "PUBLIC", "REVIEWER"]
    assert "National Panel" in page
    form = {"version": 1, "label": "Child A", "kind": "person", "role": "child", "names": "Amelia"}
    numbers = "NHS number: 999 000 0018\r\n\r\nNational Insurance: QQ 12 34 56 C"
    kept = ["FAMILY:Mother", "PANEL"]
    shown = officer.post(entry, entry, **form, keep_for=kept, identifiers=numbers)
    assert "Mother; National Panel" in shown
    assert "FAMILY:" not in shown
    again = officer.get(entry)
    assert again.count("checked") == 3  # what it is, and the two recipients
    assert numbers.replace("\r\n\r\n", "\n") in again


def test_a_document_is_shown_with_its_reference(site: Site):
    """Numbers differ from a reader's bundle; the reference does not."""
    site.accept("doc-1", PLAIN)
    site.hear("document.named", document="doc-1", reference="P-02", purpose="police", audience="")
    officer = site.browser(OFFICER)
    for path in (f"/cases/{CASE}/board", PATH):
        assert ">P-02 Police return<" in officer.get(path)


def test_a_register_is_imported_from_a_file(site: Site):
    """The file is chosen beside the form; a wrong one is refused at its field."""
    officer, path = site.browser(OFFICER), f"/cases/{CASE}/register/import"
    assert "Choose a file, or paste" in officer.post(path, path, 422, version=1)
    broken = (io.BytesIO(b"\xff{"), "register.json")
    assert "not valid JSON" in officer.post(path, path, 422, version=1, file=broken)
    good = (io.BytesIO(json.dumps(REGISTER).encode()), "register.json")
    assert "was imported" in officer.post(path, path, version=1, file=good)
    large = (io.BytesIO(b" " * 500_000), "register.json")
    officer.post(path, path, 413, version=2, file=large)


def test_the_queue_names_cases_by_their_reference(site: Site):
    """References are public words for a case, ids are for machines."""
    page = site.browser(OFFICER).get("/")
    assert "Case CSPR-1" in page
    assert f"Case {CASE}" not in page


def test_managers_go_back_to_their_case_and_officers_to_their_queue(site: Site):
    """Each came from there."""
    register = f"/cases/{CASE}/register"
    assert f'href="/cases/{CASE}" class="govuk-back-link"' in site.browser(MANAGER).get(register)
    assert 'href="/" class="govuk-back-link"' in site.browser(OFFICER).get(register)
