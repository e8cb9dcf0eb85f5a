// Judges the cluster's health from the leader's status and the reports of all nodes. Uses no DOM.

import { nodeText, sentence } from './format.js';
import { compareIds, shortName } from './names.js';

/** @import { LeaderStatus, NodeReport, Problem, Reply } from './types.js' */

/**
 * What the page knows of the leader. `shortfall` says why too few followers are connected, or is empty.
 * @typedef {{state: 'live', status: LeaderStatus, shortfall: string} | {state: 'none' | 'unknown'}} Leader
 */

/** @typedef {{nodes: string[], text: string, remedy: string}} ShownProblem `nodes` is empty if the text names the node */

/**
 * @typedef {object} Health
 * @property {'good' | 'fragile' | 'warning' | 'bad' | 'unknown'} level
 * @property {string} verdict
 * @property {string} margin how many nodes may still fail
 * @property {string} reason
 * @property {ShownProblem[]} problems
 * @property {string[]} gaps what is not known
 */

/** A leader with one of these problems refuses writes, or does not confirm them. */
const STOPS_WRITES = [
  'no_leader',
  'lease_expired',
  'too_few_followers',
  'too_few_zones',
  'files_deleted',
  'disk_full',
  'store_full',
  'writes_stalled',
  'too_many_writes',
];

const SILENT_REMEDY = 'start or repair that node, or check the network between the two';

/**
 * @param {Leader} leader
 * @param {Reply<NodeReport[]> | null} reports null while there is no current response
 * @returns {Health}
 */
export function assessHealth(leader, reports) {
  const status = leader.state === 'live' ? leader.status : null;
  // The leader's own stream is newer than its report.
  const others = (reports?.ok ? reports.body : []).filter(node => node.id !== status?.id);
  const nodes = status ? [status, ...others] : others;
  const silent = others.filter(node => isSilent(node) && !isReportedDown(node, status));
  const problems = [...reportedProblems(nodes, status?.id), ...silent.map(silenceOf)];
  const gaps = gapsOf(reports, [...nodes, ...unlistedFollowers(status, reports)]);
  const details = { problems, gaps, reason: status ? reasonOf(status) : '' };
  if (leader.state !== 'live') {
    return { ...assessWithoutFigures(leader.state, others), ...details };
  }
  const { failures_tolerated: spare, health = [], followers = [] } = leader.status;
  if (leader.shortfall || health.some(problem => STOPS_WRITES.includes(problem.kind))) {
    return { level: 'bad', verdict: 'Writes are failing', margin: marginOf(spare, true), ...details };
  }
  if (problems.length > 0 || followers.some(follower => !follower.learner && follower.state === 'probing')) {
    const verdict = spare === 0 ? 'At risk' : 'Needs attention';
    // The leader still counts a silent node whose failure it has not noticed.
    const isUpperBound = silent.length > 0 && (spare ?? 0) > 0;
    const margin = isUpperBound ? `At most ${marginOf(spare, true).toLowerCase()}` : marginOf(spare, true);
    return { level: 'warning', verdict, margin, ...details };
  }
  const margin = marginOf(spare, false);
  if (reports === null || gaps.length > 0 || spare === undefined) {
    return { level: 'unknown', verdict: reports ? 'Health partly known' : 'Checking the nodes', margin, ...details };
  }
  return spare === 0
    ? { level: 'fragile', verdict: 'Working, without a spare', margin, ...details }
    : { level: 'good', verdict: 'Healthy', margin, ...details };
}

/**
 * With manual failover, a follower keeps naming its dead leader, so only the reports show that none responds.
 * @param {'none' | 'unknown'} state
 * @param {NodeReport[]} nodes
 * @returns {Pick<Health, 'level' | 'verdict' | 'margin'>}
 */
function assessWithoutFigures(state, nodes) {
  const margin = 'Writes through this node fail';
  const isLeaderRuledOut =
    nodes.length > 0 && nodes.every(node => isSilent(node) || (node.state === 'ok' && node.role !== 'leader'));
  if (state === 'unknown') {
    return isLeaderRuledOut && nodes.some(isSilent)
      ? { level: 'bad', verdict: 'No leader responds', margin }
      : { level: 'unknown', verdict: 'Health unknown', margin: 'No current figures from a leader' };
  }
  // A node that is removed or cut off knows nothing about the leader of the others.
  const hasWitness = nodes.some(node => !node.self && node.state === 'ok');
  return { level: 'bad', verdict: isLeaderRuledOut && hasWitness ? 'No leader' : 'This node has no leader', margin };
}

/**
 * @param {number | undefined} spare
 * @param {boolean} isImpaired
 */
function marginOf(spare, isImpaired) {
  if (spare === undefined) {
    return 'The leader does not say how many nodes may fail';
  }
  if (spare === 0) {
    return isImpaired ? 'No more nodes may fail' : 'No node may fail';
  }
  const more = isImpaired ? 'more ' : '';
  return spare === 1 ? `One ${more}node may fail` : `${spare} ${more}nodes may fail`;
}

/** @param {LeaderStatus} status */
function reasonOf({ failures_tolerated_reason: reason, failover, followers = [] }) {
  const manual = failover === 'manual' && followers.length > 0 ? 'A failed leader must be replaced by hand.' : '';
  return `${reason ? sentence(reason) : ''} ${manual}`.trim();
}

/**
 * Lists a problem that several nodes share once. A replaced leader is named, because its followers may be well.
 * @param {{id: string, health?: Problem[]}[]} nodes
 * @param {string | undefined} leaderId
 */
function reportedProblems(nodes, leaderId) {
  /** @type {Map<string, ShownProblem>} */
  const byDetail = new Map();
  for (const { id, health = [] } of nodes) {
    for (const { kind, detail, remedy } of health) {
      const earlier = byDetail.get(detail)?.nodes ?? [];
      const namesItsNode = kind === 'follower_unavailable' && id === leaderId;
      const names = namesItsNode ? [] : [...earlier, shortName(id)].toSorted(compareIds);
      byDetail.set(detail, { nodes: names, text: nodeText(detail), remedy });
    }
  }
  return [...byDetail.values()];
}

/** @param {NodeReport} node */
function isSilent(node) {
  return node.state === 'unreachable';
}

/**
 * @param {NodeReport} node
 * @param {LeaderStatus | null} status
 */
function isReportedDown(node, status) {
  const id = status?.followers?.find(follower => follower.url === node.url)?.id ?? node.id;
  return status?.health?.some(({ follower }) => follower !== undefined && follower === id);
}

/**
 * @param {NodeReport} node
 * @returns {ShownProblem}
 */
function silenceOf({ id, reason }) {
  const text = `${id} does not respond to this page's node${reason ? `: ${reason}` : ''}`;
  return { nodes: [], text: nodeText(text), remedy: SILENT_REMEDY };
}

/**
 * The followers that have joined since the page's node last learned the members.
 * @param {LeaderStatus | null} status
 * @param {Reply<NodeReport[]> | null} reports
 */
function unlistedFollowers(status, reports) {
  if (!reports?.ok) {
    return [];
  }
  return (status?.followers ?? [])
    .filter(({ id, url }) => !reports.body.some(node => node.id === id || node.url === url))
    .map(({ id }) => ({ id, reason: "this page's node does not list it as a member" }));
}

/**
 * @param {Reply<NodeReport[]> | null} reports
 * @param {{id: string, health?: Problem[], state?: string, reason?: string}[]} nodes
 */
function gapsOf(reports, nodes) {
  const gaps = nodes
    .filter(node => node.state !== 'unreachable' && node.health === undefined)
    .map(({ id, reason = 'it does not report them' }) => `the problems of ${id} are not known: ${reason}`);
  if (reports?.ok && reports.body.some(node => node.membership)) {
    gaps.push("this page's node is no member of a cluster, so the problems of other nodes are not known");
  }
  if (reports?.ok === false) {
    gaps.push(`the problems of other nodes are not known: ${reports.problem}`);
  }
  return gaps.map(gap => sentence(nodeText(gap)));
}
