"""What a name rule adds is counted, and confirmed by leaving the rule out."""

import pytest

from benchmarks.detect_rules import left_out, main, survey
from benchmarks.uk_cases.written import read

CASE = read(
    "@doc note\nwe met [d|mrs lanyon] at the door.\n@doc note\nwe met [k|mrs] lanyon at the door.\n"
)


def test_a_rule_is_credited_with_what_only_it_finds_and_takes():
    """A rule that proposed nothing is listed too."""
    rules = survey([CASE])
    told = {rule: (one.finds, one.takes) for rule, one in rules.items() if one.finds or one.takes}
    assert told == {"small_titles": (1, 1)}
    assert rules["hospitals"].readings == []


def test_leaving_a_rule_out_loses_its_marks_and_no_others():
    """And the rule is back afterwards."""
    readings = survey([CASE])["small_titles"].readings
    assert left_out({"small_titles"}, readings) == (1, 1)
    assert left_out({"hospitals"}, readings) == (0, 0)


@pytest.mark.parametrize("name", ["sealed", "held-out"])
def test_rules_are_never_chosen_on_the_held_out_set(name, monkeypatch, capsys):
    """The refusal names the sets that may be used."""
    monkeypatch.setattr("sys.argv", ["detect_rules", name])
    with pytest.raises(SystemExit):
        main()
    assert "on these sets alone: open, former" in capsys.readouterr().err
