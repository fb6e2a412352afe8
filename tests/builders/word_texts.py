"""Paragraphs as Word saves them and as it copies them, with what they say. Model-written."""

import struct
from typing import NamedTuple

from tests.builders.marked_files import W, line, run

STYLES = (
    f"<w:style {W} w:type='paragraph' w:styleId='Unseen'><w:rPr><w:vanish/></w:rPr></w:style>",
    f"<w:style {W} w:type='paragraph' w:styleId='Advice'><w:basedOn w:val='Unseen'/></w:style>",
)
STYLE_SHEET = (
    "<style><!-- @font-face {font-family:Symbol} p.Advice, li.Advice {display:none; mso-hide:all}\n"
    "@media print {p {display:none}} span.msoIns {text-decoration:underline; color:red} --></style>"
)


class Text(NamedTuple):
    """``saved`` is the XML of a file, and ``copied`` the HTML on the clipboard."""

    saved: str
    copied: str
    says: str


def _save_field(data: str) -> str:
    return (
        f"<w:r><w:fldChar w:fldCharType='begin'><w:ffData>{data}</w:ffData></w:fldChar></w:r>"
        "<w:r><w:instrText>FORM</w:instrText></w:r><w:r><w:fldChar w:fldCharType='end'/></w:r>"
    )


def _copy_field(kind: int, answer: int, *entries: str) -> str:
    """A field with its FFData, as [MS-DOC] 2.9.78 lays it out; the answer 25 is the default."""
    name, *listed = (struct.pack("<H", len(one)) + one.encode("utf-16-le") for one in ("A", *entries))  # fmt: skip
    data = struct.pack("<iHHH", -1, kind | answer << 2, 0, 20) + name + bytes(24)
    data += struct.pack("<hHH", -1, len(entries), 0) + b"".join(listed) if entries else b""
    return (
        "<!--[if supportFields]><span style='mso-element:field-begin'></span> FORM <![endif]-->"
        f"<!--[if gte mso 9]><xml>\n <w:data>{data.hex().upper()}</w:data>\n</xml><![endif]-->"
    )


def _style(text: str, properties: str, style: str, says: str) -> Text:
    """What stands between asterisks has these properties in a file and this style in HTML."""
    pieces = enumerate(text.split("*"))
    html = "".join(f"<span style='{style}'>{one}</span>" if at % 2 else one for at, one in pieces)
    return Text(line(text, properties), f"<p>{html}</p>", says)


def _font(text: str, font: str, says: str) -> Text:
    return _style(text, f"<w:rFonts w:ascii='{font}'/>", f'font-family:"{font}",serif', says)


_RAISED = "<w:vertAlign w:val='superscript'/>", "vertical-align:super"
_RISKS = ("Low", "Medium", "High")
TEXTS = {
    "symbol font": _font("Given 50 *m*g", "Symbol", "Given 50 \u00b5g"),
    "name in symbol font": _font("Seen by *Tilly*", "Symbol", "Seen by Tilly"),
    "tick font": _font("*\u00fe* Fed *o* Washed", "Wingdings", "\u2611 Fed \u2610 Washed"),
    "other tick font": _font("Slept *P*", "Wingdings 2", "Slept \u2713"),
    "inserted symbol": Text(
        f"<w:p>{run('Under ')}<w:r><w:sym w:font='Symbol' w:char='F0B3'/></w:r>{run(' 5')}</w:p>",
        "<p>Under <span style='mso-symbol-font-family:Symbol'>\uf0b3</span> 5</p>",
        "Under \u2265 5",
    ),
    "power": _style("45 x 10*9*/L", *_RAISED, "45 x 10^9/L"),
    "note's number": _style("Aged 12*3* on the 4*th*", *_RAISED, "Aged 12 3 on the 4th"),
    "degrees": _style("At 39*o*C", *_RAISED, "At 39\u00b0C"),
    "form boxes": Text(
        f"<w:p>{_save_field('<w:checkBox/>')}{run(' Yes ')}"
        f"{_save_field('<w:checkBox><w:checked/></w:checkBox>')}{run(' No')}</w:p>",
        f"<p>{_copy_field(1, 25)} Yes {_copy_field(1, 1)} No</p>",
        "\u2610 Yes \u2612 No",
    ),
    "drop-down": Text(
        f"<w:p>{run('Risk: ')}"
        + _save_field(
            "<w:ddList><w:result w:val='2'/>"
            + "".join(f"<w:listEntry w:val='{one}'/>" for one in _RISKS)
            + "</w:ddList>"
        )
        + "</w:p>",
        f"<p>Risk: {_copy_field(2, 2, *_RISKS)}</p>",
        "Risk: High",
    ),
    "highlighted choice": _style(
        "Seen? Yes / *No*", "<w:highlight w:val='yellow'/>", "background:yellow;mso-highlight:yellow",
        "Seen? Yes / [highlighted: No]",
    ),
    "underlined choice": _style(
        "Told? *Yes* / No", "<w:u w:val='single'/>", "text-decoration:underline",
        "Told? [underlined: Yes] / No",
    ),
    "coloured choice": _style(
        "Met? *Yes* No", "<w:color w:val='00B050'/>", "color:#00B050", "Met? [in green: Yes] No"
    ),
    "mere emphasis": _style(
        "It was *never* read", "<w:u w:val='single'/>", "text-decoration:underline",
        "It was never read",
    ),
    "blacked out": _style(
        "It was *the lodger* again", "<w:highlight w:val='black'/>",
        "background:black;mso-highlight:black", "It was \u2588\u2588\u2588 again",
    ),
    "hidden run": _style("Shown* secret*.", "<w:specVanish/>", "mso-hide:all", "Shown."),
    "hidden style": Text(
        line("secret", more="<w:pPr><w:pStyle w:val='Advice'/></w:pPr>") + line("After"),
        "<p class=Advice>secret</p><p>After</p>",
        "After",
    ),
    "tracked changes": Text(
        f"<w:p>{run('She was ')}<w:del><w:r><w:delText>not </w:delText></w:r></w:del>"
        f"<w:ins>{run('seen')}</w:ins></w:p>",
        "<p>She was <span class=msoDel><del>not </del></span><span class=msoIns><ins>seen</ins></span></p>",
        "She was seen",
    ),
    "comment": Text(
        f"<w:p>{run('Agreed')}<w:r><w:commentReference w:id='0'/></w:r></w:p>",
        "<p><a style='mso-comment-reference:HM_1'>Agreed</a><a class=msocomanchor href='#_msocom_1'>[HM1]</a></p>",
        "Agreed",
    ),
}  # fmt: skip
