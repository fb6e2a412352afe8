"""The names that a reviewer was given for some labels. They go to her screen and nowhere else.

Only two pages call ``show_names``: the key to the labels, and the answer for one label in the
reader. A name is no part of a ``Label`` or a ``ReleaseView``, from which downloads and the API are
made.
"""

from collections.abc import Iterable

from services.storage.domain.records import Release
from services.storage.handlers.audit.logbook import Line, Question
from services.storage.handlers.reader.label_key import open_newest_list
from services.storage.handlers.reader.reading import ReleaseView, is_recipient
from services.storage.web.desk import Desk
from shared.domain.copies.audience import AudienceKind
from shared.domain.ids import new_id
from shared.ports.vault import LogEntry
from shared.sealed.label_roles import make_names_key
from shared.web.access.identity import Identity

_NAMES_SHOWN = "release.names-shown"


def list_named_labels(
    desk: Desk, view: ReleaseView, who: Identity, labels: Iterable[str]
) -> list[str]:
    """Return those of the labels for which ``show_names`` would give a name."""
    return list(_open_names(desk, view, who, labels))


def show_names(
    desk: Desk, view: ReleaseView, who: Identity, labels: Iterable[str], document: str = ""
) -> dict[str, str]:
    """Return the names for these labels, once the log says that the reviewer looked at them.

    The caller gives only labels that it found in her copies, and the ``document`` if it is one.
    """
    names = _open_names(desk, view, who, labels)
    if not names:
        return {}
    facts: dict[str, str | int] = {
        "actor": who.actor,
        "release": view.release.id,
        "labels": len(names),
    }
    if document:
        facts["document"] = document
    desk.vault.log(LogEntry(new_id("log"), _NAMES_SHOWN, view.release.case, facts))
    return names


def list_looks(desk: Desk, release: Release) -> list[Line]:
    """Return the log's entries for each time that the recipient looked at names, newest first."""
    # Asked without the case, so that the index of actors is used.
    lines = desk.ask(Question(actor=release.person, kind=_NAMES_SHOWN))
    return [line for line in lines if line.facts["release"] == release.id]


def _open_names(
    desk: Desk, view: ReleaseView, who: Identity, labels: Iterable[str]
) -> dict[str, str]:
    # A label with a question mark may stand for somebody else.
    certain_labels = [label for label in labels if "?" not in label]
    if not certain_labels or not _may_read_names(view, who):
        return {}
    key = make_names_key(view.release.person)
    # There is no list while redaction checks it again.
    names = open_newest_list(view.release.case, key, desk.units, desk.vault) or {}
    return {label: names[label] for label in certain_labels if label in names}


def _may_read_names(view: ReleaseView, who: Identity) -> bool:
    """Return whether a reviewer is reading her own open release in a browser."""
    release = view.release
    if release.audience != AudienceKind.REVIEWER or not view.readable:
        return False
    if release.recipient_key:  # What is encrypted to her key never leaves in the clear.
        return False
    return who.by_cookie and is_recipient(who.subject, release)
