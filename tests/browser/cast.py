"""The people of a story, each at a browser of their own."""

from dataclasses import dataclass, field

from playwright.sync_api import Browser

from tests.browser.visitor import Visitor, arrive

_NEWCOMER = {"password": "kettle-orchard-seven", "totp": ""}


@dataclass
class Cast:
    """Everybody, signed in when first needed. ``strict`` is that of each visitor."""

    browser: Browser
    base: str
    known: dict[str, dict[str, str]]
    strict: bool = False
    faults: list[str] = field(default_factory=list)
    here: dict[str, Visitor] = field(default_factory=dict)

    def comes(self, key: str) -> Visitor:
        """This person at a browser, not signed in; they need have no account."""
        known = {key: _NEWCOMER, **self.known}
        self.here[key] = arrive(self.browser, self.base, key, known, self.faults)
        self.here[key].strict = self.strict
        return self.here[key]

    def __call__(self, key: str) -> Visitor:
        """This person, signed in."""
        return self.here.get(key) or self.comes(key).sign_in()

    def saw_no_fault(self) -> None:
        """Fail with all that was wrong on any page."""
        assert self.faults == [], "\n".join(dict.fromkeys(self.faults))
