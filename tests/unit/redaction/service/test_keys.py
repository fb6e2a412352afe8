"""The one table of keys of the working screens."""

from collections import Counter

from services.redaction.web.pages.keys import KEYS, SCREENS, list_keys


def test_no_key_has_two_meanings():
    """A key stands in one row, so every screen that has it gives it that row's meaning."""
    rows = [row for group in KEYS.values() for row in group]
    uses = Counter(key for row in rows for key in row.keys.split())
    assert [key for key, count in uses.items() if count > 1] == []


def test_every_screen_turns_pages_zooms_and_lists_its_keys():
    """The frame's own keys are on each screen's list, without which they would not work."""
    for screen in SCREENS:
        rows = [row for group in list_keys(screen).values() for row in group]
        keys = {key for row in rows for key in row.keys.split()}
        assert {"PageDown", "PageUp", "+", "-", "?"} <= keys
