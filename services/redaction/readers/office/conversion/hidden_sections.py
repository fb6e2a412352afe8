"""What an OpenDocument text hides by section, paragraph or field, marked as hidden letters.

A docx hides only letters, so LibreOffice would hand the rest on as ordinary text, or drop it.
Runs inside the sandbox only.
"""

import re

_TAG = re.compile(
    rb"<(/?)text:(section|p|h|hidden-paragraph|hidden-text)(?=[\s/>])"
    rb"""((?>[^<>"']|"[^<"]*+"|'[^<']*+')*+)>"""
)
_HIDES = re.compile(rb"""\stext:(?:display\s*=\s*["']none|is-hidden\s*=\s*["']true)""")
_VALUE = re.compile(rb"""\stext:string-value\s*=\s*(["'])(.*?)\1""", re.DOTALL)
_STYLES = re.compile(rb"<office:automatic-styles\s*(/?)>|(?=<office:(?:body|master-styles)\b)")
_STYLE = (
    b'<office:automatic-styles><style:style style:name="LockgateHidden" style:family="text"'
    b' xmlns:style="urn:oasis:names:tc:opendocument:xmlns:style:1.0">'
    b'<style:text-properties text:display="none"/></style:style>'
)
_OPEN, _CLOSE = b'<text:span text:style-name="LockgateHidden">', b"</text:span>"


def with_hidden_marked(part: bytes) -> bytes:
    """The content or the styles of a document, with a hidden span around all that is hidden."""
    if not _HIDES.search(part):
        return part
    marks: list[tuple[int, bytes]] = []
    inside: list[tuple[int, bool]] = [(0, False)]  # where each open element's content begins
    for tag in _TAG.finditer(part):
        closes, name, attributes = tag.groups()
        start, hidden = inside[-1]
        hides = bool(_HIDES.search(attributes))
        if name == b"hidden-paragraph":
            inside[-1] = start, hidden or hides
        elif name == b"hidden-text":
            if hides and (value := _VALUE.search(attributes)):
                marks.append((tag.start(), _OPEN + value[2] + _CLOSE))
        elif not closes and not attributes.endswith(b"/"):
            inside.append((tag.end(), hidden or hides))
        elif closes and len(inside) > 1:
            inside.pop()
            if hidden and name != b"section":
                marks += [(start, _OPEN), (tag.start(), _CLOSE)]
    pieces, done = [], 0
    for at, mark in sorted(marks, key=lambda one: one[0]):
        pieces += [part[done:at], mark]
        done = at
    return _STYLES.sub(_with_style, b"".join([*pieces, part[done:]]), count=1)


def _with_style(styles: re.Match[bytes]) -> bytes:
    return _STYLE if styles[1] == b"" else _STYLE + b"</office:automatic-styles>"
