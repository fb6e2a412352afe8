// Taking out a whole column of a table. Lockgate finds its cells, also on pages that are not loaded.

/** The action for selected words or a mark that lies in one cell, and nothing for anything else. */
export function offerColumn(bench, { type, item, sheet, start, end }) {
  if (type !== "words" && type !== "mark") return false;
  const cells = bench.viewer.sheets[sheet]?.shown?.content.cells ?? [];
  if (!cells.some(([from, to]) => from <= start && end <= to)) return false;
  const takeOut = () => {
    bench.choose(null, { reveal: false });
    bench.perform("The column is redacted.", { op: "column", item, start });
  };
  return ["C", "Redact the column", takeOut];
}
