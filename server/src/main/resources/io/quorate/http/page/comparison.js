// Keeps the quorum chart's curve from before a change of the delays, so that a student can compare the two.

/**
 * @typedef {{ p50: number, p99: number }} Percentiles in milliseconds; not finite if unknown
 * @typedef {[number, number] | null} Delay a link's range in milliseconds; null if its follower is unavailable
 * @typedef {object} Curve
 * @property {Percentiles[]} measured by quorum, from w=1
 * @property {Delay[]} delays by follower
 * @property {number} writes how many writes were measured
 * @property {number} durationMs how long the delays applied
 */

/** Delays that applied for less than this were only a slider's step on the way to another value. */
const SETTLED_MS = 8000;

const MIN_WRITES = 10;

/** @param {Delay} delay */
function describeDelay(delay) {
  if (delay === null) {
    return 'unavailable';
  }
  const [min, max] = delay;
  return min === max ? `${max} ms` : `${min} to ${max} ms`;
}

/**
 * Such as "0 to 200 ms" or "4 × 0 to 200 ms, 1 × 500 ms".
 * @param {Delay[]} delays
 */
export function describeDelays(delays) {
  const texts = delays.map(describeDelay);
  const distinct = [...new Set(texts)];
  if (distinct.length === 1) {
    return distinct.join();
  }
  return distinct.map(text => `${texts.filter(other => other === text).length} × ${text}`).join(', ');
}

export class Comparison {
  /** @type {Curve | null} */
  previous = null;

  /**
   * Keeps a curve whose delays have just changed, unless a better one is already kept.
   * @param {Curve} curve
   */
  offer(curve) {
    if (curve.writes >= MIN_WRITES && (this.previous === null || curve.durationMs >= SETTLED_MS)) {
      this.previous = curve;
    }
  }
}
