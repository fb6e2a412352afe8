"""What one more edition, or one more file of a bundle, costs does not grow with the release."""

import pytest

from services.storage.web.desk import Desk
from services.storage.web.downloads.packaging import Packaging
from shared.adapters.tables import RecordTable
from tests.builders.storage.releases import active, all_releases, reader
from tests.builders.storage.room import Room


@pytest.fixture
def loaded(monkeypatch) -> list[str]:
    """The table of each edition and each item that is loaded from now on."""
    tables, load = [], RecordTable.load

    def note(table, row):
        tables.extend({table.name} & {"edition_fact", "release_item"})
        return load(table, row)

    monkeypatch.setattr(RecordTable, "load", note)
    return tables


def test_each_document_loads_as_much_as_the_one_before(room: Room, loaded):
    """When its edition is proved, and when a bundle with all of them is downloaded."""
    desk = Desk(
        room.units,
        room.vault,
        room.log,
        room.clock,
        Packaging(room.vault, room.clock, room.bundles),
    )
    room.grant("mem-1", "per-1")
    proving, downloading = [], []
    for number in range(1, 5):
        proved = room.edition(f"ed-{number}", document=f"doc-{number}")
        loaded.clear()
        room.hear("edition.proved", **proved)
        proving.append(len(loaded))
        [release] = all_releases(room)
        desk.allow_downloads(release.id, "per-manager", allow=True)
        loaded.clear()
        assert b"".join(desk.everything(release.id, reader()).chunks)
        downloading.append(len(loaded))
    assert active(room, release.id) == ["ed-1", "ed-2", "ed-3", "ed-4"]
    assert proving[1:] == [proving[1]] * 3
    assert downloading == [downloading[0] * number for number in range(1, 5)]
