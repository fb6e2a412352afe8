"""The agencies that a case has asked, for the wording of the partnership's own papers."""

from services.intake.domain.requests.asking import AgencyRequest, RequestState
from services.intake.handlers.desk import service_actor
from services.intake.people.records import Agency
from shared.contracts.envelope import canonical
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import ObjectContext, Vault


def list_asked_agencies(case: str, uow: UnitOfWork) -> list[Agency]:
    """Return each agency with a request that was not taken back, in the order of asking."""
    requests = uow.find(AgencyRequest, case=case)
    standing = [request for request in requests if request.state is not RequestState.CANCELLED]
    agencies = {
        agency.id: agency
        for agency in uow.find(Agency, id=sorted({request.agency for request in standing}))
    }
    # Several are asked at the same instant, and must come in the same order every time.
    standing.sort(key=lambda request: (request.issued_at, request.agency))
    in_order = dict.fromkeys(request.agency for request in standing)
    return [agencies[agency] for agency in in_order if agency in agencies]


def announce_asked_agencies(case: str, uow: UnitOfWork, vault: Vault) -> None:
    """Tell redaction their names and kinds. They are sealed, since a school's name tells where."""
    agencies = list_asked_agencies(case, uow)
    if not agencies:
        return
    listed = [{"name": agency.name, "kind": agency.kind.value} for agency in agencies]
    sealed = new_id("agencies")
    context = ObjectContext(case, sealed, 1, "register")
    vault.seal(sealed, context, [canonical({"agencies": listed})], service_actor("list-agencies"))
    uow.emit("agencies.listed", case=case, aggregate=f"{case}.agencies", body={"object": sealed})
