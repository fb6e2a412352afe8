"""The reviewer's copies of some texts, with each name labelled as in one case."""

import json

from services.redaction.detectors.base import detect
from services.redaction.domain.names.labels import Labeller, note_earlier_names
from services.redaction.domain.recipients.policy import replacements
from services.redaction.domain.register.entries import load_register
from services.redaction.engine.names.identifying import identify_names, list_named
from shared.domain.copies.audience import Audience

FAMILY = [
    {"label": "Child A", "kind": "person", "role": "child", "names": ["Ellie-Mae Brannigan"]},
    {"label": "Sibling 1", "kind": "person", "role": "sibling", "names": ["Jayden Brannigan"]},
    {"label": "Mother", "kind": "person", "role": "parent", "names": ["Stacey Haigh-Wood"]},
    {"label": "Father", "kind": "person", "role": "parent", "names": ["Darren Brannigan"]},
]


def write_copies(*texts, entries=FAMILY, stored=None, find=detect):
    """Return the reviewer's copy of each text of one case. 0.6.0 gave the labels in ``stored``."""
    register = load_register(json.dumps({"entries": entries}))
    labeller = Labeller({**(stored or {}), **note_earlier_names(stored or {})})
    found = [find(text, register) for text in texts]
    people = [
        person
        for text, spans in zip(texts, found, strict=True)
        for person, _ in list_named(text, spans, labeller)
    ]
    copies = []
    for text, spans in zip(texts, found, strict=True):
        named = identify_names(text, spans, register, people, labeller)
        final = [named[span][0] if span in named else span for span in spans]
        copy = text
        changes = replacements(text, final, Audience.parse("REVIEWER"), register, labeller)
        for change in reversed(list(changes)):
            copy = copy[: change.start] + change.text + copy[change.end :]
        copies.append(copy)
    return copies
