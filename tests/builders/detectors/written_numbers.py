"""Registered numbers and codes from a seed, grouped anyhow and with anything joined to an end."""

import json
import string
from collections.abc import Iterator
from random import Random
from typing import NamedTuple

GAPS = (
    ",",
    " ",
    ".",
    "-",
    "/",
    "'",
    "_",
    ":",
    ", ",
    " - ",
    "\u00a0",
    "\u202f",
    "\u2019",
    "\n",
    "\t",
)
BEFORE = ("", "", "¹", "²³", "7", "12", "ref", "NHSNUMBER", "x9", "£", "(", "2026")
AFTER = ("", "", "³", "¹⁰", "4", "12", ".00", "a", "Seen", "andthen", "B7", ")", "000123")
SHAPES = (
    ("identifiers", "999 999 9999"), ("identifiers", "999999"), ("identifiers", "9999999"),
    ("identifiers", "A999999999999"), ("identifiers", "AA 99 99 99 A"),
    ("identifiers", "AAAAAAA/9999/AAAAA"), ("identifiers", "AA99 AAA"), ("phones", "07700 999999"),
    ("phones", "999999"), ("addresses", "AA9 9AA"), ("addresses", "A9 9AA"),
    ("addresses", "AA9A 9AA"),
)  # fmt: skip


class Written(NamedTuple):
    """A register as JSON, a text, and where the text has the register's one value."""

    register: str
    text: str
    start: int
    end: int


def register_with(key: str, *values: str, **more: object) -> str:
    """A register of one child with these values under a key of its entry."""
    held = [{"type": "ref", "value": one} for one in values] if key == "identifiers" else values
    entry = {"label": "Child A", "kind": "person", "role": "child", key: held, **more}
    return json.dumps({"entries": [entry]})


def written_numbers(seed: int, count: int) -> Iterator[Written]:
    """The same for the same seed. The outer groups of a postcode have a digit: see ``POSTCODES``."""
    chance = Random(seed)
    for _ in range(count):
        key, shape = chance.choice(SHAPES)
        value = "".join(_filled(sign, chance) for sign in shape)
        run = value.replace(" ", "").replace("/", "").removeprefix("0")
        inner = range(3, len(run) - 2) if key == "addresses" else range(1, len(run))
        cuts = {at for at in inner if chance.random() < 0.4}
        body = "".join(chance.choice(GAPS) * (at in cuts) + sign for at, sign in enumerate(run))
        body = body.lower() if chance.random() < 0.2 else body
        led = f"It was given as {chance.choice(BEFORE)}"
        text = f"{led}{body}{chance.choice(AFTER)} on the form."
        yield Written(register_with(key, value), text, len(led), len(led) + len(body))


def _filled(sign: str, chance: Random) -> str:
    kinds = {"9": "123456789", "A": string.ascii_uppercase}
    return chance.choice(kinds.get(sign, sign))


SHORT = [
    ("4471", "4,471"), ("4471", "44 71"), ("4471", "4471³"), ("4471", "447112"),
    ("4471", "ref4471b"), ("4471", "4,471.00"), ("48291", "48,291"), ("48291", "48,291³"),
    ("48291", "¹48291"), ("AB123", "AB 123⁴"), ("AB123", "refAB-123x"), ("00482913", "482,913"),
    ("482913", "48291³"),
]  # fmt: skip
"""Identifiers, and ways to write them."""
POSTCODES = ["H X 3 7 Q P", "HX-37-QP3", "atHX 37 QPand", "hx3, 7qp", "HX3]  7QP12"]
"""Ways to write HX3 7QP."""
BY_CHANCE = [
    ("addresses", "E1 4TH", "Seen on the 14th of May."),
    ("addresses", "NE1 4TH", "Seen on June 14th."),
    ("identifiers", "4471", "Invoice 90447155 was paid."),
    ("identifiers", "1203", "Seen on 12/03/2026."),
    ("identifiers", "2032", "Seen on 12.03.26 at home."),
    ("identifiers", "1430", "Seen at 14:30."),
]
"""Texts that spell a short value and do not have it."""
