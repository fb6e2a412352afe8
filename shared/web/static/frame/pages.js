// Shows pages at the size that the reader chose, whether the server drew them or the viewer did.
// frame.css lays out a picture and what lies over it by the property --zoom.

const ZOOMS = [0.5, 0.75, 0.9, 1, 1.25, 1.5, 2, 3];
const SHARP = 1.5; // screen pixels for each pixel of a picture at 100 dpi, from which 200 dpi is fetched

let zoom = 1;

const findPages = () => document.querySelector(".frame-pages");

export const getZoom = () => zoom;

/** Returns the address of a page's picture that is sharp enough for the present zoom. */
export function chooseSharpness(address) {
  const url = new URL(address, window.location.href);
  url.searchParams.set("dpi", zoom * window.devicePixelRatio >= SHARP ? 200 : 100);
  return url.href;
}

// The picture that is there stays until the sharper one has arrived, and also if that never does.
function sharpen(picture) {
  const address = chooseSharpness(picture.src);
  if (!address.includes("dpi=200") || address === picture.currentSrc) return;
  const sharper = new Image();
  sharper.addEventListener("load", () => (picture.srcset = address));
  sharper.src = address;
}

/** Gives the pages the present zoom. A screen calls it after it has put new pages in the frame. */
export function showZoom() {
  const pages = findPages();
  if (!pages) return;
  pages.style.setProperty("--zoom", zoom);
  document.getElementById("workbench-zoom").textContent = `${Math.round(zoom * 100)}%`;
  for (const picture of pages.querySelectorAll("img[data-sharpens]")) sharpen(picture);
}

/** Zooms in (1) or out (-1) by a step, and keeps the reader's place. The pages then get the event "zoomed". */
export function stepZoom(step) {
  const pages = findPages();
  const topmost = [...pages.children].findLast((child) => child.offsetHeight && child.offsetTop <= pages.scrollTop);
  const share = topmost && (pages.scrollTop - topmost.offsetTop) / topmost.offsetHeight;
  zoom = ZOOMS[ZOOMS.indexOf(zoom) + step] ?? zoom;
  showZoom();
  if (topmost) pages.scrollTop = topmost.offsetTop + share * topmost.offsetHeight;
  pages.dispatchEvent(new Event("zoomed"));
}
