"""A passage that a reviewer asks about, on its way from the reader to the front desk.

It travels in an address, sealed with its document's keys: no browser's history holds its words,
nobody can make one up, and it is destroyed with the document.
"""

import base64
import json
from dataclasses import asdict, dataclass

from shared.domain.document_names import name_key_set
from shared.domain.errors import Corrupt, Invalid
from shared.ports.vault import Vault

_PURPOSE = "cited-passage"


@dataclass(frozen=True, slots=True)
class CitedPassage:
    """The passage ``id``, which ``person`` marked in an ``edition``.

    ``page`` is the original's, or 0 if the original has no pages.
    """

    id: str
    person: str
    edition: str
    citation: str
    page: int
    words: str


def seal_passage(passage: CitedPassage, case: str, document: str, vault: Vault) -> str:
    """The passage as text for an address."""
    value = json.dumps(asdict(passage)).encode()
    sealed = vault.seal_value(name_key_set(case, document), f"{_PURPOSE}/{document}", value)
    return base64.urlsafe_b64encode(sealed).decode()


def open_passage(untrusted: str, case: str, document: str, vault: Vault) -> CitedPassage:
    """What ``seal_passage`` made for this document; raises Invalid ``passage-unreadable``."""
    try:
        sealed = base64.urlsafe_b64decode(untrusted)
        value = vault.open_value(name_key_set(case, document), f"{_PURPOSE}/{document}", sealed)
    except (ValueError, Corrupt) as error:
        said = "This link is incomplete. Open the passage and ask from there again."
        raise Invalid("passage-unreadable", said) from error
    return CitedPassage(**json.loads(value))
