"""The page People of a case.

The part about partners and their signatories belongs to the review process, which lies above this
package. The template gets it from ``draw_partners``, which the review's pages register.
"""

from flask import render_template

from services.intake.domain.cases import Case
from services.intake.domain.national import LinkedCase
from services.intake.people.guest import Guest
from services.intake.people.handlers import colleagues, directory, team, team_leavers
from services.intake.people.handlers.role_conflicts import find_role_conflicts
from services.intake.people.pages import guests
from services.intake.people.pages.labels import CASE_ROLE_NAMES, ROLES
from services.intake.people.ports import Desk
from services.intake.people.records import Person
from shared.domain.access.policy import Action
from shared.web.access.guard import identity, may
from shared.web.pages.forms import Form


def render_people(desk: Desk, case: str, form: Form, **partner_forms: Form) -> str:
    """Return the page. ``form`` adds a colleague; the others belong to the partners' part."""
    errors = dict(form.errors)
    for partner_form in partner_forms.values():
        errors |= partner_form.errors_by_id
    with desk.uow_factory() as uow:
        ever = uow.find(Guest, case=case)
        linked = guests.shown([one for one in ever if one.revoked_at is None], uow, desk)
        apart = {one.id for one in ever}
        members = [one for one in directory.members_of(case, uow=uow) if one.person not in apart]
        ids = tuple({one.person for one in members})
        local = not uow.count(LinkedCase, review=case)
        keeps_team = local and may(Action.CASE_OPEN)
        missing = team.list_missing_members(case, uow) if keeps_team else []
        leavers = team_leavers.find_leavers(uow) if missing else {}
        named = {who for one in missing for who in (one.person, one.added_by)}
        people = directory.see_some({*ids, *named}, uow=uow, vault=desk.vault)
        invited = {
            one.id for one in uow.find(Person, id=ids) if colleagues.can_invite_again(one, uow)
        }
        known = colleagues.known_to(identity().subject.person, uow=uow, vault=desk.vault)
        labels = desk.labels(case, uow)
        role_conflicts = find_role_conflicts([case], uow, desk.vault)
        cases = uow.find(Case, id=case)
    return render_template(
        "people/members.html",
        case=case,
        reference=cases[0].reference if cases else "",
        members=members,
        people={one.id: one for one in people},
        invited=invited,
        local=local,
        keeps_team=keeps_team,
        missing=missing,
        leavers=leavers,
        guests=linked,
        choices=[(one.id, one.called) for one in known],
        labels=[(label, label) for label in labels],
        roles=CASE_ROLE_NAMES,
        role_names=dict(ROLES),
        role_conflicts=role_conflicts,
        form=form,
        partner_forms=partner_forms,
        errors=errors,
        back=f"/cases/{case}",
    )
