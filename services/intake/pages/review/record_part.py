"""What a page shows of one kind of record."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from services.intake.domain.case_records import Field
from services.intake.handlers.case_records import Kind
from services.intake.views.record_cards import Card
from shared.web.pages.forms import Form


@dataclass(frozen=True, slots=True)
class RecordPart:
    """A kind's records and its form, as who asks sees them."""

    kind: Kind
    asked: Sequence[Field]
    cards: Sequence[Card]
    hidden: int
    """How many records who asks cannot read until their check has passed."""
    names: Mapping[str, str]
    """The names of those who wrote the records, by id."""
    barred: str
    receipt: str
    """What shows that who asks has seen the preview and the changes; empty if they have not."""
    preview: str
    """The address of the preview that must come before the form, if it is still to be seen."""
    writes: bool
    files: bool
    form: Form
    action: str
    """The address to which the form is sent."""
