"""The policy table: who may do what, to what. Default deny; every route names one action.

A rule grants an action to a role within a scope:

* ANY     wherever (global roles such as auditor),
* CASE    only on a case where the person holds that role now,
* AGENCY  only on things that belong to the person's own agency,
* SELF    only on things that belong to the person,
* SUBMITTED  only on a case whose pack has gone to the Panel.

A person sees that something exists only if some rule lets them read it; everybody else gets the
same answer as for a thing that is not there.
"""

from dataclasses import dataclass, field
from enum import StrEnum


class Role(StrEnum):
    """What a person does. Case roles are held per case; the others everywhere."""

    AGENCY_OFFICER = "agency-officer"
    """Sends one agency's records. They never see what another agency sent."""
    MANAGER = "partnership-manager"
    """Runs a case, from its referral to its destruction."""
    REDACTION_OFFICER = "redaction-officer"
    """Decides what is hidden in each document. They may approve nothing."""
    REDACTION_APPROVER = "redaction-approver"
    """Checks the officer's work, and approves the copies. They cannot redact or keep a suggestion
    as an officer does. They can hide more, by withholding a passage or by disagreeing with an
    officer's Keep.
    """
    REVIEWER = "reviewer"
    """Reads redacted copies, and carries out the review."""
    SIGNATORY = "delegated-safeguarding-partner"
    """Decides and signs for one seat, which is one safeguarding partner's place on a case, such as
    the police's.
    """
    FAMILY = "family"
    """Reads the copies that were made for one person on the case's register."""
    PANEL = "panel-secretariat"
    """Receives rapid reviews for the national Panel. They need the role on a case in order to be
    emailed about it.
    """
    AUDITOR = "auditor"
    """Checks what was done. They see every case's page, but not the reasons and references that
    people typed there. They may open no document.
    """
    ADMINISTRATOR = "administrator"
    """Looks after the accounts and the site. They may open no case and no document."""


class Scope(StrEnum):
    """How far a rule reaches."""

    ANY = "any"
    CASE = "case"
    AGENCY = "agency"
    SELF = "self"
    SUBMITTED = "submitted"


class Action(StrEnum):
    """Everything that can be asked of Lockgate. A route without one of these does not exist.

    ``make docs`` copies the text under each action and each role to docs/roles.md, so write it for
    a manager.
    """

    PUBLIC = "public"
    """Open the sign-in page, the health check and the other public pages."""
    OWN_ACCOUNT = "own-account"
    """See and change their own account."""
    BOARD_SEE = "board.see"
    """List all cases."""
    PEOPLE_MANAGE = "people.manage"
    """Manage people's accounts, and the roles that they hold everywhere."""
    AGENCIES_MANAGE = "agencies.manage"
    """List and add agencies."""
    ADDRESS_BOOK_EDIT = "address-book.edit"
    """Keep the agencies' names and contacts."""
    TOKENS_MANAGE = "tokens.manage"
    """Manage an agency's API tokens."""
    CASE_OPEN = "case.open"
    """Open a case, take one on or bring one in. Keep the standing team, and add a bank holiday."""
    CASE_SEE = "case.see"
    """See a case's page."""
    CASE_MANAGE = "case.manage"
    """Manage a case's people, seats and links, and record its steps. Answer its recipients'
    questions and its requests for information. Download its pack and its whole record.
    """
    CLOCK_RECORD = "clock.record"
    """Record something that starts, moves or meets a deadline."""
    REQUEST_ISSUE = "request.issue"
    """Ask agencies for their records."""
    REQUEST_SEE = "request.see"
    """Read a request for records. While an agency is asked to check a draft report, it can download
    the copy of that draft that was redacted for the partners.
    """
    UPLOAD_MAKE = "upload.make"
    """Upload files."""
    UPLOAD_SEE = "upload.see"
    """See which files were sent, and their receipts."""
    DOCUMENT_WITHDRAW = "document.withdraw"
    """Withdraw a document."""
    NIL_RETURN_SIGN = "nil-return.sign"
    """Sign a nil return, which says that the agency holds nothing."""
    REQUEST_QUESTION = "request.question"
    """Ask or answer a question about a request, or comment on a draft report."""
    DECISION_EDIT = "decision.edit"
    """Write the partners' decision, prepare it for signing, and hold back the pack."""
    DECISION_SEE = "decision.see"
    """Read the decision and the pack."""
    DECISION_SIGN = "decision.sign"
    """Sign the decision for their seat."""
    REGISTER_SEE = "register.see"
    """Read the register, which lists the people whose identities are protected."""
    REGISTER_EDIT = "register.edit"
    """Change the register."""
    REDACTION_SEE = "redaction.see"
    """Read the original documents, and the decisions on them."""
    REDACTION_DECIDE = "redaction.decide"
    """Decide what is hidden."""
    REDACTION_APPROVE = "redaction.approve"
    """Approve copies for named recipients, or send a document back. Allow words that Lockgate
    highlighted in the partners' decision.
    """
    REDACTION_ALLOCATE = "redaction.allocate"
    """Choose each document's recipients, and assign the work."""
    RELEASE_MANAGE = "release.manage"
    """Give, change and remove a recipient's access to their copies."""
    RELEASE_READ = "release.read"
    """Read a release while it is open. A release is the set of redacted copies that one person may
    read on one case.
    """
    RELEASE_DOWNLOAD = "release.download"
    """Download a release's files through the API."""
    REVIEWER_TOKEN_MAKE = "reviewer-token.make"  # noqa: S105 - the name of an action
    """Make a token with which a program downloads their release. They must confirm with a code from
    their authenticator app.
    """
    REVIEWER_TOKEN_REVOKE = "reviewer-token.revoke"  # noqa: S105 - the name of an action
    """Revoke a reviewer's token."""
    LOG_SEE = "log.see"
    """See the whole log."""
    SEEN_SEE = "seen.see"
    """See who opened each document."""
    RETENTION_SEE = "retention.see"
    """See how long a case is kept."""
    RETENTION_MANAGE = "retention.manage"
    """Record a case's end, set and lift legal holds, and propose its destruction."""
    DESTRUCTION_CONFIRM = "destruction.confirm"
    """Confirm a destruction that somebody else proposed."""
    EXPORT_CASE = "export.case"
    """Propose, confirm or withdraw the export of one case. An export needs two people."""
    EXPORT_ALL = "export.all"
    """Propose, confirm or withdraw the export of every case."""
    KEYS_MANAGE = "keys.manage"
    """See the state of the keys, and rotate them."""
    STORE_SEE = "store.see"
    """See the results of storage checks."""
    DELIVERY_SEE = "delivery.see"
    """See whether emails and packs were delivered."""
    DELIVERY_RETRY = "delivery.retry"
    """Try a delivery again."""
    PACK_COLLECT = "pack.collect"
    """Download packs that are encrypted to the Panel, and confirm them."""
    DEAD_LETTERS_SEE = "dead-letters.see"
    """See dead letters, which are messages between the services that failed."""
    DEAD_LETTERS_REPLAY = "dead-letters.replay"
    """Try dead letters again."""
    SERVICE_CALL = "service.call"
    """Call one of Lockgate's internal routes."""
    LINK_AGREE = "link.agree"
    """Agree to, or stop, a link that sets the password of somebody on the case."""
    OWN_SESSION = "own-session"
    """Open their first page, and stay signed in."""
    OWN_BUNDLES = "own-bundles"
    """List what was released to them."""
    REVIEW_WRITE = "review.write"
    """Write in the rapid review, including a partner's view on the threshold. In a later review,
    write the terms of reference, progress checks, requests to the reviewer, and the learning.
    """
    RETURN_READ = "return.read"
    """Read what the agencies sent. It has names only if the case allows that."""
    MESSAGE_SEND = "message.send"
    """Write to the partnership, and read the answers to their own messages."""
    REFERRAL_MAKE = "referral.make"
    """Refer a case, and see what became of the agency's referrals."""
    PANEL_ANSWER = "panel.answer"
    """Record the Panel's query or answer."""
    PANEL_ANSWER_SEE = "panel-answer.see"
    """Read the Panel's queries and answer, and the partnership's replies."""
    REVIEW_TASKS_SEE = "review-tasks.see"
    """See a review's task list, which shows only the steps that the person may open."""
    PAPER_ADD = "paper.add"
    """Upload a file for one of the review's steps through the API. The person must also be allowed
    to fill in that step.
    """
    REVIEW_SEE = "review.see"
    """Read the steps of a local or national review."""
    REVIEW_CONDUCT = "review.conduct"
    """Upload drafts, arrange meetings and answer comments."""
    TAKE_PART = "take-part"
    """Record their own choices about taking part, their advocate and their contribution. An
    advocate cannot make a relative's choices.
    """
    NATIONAL_OPEN = "national.open"
    """Open a national review, which that person then manages, and keep the pool of reviewers."""
    CHRONOLOGY_READ = "chronology.read"
    """Read the chronology's rows from the documents that they may read."""
    CHRONOLOGY_MARK = "chronology.mark"
    """Mark duplicates, gaps and key practice episodes, which are groups of events that the review
    looks at together. Keep notes of their own.
    """
    CHRONOLOGY_CONFIRM = "chronology.confirm"
    """Confirm the columns of an agency's table. The manager sees the table's words only if the case
    lets managers read names.
    """
    REVIEWER_NAMES_SEE = "reviewer-names.see"
    """See the list of names that a reviewer may know. A case that is restricted to redacted copies
    has none.
    """
    REVIEWER_NAMES_CHOOSE = "reviewer-names.choose"
    """Choose the names that a reviewer may know, or take one away."""
    REVIEWER_NAMES_AGREE = "reviewer-names.agree"
    """Agree to names that somebody else chose, or take one away."""


_R, _S, _A = Role, Scope, Action
_IN_A_REVIEW = frozenset(
    {
        (_R.MANAGER, _S.CASE),
        (_R.SIGNATORY, _S.CASE),
        (_R.REVIEWER, _S.CASE),
        (_R.PANEL, _S.SUBMITTED),
    }
)
_ITS_RECIPIENT = frozenset(
    (role, _S.SELF) for role in (_R.REVIEWER, _R.FAMILY, _R.SIGNATORY, _R.PANEL)
)

TABLE: dict[Action, frozenset[tuple[Role, Scope]]] = {
    _A.BOARD_SEE: frozenset({(_R.MANAGER, _S.ANY), (_R.AUDITOR, _S.ANY), (_R.SIGNATORY, _S.ANY)}),
    _A.PEOPLE_MANAGE: frozenset({(_R.ADMINISTRATOR, _S.ANY)}),
    _A.AGENCIES_MANAGE: frozenset({(_R.ADMINISTRATOR, _S.ANY), (_R.MANAGER, _S.ANY)}),
    _A.ADDRESS_BOOK_EDIT: frozenset({(_R.MANAGER, _S.ANY)}),
    _A.TOKENS_MANAGE: frozenset({(_R.ADMINISTRATOR, _S.ANY), (_R.AGENCY_OFFICER, _S.AGENCY)}),
    _A.CASE_OPEN: frozenset({(_R.MANAGER, _S.ANY)}),
    _A.CASE_SEE: frozenset(
        {
            (_R.MANAGER, _S.CASE),
            (_R.REDACTION_OFFICER, _S.CASE),
            (_R.REDACTION_APPROVER, _S.CASE),
            (_R.SIGNATORY, _S.CASE),
            (_R.AUDITOR, _S.ANY),
        }
    ),
    _A.CASE_MANAGE: frozenset({(_R.MANAGER, _S.CASE)}),
    _A.LINK_AGREE: frozenset(
        {
            (_R.MANAGER, _S.CASE),
            (_R.SIGNATORY, _S.CASE),
            (_R.REDACTION_OFFICER, _S.CASE),
            (_R.REDACTION_APPROVER, _S.CASE),
        }
    ),
    _A.CLOCK_RECORD: frozenset({(_R.MANAGER, _S.CASE)}),
    _A.REQUEST_ISSUE: frozenset({(_R.MANAGER, _S.CASE)}),
    _A.REQUEST_SEE: frozenset({(_R.MANAGER, _S.CASE), (_R.AGENCY_OFFICER, _S.AGENCY)}),
    _A.REQUEST_QUESTION: frozenset({(_R.MANAGER, _S.CASE), (_R.AGENCY_OFFICER, _S.AGENCY)}),
    _A.UPLOAD_MAKE: frozenset({(_R.AGENCY_OFFICER, _S.AGENCY), (_R.MANAGER, _S.SELF)}),
    _A.UPLOAD_SEE: frozenset({(_R.MANAGER, _S.CASE), (_R.AGENCY_OFFICER, _S.AGENCY)}),
    _A.DOCUMENT_WITHDRAW: frozenset({(_R.MANAGER, _S.CASE), (_R.AGENCY_OFFICER, _S.AGENCY)}),
    _A.NIL_RETURN_SIGN: frozenset({(_R.AGENCY_OFFICER, _S.AGENCY)}),
    _A.REFERRAL_MAKE: frozenset({(_R.AGENCY_OFFICER, _S.AGENCY)}),
    _A.DECISION_EDIT: frozenset({(_R.MANAGER, _S.CASE)}),
    _A.DECISION_SEE: frozenset({(_R.MANAGER, _S.CASE), (_R.SIGNATORY, _S.CASE)}),
    _A.REVIEW_WRITE: frozenset({(_R.MANAGER, _S.CASE), (_R.SIGNATORY, _S.CASE)}),
    _A.PANEL_ANSWER: frozenset({(_R.MANAGER, _S.CASE), (_R.PANEL, _S.SUBMITTED)}),
    _A.PANEL_ANSWER_SEE: frozenset(
        {(_R.MANAGER, _S.CASE), (_R.SIGNATORY, _S.CASE), (_R.PANEL, _S.SUBMITTED)}
    ),
    _A.REVIEW_SEE: frozenset((role, _S.CASE) for role in (_R.MANAGER, _R.SIGNATORY, _R.REVIEWER)),
    _A.REVIEW_TASKS_SEE: _IN_A_REVIEW,
    _A.PAPER_ADD: _IN_A_REVIEW,
    _A.REVIEW_CONDUCT: frozenset({(_R.MANAGER, _S.CASE), (_R.REVIEWER, _S.CASE)}),
    _A.NATIONAL_OPEN: frozenset({(_R.PANEL, _S.ANY)}),
    _A.RETURN_READ: frozenset({(_R.MANAGER, _S.CASE), (_R.SIGNATORY, _S.CASE)}),
    _A.CHRONOLOGY_READ: frozenset(
        (role, _S.CASE) for role in (_R.MANAGER, _R.SIGNATORY, _R.REVIEWER, _R.FAMILY, _R.PANEL)
    ),
    _A.CHRONOLOGY_MARK: frozenset(
        (role, _S.CASE) for role in (_R.MANAGER, _R.SIGNATORY, _R.REVIEWER)
    ),
    _A.CHRONOLOGY_CONFIRM: frozenset({(_R.MANAGER, _S.CASE), (_R.REDACTION_OFFICER, _S.CASE)}),
    _A.DECISION_SIGN: frozenset({(_R.SIGNATORY, _S.CASE)}),
    _A.REGISTER_SEE: frozenset(
        {
            (_R.MANAGER, _S.CASE),
            (_R.REDACTION_OFFICER, _S.CASE),
            (_R.REDACTION_APPROVER, _S.CASE),
        }
    ),
    _A.REGISTER_EDIT: frozenset({(_R.MANAGER, _S.CASE), (_R.REDACTION_OFFICER, _S.CASE)}),
    _A.REDACTION_SEE: frozenset(
        {(_R.REDACTION_OFFICER, _S.CASE), (_R.REDACTION_APPROVER, _S.CASE)}
    ),
    _A.REDACTION_DECIDE: frozenset({(_R.REDACTION_OFFICER, _S.CASE)}),
    _A.REDACTION_APPROVE: frozenset({(_R.REDACTION_APPROVER, _S.CASE)}),
    _A.REDACTION_ALLOCATE: frozenset(
        (role, _S.CASE) for role in (_R.MANAGER, _R.REDACTION_OFFICER, _R.REDACTION_APPROVER)
    ),
    _A.REVIEWER_NAMES_SEE: frozenset({(_R.MANAGER, _S.CASE), (_R.REDACTION_APPROVER, _S.CASE)}),
    _A.REVIEWER_NAMES_CHOOSE: frozenset({(_R.MANAGER, _S.CASE)}),
    _A.REVIEWER_NAMES_AGREE: frozenset({(_R.REDACTION_APPROVER, _S.CASE)}),
    _A.RELEASE_MANAGE: frozenset({(_R.MANAGER, _S.CASE)}),
    _A.RELEASE_READ: _ITS_RECIPIENT,
    _A.RELEASE_DOWNLOAD: _ITS_RECIPIENT,
    _A.REVIEWER_TOKEN_MAKE: frozenset({(_R.REVIEWER, _S.CASE)}),
    _A.REVIEWER_TOKEN_REVOKE: frozenset({(_R.REVIEWER, _S.SELF), (_R.MANAGER, _S.CASE)}),
    _A.MESSAGE_SEND: frozenset(
        {(_R.REVIEWER, _S.CASE), (_R.FAMILY, _S.CASE), (_R.PANEL, _S.CASE), (_R.PANEL, _S.ANY)}
    ),
    _A.TAKE_PART: frozenset({(_R.FAMILY, _S.CASE)}),
    _A.LOG_SEE: frozenset({(_R.AUDITOR, _S.ANY)}),
    _A.SEEN_SEE: frozenset({(_R.AUDITOR, _S.ANY), (_R.MANAGER, _S.CASE)}),
    _A.RETENTION_SEE: frozenset(
        {(_R.MANAGER, _S.CASE), (_R.SIGNATORY, _S.CASE), (_R.AUDITOR, _S.ANY)}
    ),
    _A.RETENTION_MANAGE: frozenset({(_R.MANAGER, _S.CASE)}),
    _A.DESTRUCTION_CONFIRM: frozenset({(_R.MANAGER, _S.CASE), (_R.SIGNATORY, _S.CASE)}),
    _A.EXPORT_CASE: frozenset({(_R.MANAGER, _S.CASE), (_R.SIGNATORY, _S.CASE)}),
    _A.EXPORT_ALL: frozenset({(_R.MANAGER, _S.ANY), (_R.SIGNATORY, _S.ANY)}),
    _A.STORE_SEE: frozenset({(_R.ADMINISTRATOR, _S.ANY), (_R.AUDITOR, _S.ANY)}),
    _A.DELIVERY_SEE: frozenset({(_R.MANAGER, _S.CASE), (_R.ADMINISTRATOR, _S.ANY)}),
    _A.DELIVERY_RETRY: frozenset({(_R.MANAGER, _S.CASE), (_R.ADMINISTRATOR, _S.ANY)}),
    _A.PACK_COLLECT: frozenset({(_R.PANEL, _S.ANY)}),
    _A.KEYS_MANAGE: frozenset({(_R.ADMINISTRATOR, _S.ANY)}),
    _A.DEAD_LETTERS_SEE: frozenset({(_R.ADMINISTRATOR, _S.ANY)}),
    _A.DEAD_LETTERS_REPLAY: frozenset({(_R.ADMINISTRATOR, _S.ANY)}),
}
"""PUBLIC, SERVICE_CALL and the actions of ``OWN`` are decided without a role, in :func:`allows`."""

OWN = frozenset({_A.OWN_ACCOUNT, _A.OWN_SESSION, _A.OWN_BUNDLES})

GUEST_TABLE: dict[Role, frozenset[Action]] = {
    _R.FAMILY: frozenset(
        {_A.OWN_SESSION, _A.OWN_BUNDLES, _A.RELEASE_READ, _A.MESSAGE_SEND, _A.TAKE_PART}
        | {_A.CHRONOLOGY_READ, _A.RELEASE_DOWNLOAD}
    ),
    _R.AGENCY_OFFICER: frozenset(
        {
            _A.OWN_SESSION,
            _A.REQUEST_SEE,
            _A.UPLOAD_MAKE,
            _A.UPLOAD_SEE,
            _A.DOCUMENT_WITHDRAW,
            _A.NIL_RETURN_SIGN,
            _A.REQUEST_QUESTION,
        }
    ),
}
"""What is left of a role for a guest, who came by a link, on the one thing they are bound to."""

_LEFT_TO_A_TOKEN = frozenset({_A.OWN_BUNDLES, _A.RELEASE_DOWNLOAD})
"""All that a reviewer's token may do."""


@dataclass(frozen=True, slots=True)
class Membership:
    """A role held on one case; ``audience`` says which bundle a reviewer or relative gets."""

    case: str
    role: Role
    audience: str = ""


@dataclass(frozen=True, slots=True)
class Subject:
    """Who asks. ``roles`` hold everywhere; ``memberships`` per case. Anonymous has no person."""

    person: str = ""
    roles: frozenset[Role] = frozenset()
    agency: str = ""
    memberships: frozenset[Membership] = frozenset()
    service: str = ""
    bound_to: str = ""
    """For a guest: the id of their one request, or of the case of their one bundle."""
    recalled: frozenset[Membership] = frozenset()
    """Roles that a recall has suspended; they are not among ``memberships``."""
    token: str = ""
    """For a reviewer's program: the id of its token. ``memberships`` has the token's one role."""
    waiting: frozenset[Membership] = frozenset()
    """Roles that nobody has confirmed since a restore; they are not among ``memberships``."""


@dataclass(frozen=True, slots=True)
class Target:
    """What is asked about. Empty fields mean that it belongs to no case, agency or person.

    ``people`` are those whom it belongs to (the recipient of a release).
    """

    case: str = ""
    agency: str = ""
    people: frozenset[str] = field(default_factory=frozenset)
    request: str = ""
    submitted: bool = False


NOWHERE = Target()


def select_working_roles(
    held: frozenset[Membership], recalled: frozenset[Membership] = frozenset()
) -> frozenset[Membership]:
    """A relative's professional role on the same case, from an earlier release, does not work."""
    related = {role.case for role in held | recalled if role.role is Role.FAMILY}
    return frozenset(role for role in held if role.role is Role.FAMILY or role.case not in related)


def _reaches(subject: Subject, role: Role, scope: Scope, target: Target) -> bool:
    if scope is Scope.ANY:
        return role in subject.roles
    if scope is Scope.SUBMITTED:
        return role in subject.roles and target.submitted
    if scope is Scope.AGENCY:
        is_relative = any(
            held.role is Role.FAMILY and held.case == target.case
            for held in subject.memberships | subject.recalled
        )
        is_own = bool(subject.agency) and subject.agency == target.agency
        return role in subject.roles and is_own and not is_relative
    holds = role in subject.roles or any(held.role is role for held in subject.memberships)
    return holds and subject.person in target.people


def _left_to_guest(subject: Subject, action: Action, target: Target) -> bool:
    left = any(action in GUEST_TABLE.get(role, ()) for role in subject.roles)
    return left and (action in OWN or subject.bound_to in {target.request, target.case})


def _left_by_credential(subject: Subject, action: Action, target: Target) -> bool:
    """Return whether the way in which the subject came leaves room for the action at all."""
    if subject.token:
        on_its_case = any(role.case == target.case for role in subject.memberships)
        return action in _LEFT_TO_A_TOKEN and (action in OWN or on_its_case)
    if subject.bound_to:
        return _left_to_guest(subject, action, target)
    return True


def allows(subject: Subject, action: Action, target: Target = NOWHERE) -> bool:
    """Whether the table lets ``subject`` do ``action`` to ``target``. Unknown means no."""
    if action is Action.PUBLIC:
        return True
    if action is Action.SERVICE_CALL:
        return bool(subject.service)
    if not subject.person or not _left_by_credential(subject, action, target):
        return False
    if action in OWN:
        return not target.people or subject.person in target.people
    if action is Action.MESSAGE_SEND and any(
        one.case == target.case for one in subject.recalled | subject.waiting
    ):
        return False  # the secretariat needs no role on the case to write
    held = subject.memberships if target.case else ()
    on_case = [one.role for one in held if one.case == target.case]
    return any(
        role in on_case if scope is Scope.CASE else _reaches(subject, role, scope, target)
        for role, scope in TABLE.get(action, frozenset())
    )
