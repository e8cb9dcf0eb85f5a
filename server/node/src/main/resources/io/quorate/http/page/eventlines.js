// Turns reports of events into the lines of the event list: one for each incident, with its steps. Uses no DOM.

import { intervalOf, overlap } from './history.js';

/** @import { ClusterEvent, EventReport } from './types.js' */

/** @typedef {{time_ms: number, kind: string, warning: boolean, ongoing?: boolean, node?: string, text: string}} Summary */

/**
 * @typedef {object} LineDetails
 * @property {ClusterEvent[]} steps
 * @property {number} seenMs the time of the last report that had the line
 * @property {boolean} [isCutShort] whether the incident was ongoing when the nodes that reported it died
 */

/** @typedef {Summary & LineDetails} Line */

export const MAX_LINES = 200;

/** Every node records these, and a report has only one node's record. */
const SHARED_KINDS = ['setting_changed', 'member_changed'];

/** The records of one happening on several nodes, or by two successive leaders, lie this close together. */
const RELATED_MS = 10_000;

/** The start of an outage varies this much between reports. */
const SKEW_MS = 2000;

/**
 * A node's events die with the node, so an earlier line stays if the report has lost some of its steps.
 * @param {Line[]} earlier
 * @param {Required<Pick<EventReport, 'events' | 'incidents' | 'now_ms'>>} report of the whole window
 * @returns {Line[]} oldest first
 */
export function linesOf(earlier, { events, incidents, now_ms: nowMs }) {
  const byId = new Map(events.map(event => [event.id, event]));
  const reported = incidents.map(incident => ({
    ...incident,
    steps: incident.events.flatMap(id => byId.get(id) ?? []),
    seenMs: nowMs,
  }));
  const kept = earlier
    .filter(line => line.steps.some(step => step.node && !byId.has(step.id)))
    .filter(line => !line.ongoing || !reported.some(later => continues(later, line)))
    .map(line => ({ ...line, isCutShort: line.ongoing === true }));
  const keptSteps = kept.flatMap(line => line.steps);
  // The steps of the surviving nodes are in the kept lines already.
  const current = reported
    .map(line => ({ ...line, steps: line.steps.filter(step => !keptSteps.some(other => isSame(step, other, byId))) }))
    .filter(line => line.steps.length > 0);
  return [...kept, ...current].toSorted((one, other) => one.time_ms - other.time_ms).slice(-MAX_LINES);
}

/**
 * Whether a reported line can take the place of an ongoing one. An outage must not lose its beginning.
 * @param {Line} later
 * @param {Line} line
 */
function continues(later, line) {
  const sharesStep = later.steps.some(step => line.steps.some(other => other.id === step.id));
  if (line.kind === 'outage') {
    return (sharesStep || later.kind === 'outage') && Math.abs(later.time_ms - line.time_ms) <= SKEW_MS;
  }
  const isSameSubject = later.kind === line.kind && later.node === line.node;
  return sharesStep || (isSameSubject && Math.abs(later.time_ms - line.seenMs) <= RELATED_MS);
}

/**
 * @param {ClusterEvent} step of the report
 * @param {ClusterEvent} kept
 * @param {Map<string, ClusterEvent>} reported the report's events, by id
 */
function isSame(step, kept, reported) {
  if (step.kind !== kept.kind) {
    return false;
  }
  // An outage is derived from the nodes that respond, so its id can change.
  if (step.kind === 'outage') {
    return !step.ongoing && overlap(intervalOf(step), intervalOf(kept));
  }
  const isStandIn = SHARED_KINDS.includes(step.kind) && !reported.has(kept.id) && step.text === kept.text;
  return step.id === kept.id || (isStandIn && Math.abs(step.time_ms - kept.time_ms) <= RELATED_MS);
}
