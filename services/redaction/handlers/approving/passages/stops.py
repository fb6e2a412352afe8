"""What stops a person before a relative is shown a passage.

A stop says only what is known of a passage or its headings. Lockgate cannot tell which words are
dangerous, so a passage without a stop still has to be read.
"""

from typing import NamedTuple

from services.redaction.domain.case_table.terms import derive_id
from services.redaction.domain.passages.record_passages import PassageKind
from services.redaction.engine.passages.hints import Hint
from services.redaction.handlers.approving.passages.relatives_record import (
    PassageState,
    Position,
    RecordFile,
    RelativesRecord,
)

_IN_COPY = frozenset({PassageState.SHOWN, PassageState.PART})


class Stop(NamedTuple):
    """One reason to stop, which was found in the passage or heading ``found_in``."""

    kind: Hint
    found_in: Position
    is_in_heading: bool
    """Whether it was found in a heading above the passage that is to be shown."""
    secrets: tuple[str, ...] = ()
    """The ids of the secrets that it may give away."""

    @property
    def id(self) -> str:
        """What a form calls it, so that nobody passes a stop that she was not shown."""
        return derive_id(self.found_in.id, str(self.kind), self.secrets)


def list_stops(record: RelativesRecord, position: Position) -> list[Stop]:
    """Return the stops of a passage, and those of its headings that nobody has passed yet."""
    if position.state is PassageState.WITHHELD:
        return []  # Nothing of it can be shown.
    stops = list_stops_in(record, position, is_in_heading=False)
    if position.is_heading:
        return stops  # Showing a heading shows none of the headings above it.

    for number in position.passage.headings:
        heading = Position(position.file, number)
        found = list_stops_in(record, heading, is_in_heading=True)
        if heading.state in {PassageState.LEFT_OUT, PassageState.WITHHELD}:
            # She will not get its words, but what stands under a secret may go on from it.
            found = [stop for stop in found if stop.kind is Hint.PARTLY_WITHHELD]
        if found and not _has_anything_shown_under(position.file, number):
            stops += found
    return stops


def list_stops_in(
    record: RelativesRecord, position: Position, *, is_in_heading: bool
) -> list[Stop]:
    """Return the stops in the words of one passage or heading."""
    stops = []
    for kind in sorted(record.list_own_hints(position)):
        secrets = record.list_secrets_at_risk(position) if kind is Hint.LIKE_SECRET else ()
        stops.append(Stop(kind, position, is_in_heading, secrets))
    return stops


def _has_anything_shown_under(file: RecordFile, heading: int) -> bool:
    """Return whether a passage under a heading is shown, for which its stops were passed."""
    for passage, state in zip(file.passages, file.states, strict=True):
        is_under_it = heading in passage.headings and passage.kind is not PassageKind.HEADING
        if is_under_it and state in _IN_COPY:
            return True
    return False
