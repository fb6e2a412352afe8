"""Text that a page's style sheet hides is set apart, and the officer is told."""

import time

import pytest

from services.redaction.readers.text.web_page import html_text

BODY = '<div id="1a" lang=en><p class=X>Secret</p><p class="y 2b">Shown</p></div>'


@pytest.mark.parametrize(
    "sheet",
    [
        "[class=x]{display:none}",
        "p:first-child{display:none}",
        'a::after{content:"}"} .x{font-family:"a}b";display:none}',
        'a::after{content:"{"} .x{display:none}',
        "p:not(:last-child){display:none}",
        "p:nth-last-child(2){display:none}",
        "div > p{display:none} p + p{display:block}",
        "p{display:none} :is(.y, .z){display:block}",
        "div[lang=en]  /* all */  .x{display:none}",
        "#1a .x{display:none}",
        "p{display:none} .2b{display:block}",
        "p:unheard-of, p|, .x, {display:none}",
        "p{color:red}; .x{display:none}",
        "p{color:red}} .x{display:none}",
        "<!-- @import 'a'; @font-face{font-family:b} P.x{MSO-HIDE:ALL} -->",
        "@media only screen{.x{display:none}} @media print{.y{display:none}}",
        ":root{--shown:none} .x{display:var(--shown)}",
        ".x{display:none !important} div p.x{display:block}",
        "div .x{display:none} .x{display:block}",
        ".x{display:none} .y::before, .y:hover, div > div .y{display:none}",
        ".x{display:none",
    ],
)
def test_a_rule_that_hides_text_is_followed(read, sheet):
    """Even one that only a lenient mail program would follow."""
    reading = read(f"<!doctype html><style>{sheet}</style>{BODY}".encode()).reading
    assert (reading.text, reading.warnings) == ("Shown\nHidden text\nSecret", ("hidden-text",))


@pytest.mark.parametrize(
    ("selector", "body"),
    [
        ("p:first-child", "<p>Secret<p>Shown"),
        ("li:last-child", "<ul><li>Shown<li>Secret</ul>"),
        ("br + b", "<p><b>Shown</b><br><b>Secret</b>"),
        (".a > .b .c", "<p class=a><b class=b><i class=b><u class=c>Secret</p>Shown"),
        (".a .b > i", "<p class='a b'><i>Shown</i><b class=b><i>Secret"),
    ],
)
def test_an_element_has_the_place_that_a_browser_gives_it(selector, body):
    """End tags may be left out, and a style element is no child of the page."""
    assert html_text(f"<style>{selector}{{display:none}}</style>{body}") == "Shown"


@pytest.mark.parametrize(
    ("sheet", "body"),
    [
        (".x" + " div" * 12 + " p{display:none}", "<div>" * 200 + "<p>Shown"),
        ("p:is(.x" + " div" * 12 + " p){display:none}", "<div>" * 200 + "<p>Shown"),
        (".x ~ br, br:nth-of-type(2), br:has(~ a){color:red}", "<br>" * 30_000 + "Shown"),
        ("a:b{}" * 20_000, "<p style='" + "a:b{}" * 20_000 + "'>Shown"),
    ],
    ids=["ancestors", "ancestors in brackets", "siblings", "many rules"],
)
def test_no_selector_makes_a_page_slow(sheet, body):
    """Matched by trying every way, each would take minutes."""
    started = time.process_time()
    assert html_text(f"<style>{sheet}</style>{body}") == "Shown"
    assert time.process_time() - started < 15


@pytest.mark.parametrize(
    ("style", "is_hidden"),
    [
        ("max-height:0;overflow:hidden", True),
        ("overflow: hidden; height: 0px", True),
        ("position:absolute;left:-9999px", True),
        ("text-indent:-9999px", True),
        ("position:absolute;clip:rect(0,0,0,0)", True),
        ("font-size:1px", True),
        ("height:0", False),
        ("line-height:0;overflow:hidden", False),
        ("height:0.5in;overflow:hidden", False),
        ("margin-left:-18pt;text-indent:-18pt", False),
        ("font-size:1em", False),
    ],
)
def test_text_without_room_or_off_the_screen_is_hidden(style, is_hidden):
    """Word hangs a list's bullets with a small negative indent, which hides nothing."""
    shown = html_text(f"<p>Shown</p><div style='{style}'>Secret</div>")
    assert ("Secret" not in shown) is is_hidden
