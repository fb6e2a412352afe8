"""Whether a site's keys would outlive its machine, and what setup says and asks about that."""

import re
import socket
from collections.abc import Callable, Mapping
from pathlib import Path
from urllib.parse import unquote, urlsplit

import click

from shared.domain.errors import Invalid
from shared.domain.loopback import is_loopback
from shared.files.mounts import find_share_server
from shared.settings import MOST_SNAPSHOT_DAYS, Settings, variable

GUIDE = "docs/runbooks/install.md#the-keyrings-mirror"
SNAPSHOTS_GUIDE = "docs/runbooks/install.md#snapshots-of-the-mirror"
_FOLDER = "/srv/lockgate-mirror"
"""The only folder for a mirror in which the live site's units may write."""
_WHY = (
    "The keyring holds each case's key, and is in no backup. Without a mirror on another machine, "
    "every case is lost with this one.\n"
    "Keep the mirror outside every backup and replication, because an old copy would make a "
    "destroyed case readable again. It may have snapshots that expire.\n"
)
_WHERE = (
    f"The mirror: file://{_FOLDER} with a network share mounted there, or a bucket, as "
    "s3+https://HOST/BUCKET"
)
_PROPOSED_DAYS = "30"
_WHY_SNAPSHOTS = (
    "Ransomware can overwrite the mirror too, and every case would then be lost. So have its "
    "server keep snapshots, or its bucket keep old versions, which this machine cannot delete.\n"
    f"A destruction is final only once they have expired: {SNAPSHOTS_GUIDE}\n"
)
_HOW_LONG = "For how many days the mirror's snapshots last, or 0 if it has none"
_BUCKET_QUESTIONS = {
    "keyring_access_key": "The id of the bucket's access key",
    "keyring_secret_key_file": "The full path of the file that holds its secret key",
}


def has_mirror_elsewhere(settings: Settings) -> bool:
    """Return whether a mirror is now on a server that is neither this machine nor the keyring's.

    The primary copy never counts, since its bucket may be in a container on this machine.
    """
    servers = {_find_server(url) for url in settings.keyring_mirrors}
    return bool(servers - {None, _find_server(settings.keyring_url)})


def list_mirror_warnings(settings: Settings) -> list[str]:
    """Return what a live site's administrator must hear, if the keys stay on this machine."""
    if has_mirror_elsewhere(settings):
        return []
    return [f"The keyring has no mirror on another machine.\n{_WHY}Before real records: {GUIDE}"]


def require_mirror_elsewhere(settings: Settings, *, asks: bool) -> None:
    """Raise Invalid ``setup-answer`` unless a new live site's keys would outlive its machine.

    Somebody who has typed all the answers may mount the share meanwhile.
    """
    refusal = (
        "A new live site needs a mirror of its keyring on another machine, or every case would be "
        f"lost with this one. Mount a network share at {_FOLDER}, or give a bucket as "
        f"keyring_mirrors: {GUIDE}"
    )
    while not has_mirror_elsewhere(settings):
        if not (asks and click.confirm(f"{refusal}\nHave you mounted the share now?")):
            raise Invalid("setup-answer", refusal)


def ask_for_snapshot_days(ask: Callable[[str], str] | None, *, proposes: bool) -> str:
    """Return for how many days snapshots last.

    The answer is never assumed, because certificates will state it. So without ``ask`` this raises
    Invalid ``setup-answer``.
    """
    if ask is None:
        missing = f"The answer keyring_snapshot_days is missing. {_HOW_LONG}."
        raise Invalid("setup-answer", f"{missing} We propose {_PROPOSED_DAYS}: {SNAPSHOTS_GUIDE}")
    proposal = _PROPOSED_DAYS if proposes else ""
    question = f"{_HOW_LONG} [{proposal}]" if proposal else _HOW_LONG
    reply = ask(f"{_WHY_SNAPSHOTS}{question}").strip() or proposal
    while not re.fullmatch(r"[0-9]{1,4}", reply) or int(reply) > MOST_SNAPSHOT_DAYS:
        reply = ask(f"That cannot be used. {question}").strip() or proposal
    return str(int(reply))


def ask_for_mirror(variables: Mapping[str, str], ask: Callable[[str], str]) -> dict[str, str]:
    """Return the variables that name the mirror. An empty reply keeps the present answer."""
    name = variable("keyring_mirrors")
    present = variables[name]
    question = f"{_WHERE} [{present or 'none'}]"
    reply = ask(f"{_WHY}{question}").strip() or present
    while reply not in (present, _FOLDER, f"file://{_FOLDER}") and not _is_bucket(reply):
        reply = ask(f"That cannot be used. {question}").strip() or present
    answers = {name: f"file://{_FOLDER}" if reply == _FOLDER else reply}
    if _is_bucket(reply):
        for setting, words in _BUCKET_QUESTIONS.items():
            # Without a key of its own, the bucket is reached as the object store is.
            earlier = variables.get(variable(setting), "")
            answers[variable(setting)] = ask(f"{words} [{earlier or 'none'}]").strip() or earlier
    return answers


def _is_bucket(url: str) -> bool:
    return url.startswith(("s3+https://", "s3+http://"))


def _find_server(url: str) -> str | None:
    """Return the other machine that holds a copy, or None if there is none that can be told."""
    address = urlsplit(url)
    if address.scheme == "file":
        server = find_share_server(Path(unquote(address.path)))
    else:
        server = address.hostname
    if not server:
        return None
    server = server.lower()
    is_own_name = server.partition(".")[0] == socket.gethostname().lower().partition(".")[0]
    return None if is_own_name or is_loopback(server) else server
