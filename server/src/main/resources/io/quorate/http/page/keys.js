// Lists keys one folder at a time and watches them. The address names the open folder and key.

import { readNewest } from './api.js';
import { button, counted, element, inBytes } from './dom.js';
import { expiryOf, KeyEditor } from './editor.js';
import { printable } from './format.js';
import { KeyDetails } from './keydetails.js';
import { FolderSizes } from './usage.js';
import { currentView, keysAddress, onView, replaceAddress, viewParameters } from './views.js';

const PAGE_KEYS = 50;
const MAX_PAGE_KEYS = 1000;
const SHOWN_VALUE = 60;
const RETRY_MS = 1000;
const TYPING_PAUSE_MS = 400;

export class Keys {
  constructor(toolbar, container, editorContainer) {
    this.prefix = element('input', { placeholder: 'keys that begin with…', 'aria-label': 'Prefix', oninput: () => this.typePrefix() });
    /** The folder, with any line breaks that the field cannot hold. */
    this.folder = '';
    this.key = '';
    this.editor = new KeyEditor(editorContainer, () => this.refresh(), key => this.select(key));
    this.details = new KeyDetails();
    this.folderSizes = new Map();
    this.sizes = new FolderSizes(sizes => {
      this.folderSizes = sizes;
      this.showFolderSizes();
    });
    this.rows = element('tbody', {});
    this.note = element('p', { class: 'feedback quiet' });
    this.more = button('More', () => this.list(this.after));
    this.more.hidden = true;
    this.up = button('Up', () => this.openFolder(this.folder.replace(/[^/]*\/?$/, '')));
    this.up.hidden = true;
    this.watched = element('ul', { 'aria-label': 'Confirmed writes' });
    this.watching = element('input', { type: 'checkbox', onchange: () => this.watch() });
    const head = element('tr', {}, ...['key', 'size', 'expires', 'revision'].map(text => element('th', { scope: 'col' }, text)));
    this.table = element('div', { class: 'keys', tabindex: -1 }, element('table', {}, element('thead', {}, head), this.rows));
    toolbar.append(element('div', { class: 'wide' }, this.prefix), this.up, button('List', () => this.reload()));
    container.append(
      this.table,
      this.note,
      this.more,
      element('label', { class: 'row' }, this.watching, element('span', {}, 'Watch confirmed writes')),
      this.watched);
    onView(() => this.followAddress());
    this.followAddress();
  }

  followAddress() {
    if (currentView() !== 'keys') return;
    const [folder, key] = ['prefix', 'key'].map(name => viewParameters().get(name) ?? '');
    this.setFolder(folder);
    this.prefix.value = folder;
    this.sizes.show(folder);
    if (key && key !== this.key) this.editor.open(key);
  }

  setFolder(folder) {
    const changed = folder !== this.folder;
    this.folder = folder;
    this.list();
    if (changed) this.watch();
  }

  typePrefix() {
    this.setFolder(this.prefix.value);
    clearTimeout(this.typing);
    this.typing = setTimeout(() => {
      this.updateAddress();
      this.sizes.show(this.folder);
    }, TYPING_PAUSE_MS);
  }

  select(key) {
    this.key = key;
    this.details.show(key);
    this.updateAddress();
  }

  updateAddress() {
    if (currentView() === 'keys') replaceAddress(keysAddress(this.folder, this.key));
  }

  reload() {
    this.list();
    this.sizes.measure(this.folder);
  }

  /** Lists the first page of keys, or adds the page after the given key. */
  async list(after = '', limit = PAGE_KEYS) {
    this.more.disabled = true;
    const listing = (this.listing = readNewest('v1/kv', { prefix: this.folder, after, limit, delimiter: '/', metadata: true }));
    const { ok, json, problem, local } = await listing;
    if (listing !== this.listing) return; // a later request has replaced this one
    if (this.rows.contains(document.activeElement)) this.table.focus({ preventScroll: true });
    if (!after) this.rows.replaceChildren();
    // A leader of release 1.1 or earlier ignores the delimiter, and lists all keys.
    if (ok) this.rows.append(...(json.prefixes ?? []).map(folder => this.folderRow(folder)), ...json.keys.map(entry => this.row(entry)));
    this.showFolderSizes();
    this.up.hidden = !this.folder.includes('/');
    this.after = ok ? json.next : after;
    this.more.hidden = !this.after;
    this.more.disabled = false;
    const none = this.rows.children.length === 0 && !this.after;
    this.note.textContent = !ok ? problem : local ? 'No leader responded, so the list may be stale.' : none ? 'No keys.' : '';
  }

  /** Lists again without dropping the pages that the user has added. */
  refresh() {
    this.details.show(this.key);
    this.list('', Math.min(MAX_PAGE_KEYS, Math.max(PAGE_KEYS, this.rows.children.length + 1)));
  }

  openFolder(folder) {
    location.hash = keysAddress(folder, this.key);
  }

  showFolderSizes() {
    for (const row of this.rows.querySelectorAll('[data-folder]')) {
      const size = this.folderSizes.get(row.dataset.folder);
      row.cells[1].textContent = inBytes(size?.bytes);
      row.cells[2].textContent = size ? `folder of ${counted(size.keys, 'key')}` : 'folder';
    }
  }

  folderRow(folder) {
    const open = button(printable(folder), () => this.openFolder(folder), 'key');
    return element('tr', { 'data-folder': folder }, element('td', {}, open), element('td', {}), element('td', { class: 'quiet', colspan: 2 }));
  }

  row(entry) {
    const { key, size, epoch, version } = entry;
    // A leader of release 1.0 or earlier lists neither size nor expiry.
    const expiry = size === undefined ? '–' : expiryOf(entry) || 'never';
    const cells = [button(printable(key), () => this.editor.open(key), 'key'), inBytes(size), expiry, `${epoch}.${version}`];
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
    this.source = new EventSource(`v1/watch?prefix=${encodeURIComponent(this.folder)}`);
    const add = (event, what) => {
      const { key, value } = JSON.parse(event.data);
      const text = what ?? (value == null ? 'bytes' : value.length > SHOWN_VALUE ? `${value.slice(0, SHOWN_VALUE)}…` : value);
      this.watched.prepend(element('li', {}, element('span', {}, printable(key)), element('span', { class: 'quiet' }, printable(text))));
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
