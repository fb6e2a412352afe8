"""Emails about sending the Panel's pack, and notices to national bodies."""

from services.notification.domain.emails.words import Words

EMAILS = {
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
        "/cases",
    ),
    "pack-sent": Words(
        "The review pack was sent to the Panel",
        "The review pack was sent to the Panel's mailbox. When the Panel acknowledges it, the "
        "manager records that on the case.",
        "/cases",
    ),
    "pack-code": Words(
        "The Panel needs a code from you",
        "The review pack was too large for an email, so the Panel was sent a link. Open the pack "
        "on the case, make a code, and give it to the Panel's secretariat by telephone.",
        "/cases",
    ),
    "pack-rehearsed": Words(
        "Practice site: the review pack was not sent",
        "The review pack was put together and kept here. Nobody at the Panel was sent anything.",
        "/cases",
    ),
    "pack-delayed": Words(
        "The review pack has not been sent yet",
        "Lockgate has not been able to send the review pack, and will keep trying. If it is due, "
        "open the pack on the case, download it, send it another way and record that you did.",
        "/deliveries/",
    ),
    "delivery-awaits-search": Words(
        "A pack or notice is waiting to be sent",
        "One of its documents is paused. Lockgate is searching it again, or a second reader must "
        "answer a question about it. The pack or notice will then go by itself. Open Redaction "
        "and sharing on the case to see which. If a search is not moving, tell whoever runs "
        "Lockgate.",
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

OTHER_SUBJECTS = {
    "panel-pack": "Review pack for the Panel",
    "notice-to-panel": "Notice to the Panel",
    "notice-to-dfe": "Notice to the Department for Education",
    "notice-to-ofsted": "Notice to Ofsted",
    "notice-to-nspcc": "Notice to the NSPCC",
    "pack-assembly": "Putting together the review pack",
}
"""What lists call the deliveries that are not one of these emails."""
