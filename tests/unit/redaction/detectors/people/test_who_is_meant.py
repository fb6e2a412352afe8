"""No name gets another person's label, and no relative reads a namesake's name."""

import json
import random
import re
from collections import defaultdict

import pytest

from services.redaction.detectors.base import detect
from services.redaction.domain.copies.comparison import apply_within
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.names.uncertain_labels import is_uncertain
from services.redaction.domain.recipients.policy import replacements
from services.redaction.domain.register.entries import load_register
from services.redaction.engine.names.identifying import identify_names, list_named
from shared.domain.copies.audience import Audience

FIRST = {"f": ["Leanne", "Marie", "Aisha", "Pauline"], "m": ["Brian", "James", "Keith", "Tariq"]}
LAST = ["Corbett", "Wardle", "Pugh"]
CAST = {
    "Mother": ("f", "Mrs", "{} came in."),
    "Father": ("m", "Mr", "{} came in."),
    "gran": ("f", "Mrs", "The grandmother, {}, rang."),
    "grandad": ("m", "Mr", "Their grandfather, {}, called round."),
    "lodger": ("m", "Mr", "A lodger, {}, moved in."),
    "nurse": ("f", "Ms", "{} (school nurse) visited."),
    "doctor": ("m", "Dr", "The GP is Dr {}."),
}


def _register(**names):
    roles = {"Mother": "parent", "Father": "parent", "Child": "child", "Aunt": "relative"}
    entries = [
        {"label": label, "kind": "person", "role": roles.get(label, "sibling"), "names": [name]}
        for label, name in names.items()
    ]
    return load_register(json.dumps({"entries": entries}))


def _write(texts, register, reader):
    found, labeller = [detect(text, register) for text in texts], Labeller()
    people = [one for pair in zip(texts, found, strict=True) for one, _ in list_named(*pair)]
    for text, spans in zip(texts, found, strict=True):
        named = identify_names(text, spans, register, people, labeller)
        out = [named[one][0] if one in named else one for one in spans]
        yield replacements(text, out, Audience.parse(reader), register, labeller)


def _draw_case(draw):
    """Others are named in full in each file. A parent need not be, unless a namesake just was."""
    free = {sex: draw.sample([(a, b) for a in its for b in LAST], 4) for sex, its in FIRST.items()}
    names = {who: free[sex].pop() for who, (sex, *_) in CAST.items()}
    middle = draw.choice(
        [one for one in FIRST["m"] if (one, names["Father"][1]) not in names.values()] or ["Owen"]
    )
    register = _register(
        Mother=" ".join(names["Mother"]), Father=f" {middle} ".join(names["Father"])
    )
    files = []
    for _ in range(3):
        text, places, met = "", [], {"Mother", "Father"}
        for who in draw.choices(list(CAST), k=8):
            (first, last), (_, title, opening) = names[who], CAST[who]
            said = [("{} said that it was late.", draw.choice([first, f"{title} {last}"]))]
            said[:0] = [(opening, f"{first} {last}")] * (who not in met or draw.random() < 0.5)
            for sentence, name in said:
                places.append((len(text) + sentence.index("{") + len(name) - 1, who))
                text += sentence.format(name) + " "
            text, met = text.rstrip() + "\n\n", met | {who}
        files.append((text, places))
    return register, files


@pytest.mark.parametrize("seed", range(40))
def test_colliding_names_are_never_confused(seed):
    """Most are told apart, and the rest say that they are not."""
    register, files = _draw_case(random.Random(seed))

    def read(reader):
        copies = _write([text for text, _ in files], register, reader)
        return [
            (who, next((one.text[1:-1] for one in made if one.start <= at < one.end), None))
            for (_, places), made in zip(files, copies, strict=True)
            for at, who in places
        ]

    labels, bearers = read("REVIEWER"), defaultdict(set, Mother={"Mother"}, Father={"Father"})
    sure = [(who, label) for who, label in labels if not is_uncertain(label)]
    for who, label in sure:
        bearers[label].add(who)
    assert sorted(map(tuple, bearers.values())) == sorted(
        (who,) for who in {*dict(sure), "Mother", "Father"}
    )
    assert len(sure) >= 0.7 * len(labels)
    for parent in ("Mother", "Father"):
        theirs = read(f"FAMILY:{parent}")
        assert {who for who, label in theirs if label is None} <= {parent}
        assert not any(label and "?" in label for _, label in theirs)


@pytest.mark.parametrize(
    ("text", "labels"),
    [
        ("A lodger, James Holt, came. Alfie said that James hit him.", "Person 1,Child,Person 1"),
        ("Alfie said that James hit him.", "Child,Father or Person 1?"),
        ("His brother, James Wardle, came.", "Father or Person 1?"),
        ("Leanne Pugh (nurse) visited Leanne.", "Nurse 1,Mother or Nurse 1?"),
        ("Leanne Pugh (nurse) came.\n\nHis mum Leanne was out.", "Nurse 1,Mother"),
        ("Dr Corbett doubled the dose.", "Doctor 1 or Mother?"),
        ("Mr Corbett rang. The Wardle family had left.", "Person 1,surname"),
        (
            "Ms Leanne Corbett and Mrs Jean Corbett came.\n\nMrs Corbett left.",
            "Mother,Person 1,Person 1",
        ),
        ("Katie Wardle rang Catherine Wardle.", "Sibling,Aunt"),
        ("They went to Leanne CORBETT's house.", "Mother"),
        ("Invited: Platt, Joy; Rahman, Tariq; Long, Peter", "Person 1,Person 2,Person 3"),
        ("Present: Alfie, Leanne.", "Child,Mother"),
        ("A place for Imogen, support worker to visit. Imogen was hungry.", "Person 1,Person 1"),
        ("Action by Imogen Thwaite/Clerk. Imogen Thwaite decided.", "Person 1,Person 1"),
        ("Sam Hill and Sam Rees came.\n\nSam left.", "Person 1,Person 2,Person 1 or Person 2?"),
    ],
)
def test_the_evidence_decides_or_leaves_a_doubt(text, labels):
    """As the reviewer reads it."""
    register = _register(
        Mother="Leanne Marie Corbett", Father="Brian James Wardle", Child="Alfie Wardle",
        Sibling="Katie Wardle", Aunt="Catherine Wardle",
    )  # fmt: skip
    [made] = _write([text], register, "REVIEWER")
    assert ",".join(re.findall(r"\[(.*?)\]", apply_within(text, made, 0, len(text)))) == labels


def test_a_verb_after_a_whole_name_is_no_part_of_it():
    """Though a Liam may be called Will."""
    text = "Liam Doyle will bring her."
    [made] = _write([text], _register(Father="Liam Patrick Doyle"), "REVIEWER")
    assert apply_within(text, made, 0, len(text)) == "[Father] will bring her."
