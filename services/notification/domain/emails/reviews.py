"""Emails about a local or national review, from its reviewer to its recommendations."""

from services.notification.domain.emails.words import Words

EMAILS = {
    "national-review": Words(
        "The Panel has decided on a national review",
        "One of your cases is part of a national review. Open the case to see the review. The "
        "partners can agree its scope and methodology there.",
        "/cases",
    ),
    "draft-handed-in": Words(
        "A version of the report has been uploaded",
        "It now needs to be redacted and approved.",
        "/cases",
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
    "review-taken-down": Words(
        "A published review was taken down",
        "A review is no longer on the public page. Open the case, then Publication, to see why.",
        "/cases",
    ),
}
