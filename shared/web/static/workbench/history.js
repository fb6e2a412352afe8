// The workbench puts documents into the history without loading them. Once one of them has been
// loaded as a page of forms, Back and Forward would change only the address.

const shown = window.location.pathname;
window.addEventListener("popstate", () => window.location.pathname === shown || window.location.reload());
