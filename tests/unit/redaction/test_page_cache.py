"""Builds that run side by side clean a page once, and no page outlives them."""

from services.redaction.engine.copies.page_cache import PageCache, share_page_cache
from services.redaction.readers.host.client import RenderedPage


def get_pixels(cache: PageCache, number: int, pixels: bytes) -> bytes:
    """What the cache gives for a page that would be made with these pixels."""
    return cache.get_page(number, lambda: RenderedPage(number, 1, 1, 150, pixels)).pixels


def test_a_page_is_shared_within_its_file_and_only_while_somebody_builds():
    """Another file has its own pages, and so has a later build."""
    held = share_page_cache("scan")
    assert get_pixels(held, 1, b"a") == b"a"
    assert get_pixels(share_page_cache("scan"), 1, b"b") == b"a"
    assert get_pixels(share_page_cache("scan"), 2, b"c") == b"c"
    assert get_pixels(share_page_cache("another scan"), 1, b"d") == b"d"
    del held
    assert get_pixels(share_page_cache("scan"), 1, b"e") == b"e"


def test_the_page_that_was_used_longest_ago_makes_room():
    """A page that is larger than the cache is still given."""
    cache = PageCache(2)
    for number in (1, 2, 1, 3):
        get_pixels(cache, number, b"a")
    assert [get_pixels(cache, number, b"b") for number in (1, 3, 2)] == [b"a", b"a", b"b"]
    assert get_pixels(cache, 4, b"large") == b"large"
