"""What the verifier saw in one page before, by its own hash of everything that decided that.

The caller keeps the entries, sealed, between the editions of one source. An entry spares looking
at the same pixels again; what was seen there is searched anew for every edition.
"""

import hashlib
import json
from collections.abc import Callable, Iterable, Mapping
from dataclasses import astuple, dataclass, field

from services.redaction.proof.registered.search import View
from services.redaction.proof.report import Finding
from services.redaction.proof.views.parts import Found


@dataclass(slots=True)
class Memo:
    """The ``earlier`` entries, and the ``new`` ones of this run."""

    earlier: Mapping[str, str] = field(default_factory=dict)
    new: dict[str, str] = field(default_factory=dict)

    def get(self, key: str) -> list[View] | None:
        """The views under a key, if there are any in the form that ``put`` gives them."""
        try:
            return [View(*one) for one in json.loads(self.earlier[key])]
        except KeyError, TypeError, ValueError:
            return None

    def put(self, key: str, found: Iterable[Found | Finding]) -> None:
        """Keep views, unless a finding or something unread is among them."""
        found = list(found)
        if all(isinstance(one, View) and not one.seams for one in found):
            self.new[key] = json.dumps([astuple(one)[:-1] for one in found])

    def recall(
        self, key: str, look: Callable[[], Iterable[Found | Finding]]
    ) -> list[View] | list[Found | Finding]:
        """What is under a key, or else what ``look`` gives, which is then kept."""
        if (views := self.get(key)) is not None:
            return views
        found = list(look())
        self.put(key, found)
        return found


def make_key(*inputs: object) -> str:
    """A hash of bytes, and of values whose ``repr`` says all that is in them."""
    digests = [hashlib.sha256(one).digest() if isinstance(one, bytes) else one for one in inputs]
    return hashlib.sha256(ascii(digests).encode()).hexdigest()
