"""What hurried people write instead of a name: initials, one letter, a collar number, a job number."""

import pytest

from tests.builders.detectors.case_register import CASE, EMPTY
from tests.builders.detectors.detecting import detect

GONE = [
    ("Key: MO = Moses Oyelaran\n12/3 MO rang.", "MO"),
    ("Present: D. Cuthbert (DC). Then DC to ring the school.", "DC"),
    ("Visited by Dora Sims. He rang three times. DS\n\nFan fitted.", "DS"),
    ("Entered by L Tuplin.\n14:00 | seen, well | LT |", "LT"),
    ("PC MARCH 2265 ASSIGNED", "2265"),
    ("Custody officer: PS Gwilym Tudor 506", "506"),
    ("Signed C Ash 4471", "4471"),
    ("21:49 4471 CALLER RANG\n21:50 4471 SENT\n21:52 3382 CLOSED", "3382"),
    ("ePCR WM24-1190356, conveyed", "WM24-1190356"),
    ("emergency lock change, job 77410.", "77410"),
    ("the number is, hold on, four four one nine zero seven.", "four four one nine zero seven"),
    ("he went off with a woman called jan, she is alright", "jan"),
    ("DRIVER CALLED KAZ", "KAZ"),
    ("Nobody rang me back. What next? F\n", "F"),
    ("my mobile is on till 9\nJ\n", "J"),
    ("Consultant | Brannigan\nWard | 4", "Brannigan"),
    ("Ring Moses Oyelaran.", "Moses Oyelaran"),
    ("Thuy Marsden (TM), named nurse. TM to write.", "TM"),
    ("PC MARCH 2265 SENT\n23:40 CLOSED 2265", "2265"),
    ("Sanitised by JPB, then filed", "JPB"),
    ("Neighbour, Mr Czajka at 17A.", "17A"),
    ("Aaliyah from no. 94 walked her", "no. 94"),
    ("14:40\tAshworth, Dean\tfriend", "Ashworth, Dean"),
    ("It's oh double seven double oh, nine hundred, one one four.", "nine hundred"),
    ("PRF 25-0099318.", "25-0099318"),
    ("Mum did not attend 13/2.", "13/2"),
    ("tenant rang, kev p to go back weds", "kev p"),
    ("ask bex about the bus pass", "bex"),
    ("mrs peel was nice about it", "mrs peel"),
    ("discharge letter to follow. mh\n", "mh"),
    ("left a message with the office, no answer\n\nTK\n", "TK"),
    ("05/06 | no answer | rk\n06/06 | seen | rk\n07/06 | cancelled | tk\n", "tk"),
    ("he said come to 12b canning st tonight", "12b canning st"),
    ("living at 3 Lock Cotts with his nan", "3 Lock Cotts"),
    ("guards took the van. fx19 kzu no insurance", "fx19 kzu"),
    ("misper 1127 of 19 Sept, came back wet", "1127"),
    ("Lab number: H25.118204", "H25.118204"),
    ("crn 88/1407, pub fight", "88/1407"),
    ("PNB 2873", "2873"),
]
STAYS = [
    "rtn call tmrw re appt, msg left w reception",
    "mrs said to wait outside",
    "mtg moved til nxt wk, pls tell everyone",
    "bloods rcvd, all normal\n\nGP\n",
    "seen at 4 pm on the ward, by 10 the noise had stopped",
    "She was seen by her GP (GP notes).",
    "One two three four five six, she counted.",
    "Childline is on 0800 1111 at any hour.",
    "PC visits were many.",
    "Vitamin K was given. Plan B was agreed.",
    "The job took all night.",
    "He has Factor V Leiden and Harrison's sulci.",
    "A man called back.",
    "Convicted under s.18 OAPA 1861.",
    "The Royal College of Radiologists and NICE CG89 say so.",
    "Weight is on the 25th centile.",
    "They will arrive at 8.45am or 4.00 pm.",
    "Terms of the Restraining Order were read.",
    "The Youth Offending Team (YOT) came.",
    "GCS 15/15, pain 8/10, vision 6/5, a 10/7 course, care 24/7, staffed 2/1.",
]
LETTERED = [  # Hope, Grace and Mark are registered
    ("Week 3 - H + G", ["H", "G"]),
    ("Present: H, dad and a friend.", ["H"]),
    ("H slept through. Fireworks till ten, H up at six.", ["H", "H"]),
    ("G says M was late. Vitamin H, Plan G and Year M stay.", ["G", "M"]),
]


@pytest.mark.parametrize(("text", "value"), GONE)
def test_what_stands_for_a_name_goes(text: str, value: str) -> None:
    """Each is taken whole, at its last mention."""
    at = text.rindex(value)
    spans = [s for s in detect(text, EMPTY) if s.confidence >= 0.3]
    missed = [
        letter
        for place, letter in enumerate(value, at)
        if letter.isalnum() and not any(s.start <= place < s.end for s in spans)
    ]
    assert not missed


@pytest.mark.parametrize("text", STAYS)
def test_letters_and_numbers_of_the_work_stay(text: str) -> None:
    """Posts, plans, vitamins, helplines and hours single nobody out."""
    assert [text[s.start : s.end] for s in detect(text, EMPTY) if s.confidence >= 0.3] == []


@pytest.mark.parametrize(("text", "letters"), LETTERED)
def test_a_letter_that_stands_for_somebody_registered_goes(text: str, letters: list[str]) -> None:
    """Where one letter acts as a person does, it is that person in the rest of the text too."""
    single = [text[s.start : s.end] for s in detect(text, CASE) if s.end - s.start == 1]
    assert single == letters
