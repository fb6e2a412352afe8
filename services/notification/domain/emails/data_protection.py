"""Emails about a wrong child's file, deletion, exports, information requests and the site."""

from services.notification.domain.emails.words import Words

_UNTIL_MENDED = (
    "Nothing is lost, but statutory deadlines still run. Run 'lockgate doctor' on the server: it "
    "says what to do. You will get this email each day until that is done."
)

EMAILS = {
    "export-agreed": Words(
        "Two people agreed to an export",
        "Two people agreed to export the records of one case, or of all cases, from Lockgate. The "
        "log says who. If you did not expect this, tell your data protection officer now.",
        "/cases",
    ),
    "backup-overdue": Words(
        "Urgent: Lockgate has not been backed up",
        "A night has passed without a good backup of Lockgate. If its machine were lost now, "
        "everything since the last backup would be lost too. The backups' disk may be full or not "
        "mounted, or the nightly job may not be running. Follow 'A backup failed' in the "
        "runbook 'Alerts and faults'. You will be reminded each week until a backup succeeds.",
        "/",
    ),
    "check-failed": Words(
        "Urgent: a check of the stored files has failed",
        "One of Lockgate's regular checks has found that a stored file or record is missing or "
        "damaged, or the nightly check could not run. Do not delete any backup. Run 'lockgate fsck "
        "--deep' on the server, and follow 'fsck reports a problem' in the runbook 'Alerts and "
        "faults'.",
        "/",
    ),
    "keyring-away": Words(
        "Urgent: a copy of the keyring does not answer",
        "A copy of Lockgate's keyring has not answered for several minutes. No new case can be "
        "opened and no referral can be received until it does, but statutory deadlines still run. "
        "The Keys page shows which copy it is, and where to find the steps that bring it back. "
        "You will not get another email about this outage.",
        "/library/keys",
    ),
    "conversion-failed": Words(
        "Urgent: a case could not be brought up to date after the upgrade",
        "Lockgate could not convert one case to the new version. Nobody can redact its documents, "
        "and its copies cannot be read or sent, but its statutory deadlines still run. Run "
        "'lockgate doctor' on the server: it names the case and the cause, and where to find the "
        "steps that mend it. Lockgate tries again every minute.",
        "/",
    ),
    "name-model-missing": Words(
        "Urgent: documents are waiting, because the name model is missing",
        "The model that finds names is not installed, is damaged, or is for another version of "
        "Lockgate. New documents, typed text and new copies wait for it, and so does a pack for "
        f"the Panel that needs them. {_UNTIL_MENDED}",
        "/",
    ),
    "landlock-missing": Words(
        "Urgent: documents are waiting, because the server has no Landlock",
        "The server's kernel does not have Landlock, which keeps a malicious file from reading "
        "Lockgate's keys. Uploads, typed text and new copies wait for it, and so does a pack for "
        f"the Panel that needs them. {_UNTIL_MENDED}",
        "/",
    ),
    "tesseract-missing": Words(
        "Urgent: PDFs and pictures are waiting, because tesseract is missing",
        "The program tesseract, which reads pages a second time, is not installed. New PDFs and "
        f"pictures wait for it. {_UNTIL_MENDED}",
        "/",
    ),
    "case-paused": Words(
        "The copies of one of your cases are paused",
        "Lockgate has been upgraded, and could not bring one of your cases up to date. The "
        "administrator has been told. Until that is mended, nobody can redact its documents, and "
        "no copy or pack can be read or sent. Its deadlines still run. You can still remove "
        "somebody's access, withdraw a file, and take a published review down.",
        "/cases",
    ),
    "export-to-agree": Words(
        "An export needs a second person",
        "Somebody has asked to export records from Lockgate. Another manager or partner must "
        "confirm or withdraw that within 7 days. Sign in, and open the task on Today.",
        "/today",
    ),
    "deletion-proposed": Words(
        "Deleting a file needs a second person",
        "Somebody has asked to delete a file that was sent in error. Another manager or partner "
        "must agree. Open the case and choose Data breaches.",
        "/cases",
    ),
    "destruction-proposed": Words(
        "A destruction needs a second person",
        "Somebody has proposed to destroy records of one of your cases. Nothing is destroyed until "
        "another manager or partner confirms it. The Today page leads to the proposal.",
    ),
    "deletion-stopped": Words(
        "A file was not deleted",
        "The case has a legal hold or an open information request. The file stays closed. When "
        "the hold has ended, two people can agree again under Data breaches.",
        "/cases",
    ),
    "wrong-child-withdrawn": Words(
        "A file from your agency was about the wrong child",
        "A file that your agency sent was withdrawn, and nobody can open it now. This may be a "
        "data breach: tell your data protection officer today. Then send the right file.",
        "/requests",
    ),
    "twin-held": Words(
        "A file is held until you close or release it",
        "A file may be about the wrong child. An officer has held it, or it is like a file that "
        "was withdrawn for that reason. Nobody can open it until you decide. Decide today, under "
        "Data breaches on the case.",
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
}
