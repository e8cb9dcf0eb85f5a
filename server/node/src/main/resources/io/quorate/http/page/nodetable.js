// The table of nodes. A figure that a node has not reported is shown as unknown, never as zero.

import { byId, counted, element, inBytes, setText } from './dom.js';
import { clockTime, duration, printable, sentence } from './format.js';
import { compareIds, shortName } from './names.js';
import { render } from './render.js';
import { withBar, withDetail } from './widgets.js';

/** @import { FollowerStatus, LeaderStatus, NodeReport, Reply } from './types.js' */
/** @import { Content } from './widgets.js' */

const HEADINGS = ['role', 'zone', 'release', 'uptime', 'lag', 'memory', 'free disk'];
const ABSENCES = { unreachable: 'no response', refused: 'no report' };

/**
 * @param {{nodes: NodeReport[], atMs: number}} lastKnown
 * @param {Reply<NodeReport[]> | null} reports the current response, if there is one
 * @param {LeaderStatus | null} leader null without current figures
 */
export function showNodes({ nodes, atMs }, reports, leader) {
  const isCurrent = reports?.ok === true;
  const notes = [
    reports?.ok === false ? sentence(reports.problem) : '',
    !isCurrent && atMs > 0 ? `Last known figures, as of ${clockTime(atMs)}.` : '',
  ];
  setText(byId('nodes-text'), notes.join(' ').trim());
  byId('nodes').classList.toggle('old', !isCurrent);
  const head = element('tr', {}, ...['node', ...HEADINGS].map(text => element('th', { scope: 'col' }, text)));
  const rows = nodes.toSorted((one, other) => compareIds(one.id, other.id)).map(node => row(node, leader));
  render(
    byId('nodes'),
    rows.length > 0 ? element('table', {}, element('thead', {}, head), element('tbody', {}, ...rows)) : null,
  );
}

/**
 * @param {NodeReport} node
 * @param {LeaderStatus | null} leader
 */
function row(node, leader) {
  const follower = leader?.followers?.find(({ id, url }) => id === node.id || url === node.url);
  const isOk = node.state === 'ok';
  const zone = node.zone ?? follower?.zone;
  /** @type {Content[]} */
  const cells = [
    roleOf(node, follower),
    zone ? printable(zone) : quiet(isOk ? 'none' : 'unknown'),
    node.release ? printable(node.release) : quiet('unknown'),
    node.uptime_ms === undefined ? null : duration(node.uptime_ms),
    node.id === leader?.id ? quiet('none') : lagOf(follower),
    memoryOf(node),
    diskOf(node),
  ];
  const address = `${printable(node.url.replace(/^\w+:\/\//, ''))}${node.self ? ', serves this page' : ''}`;
  return element(
    'tr',
    { 'data-member': node.id, class: !isOk && 'silent' },
    element('th', { scope: 'row' }, withDetail(printable(shortName(node.id)), address)),
    ...cells.map((cell, column) => element('td', { 'data-label': HEADINGS[column] }, cell ?? quiet('unknown'))),
  );
}

/** @param {string} text */
function quiet(text) {
  return element('span', { class: 'quiet' }, text);
}

/**
 * @param {NodeReport} node
 * @param {FollowerStatus | undefined} follower
 */
function roleOf({ state, role = 'unknown', health = [] }, follower) {
  /** @type {(kind: string, text: string) => Content} */
  const badge = (kind, text) => element('span', { class: `badge role ${kind}` }, text);
  /** @param {string[]} kinds */
  const has = (...kinds) => health.some(problem => kinds.includes(problem.kind));
  if (state !== 'ok' && follower?.starting) {
    return badge('unknown', 'starting');
  }
  if (state !== 'ok') {
    return badge(state === 'unreachable' ? 'down' : 'unknown', ABSENCES[state]);
  }
  if (has('removed')) {
    return badge('removed', 'removed');
  }
  if (role === 'leader') {
    return has('no_leader', 'lease_expired') ? badge('stalled', 'stalled leader') : badge('leader', 'leader');
  }
  if (has('no_leader')) {
    return badge('leaderless', 'no leader');
  }
  return badge('follower', follower?.learner ? 'learner' : printable(role));
}

/**
 * The leader knows only what a follower has acknowledged, which says little about one that it cannot reach.
 * @param {FollowerStatus | undefined} follower
 */
function lagOf(follower) {
  if (follower === undefined || follower.state === 'probing' || typeof follower.down_ms === 'number') {
    return null;
  }
  return withDetail(counted(follower.lag, 'write'), follower.state === 'catching_up' ? 'catching up' : '');
}

/** @param {NodeReport} node */
function memoryOf({ store_bytes: bytes, store_limit_bytes: limit }) {
  if (bytes === undefined) {
    return null;
  }
  return limit ? withBar(`${inBytes(bytes)} of ${inBytes(limit)}`, bytes / limit) : inBytes(bytes);
}

/** @param {NodeReport} node */
function diskOf({ disk_free_bytes: bytes, data_dir: hasDisk }) {
  if (hasDisk === false) {
    return quiet('no disk');
  }
  return bytes === undefined ? null : inBytes(bytes);
}
