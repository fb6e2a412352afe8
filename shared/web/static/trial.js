// Shows how far the example cases are, or a file that is tried. Only what changed is replaced, so focus stays.
const PAUSE = 1000;

async function follow() {
  const action = document.querySelector("#trial-action[data-loading]");
  if (!action) return;
  try {
    const answer = await fetch(action.dataset.loading || "/trial", { redirect: "manual", headers: { "X-Unattended": "yes" } });
    if (answer.status === 404) return location.assign("/sign-in");
    const page = new DOMParser().parseFromString(await answer.text(), "text/html");
    if (!page.getElementById("trial-status")) return location.reload();
    for (const fresh of page.querySelectorAll("#trial-status, #trial-action, .lockgate-examples > li")) {
      const shown = document.getElementById(fresh.id);
      if (!shown) continue;
      if (fresh.id === "trial-action") {
        if (!fresh.hasAttribute("data-loading")) shown.replaceWith(fresh);
      } else if (shown.textContent !== fresh.textContent) shown.replaceChildren(...fresh.childNodes);
    }
  } catch {
    document.getElementById("trial-status").textContent = "Lockgate does not answer. Is it still running?";
  }
  setTimeout(follow, PAUSE);
}

setTimeout(follow, PAUSE);
