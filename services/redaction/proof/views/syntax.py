"""The words of file formats that spell a name: ``/Page``, ``/Strong``, ``pdfaProperty``.

They stand in every edition, and would stop all of them for a family called Page, Strong or Roper.
Each is passed over only whole, in its own capitals and with the marks that make it syntax, and only
where bytes are read as they are: never in the text of a page, and never as a string of its own.
"""

import re

from services.redaction.proof.fold import word_set

_PDF = word_set(
    """/BaseFont /BitsPerComponent /Bottom /CIDFontType0 /CIDFontType2 /DescendantFonts
    /DestOutputProfile /Font /Height /Lang /Link /MarkInfo /Note /OutputCondition
    /OutputConditionIdentifier /Page /Pages /Parent /ParentTree /ParentTreeNextKey /Range
    /RegistryName /Root /Span /Strong /StructParents /ViewerPreferences %%EndResource
    Libertinus LibertinusSerif LibertinusSerif-Bold LibertinusSerif-BoldItalic"""
)
_MARKUP = word_set(
    """xml:lang xml:space="preserve" rdf:Alt rdf:parseType="Resource" xmp-writer dc/elements
    pdfaProperty :property /property ResourceEvent
    conformance >Trapped< trapped< standalone= ContentType= Content_Types
    content-types name="Normal" activePane= <pane topLeftCell="""
)


def _whole(word: str) -> str:
    begun = r"(?<![A-Za-z].)" if word[0].isalpha() else ""  # asked late, which is quicker
    ended = r"(?![A-Za-z0-9])" if word[-1].isalnum() else ""
    return f"{re.escape(word[0])}{begun}{re.escape(word[1:])}{ended}"


_WORDS = re.compile("|".join(map(_whole, sorted(_PDF | _MARKUP, key=lambda w: (-len(w), w)))))


def without_syntax(text: str) -> str:
    """The text with a mark that joins nothing in the place of each such word."""
    return _WORDS.sub(" ; ", text)
