"""A mother who asks for her own records."""

from dataclasses import replace
from itertools import count

from services.redaction.domain.records import Edition, EditionState
from tests.builders.journeys.own_documents import words_of
from tests.builders.redaction.room import CASE
from tests.builders.redaction.site import Site

HER, PATH = "FAMILY:Mother", "/documents/doc-1"
PEOPLE = (
    ("Child A", "child", "Tilly Doyle", "2019-05-04"),
    ("Mother", "parent", "Rebecca Ashworth", "1991-11-23"),
    ("Father A", "parent", "Liam Quarrie", "1985-02-17"),
    ("Social Worker A", "professional", "Priyanka Oyelaran", ""),
    ("Psychiatrist A", "professional", "Hugo Brannigan", ""),
)
HERS = (
    "Rebecca Ashworth, aged 34, was seen on 3 April 2026 by Dr Wendeline Hartigan. "
    "Priyanka Oyelaran visited on 17 April 2026."
)
HIS = (
    "Liam Quarrie, aged 41, is HIV positive and takes methadone. "
    "He saw Hugo Brannigan on 9 March 2026."
)
CHILDS = "Rebecca Ashworth brought Tilly Doyle (aged 6) who was born on 4 May 2019."
RECORD = f"{HERS}\n\n{CHILDS}\n\n{HIS}"
_SEQUENCE = count(1)


def locate_page(audience: str) -> str:
    """The address of the request's documents."""
    return f"/cases/{CASE}/schedule?request=ask-1&audience={audience}"


def make_register(**roles: str) -> dict:
    """The case's register, with other roles for the people of these first names."""
    entries = [
        {
            "label": label,
            "kind": "person",
            "role": roles.get(name.split()[0], role),
            "names": [name],
        }
        | ({"dob": born} if born else {})
        for label, role, name, born in PEOPLE
    ]
    return {"case": CASE, "entries": entries}


def set_request(site: Site, *, is_open: bool) -> None:
    """Tell redaction that the mother's request is open, or closed."""
    event = site.event("requester.changed", request="ask-1", audience=HER, open=is_open)
    site.again(replace(event, sequence=next(_SEQUENCE)))


def get_copy(site: Site, audience: str = HER) -> Edition:
    """The one proved edition for an audience."""
    [edition] = [e for e in site.editions("doc-1", EditionState.PROVED) if e.audience == audience]
    return edition


def read_copy(site: Site, audience: str = HER) -> str:
    """The words of that edition."""
    return " ".join(words_of(site.opened(get_copy(site, audience))).split())
