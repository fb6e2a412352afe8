"""Pictures of labels and words: drawn once, kept while there is room."""

from PIL import ImageChops

from services.redaction.editions.pages.drawing import chips as room
from services.redaction.editions.pages.drawing.chips import ChipKey, Chips
from tests.builders.editions.pages import counted

KEYS = [ChipKey("Child A", label=True, size=10.0), ChipKey("seen", label=False, size=10.0)]


def test_a_word_is_drawn_once(monkeypatch):
    """What was drawn before is not drawn again, and is the same picture."""
    asked = counted(monkeypatch)
    chips = Chips(100)
    first = chips.draw(KEYS)
    again = chips.draw([*KEYS, ChipKey("twice", label=False, size=10.0)])
    assert asked == [2, 1]
    assert all(again[key] is first[key] for key in KEYS)
    assert chips.draw([]) == {}


def test_the_oldest_pictures_make_room(monkeypatch):
    """No more are kept than there is room for; those asked for are always given."""
    monkeypatch.setattr(room, "_KEPT", 2)
    asked = counted(monkeypatch)
    chips = Chips(100)
    many = [ChipKey(f"word{n}", label=False, size=10.0) for n in range(4)]
    assert list(chips.draw(many)) == many
    chips.draw(many[2:])
    chips.draw(many[:1])
    assert asked == [4, 1]


def test_a_picture_that_is_used_again_stays(monkeypatch):
    """Room is made by what has not been used for longest, so the commonest words are drawn once."""
    monkeypatch.setattr(room, "_KEPT", 2)
    asked = counted(monkeypatch)
    chips = Chips(100)
    common, rare, new = (ChipKey(word, label=False, size=10.0) for word in ("the", "rare", "new"))
    for keys in ([common, rare], [common], [new], [common]):
        chips.draw(keys)
    assert asked == [2, 1]


def test_a_picture_shows_nothing_of_those_drawn_beside_it():
    """Alone or among others that hang over their boxes, it has the same size and the same ink."""
    words = ["off", "jiff", "\u0301\u0361a", "\u05e9\u05dc\u05d5\u05dd", "\u2603", "W" * 60, "."]
    keys = [
        ChipKey(word, label=label, size=size)
        for size in (4.0, 9.5)
        for label in (False, True)
        for word in words
    ]
    for key, among in Chips(150).draw(keys).items():
        alone = Chips(150).draw([key])[key]
        assert among.cover.size == alone.cover.size
        assert max(ImageChops.difference(among.cover, alone.cover).tobytes()) <= 2


def test_huge_words_are_drawn_few_at_a_time(monkeypatch):
    """What the typesetter draws at once stays small, however large a source's letters are."""
    asked = counted(monkeypatch)
    Chips(20).draw([ChipKey(letter, label=False, size=300.0) for letter in "abcde"])
    assert asked == [2, 2, 1]
