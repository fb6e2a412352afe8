"""One-time codes: the right one works once and in time; guessing ends them."""

from datetime import UTC, datetime

from shared.domain.access import one_time_codes as codes

NOW = datetime(2026, 3, 2, 9, tzinfo=UTC)
KEY = b"k" * 32


def test_the_right_code_works_once_however_it_is_spaced() -> None:
    """People copy the spaces of a code that was read out."""
    code, issued = codes.issue(key=KEY, now=NOW)
    accepted, used = codes.check(issued, f" {codes.spaced(code)} ", key=KEY, now=NOW)
    assert accepted
    assert not codes.check(used, code, key=KEY, now=NOW)[0]


def test_a_code_is_refused_late_or_under_another_key() -> None:
    """A code belongs to one link and one quarter of an hour."""
    code, issued = codes.issue(key=KEY, now=NOW)
    assert not codes.check(issued, code, key=KEY, now=NOW + codes.LIFE)[0]
    assert not codes.check(issued, code, key=b"x" * 32, now=NOW)[0]


def test_the_last_attempt_still_counts_and_none_after_it() -> None:
    """Whatever is typed costs one of five attempts."""
    code, issued = codes.issue(key=KEY, now=NOW)
    for wrong in ("", "\ud800", "x" * 9999, "12345"):
        accepted, issued = codes.check(issued, wrong, key=KEY, now=NOW)
        assert not accepted
    assert codes.check(issued, code, key=KEY, now=NOW)[0]
    _, issued = codes.check(issued, "1", key=KEY, now=NOW)
    assert not codes.check(issued, code, key=KEY, now=NOW)[0]
