"""What a serious incident notification asks, in its order, and whose death or harm it can be about.

The Department for Education publishes no list of the form's fields. These follow the service's
start page and the breakdowns of its statistics. Every question may stay open for now.
"""

from collections.abc import Iterable, Mapping
from datetime import date

from services.intake.domain.case_records import YES_NO, Field, FieldType, Options, Values
from services.intake.domain.deadlines.facts import FactKind

CHILDREN_IN_FULL = 4
"""The form takes so many children's details, and the others in one text."""
ADULT, OLDEST_CARE_LEAVER = 18, 24
CARE_LEAVER = "care-leaver-death"
BY_MISTAKE = "mistake"
"""The part of a child whom a record from 0.7.0 or earlier leaves out of the notification."""
PARENTS_HINT = "One on each line. For example, Mother: Jo Bloggs, 27/3/1995, 1 High Street, AB1 2CD"
SIBLINGS_HINT = "One on each line. For example, Brother: Sam Bloggs, 27/3/2020, safe with an aunt"

_TEXT, _ONE, _MANY, _DAY = FieldType.TEXT, FieldType.CHOICE, FieldType.CHOICES, FieldType.DAY
_KNOWN = (*YES_NO, ("not-known", "Not known"))
_ELSEWHERE = "Check this: it may not be the authority that notifies"
_REVIEW = "Goes to the Panel. A rapid review follows"
_NO_REVIEW = "Goes to the Secretary of State and Ofsted. No rapid review follows"


def _options(*words: str) -> Options:
    return tuple((one.lower().replace(" ", "-"), one) for one in words)


NOTIFICATION_FACTS: Mapping[str, FactKind] = {
    "death": FactKind.SERIOUS_INCIDENT,
    "serious-harm": FactKind.SERIOUS_INCIDENT,
    "outside-england": FactKind.SERIOUS_INCIDENT,
    "looked-after-death": FactKind.DEATH_WITHOUT_REVIEW,
    CARE_LEAVER: FactKind.DEATH_WITHOUT_REVIEW,
}

NOTIFIER = (
    Field("name", "Name of the person who notifies"),
    Field("post", "Their job title"),
    Field("authority", "Local authority"),
    Field("phone", "Telephone number"),
    Field("email", "Email address", is_email=True),
)

AWARENESS = (
    Field("who", "Which officer of the local authority first knew?", hint="Name and job title"),
    Field("how", "How did they learn of it?", hint="For example, a call from the police"),
)

NOTIFICATION_KIND = (
    Field(
        "kind",
        "What is being notified?",
        _ONE,
        "Choose what is being notified",
        options=(
            ("death", "A child died, and abuse or neglect is known or suspected", _REVIEW),
            (
                "serious-harm",
                "Serious harm, and abuse or neglect of a child is known or suspected",
                f"Also where a child seriously harmed somebody else. {_REVIEW}",
            ),
            (
                "outside-england",
                "A child who lives in the area died or was seriously harmed outside England",
                f"Abuse or neglect is known or suspected. {_REVIEW}",
            ),
            (
                "looked-after-death",
                "A looked-after child died, and no abuse or neglect is known or suspected",
                _NO_REVIEW,
            ),
            (
                CARE_LEAVER,
                "A care leaver aged 24 or under died",
                f"{_NO_REVIEW}. Under 18 with abuse or neglect suspected? Choose the first answer",
            ),
        ),
    ),
    Field("suicide", "Is suicide suspected?", _ONE, options=_KNOWN),
)

INCIDENT = (
    Field(
        "happened_on",
        "Date of the incident",
        _DAY,
        hint="Ages are worked out for this day. If you are not sure, give your best estimate",
    ),
    Field("time", "Time, or how sure the date is", hint="For example, about 10pm"),
    Field(
        "place",
        "Kind of place",
        _ONE,
        options=_options(
            "Family home",
            "Another home",
            "Placement",
            "School or nursery",
            "Hospital",
            "Public place",
            "Online",
            "Somewhere else",
            "Not known",
        ),
    ),
    Field("address", "Address or area of the incident"),
    Field("authority", "Local authority where it happened", hint=_ELSEWHERE),
    Field("home_authority", "Local authority where the child lives", hint=_ELSEWHERE),
    Field("description", "What happened?", _TEXT, hint="Say what is known, and from whom"),
    Field("cause", "Cause of death or harm, if known"),
    Field(
        "abuse",
        "Abuse or neglect known or suspected",
        _MANY,
        options=_options("Neglect", "Physical abuse", "Sexual abuse", "Emotional abuse"),
    ),
    Field(
        "factors",
        "Other factors",
        _MANY,
        options=_options(
            "Domestic abuse",
            "Online harm",
            "Criminal exploitation",
            "Sexual exploitation",
            "Sudden unexpected death in infancy",
            "Drugs or alcohol",
            "Mental ill health",
        ),
    ),
    Field("perpetrator", "Relationship to the child of anybody suspected"),
    Field("weapon", "Weapon, if one was used"),
    Field("media", "Is there media interest?", _ONE, options=_KNOWN),
)

CHILD = (
    Field(
        "part",
        "What happened to this child?",
        _ONE,
        "Choose what happened to this child",
        options=(
            ("died", "Died"),
            ("harmed", "Was seriously harmed"),
            ("harmed-another", "Seriously harmed somebody else"),
        ),
    ),
    Field("name", "Full name", hint="Leave empty if the child has no name yet, or it is not known"),
    Field("other_names", "Other names they are known by"),
    Field("born_on", "Date of birth", _DAY),
    Field("expected_on", "Expected date of birth, if unborn", _DAY, ahead=True),
    Field("age", "Estimated age, if neither date is known", hint="For example, a few days old"),
    Field("sex", "Sex", _ONE, options=_options("Female", "Male", "Not known")),
    Field("gender", "Gender identity, if different"),
    Field("ethnicity", "Ethnic group", hint="As in your records, or 'not known'"),
    Field("disability", "Do they have a disability?", _ONE, options=_KNOWN),
    Field("health", "Disability and health needs", _TEXT),
    Field("upn", "Unique pupil number"),
    Field("nhs_number", "NHS number"),
    Field("address", "Home address"),
    Field("legal_status", "Legal status and placement", hint="For example, at home with no order"),
    Field("looked_after_by", "Local authority that looks after them"),
    Field("school", "School or nursery"),
    Field(
        "plan",
        "Child protection plan",
        _ONE,
        options=_options("At the time", "In the past", "Never", "Not known"),
    ),
    Field(
        "also",
        "Which of these apply?",
        _MANY,
        options=_options("Child in need", "Educated at home", "Unaccompanied and seeking asylum"),
    ),
    Field("died_on", "Date of death", _DAY),
    Field("condition", "Their injuries and how they are now", _TEXT),
    Field("other_person", "If they harmed somebody else: who, and how badly", _TEXT),
)

CIRCUMSTANCES = (
    Field("parents", "Parents and carers", _TEXT, hint=PARENTS_HINT),
    Field("siblings", "Brothers and sisters, and whether they are safe", _TEXT, hint=SIBLINGS_HINT),
    Field("household", "Others in the household", _TEXT),
    Field("agencies", "Agencies that knew the child or family", _TEXT),
    Field("action", "Immediate action taken", _TEXT),
    Field(
        "processes",
        "Which of these have happened?",
        _MANY,
        options=_options(
            "Police investigation begun",
            "Arrest made",
            "Coroner told",
            "Joint agency response or child death review begun",
        ),
    ),
    Field("other_authorities", "Other local authorities involved"),
    Field("review_on", "Planned date of the rapid review meeting", _DAY, ahead=True),
    Field("attachments", "Documents that you will attach", _TEXT),
)


def age_on(born_on: date, day: date) -> int:
    """Whole years; below zero before birth. Who was born on 29 February ages on 1 March."""
    return day.year - born_on.year - ((day.month, day.day) < (born_on.month, born_on.day))


def age_at_incident(child: Values, incident: Values) -> int | None:
    """The child's age on the day of the incident, where both days are known."""
    days = child.get("born_on"), incident.get("happened_on")
    return age_on(*map(date.fromisoformat, map(str, days))) if all(days) else None


def too_old(kind: str, children: Iterable[Values], incident: Values) -> str:
    """Why this kind of notification cannot be about one of them; empty if it can, or is open."""
    age = max((age_at_incident(one, incident) or 0 for one in children), default=0)
    said = f"The person was {age} on the day of the incident."
    if kind == CARE_LEAVER:
        return (
            f"{said} A care leaver's death is notified only if it was before their 25th birthday. "
            "Check both dates. If they are right, no notification is needed"
            if age > OLDEST_CARE_LEAVER
            else ""
        )
    return (
        f"{said} This kind of notification is for children under 18. Check both dates. An adult "
        "is notified only as a care leaver who died aged 24 or under"
        if kind and age >= ADULT
        else ""
    )
