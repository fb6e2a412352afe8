"""The telephone number that relatives are given for their contact."""

import re

from services.intake.domain.case_records import CaseRecord, Field, Values, WrongFields
from services.intake.handlers import text_checks
from services.intake.handlers.case_records import Kind, Recording
from shared.domain.access.policy import Action
from shared.domain.typed_text import FAMILY_TELEPHONE

_NUMBER = re.compile(r"\+?(?:[ ()-]{0,2}[0-9]){10,15}")


def _check(values: Values, _: Recording) -> None:
    if values["telephone"] and not _NUMBER.fullmatch(values["telephone"]):
        raise WrongFields({"telephone": "Enter a telephone number, like 01632 960 001"})


def _submit(_: CaseRecord, values: Values, at: Recording) -> None:
    text_checks.submit_text(
        FAMILY_TELEPHONE, at.case, at.case, values["telephone"], by=at.by, uow=at.uow, desk=at.desk
    )


CONTACT = Kind(
    "family-contact",
    "Telephone number for the family",
    "Relatives see the name of this case\N{RIGHT SINGLE QUOTATION MARK}s first manager as their "
    "contact. They find this number where they write to you.",
    (Field("telephone", "Telephone number", hint="Give a work number. Every relative sees it."),),
    stands="It is a setting. Change it.",
    writes=Action.CASE_MANAGE,
    reads=Action.CASE_MANAGE,
    button="Save the number",
    done="The number is saved.",
    check=_check,
    then=_submit,
    shown_on="/questions",
)

KINDS = (CONTACT,)
