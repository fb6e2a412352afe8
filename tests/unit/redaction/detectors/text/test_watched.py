"""One pass for the words of many rules."""

from collections.abc import Iterator

import pytest

from services.redaction.detectors.text import keyword_index

pytestmark = pytest.mark.rules_alone("it runs no detection")


@pytest.fixture(autouse=True)
def only_these_sets(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """The sets of the rules themselves are put aside, and are back afterwards."""
    monkeypatch.setattr(keyword_index, "_SETS", {})
    yield
    monkeypatch.undo()
    keyword_index._together.cache_clear()
    keyword_index._seen.cache_clear()


def test_each_set_is_told_its_own_words() -> None:
    """A word that two sets hold comes to both, each with its own value."""
    keyword_index.watch("one", {"aunt": 1, " at": 2})
    keyword_index.watch("two", {"aunt": "kin"})
    low = "her aunt sat at home"
    assert list(keyword_index.standing("one", low)) == [(4, 8, 1), (12, 15, 2)]
    assert list(keyword_index.standing("two", low)) == [(4, 8, "kin")]


def test_of_words_that_end_together_the_longest_is_first() -> None:
    """Words inside longer ones are told as well, after them."""
    keyword_index.watch("one", {"great aunt": "long", "aunt": "short"})
    assert list(keyword_index.standing("one", "great aunt")) == [(0, 10, "long"), (6, 10, "short")]


def test_a_text_is_forgotten_once_it_is_done() -> None:
    """Every rule asks about the same reading of it; afterwards nothing of it is held."""
    keyword_index.watch("one", {"aunt": 1})
    assert list(keyword_index.standing("one", "an aunt")) == [(3, 7, 1)]
    assert keyword_index._seen.cache_info().currsize == 1
    keyword_index.finished()
    assert keyword_index._seen.cache_info().currsize == 0
