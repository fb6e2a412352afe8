"""What intake's pages and API work with, and how an address becomes a target of the policy."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from services.intake.domain.cases import Case
from services.intake.domain.decision.decisions import Decision
from services.intake.domain.documents.accepted import Document
from services.intake.domain.documents.uploads import Upload
from services.intake.domain.messages import Message
from services.intake.domain.requests.asking import AgencyRequest
from services.intake.handlers.deadlines import find_submitted
from services.intake.handlers.desk import Desk, Viewers
from services.intake.handlers.documents.checking import Unlock, refuse_unlocking
from services.intake.handlers.snapshot_cache import SnapshotCache
from services.intake.people.handlers.signing_in.sign_in import confirm_presence
from services.intake.people.ports import Desk as PeopleDesk
from services.intake.review.handlers.learning.own_recommendations import owner_of
from services.intake.staffing import PeopleStaff
from shared.domain.access.policy import Action, Role, Target
from shared.ports.sandbox import Sandbox
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.web.access.guard import identity, may, subject


@dataclass(frozen=True, slots=True)
class Front:
    """The ports behind the pages. ``viewers`` is None where the log cannot be asked."""

    units: UnitOfWorkFactory
    desk: Desk
    staff: PeopleStaff
    people: PeopleDesk
    viewers: Viewers | None = None
    unlock: Unlock = refuse_unlocking
    sandbox: Sandbox | None = None
    cache: SnapshotCache = field(default_factory=SnapshotCache, compare=False)

    def of_case(self, args: Mapping[str, Any]) -> Target:
        """The case in the address; raises Invalid ``case-missing``, also towards an auditor."""
        with self.units() as uow:
            case = uow.get(Case, args["case"]).id
            asks = Role.PANEL in subject().roles  # nobody else's rights depend on it
            sent = asks and case in find_submitted(uow, case=case)
        return Target(case=case, submitted=sent)

    def of_request(self, args: Mapping[str, Any]) -> Target:
        """The case and the agency of a request; raises Invalid ``request-missing``."""
        with self.units() as uow:
            found = uow.get(AgencyRequest, args["request_id"])
        agency = found.agency if found.is_known_to_agency else ""
        return Target(case=found.case, agency=agency, request=found.id)

    def of_upload(self, args: Mapping[str, Any]) -> Target:
        """The case and the agency of an upload; raises Invalid ``upload-missing``."""
        with self.units() as uow:
            found = uow.get(Upload, args["upload"])
            return self._find_senders(found, uow)

    def of_document(self, args: Mapping[str, Any]) -> Target:
        """The case and the agency of a document; raises Invalid ``document-missing``."""
        with self.units() as uow:
            found = uow.get(Document, args["document"])
            return self._find_senders(found, uow)

    def _find_senders(self, file: Upload | Document, uow: UnitOfWork) -> Target:
        """A file that was brought in belongs to the case's managers; any other to its agency."""
        if file.is_brought_in:
            return Target(case=file.case, people=frozenset(self.staff.managers(file.case, uow)))
        return Target(case=file.case, agency=file.agency, request=file.request)

    def list_documents(self, request_id: str, uow: UnitOfWork) -> list[Document]:
        """Return the documents of a request that whoever asks may see, oldest first."""
        documents = uow.find(Document, request=request_id, order_by="accepted_at")
        return self._select_visible(documents, uow)

    def list_uploads(self, request_id: str, uow: UnitOfWork) -> list[Upload]:
        """Return the uploads of a request that whoever asks may see, oldest first."""
        uploads = uow.find(Upload, request=request_id, order_by="started_at")
        return self._select_visible(uploads, uow)

    def _select_visible[File: (Upload, Document)](
        self, files: Sequence[File], uow: UnitOfWork
    ) -> list[File]:
        """Judge the files of one request as their own routes do.

        Seeing a request is not enough: it may hold brought-in files that its agency never sent.
        """
        # Files of one request that came by the same channel have the same senders.
        examples = {file.channel: file for file in files}
        visible_channels = {
            channel
            for channel, file in examples.items()
            if may(Action.UPLOAD_SEE, self._find_senders(file, uow))
        }
        return [file for file in files if file.channel in visible_channels]

    def of_decision(self, args: Mapping[str, Any]) -> Target:
        """The case of a decision; raises Invalid ``decision-missing``."""
        with self.units() as uow:
            found = uow.get(Decision, args["decision"])
        return Target(case=found.case)

    def of_message(self, args: Mapping[str, Any]) -> Target:
        """The case of a reader's message; raises Invalid ``message-missing``."""
        with self.units() as uow:
            return Target(case=uow.get(Message, args["message"]).case)

    def of_recommendation(self, args: Mapping[str, Any]) -> Target:
        """The owner of a recommendation; raises Invalid ``recommendation-missing``."""
        with self.units() as uow:
            return owner_of(args["recommendation"], uow)

    def confirm(self, untrusted_code: str) -> None:
        """Ask who is signed in for a code again; raises Refused ``code-failed``."""
        confirm_presence(
            subject().person,
            untrusted_code,
            uow_factory=self.people.uow_factory,
            vault=self.people.vault,
            key=self.people.key,
            clock=self.people.clock,
        )


def own_agency(_: Mapping[str, Any]) -> Target:
    """The agency of whoever asks; nowhere for a person without one."""
    return Target(agency=subject().agency)


def actor() -> str:
    """The id to put on the record for whoever asks."""
    return identity().actor


def is_case_staff(case: str) -> bool:
    """Whether who asks may read what was typed on a case; an auditor, who also sees it, may not."""
    return any(may(one, Target(case=case)) for one in (Action.REGISTER_SEE, Action.DECISION_SEE))
