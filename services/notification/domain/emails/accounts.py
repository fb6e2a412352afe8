"""Emails about accounts, tokens, invitations, and who is on a case or a team."""

from services.notification.domain.emails.words import Words

_CHANGES = "/account/changes"

EMAILS = {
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
        "An administrator has reactivated your account, and will give you a link to choose a new "
        "password. If you have left, or did not know that it was deactivated, tell the "
        "partnership's manager.",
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
    "agency-tokens-restored": Words(
        "Your agency's API tokens have stopped working",
        "Lockgate was restored from a backup, which has ended all of your agency's API tokens. If "
        "a system needs one, make a new one. You can sign in once the administrator has confirmed "
        "your account. Then check that your latest uploads are still there.",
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
}
