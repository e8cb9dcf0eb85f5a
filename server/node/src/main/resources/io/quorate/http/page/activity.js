// The busiest keys and clients, and the slowest and the refused requests. Nodes sample only while this view polls.

import { byId, element, inBytes, inMs, setText } from './dom.js';
import { clientName, clockTime, duration, printable, rate } from './format.js';
import { compareIds, learnNames, shortName } from './names.js';
import { inspect, Poller } from './poll.js';
import { render } from './render.js';
import { currentView } from './views.js';
import { folderLink, keyLink, missingNodes, table, tile, withBar, withDetail } from './widgets.js';

/** @import { Activity, SampledRequest, Traffic } from './types.js' */

const INTERVAL_MS = 1500;
const ROWS = 8;

/** The zeros of a shorter sample mean nothing. */
const MIN_WINDOW_MS = 500;

export class ActivityView {
  #isPaused = false;

  /** When the figures on the page arrived; empty before the first. */
  #updatedAt = '';

  constructor() {
    /** @type {Poller<Activity>} */
    const poller = new Poller({
      intervalMs: () => (currentView() === 'activity' && !this.#isPaused ? INTERVAL_MS : null),
      load: () => inspect('v1/activity', { limit: String(ROWS) }),
      arrived: activity => this.#show(activity),
      failed: problem => this.#showFailure(problem),
    });
    setText(byId('activity-text'), 'Sampling…');
    const pause = byId('activity-pause');
    pause.addEventListener('click', () => {
      this.#isPaused = !this.#isPaused;
      setText(pause, this.#isPaused ? 'Resume' : 'Pause');
      setText(byId('activity-text'), this.#isPaused ? `Paused at ${clockTime(Date.now())}.` : 'Sampling…');
      poller.restart();
    });
  }

  /** @param {Activity} activity */
  #show(activity) {
    learnNames(activity.nodes.map(node => node.id));
    setText(byId('activity-problem'), missingNodes(activity.nodes));
    byId('activity').classList.toggle('old', activity.window_ms === 0);
    if (activity.window_ms === 0) {
      setText(byId('activity-text'), 'Sampling…');
      return;
    }
    this.#updatedAt = clockTime(Date.now());
    const notes = [
      `Requests to ${missingNodes(activity.nodes) ? 'some' : 'all'} nodes in the last ${duration(activity.window_ms)}.`,
      ...activity.nodes
        .filter(node => (node.window_ms ?? Infinity) < MIN_WINDOW_MS)
        .map(node => `${shortName(node.id)} has only begun to sample.`),
      hasFullTable(activity) ? `Each table shows only its top ${ROWS} rows.` : '',
      activity.estimated ? 'Figures with ~ are estimated from a sample.' : '',
      activity.restricted
        ? "Only an administrator sees other clients. The totals include keys outside your token's prefix."
        : '',
    ];
    setText(byId('activity-text'), notes.join(' '));
    const mark = activity.estimated ? '~' : '';
    showTotals(activity, mark);
    showTraffic('read', activity.reads, mark);
    showTraffic('write', activity.writes, mark);
    showTraffic('watch', activity.watch_bytes, mark);
    const slowest = activity.slowest.map((one, row) => [
      requestCell(one, row),
      String(one.status),
      inMs(one.duration_ms),
    ]);
    render(byId('slowest'), table(['request', 'status', 'took'], slowest, 'No requests were seen.'));
    const refused = activity.refused.map((one, row) => [
      requestCell(one, row),
      withDetail(String(one.status), one.reason.replaceAll('_', ' ')),
      mark + one.count.toLocaleString('en'),
    ]);
    render(byId('refused'), table(['latest request', 'status', 'count'], refused, 'No refusal was seen.'));
  }

  /** @param {string} problem */
  #showFailure(problem) {
    byId('activity').classList.add('old');
    setText(byId('activity-text'), this.#updatedAt && `Last known figures, as of ${this.#updatedAt}.`);
    setText(byId('activity-problem'), `Not updated: ${printable(problem)}.`);
  }
}

/** @param {Activity} activity */
function hasFullTable({ reads, writes, watch_bytes: watches, slowest, refused }) {
  const rankings = [reads, writes, watches].flatMap(({ keys, clients }) => [keys, clients]);
  return [...rankings, slowest, refused].some(rows => rows.length >= ROWS);
}

/**
 * @param {Activity} activity
 * @param {string} mark precedes each total
 */
function showTotals({ reads, writes, refused_per_second: refused, nodes }, mark) {
  /** @param {'reads_per_second' | 'writes_per_second' | 'refused_per_second'} field */
  const byNode = field =>
    nodes
      .filter(node => node[field])
      .toSorted((one, other) => compareIds(one.id, other.id))
      .map(node => `${shortName(node.id)}: ${rate(node[field] ?? 0)}`)
      .join('\n') || (missingNodes(nodes) ? 'none reported' : 'none');
  render(
    byId('activity-totals'),
    tile('Reads/s', mark + rate(reads.per_second), byNode('reads_per_second')),
    tile('Writes/s', mark + rate(writes.per_second), byNode('writes_per_second')),
    tile('Refused/s', mark + rate(refused), byNode('refused_per_second')),
  );
}

/**
 * @param {'read' | 'write' | 'watch'} kind
 * @param {Traffic} traffic
 * @param {string} mark precedes each figure
 */
function showTraffic(kind, traffic, mark) {
  const unit = kind === 'watch' ? 'sent/s' : `${kind}s/s`;
  const none = kind === 'watch' ? 'No watch was seen sending.' : `No ${kind}s were seen.`;
  /** @param {number} perSecond */
  const figure = perSecond => (kind === 'watch' ? inBytes(Math.round(perSecond)) : rate(perSecond));
  /** @param {{per_second: number}} row */
  const bar = row => withBar(mark + figure(row.per_second), row.per_second / traffic.per_second);
  const keys = traffic.keys.map(row => {
    const percent = Math.round((100 * row.client_per_second) / row.per_second);
    const share = percent < 100 ? `${mark}${percent} % ` : '';
    const link = row.prefix ? element('span', {}, folderLink(row.key), ' (prefix)') : keyLink(row.key);
    return [withDetail(link, row.client ? `${share}by ${clientName(row.client)}` : ''), bar(row)];
  });
  const clients = traffic.clients.map(row => [clientName(row.client), bar(row)]);
  render(byId(`${kind}-keys`), table(['key', unit], keys, none));
  render(byId(`${kind}-clients`), table(['client', unit], clients, ''));
}

/**
 * @param {SampledRequest} sampled
 * @param {number} row
 */
function requestCell({ operation, key, client, node, age_ms: age }, row) {
  const title = element('span', {}, `${operation.replace('_', ' ')} `, key ? keyLink(key, `row ${row}`) : null);
  return withDetail(title, `${client ? `by ${clientName(client)}, ` : ''}on ${shortName(node)}, ${duration(age)} ago`);
}
