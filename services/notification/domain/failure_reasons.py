"""What the pages say about why a delivery failed or is held back."""

from shared.domain.organisations.bodies import NOTICE_REASONS

_REASONS = {
    "case-key-destroyed": "It was not sent, because the records of its case were destroyed.",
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
    "decision-blocked": "Its text may identify a person. The decision's page shows the words, and "
    "whether a second reader can pass them or the partners must sign a new decision.",
    "register-differs": "The notification and the register disagree. Correct one of them.",
    "annex-gone": (
        "An agency corrected or withdrew one of its documents. The partners must sign a new "
        "decision."
    ),
    "signature-lapsed": "A signatory was removed after signing. It is sent once their partner has "
    "signed again.",
    "decision-replaced": "The partners signed a newer decision. Its pack goes instead.",
    "pack-content": "A part of the pack is not what was signed or approved. Tell an administrator.",
    "carrier-missing": "No gateway is set up for this. Tell an administrator.",
    "delivery-crashed": "Something unexpected happened. Tell an administrator.",
}


def reason_of(code: str) -> str:
    """What a person should know about a failure; the bare code where there are no words."""
    return _REASONS.get(code, code)
