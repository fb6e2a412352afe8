"""What a manager does after a restore."""

import re

from services.commands.demo.stories.client import Player

PAGE = "/after-restore"


def confirm_holds(manager: Player, *ended: str) -> None:
    """Go from Today to the page, end what bears one of these words, and reopen the rest."""
    assert PAGE in manager.browser().get(f"{manager.base}/today").text
    page = manager.browser().get(manager.base + PAGE).text
    for action, form in re.findall(f'(?s)action="([^"]+{PAGE})"(.*?)</form>', page):
        answers = {
            hold: "end" if any(one in legend for one in ended) else "reopen"
            for legend, hold in re.findall(r'(?s)<legend(.*?)</legend>.*?name="(hold-\w+)"', form)
        }
        manager.submit(PAGE, action, **answers)
    assert PAGE not in manager.browser().get(f"{manager.base}/today").text
