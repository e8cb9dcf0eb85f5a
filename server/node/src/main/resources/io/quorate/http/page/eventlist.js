// Lists the incidents of all nodes, newest first, each with its steps on request.

import { byId, counted, element, setText } from './dom.js';
import { linesOf, MAX_LINES } from './eventlines.js';
import { clockTime, nodeText, printable, timestamp } from './format.js';
import { shortName, withShortNames } from './names.js';
import { inspect, Poller } from './poll.js';
import { render } from './render.js';
import { currentView } from './views.js';
import { missingNodes, note } from './widgets.js';

/** @import { Line, Summary } from './eventlines.js' */
/** @import { ClusterHistory } from './history.js' */
/** @import { ClusterEvent, EventReport } from './types.js' */

const INTERVAL_MS = 2000;

/** The texts of these kinds quote a user's keys, which must stay as they are. */
const QUOTES_KEYS = ['prefix_delete', 'prefix_deleted'];

export class EventList {
  #history;
  #onlyWarnings = false;

  /** @type {Line[] | null} Null until a node reports incidents. Saved sessions have only events. */
  #lines = null;

  /** @type {Set<string>} The ids of the first steps of the lines that the user has expanded. */
  #expanded = new Set();

  /** What the lines lack. */
  #caveat = '';

  /** @param {ClusterHistory} history */
  constructor(history) {
    this.#history = history;
    const filter = byId('events-filter');
    filter.addEventListener('click', () => {
      this.#onlyWarnings = !this.#onlyWarnings;
      filter.setAttribute('aria-pressed', String(this.#onlyWarnings));
      this.#draw();
    });
    byId('events').addEventListener('click', ({ target }) => {
      const id = target instanceof HTMLButtonElement ? target.dataset.id : undefined;
      if (id !== undefined && !this.#expanded.delete(id)) {
        this.#expanded.add(id);
      }
      this.#draw();
    });
    // Incidents are built from the requested window, so the timeline's short windows would divide them.
    new Poller({
      intervalMs: () => (currentView() === 'cluster' ? INTERVAL_MS : null),
      load: () => inspect('v1/events', { limit: '500' }),
      arrived: (/** @type {EventReport} */ { events, incidents, truncated, now_ms }) => {
        this.#lines = incidents ? linesOf(this.#lines ?? [], { events, incidents, now_ms }) : null;
        const isFull = this.#lines?.length === MAX_LINES;
        this.#caveat = truncated || isFull ? 'For older events, run quorate events.' : '';
        this.#draw();
      },
      failed: () => {
        this.#caveat = this.#lines ? 'The latest events may be missing.' : '';
      },
    });
  }

  show() {
    const members = [...this.#history.nodes.values()].filter(node => node.isMember);
    setText(byId('events-text'), `${missingNodes(members)} ${this.#caveat}`.trim());
    if (currentView() === 'cluster') {
      this.#draw();
    }
  }

  showFailure() {
    const { nowMs } = this.#history;
    setText(
      byId('events-text'),
      nowMs > 0 ? `Last known events, as of ${clockTime(nowMs)}.` : 'The events are not available.',
    );
    if (nowMs > 0) {
      this.#draw();
    }
  }

  #draw() {
    /** @param {Summary} line */
    const isShown = line => line.warning || !this.#onlyWarnings;
    const rows =
      this.#lines?.filter(isShown).map(line => this.#incidentRow(line)) ??
      this.#history.events.filter(isShown).map(eventRow);
    const none = this.#onlyWarnings ? 'No warnings are known.' : 'No events are known.';
    render(byId('events'), rows.length > 0 ? element('ol', {}, ...rows.toReversed()) : note(none));
  }

  /** @param {Line} line */
  #incidentRow(line) {
    const id = line.steps[0]?.id ?? '';
    const text = `${line.isCutShort ? `Last seen at ${clockTime(line.seenMs)}: ` : ''}${textOf(line)}`;
    if (line.steps.length < 2) {
      return row(line, text);
    }
    const isExpanded = this.#expanded.has(id);
    const toggle = element(
      'button',
      { type: 'button', class: 'steps-toggle', 'aria-expanded': String(isExpanded), 'data-id': id },
      counted(line.steps.length, 'step'),
    );
    return row(line, `${text} `, toggle, isExpanded ? element('ol', {}, ...line.steps.map(eventRow)) : null);
  }
}

/** @param {Summary} summary */
function textOf({ kind, text }) {
  return QUOTES_KEYS.includes(kind) ? printable(withShortNames(text)) : nodeText(text);
}

/** @param {ClusterEvent} event */
function eventRow(event) {
  const { node, count } = event;
  const name = node ? element('strong', { title: node }, `${shortName(node)}: `) : null;
  return row(event, name, `${textOf(event)}${count > 1 ? ` (${count} times)` : ''}`);
}

/**
 * @param {Summary} summary
 * @param {...(Node | string | null)} content
 */
function row({ time_ms: time, kind, warning }, ...content) {
  return element(
    'li',
    { class: warning && 'warning', 'data-kind': kind },
    element('time', { datetime: new Date(time).toISOString() }, timestamp(time, 3)),
    element('div', {}, warning ? element('span', { class: 'hidden' }, 'Warning: ') : null, ...content),
  );
}
