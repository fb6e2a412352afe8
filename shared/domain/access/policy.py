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

from __future__ import annotations

from dataclasses import dataclass, field
from enum import StrEnum


class Role(StrEnum):
    """What a person does. Case roles are held per case; the others everywhere."""

    AGENCY_OFFICER = "agency-officer"
    MANAGER = "partnership-manager"
    REDACTION_OFFICER = "redaction-officer"
    REDACTION_APPROVER = "redaction-approver"
    REVIEWER = "reviewer"
    SIGNATORY = "delegated-safeguarding-partner"
    FAMILY = "family"
    PANEL = "panel-secretariat"
    AUDITOR = "auditor"
    ADMINISTRATOR = "administrator"


class Scope(StrEnum):
    """How far a rule reaches."""

    ANY = "any"
    CASE = "case"
    AGENCY = "agency"
    SELF = "self"
    SUBMITTED = "submitted"


class Action(StrEnum):
    """Everything that can be asked of Lockgate. A route without one of these does not exist."""

    PUBLIC = "public"  # sign-in page, health, static assets
    OWN_ACCOUNT = "own-account"  # any signed-in person, on themselves
    BOARD_SEE = "board.see"
    PEOPLE_MANAGE = "people.manage"
    AGENCIES_MANAGE = "agencies.manage"
    ADDRESS_BOOK_EDIT = "address-book.edit"
    TOKENS_MANAGE = "tokens.manage"
    CASE_OPEN = "case.open"
    CASE_SEE = "case.see"
    CASE_MANAGE = "case.manage"
    CLOCK_RECORD = "clock.record"
    REQUEST_ISSUE = "request.issue"
    REQUEST_SEE = "request.see"
    UPLOAD_MAKE = "upload.make"
    UPLOAD_SEE = "upload.see"
    DOCUMENT_WITHDRAW = "document.withdraw"
    NIL_RETURN_SIGN = "nil-return.sign"
    REQUEST_QUESTION = "request.question"
    DECISION_EDIT = "decision.edit"
    DECISION_SEE = "decision.see"
    DECISION_SIGN = "decision.sign"
    REGISTER_SEE = "register.see"
    REGISTER_EDIT = "register.edit"
    REDACTION_SEE = "redaction.see"
    REDACTION_DECIDE = "redaction.decide"
    REDACTION_APPROVE = "redaction.approve"
    REDACTION_ALLOCATE = "redaction.allocate"  # choose recipients, and give out the work
    RELEASE_MANAGE = "release.manage"
    RELEASE_READ = "release.read"
    RELEASE_DOWNLOAD = "release.download"  # its files through the API, and nothing else of it
    REVIEWER_TOKEN_MAKE = "reviewer-token.make"  # noqa: S105 - the name of an action
    REVIEWER_TOKEN_REVOKE = "reviewer-token.revoke"  # noqa: S105 - the name of an action
    LOG_SEE = "log.see"
    SEEN_SEE = "seen.see"
    RETENTION_SEE = "retention.see"
    RETENTION_MANAGE = "retention.manage"
    DESTRUCTION_CONFIRM = "destruction.confirm"
    EXPORT_CASE = "export.case"  # propose, confirm or withdraw it
    EXPORT_ALL = "export.all"
    KEYS_MANAGE = "keys.manage"
    STORE_SEE = "store.see"
    DELIVERY_SEE = "delivery.see"
    DELIVERY_RETRY = "delivery.retry"
    PACK_COLLECT = "pack.collect"
    DEAD_LETTERS_SEE = "dead-letters.see"
    DEAD_LETTERS_REPLAY = "dead-letters.replay"
    SERVICE_CALL = "service.call"  # another service, by its own key
    LINK_AGREE = "link.agree"  # or stop it: the link of somebody on the case
    OWN_SESSION = "own-session"  # anybody who is in, a guest too: their first page, staying in
    OWN_BUNDLES = "own-bundles"  # the list of what was released to oneself
    REVIEW_WRITE = "review.write"  # the rapid review, and what goes with it
    RETURN_READ = "return.read"
    MESSAGE_SEND = "message.send"  # to the partnership, and read the answers to one's own
    REFERRAL_MAKE = "referral.make"  # and see what became of the agency's own
    PANEL_ANSWER = "panel.answer"
    PANEL_ANSWER_SEE = "panel-answer.see"
    REVIEW_TASKS_SEE = "review-tasks.see"  # the task list; each step has its own action
    PAPER_ADD = "paper.add"  # a file for a record that one may write
    REVIEW_SEE = "review.see"  # the steps of a local or national review
    REVIEW_CONDUCT = "review.conduct"  # the reviewer's work: drafts, meetings, answers
    TAKE_PART = "take-part"  # a relative's own choices, advocate and contribution
    NATIONAL_OPEN = "national.open"  # a national review, and the pool of reviewers
    CHRONOLOGY_READ = "chronology.read"  # the rows of the documents that one may read
    CHRONOLOGY_MARK = "chronology.mark"  # key practice episodes, and one's own notes
    CHRONOLOGY_CONFIRM = "chronology.confirm"  # what the columns of an agency's table hold
    REVIEWER_NAMES_SEE = "reviewer-names.see"  # the list of whose names a reviewer may know
    REVIEWER_NAMES_CHOOSE = "reviewer-names.choose"
    REVIEWER_NAMES_AGREE = "reviewer-names.agree"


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


def _reaches(subject: Subject, role: Role, scope: Scope, target: Target) -> bool:
    if scope is Scope.ANY:
        return role in subject.roles
    if scope is Scope.SUBMITTED:
        return role in subject.roles and target.submitted
    if scope is Scope.AGENCY:
        return role in subject.roles and bool(subject.agency) and subject.agency == target.agency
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
    if action is Action.MESSAGE_SEND and any(one.case == target.case for one in subject.recalled):
        return False  # the secretariat needs no role on the case to write
    held = subject.memberships if target.case else ()
    on_case = [one.role for one in held if one.case == target.case]
    return any(
        role in on_case if scope is Scope.CASE else _reaches(subject, role, scope, target)
        for role, scope in TABLE.get(action, frozenset())
    )
