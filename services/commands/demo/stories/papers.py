"""What the story's partnership writes, and how it is checked, on the pages that people use.

Each function can be begun again after an interruption.
"""

import re
from collections import defaultdict
from typing import Any

import lxml.html

from services.commands.demo.stories import cast
from services.commands.demo.stories.client import NotNow, Player, ensure, wait_for
from services.commands.demo.stories.people import PLAYERS
from services.intake.domain.family_letters import TELEPHONE

RAPID_REVIEW = {
    "safety": (
        "Both children were made safe on the day. Tilly was admitted to hospital, and Kofi went to "
        "stay with his father, Daniel Mensah. A strategy discussion was held the next morning."
    ),
    "child": "Tilly Doyle was 5 at the time. Her attendance at primary school was 88 per cent.",
    "family": (
        "Tilly lived with her mother, Rebecca Ashworth, and her half-brother Kofi, who was 11. Her "
        "father, Liam Doyle, has his own address."
    ),
    "incident": (
        "On 18 November 2026 the police were called about shouting in the home, and Tilly was "
        "taken to hospital with a skull fracture. Her mother said that Tilly's father had left an "
        "hour before. The police took him into custody. There he said that her mother had told him "
        "of a fall on the stairs. In the paediatrician's opinion, the injuries are not consistent "
        "with the account given."
    ),
    "agencies": (
        "The police, the hospital and the school sent records. The housing service holds none. "
        "The local review will also need the records of children's social care."
    ),
    "practice": (
        "The health visitor raised concerns about neglect in March 2026, and Tilly was later not "
        "brought to a review. The police called at the home and saw both children, probably in "
        "May. Their note does not say why. In October Kofi told the school that he looked after "
        "Tilly at night, and a caller told it that the children were being left alone. The school "
        "saw a bruise six days before the injury. No record shows that these worries were brought "
        "together, or that any of them was referred to children's social care."
    ),
    "voice": "No record gives Tilly's own words. Nobody seems to have asked her about the bruise.",
    "equality": (
        "The records do not give Tilly's ethnicity, or say whether she has a disability. She came "
        "to school without a coat, and her father asked how to claim free school meals. No record "
        "shows that anybody asked whether the family was short of money."
    ),
    "strengths": "The school wrote down what it saw, and what Kofi and both fathers told it.",
    "learning": (
        "Schools and health services need one way to share worries about neglect. The designated "
        "nurse will propose one to the partners' next meeting."
    ),
    "parallel": "The police are investigating how Tilly was injured.",
    "family-views": "The parents will be told of this decision by letter, and asked to take part.",
    "scrutiny": "The independent scrutineer has read the records, and agrees with this account.",
}
"""The sections by key. The manager uses real names, as she may."""
OWN_WORDS = {"mother, Rebecca Ashworth,": "mother"}
"""What the officer rewords herself, because the suggestion would read "her mother, Mother"."""
CONTACT, CONTACT_NUMBER = "Helen Whitaker", "01632 960555"
"""Whom the letters ask a relative to ring."""
OPENINGS = {
    "Father A": "We are writing to you because Kofi's sister was seriously hurt.",
    "Father B": "We are writing to you because your daughter Tilly was seriously hurt.",
}
"""The sentence with which the manager tells each father which child the letter is about."""
POLICE_INVESTIGATION = (
    "The police are also looking into what happened. Our review is separate from their work. We "
    "may have to wait for them before we can meet you."
)
"""The paragraph that the manager adds to each letter."""

_APOLOGY = "We are very sorry"
_ON_THE_PANEL = "A national panel of experts"
_DOCUMENT = re.compile(r"/redaction/documents/([\w-]+)/read")
_SENT = ".//p[strong[contains(@class, 'govuk-tag')]]"
"""The line that says how far a paper has come. It is there as soon as the paper is sent."""


def _open(person: Player, address: str, path: str) -> Any:
    """Return a page's first element at an XPath. Raises NotNow if the page has none."""
    found = lxml.html.fromstring(person.open_page(address) or "<p>").xpath(path)
    if not found:
        raise NotNow(f"{address} did not open")
    return found[0]


def _send(person: Player, form: Any, address: str, **fields: str | list[str]) -> None:
    """Send a form with what it holds, and these fields. Raises NotNow if the page refuses."""
    held = defaultdict(list)
    for name, value in form.form_values():
        held[name].append(value)
    answer = person.send_form("", form.action or address, {**held, **fields})
    problems = lxml.html.fromstring(answer or "<p>").find_class("govuk-error-summary")
    if problems:
        raise NotNow(" ".join(problems[0].text_content().split()))


def _find_document(part_of_page: Any) -> str:
    found = _DOCUMENT.search(" ".join(part_of_page.xpath(".//a/@href")))
    return found[1] if found else ""


def let_relatives_download(manager: Player, case: str) -> None:
    """Allow relatives to download their copies, which they otherwise only read on the site."""
    address = f"/library/cases/{case}/downloads"

    def open_form() -> Any:
        return _open(manager, address, "//form[.//input[@name='kinds']]")

    ensure(
        "the relatives' downloads",
        lambda: ("kinds", "FAMILY") in open_form().form_values(),
        lambda: _send(manager, open_form(), address, kinds=["REVIEWER", "FAMILY"]),
    )


def tick_name(manager: Player, case: str, relative: str, label: str, name: str) -> None:
    """Let a relative read one name of the person with this label."""
    address = f"/redaction/cases/{case}/register/names?relative={relative}"

    def open_form() -> Any:
        return _open(manager, address, "//form[.//input[@name='shown']]")

    def tick() -> None:
        form = open_form()
        [field] = form.xpath(".//input[@type='radio'][@value=$name]/@name", name=name)
        _send(manager, form, address, **{"shown": label, str(field): name})

    ensure(
        f"the names that {relative} reads",
        lambda: ("shown", label) in open_form().form_values(),
        tick,
    )


def type_title(officer: Player, document: str, title: str) -> None:
    """Type the title that recipients see for a document's first file."""
    address = f"/redaction/documents/{document}/titles"
    form = _open(officer, address, "//form[.//input[@name='title-1']]")
    _send(officer, form, address, **{"title-1": title})


def write_rapid_review(manager: Player, case: str) -> str:
    """Write the sections, and send them for redaction. Return the document's id."""
    address = f"/cases/{case}/rapid-review"

    def open_review() -> Any:
        return _open(manager, address, "//main[.//*[@id='send']]")

    def write() -> None:
        sections = f"{address}/sections"
        form = _open(manager, sections, "//form[.//input[@name='section-1']]")
        texts = {
            name.replace("section", "text"): RAPID_REVIEW.get(key, "")
            for name, key in form.form_values()
            if name.startswith("section-")
        }
        _send(manager, form, sections, then="send", **texts)

    ensure("the rapid review", lambda: open_review().xpath(".//h2[.='Status']"), write)
    return wait_for("the rapid review as a document", lambda: _find_document(open_review()))


def write_letter(manager: Player, case: str, relative: str) -> str:
    """Finish the suggested letter to a relative, and send it for redaction. Return its id."""

    def open_card() -> Any:
        card = f"//*[@class='govuk-summary-card'][contains(.//h2, '({relative})')]"
        return _open(manager, f"/cases/{case}/family", card)

    def write() -> None:
        [address] = open_card().xpath(".//a[contains(., 'the letter to')]/@href")
        form = _open(manager, f"{address}?anew=yes", "//form[.//textarea[@name='text']]")
        # The suggestion has the names of the accounts, and the demo's are named for their jobs.
        jobs = {player.key: player.job for player in PLAYERS}
        letter = form.fields["text"].strip().replace(TELEPHONE, CONTACT_NUMBER)
        letter = letter.replace(jobs["manager"], CONTACT)
        letter = letter.replace(jobs["family-one"], cast.GREETINGS[relative])
        letter = letter.replace(_APOLOGY, f"{OPENINGS[relative]} {_APOLOGY}")
        letter = letter.replace(_ON_THE_PANEL, f"{POLICE_INVESTIGATION}\n\n{_ON_THE_PANEL}")
        _send(manager, form, address, text=letter, then="send")

    ensure(f"the letter to {relative}", lambda: open_card().xpath(_SENT), write)
    return wait_for("the letter as a document", lambda: _find_document(open_card()))


def answer_warnings(officer: Player, document: str) -> None:
    """Answer a paper's warnings, and send it to the second reader.

    Whom to ring is kept, ``OWN_WORDS`` are typed, and every other suggestion is taken.
    """
    address = f"/redaction/documents/{document}/check"

    def is_submitted() -> bool:
        answer = officer.attempt("GET", f"/redaction/api/v1/documents/{document}")
        return answer.ok and answer.json()["review"]["state"] == "submitted"

    def open_form() -> Any:
        return _open(officer, address, "//form[@id='paper'][.//button[@value='submit']]")

    def answer() -> None:
        for words, wording in OWN_WORDS.items():
            form = open_form()
            has_words = words in form.get_element_by_id("authors-text").text_content()
            if has_words and not form.xpath(".//mark[contains(., $words)]", words=words):
                selection = {"selected-words": words, "wording-selected": wording}
                _send(officer, form, address, do="reword", **selection)

        form = open_form()
        answers = {}
        for warning in form.xpath(".//*[@data-line][contains(@class, 'is-open')]"):
            is_kept = warning.find("h3").text.strip() in {CONTACT, CONTACT_NUMBER}
            name = warning.xpath(".//input[@type='radio']/@name")[0]
            answers[name] = "pass" if is_kept else "offer"
        _send(officer, form, address, do="submit", **answers)

    ensure("the officer's answers", is_submitted, answer)
