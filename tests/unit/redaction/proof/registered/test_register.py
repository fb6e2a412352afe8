"""The verifier's own register reader."""

import json

import pytest

from services.redaction.domain.register.entries import load_register
from services.redaction.engine.copies.pipeline import proof_register
from services.redaction.proof.registered.register import read_values
from shared.domain.copies.audience import Audience
from shared.domain.errors import Invalid


def test_reader_gives_every_value_with_its_entry():
    """Names, dates, addresses, numbers, e-mails, handles and identifiers all come out."""
    entry = {
        "label": "A", "kind": "person", "role": "child", "names": ["N"], "dob": "2019-05-04",
        "addresses": ["1 A St"], "phones": ["1"], "emails": ["e@x"], "handles": ["@h"],
        "identifiers": [{"type": "nhs", "value": "9"}], "keep_for": ["FAMILY:M"],
    }  # fmt: skip
    values = read_values(json.dumps({"case": "c", "entries": [{"label": "B"}, entry]}), None)
    assert {(v.entry, v.kind) for v in values.hidden} == {
        (1, kind) for kind in
        ("name", "dob", "address", "phone", "email", "handle", "identifier")
    }  # fmt: skip
    assert read_values(json.dumps({"entries": [entry]}), "FAMILY:M").hidden == ()


@pytest.mark.parametrize(
    ("audience", "kept"),
    [
        ("FAMILY:Mother", {"Ada", "1 A St", "Ben"}),
        ("FAMILY:Father B", set()),
        ("FAMILY:Father A", {"Ben", "2 B St", "07700 900123"}),
    ],
)
def test_verifier_lets_by_what_the_policy_keeps_and_no_more(audience: str, kept: set[str]):
    """Of another adult a name alone, of another father nothing, of oneself everything."""
    keeps = ["FAMILY:Mother", "FAMILY:Father B"]
    register = {"entries": [
        {"label": "Mother", "kind": "person", "role": "parent", "names": ["Ada"],
         "addresses": ["1 A St"]},
        {"label": "Father A", "kind": "person", "role": "parent", "names": ["Ben"],
         "addresses": ["2 B St"], "phones": ["07700 900123"], "keep_for": keeps},
    ]}  # fmt: skip
    wanted = Audience.parse(audience)
    values = read_values(proof_register(load_register(json.dumps(register)), wanted), audience)
    assert {value.text for value in values.kept} == kept
    everything = {"Ada", "1 A St", "Ben", "2 B St", "07700 900123"}
    assert {value.text for value in values.hidden} == everything - kept


@pytest.mark.parametrize(
    "text",
    [
        "nonsense", "[]", "{}", '{"entries": {}}', '{"entries": [], "more": 1}', '{"entries": [3]}',
        '{"entries": [{"nmaes": ["x"]}]}', '{"entries": [{"names": "x"}]}',
        '{"entries": [{"names": [1]}]}', '{"entries": [{"dob": "4 May"}]}',
        '{"entries": [{"dob": 3}]}', '{"entries": [{"identifiers": ["secretvalue"]}]}',
        '{"entries": [{"identifiers": {"a": 1}}]}', '{"entries": [{"identifiers": [{"value": 1}]}]}',
    ],
)  # fmt: skip
def test_reader_refuses_what_it_does_not_understand(text):
    """A register in another shape is refused: a value not understood is a value not looked for."""
    with pytest.raises(Invalid) as caught:
        read_values(text, None)
    assert caught.value.code == "register-unreadable"
    assert "secretvalue" not in str(caught.value)
