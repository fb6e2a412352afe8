"""A recipient's key to the labels: those in the copies that they can open now, with their roles.

A role is shown only from the newest list. From the moment that anything it rests on changes until
redaction has checked it again, the key has no roles.
"""

import csv
import io
import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from services.storage.domain.records import Release, ReleaseItem
from services.storage.domain.role_records import RolesFact
from services.storage.handlers.audit.logbook import harmless
from services.storage.handlers.reader.reading import ReleaseView
from services.storage.handlers.search_index import PAGE_END
from shared.contracts.envelope import Event
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, Vault
from shared.sealed.label_roles import read_roles
from shared.sealed.sealed_text import ignore_destroyed_key

_LISTER = Actor("storage", "list-roles")
_BRACKETED = re.compile(r"\[([^\[\]]{1,60})\]")
_NAMING = re.compile(r"(?!Day 0|Withheld)[A-Z][\w '\u2019-]*")
"""A label for somebody or something; dates, ages and withheld passages are written otherwise."""
_EXAMPLE = re.compile(r"(boxes,\s+such\s+as\s+)\[Child\s+A\]")


class LabelPlace(NamedTuple):
    """A ``page`` of a copy that has a label, and how that place is cited."""

    item: ReleaseItem
    page: int
    citation: str


@dataclass(slots=True)
class Label:
    """A label, where it is first, on how many pages of copies it is, and each place to cite."""

    text: str
    item: ReleaseItem
    page: int
    pages: int = 0
    role: str = ""
    places: list[LabelPlace] = field(default_factory=list)


def on_roles_changed(event: Event, uow: UnitOfWork) -> None:
    """``roles.changed`` and ``roles.listed``, in any order: keep the newest version."""
    heard = RolesFact(event.case, event.body["version"], event.body.get("object", ""))
    known = next(iter(uow.find(RolesFact, id=event.case)), None)
    if known is None:
        uow.add(heard)
    elif (heard.version, bool(heard.object)) > (known.version, bool(known.object)):
        uow.save(replace(heard, revision=known.revision))


def open_roles(release: Release, units: UnitOfWorkFactory, vault: Vault) -> dict[str, str] | None:
    """By label, the roles that a release's audience may read; None while they are being checked."""
    return open_newest_list(release.case, release.audience, units, vault)


def open_newest_list(
    case: str, key: str, units: UnitOfWorkFactory, vault: Vault
) -> dict[str, str] | None:
    """Return what redaction last listed under a key, by label; None while it is being checked."""
    with units() as uow:
        known = uow.find(RolesFact, id=case)
    if known and not known[0].object:
        return None
    with ignore_destroyed_key():
        if known:
            return read_roles(case, known[0].object, key, vault, _LISTER)
    return {}


def blank_example(text: str) -> str:
    """The text, at the same length, without the label by which a copy explains its labels."""
    return _EXAMPLE.sub(lambda found: found[1].ljust(len(found[0])), text)


def list_bracketed(text: str) -> list[str]:
    """Return the words in each pair of square brackets on a page, once each and sorted."""
    found = _BRACKETED.findall(blank_example(text))
    return sorted({" ".join(words.split()) for words in found})


def list_labels(view: ReleaseView, texts: Iterable[tuple[ReleaseItem, str]]) -> list[Label]:
    """The labels in the indexed texts of these files, by name and number."""
    found: dict[str, Label] = {}
    roles: Mapping[str, str] = view.open_roles() or {}
    for item, text in texts:
        name, cited = view.name_file(item), set[tuple[str, str]]()
        for number, page in enumerate(blank_example(text).split(PAGE_END), start=1):
            counted = set()
            for one in _BRACKETED.finditer(page):
                words = " ".join(one[1].split())
                if words not in roles and not _NAMING.fullmatch(words):
                    continue
                if words not in found:
                    found[words] = Label(words, item, number, role=roles.get(words, ""))
                found[words].pages += words not in counted
                counted.add(words)
                where = view.describe_page(item, number, one.start())
                if (words, where) not in cited:
                    cited.add((words, where))
                    found[words].places.append(LabelPlace(item, number, f"{name}, {where}"))
    return sorted(found.values(), key=_order_label)


def write_key(labels: Sequence[Label], unread: Sequence[ReleaseItem]) -> bytes:
    """The key as CSV: a row for each label in each file, and one for each ``unread`` file."""
    out = io.StringIO()
    writer = csv.writer(out)
    writer.writerow(("Label", "Role", "File", "Places"))
    for label in labels:
        by_file: dict[str, list[str]] = {}
        for place in label.places:
            by_file.setdefault(place.item.name, []).append(place.citation)
        writer.writerows(
            (harmless(label.text), harmless(label.role), name, "; ".join(places))
            for name, places in by_file.items()
        )
    writer.writerows(("", "", one.name, "Could not be searched completely") for one in unread)
    return out.getvalue().encode("utf-8-sig")  # without the mark Excel misreads accents


def _order_label(label: Label) -> tuple[str, int]:
    name, _, number = label.text.rpartition(" ")
    return (name.lower(), int(number)) if number.isdecimal() else (label.text.lower(), 0)
