"""What two fathers of one case may read."""

import html
from typing import Any

from services.commands.demo.stories.client import Player, wait_for

A, B, MOTHER, GRANDMOTHER = (
    f"FAMILY:{one}" for one in ("Father A", "Father B", "Mother", "Grandmother")
)
DISCLOSURE = "Kofi told a teaching assistant that his mum had been crying behind a locked door."
OWN = {A: {"Mensah", "Corporation Street"}, B: {"Liam", "Quarry Rise"}, MOTHER: {"Rebecca"}}
OWN[GRANDMOTHER] = set()


def read_by(player: Player) -> tuple[str, bytes, str]:
    """The address of somebody's release, its one file, and its page in the reader."""

    def released() -> Any:
        return [one for one in player.api("GET", "/library/api/v1/releases") if one["items"]]

    (release,) = wait_for("a release", released)
    api, item = f"/library/api/v1/releases/{release['id']}", release["items"][0]["id"]
    shown = f"{player.base}/library/bundles/{release['id']}/read/{item}?view=text"
    page = player.browser().get(shown, timeout=60)
    assert page.status_code == 200
    return api, player.call("GET", f"{api}/files/{item}").content, html.unescape(page.text)
