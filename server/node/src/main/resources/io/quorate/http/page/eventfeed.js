// Polls the events of all nodes: first everything, and then only what is new.

import { inspect, Poller } from './poll.js';
import { currentView } from './views.js';

/** @import { EventReport } from './types.js' */

const INTERVAL_MS = 1000;

/** Views without the timeline poll too, because a node's history dies with the node. */
const OTHER_VIEWS_INTERVAL_MS = 5000;

/** Responses overlap, because nodes learn of some events late. */
const OVERLAP_SECONDS = 10;
const MAX_GAP_SECONDS = 600;

/**
 * @param {(report: EventReport) => void} arrived
 * @param {(problem: string) => void} failed
 */
export function followEvents(arrived, failed) {
  /** The time up to which the page has the history of all nodes that respond. */
  let completeAt = 0;
  /** @type {string[]} */
  let missing = [];
  new Poller({
    intervalMs: () => (['cluster', 'lab'].includes(currentView()) ? INTERVAL_MS : OTHER_VIEWS_INTERVAL_MS),
    load: () => {
      const gap = Math.ceil(Math.abs(Date.now() - completeAt) / 1000);
      const since = gap < MAX_GAP_SECONDS ? { since: `${gap + OVERLAP_SECONDS}s` } : {};
      return inspect('v1/events', { timeline: 'true', limit: '500', ...since });
    },
    arrived: (/** @type {EventReport} */ report) => {
      const hasNodeReturned = report.nodes.some(node => node.state === 'ok' && missing.includes(node.url));
      completeAt = hasNodeReturned ? 0 : Date.now();
      missing = report.nodes.filter(node => node.state !== 'ok').map(node => node.url);
      arrived(report);
    },
    failed,
  });
}
