"""The age of an injury that is given beside it: "A healing fracture, 10 days old, was seen".

Nothing but the injury and its place on the body may stand in the clause before the age. With any
other word there, such as "baby with", the age may be a person's.
"""

import re

_INJURY = (
    r"(?:bruis(?:es?|ing)|fractures?|injur(?:y|ies)|wounds?|burns?|scalds?|scars?|bleeds?"
    r"|h(?:a)?emorrhages?|h(?:a)?ematomas?|lesions?|callus)"
)
_BODY = (
    r"(?:ribs?|skull|femur|tibia|fibula|humerus|radius|ulna|clavicle|bones?|spine|arms?|forearms?"
    r"|legs?|thighs?|shins?|knees?|ankles?|wrists?|elbows?|shoulders?|hands?|foot|feet|fingers?"
    r"|toes?|head|forehead|face|cheeks?|jaw|ears?|eyes?|lips?|neck|chest|back|abdomen|buttocks?)"
)
_DESCRIBES = (
    rf"(?:{_BODY}|an?|the|his|her|both|two|three|four|several|multiple|further|and|left|right"
    r"|upper|lower|\d\d?(?:st|nd|rd|th)|healing|healed|old|older|fading|yellow|brown|purple|small"
    r"|large|spiral|linear|metaphyseal|parietal|subdural|retinal|posterior|anterior|(?:bi)?lateral)"
)
_DATED = r"(?:thought|estimated|believed|judged|considered|likely) (?:to be|at|as)"
_ROUGHLY = r"(?:about|around|approximately|between|probably|at least|up to|(?:less|more) than)"
_BESIDE = re.compile(
    r"(?i)(?:\A|[.;:\n\t] ?|\b(?:show(?:s|ed|ing)|reveal(?:s|ed)|identified|confirm(?:s|ed)"
    r"|there (?:is|are|was|were)|(?P<owned>ha[sd]|sustained)) )"
    rf"(?P<described>(?:{_DESCRIBES}\s){{0,6}}){_INJURY}"
    rf"(?:\s(?:of|to|on)\s(?:{_DESCRIBES},?\s){{0,8}}{_BODY})?"
    rf"(?:,\s|\s\(|\s-\s|\s(?={_DATED}|which))"
    rf"(?P<dated>which (?:is|are|was|were)\s(?:{_DATED}\s)?|{_DATED}\s)?(?:{_ROUGHLY}\s)?\Z"
)
_RANGE = re.compile(r"\w+(?:-| to | or | and )\d")
_SINGLED_OUT = re.compile(r"(?i)\b(?:an?|the|healing|healed|fading)\s")
_BEFORE_INJURY = re.compile(rf"(?i) (?:{_DESCRIBES} ){{0,3}}{_INJURY}\b")
_ARTICLE = re.compile(r"(?i)\ban? \Z")
_CLAUSE = 160  # characters


def is_injurys_age(text: str, start: int, end: int) -> bool:
    """Return whether an age such as "10 days old" is surely that of an injury beside it."""
    if not text.endswith("old", start, end):
        return False  # "a fracture, aged 3 weeks" says when the child had it
    first = max(0, start - _CLAUSE)
    following = _BEFORE_INJURY.match(text, end)
    if following and _ARTICLE.search(text, first, start):
        # "a 10 day old fracture", but not "a 10 day old bruising easily"
        return not following[0].endswith(("ing", "s"))
    beside = _BESIDE.search(text, first, start)
    if beside is None:
        return False
    if beside["dated"] or beside["owned"]:
        return bool(beside["dated"])  # "She had a fracture, 10 days old" may be either
    # A referral's "Bruising, 6 weeks old, not mobile" gives the baby's age.
    return bool(_SINGLED_OUT.search(beside["described"]) or _RANGE.match(text, start))
