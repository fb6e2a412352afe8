"""Every field that takes typed text declares who reads it."""

from marshmallow import Schema, fields

from shared.domain.access.policy import Action
from shared.domain.typed_text import _INPUTS, find_audiences
from tests.typed_inputs import find_controls, find_inputs, find_text_fields


def test_every_input_declares_its_readers():
    """A new field needs a place in shared/domain/typed_text.py, and one that is gone loses it."""
    declared = set()
    for lines in _INPUTS.values():
        for place, *names in map(str.split, lines.strip().splitlines()):
            declared |= {f"{place}.{name}" for name in names}
    assert find_inputs() == declared


def test_a_new_field_or_text_box_is_noticed():
    """Also in a list and in a nested schema."""
    inner = Schema.from_dict({"note": fields.String(), "day": fields.Date()}, name="Inner")
    outer = Schema.from_dict({"rows": fields.List(fields.Nested(inner))})
    assert list(find_text_fields(outer())) == ["Inner.note"]
    page = '{{ fields.text("a", "A") }}{{ govukInput({"name": "b"}) }}<textarea name="c">'
    assert find_controls(page) == ["a", "b", "c"]


def test_the_policy_decides_whom_a_text_is_checked_for():
    """A reader who has no audience of their own counts as the public."""
    assert find_audiences(Action.DECISION_SEE) == set()
    assert find_audiences(Action.REVIEW_TASKS_SEE) == {"REVIEWER", "PANEL"}
    assert find_audiences(Action.TAKE_PART) == find_audiences(Action.PUBLIC) == {"PUBLIC"}
