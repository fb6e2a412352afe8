"""The layout of the text edition, in the typesetter's language; content arrives as data.

Kept as a module so that it is always installed with the code that uses it.
"""

TEXT_TEMPLATE = rb"""
#let d = json(bytes(sys.inputs.content))
#let grey = luma(228)
#set document(title: d.title, author: "Lockgate", date: datetime(year: 2000, month: 1, day: 1))
#set text(
  font: ("Libertinus Serif", "DejaVu Sans Mono"), size: 11pt, lang: "en", region: "GB",
  ligatures: false, hyphenate: false,
)
#set par(leading: 0.65em, spacing: 1em, justify: false)
#set page(
  paper: "a4", margin: (x: 22mm, top: 24mm, bottom: 22mm),
  flipped: d.at("landscape", default: false),
  footer: context align(center, text(size: 9pt)[
    Page #counter(page).display()#if d.whole [ of #counter(page).final().first()]
  ]),
)
#set list(indent: 4mm, spacing: 0.8em)
#set table(stroke: 0.5pt + luma(120), inset: 5pt)
#show heading: set block(above: 1.3em, below: 0.7em, sticky: true)
#show quote.where(block: true): it => block(
  inset: (left: 9pt, y: 1.5pt), stroke: (left: 1.5pt + luma(150)),
  above: 0.8em, below: 0.8em, it.body,
)

#let label(words) = box(
  fill: grey, inset: (x: 2pt), outset: (y: 2.5pt), text(weight: "bold", dir: ltr, words),
)
#let pictures = d.at("pictures", default: (:))
// A dot that `figures` exchanges for the picture, as large as there is room, and then its note.
#let pictured(words) = {
  let (at, wide, high) = pictures.at(words)
  let dot = bytes((0, calc.quo(at, 256), calc.rem(at, 256)))
  box(layout(room => {
    let share = calc.min(1, room.width / (wide * 1pt), 0.85 * room.height / (high * 1pt))
    image(
      dot, format: (encoding: "rgb8", width: 1, height: 1), alt: "Picture", fit: "stretch",
      width: share * wide * 1pt, height: share * high * 1pt,
    )
  }))
  [ ]
  box(text(size: 8pt, weight: "regular", fill: luma(70), dir: ltr, words))
}
#let looks = (bold: strong, page: words => text(size: 9pt, fill: luma(70), words))
#let piece(p) = {
  if type(p) == str { p }
  else if p == 0 { linebreak() }
  else if p.len() == 1 and p.first() in pictures { pictured(p.first()) }
  else if p.len() == 1 { label(p.first()) }
  else { looks.at(p.last())(p.first()) }
}
#let marks-a-page(c) = type(c) == array and c.any(p => type(p) == array and p.slice(1) == ("page",))
#let rlm = text(lang: "ar", "\u{200f}")
#let leftward = regex("^\P{L}*[\p{Arabic}\p{Hebrew}]")
// The first letter outside labels decides the direction.
#let runs-left(c) = d.at("leftward", default: false) and {
  let words = if type(c) == str { c } else { c.filter(p => type(p) == str).sum(default: "") }
  words.contains(leftward)
}
#let shown(c) = {
  let body = if type(c) == str { c } else { c.map(piece).join() }
  if runs-left(c) { text(dir: rtl, rlm + body + rlm) } else { body }
}

#let entries(items) = list(
  marker: if items.first().numbered { [] } else { ([\u{2022}], [\u{2013}]) },
  ..items.map(item => list.item({
    shown(item.c)
    if item.items.len() > 0 { entries(item.items) }
  })),
)
#let grid-of(t) = {
  set text(size: 9.5pt)
  let cells(rows, look: c => c) = rows.map(row => if row.len() == 1 {
    (table.cell(colspan: t.columns.len(), look(shown(row.first()))),)
  } else { row.map(c => look(shown(c))) }).join()
  let columns = t.columns.map(width => width * 1fr)
  if t.head.len() > 0 {
    table(columns: columns, table.header(..cells(t.head, look: strong)), ..cells(t.rows))
  } else {
    table(columns: columns, ..cells(t.rows))
  }
}
#let tabled(t) = if t.sheet > 0 {
  page(width: t.sheet * 1mm, height: calc.max(210, calc.min(297, t.sheet * 0.7)) * 1mm, grid-of(t))
} else { grid-of(t) }
#let quoted(depth, body) = {
  if depth == 0 { body } else { quote(block: true, quoted(depth - 1, body)) }
}

#let draw(item) = {
  set text(dir: rtl) if runs-left(item.at("c", default: ""))
  if item.k == "paragraph" and marks-a-page(item.c) {
    block(
      width: 100%, above: 1.2em, below: 0.8em, inset: (top: 4pt), sticky: true,
      stroke: (top: 0.5pt + luma(150)), align(right, par(shown(item.c))),
    )
  }
  else if item.k == "paragraph" { par(shown(item.c)) }
  else if item.k == "heading" { heading(level: item.level, shown(item.c)) }
  else if item.k == "quote" { quoted(item.depth, par(shown(item.c))) }
  else if item.k == "note" {
    set text(size: 9.5pt)
    // A bar as short as one line could be a letter: the verifier would read every page by eye.
    block(inset: (left: 8pt, y: 1.5pt), stroke: (left: 1.5pt + luma(150)), par(shown(item.c)))
  }
  else if item.k == "list" { entries(item.items) }
  else if item.k == "table" { tabled(item) }
}

#counter(page).update(d.page)
#let notice = block(fill: luma(243), inset: 8pt, width: 100%, text(size: 9.5pt, {
  for note in d.notice { par(note) }
}))
#if d.at("letter", default: false) {
  let navy = rgb("12355b")
  set par(spacing: 1.3em)
  show heading: set text(fill: navy)
  show heading.where(level: 1): set text(size: 11pt, weight: "regular")
  heading(level: 1, d.title)
  for (at, item) in d.items.enumerate() {
    if at == 0 and item.k == "heading" {
      show heading: set text(size: 19pt)
      block(width: 100%, inset: (bottom: 4mm), stroke: (bottom: 1pt + navy), draw(item))
    } else { draw(item) }
  }
  v(1fr)
  notice
} else {
  if d.page == 1 { heading(level: 1, d.title); notice }
  for item in d.items { draw(item) }
}
"""
