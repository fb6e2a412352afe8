"""Why a file cannot be taken: every code that may leave the sandbox, with what to do about it.

A code is all that crosses the border; the sentence is looked up on the trusted side. A code that
is not in this table is treated as a crash, so that a program cannot invent its own message.
"""

from types import MappingProxyType

REFUSALS = MappingProxyType(
    {
        "file-empty": "The file is empty. Check that it opens on your computer, then upload it "
        "again.",
        "file-truncated": "The end of the file is missing. Upload it again from the original.",
        "file-damaged": "The file is damaged and cannot be read completely. Open it, save it "
        "again, and upload the new copy.",
        "file-encrypted": "The file is protected by a password or encryption. Remove the "
        "protection and upload it again. For an encrypted email, open it in your mail program and "
        "save or forward it without encryption.",
        "file-bomb": "The file unpacks to far more than its size, or is built to exhaust the "
        "computer that opens it. Ask the sender for a plain copy.",
        "file-too-large": "The file holds more than can be checked in one piece, such as a PDF of "
        "over 5,000 pages or a TIFF of over 2,000. Split it into smaller files and upload those.",
        "too-many-files": "Lockgate reads up to 200 files in one upload, nested up to 4 deep. Take "
        "the inner files out and upload them separately.",
        "table-too-large": "The file holds more than 200,000 rows, 3 million cells or 20 million "
        "characters. Split it into smaller files, or leave out rows and columns that the review "
        "does not need.",
        "file-too-deep": "The file holds files inside files beyond the allowed depth. Take the "
        "inner files out and upload them separately.",
        "file-type-unsupported": "This kind of file cannot be checked. Save it as PDF, Word, "
        "Excel, PowerPoint, OpenDocument, CSV, email (eml or msg), text, HTML, PNG, JPEG, TIFF or "
        "ZIP, and upload that. If it is text or CSV already, save it as UTF-8.",
        "file-encoding": "The text is in an encoding that cannot be read. Open the file, save it "
        "as UTF-8 (in Excel, as CSV UTF-8), and upload the new copy.",
        "file-office-xml": "This workbook or document is saved as XML, whatever its name ends in, "
        "and cannot be read here. Open it in Excel or Word, save it as xlsx or docx, and upload "
        "the new copy.",
        "file-recording": "The file is a sound or video recording, which cannot be redacted. Send "
        "a written transcript instead, or ask whoever made the recording for one.",
        "file-not-converted": "LibreOffice could not convert the file. Open it, save it as docx, "
        "xlsx, pptx or PDF, and upload the new copy.",
        "libreoffice-unavailable": "This file needs LibreOffice, which is missing or does not "
        "start. Ask the operator to install libreoffice-writer, libreoffice-calc and "
        "libreoffice-impress, then send it again. Or save it as docx, xlsx or PDF.",
        "libreoffice-unconfined": "This kind of file is read with LibreOffice, which is run only "
        "on a machine with Landlock and with shared memory that it may write to. Tell the "
        "operator, or save the file as docx, xlsx, pptx or PDF.",
        "heic-unavailable": "This HEIC picture cannot be read here. Ask the sender for it as a "
        "JPEG. The operator can run 'lockgate doctor' to see whether libheif is missing or old.",
        "file-winmail": "Outlook packed an email and its attached files into winmail.dat, which "
        "cannot be opened here. Ask the sender to send them again as HTML or plain text, not Rich "
        "Text, or as PDF, and upload what comes.",
        "file-protected-mail": "This is a protected Outlook email, which only the people it was "
        "sent to can read. Ask the agency to open it, save the message as PDF, and send that with "
        "its attached files.",
        "file-7zip": "This is a 7-Zip or RAR archive, which cannot be opened here, even with its "
        "password. Ask the agency to send the files in it one by one, or as a ZIP file.",
        "file-executable": "The file is a program or a script. Programs are never accepted; "
        "upload the document itself.",
        "file-mislabelled": (
            "The file's extension, such as .pdf or .docx, does not match its content. Save it "
            "again with the right extension and upload it."
        ),
        "active-content": "The file holds macros, scripts or embedded programs. Save a copy "
        "without them (for example as PDF) and upload that.",
        "external-content": "The file loads a template, an entity or data from elsewhere when it "
        "is opened. Save a copy without such links and upload that.",
        "unsafe-names": "The archive holds names that point outside its own folder or are not "
        "allowed. Make a new archive of the documents and upload that.",
        "ocr-unavailable": "The pages are pictures and no text recognition is installed. Ask the "
        "operator to install it, or have a person read the pages.",
        "sandbox-timeout": "Reading the file took longer than allowed. Split it into smaller "
        "files, or save it again in a simpler form.",
        "sandbox-memory": "Reading the file needed more memory than allowed. Split it into "
        "smaller files, or save it again in a simpler form.",
        "sandbox-crash": "The file could not be read safely. Open it, save it again, and upload "
        "the new copy.",
        "sandbox-output": (
            "The file holds more than Lockgate can process at once. Split it into smaller files "
            "and upload those."
        ),
    }
)
"""Refusal code to the sentence shown to the person who sent the file."""


_BY_TYPE = {
    "audio": "file-recording",
    "video": "file-recording",
    "empty": "file-empty",
    "encrypted-office": "file-encrypted",
    "executable": "file-executable",
    "office-xml": "file-office-xml",
    "rpmsg": "file-protected-mail",
    "7z": "file-7zip",
    "rar": "file-7zip",
    "winmail": "file-winmail",
}


def refusal_of(file_type: str) -> str:
    """The code for a file of a type that is not read."""
    return _BY_TYPE.get(file_type, "file-type-unsupported")


def refusal_message(code: str) -> str | None:
    """The sentence for ``code``, or None when the code is not one that may be shown."""
    return REFUSALS.get(code)
