// Shows the confirmed writes of the open folder as they happen.

import { byId, element } from './dom.js';
import { keyText, printable } from './format.js';
import { currentView, onView } from './views.js';

const SHOWN_WRITES = 8;
const SHOWN_VALUE = 60;
const RETRY_MS = 1000;

/** The stream is open only while it can be seen, because a browser has six connections to a node for all its tabs. */
export class KeyWatch {
  #checkbox = element('input', { type: 'checkbox', onchange: () => this.#restart() });
  #list = element('ul', { 'aria-label': 'Confirmed writes' });
  #prefix = '';
  #retry = 0;

  /** @type {EventSource | null} */
  #source = null;

  /** The revision after which a new stream resumes; empty for new writes only. */
  #position = '';

  /** Whether writes may have been missed since the list began. */
  #hasGap = false;

  constructor() {
    const label = element('label', { class: 'row' }, this.#checkbox, element('span', {}, 'Watch confirmed writes'));
    byId('watch').append(label, this.#list);
    document.addEventListener('visibilitychange', () => this.#update());
    onView(() => this.#update());
  }

  /** @param {string} prefix */
  setPrefix(prefix) {
    this.#prefix = prefix;
    this.#restart();
  }

  #restart() {
    this.#close();
    this.#position = '';
    this.#hasGap = false;
    this.#list.replaceChildren();
    this.#update();
  }

  #update() {
    if (this.#checkbox.checked && !document.hidden && currentView() === 'keys') {
      this.#source ??= this.#open();
    } else if (this.#source) {
      this.#hasGap ||= this.#position === '';
      this.#close();
    }
  }

  #close() {
    clearTimeout(this.#retry);
    this.#source?.close();
    this.#source = null;
  }

  #open() {
    const query = new URLSearchParams({ prefix: this.#prefix, ...(this.#position ? { after: this.#position } : {}) });
    const source = new EventSource(`v1/watch?${query.toString()}`);
    for (const kind of ['put', 'delete', 'position']) {
      source.addEventListener(kind, (/** @type {MessageEvent<string>} */ event) => this.#receive(event));
    }
    source.addEventListener('open', () => {
      if (this.#hasGap) {
        this.#add(element('li', { class: 'quiet' }, 'Watching again. Writes in between are not shown.'));
      }
      this.#hasGap = false;
    });
    // The browser resumes a broken stream itself, but gives up after an error status, as from a proxy.
    source.addEventListener('error', () => {
      if (source.readyState === EventSource.CLOSED) {
        if (!this.#hasGap) {
          this.#add(element('li', { class: 'quiet' }, 'The watch was refused or interrupted. Trying again…'));
        }
        this.#close();
        this.#position = '';
        this.#hasGap = true;
        this.#retry = setTimeout(() => this.#update(), RETRY_MS);
      }
    });
    return source;
  }

  /** @param {MessageEvent<string>} event */
  #receive({ type, data, lastEventId }) {
    this.#position = lastEventId;
    if (type !== 'position') {
      /** @type {unknown} */
      const write = JSON.parse(data);
      const { key, value = 'bytes' } = /** @type {{key: string, value?: string}} */ (write);
      const start = value.length > SHOWN_VALUE ? `${value.slice(0, SHOWN_VALUE)}…` : value;
      const change = element('span', { class: 'quiet' }, type === 'delete' ? 'deleted' : printable(start));
      this.#add(element('li', {}, element('span', {}, keyText(key)), change));
    }
  }

  /** @param {Element} row */
  #add(row) {
    this.#list.prepend(row);
    this.#list.children[SHOWN_WRITES]?.remove();
  }
}
