"""An email as bytes: text and files, one recipient, and headers that nobody can add to."""

import re
from datetime import datetime
from email.headerregistry import Address
from email.message import EmailMessage, MIMEPart
from email.policy import SMTP
from email.utils import format_datetime

from shared.adapters.mail.smime import set_enveloped
from shared.domain.email_addresses import is_address, straighten
from shared.domain.errors import Invalid
from shared.ports.mail import Mail

_ID = re.compile(r"\A[A-Za-z0-9][A-Za-z0-9._-]{0,119}\Z")


def check_mail(mail: Mail) -> None:
    """Raises Invalid ``mail-address``, ``mail-id`` or ``mail-subject``."""
    if not is_address(straighten(mail.to)):
        raise Invalid("mail-address", "This is not an email address that mail can be sent to.")
    if not _ID.match(mail.id):
        raise Invalid("mail-id", "An email needs a plain id.")
    if not mail.subject or not mail.subject.isprintable():
        raise Invalid("mail-subject", "A subject is one line of plain text.")


def compose(mail: Mail, sender: str, now: datetime) -> EmailMessage:
    """The message. Its id is made from the mail's, so that sending again is seen to be the same."""
    check_mail(mail)
    domain = sender.rpartition("@")[2]
    message = EmailMessage(policy=SMTP)
    message["From"] = Address("Lockgate", addr_spec=sender)
    message["To"] = Address(addr_spec=straighten(mail.to))
    message["Subject"] = mail.subject
    message["Date"] = format_datetime(now)
    message["Message-ID"] = f"<{mail.id}@{domain}>"
    message["Auto-Submitted"] = "auto-generated"
    # A wrong address to answer to must not keep a message from leaving.
    if answered := list(filter(is_address, map(straighten, mail.reply_to))):
        message["Reply-To"] = [Address(addr_spec=address) for address in answered]
    if mail.encrypt_to:
        set_enveloped(message, _filled(MIMEPart(policy=SMTP), mail), mail.encrypt_to)
    else:
        _filled(message, mail)
    return message


def _filled(part: MIMEPart, mail: Mail) -> MIMEPart:
    # A relay need not take eight bits, and what is encrypted cannot be converted on its way.
    part.set_content(mail.body, cte="quoted-printable" if not mail.body.isascii() else None)
    for file in mail.attachments:
        main, _, sub = file.media_type.partition("/")
        part.add_attachment(file.data, main, sub, filename=file.name)
    return part
