// Shows how far the example cases are while they load. Only what changed is replaced, so focus stays.
const PAUSE = 1000;

async function follow() {
  if (!document.querySelector("#trial-action[data-loading]")) return;
  try {
    const answer = await fetch("/trial", { headers: { "X-Unattended": "yes" } });
    if (answer.status === 404) return location.assign("/sign-in");
    const page = new DOMParser().parseFromString(await answer.text(), "text/html");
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
