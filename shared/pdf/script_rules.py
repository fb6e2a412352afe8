"""The typesetter's rules for emoji names, Chinese, and scripts whose letters join or change order.

In a joining script a glyph is not a letter, and text extracted from the glyphs is garbled: neither
a screen reader nor the verifier could read a name. So each word is drawn as outlines, and its
letters are laid over it in reading order, in a font without ink.
"""

from shared.pdf.fonts import ARABIC, CHINESE, SHAPED

# The verifier knows an emoji's name only in one piece.
EMOJI_RULE = rb"""#show regex("\[emoji: [^\]]+\]"): box
"""

_CLASSES = f"""
#let (arabic, shaped, chinese) = ("[{ARABIC}]+", "[{SHAPED}]+", "[{CHINESE}]+").map(regex)
#show chinese: set text(font: "Noto Sans SC")
""".encode()

PICTURE_RULES = _CLASSES + b'#show arabic: set text(font: "Noto Naskh Arabic")\n'

# A page for each word, with one em to either side and two above and below its base line.
OUTLINES_TEMPLATE = rb"""
#set page(width: auto, height: 40pt, margin: (x: 10pt, top: 20pt, bottom: 0pt), fill: none)
#set text(size: 10pt, top-edge: "baseline", bottom-edge: "baseline")
#for (word, font) in json(bytes(sys.inputs.content)) {
  set text(dir: rtl) if word.contains(regex("\p{Arabic}"))  // or a comma ends on its wrong side
  page(text(font: font, word))
}
"""

PDF_RULES = (
    _CLASSES
    + rb"""
#let outlines = json(bytes(sys.inputs.outlines))
#let draw-word(word) = {
  let (svg, ems, letters) = outlines.at(word)
  let leftward = word.contains(arabic) and not word.contains(regex("^\d"))
  let step = ems / letters.len()
  // A box has no direction. In the text's own font, these marks would be extracted.
  let mark = text(font: "TxtLyr", if word.contains(arabic) { "\u{200f}" } else { "\u{200e}" })
  mark + box(width: ems * 1em, height: 0.75em, {
    let picture = image(bytes(svg), format: "svg", width: (ems + 2) * 1em, height: 4em)
    place(top + left, dx: -1em, dy: -1.25em, pdf.artifact(picture))
    set text(font: "TxtLyr", script: "latn", dir: ltr)
    set text(top-edge: "baseline", bottom-edge: "baseline")
    for (at, letter) in letters.enumerate() {
      let before = if leftward { letters.len() - 1 - at } else { at }
      place(bottom + left, dx: before * step * 1em, scale(x: step * 100%, origin: left, letter))
    }
  }) + mark
}
#show shaped: it => {
  // Words from two strings may touch; then their letters are drawn singly.
  if it.text in outlines { draw-word(it.text) } else { it.text.codepoints().map(draw-word).join() }
}
"""
)
