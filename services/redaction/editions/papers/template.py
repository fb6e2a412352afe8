"""The publication layout, in the typesetter's language; content arrives as data.

Its type, colours, margins and letterhead are those of the cover of the Panel's pack.
"""

from services.redaction.editions.typeset.text_template import DIAGRAMS, STYLED, TABLES

_SETTINGS = rb"""
#let d = json(bytes(sys.inputs.content))
#let (navy, quiet, hang) = (rgb("12355b"), luma(70), 13mm)
#let rule = 0.4pt + luma(185)
#let letter = d.part == ""
#let size = if letter { 11pt } else { 11.5pt }
#set document(
  title: d.title, author: if d.publisher == "" { "Lockgate" } else { d.publisher },
  date: datetime(year: 2000, month: 1, day: 1),
)
#set text(
  font: ("Libertinus Serif", "DejaVu Sans Mono"), size: size, lang: d.language, region: "GB",
  dir: ltr, ligatures: false, hyphenate: false,
)
#set par(leading: 0.68em, spacing: 1.2em, justify: false)
#set par(leading: 0.62em, spacing: 1.05em) if letter
#set super(typographic: false, size: 0.7em)
#set page(paper: "a4", margin: (x: 24mm, y: if letter { 18mm } else { 24mm }), footer: context {
  let (page, pages) = (here().page(), counter(page).final().first())
  if d.marking != "" { place(top + left, text(size: 9pt, weight: "bold", d.marking)) }
  if pages > 1 and (page > 1 or not d.has-cover) {
    let words = if letter [Page] else [#d.part, page]
    align(center, text(size: 9pt)[#words #page of #pages])
  }
})
#show heading: set text(fill: navy, size: size)
#show heading: set block(above: 1.7em, below: 0.9em, sticky: true)
#show heading.where(level: 1): set text(size: 17pt)
#show heading.where(level: 2): set text(size: 13.5pt)
#show heading.where(level: 1): set text(size: 13pt) if letter
#show heading: set block(above: 1.3em, below: 0.7em) if letter
#show title: set text(fill: navy, size: if d.has-cover { 30pt } else { 20pt })
#show title: set par(leading: 0.5em)
#show title: set block(above: 9mm, below: if d.has-cover { 9mm } else { 5mm })
#set table(stroke: (_, _) => (bottom: rule), inset: 2mm)
#show table: set text(size: 10pt)
#set footnote.entry(separator: line(length: 30%, stroke: rule), indent: 0pt, gap: 0.7em)
#show footnote.entry: set text(size: 9.5pt)
#show outline.entry: it => block(
  above: if it.level == 1 { 1.05em } else { 0.6em },
  inset: (left: if it.level == 1 { 0mm } else { hang }),
  link(it.element.location(), {
    set text(weight: "bold", fill: navy) if it.level == 1
    it.element.body + [ ] + box(width: 1fr, text(weight: "regular", it.fill)) + [ ] + it.page()
  }),
)

#let looks = (
  bold: strong, raised: super, tab: space => space + h(1.2em), note: words => words,
)
// A dot that `figures` exchanges for the picture, as large as there is room.
#let pictured(note, most: 1) = {
  let (at, wide, high, alt) = d.pictures.at(note)
  let dot = bytes((0, calc.quo(at, 256), calc.rem(at, 256)))
  box(layout(room => {
    let share = calc.min(most, room.width / (wide * 1pt), 0.85 * room.height / (high * 1pt))
    image(
      dot, format: (encoding: "rgb8", width: 1, height: 1), alt: alt, fit: "stretch",
      width: share * wide * 1pt, height: share * high * 1pt,
    )
  }))
}
"""

_PIECES = rb"""
#let piece(p) = {
  if type(p) == str { p }
  else if p == 0 { linebreak() }
  else if p.len() == 1 and p.first() in d.pictures { pictured(p.first()) }
  else if p.len() == 1 {
    let (n, c) = d.footnotes.at(p.first())
    footnote(numbering: _ => n, h(0.3em) + if type(c) == str { c } else { c.map(piece).join() })
  }
  else if type(p.last()) == dictionary { styled(..p) }
  else { looks.at(p.last())(p.first()) }
}
"""

_PAGES = rb"""
#let counted(n, body) = if n == "" { body } else {
  box(width: if n.len() < 7 { hang - 0.25em } else { auto }, n) + " " + body
}
#let entries(lists, depth: 0) = for items in lists {
  let bodies = items.map(item => shown(item.c) + entries(item.lists, depth: depth + 1))
  if items.first().n == "" {
    let marker = ("\u{2022}", "\u{2013}").at(calc.rem(depth, 2))
    list(marker: marker, spacing: 0.85em, body-indent: 4mm, ..bodies)
  } else {
    enum(
      numbering: at => items.at(at - 1).n, number-align: start + top, spacing: 0.85em,
      body-indent: 3mm, ..bodies,
    )
  }
}
#let inner = if d.numbered { hang } else { 6mm }
#let draw(item, before: "", after: "") = {
  set text(dir: rtl) if runs-left(item.at("c", default: ""))
  let whole = block.with(width: 100%, sticky: item.at("leads", default: false))
  if item.k == "title" { title(shown(item.c)) }
  else if item.k == "subtitle" { whole(below: 12mm, par(text(20pt, navy, shown(item.c)))) }
  else if item.k == "line" {
    set text(size: 13.5pt) if d.has-cover
    par(shown(item.c))
  }
  else if item.k == "heading" {
    heading(
      level: item.level, hanging-indent: if item.n == "" { 0pt } else { hang },
      counted(item.n, shown(item.c)),
    )
  }
  else if item.k == "numbered" { whole(par(hanging-indent: hang, counted(item.n, shown(item.c)))) }
  else if item.k == "paragraph" {
    set align(aligned.at(item.a)) if item.a != ""
    whole(inset: (left: if item.indent and item.a == "" { inner } else { 0mm }), par(shown(item.c)))
  }
  else if item.k == "caption" {
    let words = text(size: 10pt, weight: "bold", fill: navy, shown(item.c))
    if before in ("picture", "diagram") { whole(below: 1.8em, align(center, par(words))) }
    else { whole(above: 1.8em, below: 0.8em, sticky: true, par(words)) }
  }
  else if item.k in ("picture", "diagram") {
    let drawn = if item.k == "picture" { pictured(item.note) } else { diagram(item) }
    whole(above: 1.6em, sticky: after == "caption", breakable: false, align(center, drawn))
  }
  else if item.k == "lists" { whole(inset: (left: inner), entries(item.lists)) }
  else if item.k == "table" and item.sheet > 0 {
    tabled(item + (squeezed: true), above: item.at("above", default: ()).map(draw).join())
  }
  else if item.k == "table" { whole(below: 1.8em, grid-of(item + (squeezed: true))) }
  else {
    whole(
      inset: 4mm, stroke: if item.b > 0 { rule }, fill: if item.f != "" { rgb(item.f) },
      item.items.map(draw).join(),
    )
  }
}
#let contents = if d.contents != "" {
  heading(level: 1, outlined: false, bookmarked: true, d.contents)
  outline(title: none, depth: d.depth)
}

#if d.logo != "" { block(below: 5mm, pictured(d.logo, most: if letter { 0.75 } else { 1 })) }
#if d.publisher != "" {
  block(width: 100%, fill: navy, inset: 5mm, par(text(15pt, white, weight: "bold", d.publisher)))
} else { block(width: 100%, height: 3mm, fill: navy) }
#let alone = d.has-cover and (d.contents-apart or d.contents == "")
#if alone { v(2fr) } else if d.has-cover { v(8mm) }
#for item in d.cover { draw(if item.k == "table" { item + (sheet: 0) } else { item }) }
#if alone { v(3fr); pagebreak(weak: true) } else if d.has-cover { v(8mm) } else { v(2mm) }
#contents
#if d.has-cover { pagebreak(weak: true) }
#let kinds = ("", ..d.items.map(item => item.k), "")
#for (at, item) in d.items.enumerate() {
  // The closing lines of a letter do not stand alone on a page.
  let closes = if letter and at + 5 > d.items.len() { (leads: true) } else { (:) }
  draw(item + closes, before: kinds.at(at), after: kinds.at(at + 2))
}
#for words in d.closing { par(text(size: 9.5pt, fill: quiet, words)) }
"""

PAPER_TEMPLATE = _SETTINGS + STYLED + _PIECES + TABLES + DIAGRAMS + _PAGES
