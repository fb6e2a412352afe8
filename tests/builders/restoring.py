"""What the administrator and a manager do after a restore."""

import re

from services.commands.demo.stories.client import Player

PAGE = "/after-restore"
CONFIRM_ACCOUNTS = ("confirm-accounts", "manager@example.org", "administrator@example.org")
"""The operator's command for the example people."""
_QUESTION = r'(?s)<legend(.*?)</legend>.*?name="(hold-\w+)"'


def forget_sessions(*players: Player) -> None:
    """Have each sign in at their next request, because a restore has ended their sessions."""
    for player in players:
        player._since = None


def confirm_holds(manager: Player, *ended: str, start: str = "/today") -> None:
    """Go from Today to the page, end what bears one of these words, and reopen the rest.

    An administrator has no Today, and starts from ``/people``.
    """
    assert PAGE in manager.browser().get(manager.base + start).text
    page = manager.browser().get(manager.base + PAGE).text
    for action, form in re.findall(f'(?s)action="([^"]+{PAGE})"(.*?)</form>', page):
        answers = dict.fromkeys(re.findall(r'name="(hold-\w+)"', form), "reopen")
        for legend, hold in re.findall(_QUESTION, form):
            if any(words in legend for words in ended):
                answers[hold] = "end"
        manager.submit(PAGE, action, **answers)
    assert PAGE not in manager.browser().get(manager.base + start).text
