// Detects measured latencies that the injected delays cannot explain.

/** @import { Percentiles } from './comparison.js' */

/** The median of fewer writes can be far off by chance. */
const MIN_WRITES = 40;

/** The busiest machine completes the fewest writes. Even the median of so few is below the predicted 99th percentile. */
const MIN_SLOW_WRITES = 5;

/** A measurement far exceeds its prediction if it is both this many times as long, and longer by MIN_EXCESS_MS. */
const MIN_RATIO = 1.5;

/** Even an idle machine adds some milliseconds for the network and the disk. */
const MIN_EXCESS_MS = 25;

/**
 * Whether at least a third of the quorums exceed their limit. Load slows every quorum, but stands out only where the
 * delay is short. An infinite measurement is a write that took too long to be measured.
 * @param {number[]} measured
 * @param {number[]} predicted infinite for a quorum that needs an unavailable follower
 * @param {number} minRatio
 */
function farExceeds(measured, predicted, minRatio) {
  const pairs = measured
    .map((actual, rank) => ({ actual, expected: predicted[rank] ?? NaN }))
    .filter(({ actual, expected }) => !Number.isNaN(actual) && Number.isFinite(expected) && expected > 0);
  const slow = pairs.filter(
    ({ actual, expected }) => actual >= Math.max(minRatio * expected, expected + MIN_EXCESS_MS),
  );
  return slow.length > 0 && slow.length >= pairs.length / 3;
}

/** @param {Percentiles[]} curve */
const medians = curve => curve.map(times => times.p50);

/** @param {Percentiles[]} curve */
const tails = curve => curve.map(times => times.p99);

/**
 * What to tell the user if the measurements far exceed the prediction; otherwise empty.
 * @param {Percentiles[]} measured by quorum
 * @param {Percentiles[]} predicted by quorum
 * @param {number} writes how many writes were measured
 */
export function overloadNotice(measured, predicted, writes) {
  if (writes < MIN_SLOW_WRITES) {
    return '';
  }
  const isSlow =
    writes < MIN_WRITES
      ? farExceeds(medians(measured), tails(predicted), 1)
      : farExceeds(medians(measured), medians(predicted), MIN_RATIO);
  if (isSlow) {
    return (
      'The measurements far exceed the prediction. The machine is probably busy, or its disk or network is slow. ' +
      'Close other programs, or use the predicted values.'
    );
  }
  if (farExceeds(tails(measured), tails(predicted), MIN_RATIO)) {
    return 'The 99th percentiles far exceed the prediction. The machine was probably busy for a moment.';
  }
  return '';
}
