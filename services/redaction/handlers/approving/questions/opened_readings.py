"""The readings that one look at a document has opened, so that none is opened and logged twice."""

from dataclasses import dataclass, field

from services.redaction.domain.reading.model import Reading
from services.redaction.domain.records import Item
from services.redaction.handlers.documents.reviews import open_reading
from shared.ports.vault import Actor, Vault


@dataclass(slots=True)
class OpenedReadings:
    """Opens readings for one actor, each once and only when it is needed."""

    vault: Vault
    actor: Actor
    _by_item: dict[str, Reading] = field(default_factory=dict)

    def open(self, item: Item) -> Reading:
        """Return the reading of a file. The first opening is logged."""
        if item.id not in self._by_item:
            self._by_item[item.id] = open_reading(item, self.vault, self.actor)
        return self._by_item[item.id]
