"""Emails about the start of a case: its referral, the threshold and the notification."""

from services.notification.domain.emails.words import Words

EMAILS = {
    "referral-waiting": Words(
        "A referral still has no manager",
        "Nobody has taken on a case that an agency referred. The Panel may have to be notified "
        "within 5 working days. Open Today, and read the referral.",
        "/today",
    ),
    "case-referred": Words(
        "An agency has referred a case",
        "An agency has referred a case to the partnership. It has no manager yet. Read the "
        "referral under Cases and take it on today: the Panel may have to be notified within 5 "
        "working days.",
        "/cases",
    ),
    "referral-received": Words(
        "Your referral has arrived",
        "The partnership has your referral. You will get another email when it has decided.",
        "/refer",
    ),
    "referral-answered": Words(
        "There is news of your referral",
        "The partnership has decided on a case that you referred. Sign in to see the decision.",
        "/refer",
    ),
    "referral-reconsidered": Words(
        "The decision on your referral has changed",
        "The partnership has decided again on a case that you referred. Sign in to see the "
        "decision.",
        "/refer",
    ),
    "referral-notified": Words(
        "The local authority has acted on your referral",
        "The local authority has taken the next step on a case that you referred.",
        "/refer",
    ),
    "referral-closed": Words(
        "A case that you referred is closed",
        "The partnership has closed a case that you referred.",
        "/refer",
    ),
    "referral-duplicate": Words(
        "A case that you referred was already known",
        "The partnership has closed your referral as a duplicate of another case.",
        "/refer",
    ),
    "referral-passed-on": Words(
        "A case that you referred has passed to another area",
        "The partnership of another area has accepted a case that you referred.",
        "/refer",
    ),
    "referral-reopened": Words(
        "A case that you referred is open again",
        "The partnership has reopened a case that you referred.",
        "/refer",
    ),
    "duplicate-reopened": Words(
        "Check what one of your cases took from a duplicate",
        "A case that was closed as a duplicate of one of yours has been opened again. Your case "
        "still has what it took from it, and its deadlines may be wrong. Open your case, and say "
        "whether each child or date belongs there. Check its holds and its register too.",
        "/today",
    ),
    "view-wanted": Words(
        "Your view on a serious incident is needed",
        "The local authority must decide whether to notify the Panel of an incident. Open the "
        "case and give your organisation's view on the threshold.",
        "/cases",
    ),
    "view-given": Words(
        "A partner has given its view on the threshold",
        "A safeguarding partner has given its view on one of your cases.",
        "/cases",
    ),
    "threshold-decided": Words(
        "The local authority has decided on the threshold",
        "The local authority has decided whether one of your cases meets the threshold for a "
        "notification. Sign in to read the decision and the reasons for it.",
        "/cases",
    ),
    "partners-told": Words(
        "Notice to the safeguarding partners",
        "The local authority has notified an incident, or is about to. You are getting this notice "
        "because you are a safeguarding partner. Open the case to read the notification.",
        "/cases",
    ),
}
