// Sending a document on, and putting another in its place without a page load.

import { call, fetchPage, isFailure, Refused } from "./api.js";
import { Changes } from "./changes.js";
import { askSending } from "./dialogs.js";
import { part, write } from "./dom.js";

const OF_DOCUMENT = ["document", "api", "item", "page", "early"];

const readHeading = () => document.querySelector("h1").textContent;

export class Paging {
  busy = false; // meanwhile nothing can be decided: it would be decided about the wrong document
  #shown = window.location.pathname;

  constructor(bench) {
    this.bench = bench;
    window.addEventListener("popstate", () => this.#follow());
  }

  /** Sends the document on if nothing is left in it, and goes to the next one that waits. */
  async send() {
    const { bench } = this;
    if (this.busy || !bench.view.may_decide) return;
    await this.#hold(async () => {
      if (!(await this.#maySend())) return;
      await call("/submission", { body: {} });
      bench.close();
      await this.#goOn();
    }).catch((error) => {
      if (!isFailure(error)) throw error;
      bench.say("");
      bench.warn(`Not sent. ${error instanceof Refused ? error.message : "Lockgate did not answer. Try again."}`);
      bench.changes.sync();
    });
  }

  async #hold(work) {
    const { dataset } = this.bench.root;
    this.busy = true;
    delete dataset.ready;
    try {
      await work();
    } finally {
      this.busy = false;
      dataset.ready = "";
    }
    if (window.location.pathname !== this.#shown) this.#follow(); // Back was pressed meanwhile
  }

  async #maySend() {
    const { bench } = this;
    const { changes, differences, guide, viewer, warnings } = bench;
    const refuse = (why) => bench.say(`Not sent. ${why}`);
    await viewer.settled();
    if (!guide.left) {
      bench.say("Sending…");
      if (!(await changes.drained())) return refuse("Your decisions must be saved first.");
      if (bench.warnings > warnings) return refuse("Read the new message first.");
    }
    const { left } = guide;
    if (left) {
      if (bench.held.size) bench.goToHeld();
      else await guide.next();
      return refuse(`You still have ${left}.`);
    }
    await differences.load();
    return !differences.list.length || (await askSending(differences.list)) || refuse("Copies differ.");
  }

  async #goOn() {
    const said = `${readHeading()} was sent to the second reader.`;
    let left = "Lockgate could not open the next document just now.";
    try {
      const { data } = await call("/next");
      const address = data.document && new URL(data.document, window.location.href);
      if (data.is_paper) return window.location.assign(`${address}/check`);
      if (address) return (await this.#show(address, said)) || window.location.assign(address);
      left = `There is no other document for you to decide in this case. ${data.left}`;
    } catch (error) {
      if (!isFailure(error)) throw error;
    }
    this.bench.say(said);
    write(part("left"), left);
    part("sent").showModal();
  }

  // Back or Forward. A document that is not open for decisions has a page of another kind.
  async #follow() {
    if (this.busy || window.location.pathname === this.#shown) return;
    const address = new URL(window.location.href);
    await this.#hold(async () => {
      try {
        if ((await this.bench.changes.drained()) && (await this.#show(address))) return;
      } catch (error) {
        if (!isFailure(error)) throw error;
      }
      this.#shown = window.location.pathname;
      window.location.reload();
    });
  }

  // False if it has no workbench. Nothing on the screen changes until all of it has arrived.
  // With `said` it is a step forward, which the history gets.
  async #show(address, said = "") {
    const { bench } = this;
    const asked = new URL(address);
    asked.searchParams.set("paging", "yes");
    const page = await fetchPage(asked);
    const next = page.getElementById("workbench")?.dataset;
    if (!next?.document) return false;
    const changes = new Changes(next.document, next.api);
    await changes.load();
    if (said) window.history.pushState(null, "", address);
    this.#shown = address.pathname;
    document.title = page.title;
    for (const name of OF_DOCUMENT) bench.root.dataset[name] = next[name] ?? "";
    for (const old of document.querySelectorAll("[data-swap]")) old.replaceWith(page.querySelector(`[data-swap="${old.dataset.swap}"]`));
    for (const old of document.querySelectorAll(".workbench-forms, .govuk-notification-banner")) old.remove();
    document.querySelector("dialog[open]")?.close();
    part("pages").focus({ preventScroll: true });
    await bench.open(changes);
    const warning = part("colleague").querySelector("strong")?.lastChild.textContent.trim() ?? "";
    bench.say(`${said} This is ${readHeading()}: ${bench.guide.left || "nothing is left"}. ${warning}`.trim());
    return true;
  }
}
