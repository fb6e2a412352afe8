// The document model. The server checks the same one: services/intake/domain/rapid_review/rich_text.py.

import { Schema } from "../govuk/prosemirror/prosemirror-model.js";
import { bulletList, listItem, orderedList } from "../govuk/prosemirror/prosemirror-schema-list.js";
import { tableNodes } from "../govuk/prosemirror/prosemirror-tables.js";

const tables = tableNodes({ cellContent: "flow+", cellAttributes: {} });
const matchTags = (...tags) => tags.map((tag) => ({ tag }));

export const schema = new Schema({
  nodes: {
    doc: { content: "(flow | heading | table)+" },
    paragraph: { group: "flow", content: "text*", parseDOM: matchTags("p"), toDOM: () => ["p", 0] },
    heading: { content: "text*", marks: "", defining: true, parseDOM: matchTags("h1", "h2", "h3", "h4", "h5", "h6"), toDOM: () => ["h3", 0] },
    bullet_list: { ...bulletList, group: "flow", content: "list_item+" },
    ordered_list: { ...orderedList, group: "flow", content: "list_item+" },
    list_item: { ...listItem, content: "paragraph flow*" },
    table: tables.table,
    table_row: { ...tables.table_row, content: "table_cell*" },
    table_cell: { ...tables.table_cell, parseDOM: matchTags("td", "th") },
    text: {},
  },
  marks: { strong: { parseDOM: matchTags("strong", "b"), toDOM: () => ["strong", 0] } },
});

export function makeParagraph(text, bold) {
  return schema.node("paragraph", null, text ? schema.text(text, bold ? [schema.mark("strong")] : null) : null);
}
