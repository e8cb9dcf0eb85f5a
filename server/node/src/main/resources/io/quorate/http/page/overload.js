// Detects measured latencies that the injected delays cannot explain.

/** @import { Percentiles } from './comparison.js' */

/** The median of fewer writes can be far off by chance. */
const MIN_WRITES = 40;

/** A measurement far exceeds its prediction if it is both this many times as long, and longer by MIN_EXCESS_MS. */
const MIN_RATIO = 1.5;

/** Even an idle machine adds some milliseconds for the network and the disk. */
const MIN_EXCESS_MS = 25;

/**
 * Whether at least a third of the quorums far exceed their prediction. Load slows every quorum, but stands out only
 * where the delay is short.
 * @param {Percentiles[]} measured
 * @param {Percentiles[]} predicted
 * @param {keyof Percentiles} statistic
 */
function farExceeds(measured, predicted, statistic) {
  const pairs = measured
    .map((times, rank) => ({ actual: times[statistic], expected: predicted[rank]?.[statistic] ?? NaN }))
    .filter(({ actual, expected }) => Number.isFinite(actual) && Number.isFinite(expected) && expected > 0);
  const slow = pairs.filter(
    ({ actual, expected }) => actual >= Math.max(MIN_RATIO * expected, expected + MIN_EXCESS_MS),
  );
  return slow.length > 0 && slow.length >= pairs.length / 3;
}

/**
 * What to tell the user if the measurements far exceed the prediction; otherwise empty.
 * @param {Percentiles[]} measured by quorum
 * @param {Percentiles[]} predicted by quorum
 * @param {number} writes how many writes were measured
 */
export function overloadNotice(measured, predicted, writes) {
  if (writes < MIN_WRITES) {
    return '';
  }
  if (farExceeds(measured, predicted, 'p50')) {
    return (
      'The measurements far exceed the prediction. The machine is probably busy, or its disk or network is slow. ' +
      'Close other programs, or use the predicted values.'
    );
  }
  if (farExceeds(measured, predicted, 'p99')) {
    return 'The 99th percentiles far exceed the prediction. The machine was probably busy for a moment.';
  }
  return '';
}
