"""The manager's decision on a file that is held because it may be about the wrong child."""

from dataclasses import dataclass, replace

from services.intake.domain.case_records import CaseRecord, Field, FieldType, Values
from services.intake.domain.documents.accepted import Document
from services.intake.handlers.case_records import Kind, Recording
from services.intake.handlers.documents.naming import names_of
from services.intake.handlers.documents.twins import Twin, decide_access, list_twins, report_breach
from shared.domain.access.policy import Action
from shared.domain.wrong_child import FileAccess, WrongFile, name_wrong_file

_ACCESS = {"closed": FileAccess.CLOSED, "released": FileAccess.OPEN}


@dataclass(frozen=True, slots=True)
class NamedTwin:
    """A twin as the manager knows it: "File 2 inside H-03 Health return, from Northfield Trust"."""

    twin: Twin
    called: str
    wrong_file: str
    """The id of the ``WrongFile`` that decides it."""


def list_named_twins(recording: Recording) -> list[NamedTwin]:
    """Return every held or closed file of the case, in the order in which they came."""
    uow = recording.uow
    twins = list_twins(uow.find(Document, case=recording.case, order_by="accepted_at"), uow)
    names = names_of([twin.document.id for twin in twins], uow)
    agencies = recording.desk.staff.agency_names({twin.document.agency for twin in twins}, uow)
    named = []
    for twin in twins:
        document = twin.document
        called = names[document.id].called if document.id in names else "Document"
        if document.version > 1:
            called += f", version {document.version}"
        if twin.part:
            called = f"File {twin.part} inside {called}"
        wrong_file = name_wrong_file(document.case, twin.sha256, document.agency)
        named.append(NamedTwin(twin, f"{called}, from {agencies[document.agency]}", wrong_file))
    return named


def _list_options(recording: Recording) -> tuple[tuple[str, str], ...]:
    """Return one choice for each agency's held bytes, which names all the places that have them."""
    waiting = recording.uow.find(WrongFile, case=recording.case, access=FileAccess.HELD)
    if not waiting:
        return ()
    twins = list_named_twins(recording)
    senders = {wrong_file.agency for wrong_file in waiting}
    agencies = recording.desk.staff.agency_names(senders, recording.uow)
    options = []
    for wrong_file in waiting:
        places = [named.called for named in twins if named.wrong_file == wrong_file.id]
        # A file inside a wrong child's document is not listed by itself.
        agency = agencies[wrong_file.agency]
        unlisted = f"A file inside a document from {agency}, which was about the wrong child too"
        options.append((wrong_file.id, "; ".join(places) or unlisted))
    return tuple(sorted(options, key=lambda option: option[1]))


def _ask(recording: Recording) -> tuple[Field, ...]:
    which, *others = HELD_FILE.fields
    return (replace(which, options=_list_options(recording)), *others)


def _apply(record: CaseRecord, _values: Values, recording: Recording) -> None:
    uow, desk = recording.uow, recording.desk
    decided = replace(uow.get(WrongFile, record.about), access=_ACCESS[record.outcome])
    withdrawn = decide_access(decided, recording.by, uow, desk)
    if withdrawn:
        report_breach(withdrawn[0], recording.by, uow, desk)


HELD_FILE = Kind(
    "held-file",
    "Close or release a held file",
    "A file is held if an officer thinks that it is about the wrong child. So is one that is the "
    "same, or nearly the same, as a file that was withdrawn for that reason, or as a file inside "
    "that one. Nobody can open it until you decide. Ask its agency whether it belongs here.",
    (
        Field("file", "Which file?", FieldType.CHOICE, "Choose the file"),
        Field(
            "decision",
            "Is it about the wrong child?",
            FieldType.CHOICE,
            "Choose whether to close or release it",
            options=(
                (
                    "closed",
                    "Yes, close it",
                    "You cannot undo this. The agency is told. Any email or ZIP around it stays.",
                ),
                (
                    "released",
                    "No, release it",
                    "Its redaction is kept. A second reader must approve its copies again.",
                ),
            ),
        ),
    ),
    stands="It closed or released a file that may be about the wrong child.",
    writes=Action.CASE_MANAGE,
    reads=Action.DECISION_SEE,
    button="Record my decision",
    done="Your decision has been recorded.",
    outcome="decision",
    asks=_ask,
    about=lambda values, _recording: str(values["file"]),
    barred=lambda recording: "" if _list_options(recording) else "No file is held in this case.",
    then=_apply,
    shown_on="/breaches",
)
