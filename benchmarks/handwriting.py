"""Trains the weights that tell handwriting from print, on made lines in open typefaces.

    npm install --prefix /tmp/fonts $(python -m benchmarks.handwriting --packages)
    python -m benchmarks.handwriting /tmp/fonts

No real page is used. A fifth of the typefaces is held out for the figure that it prints.
"""

import argparse
from pathlib import Path
from random import Random

import cv2
import numpy as np
from PIL import Image, ImageDraw, ImageFont

from benchmarks.speed.material import lines
from services.redaction.readers.recognition.ppocr import handwriting, models
from services.redaction.readers.recognition.ppocr.detection import LineBox
from services.redaction.readers.recognition.ppocr.lines import cut_quick

HAND = """caveat homemade-apple reenie-beanie nothing-you-could-do shadows-into-light indie-flower
gloria-hallelujah la-belle-aurore cedarville-cursive dawning-of-a-new-day zeyada kristi
mrs-saint-delafield rock-salt covered-by-your-grace just-me-again-down-here waiting-for-the-sunrise
over-the-rainbow nanum-pen-script architects-daughter bad-script give-you-glory
swanky-and-moo-moo gaegu mansalva liu-jian-mao-cao beth-ellen square-peg herr-von-muellerhoff meddon
the-girl-next-door annie-use-your-telescope sedgwick-ave""".split()
PRINT = """arimo tinos cousine carlito caladea courier-prime special-elite roboto open-sans pt-serif
eb-garamond libre-baskerville oswald archivo-narrow archivo-black roboto-slab cutive-mono vt323 doto
share-tech-mono comic-neue lato libre-franklin bodoni-moda noto-sans jost""".split()
LINES, SIZE, PART = 8000, 48, 10  # lines in all; pixels of type; frames that are judged together


def draw_line(rng: Random, font: Path, text: str, *, by_hand: bool) -> np.ndarray:
    """A line as a pen or a printer leaves it, and as a fax or a camera passes it on."""
    face = ImageFont.truetype(font, SIZE)
    picture = Image.new("L", (int(face.getlength(text)) + 2 * SIZE, 3 * SIZE), 255)
    ImageDraw.Draw(picture).text((SIZE, 2 * SIZE), text, 0, face, anchor="ls")
    line, noise = np.array(picture), np.random.default_rng(rng.getrandbits(32))
    size = line.shape[::-1]
    if by_hand:  # no letter comes twice alike
        grid = np.indices(line.shape, np.float32)[::-1]
        coarse = noise.normal(0, rng.uniform(0.5, 3), (2, 7, size[0] // 24)).astype(np.float32)
        bent = [cv2.resize(way, size, interpolation=cv2.INTER_CUBIC) for way in coarse]
        line = cv2.remap(line, grid[0] + bent[0], grid[1] + bent[1], cv2.INTER_LINEAR)
    coarseness = rng.choice((1, 1, 0.6, 0.4, 0.3, 0.22))
    small = cv2.resize(line, None, fx=coarseness, fy=coarseness, interpolation=cv2.INTER_AREA)
    if rng.random() < 0.5:  # black and white, too light or too heavy
        grainy = cv2.GaussianBlur(line, (0, 0), rng.uniform(0.6, 2)) + noise.normal(
            0, 25, line.shape
        )
        bits = 255 * (cv2.GaussianBlur(grainy, (0, 0), 0.8) > rng.uniform(110, 205)).astype(
            np.uint8
        )
        small = cv2.resize(bits, small.shape[::-1], interpolation=cv2.INTER_AREA)
    line = cv2.resize(small, size, interpolation=cv2.INTER_CUBIC).astype(np.float32)
    if rng.random() < 0.1:  # a box to tick, which says nothing of the words beside it
        cv2.rectangle(line, (4, SIZE + 4), (SIZE - 4, 2 * SIZE), 0, rng.randint(2, 4))
    if rng.random() < 0.3:
        line[(rule := 2 * SIZE + rng.randint(-2, 10)) : rule + rng.randint(2, 4)] = 0
    dark, paper = rng.choice((0, 0, rng.uniform(0, 120))), rng.choice((255, rng.uniform(170, 255)))
    shaded = dark + line * (paper - dark) / 255 + noise.normal(0, rng.uniform(0, 5), line.shape)
    return shaded.clip(0, 255).astype(np.uint8)


def make_examples(rng: Random, fonts: list[Path], text: str, *, by_hand: bool) -> np.ndarray:
    """The mean features of each stretch of one made line."""
    words = text.split()[(start := rng.randint(0, 6)) : start + rng.randint(1, 4)] or ["No"]
    figures = rng.choice(("{}-{}-{}", "{}/{}/{}", "{}{} {}")).format(*rng.sample(range(999), 3))
    said = rng.choice((" ".join(words), " ".join(words), " ".join(words).upper(), figures))
    font = rng.choice(fonts)
    line = draw_line(rng, font, said, by_hand=by_hand)
    left, top, right, bottom = ImageFont.truetype(font, SIZE).getbbox(said, anchor="ls")
    tall = max(bottom - top, SIZE / 2)
    high = tall * rng.uniform(1.1, 1.7 if rng.random() < 0.7 else 3.2)  # beside larger writing
    low = rng.uniform(-0.05, 0.3) * (high - tall)
    middle = SIZE + (left + right) / 2, 2 * SIZE + (top + bottom) / 2 - low
    box = LineBox(
        *middle, right - left + high * rng.choice((0.3, 0.3, 1.2)), high, rng.uniform(-0.7, 0.7)
    )
    _, features = models.recognise(cut_quick(line, box, rng.choice((1, 1, rng.uniform(0.65, 1)))))
    return np.stack([part.mean(0) for part in np.array_split(features, len(features) // PART or 1)])


def fit_weights(features: np.ndarray, by_hand: np.ndarray) -> np.ndarray:
    """Logistic regression with a ridge, by Newton's method; the bias comes last."""
    mean, spread = features.mean(0), features.std(0) + 1e-6
    given = np.column_stack([(features - mean) / spread, np.ones(len(features))])
    weights, ridge = np.zeros(given.shape[1]), 100 * np.eye(given.shape[1])
    for _ in range(12):
        likely = 1 / (1 + np.exp(-given @ weights))
        slope = given.T @ (likely - by_hand) + ridge @ weights
        weights -= np.linalg.solve((given.T * likely * (1 - likely)) @ given + ridge, slope)
    return np.r_[weights[:-1] / spread, weights[-1] - weights[:-1] @ (mean / spread)]


def main() -> None:
    """Write the weights, and print how they do on typefaces that they have not seen."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, nargs="?")
    parser.add_argument("--packages", action="store_true", help="list the typefaces' packages")
    asked = parser.parse_args()
    if asked.packages or not asked.folder:
        print(*(f"@fontsource/{name}" for name in HAND + PRINT))
        return
    rng, texts, rows = Random(1), filter(None, lines(1)), []
    for by_hand in (True, False) * (LINES // 2):
        names = HAND if by_hand else PRINT
        name = rng.choice(names)
        folder = asked.folder / "node_modules/@fontsource" / name / "files"
        fonts = sorted(folder.glob(f"{name}-latin-[47]00-*.woff"))
        examples = make_examples(rng, fonts, next(texts), by_hand=by_hand)
        rows += [(one, by_hand, names.index(name) % 5 == 0) for one in examples]
    features, by_hand, held = map(np.array, zip(*rows, strict=True))
    weights = fit_weights(features[~held], by_hand[~held])
    said = features @ weights[:-1] + weights[-1] > 0
    print(f"handwriting found: {said[held & by_hand].mean():.1%}")
    print(f"print taken for it: {said[held & ~by_hand].mean():.1%}")
    np.savetxt(handwriting.WEIGHTS, fit_weights(features, by_hand), "%.5g")


if __name__ == "__main__":
    main()
