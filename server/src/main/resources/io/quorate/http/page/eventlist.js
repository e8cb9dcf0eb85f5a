// Lists the events of all nodes, newest first.

import { byId, element, setText } from './dom.js';
import { clockTime, printable, timestamp } from './format.js';
import { shortName, withShortNames } from './names.js';
import { render } from './render.js';
import { currentView } from './views.js';
import { missingNodes, note } from './widgets.js';

/** @import { ClusterHistory } from './history.js' */
/** @import { ClusterEvent } from './types.js' */

export class EventList {
  #history;
  #onlyWarnings = false;

  /** @param {ClusterHistory} history */
  constructor(history) {
    this.#history = history;
    const filter = byId('events-filter');
    filter.addEventListener('click', () => {
      this.#onlyWarnings = !this.#onlyWarnings;
      filter.setAttribute('aria-pressed', String(this.#onlyWarnings));
      this.#draw();
    });
  }

  show() {
    setText(byId('events-text'), missingNodes([...this.#history.nodes.values()].filter(node => node.isMember)));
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
    const rows = this.#history.events
      .filter(event => event.warning || !this.#onlyWarnings)
      .map(row)
      .toReversed();
    render(
      byId('events'),
      rows.length > 0 ? element('ol', {}, ...rows) : note(this.#onlyWarnings ? 'No warnings.' : 'No events.'),
    );
  }
}

/** @param {ClusterEvent} event */
function row({ time_ms: time, node, kind, warning, text, count }) {
  return element(
    'li',
    { class: warning && 'warning', 'data-kind': kind },
    element('time', { datetime: new Date(time).toISOString() }, timestamp(time, 3)),
    element(
      'span',
      {},
      warning ? element('span', { class: 'hidden' }, 'Warning: ') : null,
      node ? element('strong', { title: node }, `${shortName(node)}:`) : null,
      ` ${printable(withShortNames(text))}${count > 1 ? ` (${count} times)` : ''}`,
    ),
  );
}
