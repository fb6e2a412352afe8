// Lets a printed page and its copy stand side by side at a readable size, by leaving their blank margins off the screen.
//
// The margins are found in the pictures' own pixels, so no word or picture of either page is cut off.

const WHITE = 0xffffffff;
const ROOM = 0.012; // of the page's width, kept beside the print

const printOfPicture = new WeakMap();

// Returns the first and the last place that is not white, as shares of the picture's width.
function findPrint(picture) {
  const { naturalWidth: width, naturalHeight: height } = picture;
  const context = new OffscreenCanvas(width, height).getContext("2d");
  context.drawImage(picture, 0, 0);
  const pixels = new Uint32Array(context.getImageData(0, 0, width, height).data.buffer);
  const isCopy = Boolean(picture.closest("[data-passage]"));
  const isPrinted = (pixel) => pixel !== WHITE;
  let [left, right] = [width, 0];
  for (let top = 0; top < pixels.length; top += width) {
    const row = pixels.subarray(top, top + width);
    const [first, last] = [row.findIndex(isPrinted), row.findLastIndex(isPrinted)];
    // Lockgate's "[Withheld]" band runs from edge to edge. Whatever else does so is on the original too, and counts there.
    const isBand = isCopy && first < ROOM * width && last > (1 - ROOM) * width;
    if (first < 0 || isBand) continue;
    left = Math.min(left, first);
    right = Math.max(right, last + 1);
  }
  return { left: left / width, right: right / width };
}

function trim(pair) {
  const pictures = [...pair.querySelectorAll("img")];
  // A picture that is still on its way cannot be seen or confirmed, and this runs again when it is there.
  const loaded = pictures.filter((picture) => picture.complete && picture.naturalWidth);
  for (const picture of loaded) if (!printOfPicture.has(picture)) printOfPicture.set(picture, findPrint(picture));
  const prints = loaded.map((picture) => printOfPicture.get(picture));
  let left = Math.max(0, Math.min(...prints.map((print) => print.left)) - ROOM);
  let right = Math.min(1, Math.max(...prints.map((print) => print.right)) + ROOM);
  if (left >= right) [left, right] = [0, 1]; // There is no print yet, or none at all.

  const [width, height] = ["width", "height"].map((name) => Number(pictures[0].getAttribute(name)));
  const [print, blank] = [(right - left) * width, 1 - (right - left)];
  pair.style.setProperty("--print", print);
  pair.style.setProperty("--shape", print / height);
  pair.style.setProperty("--shift", `${blank && (100 * left) / blank}%`);
  pair.querySelector("svg").setAttribute("viewBox", `${left * width} 0 ${print} ${height}`);
}

/** Trims each pair of pages. A screen calls it after it has put new pages in the frame. */
export function trimMargins() {
  for (const pair of document.querySelectorAll(".checking-pictures")) trim(pair);
}

document.addEventListener("load", trimMargins, { capture: true }); // A picture's loading does not bubble.
