"""What the canary does not reach, by reason. Any other route or field that it misses fails it."""

UNOPENED = {
    "It only redirects": """
        / /api-tokens /board /cases/find /session/leave /session/refresh
        /library/releases /library/seen /cases/<case>/correspondence
        /cases/<case>/publication-plan /cases/<case>/reasons-sent
        /cases/<case>/publication-copies /cases/<case>/publication""",
    "A step of signing in or of resetting an account, which shows nothing of a case": """
        /sign-in/code /sign-in/enrol /sign-in/enrol.svg /invitations/<secret>
        /cases/<case>/links/<link>""",
    "The pack and the notices leave by email here, and are read in the mail": """
        /deliveries/<delivery>/files/<int:number> /deliveries/collect/<secret>
        /deliveries/packs/<pack>/package /deliveries/api/v1/packs/<pack>/package""",
    "The story destroys the whole case, not its sources alone": """
        /library/cases/<case>/destruction/sources/certificate
        /library/api/v1/cases/<case>/destruction/sources/certificate""",
    "Every case has a manager by the time of the sweep": "/cases/<case>/take-on",
    "The story uploads no protected file": """
        /uploads/<upload>/password /uploads/<upload>/password-for-agency""",
    "No picture of the story has a row in the case's table": "/redaction/items/<item>/picture.png",
    "The story uploads no blank form for agencies": "/requests/<request_id>/form",
}

UNREACHED = {
    "It is about the installation or an account, and the story makes no such thing": """
        /account/sessions/<session>/end /api-tokens/<token>/revoke /holidays/<holiday>/remove
        /cases/<case>/links/<link>/agree /cases/<case>/links/<link>/stop""",
    "The pack leaves by email here, and nothing fails to be delivered": """
        /deliveries/<delivery>/retry /deliveries/api/v1/deliveries/<delivery>/retry
        /deliveries/packs/<pack>/collected /deliveries/api/v1/packs/<pack>/collected
        /deliveries/dead-letters/<queue>/<message>/replay
        /deliveries/api/v1/dead-letters/<queue>/<message>/replay""",
    "The story draws no box": "/redaction/documents/<document>/boxes/<region>/remove",
}

UNMARKED = {
    "It takes an id, a key, or words to look for": """
        decision/second-reading.words passed-words.check seats/remove.seat sign-in.email
        library/destruction/withdraw.proposal library/keys/jobs.case library/key.key
        library/destruction.answered
        library/recipient-keys.public library/releases/recipient-key.fingerprint
        library/releases/place.item library/bundles/search.words redaction/chronology.from,to,words
        redaction/documents/decisions.proposals redaction/documents/decisions/label.label
        redaction/documents/decisions/value.proposal redaction/documents/spots.spots
        redaction/documents/withhold.first,last redaction/documents/withhold/at-approval.first,last
        redaction/labels.into,names,stranger redaction/documents/case-search.words
        redaction/documents/second-reading.pages,seen
        redaction/documents/places.secrets cases/find.words library/export.recipient
        redaction/documents/copies.audiences,receipt
        redaction/documents/passages.audience,leave_out,show,version
        redaction/documents/passages/check.audience,leave_out
        redaction/assignments.documents,person
        redaction/recipients.audiences,documents""",
    "It belongs to the installation's directory, not to a case": """
        agencies/contacts.contact,email,mobile agencies/import.rows
        agencies.name agencies/tokens.label holidays.name invitations.email,name
        people.agency,email,name people/contact.email,name
        signatories.email,name team.email,name,post""",
    "Another way into a field that the story marks": """
        decision/edit.national_reason,rapid_review,rationale,improvements-reason,themes-reason
        decision/edit.panel-concluded-reason,working-together-reason details.contact
        duplicate-referral.duplicate,agency,child_name,child_address,children,parents,siblings
        duplicate-referral.what,why,safety,agencies,agreed_by,contact
        handed-over.child_name,child_address,date,duplicate
        referral-taken-back.duplicate,holder,readers
        existing-case.child_name,parents,reason,reference,siblings
        cases/existing.child_name,parents,reference,siblings
        facts.how,reference,who invitations.audience people/family.email,mobile,name
        questions.answer refer.agencies,agreed_by,children,contact,safety,what,why
        refer.child_address,child_name,parents,siblings
        notification-pack.notifier_name,notifier_post,notifier_authority,notifier_phone
        notification-pack.notifier_email,incident_time,incident_address,incident_authority
        notification-pack.incident_home_authority,incident_description,incident_cause
        notification-pack.incident_perpetrator,incident_weapon,child_name,child_other_names
        notification-pack.child_age,child_gender,child_ethnicity,child_health,child_upn
        notification-pack.child_nhs_number,child_address,child_legal_status,child_looked_after_by
        notification-pack.child_school,child_condition,child_other_person,circumstances_parents
        notification-pack.circumstances_siblings,circumstances_household,circumstances_agencies
        notification-pack.circumstances_action,circumstances_other_authorities
        notification-pack.circumstances_attachments
        seats.body-icb,body-la,body-police library/bundles/read/pages/note.text
        library/bundles/read/pages/passages.quotation,text
        redaction/chronology/row.note redaction/documents/words.words
        redaction/documents/approval.note redaction/documents/second-reading.answers
        redaction/documents/check/agreement.note
        redaction/people.names,role,stranger redaction/register/forecast.register
        redaction/register/import.register redaction/register/table.addresses,dob,names,nhs
        redaction/register/table.phones
        redaction/register/entry.addresses,emails,handles,identifiers,names,phones""",
    "A label, which every audience reads": """
        redaction/documents/words.label redaction/people.label redaction/register/entry.label
        redaction/register/table.label redaction/register/entry.report_name""",
    "tests/journeys/test_protected_files.py searches for it": "uploads/unlock.passwords",
    "The story does not take this step": """
        publication-ended.note rapid-review.reason nil-return.searched_for decision/edit.correction""",
}

NOT_SENT_AGAIN = {
    "The story pastes secrets while the form is open": """
        decision information-answer notification questions/forward requests""",
    "It can be sent once": "decisions/sign family-advocate",
}


def list_gaps(gaps: dict[str, str]) -> set[str]:
    """The names under all reasons; ``form.a,b`` stands for ``form.a`` and ``form.b``."""
    entries = (one.rpartition(".") for names in gaps.values() for one in names.split())
    return {form + dot + one for form, dot, fields in entries for one in fields.split(",")}
