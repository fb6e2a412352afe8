"""Every warning a reading may carry, and the sentence shown to the person who works on it."""

from types import MappingProxyType

WARNINGS = MappingProxyType(
    {
        "answers-not-shown": "A form holds an answer that its page does not show in full. It is "
        "listed under the form's fields. Ask for the form printed to PDF.",
        "blacked-out": "The sender blacked out words, or marked them for redaction. Any that are "
        "still in the file start as taken out.",
        "body-not-read": "The message's text is in a form that cannot be read here. Ask for it as "
        "a PDF.",
        "comments": "The file holds comments; they follow under their own heading.",
        "conditional-formats": "A sheet colours some cells by rules. Those colours are in no copy. "
        "Words that a rule may hide start as taken out.",
        "converted": "LibreOffice converted the file before it was read. Dates and sums that bring "
        "themselves up to date may differ from those that the sender saw.",
        "covered-text": "Some text lies under a box or picture, or in the colour of the paper. It "
        "is listed as hidden text and is not part of the page.",
        "crossed-out-text": "Some words are crossed out. They stand in brackets that say so.",
        "data-model": "The workbook holds a data model beside its sheets. It is left behind.",
        "drawn-shapes": "Shapes such as rings, arrows or boxes are drawn on the document. Their "
        "places are marked, but not what they pick out. If they matter, ask for it as a PDF.",
        "slide-pages": "The slides have drawings, so their pages follow as the last part. Check "
        "that part too.",
        "slide-pages-left-out": "The slides have drawings, but could not be shown as pages safely "
        "and with all their words. If the drawings matter, ask for it as a PDF.",
        "drawings": "A page has a drawing, such as an arrow, a stamp or a chart. The text says "
        "[drawing] in its place. Compare it with the picture of the page.",
        "drawn-tick-boxes": "A page has ticks or boxes to tick that are drawn, not written. "
        "Compare the signs in the text with the picture of the page.",
        "embedded-files": "The file has other files inside it. They are handled as documents of "
        "their own.",
        "external-data": "The file refers to data stored elsewhere. It is not fetched.",
        "extractors-disagree": "Two programs read different text from a page. Compare the text "
        "with the picture of the page.",
        "faint-marks": "A scanned page has very faint marks, such as pencil or the back of the "
        "sheet showing through. Outside the marked places they are left out of every copy. If "
        "they matter, ask for a better scan.",
        "form-fields": "The document is a form; its answers are read together with its pages.",
        "formatting-in-words": "Highlights, colours or chosen options are named in brackets.",
        "formatting-left-out": "The file has too much formatting to keep. Copies do not show all "
        "of its colours, highlights and merged cells.",
        "formulas-without-values": "Some formulas have no stored result and show as empty cells.",
        "further-frames": "The file holds several pictures, or a moving one. Only the first is "
        "used; the others are left behind.",
        "handwriting": "Some pages have handwriting. A machine only guesses its words, and may "
        "miss a name. Read each of these pages yourself.",
        "hidden-columns": "A sheet has hidden columns. They start as taken out.",
        "hidden-layers": "The PDF has layers that are switched off.",
        "hidden-rows": "A sheet has hidden rows, or a filter. Those rows start as taken out.",
        "hidden-sheet": "The workbook has a hidden sheet. It starts as taken out.",
        "hidden-slide": "The presentation has a hidden slide. It starts as taken out.",
        "hidden-text": "The document holds hidden text. It starts as taken out.",
        "hidden-text-layer": "A scanned page carries somebody's text behind the picture. The "
        "picture was read again where possible.",
        "html-version-differs": "The message's web version says more than its plain text; both "
        "follow.",
        "images-left-out": "Some pictures in the document are not part of the redacted copy.",
        "images-not-read": "There are small pictures, such as logos or signatures, that no machine "
        "has read.",
        "invisible-text": "Some text is drawn invisibly. It is listed as hidden text.",
        "letters-without-meaning": "Some letters have no meaning stored with them, so the text may "
        "be wrong. Compare it with the picture of the page.",
        "lines-through-text": "A line is drawn through some words. They stand in brackets that say "
        "so; compare them with the picture of the page.",
        "macros": "The file holds macros. They are never run and are left behind.",
        "mail-incomplete": "The message ends before it should; a part may be missing.",
        "mail-malformed": "The message breaks the rules for email in places. Check that it reads "
        "as expected.",
        "marks-on-pages": "Words or cells on a page are ringed, highlighted, underlined or shaded. "
        "Brackets in the text say so; compare them with the picture of the page.",
        "not-english": "Some text is not in English. Register values, numbers and clear names are "
        "proposed there, but other names and details may be missed. Somebody who reads the "
        "language must check it.",
        "notes-left-out": "Comments or typed notes lie on the pages. They are listed with the "
        "text. Copies print them, redacted, after the last page.",
        "pages-are-images": "Some pages are pictures; their words come from text recognition.",
        "pages-not-read": "Some pages are pictures that no machine has read. A person must look at "
        "each. If one is a photograph of paper, ask for a scan, or for one taken straight from "
        "above.",
        "pale-text": "Some text is nearly white.",
        "picture-covered": "A picture is left out because the sender hid it or drew over it. If it "
        "matters, ask for the document as a PDF.",
        "pictures-apart": "The document shows pictures. Each is a file of its own, without what "
        "the sender cropped away, and its place is marked.",
        "pivot-cache": "The workbook stores the data behind a pivot table. It is left behind.",
        "portal-notice": "This looks like a notice that a message or files wait in a secure mail "
        "or file-sharing portal. Lockgate does not fetch them. Ask the agency to open them there "
        "and send the message and the files themselves.",
        "reading-order-unsure": "The order of the text on a page is uncertain.",
        "sheet-cut-out": "A sheet was cut out of a photograph, straightened and evenly lit. Copies "
        "show only the sheet. Check in the whole photograph that nothing beside it matters.",
        "signature-left-out": "The message is digitally signed. The signature is not checked, and "
        "is in no copy.",
        "system-files-skipped": "Files an operating system adds to archives were skipped.",
        "text-disagrees-with-pixels": "The text stored in the document is not what its pages show. "
        "The pictures of the pages were read instead.",
        "text-left-out": "Some words of the original could not be read and are in no copy. Compare "
        "the text with the original, or ask for it as a PDF.",
        "text-off-page": "Some text lies outside the page. It is listed as hidden text.",
        "tiny-text": "Some text is too small to read.",
        "tracked-changes": "The document holds tracked changes: insertions are taken as written, "
        "deletions are left behind.",
        "watermark": "A page has a watermark, which copies show. Look at it: if it names somebody, "
        "draw a box over it.",
    }
)
"""Warning code to its sentence."""
