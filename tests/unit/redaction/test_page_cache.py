"""Builds that run side by side clean a page once, and no page outlives them."""

from services.redaction.engine.copies.page_cache import PageCache
from services.redaction.readers.host.client import RenderedPage


def get_pixels(cache: PageCache, number: int, pixels: bytes) -> bytes:
    """What the cache gives for a page that would be made with these pixels."""
    return cache.get_page(number, lambda: RenderedPage(number, 1, 1, 150, pixels)).pixels


def test_the_page_that_was_used_longest_ago_makes_room():
    """A page that is larger than the cache is still given."""
    cache = PageCache(2)
    for number in (1, 2, 1, 3):
        get_pixels(cache, number, b"a")
    assert [get_pixels(cache, number, b"b") for number in (1, 3, 2)] == [b"a", b"a", b"b"]
    assert get_pixels(cache, 4, b"large") == b"large"
