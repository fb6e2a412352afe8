"""Key practice episodes, which those who work on a review share, and each one's own notes."""

from services.redaction.domain.chronology_records import RowMark, RowNote
from services.redaction.handlers.building.editions import Workshop
from services.redaction.handlers.chronology.views import Chronology, Viewer
from shared.domain.errors import Invalid
from shared.domain.ids import new_id
from shared.ports.vault import LogEntry

MOST_EPISODES, LONGEST_NOTE = 99, 4000
_NOTE = "chronology-note"


def episodes_of(viewer: Viewer, workshop: Workshop) -> dict[str, int]:
    """The number of each marked row's episode, by its key; none for a relative or the Panel."""
    with workshop.units() as uow:
        marks = uow.find(RowMark, case=viewer.case) if viewer.reviews else []
    return {one.id: one.episode for one in marks}


def notes_of(viewer: Viewer, workshop: Workshop) -> dict[str, str]:
    """Their own notes, by a row's key. Nobody checks these for names, so nobody else reads them."""
    if viewer.view is None and viewer.released is None:
        return {}  # a note may quote a row, so it closes with the release
    with workshop.units() as uow:
        notes = uow.find(RowNote, case=viewer.case, person=viewer.person)
    sealed = [one.sealed_text for one in notes]
    texts = workshop.vault.open_values(viewer.case, _NOTE, sealed) if notes else []
    return {one.row: text.decode() for one, text in zip(notes, texts, strict=True)}


def mark(chronology: Chronology, key: str, episode: int, note: str, workshop: Workshop) -> None:
    """Put a row in an episode, or with 0 in none, and keep the note; an empty one is removed.

    Raises Invalid ``row-missing`` for a row that the person does not have.
    """
    viewer = chronology.viewer
    if all(one.row.key != key for one in chronology.events):
        raise Invalid("row-missing", "There is no such row.")
    sealed = workshop.vault.seal_value(viewer.case, _NOTE, note.encode(errors="replace"))
    if episodes_of(viewer, workshop).get(key, 0) != episode:
        facts: dict[str, str | int] = {"actor": viewer.person, "row": key, "episode": episode}
        workshop.vault.log(LogEntry(new_id("log"), "chronology-row-marked", viewer.case, facts))
    marked = RowMark(key, viewer.case, episode, viewer.person, workshop.clock.now())
    noted = RowNote(f"{key}.{viewer.person}", viewer.case, viewer.person, key, sealed)
    with workshop.units() as uow:
        uow.remove(RowMark, marked.id)
        uow.remove(RowNote, noted.id)
        for record in [marked] * bool(episode) + [noted] * bool(note):
            uow.add(record)
        uow.commit()
