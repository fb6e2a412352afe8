"""Emails about what is shared with a reader, her messages, and the family's part."""

from services.notification.domain.emails.words import Words

EMAILS = {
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
    "family-not-told": Words(
        "Can the family be told now?",
        "It was decided not to tell a family yet, and to look at this again on $due_on. They get "
        "nothing new until you lift the hold. Lift it, or record the reason and a new date.",
        "/cases",
    ),
    "message-for-manager": Words(
        "A reader has written to you",
        "Somebody who reads the documents of one of your cases has sent a message. They are "
        "waiting for an answer. You will find the message in the case's tasks.",
        "/cases",
    ),
    "message-answered": Words(
        "There is an answer for you",
        "Your message has an answer. You will find it under Messages.",
        "/messages",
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
}
