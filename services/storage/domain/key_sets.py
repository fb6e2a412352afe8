"""Which keys a case's objects are sealed under: source documents have a set of keys of their own.

What agencies supplied is due for destruction months after a case has ended, the case's own record
years later. Destroying keys is the only destruction that reaches every backup, so the two cannot
share them. A key set has a row, a place in the keyring and a way of destruction; its id is that of
the case, or that id with ``-sources``. The id of a key tells which set it belongs to.
"""

from shared.domain.document_names import LASTING_DOCUMENT, LASTING_UPLOAD, SOURCE_KEYS

SOURCE_KINDS = frozenset({"original", "part", "upload-part", "reading", "rendition"})
"""What an agency supplied, and what is the same in another form: its text, its drawn pages."""

_SOURCE_KEY, _CASE_KEY = "src", "key"


def is_source(kind: str, document: str) -> bool:
    """Whether an object goes with the source documents; those of a review's own papers do not."""
    return kind in SOURCE_KINDS and document.partition("-")[0] not in {
        LASTING_DOCUMENT,
        LASTING_UPLOAD,
    }


def sources_of(case: str) -> str:
    """The key set of a case's source documents."""
    return case_of(case) + SOURCE_KEYS


def case_of(key_set: str) -> str:
    """The case that a key set belongs to."""
    return key_set.removesuffix(SOURCE_KEYS)


def is_sources(key_set: str) -> bool:
    """Whether only source documents are sealed under it."""
    return key_set.endswith(SOURCE_KEYS)


def key_prefix(key_set: str) -> str:
    """What the ids of its keys begin with."""
    return _SOURCE_KEY if is_sources(key_set) else _CASE_KEY


def set_of_key(case: str, key_id: str) -> str:
    """The key set in which a case has a key."""
    return sources_of(case) if key_id.startswith(f"{_SOURCE_KEY}-") else case_of(case)
