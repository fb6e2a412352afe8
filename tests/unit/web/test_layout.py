"""The layout: what every page has alike is drawn once."""

from shared.web.pages.layout import once


def test_a_component_is_drawn_once_for_the_same_parameters():
    """Other parameters are drawn by themselves, however deep the difference is."""
    drawn = []

    def macro(params):
        drawn.append(params)
        return f"{len(drawn)}"

    items = [{"href": "/cases", "active": True}]
    assert [once(macro, {"items": items}) for _ in range(3)] == ["1", "1", "1"]
    assert once(macro, {"items": [{"href": "/cases", "active": False}]}) == "2"
    assert once(macro, {"items": items}) == "1"


def test_a_component_may_be_given_its_parameters_by_name():
    """As the fields of forms are."""
    assert once(lambda name, label: f"{name}: {label}", name="a", label="b") == "a: b"
    assert once(lambda name, label: f"{name}: {label}", name="a", label="c") == "a: c"
