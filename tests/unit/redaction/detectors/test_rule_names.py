"""Every span names the rule that made it, and the name changes nothing else."""

import copy

from benchmarks.uk_cases.generate import cases
from benchmarks.uk_cases.stock import noisy_stock
from services.redaction.detectors.entities.proper import ProperNameDetector
from services.redaction.domain.detection.overlap import resolve
from services.redaction.domain.marks.decisions import proposal_id
from services.redaction.domain.spans import Category, Reason, Span, made_by
from tests.builders.detectors.case_register import CASE, EMPTY
from tests.builders.detectors.detecting import detect, detection

PLAIN = Span(0, 5, Category.PERSON, "Person", Reason.THIRD_PARTY, "proper-names", 0.5)


def test_no_span_of_benchmark_cases_lacks_a_rule():
    """Nor does a name rule hide behind the name of its detector."""
    rules = {
        span.rule
        for case in cases(noisy_stock(), 2, 1)
        for document in case.documents
        for span in detection()(document.text, case.register)
    }
    assert {"register", "dates", "run.titled"} <= rules
    assert not rules & {"", ProperNameDetector.name}


def test_the_name_survives_folding_and_extension():
    """A ligature moves the span and a title behind it makes it longer."""
    text = "The o\ufb03ce rang Ms Deborah Lanyon KC today."
    found = [(text[s.start : s.end], s.detector, s.rule) for s in detect(text, EMPTY)]
    assert found == [("Ms Deborah Lanyon KC", "proper-names", "run.titled")]


def test_a_second_reading_of_the_register_has_its_own_name():
    """The stored name of the detector stays."""
    (span,) = detect("an Amelia\u00adled game", CASE)
    assert (span.detector, span.rule) == ("register", "register.soft_hyphens")


def test_the_rule_is_no_part_of_a_spans_identity():
    """Equality, order, hash, id and the form that certificates digest are those without it."""
    a, z = made_by("a")(*PLAIN), made_by("z")(*PLAIN)
    assert (a == z, a != z, a < z, z > a, z <= a, a >= z) == (True, False, False, False, True, True)
    assert len({a, z, PLAIN, tuple(PLAIN)}) == 1
    assert len(z) == 8  # programs unpack it
    assert copy.deepcopy(z._replace(end=6)).rule == "z"
    assert z != a._replace(entry="Child A")
    assert z < a._replace(end=6)
    assert proposal_id("item", a) == proposal_id("item", z)
    assert repr(z).endswith("detector='proper-names', confidence=0.5, entry='')")


def test_the_rule_does_not_decide_which_span_wins():
    """Of two that are otherwise equal the earlier stays."""
    for rules in ("az", "za"):
        spans = [made_by(rule)(*PLAIN) for rule in rules]
        assert [span.rule for span in resolve(spans, "Karen")] == [rules[0]]
