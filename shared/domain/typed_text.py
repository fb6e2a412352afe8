"""Who reads what a person types, for every schema and every text box of the four services.

Text with an ``audience`` is kept from its readers until it has passed the check for that audience.
The fields of a kind of record are declared by that kind: see ``Kind.audiences``.
"""

from dataclasses import dataclass

from shared.domain.access.policy import TABLE, Action, Role
from shared.domain.copies.audience import AudienceKind

AGENCY = AudienceKind.OWN.value
"""An agency may read names, which it searches by, and none of the case's other secrets."""
IN_COVER = "_in-cover"
"""Stands in events for the notification's reference, which is in the pack's sealed cover."""
_PANEL, _PUBLIC = AudienceKind.PANEL.value, AudienceKind.PUBLIC.value
_AUDIENCE_OF = {
    Role.MANAGER: "",
    Role.SIGNATORY: "",
    Role.REDACTION_OFFICER: "",
    Role.REDACTION_APPROVER: "",
    Role.REVIEWER: AudienceKind.REVIEWER.value,
    Role.PANEL: _PANEL,
    Role.AGENCY_OFFICER: AGENCY,
}


def find_audiences(reads: Action) -> set[str]:
    """The audiences, beyond the case's own staff, to whom the policy gives this action."""
    if reads not in TABLE:
        return {_PUBLIC}
    return {_AUDIENCE_OF.get(role, _PUBLIC) for role, _ in TABLE[reads]} - {""}


@dataclass(frozen=True, slots=True)
class TypedText:
    """One sort of typed text. ``title`` and ``advice`` are for its writer when it is held back."""

    name: str
    readers: str
    audience: str = ""
    title: str = ""
    advice: str = ""
    is_identifier: bool = False
    """It is meant to be a name or a number, so only a match with the case holds it back."""


NOT_KEPT = TypedText("not-kept", "nobody: it is an id, a code, a credential or a search")
OWN_NOTE = TypedText("own-note", "its writer")
FOR_STAFF = TypedText("for-staff", "its writer and the staff of the case")
DIRECTORY = TypedText("directory", "users of the installation; it belongs to no case")
DOCUMENT = TypedText("document", "the audiences for whom a second person approves the document")
FILE_TITLE = TypedText(
    "file-title", "each audience of its file, once approved and checked for them"
)
WORDING = TypedText("wording", "each audience of its paper, once approved and checked for them")
LABEL = TypedText("label", "every audience; one that holds a registered name is refused")
ROLE = TypedText(
    "role", "the reviewer, the partners and the Panel, once confirmed and checked for them"
)
RECORD = TypedText("record", "those whom its kind of record declares")
ANSWER = TypedText("answer", "the reader who asked, once it is checked for their audience")
SIGNED = TypedText("signed", "the Panel", _PANEL)
REQUEST_LETTER = TypedText(
    "request-letter",
    "the agency",
    AGENCY,
    "What a request asks for",
    "Withdraw the request, and ask again in other words.",
)
REQUEST_CONTACT = TypedText(
    "request-contact",
    "the agency",
    AGENCY,
    "The contact for a request",
    "Change the contact on the page of the request.",
)
SIN_REFERENCE = TypedText(
    "sin-reference",
    "the Panel and other national bodies",
    _PUBLIC,
    "The reference of the notification",
    "Packs and notices go without it. Record the notification again without these words.",
    is_identifier=True,
)
SEAT_BODY = TypedText(
    "seat-body",
    "the Panel",
    _PANEL,
    "The name of a partner organisation",
    "The pack goes without it. Rename the partner.",
    is_identifier=True,
)
SIGNATORY_POST = TypedText(
    "signatory-post",
    "the Panel",
    _PANEL,
    "The post of somebody who signs",
    "The pack goes without it. Appoint them again without these words.",
    is_identifier=True,
)
FAMILY_TELEPHONE = TypedText(
    "family-telephone",
    "relatives",
    _PUBLIC,
    "The telephone number for the family",
    "Give a work number.",
    is_identifier=True,
)
FOR_PARTNERS = TypedText(
    "for-partners",
    "the partners",
    AudienceKind.PARTNER.value,
    "An entry",
    "Ask its writer to leave them out.",
    is_identifier=True,
)
"""A record that an outsider can write. Partners read names in it, but nothing withheld."""
POOL_NAME = TypedText("pool-name", "the public", _PUBLIC, is_identifier=True)
POOL_ENTRY = TypedText("pool-entry", "the public", _PUBLIC, is_identifier=True)

# Each line: ``service/Schema`` or ``service/template``, then its fields.
_INPUTS = {
    SIGNED: """
        intake/AnswerSchema reason
        intake/ContentSchema correction national_reason rapid_review rationale
        intake/SignSchema reason
        intake/decision reason
        intake/decision_edit name""",
    ANSWER: """
        intake/NewAnswerSchema answer
        intake/question answer""",
    REQUEST_LETTER: """
        intake/ForwardSchema question
        intake/IssueSchema asked
        intake/issue asked
        intake/question question""",
    REQUEST_CONTACT: """
        intake/IssueSchema contact
        intake/_request_parts contact""",
    SIN_REFERENCE: """
        intake/NotificationSchema reference
        intake/fact_fields reference""",
    SEAT_BODY: """
        intake/NewSeatSchema body
        intake/SeatNameSchema body
        intake/_partners body body-""",
    SIGNATORY_POST: """
        intake/AppointSchema post
        intake/_partners post
        intake/team post""",
    FAMILY_TELEPHONE: "",  # these four are asked as the fields of a record are
    FOR_PARTNERS: "",
    POOL_NAME: "",
    POOL_ENTRY: "",
    RECORD: """
        intake/record_parts one.name
        intake/taking_part name needs reach safe_time where""",
    LABEL: """
        intake/InvitationSchema audience
        intake/MembershipSchema audience
        intake/RelativeSchema label
        intake/_GrantForm audience
        intake/members audience
        redaction/AddStrangerSchema label
        redaction/EntrySchema label report_name
        redaction/StrangerSchema label
        redaction/TableChangeSchema label
        redaction/entry label report_name
        redaction/person label
        redaction/table label""",
    DOCUMENT: """
        intake/ContributionSchema words
        intake/OwnContributionSchema words
        intake/TypedAnswerSchema answer
        intake/draft_parts text
        intake/family_part words
        intake/question_request answer
        intake/rapid_review reason
        intake/taking_part words
        redaction/ChangesSchema changes
        redaction/RegionSchema box_label
        redaction/WordsSchema label
        redaction/_workbench label
        redaction/document box_label label""",
    ROLE: """
        redaction/TableChangeSchema role
        redaction/table role""",
    FILE_TITLE: """
        redaction/titles title-""",
    WORDING: """
        redaction/paper_check wording- wording-selected""",
    FOR_STAFF: """
        intake/AdvocateSchema email mobile
        intake/ExtendSchema reason
        intake/FactSchema reason
        intake/GuestSchema email mobile name
        intake/NewMessageSchema message
        intake/NilReturnSchema systems
        intake/NotificationSchema reason
        commands/choices child parent
        intake/FolderFileSchema path
        intake/OpenCaseSchema reason
        intake/PaperSchema name
        intake/RelativeSchema email mobile name
        intake/StartUploadSchema name
        intake/ThresholdSchema abuse_or_neglect death_or_harm partners_views reasons
        intake/extension reason
        intake/fact_fields reason
        intake/family_part email mobile
        intake/guest_parts email mobile name
        intake/messages message
        intake/new_case reason
        intake/nil_return searched_for systems
        intake/threshold known name
        redaction/AddStrangerSchema names role
        redaction/AnswerSchema note
        redaction/EntrySchema addresses emails handles identifiers names phones role
        redaction/ImportSchema register
        redaction/RegisterSchema register
        redaction/RelabelSchema parted
        redaction/RelabellingSchema names
        redaction/StrangerSchema names role
        redaction/WordsSchema words
        redaction/_questions note-
        redaction/approval note
        redaction/checking note
        redaction/paper_check note selected-words
        redaction/document words
        redaction/entry addresses emails handles identifiers names phones
        redaction/import register
        redaction/withhold first last""",
    OWN_NOTE: """
        redaction/RowMarkSchema note
        redaction/row note
        storage/NewPassageSchema text
        storage/PageNoteSchema text
        storage/PassageNoteSchema text
        storage/_passages text
        storage/_sheet text""",
    DIRECTORY: """
        intake/AgencySchema name
        intake/HolidaySchema name
        intake/InvitationSchema email name
        intake/PersonSchema email name
        intake/_AgencyForm name
        intake/_GrantForm email name
        intake/_PersonForm email name
        intake/_TokenForm label
        intake/agencies name rows
        intake/agency contact email mobile name
        intake/colleague_parts email name
        intake/folder name
        intake/holidays name
        intake/person email name
        intake/person_new email name
        intake/tokens label""",
    NOT_KEPT: """
        intake/AdvocateSchema chosen
        intake/AppointSchema person
        intake/ContentSchema annexes review_document
        intake/ContributionSchema who
        intake/FolderFileSchema agency
        intake/IssueSchema agencies people
        intake/MembershipSchema person
        intake/NewMessageSchema document passage
        intake/PaperSchema purpose
        intake/PassSchema words
        intake/PassedWordsSchema check
        intake/PersonSchema agency
        intake/SeatCodeSchema seat
        intake/SeatNameSchema seat
        intake/SignSchema code content_hash
        intake/StartUploadSchema media_type replaces sha256
        intake/UnlockSchema passwords
        intake/_Agreement code
        intake/_BothFactors code password
        intake/_ChangePassword password present
        intake/_Code code
        intake/_FilePassword file_password
        intake/_GrantForm person role
        intake/_NewPassword password
        intake/_Password email password
        intake/_PersonForm agency roles
        intake/_ReviewerTokenForm case code
        intake/_TokenForm scopes
        intake/board form
        intake/code code
        intake/enrol code
        intake/fact_fields happened-time
        intake/guest_code code
        intake/presence code
        intake/reviewer_tokens days
        intake/sign_in email
        intake/tokens days
        intake/work_connect code
        notification/collect code
        redaction/AddStrangerSchema stranger
        redaction/AnswerSchema audiences risk
        redaction/AnswersSchema audiences
        redaction/ApproveSchema audiences
        redaction/AssignmentSchema documents person
        redaction/AudiencesSchema audience
        redaction/ChoosingSchema audience version
        redaction/ChronologyFileSchema agency as episode from person to words
        redaction/ChronologyQuerySchema agency as episode from person to words
        redaction/ColumnsSchema item tables
        redaction/CopyAudienceSchema audience
        redaction/CopyAudiencesSchema audience
        redaction/CopyReceiptSchema audiences receipt
        redaction/DecideLabelSchema label
        redaction/DecideSchema proposals
        redaction/DecideSpotsSchema spots
        redaction/DecideValueSchema proposal
        redaction/EntrySchema keep_for shown_report_name
        redaction/LeavingOutSchema audience version
        redaction/LeftOutPassageSchema passage
        redaction/PreviewReceiptSchema receipt
        redaction/PreviewSchema audience item
        redaction/RecipientsSchema audiences documents
        redaction/RegionSchema mark
        redaction/RelabelSchema into stranger
        redaction/RelabellingSchema into stranger
        redaction/RelativeSchema audience
        redaction/RowMarkSchema key
        redaction/SearchSchema words
        redaction/SecondReadingSchema seen
        redaction/SecretsSchema secrets
        redaction/ShownPageSchema item
        redaction/ShownPassageSchema passage stops
        redaction/StrangerSchema stranger
        redaction/TableChangeSchema change forms into key names person row shown_copies
        redaction/TableChangeSchema version words
        redaction/TableConfirmationSchema change key reason row rows sentences shown_copies version
        redaction/_parts from to words
        redaction/_board_documents words
        redaction/document bottom left right top
        storage/BundleSearchSchema within words
        storage/ConfirmSchema answered proposal reference
        storage/ExportForm export recipient
        storage/FingerprintForm fingerprint
        storage/GivenKeySchema public
        storage/KeyForm key
        storage/NewPassageSchema quotation
        storage/PlaceSchema item
        storage/ProposalSchema proposal
        storage/ProposeSchema answered
        storage/QuestionSchema actor case document kind
        storage/SoughtSchema document person
        storage/StartSchema case
        storage/_passages quotation
        storage/_reader_parts words
        storage/export recipient
        storage/key key
        storage/log actor before document since
        storage/read page
        storage/release_key fingerprint
        storage/retention reference
        storage/seen before page since""",
}
BY_NAME = {one.name: one for one in _INPUTS}
