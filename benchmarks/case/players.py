"""An officer and a second reader who work through a whole case by what is on the screen.

They take out all that is proposed, give each question its first answer, and count as they go.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Any

from playwright.sync_api import Error, Page

from services.commands.demo.stories.client import Player
from services.commands.demo.stories.judgement import choose_the_rest, read_copies

_MOST_STEPS = 5000
_WAIT = """async () => {{
    const one = (what) => document.querySelector(what);
    const all = (what) => [...document.querySelectorAll(what)];
    const words = (what) => one(what)?.textContent.trim() ?? '';
    for (const end = Date.now() + 300000; !(document.readyState === 'complete' && ({ready}));) {{
        if (Date.now() > end)
            throw new Error(`never ready: ${{one('main').innerText.slice(0, 2000)}}`);
        await new Promise((go) => setTimeout(go, 20));
    }}
    const frame = one('#workbench-pages')?.getBoundingClientRect();
    const pages = all('#workbench-pages .workbench-page').flatMap((page, at) => {{
        const {{top, bottom}} = page.getBoundingClientRect();
        const place = [location.pathname, one('[name=to-item][aria-pressed=true]')?.value, at];
        return top < frame.bottom && bottom > frame.top ? [place.join()] : [];
    }});
    return {{pages, {facts}}};
}}"""
_WORKBENCH = _WAIT.format(
    ready="one('#workbench-sent[open], #workbench-differ[open]')"
    " || one('#workbench[data-ready] #workbench-pages:not([aria-busy])')",
    facts="""title: words('#workbench-card h2'), card: words('#workbench-card'),
        open: !!one('#workbench-card [data-state=open], #workbench-card [data-state=unvisited]'),
        keys: all('#workbench-card button').map((button) => button.dataset.key),
        differs: !!one('#workbench-differs button'), dialog: one('dialog[open]')?.id,
        undecided: parseInt(words('#workbench-progress')) || 0""",
)
_TABLE = _WAIT.format(
    ready="one('#table-work:not([aria-busy])')",
    facts="""keys: all('#table-card button').map((button) => button.dataset.key),
        card: words('#table-card'), refused: words('.govuk-error-summary')""",
)
_APPROVAL = _WAIT.format(
    ready="!one('main [aria-busy]')",
    facts="""asks: !!one('#card:not([hidden])'), left: words('#left'), card: words('#card h2'),
        compares: words('#card [data-key="1"]').startsWith('Compare'),
        focus: document.activeElement.id, refused: words('.govuk-error-summary'),
        atQuestion: document.activeElement.type === 'radio',
        unanswered: [...new Set(all('#questions [type=radio]').map((radio) => radio.name))]
            .filter((name) => !one(`[name="${name}"]:checked`))""",
)
_DOUBTS = ("not sure about this suggestion", "fits more than one person", "Is this ")


class Reader:
    """Somebody at a browser, and what they have had to do."""

    def __init__(self, page: Page, player: Player, officer: Player) -> None:
        self.player = player
        self.officer = officer  # She chooses relatives' passages, which nobody counts presses for.
        self.page, self.counts, self._shown = page, Counter[str](), set[str]()
        page.on("load", lambda _page: self.counts.update(["page loads"]))

    def look(self, script: str) -> dict[str, Any]:
        """What is on the screen once the page has done what it was asked for."""
        while True:
            try:
                screen: dict[str, Any] = self.page.evaluate(script)
                break
            except Error as error:
                if "context was destroyed" not in error.message:
                    raise
        self._shown.update(screen["pages"])
        self.counts["pages shown"] = len(self._shown)
        return screen

    def press(self, key: str, *purposes: str) -> None:
        """Press a key, and count it for each of its purposes."""
        self.page.keyboard.press(key)
        self.counts.update(purposes)

    def follow(self, name: str) -> None:
        """Follow the first link with these words."""
        with self.page.expect_navigation():
            self.page.locator("main").get_by_role("link", name=name).first.click()

    def take_steps(self, script: str) -> Iterator[dict[str, Any]]:
        """The screen before each step; raises AssertionError if the steps never end."""
        for _ in range(_MOST_STEPS):
            yield (screen := self.look(script))
        raise AssertionError(f"no end at {self.page.url}: {screen}")

    def choose_key(self, screen: dict[str, Any]) -> str:
        """The key that decides most."""
        return next(key for key in "actk" if key in screen["keys"])

    def decide_document(self) -> None:
        """Follow the workbench's lead until the document is ready to send."""
        self.counts["open marks"] += self.look(_WORKBENCH)["undecided"]
        for screen in self.take_steps(_WORKBENCH):
            if screen["open"]:
                doubts = ["doubtful"] * any(words in screen["card"] for words in _DOUBTS)
                self.press(self.choose_key(screen), "decisions", *doubts)
            elif screen["differs"]:
                self.press("d", "decisions", "copies mended")
            elif screen["title"] == "Ready to send":
                return
            else:
                self.press("n", "next")

    def visit_documents(self, state: str) -> Iterator[str]:
        """Be at each listed document in this state once, by the page's own lead if it has one."""
        rows = self.page.locator("main tr", has_text=state).get_by_role("link")
        left: list[str] = []
        for _ in self._turn_board_pages():
            left += rows.evaluate_all("links => links.map(link => link.href)")
        while left:
            if self.page.url.partition("?")[0] not in left:
                self.page.goto(left[0])
            left.remove(here := self.page.url.partition("?")[0])
            yield here

    def open_board(self) -> None:
        """Go to the board of the only case."""
        self.page.goto("/redaction/")
        self.follow(": documents")

    def _turn_board_pages(self) -> Iterator[None]:
        """Be at each page of the board in turn."""
        self.open_board()
        yield
        following = self.page.locator("main a[rel=next]")
        while following.count():
            with self.page.expect_navigation():
                following.click()
            yield

    def _read_tick_boxes(self) -> dict[int, str]:
        """The ids of the documents on this page of the board, by their numbers."""
        boxes = self.page.locator("[name=document]").evaluate_all(
            "boxes => boxes.map(box => [box.id, box.value])"
        )
        return {int(box.removeprefix("tick-")): document for box, document in boxes}

    def _list_documents(self) -> list[str]:
        """The ids of all the board's documents, in the order of arrival."""
        by_number: dict[int, str] = {}
        for _ in self._turn_board_pages():
            by_number |= self._read_tick_boxes()
        return [by_number[number] for number in sorted(by_number)]

    def work_table(self, key: str, purpose: str) -> None:
        """Press this key at each row of the table that waits."""
        self.open_board()
        self.follow("People, places and numbers")
        for screen in self.take_steps(_TABLE):
            assert not screen["refused"], screen
            if key not in screen["keys"]:
                assert "You have nothing to do here" in screen["card"], screen
                return
            self.press(key, purpose, *["doubtful"] * ("is not sure" in screen["card"]))

    def decide_case(self) -> None:
        """Take out every row, then send every document on."""
        self.work_table("t", "rows")
        self.follow("Go on to the documents")
        self.follow("Next document")
        for screen in self.take_steps(_WORKBENCH):
            if screen.get("dialog") == "workbench-sent":
                return
            if screen.get("dialog") == "workbench-differ":
                self.press("Escape")
            self.decide_document()
            self.press("o", "sent on")

    def give_documents(self, recipients: Sequence[str], which: slice = slice(None)) -> None:
        """On the board, choose recipients for these of its documents, in the order of arrival."""
        left = set(self._list_documents()[which])
        while left:
            # New recipients can change the order of the rows, so each round starts at page one.
            pages = (left & {*self._read_tick_boxes().values()} for _ in self._turn_board_pages())
            on_this_page = next(documents for documents in pages if documents)
            self._add_recipients(recipients, on_this_page)
            left -= on_this_page

    def _add_recipients(self, recipients: Sequence[str], documents: set[str]) -> None:
        for document in documents:
            self.page.locator(f"[name=document][value='{document}']").check()
        for recipient in recipients:
            self.page.locator(f"[name=audience][value='{recipient}']").check()
        with self.page.expect_navigation():
            self.page.get_by_role("button", name="Add recipients", exact=True).click()
        assert "chosen for" in self.page.inner_text("main")

    def pass_passages(self, relatives: Sequence[str], which: slice) -> None:
        """Give relatives every passage of these of the board's documents, by API, and count."""
        for document in self._list_documents()[which]:
            place, sent = f"/redaction/api/v1/documents/{document}", {"audiences": relatives}
            for relative in relatives:
                self.counts["passages"] += choose_the_rest(self.officer, place, relative)
            read_copies(self.player, place, relatives)
            asked = self.player.api("GET", f"{place}/risks", params={"audience": relatives})
            answers = [
                {
                    "risk": risk["id"],
                    "reason": "page-confirmed" if risk["page"] else "needed-for-learning",
                }
                for risk in asked["risks"]
                if risk["open_for"]
            ]
            self.counts["questions"] += len(answers)
            if answers:
                self.player.api("POST", f"{place}/risks", json=sent | {"answers": answers})
            self.player.api("POST", f"{place}/approvals", json=sent)

    def approve_case(self) -> None:
        """See and answer what Next leads to, and approve for the recipients who are ticked."""
        for here in self.visit_documents("Waiting for approval"):
            self._answer_document()
            self.press("Enter")
            screen = self.look(_APPROVAL)
            if not screen["refused"]:
                self.page.wait_for_url(lambda url, here=here: url != here)
            self.counts["not approved" if screen["refused"] else "approved"] += 1

    def _answer_document(self) -> None:
        for screen in self.take_steps(_APPROVAL):
            if screen["asks"]:
                self.press("1", "questions", f"asked: {screen['card']}")
                if screen["compares"]:
                    self.page.get_by_role("button", name="I have read it").press("Enter")
                    self.page.locator("#left", has_not_text=screen["left"]).wait_for()
                assert self.look(_APPROVAL)["left"] != screen["left"], screen
            elif screen["focus"] == "approve" and screen["left"] == "Nothing is left to check":
                return
            else:
                self.press("n", "next")
