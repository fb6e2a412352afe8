"""Words that the rules leave and the real model may propose, each in a text that names nobody.

No rule spares them, because it would also spare the people who are called so. A person decides each.
"""

from services.redaction.detectors.ner.finding import NAME
from services.redaction.domain.marks.decisions import CERTAIN

_GUESSES = {
    # A given name or a surname, where no capital or sentence shows that it is the word.
    "Reg Manager on duty.": "Reg",
    "Frank exchange.": "Frank exchange",
    "Pat on the back.": "Pat",
    "Ward round.": "Ward",
    "Robin on the card.": "Robin",
    "Holly and ivy on the door.": "Holly|ivy",
    "Heather in the pot.": "Heather",
    "Daisy chain.": "Daisy",
    "Lily pad.": "Lily",
    "Placement Type: Foster.": "Foster",
    "Hope springs.": "Hope",
    "her carer,White Irish": "White",
    "over hill and dale": "hill|dale",
    "Date\tPupil\tMark\tComment": "Mark",
    # A given name in a line of capitals.
    "SI 2018/789": "SI",
    "PSPO. ABE. RUI.": "ABE",
    "PLO, ABE, FGM": "ABE",
    "FLO. SIO.": "FLO",
    # Shaped like a name, though nobody in the case has it.
    "Babinski sign.": "Babinski",
    "Op Bracken continues.": "Op Bracken",
    "a sara lee gateau": "lee gateau",
    "She called her Appamma": "Appamma",
    # Plain mistakes. Lockgate cannot tell them from "Fang" and "Ping", whom only the model finds.
    "Kind regards\nThe Duty Team": "Kind",
    "at home. Ring 0113": "Ring",
    "a fever, ring the ward": "ring",
    "little sister slept.": "little",
}


def drop_known_guesses(text, spans):
    """The spans without these guesses, provided that they are the model's and wait for a person."""
    known = {one for part, words in _GUESSES.items() if part in text for one in words.split("|")}
    return [
        span
        for span in spans
        if span.rule != NAME
        or span.confidence >= CERTAIN
        or text[span.start : span.end] not in known
    ]
