"""A redaction officer at the workbench, with the mouse or by keyboard alone."""

import io
from dataclasses import dataclass
from datetime import date, timedelta

from docx import Document
from playwright.sync_api import Locator, Page

from tests.browser.visitor import Visitor

SENT = "The document was sent to the second reader"
_MOST_STEPS = 400
_COUNT = """() => {
    window.actions = 0;
    for (const type of ['pointerdown', 'keydown'])
        window.addEventListener(type, () => { window.actions += 1; }, true);
}"""
_SHOWN = """async () =>
    (await fetch(`${document.getElementById('workbench').dataset.api}/workbench`)).json()"""
_STAFF = (
    ("Health visitor", "Sam Okafor"), ("Social worker", "Joanne Whitlock"),
    ("School nurse", "Priya Raman"), ("Team manager", "Colin Hargreaves"),
    ("Midwife", "Anita Kowalski"), ("Family support worker", "Gareth Pryce"),
)  # fmt: skip
_CONTACTS = (
    "{job} {name} saw Tilly at home with Becky. The house was warm, with little food in it.",
    "Tilly Doyle was not brought to her appointment. {job} {name} rang Ms Ashworth.",
    "{job} {name} recorded that Liam Doyle had moved back in and that Kofi was unsettled.",
    "{job} {name} visited 14 Larch Grove, found nobody in, and rang 07700 900417.",
    "{job} {name} spoke to Margaret Ashworth, who was looking after Tilly for the week.",
)
_ANALYSIS = (
    (
        "The record does not show whether this information was shared with children's social care. "
        "Practice guidance at the time expected a conversation with the safeguarding team within one "
        "working day, and a written plan setting out who would do what."
    ),
    (
        "The team was carrying two vacancies and caseloads were well above the recommended level. "
        "Visits were allocated through a duty system, so that no single practitioner held the whole "
        "picture of the family."
    ),
    (
        "Staff who were interviewed said that they lacked confidence in challenging explanations and "
        "did not know how to escalate a disagreement. Supervision took place, but was about tasks and "
        "left little time for reflection."
    ),
)


@dataclass(frozen=True)
class Effort:
    """Clicks and keystrokes as the browser counted them, page loads, and what they were for."""

    actions: int
    page_loads: int
    proposals: int
    pages: int


def report(title: str = "Agency report and chronology") -> bytes:
    """A Word file of nine pages on the story's family and six unregistered professionals."""
    word, out = Document(), io.BytesIO()
    word.add_heading(title, 1)
    for number in range(36):
        if not number % 6:
            word.add_heading(f"Key practice episode {number // 6 + 1}", 2)
        job, name = _STAFF[number % len(_STAFF)]
        day = date(2025, 1, 24) + timedelta(days=17 * number)
        contact = _CONTACTS[number % len(_CONTACTS)].format(job=job, name=name)
        word.add_paragraph(f"{day:%d/%m/%Y}: {contact}")
        for more in range(3 - number % 2):
            word.add_paragraph(_ANALYSIS[(number + more) % len(_ANALYSIS)])
    word.save(out)
    return out.getvalue()


def settle(page: Page) -> None:
    """Wait until the workbench has opened and shows what it was asked for."""
    page.locator("#workbench[data-ready] #workbench-pages:not([aria-busy])").wait_for()


def saved(page: Page) -> None:
    """Wait until Lockgate has confirmed every change."""
    page.locator("#workbench[data-unsaved='0']").wait_for(state="attached")


def use_menu(page: Page, words: str) -> None:
    """Open the menu More, and press the item with these words."""
    page.locator("#more > summary").click()
    page.locator("#more :is(a, button)", has_text=words).click()


def open_list(page: Page) -> Locator:
    """Unfold the list of what is marked, and return it."""
    if not page.locator("#workbench-marked[open]").count():
        page.locator("#workbench-marked > summary").click()
    return page.locator("#workbench-list")


def offered(page: Page, key: str) -> Locator:
    """The button of the card that this key stands for."""
    return page.locator(f"#workbench-card button[data-key='{key}']")


def _use(page: Page, button: Locator, key: str, *, keyboard: bool) -> None:
    if keyboard:
        page.keyboard.press(key)
    else:
        _click(page, button)


def _click(page: Page, button: Locator) -> None:
    """Click a button, after opening the card's other answers if it is among them."""
    folded = page.locator("#workbench-card details:not([open])")
    if folded.locator("button").and_(button).count():
        folded.locator("summary").click()
    button.click()


def keep_all(page: Page, words: str) -> None:
    """Keep these words wherever they are marked on the pages that are loaded."""
    marks = page.locator("[data-mark]:not([data-state=rejected])", has_text=words)
    for _ in range(marks.count()):
        marks.first.click()
        keep_chosen(page)


def keep_chosen(page: Page) -> None:
    """Keep the mark that is chosen, and confirm it if it is on the register."""
    _click(page, offered(page, "k"))
    if (confirm := page.get_by_role("button", name="Leave it readable")).is_visible():
        confirm.click()


def decide_all(page: Page, *, keyboard: bool = False) -> None:
    """Follow the workbench's lead to the end: take out, cover or confirm all that waits."""
    card = page.locator("#workbench-card")
    for _ in range(_MOST_STEPS):
        settle(page)
        if card.locator("h2").inner_text() == "Ready to send":
            return
        if not card.locator("[data-state=open]").count():
            _use(page, page.locator("#workbench-next"), "n", keyboard=keyboard)
            continue
        key = next((one for one in "ac" if offered(page, one).count()), "t")
        _use(page, offered(page, key), key, keyboard=keyboard)
    raise AssertionError(f"never ready: {page.inner_text('#workbench-progress')}")


def send_on(page: Page, *, keyboard: bool = False) -> None:
    """Send the document on; the next that waits, if any, then stands in its place."""
    sent = f"{page.inner_text('h1')} was sent to the second reader"
    _use(page, page.locator("#workbench-send"), "o", keyboard=keyboard)
    page.locator("#workbench-said", has_text=sent).wait_for()
    settle(page)


def go_to_board(officer: Visitor) -> None:
    """After sending on: from the end of the case, or from the next document."""
    if officer.page.get_by_role("heading", name=SENT).is_visible():
        officer.follow("Go to Redaction and sharing")
    else:
        officer.back()


def work_through(officer: Visitor, *, keyboard: bool = False) -> Effort:
    """From the document's page: see every page, decide everything, and send it on."""
    page, loads = officer.page, []
    settle(page)
    shown = page.evaluate(_SHOWN)
    page.evaluate(_COUNT)
    page.on("load", lambda loaded: loads.append(loaded.url))
    decide_all(page, keyboard=keyboard)
    send_on(page, keyboard=keyboard)
    pages = sum(len(item["pages"]) for item in shown["items"])
    return Effort(page.evaluate("window.actions"), len(loads), len(shown["marks"]), pages)
