// Places labels on one line without overlaps.

const GAP = 8;

/**
 * Centres each label on its position, within the bounds. Of two that would collide, the one of higher rank stays.
 * @param {{x: number, width: number, rank: number, text: string}[]} labels
 * @param {{left: number, right: number}} bounds
 * @returns {{x: number, width: number, text: string}[]} `x` is the left edge
 */
export function placeLabels(labels, { left, right }) {
  /** @type {{x: number, width: number, text: string}[]} */
  const placed = [];
  for (const { x: middle, width, text } of labels.toSorted((one, other) => other.rank - one.rank)) {
    const x = Math.min(Math.max(left, middle - width / 2), right - width);
    if (placed.every(other => x + width + GAP <= other.x || other.x + other.width + GAP <= x)) {
      placed.push({ x, width, text });
    }
  }
  return placed;
}
