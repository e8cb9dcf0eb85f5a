// Controls to list, read, write and watch keys.

import { request, keyPath } from './api.js';
import { element } from './dom.js';

const SHOWN = 6;
const SHOWN_VALUE = 60;
const RETRY_MS = 1000;

export class Keys {
  constructor(container) {
    this.prefix = element('input', { placeholder: 'keys that begin with…', 'aria-label': 'Prefix', oninput: () => this.list() });
    this.found = element('ul', { class: 'keys' });
    this.key = element('input', { placeholder: 'key', 'aria-label': 'Key' });
    this.value = element('textarea', { rows: 2, placeholder: 'value', 'aria-label': 'Value', oninput: () => (this.isBinary = false) });
    this.feedback = element('p', { class: 'feedback', role: 'status' });
    this.watched = element('ul', { 'aria-label': 'Confirmed writes' });
    this.watching = element('input', { type: 'checkbox', onchange: () => this.watch() });
    const button = (text, pressed, main) => element('button', { type: 'button', class: main ? 'main' : false, onclick: pressed }, text);
    container.append(
      element('div', { class: 'row' }, element('div', { class: 'wide' }, this.key), button('Read', () => this.read()), button('Delete', () => this.remove())),
      this.value,
      element('div', { class: 'row' }, button('Write', () => this.write(), true)),
      this.feedback,
      element('div', { class: 'row' }, element('div', { class: 'wide' }, this.prefix), button('List', () => this.list())),
      this.found,
      element('label', { class: 'row' }, this.watching, element('span', {}, 'Watch confirmed writes')),
      this.watched);
  }

  report(text, kind) {
    this.feedback.textContent = text;
    this.feedback.className = `feedback ${kind}`;
  }

  /** Lists one page of keys, starting after the given key. */
  async list(after = '') {
    const query = `limit=${SHOWN}&prefix=${encodeURIComponent(this.prefix.value)}&after=${encodeURIComponent(after)}`;
    const { ok, json, problem } = await request('GET', `v1/kv?${query}`);
    if (!ok) {
      this.report(problem, 'bad');
      return;
    }
    const shown = json.keys.map(({ key, epoch, version }) =>
      element('li', {}, element('button', { type: 'button', class: 'key', onclick: () => this.choose(key) }, key), element('span', { class: 'quiet' }, `${epoch}.${version}`)));
    const rest = json.next == null ? [] : [element('li', {}, element('button', { type: 'button', onclick: () => this.list(json.next) }, 'More'))];
    this.found.replaceChildren(...(shown.length ? shown : [element('li', { class: 'quiet' }, 'no keys')]), ...rest);
  }

  choose(key) {
    this.key.value = key;
    this.read();
  }

  async read() {
    const { ok, status, json, problem } = await request('GET', keyPath(this.key.value));
    if (ok) {
      this.isBinary = json.value == null;
      this.value.value = json.value ?? '';
      this.report(`Version ${json.epoch}.${json.version}${this.isBinary ? ': binary value' : ''}`, 'good');
    } else {
      this.value.value = '';
      this.report(status === 404 ? 'There is no such key.' : problem, 'bad');
    }
  }

  async write() {
    if (this.isBinary) {
      this.report('The value is binary. Type a new one to replace it.', 'bad');
      return;
    }
    const { ok, json, problem } = await request('PUT', keyPath(this.key.value), this.value.value);
    if (ok) {
      this.report(`Confirmed by ${json.acks} followers as version ${json.epoch}.${json.version}`, 'good');
      this.list();
    } else {
      this.report(problem, 'bad');
    }
  }

  async remove() {
    const { ok, problem } = await request('DELETE', keyPath(this.key.value));
    this.report(ok ? 'Deleted' : problem, ok ? 'good' : 'bad');
    this.list();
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
