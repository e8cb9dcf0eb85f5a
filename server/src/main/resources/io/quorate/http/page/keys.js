// Lists keys one folder at a time and watches them, below the editor of one key.

import { readNewest } from './api.js';
import { button, element, inBytes } from './dom.js';
import { expiryOf, KeyEditor } from './editor.js';

const PAGE_KEYS = 50;
const MAX_PAGE_KEYS = 1000;
const SHOWN_VALUE = 60;
const RETRY_MS = 1000;

export class Keys {
  constructor(container) {
    this.prefix = element('input', { placeholder: 'keys that begin with…', 'aria-label': 'Prefix', oninput: () => this.list() });
    this.editor = new KeyEditor(container, () => this.refresh());
    this.rows = element('tbody', {});
    this.note = element('p', { class: 'feedback quiet' });
    this.more = button('More', () => this.list(this.after));
    this.more.hidden = true;
    this.up = button('Up', () => this.openFolder(this.prefix.value.replace(/[^/]*\/?$/, '')));
    this.up.hidden = true;
    this.watched = element('ul', { 'aria-label': 'Confirmed writes' });
    this.watching = element('input', { type: 'checkbox', onchange: () => this.watch() });
    const head = element('tr', {}, ...['key', 'size', 'expires', 'revision'].map(text => element('th', { scope: 'col' }, text)));
    container.append(
      element('div', { class: 'row' }, element('div', { class: 'wide' }, this.prefix), this.up, button('List', () => this.list())),
      element('div', { class: 'keys' }, element('table', {}, element('thead', {}, head), this.rows)),
      this.note,
      this.more,
      element('label', { class: 'row' }, this.watching, element('span', {}, 'Watch confirmed writes')),
      this.watched);
  }

  /** Lists the first page of keys, or adds the page after the given key. */
  async list(after = '', limit = PAGE_KEYS) {
    this.more.disabled = true;
    const listing = (this.listing = readNewest('v1/kv', { prefix: this.prefix.value, after, limit, delimiter: '/', metadata: true }));
    const { ok, json, problem, local } = await listing;
    if (listing !== this.listing) return; // a later request has replaced this one
    if (!after) this.rows.replaceChildren();
    // A leader of release 1.1 or earlier ignores the delimiter, and lists all keys.
    if (ok) this.rows.append(...(json.prefixes ?? []).map(folder => this.folderRow(folder)), ...json.keys.map(entry => this.row(entry)));
    this.up.hidden = !this.prefix.value.includes('/');
    this.after = ok ? json.next : after;
    this.more.hidden = !this.after;
    this.more.disabled = false;
    const none = this.rows.children.length === 0 && !this.after;
    this.note.textContent = !ok ? problem : local ? 'No leader responded, so the list may be stale.' : none ? 'No keys.' : '';
  }

  /** Lists again without dropping the pages that the user has added. */
  refresh() {
    this.list('', Math.min(MAX_PAGE_KEYS, Math.max(PAGE_KEYS, this.rows.children.length + 1)));
  }

  openFolder(folder) {
    this.prefix.value = folder;
    this.list();
  }

  folderRow(folder) {
    const open = button(folder, () => this.openFolder(folder), 'key');
    return element('tr', {}, element('td', {}, open), element('td', { class: 'quiet', colspan: 3 }, 'folder'));
  }

  row(entry) {
    const { key, size, epoch, version } = entry;
    // A leader of release 1.0 or earlier lists neither size nor expiry.
    const expiry = size === undefined ? '–' : expiryOf(entry) || 'never';
    const cells = [button(key, () => this.editor.open(key), 'key'), inBytes(size), expiry, `${epoch}.${version}`];
    return element('tr', {}, ...cells.map(cell => element('td', {}, cell)));
  }

  watch() {
    this.source?.close();
    this.watched.replaceChildren();
    clearTimeout(this.retry);
    if (this.watching.checked) this.openWatch();
  }

  /** The browser resumes a broken stream itself, but gives up after an error status, as from a proxy. */
  openWatch(interrupted) {
    this.source = new EventSource(`v1/watch?prefix=${encodeURIComponent(this.prefix.value)}`);
    const add = (event, what) => {
      const { key, value } = JSON.parse(event.data);
      const text = what ?? (value == null ? 'bytes' : value.length > SHOWN_VALUE ? `${value.slice(0, SHOWN_VALUE)}…` : value);
      this.watched.prepend(element('li', {}, element('span', {}, key), element('span', { class: 'quiet' }, text)));
      while (this.watched.children.length > 8) this.watched.lastChild.remove();
    };
    this.source.addEventListener('put', event => add(event));
    this.source.addEventListener('delete', event => add(event, 'deleted'));
    this.source.onopen = () => {
      if (interrupted) this.watched.prepend(element('li', { class: 'quiet' }, 'Watching again. Writes in between are not shown.'));
      interrupted = false;
    };
    this.source.onerror = () => {
      if (this.source.readyState === EventSource.CLOSED) this.retry = setTimeout(() => this.openWatch(true), RETRY_MS);
    };
  }
}
