"""The one table of identifiers: the numbers and codes that Lockgate takes out of records.

A kind of identifier is one row of ``KINDS``, at the end of this file, and ``identifier_fields``
explains a row's fields. The check digits and the tests for look-alikes that rows name come first.
The detectors, the matching of a register's numbers and intake's pages all follow from the table.
The verifier does not read it.
"""
# ruff: noqa: E501 - a pattern is easier to check on one line
# ruff: noqa: PLR2004 - the lengths and moduli are those of each identifier's definition

import re

from shared.text.date_names import SHORT_MONTHS
from shared.text.identifier_fields import Cue, Kind, Shape

# -- Check digits

_NO_DIGIT = re.compile(r"\D")
_UPN_LETTERS = "ABCDEFGHJKLMNPQRTUVWXYZ"
_POLICE_LETTERS = "ZABCDEFGHJKLMNPQRTUVWXY"


def _keep_digits(value: str) -> str:
    return _NO_DIGIT.sub("", value)


def passes_nhs_check(value: str) -> bool:
    """Return whether ten digits pass the NHS number's modulus 11 check."""
    number = _keep_digits(value)
    if len(number) != 10:
        return False
    check = 11 - sum(int(d) * w for d, w in zip(number[:9], range(10, 1, -1), strict=True)) % 11
    return int(number[9]) == (0 if check == 11 else check)


def passes_uln_check(value: str) -> bool:
    """Return whether ten digits pass the unique learner number's modulus 11 check."""
    number = _keep_digits(value)
    total = sum(int(d) * w for d, w in zip(number, range(10, 0, -1), strict=False))
    return len(number) == 10 and number[0] != "0" and total % 11 == 10


def passes_upn_check(value: str) -> bool:
    """Return whether the first letter checks the rest. A temporary number ends in a letter."""
    code = re.sub(r"[^A-Za-z0-9]", "", value).upper()
    if not re.fullmatch(r"[A-Z]\d{11}[0-9A-Z]", code):
        return False
    last = code[12]
    numbers = [int(d) for d in code[1:12]]
    numbers.append(int(last) if last.isdigit() else _UPN_LETTERS.find(last))
    total = sum(n * weight for n, weight in zip(numbers, range(2, 14), strict=True))
    return numbers[-1] >= 0 and _UPN_LETTERS[total % 23] == code[0]


def passes_nino_check(value: str) -> bool:
    """Return whether the first two letters are a prefix that is issued."""
    code = re.sub(r"\W", "", value).upper()
    prefix = code[:2]
    bad = {"BG", "GB", "KN", "NK", "NT", "TN", "ZZ"}
    return not (set(prefix) & set("DFIQUV") or prefix[1] == "O" or prefix in bad)


def passes_luhn_check(value: str) -> bool:
    """Return whether the digits pass the check of cards, devices and family court cases."""
    number = _keep_digits(value)
    total = 0
    for place, digit in enumerate(reversed(number)):
        double = int(digit) * (2 if place % 2 else 1)
        total += double - 9 if double > 9 else double
    return bool(number) and total % 10 == 0


def passes_iban_check(value: str) -> bool:
    """Return whether an international account number passes the modulus 97 check."""
    code = re.sub(r"\W", "", value).upper()
    turned = code[4:] + code[:4]
    return int("".join(str(int(c, 36)) for c in turned)) % 97 == 1


def passes_pnc_check(value: str) -> bool:
    """Return whether the last letter follows from the year and the seven-digit serial."""
    code = re.sub(r"[^0-9A-Za-z/]", "", value).upper()
    year, slash, rest = code.partition("/")
    if not slash:
        year, rest = code[:2], code[2:]
    serial = _keep_digits(rest)
    if not serial or not year:
        return False
    return _POLICE_LETTERS[int(year[-2:] + serial.zfill(7)) % 23] == code[-1]


def passes_cro_check(value: str) -> bool:
    """Return whether the last letter follows from the year and the serial."""
    code = re.sub(r"[^0-9A-Za-z/]", "", value).upper()
    first, slash, rest = code.partition("/")
    if not slash or not _keep_digits(first) or not _keep_digits(rest):
        return False
    year, serial = (
        (_keep_digits(first), _keep_digits(rest))
        if first.startswith("SF")
        else (_keep_digits(rest), _keep_digits(first))
    )
    return _POLICE_LETTERS[int(year[-2:] + serial) % 23] == code[-1]


def passes_asn_check(value: str) -> bool:
    """Return whether the last letter follows from the force, unit, system, year and serial."""
    code = re.sub(r"[^0-9A-Za-z]", "", value).upper()
    if len(code) < 10:
        return False
    year, force_unit, system, serial, check = code[:2], code[2:6], code[6:8], code[8:-1], code[-1]
    if not serial.isdigit():
        return False
    plain = "".join(c if c.isdigit() else str(ord(c) - 55) for c in force_unit + system)
    return _POLICE_LETTERS[int(plain + year + serial.zfill(11)) % 23] == check


# -- Tests that tell an identifier from what only looks like it

_STAFF_PREFIX = frozenset("PYL PH OT SL PA ODP CH DT BS CS RA SW PO".split())
_UNITS = frozenset(
    "st nd rd th pm am mg ml kg cm mm ft lb oz hr yo yr mo wk km hz kb mb gb".split()
)
_CAPITAL_WORDS = frozenset(
    "AND FOR THE WAS HAS NOT ARE BUT ALL ANY HER HIS SHE HIM WHO HAD CAN MAY NEW OLD OUT OFF ONE TWO"
    " YES END DAY DUE SEE SET NHS GPS MUM DAD BOY MEN AGE PER VIA TEL DOB".split()
)
_MONTHS = frozenset(map(str.upper, SHORT_MONTHS))
_OCR_POSTCODE = re.compile(
    r"[A-Z]{1,2}[\dOIl][\dOIlA-Z]? ?[\dOIlSZB][A-Z]{2}|(?:[A-Z]{1,2}|[a-z]{1,2})\d\d ?[\dOIlSZBizos][A-Za-z]{2}"
    r"|(?:[A-Z]{1,2}|[a-z]{1,2})\d[lOIS] ?[\dOIlSZB][A-Za-z]{2}"
)
_DIGITS_AS_CAPITALS = str.maketrans("0158", "OLSB")
_DIGITS_AS_SMALL_LETTERS = str.maketrans("0158", "olsb")
_TWO_LETTER_WORDS = frozenset(["as", "on", "at", "in", "of", "to", "by", "no", "is", "or"])
_POSTCODE_AREAS = frozenset(
    """AB AL B BA BB BD BH BL BN BR BS BT CA CB CF CH CM CO CR CT CV CW DA DD DE DG DH DL DN DT DY E EC EH EN EX FK
    FY G GL GU GY HA HD HG HP HR HS HU HX IG IM IP IV JE KA KT KW KY L LA LD LE LL LN LS LU M ME MK ML N NE NG NN NP
    NR NW OL OX PA PE PH PL PO PR RG RH RM S SA SE SG SK SL SM SN SO SP SR SS ST SW SY TA TD TF TN TQ TR TS TW UB W
    WA WC WD WF WN WR WS WV YO ZE ZZ""".split()
)


def in_postcode_area(code: str) -> bool:
    """Return whether a code begins with letters that some postcode begins with."""
    return (code[:2] if code[1:2].isalpha() else code[:1]) in _POSTCODE_AREAS


def _ends_in_no_unit(value: str) -> bool:
    return value[-2:] not in _UNITS


def _may_be_nino(value: str) -> bool:
    return value[:2].isupper() or (
        value[:2] not in _TWO_LETTER_WORDS and value[-1] in "abcd0123456789"
    )


def _starts_with_surname(value: str) -> bool:
    """Return whether five signs are a surname, filled up with nines. A scan may misread one."""
    surname = value[:5].rstrip("9")
    return value[0].isalpha() and sum(map(str.isdigit, surname)) <= 1 < len(surname)


# Forms, genes, blood tests and provisions that are written like a plate.
_NO_PLATES = frozenset(
    """FP10MDA FP10HNC FP10PCD FP10REC HBA1C FPR3A CPR3A SCN1A SCN2A SCN3A SCN4A SCN5A SCN8A SCN9A KMT2A KMT2B KMT2D UBE3A UBE3B ATP7A
    ATP7B HNF1A HNF1B HNF4A MYO5A MYO7A KIF1A KDM5C KDM6A SMC1A CYP2C CYP2D S2MHA S3MHA S4MHA S5MHA S17MHA S17CIN S47ENQ S20CLA S20LAC S18GBH
    S20GBH S47ABH S39CJA S31MCA""".split()
)


def _may_be_plate(value: str) -> bool:
    spaced = value.split()
    if "".join(spaced) in _NO_PLATES:
        return False
    return not (len(spaced) == 2 and spaced[1] in _CAPITAL_WORDS)


def _is_misread_plate(value: str) -> bool:
    """Return whether each character that is out of place is one that a poor scan mistakes."""
    number, letters = value[2:4], value[-3:]
    return not set(number) - set("0123456789loOsSB") and not set(letters) & set("234679")


def _is_misread_court_number(value: str) -> bool:
    return value[1] in "58015" or (value[1].isalpha() and value[5] in "SOIBZ")


def _is_network_address(value: str) -> bool:
    here = value.startswith(("127.", "0."))
    return not here and all(int(part) < 256 for part in value.split("."))


def _is_no_span_of_years(value: str) -> bool:
    first, _, last = value.partition("/")
    return not (len(first) == 4 and first[:2] in {"18", "19", "20"} and int(last) < 99)


def _starts_with_one_year(value: str) -> bool:
    return value[:2] == "20" and value[5:7] not in {"19", "20"}


def _is_west_yorkshire_crime(value: str) -> bool:
    return value[:2] == "13" and value[2] in "012"


def _is_dated_log(value: str) -> bool:
    number, month, _ = re.split(r"([A-Z]+)", value)
    return month in _MONTHS and len(number) > 2  # more digits than a day has


def _has_staff_prefix(value: str) -> bool:
    return re.sub(r"[^A-Z]", "", value) in _STAFF_PREFIX


def _may_be_reference(value: str) -> bool:
    """Return whether letters and digits are more than a standard, or a word with a year."""
    number = _keep_digits(value)
    if len(number) < 4 or value.startswith(("ISO", "COVID", "BS", "EN", "ICD")):
        return False
    return not (len(number) == 4 and number[:2] in {"19", "20"})


def _has_police_serial(value: str) -> bool:
    number = _keep_digits(value)
    return len(number) > 4 or passes_pnc_check(value) or passes_cro_check(value)


def _may_be_cro(value: str) -> bool:
    return (not value[0].isalpha() or value.startswith("SF")) and _has_police_serial(value)


def _is_in_one_cell(value: str) -> bool:
    return "\t" not in value  # a date of birth and the telephone number beside it


def _is_amex(value: str) -> bool:
    return value[:2] in {"34", "37"}


def _is_no_date(value: str) -> bool:
    day, month, _ = value.split("-")
    return int(month) > 12 or int(day) > 31


def _is_girobank(value: str) -> bool:
    return value.startswith("GIR")


def _is_misread_postcode(value: str) -> bool:
    known = in_postcode_area(value.upper()) and any(map(str.isdigit, value))
    return known and bool(_OCR_POSTCODE.fullmatch(value))


def _has_misread_area(value: str) -> bool:
    """Return whether a digit in front is the first letter of a postcode area, misread."""
    return in_postcode_area(value.translate(_DIGITS_AS_CAPITALS))


def _has_postcode_area(value: str) -> bool:
    return _ends_in_no_unit(value) and in_postcode_area(value.upper())


def _read_as_word(value: str) -> str | None:
    """Return the word that this is if a scan read its letters as digits: "ca11ed"."""
    return value.translate(_DIGITS_AS_SMALL_LETTERS) if value.islower() else None


def _starts_with_no_word(value: str) -> bool:
    """Return whether a plate in small letters is not a count after a word: "at 10 the"."""
    return value[:2] not in _TWO_LETTER_WORDS


def _take_last_letters(value: str) -> str:
    return value[-3:]


# -- The table

# "log 212 of 8 Jan": calls are numbered anew each day. The detector marks the day as a date.
_OF_DAY = r"\d{1,5} of (?:\d{2}[A-Z]{3}\d{2,4}|\d{1,2}(?:st|nd|rd|th)(?! [A-Za-z]{3})|\d{1,2}[/.]\d{1,2}(?:[/.]\d{2,4})?|\d{1,2}(?:st|nd|rd|th)? [A-Za-z][a-z]{2,8}(?: \d{4})?)"
# A local number has no area code: "555965", "555965 or 555966".
_TELEPHONE = r"[+(]?\d[\d \-().]{5,16}\d|\d{6}(?:(?: or |/|, )\d{6})*"
_OF_A_LEARNER = r"\d{5}\n\d{5}|\d[\d ]{4,12}\d"
_REFERENCE = r"(?:[A-Z]{1,8}[/\- ]?)?[A-Z0-9]*\d[A-Z0-9]*(?:[/\-][A-Z0-9]+){0,4}(?<=[A-Z0-9]{2})"

ACCESS_CODE = Kind(label="password or code", category="device")
"""Its value may be any word, so the detector ``access_codes`` has its cues."""

# Where two rows fit equally well, the earlier one wins: a register's "crime URN" is a crime
# reference, and not a police reference.
KINDS: tuple[Kind, ...] = (
    # -- Health
    Kind(
        label="NHS number",
        category="health-number",
        register_types=("nhs",),
        page_name="NHS number",
        plug_in_entities=("UK_NHS",),
        shapes=(
            Shape(r"999[ .\-/]{0,2}999[ .\-/]{0,2}9999", 0.62, check=passes_nhs_check, passed=0.97),
            Shape(r"999[ \n]999[ \n]9999", 0.2, check=passes_nhs_check, passed=0.93),
        ),
        cues=(
            Cue(
                clear_words=("nhs", "chi", "h&c", "hsc"),
                words=("nhs patient", "health and care"),
                value=r"\d{6}\n\d{4}(?!\d)|(?=(?:[0-9OolISB][ .\-/]{0,2}){6})[0-9OolISB]{1,4}(?:[ .\-/]{0,2}[0-9OolISB]{1,4}){1,9}",
                confidence=0.95,
            ),
        ),
    ),
    Kind(
        label="CHI number",
        category="health-number",
        register_types=("chi",),
    ),
    Kind(
        label="hospital number",
        category="health-number",
        register_types=("hospital", "mrn"),
        cues=(
            Cue(
                clear_words=("mrn",),
                words=(
                    "hospital", "hosp", "unit", "patient", "medical record", "emis", "systmone",
                    "system one", "rio", "k", "district", "casenote", "case note",
                ),
                value=r"[A-Z]{0,3}[ \-]?\d{4,10}[A-Z]?",
                confidence=0.9,
                may_be_time=True,  # "SCENE 1411   HOSP 1449"
            ),
        ),
    ),
    Kind(
        label="laboratory number",
        category="health-number",
        cues=(
            Cue(
                words=(
                    "lab", "laboratory", "specimen", "sample", "accession", "histology",
                    "pathology", "pm", "post-mortem", "autopsy", "study",
                ),
                value=r"[A-Z]{0,3}[ \-]?\d{2,4}[./\-]\d{3,8}|[A-Z]{0,3}[ \-]?\d{4,10}",
                confidence=0.9,
            ),
        ),
    ),
    # -- Education
    Kind(
        label="UPN",
        category="education-number",
        register_types=("upn",),
        page_name="Unique pupil number",
        shapes=(Shape(r"[Aa][ \-]?999[ \-]?9999[ \-]?99[ \-]?99[ \-]?[9Aa]", 0.85, check=passes_upn_check, passed=0.98, unmistakable=True),),
        cues=(
            Cue(
                clear_words=("upn",),
                words=("unique pupil", "former upn"),
                value=r"[A-Za-z]?[ ]?\d[\d \-]{8,15}[A-Za-z]?",
                confidence=0.95,
            ),
        ),
    ),
    Kind(
        label="ULN",
        category="education-number",
        register_types=("uln",),
        shapes=(Shape(r"9{10}", 0.6, check=passes_uln_check, passed=0.9),),
        cues=(
            Cue(
                clear_words=("uln",),
                words=("unique learner", "learner"),
                value=_OF_A_LEARNER,
                confidence=0.98,
            ),
        ),
    ),
    Kind(
        label="pupil number",
        category="education-number",
        cues=(Cue(words=("candidate", "pupil"), value=_OF_A_LEARNER, confidence=0.98),),
    ),
    # -- The state
    Kind(
        label="National Insurance number",
        category="state-number",
        register_types=("nino", "insurance"),
        page_name="National Insurance number",
        plug_in_entities=("UK_NINO",),
        shapes=(Shape(r"(?:AA[ \-.]?99[ \-.]?99[ \-.]?99(?:[ \-.]?A)?|aa ?99 ?99 ?99(?: ?a)?)", 0.8, check=passes_nino_check, passed=0.93, fits=_may_be_nino),),
        cues=(
            Cue(
                clear_words=("nino", "national insurance"),
                words=("ni", "nat ins", "n.i"),
                value=r"[A-Za-z]{2}[ \-.\n]?\d[\d \-.\n]{4,9}[A-Da-d]?|TN\d{6}[A-Z]?",
                confidence=0.95,
            ),
        ),
    ),
    Kind(
        label="passport number",
        category="state-number",
        register_types=("passport",),
        plug_in_entities=("UK_PASSPORT",),
        cues=(
            Cue(
                clear_words=("passport", "brp"),
                words=(
                    "arc", "biometric residence permit", "residence permit", "travel document",
                    "visa",
                ),
                value=r"[A-Z]{0,3}[ \-/]?\d[\d \-/]{5,10}[A-Z]?",
                confidence=0.94,
            ),
        ),
    ),
    Kind(
        label="Home Office reference",
        category="state-number",
        shapes=(Shape(r"A9{7}", 0.7),),
        cues=(
            Cue(
                words=("home office", "ho", "cid", "asylum", "nass", "case owner", "immigration"),
                value=r"[A-Z]{0,2}\d{6,8}(?:/\d{1,3})?",
                confidence=0.92,
            ),
        ),
    ),
    Kind(
        label="driving licence number",
        category="state-number",
        register_types=("driving",),
        plug_in_entities=("UK_DRIVING_LICENCE",),
        shapes=(Shape(r"[Aa9]{5}[ \-]?9{6}[ \-]?[Aa9]{2}[ \-]?[9A][Aa]{2}(?: ?99)?", 0.95, fits=_starts_with_surname, unmistakable=True),),
        cues=(
            Cue(
                words=(
                    "driving licence", "driving license", "driver", "drivers", "driver's",
                    "licence", "license", "dvla",
                ),
                value=r"[A-Za-z9]{2,5}[ \-\n]?\d{6}[ \-\n]?[A-Za-z0-9]{2,7}(?: \d{2})?",
                confidence=0.94,
            ),
        ),
    ),
    Kind(
        label="offender number",
        category="state-number",
        cues=(
            Cue(
                clear_words=("crn",),
                words=("delius", "nomis", "probation", "prison"),
                value=r"[A-Z]{0,3}\d{4,7}[A-Z]{0,2}|\d{2,6}/\d{2,6}",
                confidence=0.9,
            ),
        ),
    ),
    # -- Police
    Kind(
        label="PNC number",
        category="police-number",
        register_types=("pnc",),
        page_name="Police National Computer number",
        shapes=(Shape(r"(?:99)?99/9{1,7}[Aa]", 0.85, check=passes_pnc_check, passed=0.97, fits=_has_police_serial, unmistakable=True),),
        cues=(
            Cue(
                clear_words=("pnc", "pncid"),
                value=r"\d{2,4}[ /]?\d{1,7} ?[A-Za-z]?",
                confidence=0.95,
            ),
        ),
    ),
    Kind(
        label="CRO number",
        category="police-number",
        register_types=("cro",),
        shapes=(Shape(r"(?:AA ?99/9{1,6}|9{1,6}/99) ?A", 0.85, check=passes_cro_check, passed=0.97, fits=_may_be_cro),),
        cues=(
            Cue(
                clear_words=("cro",),
                value=r"(?:SF)?\d{1,6}/?\d{1,6}[A-Z]?",
                confidence=0.95,
            ),
        ),
    ),
    Kind(
        label="crime reference",
        category="police-number",
        register_types=("crime",),
        shapes=(
            Shape(r"9{11}", 0.8, fits=_is_west_yorkshire_crime),
            Shape(r"9{7}/99", 0.85),
            Shape(r"99/9{5,8}/99", 0.9),
            Shape(r"9{1,6}[/ ]?9{1,2}AAA9{2,4}", 0.9, fits=_is_dated_log),
        ),
        cues=(
            Cue(
                words=(
                    "crime", "crimed", "crime report", "incident", "inc", "misper", "mfh", "niche",
                    "occurrence", "occ", "niche occurrence", "athena", "police", "urn", "custody",
                    "custody record", "op", "connect", "holmes", "intel", "intelligence", "vpa",
                    "ppn", "dash", "merlin", "cris", "report", "exhibit", "bail", "warrant",
                ),
                value=_OF_DAY + r"|[A-Z]{0,5}[ \-/]{0,2}\d[\dA-Z]*(?:[/\-][A-Z0-9]+){0,4}(?<=[0-9A-Z]{2})",
                confidence=0.88,
            ),
            Cue(
                words=("cad", "log", "storm", "incident log", "police log", "stormlog"),
                value=_OF_DAY + r"|[A-Z]{0,4}[ \-]?\d{2,8}(?:[/\- ]?\d{1,2}(?i:[A-Z]{3})\d{2,4}|[/\-][A-Z0-9]{1,8}){0,3}",
                confidence=0.9,
                short=True,
            ),
        ),
    ),
    Kind(
        label="arrest summons number",
        category="police-number",
        register_types=("asn",),
        shapes=(Shape(r"99/?[9A]{4}/?[9A]{2}/?9{1,11}A", 0.75, check=passes_asn_check, passed=0.97),),
        cues=(
            Cue(
                clear_words=("asn",),
                words=("arrest summons", "arrest/summons"),
                value=r"\d{2}[0-9A-Z/ ]{6,22}[A-Z]?",
                confidence=0.95,
            ),
        ),
    ),
    Kind(
        label="police reference",
        category="police-number",
        register_types=("urn",),
        shapes=(
            Shape(r"99(?:AA|A9|9A)9{7}", 0.88),
            Shape(r"99(?:[ /\-]?AA[ /\-]9{3,6}[ /\-]| / AA / 9{3,6} / )99", 0.9),
        ),
    ),
    Kind(
        label="prison number",
        category="police-number",
        shapes=(Shape(r"A9999AA", 0.88),),
    ),
    Kind(
        label="call sign",
        category="police-number",
        cues=(
            Cue(
                words=(
                    "operator", "call handler", "veh", "fleet", "callsign", "call sign",
                    "call-sign",
                ),
                value=r"[A-Z]{0,3}\d{2,6}",
                confidence=0.8,
                short=True,
            ),
        ),
    ),
    # -- Courts
    Kind(
        label="court number",
        category="court-number",
        register_types=("court",),
        shapes=(
            Shape(r"AA99A9{5}", 0.95, unmistakable=True),
            Shape(r"[Aa]{2}99[Aa]9{5}", 0.8),
            Shape(r"AA99AA9{4}|A999A9{5}", 0.7, fits=_is_misread_court_number),
            Shape(r"9{4}[ \-\n]9{4}[ \-\n]9{4}[ \-\n]9{4}", 0.9, check=passes_luhn_check, passed=0.96),
        ),
        cues=(
            Cue(
                words=(
                    "court", "claim", "case no", "application", "applications", "appl", "docket",
                    "proceedings", "petition", "indictment", "family court", "familyman",
                ),
                value=r"\d{1,6}/\d{2,4}|[A-Z]{0,3} ?\d{1,7}(?:[/\-]\d{2,4})?(?:[A-Z]?\d{3,6})?(?<=\d{3})",
                confidence=0.85,
            ),
        ),
    ),
    Kind(
        label="application number",
        category="court-number",
        shapes=(Shape(r"9{4,6}/99", 0.85, fits=_is_no_span_of_years),),
    ),
    # -- Cases and reviews
    Kind(
        label="case number",
        category="case-number",
        register_types=("case", "lcs", "mosaic"),
        cues=(
            Cue(
                words=(
                    "lcs", "ics", "mosaic", "liquidlogic", "liquid logic", "carefirst",
                    "care first", "pid", "person", "client", "swis", "azeus", "ssid", "paris",
                    "capita", "synergy", "ehm", "early help", "eclipse", "caseload", "social care",
                    "service user", "record", "file", "case", "child", "family", "cpoms",
                    "myconcern", "mos", "swift", "protocol", "household",
                ),
                value=r"[A-Z]{2,6}(?:/[A-Z]{2,8}){1,2}/\d{1,6}|\d{1,6}/\d{2,6}(?:/\d{1,6})?|(?:[A-Z]{1,4}[ \-/]?)?\d{4,10}",
                confidence=0.9,
            ),
        ),
    ),
    Kind(
        label="review reference",
        category="case-number",
        cues=(
            Cue(
                words=(
                    "sin", "cdop", "steis", "strategic executive", "lado", "marac", "mappa",
                    "datix", "ulysses", "psirf", "lscp", "cscpr", "cspr", "lcspr", "dhr", "sar",
                    "ncmd", "ecdop", "ehcp", "mash", "camhs", "complaint", "referral",
                    "safeguarding", "notification", "leder", "learning review",
                ),
                value=_REFERENCE,
                confidence=0.88,
            ),
        ),
    ),
    Kind(
        label="incident reference",
        category="case-number",
        shapes=(Shape(r"9999/9{3,6}", 0.75, fits=_starts_with_one_year, wary=True),),
    ),
    Kind(
        label="reference number",
        category="case-number",
        plug_in_entities=("ID",),
        shapes=(Shape(r"(?:A{1,5}[/\-]?9{4,}A{0,3}|A{2,6}(?:[/\-][A9]{1,8}){1,4}|9{2,4}/A{1,6}(?:/[A9]{1,8}){1,3}|9{2,4}A{2,4}9{4,8}|A{0,4}99[/\-]9{5,8})(?![/\-][Aa9])", 0.5, fits=_may_be_reference, wary=True),),
    ),
    Kind(
        label="reference",
        category="case-number",
        cues=(
            Cue(
                clear_words=("our ref", "your ref"),
                words=(
                    "ref", "reference", "id", "identifier", "code", "booking", "voucher", "ticket",
                    "invoice", "receipt", "membership", "parcel", "tracking",
                ),
                value=_REFERENCE,
                confidence=0.88,
            ),
            Cue(
                words=(
                    "job", "repair", "works order", "work order", "order", "prf", "epcr", "crew",
                    "goc", "emd", "rrv", "pnb", "pocket book", "notebook",
                ),
                value=r"[A-Z]{0,4}[/-]?\d{2,8}(?:-\d{4,8})?",
                confidence=0.6,
                short=True,
            ),
        ),
    ),
    Kind(
        label="number",
        category="case-number",
        shapes=(Shape(r"(?<![.,])9{7,18}(?![.,]9)", 0.45, wary=True),),
    ),
    # -- Staff
    Kind(
        label="professional registration",
        category="staff-number",
        shapes=(
            Shape(r"99A9999A", 0.93),
            Shape(r"A{2,3} ?9{4,6}", 0.85, fits=_has_staff_prefix),
        ),
        cues=(
            Cue(
                words=("swe", "social work england", "sw"),
                value=r"(?:[S5]W)? ?\d{3,6}",
                confidence=0.93,
            ),
            Cue(
                words=("nmc", "pin", "nmc pin"),
                value=r"\d{2}[A-Z]\d{4}[A-Z]|\d{4,8}[A-Z]?",
                confidence=0.92,
            ),
            Cue(
                words=(
                    "gmc", "gdc", "gphc", "trn", "teacher", "teacher ref", "teacher reference",
                    "qts", "hcpc", "bacp", "sra", "goc", "gosc",
                ),
                value=r"[A-Z]{0,3} ?\d{5,7}|\d{2}/\d{5}",
                confidence=0.93,
            ),
        ),
    ),
    Kind(
        label="staff number",
        category="staff-number",
        cues=(
            Cue(
                words=(
                    "staff", "employee", "payroll", "badge", "assignment", "phv", "taxi", "hackney",
                ),
                value=r"[A-Z]{0,2}\d{3,8}",
                confidence=0.9,
            ),
        ),
    ),
    Kind(
        label="collar number",
        category="staff-number",
        cues=(
            Cue(
                words=(
                    "pc", "csi", "wpc", "pcso", "dc", "wdc", "ps", "ds", "sgt", "sergeant", "insp",
                    "inspector", "di", "dci", "constable", "sc", "tdc", "collar", "shoulder",
                    "epaulette", "warrant card", "fin",
                ),
                value=r"[A-Z]{0,2}\d{2,5}|\d{2,5} ?[A-Z]{2}",
                confidence=0.88,
                short=True,
            ),
        ),
    ),
    # -- Vehicles
    Kind(
        label="vehicle registration",
        category="vehicle",
        register_types=("vrm", "vehicle"),
        plug_in_entities=("UK_VEHICLE_REGISTRATION",),
        shapes=(
            Shape(r"AA99[ \-\n]?AAA", 0.93, fits=_may_be_plate, unmistakable=True),
            Shape(r"aa99 ?aaa", 0.6, fits=_starts_with_no_word, as_word=_take_last_letters),
            Shape(r"AA99[ \-\n]?(?:A9A|AA9)", 0.6, fits=_is_misread_plate),
            Shape(r"AA(?:9a|a9)[ \-\n]?AAA", 0.6, fits=_is_misread_plate),
            Shape(r"(?:A9{1,3}[ \-]?AAA|AAA[ \-]?9{1,3}A)", 0.7, fits=_may_be_plate),
        ),
        cues=(
            Cue(
                words=(
                    "vrm", "vrn", "reg", "registration", "index", "plate", "number plate",
                    "vehicle", "vehicle reg", "car reg", "car registration",
                ),
                value=r"[A-Z]{1,2} \d{2,3} [A-Z]{3}|[A-Za-z]{1,3}\d{1,4}(?:[ \-]?[A-Za-z]{1,3})?|\d{1,4}(?: ?[A-Z]{1,3}|[a-z]{1,3})|[A-Z]{1,3} \d{1,4}",
                confidence=0.88,
            ),
            Cue(
                words=("letters", "starting", "starts", "beginning", "begins", "partial"),
                value=r"[A-Z]{2}\d{2}",
                confidence=0.7,
            ),
        ),
    ),
    # -- Money
    Kind(
        label="account number",
        category="financial",
        register_types=("iban", "account"),
        plug_in_entities=("IBAN_CODE", "CRYPTO"),
        shapes=(Shape(r"[Aa]{2}99[ \n]?(?:[A9]{4}[ \n]?){2,7}[A9]{1,4}", 0.6, check=passes_iban_check, passed=0.98, unmistakable=True),),
        cues=(
            Cue(
                words=("account", "acc", "acct", "a/c", "bank", "iban", "roll", "building society"),
                value=r"\d[\d ]{5,10}\d(?:-\d{1,3})?",
                confidence=0.92,
            ),
        ),
    ),
    Kind(
        label="sort code",
        category="financial",
        shapes=(Shape(r"99-99-99", 0.5, fits=_is_no_date),),
        cues=(
            Cue(
                words=("sort code", "sortcode", "s/c", "sort"),
                value=r"\d{2}[ \-\n]?\d{2}[ \-\n]?\d{2}",
                confidence=0.96,
            ),
        ),
    ),
    Kind(
        label="sort code and account",
        category="financial",
        shapes=(Shape(r"99-99-99[ /]{1,3}9{8}", 0.93, unmistakable=True),),
    ),
    Kind(
        label="card number",
        category="financial",
        register_types=("card",),
        plug_in_entities=("CREDIT_CARD",),
        shapes=(
            Shape(r"(?:9{4}[ \-]?){3}9{1,7}", 0.55, check=passes_luhn_check, passed=0.93, fits=_is_in_one_cell),
            Shape(r"9{4}[ \-]?9{6}[ \-]?9{5}", 0.6, check=passes_luhn_check, passed=0.93, fits=_is_amex),
        ),
        cues=(
            Cue(
                words=("card", "debit card", "credit card", "amex", "visa card"),
                value=r"\d[\d \-\n]{11,20}\d",
                confidence=0.97,
            ),
        ),
    ),
    # -- Devices and telephones
    ACCESS_CODE,
    Kind(
        label="device number",
        category="device",
        register_types=("imei",),
        shapes=(Shape(r"99[ \-]?9{6}[ \-]?9{6}[ \-]?9", 0.6, check=passes_luhn_check, passed=0.9),),
        cues=(
            Cue(
                words=("imei", "meid"),
                value=r"\d[\d \-\n]{12,18}\d",
                confidence=0.97,
            ),
        ),
    ),
    Kind(
        label="network address",
        category="device",
        plug_in_entities=("IP_ADDRESS",),
        shapes=(Shape(r"(?<!9\.)9{1,3}\.9{1,3}\.9{1,3}\.9{1,3}(?!\.9)", 0.9, fits=_is_network_address, wary=True, unmistakable=True),),
    ),
    Kind(
        label="telephone number",
        category="phone",
        plug_in_entities=("PHONE_NUMBER", "PHONE"),
        cues=(
            Cue(
                clear_words=("tel", "telephone", "phone", "mob", "mobile", "fax", "whatsapp"),
                words=(
                    "landline", "tel/fax", "tel home", "tel work", "telephone home",
                    "telephone work", "phone home", "phone work",
                ),
                value=_TELEPHONE + r"|\d{5}",
                confidence=0.92,
            ),
            # These are everyday words too, so five figures after them may be a count.
            Cue(
                words=("ph", "contact", "call", "text", "ring", "t", "m"),
                value=_TELEPHONE,
                confidence=0.92,
            ),
            Cue(
                words=(
                    "bleep", "bleeped", "pager", "ext", "extn", "extension", "dect", "ending",
                    "no ends", "number ends", "nhs ends", "phone ends", "mobile ends", "mob ends",
                    "card ends", "last four", "last four digits",
                ),
                value=r"\d{3,6}",
                confidence=0.85,
                short=True,
            ),
        ),
    ),
    # -- Places
    Kind(
        label="property reference",
        category="address",
        cues=(
            Cue(
                words=("uprn", "usrn", "property ref", "property reference", "property"),
                value=r"\d{5,12}",
                confidence=0.95,
            ),
        ),
    ),
    Kind(
        label="grid reference",
        category="place",
        cues=(
            Cue(
                words=("grid ref", "grid reference", "os grid", "grid"),
                value=r"[A-Z]{2} ?\d{2,5} ?\d{2,5}",
                confidence=0.9,
            ),
        ),
    ),
    Kind(
        label="coordinates",
        category="address",
        cues=(
            Cue(
                words=("lat", "latitude", "lon", "lng", "longitude"),
                value=r"\d{1,3}\.\d{3,16}",
                confidence=0.9,
            ),
        ),
    ),
    Kind(
        label="postcode",
        category="postcode",
        plug_in_entities=("UK_POSTCODE",),
        shapes=(
            Shape(r"A{1,2}9[A9]?[ \n]{0,2}9AA", 0.96, fits=_has_postcode_area, as_word=_read_as_word, unmistakable=True),
            Shape(r"A{1,2}9[A9]?-9AA", 0.8, fits=_has_postcode_area, as_word=_read_as_word, unmistakable=True),
            Shape(r"A{1,2}9[A9]?[ ]{0,2}9AA", 0.6, unmistakable=True),
            Shape(r"[Aa]{1,2}9[Aa9]?[ ]{1,2}9[Aa]{2}", 0.82, fits=_ends_in_no_unit, unmistakable=True),
            Shape(r"a{1,2}9{1,2}a?9aa", 0.75, fits=_has_postcode_area, as_word=_read_as_word, unmistakable=True),
            Shape(r"AAA ?9AA", 0.96, fits=_is_girobank, unmistakable=True),
            Shape(r"[Aa]{1,2}[Aa9]{1,2} ?[9Aa][Aa]{2}", 0.75, fits=_is_misread_postcode, as_word=_read_as_word, unmistakable=True),
            Shape(r"9A9{1,2} ?9AA", 0.75, fits=_has_misread_area, unmistakable=True),
        ),
        cues=(
            Cue(
                clear_words=("post code", "postcode"),
                words=("postal code",),
                value=r"[A-Za-z]{1,2}\d[A-Za-z\d]?(?: ?[0-9OI][A-Za-z]{2})?",
                confidence=0.95,
            ),
        ),
    ),
)  # fmt: skip
