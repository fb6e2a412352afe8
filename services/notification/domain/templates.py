"""The words of every email. None holds a name, a date of birth, a place or a case's nickname.

A message says what is to be done and where to sign in. The only variable parts are the address of
the site, a path in it, dates, and the case's reference in an email about a request or a due date.
Lockgate makes that reference from the year and a counter, so it cannot hold a name.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from string import Template

from shared.domain.errors import Invalid
from shared.domain.organisations.bodies import NOTICE_REASONS


@dataclass(frozen=True, slots=True)
class Words:
    """One template: subject, body, and the path a person goes to after signing in."""

    subject: str
    body: str
    path: str = "/"


_FOOT = (
    "\n\nSign in: $link\n\n"
    "For safety, this email does not include details of any child or family. If you did not "
    "expect it, tell the person who runs Lockgate for your partnership. Do not reply with case "
    "details by email."
)

_OWN_LINK_FOOT = (
    "\n\nOpen your link: $link\n\n"
    "The link is only for you. Please do not pass it on. For safety, this email does not include "
    "any details. If you did not expect it, or need help, contact the person who invited you."
)
_NO_PASSWORD = "\n\nYou do not need a password or an app. The page tells you how to get a code."  # noqa: S105

REQUEST_TEMPLATES = frozenset({"request-issued", "guest-request", "request-chased"})
"""The emails that ask somebody to answer a request."""

_CHANGES = "/account/changes"

_GUIDANCE = "The date comes from statutory guidance."
_PRACTICE = "The date is the partnership's usual practice."
_DEADLINES = {
    "c1": ("notify the Panel of a serious incident", _GUIDANCE, "/cases"),
    "c2": ("tell the safeguarding partners of a serious incident", _GUIDANCE, "/cases"),
    "c3": ("notify the Secretary of State and Ofsted", _GUIDANCE, "/cases"),
    "c4": ("ask agencies for their records", _PRACTICE, "/cases"),
    "c5": ("send a rapid review to the Panel", _GUIDANCE, "/cases"),
    "c6": (
        "send an agency's return",
        "The partnership set this date, and can give more time.",
        "/",
    ),
    "c7": ("sign a rapid review", "It must reach the Panel on the same day.", "/decisions"),
    "c9": ("send the reviewer's name to the Panel, the DfE and Ofsted", _PRACTICE, "/cases"),
    "c10": ("publish a local review", _GUIDANCE, "/cases"),
    "c11": (
        "send out the copies before publication",
        f"{_GUIDANCE} If you send them late, you must publish later.",
        "/cases",
    ),
    "c13": ("answer a subject access request", "This is a statutory time limit.", "/cases"),
    "c14": ("answer a freedom of information request", "This is a statutory time limit.", "/cases"),
    "c15": (
        "report a data breach to the ICO",
        (
            "The statutory 72 hours end during that day; the case page gives the time. Tell your "
            "data protection officer now, then record the report or why none is needed."
        ),
        "/cases",
    ),
    "c16": ("check the progress and quality of a review", _PRACTICE, "/cases"),
}

_TEMPLATES: dict[str, Words] = {
    "account-changed": Words(
        "An account was changed",
        "Your account, or an account that concerns you, was changed. Sign in to see what changed "
        "and who changed it.",
        _CHANGES,
    ),
    "own-invited": Words(
        "You are invited to Lockgate",
        "An administrator has made a link for you to choose your password. They will give it to "
        "you themselves. If you do not get it, or it does not work, tell the partnership's "
        "manager.",
    ),
    "invited-to-case": Words(
        "You are invited to Lockgate",
        "The manager of a safeguarding partnership has added you to a case. Use the link within 7 "
        "days to choose a password. You will also need an authenticator app on your phone.",
    ),
    "member-added": Words("You were added to a case", "A manager has given you a role on a case."),
    "guest-request": Words(
        "Records are requested from your agency",
        "A safeguarding partnership is asking your agency to send records, or to confirm that you "
        "hold none. Open your link to see what is needed, and by when.",
    ),
    "guest-link-renewed": Words(
        "Your new link", "Here is a new link for you. Your old link no longer works."
    ),
    "guest-waits": Words(
        "Somebody needs a code from you",
        "Somebody who was sent a link has asked for a code, and needs it by telephone. The Today "
        "page shows who they are, and when it is safe to ring. Ring them and read out a code.",
        "/today",
    ),
    "agency-guest-added": Words(
        "Somebody may answer one request for your agency",
        "A partnership's manager has given somebody a link to answer one request for your agency. "
        "Sign in to see who. If you do not know them, tell that manager now.",
        _CHANGES,
    ),
    "own-link-made": Words(
        "A link to reset your account was made",
        "An administrator has made a link that sets a new password and code for your account. If "
        "you did not ask for it, sign in, stop the link, and tell the partnership's manager.",
        _CHANGES,
    ),
    "own-link-used": Words(
        "A password was set for your account",
        "A link was used to set the password of your account. If that was not you, somebody else "
        "can act in your name: ring the partnership's manager now.",
        _CHANGES,
    ),
    "own-work-account": Words(
        "A work account was connected to your account",
        "A work account can now be used to sign in to your account. If you did not connect it, "
        "somebody else can act in your name: ring the partnership's manager now.",
        _CHANGES,
    ),
    "member-work-account": Words(
        "Somebody on your case connected a work account",
        "Somebody on one of your cases now signs in with a work account. Sign in to see who. Check "
        "with them that they did this themselves.",
        _CHANGES,
    ),
    "own-contact-changed": Words(
        "Your name or email address was changed",
        "An administrator has changed the name or the email address of your account. If the "
        "address was changed, this is the last message to the old one. If you did not ask for "
        "this, ring the partnership's manager now.",
        _CHANGES,
    ),
    "own-let-in": Words(
        "Your account was reactivated",
        "An administrator has reactivated your account. If you have left, or did not know that it "
        "was deactivated, tell the partnership's manager.",
        _CHANGES,
    ),
    "link-waits": Words(
        "A password link needs your agreement",
        "An administrator has made a link that sets the password of somebody on one of your "
        "cases. It does not work until a second person agrees. Speak to the person yourself "
        "first.",
        _CHANGES,
    ),
    "member-link-made": Words(
        "A link was made for somebody on your case",
        "A link was made that sets the password of somebody on one of your cases. Sign in to see "
        "who it is for and who made it. You can also stop the link.",
        _CHANGES,
    ),
    "member-link-used": Words(
        "A password was set for somebody on your case",
        "A link was used to set the password of somebody on one of your cases. Sign in to see "
        "whose. Check with them that they used it themselves.",
        _CHANGES,
    ),
    "member-contact-changed": Words(
        "The details of somebody on your case were changed",
        "An administrator has changed the name or the email address of somebody on one of your "
        "cases. Sign in to see whose.",
        _CHANGES,
    ),
    "member-let-in": Words(
        "The account of somebody on your case was reactivated",
        "An administrator has reactivated somebody's account. They have their roles on your cases "
        "back. If they should not, remove the roles under People on each case.",
        _CHANGES,
    ),
    "invited-to-team": Words(
        "You are invited to Lockgate",
        "The manager of a safeguarding partnership has added you to its team. Use the link within "
        "7 days to choose a password. You will also need an authenticator app on your phone.",
    ),
    "team-changed": Words(
        "The standing team was changed",
        "Another manager has changed the team that new cases start with. Anybody new, or a new "
        "deputy, joins your cases only once you have agreed on the site.",
        "/team",
    ),
    "team-incomplete": Words(
        "Part of the standing team is not on your case",
        "Somebody on the standing team was left out, for example because their account is "
        "deactivated or you have not agreed to them yet. Open the case, then People, to see who.",
    ),
    "case-taken-on": Words(
        "One of your cases has a new manager",
        "One of your cases had no manager, and somebody has taken it on. Sign in to see who. If "
        "you do not know them, or the earlier manager has not left, tell the data protection "
        "officer now.",
        _CHANGES,
    ),
    "agency-officer-added": Words(
        "Your agency has another records officer",
        "An administrator has let somebody act as a records officer of your agency. Sign in to see "
        "who. If you do not know them, tell the partnership's manager now.",
        _CHANGES,
    ),
    "agency-token-made": Words(
        "An API token was made for your agency",
        "Somebody has made a token that lets a computer system act for your agency. Sign in to see "
        "who made it. If you did not expect it, revoke it and tell the partnership's manager.",
        "/api-tokens",
    ),
    "agency-token-ended": Words(
        "One of your agency's API tokens has stopped working",
        "One of your agency's API tokens has stopped working, because the person who made it has "
        "left or their account was reset. If a system still needs it, make a new one.",
        "/api-tokens",
    ),
    "reviewer-token-made": Words(
        "A reviewer on your case has made a token",
        "A reviewer on one of your cases has made a token, with which a program can download the "
        "documents that were shared with them. Sign in to see who. You can also revoke the token.",
        "/account/tokens",
    ),
    "own-token-made": Words(
        "A token was made for your account",
        "A token was made with which a program can download your documents. If you did not make "
        "it, revoke it, change your password and tell the partnership's manager now.",
        "/account/tokens",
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
        "still has a child or a date from it, and its deadlines may be wrong. Open your case, and "
        "say whether each belongs there.",
        "/today",
    ),
    "view-wanted": Words(
        "Your view on a serious incident is needed",
        "The local authority must decide whether to notify the Panel of an incident. Open the "
        "case and give your organisation's view on the threshold.",
        "/cases",
    ),
    "earlier-decision-wanted": Words(
        "Confirm a decision before a review is published",
        "A decision to hold a review was taken outside Lockgate. The review cannot be published "
        "until one safeguarding partner confirms it. Sign in, and open the task on Today.",
        "/today",
    ),
    "view-given": Words(
        "A partner has given its view on the threshold",
        "A safeguarding partner has given its view on one of your cases.",
        "/cases",
    ),
    "national-review": Words(
        "The Panel has decided on a national review",
        "One of your cases is part of a national review. Open the case to see the review. The "
        "partners can agree its scope and methodology there.",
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
    "case-changed": Words(
        "One of your cases needs your attention",
        "Something was recorded on one of your cases. Sign in to see what it is.",
    ),
    "safety-actions-shared": Words(
        "Immediate safety actions: please read them now",
        "Actions for a child's immediate safety were shared with you ahead of the rapid review. "
        "Open the case, then its rapid review. The actions are at the top.",
        "/cases",
    ),
    "safety-action-due": Words(
        "An immediate safety action is due",
        "An action for a child's immediate safety is due on $due_on and is not recorded as done. "
        "Open the case, then its rapid review.",
        "/cases",
    ),
    "family-invited": Words(
        "There is a message for you",
        "We would like to hear from you. To find out more, go to the page called Your choices. You "
        "can say no.",
    ),
    "family-chose": Words(
        "A relative has told you something",
        "A relative has made a choice about taking part, or sent something for the review. Read "
        "the page The family takes part before you next contact them.",
        "/cases",
    ),
    "draft-handed-in": Words(
        "A draft report has been uploaded",
        "The draft now needs to be redacted and approved.",
        "/cases",
    ),
    "words-to-change": Words(
        "Please change some words in your draft",
        "A redaction officer asks you to change some words in a report, rapid review or letter "
        "that you wrote or uploaded. Open the page where you added it, and choose See the words to "
        "change.",
    ),
    "fact-check-asked": Words(
        "Please check the facts in a draft",
        "A safeguarding partnership asks your agency to check the facts in a draft by $due_on. "
        "Open its request to read the draft, then comment or confirm.",
    ),
    "fact-check-due": Words(
        "Agencies' comments on a draft are due",
        "Agencies were asked to check a draft by $due_on. See who has replied.",
        "/cases",
    ),
    "draft-commented": Words(
        "An agency has commented on a draft", "The reviewer needs to answer the comment."
    ),
    "comment-answered": Words(
        "Your comment on a draft has been answered",
        "Open the request and choose the draft report. The answer shows once it has been checked.",
    ),
    "terms-to-agree": Words(
        "Terms of reference need your agreement",
        "A review has new terms of reference. If you agreed to an earlier version, you need to "
        "answer again. Open the case, read them and give your answer.",
        "/cases",
    ),
    "terms-answered": Words(
        "There is an answer on the terms of reference",
        "Everybody has agreed to the terms of a review, or somebody asks for a change. Open the "
        "case, then its review.",
        "/cases",
    ),
    "appointed-as-reviewer": Words(
        "You are appointed as a reviewer",
        "You are appointed to carry out a review. You will get its documents as they are approved.",
    ),
    "reviewer-was-removed": Words(
        "A reviewer was removed",
        "The reviewer of one of your cases was removed. Sign in to see why.",
        "/cases",
    ),
    "reviewer-asked": Words(
        "You have a written request",
        "The people who oversee your review have asked for information or a draft by $due_on. You "
        "can read the request once it is checked for names.",
    ),
    "reviewer-answer-due": Words(
        "A written request has not been answered",
        "The reviewer's answer to a written request is due on $due_on.",
    ),
    "reviewer-answered": Words(
        "A written request has been answered", "Sign in to read the reviewer's answer.", "/cases"
    ),
    "meeting-arranged": Words(
        "A meeting was arranged or changed",
        "One of your reviews has a new or changed meeting. Sign in to see when and where.",
    ),
    "meeting-action-given": Words(
        "You have an action from a meeting",
        "An action from a review meeting has been assigned to you. It is due on $due_on.",
    ),
    "meeting-action-due": Words(
        "An action from a meeting is due",
        "An action from a review meeting is due on $due_on and is not recorded as done.",
    ),
    "recommendation-given": Words(
        "You own a recommendation",
        "A review has made or changed a recommendation that you own. It is due on $due_on.",
        "/recommendations",
    ),
    "recommendation-due": Words(
        "A recommendation is due",
        "A recommendation is due on $due_on and is not recorded as done. Its owner can add an "
        "update under Recommendations. The manager can find it on the case.",
        "/recommendations",
    ),
    "recommendation-updated": Words(
        "There is an update on a recommendation",
        "A recommendation of one of your cases has an update. Open the case, then its review.",
        "/cases",
    ),
    "family-not-told": Words(
        "Can the family be told now?",
        "It was decided not to tell a family yet, and to look at this again on $due_on. Write to "
        "them, or record the reason and a new date.",
        "/cases",
    ),
    "own-upload-refused": Words(
        "Your upload could not be accepted",
        "A file that you added to a case was not accepted and is not kept. The page on which you "
        "added it says why and what to do next.",
        "/cases",
    ),
    "request-issued": Words(
        "Records are requested from your agency",
        "A safeguarding partnership asks your agency for records, or for a nil return if you hold "
        "none. Please answer by $due_on. The duty to answer is set by law; the date is set by the "
        "partnership, which can give you more time.",
        "/requests",
    ),
    "request-changed": Words(
        "A request to your agency was changed",
        "The partnership has changed who a request is about, its form or its contact. Read it "
        "again before you answer.",
        "/requests",
    ),
    "request-chased": Words(
        "Your agency's return is still awaited",
        "A safeguarding partnership is still waiting for your records, or for a nil return. Please "
        "answer by $due_on. The duty to answer is set by law; the date is set by the partnership. "
        "If you have sent all your files, choose 'That is everything'. If you need more time, ask "
        "on the request's page.",
        "/requests",
    ),
    "request-escalated": Words(
        "An agency has not made its return",
        "The manager of one of your cases asks you to take this up with the agency. The agency was "
        "asked to answer by $due_on. That is the partnership's own date, not a statutory one, but "
        "the rapid review depends on it. The case's page says which agency.",
        "/cases",
    ),
    "message-for-manager": Words(
        "A reader has written to you",
        "Somebody who reads the documents of one of your cases has sent a message. They are "
        "waiting for an answer. You will find the message in the case's tasks.",
        "/cases",
    ),
    "review-taken-down": Words(
        "A published review was taken down",
        "A review is no longer on the public page. Open the case, then Publication, to see why.",
        "/cases",
    ),
    "answer-stopped": Words(
        "An answer to a reader is held back",
        "An answer may identify somebody, so its reader cannot see it. Open the case, then "
        "Messages from readers.",
        "/cases",
    ),
    "record-held-back": Words(
        "An entry on a review is held back",
        "An entry may identify somebody, so others cannot see it. Open the review to see which "
        "words to change.",
        "/reviews",
    ),
    "copies-closed": Words(
        "Redacted copies were closed",
        "Copies on one of your cases showed words that must be redacted, so their recipients can "
        "no longer open them. The case's log says which. Check who has read them, and ask the "
        "second reader to approve them again if the original documents are still kept.",
        "/cases",
    ),
    "copies-unasked": Words(
        "Check the copies that relatives have",
        "On one of your cases, an earlier version of Lockgate shared passages with relatives "
        "without asking anybody to check them. The relatives can still read their copies. Open the "
        "case, then Documents, to read them and decide whether to close them.",
        "/cases",
    ),
    "copy-questioned": Words(
        "There is a new question about a copy that may have been sent",
        "A copy on one of your cases may show something that identifies somebody. It may have been "
        "sent or published already, and Lockgate has not taken it down. Open the case, then "
        "Documents, and ask the second reader to answer the question today.",
        "/cases",
    ),
    "papers-altered": Words(
        "Check the dates and ages in documents that were sent",
        "An earlier version of Lockgate reworded dates or ages in a report, rapid review or letter "
        "without asking, and may have changed its meaning. Open the case, then Documents, then "
        "Compare with the original.",
        "/cases",
    ),
    "export-agreed": Words(
        "Two people agreed to an export",
        "Two people agreed to export the records of one case, or of all cases, from Lockgate. The "
        "log says who. If you did not expect this, tell your data protection officer now.",
        "/cases",
    ),
    "keyring-away": Words(
        "Urgent: a copy of the keyring does not answer",
        "A copy of Lockgate's keyring has not answered for several minutes. No new case can be "
        "opened and no referral can be received until it does, but statutory deadlines still run. "
        "The Keys page shows which copy it is, and where to find the steps that bring it back. "
        "You will not get another email about this outage.",
        "/library/keys",
    ),
    "file-unreadable": Words(
        "A file that you sent cannot be read",
        "We accepted your file, but it cannot be read, so the review cannot use it. Open the "
        "request to see which file it is, and send a corrected version.",
    ),
    "deletion-proposed": Words(
        "Deleting a file needs a second person",
        "Somebody has asked to delete a file that was sent in error. Another manager or partner "
        "must agree. Open the case and choose Data breaches.",
        "/cases",
    ),
    "deletion-stopped": Words(
        "A file was not deleted",
        "The case has a legal hold or an open information request. The file stays closed. When "
        "the hold has ended, two people can agree again under Data breaches.",
        "/cases",
    ),
    "text-held-back": Words(
        "Something typed on a case is held back",
        "Something typed on one of your cases contains words that its readers are not allowed to "
        "see. Open the case to see which words to change.",
        "/cases",
    ),
    "message-answered": Words(
        "There is an answer for you",
        "Your message has an answer. You will find it under Messages.",
        "/messages",
    ),
    "question-for-agency": Words(
        "There is a message about a request to your agency",
        "The partnership has asked or answered a question. This does not change your deadline.",
        "/requests",
    ),
    "question-for-manager": Words(
        "An agency has written about a request",
        "An agency has asked or answered a question on one of your cases.",
        "/cases",
    ),
    "return-complete": Words(
        "An agency has made its return",
        "An agency has said that it has sent everything for one of your cases.",
        "/cases",
    ),
    "return-recorded": Words(
        "Your agency's return was recorded",
        "The partnership has recorded that it has your agency's whole return. Your receipt is on "
        "the site. If something is missing, you can still send it there.",
        "/requests",
    ),
    "upload-receipt": Words(
        "Your upload was accepted",
        "A file that you uploaded was checked, encrypted and accepted. Your receipt is on the "
        "site.",
    ),
    "upload-locked": Words(
        "Your upload needs its password",
        "A file that you uploaded is protected and cannot be read yet. Open the request on the "
        "site and enter the file's password there within 7 days, or the file is deleted. Never "
        "send a password by email.",
    ),
    "upload-given-up": Words(
        "Your agency needs to send a file again",
        "A file from your agency was protected, and its password was not entered in time. The file "
        "was not read and is not kept. Send it again on the request's page, which says which file "
        "it was, and enter its password there. Never send a password by email.",
        "/requests",
    ),
    "return-file-given-up": Words(
        "An agency's file was deleted unread",
        "A file for one of your cases was protected, and its password was not entered in time. The "
        "agency was asked to send it again. Open the case, then the agency's request, to see which "
        "file it was.",
        "/cases",
    ),
    "folder-file-given-up": Words(
        "A file that you brought in was deleted unread",
        "A file in a case's folder was protected, and its password was not entered in time. Open "
        "the case and bring the folder in again, then enter the password.",
        "/cases",
    ),
    "upload-refused": Words(
        "Your upload could not be accepted",
        "A file that you uploaded was not accepted and is not kept. Sign in to see why and what to "
        "do next.",
    ),
    "nil-return-receipt": Words(
        "Your nil return was recorded",
        "Your agency's nil return was recorded and is on the log. You can see it on the site.",
        "/requests",
    ),
    "document-withdrawn": Words(
        "A document was withdrawn",
        "Its agency or a manager has withdrawn a document. Its redacted copies are closed now.",
    ),
    "document-quarantined": Words(
        "A document needs your attention",
        "A document could not be read safely and is held back. Sign in to see why and what to do.",
        "/redaction/",
    ),
    # Deliveries that an earlier release stored name these two.
    "document-proposed": Words(
        "A document is ready for redaction decisions",
        "Lockgate has read a document. Decide whether to redact or keep each suggestion.",
        "/redaction/",
    ),
    "review-submitted": Words(
        "A document needs your approval",
        "A redaction officer has finished a document. A second reader must check it before it is "
        "shared.",
        "/redaction/",
    ),
    "review-waiting": Words(
        "Documents are waiting for you",
        "Documents are waiting for you to redact or approve them. You get at most one of these "
        "emails a day, so look on the site for any that arrive later.",
        "/redaction/",
    ),
    "edition-blocked": Words(
        "A redacted copy failed the final check",
        "A redacted document did not pass the final check. Nothing was shared. Sign in to see why, "
        "and look at the document again.",
        "/redaction/",
    ),
    "release-opened": Words(
        "Documents are ready for you",
        "Documents are ready for you to read. You can read them until $expires_on.",
        "/library/",
    ),
    "release-recalled": Words(
        "Documents are no longer available",
        "You can no longer open documents that were shared with you. If you have questions, ask "
        "the person who invited you.",
        "/library/",
    ),
    "release-correcting": Words(
        "A document is being corrected",
        "Something that was shared with you is being corrected, so you cannot read it for now. You "
        "do not need to do anything. We will email you when it is back.",
        "/library/",
    ),
    "release-corrected": Words(
        "A corrected document is ready for you",
        "A document that was being corrected is back. Please use it in place of any earlier copy.",
        "/library/",
    ),
    "release-ended": Words(
        "A document was approved for somebody whose access has ended",
        "They cannot read the document, because their access has ended. If they should read it, "
        "open their access and choose a later last day.",
        "/library/releases",
    ),
    "decision-to-sign": Words(
        "A decision needs your signature",
        "A rapid review decision is ready for you to read and sign.",
        "/decisions",
    ),
    "decision-signed": Words(
        "A decision was signed",
        "One of the safeguarding partners has signed a decision.",
    ),
    "decision-blocked": Words(
        "The text of a decision must be changed",
        "The text of a decision contains something that identifies a person. The words are "
        "highlighted. Change the text; the partners must then sign the new decision. If the words "
        "identify nobody, ask a second reader to pass them. Until then a pack with this text will "
        "not be sent to the Panel.",
        "/decisions",
    ),
    "words-to-read": Words(
        "Some words need a second reader's check",
        "Words in a decision, letter or answer may identify somebody. The text is held back until "
        "you pass the words, or its author changes them.",
        "/decisions",
    ),
    "pack-on-hold": Words(
        "The signed pack is on hold",
        "Every partner has signed, but the pack will not go to the Panel until you send it. The "
        "deadline does not move.",
        "/decisions",
    ),
    "register-differs": Words(
        "The signed pack is held back",
        "The notification and the register of one of your cases disagree. The Today page shows "
        "how. The pack will be sent once that is corrected; the deadline does not move.",
        "/cases",
    ),
    "annex-gone": Words(
        "The partners must sign a new decision",
        "An agency corrected or withdrew a document that was to go to the Panel with a signed "
        "decision. If the review pack has not reached the Panel yet, it will not be sent. Write a "
        "new decision without that document; the partners must then sign it.",
        "/deliveries/",
    ),
    "panel-answer": Words(
        "The Panel has answered",
        "The Panel's answer to a rapid review has been recorded. Read it on the case.",
        "/cases",
    ),
    "panel-suggests-review": Words(
        "The Panel has answered: a further decision is needed",
        "The Panel's answer to a rapid review has been recorded. The partners must consider it and "
        "make a further decision.",
        "/cases",
    ),
    "panel-query": Words(
        "The Panel has a query",
        "The Panel has a query about a rapid review. Read it on the case, and reply there.",
        "/cases",
    ),
    "panel-reply": Words(
        "The partnership has replied to your query",
        "The reply is first checked for anything that identifies a person. You can then read it.",
        "/panel/cases",
    ),
    "wrong-child-withdrawn": Words(
        "A file from your agency was about the wrong child",
        "A file that your agency sent was withdrawn, and nobody can open it now. This may be a "
        "data breach: tell your data protection officer today. Then send the right file.",
        "/requests",
    ),
    "twin-held": Words(
        "A file is held until you close or release it",
        "A file is identical to a file that was withdrawn because it was about the wrong child, or "
        "to a file inside that one. Nobody can open it until you decide. Decide under Data "
        "breaches on the case.",
        "/cases",
    ),
    "twin-closed": Words(
        "A file inside an email or ZIP was about the wrong child",
        "That file is closed, and nobody can open it now. The rest of the document stays in use. "
        "This may be a data breach: tell your data protection officer today.",
    ),
    "information-requested": Words(
        "Somebody has asked for information",
        "A request for information was recorded or changed on one of your cases, which may be "
        "closed. The Today page shows any documents to prepare, and by when.",
    ),
    "clock-reminder-c8": Words(
        "No answer from the Panel is recorded yet",
        "The Panel's answer to a rapid review was expected by $due_on. This is not a deadline. "
        "Record the answer if you have it, or ask the Panel's secretariat.",
        "/cases",
    ),
    "clock-reminder-c12": Words(
        "A review has been public for the required time",
        "A published review had to stay public until $due_on. You do not need to do anything: it "
        "stays public until you remove it from the public page.",
        "/cases",
    ),
    "clock-reminder": Words(
        "A deadline needs your attention",
        "A deadline on one of your cases is near or has passed. Due date: $due_on.",
    ),
    **{
        f"clock-reminder-{code}": Words(
            f"Deadline: {duty}",
            f"The last day to {duty} is $due_on. {basis}",
            path,
        )
        for code, (duty, basis, path) in _DEADLINES.items()
    },
    "pack-waiting": Words(
        "A review pack is ready for the Panel",
        "A signed review pack is ready. It can be collected on the site.",
        "/deliveries/packs",
    ),
    "pack-unheard": Words(
        "Nobody at the Panel has been told that a review pack is ready",
        "A signed review pack is ready for the Panel to collect. Nobody from its secretariat is on "
        "the case, so nobody there was told. Give one of them their role under People on this "
        "case; they are then told by email.",
        "/cases",
    ),
    "pack-received": Words(
        "The Panel has confirmed receipt",
        "The Panel's signed receipt has arrived and is on the record.",
        "/board",
    ),
    "pack-sent": Words(
        "The review pack was sent to the Panel",
        "The review pack was sent to the Panel's mailbox. When the Panel acknowledges it, the "
        "manager records that on the case.",
        "/board",
    ),
    "pack-code": Words(
        "The Panel needs a code from you",
        "The review pack was too large for an email, so the Panel was sent a link. Open the pack "
        "on the case, make a code, and give it to the Panel's secretariat by telephone.",
        "/board",
    ),
    "pack-rehearsed": Words(
        "Practice site: the review pack was not sent",
        "The review pack was put together and kept here. Nobody at the Panel was sent anything.",
        "/board",
    ),
    "pack-delayed": Words(
        "The review pack has not been sent yet",
        "Lockgate has not been able to send the review pack, and will keep trying. If it is due, "
        "open the pack on the case, download it, send it another way and record that you did.",
        "/deliveries/",
    ),
    "delivery-awaits-search": Words(
        "A pack or notice is waiting to be sent",
        "The case's register has changed, so Lockgate must search a document again before it "
        "sends it. The pack or notice will then go by itself. If it is due soon, open Redaction "
        "and sharing on the case. If the search is not moving, tell whoever runs Lockgate.",
        "/deliveries/",
    ),
    "notice-stuck": Words(
        "A notice has not been sent",
        "Lockgate could not send a notice to a national body. Open the case, then Correspondence. "
        "Send the notice another way and record that you did.",
        "/cases",
    ),
    "notice-stopped": Words(
        "A notice will not be sent",
        "A document was corrected or withdrawn before it went to a national body. Nothing was sent "
        "in its place. Open the case, then Correspondence.",
        "/cases",
    ),
    "delay-notice-due": Words(
        "Is another delay notice due?",
        "Three months have passed since a delay notice on one of your cases. If the review is "
        "still delayed, tell the Panel and the Secretary of State again. The three months are "
        "the partnership's usual practice.",
        "/cases",
    ),
    "delivery-parked": Words(
        "Something could not be delivered",
        "Lockgate could not send an email, a notice or the Panel's pack, and has stopped trying. "
        "Nothing was lost. Sign in to see why and to try again.",
        "/deliveries/",
    ),
}


def names() -> frozenset[str]:
    """Every template."""
    return frozenset(_TEMPLATES)


def render(
    template: str, *, site: str, own_link: str = "", reference: str = "", **dates: str
) -> tuple[str, str]:
    """Subject and body of a message, dates in words; ``own_link`` is a path instead of signing in.

    Only an email about a request or a due date gives the ``reference``.

    Raises Invalid ``template-unknown``, and ``template-dates`` when a date that it needs is not
    given.
    """
    try:
        words = _TEMPLATES[template]
    except KeyError as error:
        raise Invalid("template-unknown", "There is no such message.") from error
    shown = {name: _in_words(value) for name, value in dates.items()}
    foot = _OWN_LINK_FOOT if own_link else _FOOT
    text = words.body + (_NO_PASSWORD if own_link.startswith("/link/") else "") + foot
    try:
        body = Template(text).substitute(link=site.rstrip("/") + (own_link or words.path), **shown)
    except KeyError as error:
        raise Invalid("template-dates", "The message lacks a date that it names.") from error
    if reference and template in REQUEST_TEMPLATES:
        due = f", due {shown['due_on']}" if dates.get("due_on") else ""
        return f"{words.subject}: {reference}{due}", body
    is_about_due_date = "$due_on" in words.body or template == "delay-notice-due"
    if reference and is_about_due_date:
        return f"{words.subject} ({reference})", f"Case reference: {reference}\n\n{body}"
    return words.subject, body


def _in_words(value: str) -> str:
    """``2026-03-02`` as ``2 March 2026``; no date as ``not set``."""
    try:
        day = date.fromisoformat(value)
    except ValueError:
        return "not set"
    return f"{day.day} {day:%B %Y}"


_OTHER = {
    "panel-pack": "Review pack for the Panel",
    "notice-to-panel": "Notice to the Panel",
    "notice-to-dfe": "Notice to the Department for Education",
    "notice-to-ofsted": "Notice to Ofsted",
    "notice-to-nspcc": "Notice to the NSPCC",
    "pack-assembly": "Putting together the review pack",
}


def subject_of(template: str) -> str:
    """The subject line of a template, for lists; a pack has no email of its own."""
    return _TEMPLATES[template].subject if template in _TEMPLATES else _OTHER[template]


_REASONS = {
    "contact-unknown": "No address is known for this person yet.",
    "guest-without-email": "This person gets no emails. Tell them yourself.",
    "contact-empty": "This person has no email address. Ask an administrator to add one.",
    "mail-address": "The email address does not work. Ask an administrator to correct it.",
    "mail-unavailable": "The mail server is busy or is not responding.",
    "mail-sign-in": "The mail server does not accept Lockgate's sign-in. Tell an administrator.",
    "mail-quota": "The mail server has stopped Lockgate's mailbox from sending. It may be full or "
    "over its daily limit. Tell an administrator.",
    "mail-token": "The token for the mail server cannot be read. Tell an administrator.",
    "mail-not-permitted": "The mail server does not let Lockgate send this. Tell an administrator.",
    "mail-certificate": "The mail server's certificate cannot be verified. Tell an administrator.",
    "mail-refused": "The mail server refuses this email. Tell an administrator.",
    "panel-certificate": "The certificate of the Panel's gateway cannot be verified. Tell an "
    "administrator.",
    "mail-tls": (
        "The mail server offers no encrypted connection, and Lockgate will not send this without "
        "one. Tell an administrator."
    ),
    "smime-certificate": "The certificate that the pack is encrypted to has expired or cannot be "
    "used. Tell an administrator.",
    "panel-address": "The mail server refuses the Panel's address. Tell an administrator.",
    **NOTICE_REASONS,
    "sent-another-way": "The manager recorded that it was sent another way.",
    "text-not-typesettable": "Its text could not be laid out as a PDF. Tell an administrator.",
    "out-of-date": "It was out of date before it could be sent.",
    "panel-unreachable": "The Panel's gateway is not responding.",
    "panel-busy": "The Panel's gateway is busy.",
    "panel-refused": "The Panel's gateway refused the pack. Ask the Panel's secretariat why.",
    "receipt-corrupt": "The Panel's receipt could not be verified. Ask the Panel's secretariat.",
    "receipt-mismatch": "The Panel's receipt is about something else. Ask the secretariat.",
    "receipt-malformed": "The Panel's receipt is incomplete. Ask the Panel's secretariat.",
    "pack-annexes-changed": "An annex changed. The pack is being put together again.",
    "decision-blocked": "Its text identifies a person. Change the text; the partners must then "
    "sign a new decision.",
    "register-differs": "The notification and the register disagree. Correct one of them.",
    "annex-gone": (
        "An agency corrected or withdrew one of its documents. The partners must sign a new "
        "decision."
    ),
    "decision-replaced": "The partners signed a newer decision. Its pack goes instead.",
    "pack-content": "A part of the pack is not what was signed or approved. Tell an administrator.",
    "carrier-missing": "No gateway is set up for this. Tell an administrator.",
    "delivery-crashed": "Something unexpected happened. Tell an administrator.",
}


def reason_of(code: str) -> str:
    """What a person should know about a failure; the bare code where there are no words."""
    return _REASONS.get(code, code)
