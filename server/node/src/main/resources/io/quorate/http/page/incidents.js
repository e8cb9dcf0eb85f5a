// Finds the outages and elections in the history, for the timeline's close-up.

import { atLeast, clockTime, duration, nodeText } from './format.js';
import { intervalOf, overlap } from './history.js';
import { compareIds, shortName } from './names.js';

/** @import { ClusterHistory } from './history.js' */
/** @import { ClusterEvent, Fault, Interval, Outage } from './types.js' */

/**
 * @typedef {object} Incident
 * @property {number} startMs
 * @property {number} endMs
 * @property {boolean} isRequested whether a switchover or a promotion has decided it
 * @property {Interval} range what the close-up shows
 * @property {string} title
 * @property {string} text
 */

/** Of a longer outage, the close-up shows only the end, where the election is. */
const MAX_SHOWN_MS = 4000;
const MIN_MARGIN_MS = 40;

/** An event this close to an outage belongs to it. */
const SLACK_MS = 100;

/** The nodes notice a fault within this time. */
const MAX_REACTION_MS = 5000;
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
 * The incident to show unless the user chooses one: the latest. After a playground's faults, it is the latest that the
 * user has caused, because a busy machine adds stalls of its own.
 * @param {Incident[]} incidents oldest first
 * @param {Fault[]} faults
 */
export function mainIncident(incidents, faults) {
  const caused = faults
    .filter(fault => fault.breaks)
    .map(({ at_ms: at }) => incidents.find(({ startMs, endMs }) => at <= endMs && startMs <= at + MAX_REACTION_MS))
    .filter(incident => incident !== undefined);
  return caused.length === 0
    ? incidents.at(-1)
    : incidents.findLast(incident => incident.isRequested || caused.includes(incident));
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
    endMs: to,
    isRequested: result !== undefined && isRequested(result, events),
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
  const from = startOf(won, events)?.time_ms ?? won.time_ms;
  return {
    startMs: from,
    endMs: won.time_ms,
    isRequested: isRequested(won, events),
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
  return events.findLast(event => event.kind === 'election_started' && event.node === node && event.time_ms <= end);
}

/**
 * @param {ClusterEvent} result
 * @param {ClusterEvent[]} events
 */
function isRequested(result, events) {
  return startOf(result, events)?.cause === 'promotion_or_transfer';
}

/**
 * The winner stops counting once it has enough votes, and a voter's record dies with the voter. So the text of an
 * ordinary win counts the votes that it names, which are also the arrows in the chart.
 * @param {ClusterEvent} result
 * @param {ClusterEvent[]} events
 */
function describe(result, events) {
  const { kind, node, epoch, votes = 0, needed = Infinity } = result;
  if (kind !== 'election_won' || votes < needed) {
    return `${shortName(node)} ${nodeText(result.text)}.`;
  }
  const voters = events
    .filter(event => event.kind === 'vote' && event.epoch === epoch && event.candidate === node && event.node !== node)
    .map(vote => shortName(vote.node));
  const names = [...new Set(voters)].toSorted(compareIds);
  const count = Math.max(votes, names.length + 1);
  const unnamed = count - names.length - 1;
  const others = unnamed > 0 ? [...names, `${unnamed} not on record`] : names;
  const won = `${shortName(node)} won the election for epoch ${epoch}`;
  return others.length === 0
    ? `${won} with its own vote.`
    : `${won} with ${count} votes (${needed} needed): ${others.join(', ')} and itself.`;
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
