// Chooses the quorum chart's curve from the start of an exercise, with which a student compares a change of the delays.

/**
 * @typedef {{ p50: number, p99: number }} Percentiles in milliseconds; not finite if unknown
 * @typedef {[number, number] | null} Delay a link's range in milliseconds; null if its follower is unavailable
 * @typedef {object} Curve
 * @property {Percentiles[]} times by quorum, from w=1
 * @property {Delay[]} delays by follower
 * @property {number} writes how many writes were measured; 0 if the times are predicted
 */

/** A curve of this many writes has its 99th percentiles, so it is as good as any earlier one. */
const ENOUGH_WRITES = 100;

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

/**
 * @param {Delay[]} one
 * @param {Delay[]} other
 */
export function areSameDelays(one, other) {
  return JSON.stringify(one) === JSON.stringify(other);
}

/**
 * The first curve with all followers decides the delays. Only a good measurement of the same delays replaces it.
 * @param {Curve | undefined} kept
 * @param {Curve} current
 */
export function startingCurve(kept, current) {
  if (kept === undefined || (kept.delays.includes(null) && !current.delays.includes(null))) {
    return current;
  }
  const isAsGood = current.writes >= Math.min(kept.writes, ENOUGH_WRITES);
  return isAsGood && areSameDelays(kept.delays, current.delays) ? current : kept;
}
