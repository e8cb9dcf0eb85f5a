// Decides what the timeline shows for each node, from its own reports, its peers' estimates and a playground's faults.

import { overlap } from './history.js';
import { compareIds } from './names.js';

/** @import { ClusterHistory, NodeHistory } from './history.js' */
/** @import { Fault, Interval, RoleSpan } from './types.js' */

/** @typedef {Interval & {kind: string, labels: string[], estimated?: boolean, isLowerBound?: boolean}} Segment The longest label is first. */
/** @typedef {{id: string, segments: Segment[], faults: Fault[]}} Lane */

const ROLE_LABELS = {
  leader: ['leader'],
  stalled: ['leads, but cannot confirm', 'stalled'],
  follower: ['follower'],
  candidate: ['candidate'],
  leaderless: ['has no leader', 'no leader'],
  paused: ['frozen: its process or machine did not run', 'frozen'],
  removed: ['removed'],
};

const ABSENCE_LABELS = ['did not respond', 'no response', 'down'];

const UNKNOWN_LABELS = {
  unreachable: ['no record: does not respond now', 'no record'],
  refused: ['refused the request', 'refused'],
};

/**
 * @param {ClusterHistory} history
 * @param {Fault[]} faults oldest first
 * @param {Interval} range
 * @returns {Lane[]}
 */
export function lanesOf(history, faults, range) {
  return [...history.nodes.values()]
    .toSorted((one, other) => compareIds(one.id, other.id))
    .map(node => {
      const own = faults.filter(fault => fault.nodes.length === 0 || fault.nodes.includes(node.id));
      const segments = flatten(
        [
          ...unknownSegments(node, history.nowMs),
          ...node.absences.map(absenceSegment),
          ...node.roles.filter(span => span.estimated).map(roleSegment),
          ...node.roles.filter(span => !span.estimated).map(roleSegment),
          ...faultSegments(own, history.nowMs),
        ].filter(segment => overlap(segment, range)),
      );
      return { id: node.id, segments, faults: own };
    });
}

/**
 * @param {RoleSpan} span
 * @returns {Segment}
 */
function roleSegment(span) {
  const labels = ROLE_LABELS[span.role] ?? [span.role];
  return {
    ...span,
    kind: span.role,
    labels: span.role === 'leader' ? [`leader, epoch ${span.epoch}`, ...labels] : labels,
  };
}

/**
 * The page knows of an absence only while it polls, so the node may have been down before.
 * @param {Interval} absence
 * @returns {Segment}
 */
function absenceSegment(absence) {
  return { ...absence, kind: 'down', labels: ABSENCE_LABELS, isLowerBound: true };
}

/**
 * The time since anything was known of a node that does not report.
 * @param {NodeHistory} node
 * @param {number} nowMs
 * @returns {Segment[]}
 */
function unknownSegments({ state, roles, isMember }, nowMs) {
  if (state === 'ok' || !isMember) {
    return [];
  }
  const lastKnown = Math.max(0, ...roles.map(span => span.to_ms));
  return [{ from_ms: lastKnown, to_ms: nowMs, kind: 'unknown', labels: UNKNOWN_LABELS[state] }];
}

/**
 * @param {Fault[]} faults
 * @param {number} nowMs
 * @returns {Segment[]}
 */
function faultSegments(faults, nowMs) {
  const changes = faults.filter(fault => fault.state);
  return changes.flatMap(({ at_ms: from, state = 'runs' }, index) => {
    const to = changes[index + 1]?.at_ms ?? nowMs;
    return state === 'runs'
      ? []
      : [{ from_ms: from, to_ms: to, kind: state === 'paused' ? 'paused' : 'down', labels: [state] }];
  });
}

/**
 * Cuts segments so that none overlap. A later one in the list covers the earlier ones.
 * @param {Segment[]} layers
 */
function flatten(layers) {
  /** @type {Segment[]} */
  let visible = [];
  for (const top of layers.filter(layer => layer.from_ms <= layer.to_ms)) {
    visible = visible
      .flatMap(below => [
        { ...below, to_ms: Math.min(below.to_ms, top.from_ms) },
        { ...below, from_ms: Math.max(below.from_ms, top.to_ms) },
      ])
      .filter(part => part.from_ms < part.to_ms);
    visible.push(top);
  }
  return visible;
}
