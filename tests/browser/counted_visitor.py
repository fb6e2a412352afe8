"""A visitor whose page loads and presses are counted from the browser's own events."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime

from playwright.sync_api import Locator

from tests.browser.approval_steps import tab_to
from tests.browser.visitor import Visitor

_LISTEN = """(() => {
    const note = (list, what) => {
        sessionStorage[list] = JSON.stringify([...JSON.parse(sessionStorage[list] ?? '[]'), what]);
    };
    note('loads', location.pathname);
    addEventListener('pointerdown', () => note('pointers', ''), true);
    let arrowed = null;
    addEventListener('keydown', ({key, target}) => {
        arrowed = key === 'ArrowDown' && target.checked ? target.name : null;
    }, true);
    addEventListener('click', ({target}) => {
        if (target.name !== arrowed) note('clicks', target.innerText || target.name);
    }, true);
})()"""
"""Enter and Space fire ``click`` too. So does each arrow within radios, which are one choice."""


@dataclass
class CountedVisitor:
    """Counts from the page that the visitor is on. ``typed`` has every answer that they type."""

    visitor: Visitor
    keyboard: bool
    typed: list[str] = field(default_factory=list)

    def __post_init__(self) -> None:
        self.page, self.main = self.visitor.page, self.visitor.page.locator("main")
        self.page.add_init_script(_LISTEN)
        self.page.evaluate(_LISTEN)

    def list_events(self, name: str) -> list[str]:
        """The ``loads``, ``clicks`` or ``pointers`` so far."""
        return self.page.evaluate("name => JSON.parse(sessionStorage[name] ?? '[]')", name)

    def activate(self, text: str) -> None:
        """Use the first link or button on the screen that has these words."""
        self._use(self.main.locator("a:visible, button:visible", has_text=text).first, "Enter")

    def press(self, text: str) -> None:
        """Use a link or button, and look at the page that answers."""
        with self.page.expect_navigation():
            self.activate(text)
        self._look()

    def reload(self) -> None:
        """Come back to the page after others have done their part."""
        self.page.reload()
        self._look()

    def tick(self, label: str) -> None:
        """Tick a checkbox."""
        box = self.main.get_by_role("checkbox", name=label)
        self._use(box, "Space")
        assert box.is_checked()

    def choose(self, answers: Mapping[str, str]) -> None:
        """Choose radios, by name and value."""
        for name, value in answers.items():
            group = self.main.locator(f"[name='{name}']")
            place = group.evaluate_all("all => all.map(one => one.value)").index(value)
            self._use(group.nth(0 if self.keyboard else place), "Space")
            for _ in range(place if self.keyboard else 0):
                self.page.keyboard.press("ArrowDown")
            assert group.nth(place).is_checked()

    def fill(self, **answers: str) -> None:
        """Type into empty boxes by their names."""
        for name, text in answers.items():
            self._type(self.main.locator(f"[name='{name}']"), text)
            self.typed.append(text)

    def write(self, heading: str, text: str) -> None:
        """Type into the empty editor under a heading."""
        self._type(self.main.get_by_role("textbox", name=heading), text)
        self.typed.append(text)

    def fill_date(self, name: str, at: datetime, *, time: bool = False) -> None:
        """Type a date into its boxes."""
        boxes = split_date(name, at, time=time)
        for box, text in boxes.items():
            self._type(self.main.locator(f"[name='{box}']"), text)
        self.typed.append("/".join(boxes.values()))

    def _use(self, control: Locator, key: str) -> None:
        if self.keyboard:
            tab_to(self.page, control)
            self.page.keyboard.press(key)
        else:
            control.click()

    def _type(self, box: Locator, text: str) -> None:
        assert not box.evaluate("one => one.value ?? one.textContent")
        if self.keyboard:
            tab_to(self.page, box)
            self.page.keyboard.type(text)
        else:
            box.fill(text)

    def _look(self) -> None:
        assert not self.page.title().startswith("Error"), self.main.inner_text()
        if self.keyboard:  # both runs see the same pages, and axe is slow
            self.visitor.look(f"{len(self.list_events('loads')):02}")


def split_date(name: str, at: datetime, *, time: bool = False) -> dict[str, str]:
    """What goes into each box of a date."""
    boxes = {f"{name}-{part}": str(getattr(at, part)) for part in ("day", "month", "year")}
    return boxes | ({f"{name}-time": f"{at:%H:%M}"} if time else {})
