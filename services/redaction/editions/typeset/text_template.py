"""The layout of the text edition, in the typesetter's language; content arrives as data.

Kept as a module so that it is always installed with the code that uses it.
"""

STYLED = rb"""
#let styled(body, s) = {
  let extent = s.at("extent", default: 0) * 1pt
  if "look" in s { body = looks.at(s.look)(body) }
  if "italic" in s { body = text(style: "italic", body) }
  if "underlined" in s { body = underline(evade: false, offset: 0.17em, extent: extent, body) }
  if "struck" in s { body = strike(extent: extent, body) }
  if "highlight" in s or "boxed" in s {
    body = highlight(
      fill: if "highlight" in s { rgb(s.highlight) }, stroke: if "boxed" in s { 0.5pt + black },
      extent: extent, body,
    )
  }
  if "ink" in s { body = text(fill: rgb(s.ink), body) }
  if "size" in s { body = text(size: s.size * 0.01em, body) }
  body
}
"""
"""For a template that has defined ``looks``."""

TABLES = rb"""
#let rlm = text(lang: "ar", "\u{200f}")
#let leftward = regex("^\P{L}*[\p{Arabic}\p{Hebrew}]")
#let words-of(p) = if type(p) == str { p } else if p != 0 and p.len() > 1 { p.first() } else { "" }
// The first letter outside labels decides the direction.
#let runs-left(c) = d.at("leftward", default: false) and {
  let words = if type(c) == str { c } else { c.map(words-of).sum(default: "") }
  words.contains(leftward)
}
#let shown(c) = {
  let body = if type(c) == str { c } else { c.map(piece).join() }
  if runs-left(c) { text(dir: rtl, rlm + body + rlm) } else { body }
}
#let sides(bits) = for (bit, side) in ((1, "left"), (2, "top"), (4, "right"), (8, "bottom")) {
  if bits.bit-and(bit) > 0 { ((side): rule) } else { (:) }
}
#let aligned = (center: center, right: right)
#let paragraphs(c) = {
  set par(spacing: 0.95em)
  for line in c.split(0) {
    let words = line.map(words-of).sum(default: "")
    let depth = ("\u{2022} ", "\u{2013} ").position(bullet => words.starts-with(bullet))
    if depth == none { par(shown(line)) }
    else { pad(left: (0.5 + depth) * 1em, par(hanging-indent: 0.65em, shown(line))) }
  }
}
#let cell-of(c, look) = {
  let body = look(if "lines" in c { paragraphs(c.c) } else { shown(c.c) })
  table.cell(
    colspan: c.at("x", default: 1), rowspan: c.at("y", default: 1),
    ..if "f" in c { (fill: rgb(c.f)) }, ..if "b" in c { (stroke: sides(c.b)) },
    ..if "a" in c { (align: aligned.at(c.a)) }, ..if "whole" in c { (breakable: false) },
    if "size" in c { text(size: c.size * 0.01em, body) } else { body },
  )
}
#let grid-of(t) = {
  set text(size: 9.5pt)
  set table(stroke: none) if not t.at("ruled", default: true)
  let cells(rows, look: c => c) = rows.map(row => row.map(c => {
    if type(c) == dictionary { cell-of(c, look) }
    else if row.len() == 1 { table.cell(colspan: t.columns.len(), look(shown(c))) }
    else { look(shown(c)) }
  })).join()
  let unit = if "ruled" in t and "squeezed" not in t { 1mm } else { 1fr }
  let columns = t.columns.map(width => width * unit)
  if t.head.len() > 0 {
    table(columns: columns, table.header(..cells(t.head, look: strong)), ..cells(t.rows))
  } else {
    table(columns: columns, ..cells(t.rows))
  }
}
#let on-paper(sheet, body) = if sheet > 0 {
  let height = calc.max(210, calc.min(297, sheet * 0.7))
  page(width: sheet * 1mm, height: height * 1mm, flipped: false, body)
} else { body }
#let tabled(t, above: none) = if t.sheet > 0 {
  on-paper(t.sheet, above + grid-of(t))
} else { grid-of(t) }
"""
"""Text in its direction, and tables, for a template that has defined ``piece`` and ``rule``."""

DIAGRAMS = rb"""
#let arrow(tip, from, ink) = {
  let angle = calc.atan2((from.at(0) - tip.at(0)).pt(), (from.at(1) - tip.at(1)).pt())
  let barb(turn) = (
    tip.at(0) + 7pt * calc.cos(angle + turn), tip.at(1) + 7pt * calc.sin(angle + turn),
  )
  place(polygon(fill: ink, tip, barb(25deg), barb(-25deg)))
}
// Words lie above all shapes, so that none can be hidden.
#let diagram(item) = {
  let (wide, high) = item.extent.map(side => side * 1pt)
  let room = if d.at("landscape", default: false) { 150mm } else { 210mm }
  let share = calc.min(1, 158mm / wide, room / high)
  let shapes = item.shapes.map(s => {
    let points = s.points.map(point => point.map(at => at * share * 1pt))
    let (xs, ys) = (0, 1).map(axis => points.map(point => point.at(axis)))
    let (x, y) = (calc.min(..xs), calc.min(..ys))
    s + (points: points, x: x, y: y, w: calc.max(..xs) - x, h: calc.max(..ys) - y)
  })
  let drawn = block(width: share * wide + 6pt, height: share * high + 6pt, inset: 3pt, {
    set align(left)
    for s in shapes {
      let dash = if s.dashed { "dashed" }
      let stroke = if s.ink != "" { (paint: rgb(s.ink), thickness: 1pt, dash: dash) }
      let fill = if s.fill != "" { rgb(s.fill) }
      if s.kind == "ellipse" {
        place(dx: s.x, dy: s.y, ellipse(width: s.w, height: s.h, fill: fill, stroke: stroke))
      } else if s.kind == "polygon" {
        place(polygon(fill: fill, stroke: stroke, ..s.points))
      } else if stroke != none {
        let (first, ..rest) = s.points
        place(curve(stroke: stroke, curve.move(first), ..rest.map(curve.line)))
        if s.arrows.bit-and(1) > 0 { arrow(first, rest.first(), stroke.paint) }
        if s.arrows.bit-and(2) > 0 { arrow(rest.last(), s.points.at(-2), stroke.paint) }
      }
    }
    set text(size: calc.max(7pt, 10.5pt * share))
    set par(leading: 0.4em)
    for s in shapes.filter(s => s.c != ()) {
      let words = align(center + horizon, shown(s.c))
      place(dx: s.x, dy: s.y, block(width: s.w, height: s.h, inset: 2pt, words))
    }
  })
  figure(drawn, alt: item.alt, kind: "diagram", supplement: none, numbering: none, outlined: false)
}
"""
"""For a template that has defined ``shown``."""

_SETTINGS = rb"""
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
    #let marking = d.at("marking", default: "")
    #if marking != "" [#text(weight: "bold", marking) #h(1em)]
    #for found in d.title.matches(regex("[A-Z]-[0-9]+$")) [#found.text #h(1em)]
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

// A rule for a pattern slows all text down, so it is there only where it is needed.
#let enlarge-boxes(body) = if d.at("boxes", default: false) {
  show regex("[\u{2610}-\u{2612}]"): set text(size: 1.45em, top-edge: 0.45em, baseline: 0.06em)
  body
} else { body }
#show: enlarge-boxes

#let label(words) = box(
  fill: grey, inset: (x: 2pt), outset: (y: 2.5pt),
  text(weight: "bold", fill: black, dir: ltr, words),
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
#let looks = (
  bold: strong, page: words => text(size: 9pt, fill: luma(70), words),
  tab: space => space + h(1.2em),
  note: words => text(font: "DejaVu Sans Mono", size: 0.8em, weight: 100, words),
)
"""

_PIECES = rb"""
#let piece(p) = {
  if type(p) == str { p }
  else if p == 0 { linebreak() }
  else if p.len() == 1 and p.first() in pictures { pictured(p.first()) }
  else if p.len() == 1 { label(p.first()) }
  else if type(p.last()) == dictionary { styled(..p) }
  else { looks.at(p.last())(p.first()) }
}
#let marks-a-page(c) = type(c) == array and c.any(p => type(p) == array and p.slice(1) == ("page",))
#let rule = 0.5pt + luma(120)
"""

_PAGES = rb"""
#let entries(items) = list(
  marker: if items.first().numbered { [] } else { ([\u{2022}], [\u{2013}]) },
  ..items.map(item => list.item({
    shown(item.c)
    if item.items.len() > 0 { entries(item.items) }
  })),
)
#let quoted(depth, body) = {
  if depth == 0 { body } else { quote(block: true, quoted(depth - 1, body)) }
}

// Each line is a paragraph that is tagged as code, by which a reader knows to keep its spaces.
#let fixed-lines(item) = {
  let letter = 1233 / 2048 * item.points * 1pt
  set text(font: ("DejaVu Sans Mono", "Libertinus Serif"), size: item.points * 1pt, kerning: false)
  set par(leading: 0.6em, spacing: 0.6em)
  let close(p) = if type(p) == array and p.len() == 1 {
    box(fill: grey, outset: (y: 2pt), text(weight: "bold", fill: black, dir: ltr, p.first()))
  } else { piece(p) }
  let words(c) = if type(c) == str { c } else { c.map(close).join() }
  let part(p) = if type(p) == str { p } else {
    box(width: p.w * letter, box(width: (2 * p.w + 1) * letter, words(p.c)))
  }
  let lines = for line in item.lines {
    let body = line.before.map(part).join() + words(line.last)
    let code = {
      show raw: _ => text(size: item.points * 1pt, lang: "en", body)
      raw("")
    }
    par(hanging-indent: line.place * letter, code)
  }
  // The bars of a quotation stand in the margin, so that the lines have all the room.
  let body = pad(left: -9pt * item.depth, quoted(item.depth, lines))
  on-paper(item.sheet, block(above: 1.3em, below: 1.3em, body))
}

#let draw(item) = {
  set align(aligned.at(item.a)) if "a" in item
  set text(size: item.size * 0.01em) if "size" in item
  set text(dir: rtl) if runs-left(item.at("c", default: ""))
  if item.k == "paragraph" and marks-a-page(item.c) {
    block(
      width: 100%, above: 1.2em, below: 0.8em, inset: (top: 4pt), sticky: true,
      stroke: (top: 0.5pt + luma(150)), align(right, par(shown(item.c))),
    )
  }
  else if item.k == "paragraph" and "indent" in item {
    pad(left: item.indent * 1pt, par(shown(item.c)))
  }
  else if item.k == "paragraph" { par(shown(item.c)) }
  else if "quiet" in item {
    show heading: set text(size: 9.5pt, fill: luma(70))
    heading(level: item.level, shown(item.c))
  }
  else if item.k == "heading" { heading(level: item.level, shown(item.c)) }
  else if item.k == "quote" { quoted(item.depth, par(shown(item.c))) }
  else if item.k == "note" {
    set text(size: 9.5pt)
    // A bar as short as one line could be a letter: the verifier would read every page by eye.
    block(inset: (left: 8pt, y: 1.5pt), stroke: (left: 1.5pt + luma(150)), par(shown(item.c)))
  }
  else if item.k == "diagram" { diagram(item) }
  else if item.k == "list" { entries(item.items) }
  else if item.k == "table" { tabled(item) }
  else if item.k == "fixed" { fixed-lines(item) }
  else if item.k == "frame" {
    let around = item.f != "" or item.b == 15
    block(
      width: 100%, inset: if around { 6pt } else { (y: 5pt) }, stroke: sides(item.b),
      fill: if item.f != "" { rgb(item.f) }, item.items.map(draw).join(),
    )
  }
  else {
    // A header or a footer. A table in it cannot have paper of its own.
    set text(size: 8.5pt, fill: luma(70))
    set par(spacing: 0.8em)
    show table: set text(size: 8.5pt)
    show heading: set text(size: 9.5pt)
    let edge = if item.k == "header" { "bottom" } else { "top" }
    block(
      width: 100%, above: 1.8em, below: 1.8em, inset: ((edge): 6pt), stroke: ((edge): rule),
      item.items.map(one => draw(
        if one.at("sheet", default: 0) > 0 { one + (sheet: 0, squeezed: true) } else { one },
      )).join(),
    )
  }
}

#let notice = block(fill: luma(243), inset: 8pt, width: 100%, text(size: 9.5pt, {
  for note in d.notice { par(note) }
  if d.at("key", default: "") != "" { par(text(11pt, (looks.note)(d.key))) }
}))
#let opening = {
  counter(page).update(d.page)
  if d.page == 1 { heading(level: 1, d.title); notice }
}
#let draw-between(start, end) = for at in range(start, end) {
  let item = d.items.at(at)
  if item.k == "footer" and d.items.slice(at).all(one => one.k == "footer") and (
    at == 0 or d.items.at(at - 1).k != "footer"
  ) { v(1fr) }
  draw(item)
}
#let are-few-words(start, end) = end - start < 40 and {
  let items = d.items.slice(start, end)
  let words = items.map(item => json.encode(item, pretty: false)).sum(default: "")
  items.all(item => item.k not in ("table", "fixed", "diagram")) and words.len() < 1500
}
// Other paper begins a new page. So that no page is left nearly empty, the few words above a wide
// log or table stand on its paper, and so do those below the last one.
#let wide = range(d.items.len()).filter(at => d.items.at(at).at("sheet", default: 0) > 0)
#let drawn = 0
#if wide == () or not are-few-words(0, wide.first()) { opening }
#for at in wide {
  let start = if are-few-words(drawn, at) { drawn } else { at }
  let takes-rest = at == wide.last() and are-few-words(at + 1, d.items.len())
  let end = if takes-rest { d.items.len() } else { at + 1 }
  draw-between(drawn, start)
  on-paper(d.items.at(at).sheet, {
    if start == 0 { opening }
    draw-between(start, at)
    draw(d.items.at(at) + (sheet: 0))
    draw-between(at + 1, end)
  })
  drawn = end
}
#draw-between(drawn, d.items.len())
"""

TEXT_TEMPLATE = _SETTINGS + STYLED + _PIECES + TABLES + DIAGRAMS + _PAGES
