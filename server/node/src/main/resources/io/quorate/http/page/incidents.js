// Finds the outages and elections in the history, for the timeline's close-up.

import { atLeast, clockTime, duration, nodeText } from './format.js';
import { intervalOf, overlap } from './history.js';
import { compareIds, shortName } from './names.js';

/** @import { ClusterHistory } from './history.js' */
/** @import { ClusterEvent, Interval, Outage } from './types.js' */

/** @typedef {{startMs: number, range: Interval, title: string, text: string}} Incident */

/** Of a longer outage, the close-up shows only the end, where the election is. */
const MAX_SHOWN_MS = 4000;
const MIN_MARGIN_MS = 40;

/** An event this close to an outage belongs to it. */
const SLACK_MS = 100;
const RESULTS = ['election_won', 'election_failed', 'election_blocked'];

/**
 * @param {ClusterHistory} history
 * @param {Interval} range
 * @returns {Incident[]} oldest first
 */
export function incidentsOf(history, range) {
  const outages = history.outages.filter(outage => overlap(outage, range));
  const otherElections = history.events
    .filter(event => event.kind === 'election_won' && overlap(intervalOf(event), range))
    .filter(event => !outages.some(outage => isDuring(event, outage)));
  return [
    ...outages.map(outage => ofOutage(outage, history.events)),
    ...otherElections.map(won => ofElection(won, history.events)),
  ].toSorted((one, other) => one.startMs - other.startMs);
}

/**
 * Says for how long the cluster has had no leader. That is a lower bound, because nodes that have restarted do not
 * know when the outage began.
 * @param {Outage[]} outages of a current report
 */
export function leaderlessText(outages) {
  const outage = outages.find(({ ongoing }) => ongoing);
  return outage ? `No leader for ${atLeast(outage.to_ms - outage.from_ms)}` : 'Waiting for a leader';
}

/**
 * @param {ClusterEvent} event
 * @param {Outage} outage
 */
function isDuring({ time_ms: time }, outage) {
  return outage.from_ms - SLACK_MS <= time && time <= outage.to_ms + SLACK_MS;
}

/**
 * @param {Outage} outage
 * @param {ClusterEvent[]} events
 * @returns {Incident}
 */
function ofOutage(outage, events) {
  const { from_ms: from, to_ms: to, ongoing, estimated, isCutShort } = outage;
  const results = events.filter(event => RESULTS.includes(event.kind) && isDuring(event, outage));
  const result = (ongoing ? undefined : results.findLast(event => event.kind === 'election_won')) ?? results.at(-1);
  const measured = `${estimated ? 'about ' : ''}${duration(to - from)}`;
  const length = `${isCutShort || ongoing ? atLeast(to - from) : measured}${ongoing ? ' so far' : ''}`;
  // A node that is cut off cannot tell whether the others have a leader.
  const claim = ongoing && estimated ? 'No leader is known to confirm writes' : 'No leader could confirm writes';
  return {
    startMs: from,
    range: ongoing ? { ...withMargins(from, to), to_ms: to } : withMargins(Math.max(from, to - MAX_SHOWN_MS), to),
    title: `Outage ${ongoing ? 'since' : 'at'} ${clockTime(from)}`,
    text: `${claim} for ${length}.\n${result ? describe(result, events) : ''}`,
  };
}

/**
 * @param {ClusterEvent} won
 * @param {ClusterEvent[]} events
 * @returns {Incident}
 */
function ofElection(won, events) {
  const from = startOf(won, events);
  return {
    startMs: from,
    range: withMargins(Math.max(from, won.time_ms - MAX_SHOWN_MS), won.time_ms),
    title: `Election at ${clockTime(from)}`,
    text: describe(won, events),
  };
}

/**
 * @param {ClusterEvent} result
 * @param {ClusterEvent[]} events
 */
function startOf({ node, time_ms: end }, events) {
  return (
    events.findLast(event => event.kind === 'election_started' && event.node === node && event.time_ms <= end)
      ?.time_ms ?? end
  );
}

/**
 * @param {ClusterEvent} result
 * @param {ClusterEvent[]} events
 */
function describe(result, events) {
  const voters = events
    .filter(event => event.kind === 'vote' && event.epoch === result.epoch && event.candidate === result.node)
    .filter(vote => vote.node !== result.node)
    .map(vote => shortName(vote.node))
    .toSorted(compareIds);
  const votes = voters.length > 0 ? ` Votes came from ${[...new Set(voters)].join(', ')} and itself.` : '';
  return `${shortName(result.node)} ${nodeText(result.text)}.${votes}`;
}

/**
 * @param {number} from
 * @param {number} to
 * @returns {Interval}
 */
function withMargins(from, to) {
  const margin = Math.max(MIN_MARGIN_MS, (to - from) / 3);
  return { from_ms: from - margin, to_ms: to + margin };
}
