// Quorum latencies: predicted from the injected delays by order statistics, and measured from sampled writes.

const DRAWS = 4000;

/** Unlike a subtraction, this also compares two infinities. */
const ascending = (a, b) => (a < b ? -1 : a > b ? 1 : 0);

/** A seeded random generator, so that the prediction does not flicker. */
function seededRandom(seed) {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 4294967296;
  };
}

export function percentile(sorted, share) {
  return sorted.length === 0 ? NaN : sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))];
}

/** Returns p50 and p99 of the time to the w-th acknowledgement, for each quorum w from 1 up. */
export function quorumTimes(writes, followers) {
  const byQuorum = Array.from({ length: followers }, () => []);
  for (const times of writes) {
    const sorted = times.map(time => time ?? Infinity).sort(ascending);
    sorted.forEach((time, rank) => byQuorum[rank].push(time));
  }
  return byQuorum.map(times => {
    times.sort(ascending);
    return { p50: percentile(times, 0.5), p99: percentile(times, 0.99) };
  });
}

/** Predicts the same percentiles from the delays alone, each drawn uniformly from its range; null for a follower that is gone. */
export function predicted(delays) {
  const random = seededRandom(7);
  const writes = [];
  for (let draw = 0; draw < DRAWS; draw++) {
    writes.push(delays.map(range => range && range[0] + (range[1] - range[0]) * random()));
  }
  return quorumTimes(writes, delays.length);
}
