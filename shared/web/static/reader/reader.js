// Improves the reader's pages (library/_reader.html), which work without it. Relatives read on old
// phones, so these modules use no syntax newer than that of lockgate.js.

import { root } from "./api.js";
import { markPassages } from "./marking.js";
import { keepNotes } from "./notes.js";
import { turnPages } from "./pages.js";
import { watch } from "./watch.js";

const notes = root.dataset.notesKey ? keepNotes() : null;
if (root.dataset.item) turnPages((sheet) => notes && notes.attach(sheet));
if (root.dataset.item && notes) markPassages();
watch(() => (notes ? notes.atRisk() : []));
