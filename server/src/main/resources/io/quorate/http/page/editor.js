// Reads, writes and deletes one key. Every change is conditional on the revision that the user has seen.

import { keyPath, readNewest, request } from './api.js';
import { button, counted, element, inLocalTime } from './dom.js';
import { printable } from './format.js';
import { guard } from './guard.js';

/** A text area would change carriage returns, and hide the other control characters. */
const UNEDITABLE = /[\0-\x08\x0b-\x1f\x7f]/;

const revisionOf = entry => `${entry.epoch}.${entry.version}`;
const toBase64 = text => btoa(Array.from(new TextEncoder().encode(text), byte => String.fromCharCode(byte)).join(''));

/** Null if the text is not Base64. */
function fromBase64(text) {
  try {
    return Uint8Array.from(atob(text), character => character.charCodeAt(0));
  } catch {
    return null;
  }
}

/** When an entry expires; empty if it never does. */
export function expiryOf({ expires_at_ms: at, lease }) {
  return [at && inLocalTime(at), lease != null && `with lease ${lease}`].filter(Boolean).join(', or ');
}

function describeEntry(entry) {
  const expiry = expiryOf(entry);
  return `revision ${revisionOf(entry)}${expiry && `, which expires ${expiry}`}`;
}

export class KeyEditor {
  /**
   * @param {() => void} changed called after a write or a delete
   * @param {(key: string) => void} selected called with the key of each action, and with '' while the user types another
   */
  constructor(container, changed, selected) {
    this.selected = selected;
    this.changed = changed;
    /** The key and revision that the user has last read or written; null if there is none. */
    this.seen = null;
    this.key = element('input', { placeholder: 'key', 'aria-label': 'Key', oninput: () => this.rename() });
    this.key.addEventListener('keydown', event => event.key === 'Enter' && this.perform(key => this.read(key)));
    /** The text of the key's field, with any line breaks that the field cannot hold. */
    this.name = '';
    this.value = element('textarea', { rows: 2, placeholder: 'value', 'aria-label': 'Value' });
    this.encoding = element('select', { 'aria-label': 'Encoding of the value' }, element('option', {}, 'Text'), element('option', {}, 'Base64'));
    this.feedback = element('p', { class: 'feedback', role: 'status' });
    this.choices = element('div', { class: 'row' });
    container.append(
      element('div', { class: 'row' }, element('div', { class: 'wide' }, this.key), this.action('Read', key => this.read(key)), this.action('Delete', key => this.confirmDelete(key))),
      this.value,
      element('div', { class: 'row' }, this.action('Write', key => this.write(key, this.seenOf(key)), 'main'), this.encoding),
      this.feedback,
      this.choices);
  }

  action(text, run, kind) {
    return button(text, () => this.perform(run), kind);
  }

  /** Runs one action at a time, so that a double click does not conflict with itself. */
  async perform(run) {
    await this.cancelUnconfirmedWrite();
    if (this.key.readOnly) return;
    if (/^\.{0,2}$/.test(this.name)) {
      this.report(this.name ? 'A browser removes this key from a URL. Use the command line.' : 'Enter a key.', 'bad');
      return;
    }
    this.report('Waiting for the response…');
    this.selected(this.name);
    this.key.readOnly = true;
    this.running = run(this.name).finally(() => (this.key.readOnly = false));
    await this.running;
  }

  async cancelUnconfirmedWrite() {
    if (!this.awaitsConfirmation) return;
    guard.settle(false);
    await this.running;
  }

  report(text, kind = '', ...choices) {
    this.feedback.textContent = printable(text);
    this.feedback.className = `feedback ${kind}`;
    this.choices.replaceChildren(...choices);
  }

  reportFailure({ status, problem }) {
    this.report(status === 404 ? 'There is no such key.' : problem, 'bad');
  }

  rename() {
    this.name = this.key.value;
    this.selected('');
    this.report('');
  }

  async open(key) {
    await this.cancelUnconfirmedWrite();
    await this.running;
    this.name = this.key.value = key;
    await this.perform(() => this.read(key));
    this.key.closest('section').scrollIntoView({ block: 'nearest' });
  }

  seenOf(key) {
    return this.seen?.key === key ? this.seen : null;
  }

  async read(key) {
    const response = await readNewest(keyPath(key));
    const { ok, status, json, local } = response;
    if (ok || status === 404) this.load(ok ? json : null);
    if (ok) this.report(`Read ${describeEntry(json)}.${local ? ' No leader responded, so it may be stale.' : ''}`, local ? '' : 'good');
    else this.reportFailure(response);
  }

  load(entry) {
    this.seen = entry;
    const text = entry?.value ?? '';
    const base64 = entry?.value_base64 ?? (UNEDITABLE.test(text) ? toBase64(text) : null);
    this.value.value = base64 ?? text;
    this.encoding.value = base64 == null ? 'Text' : 'Base64';
  }

  /** @param replaced the entry whose expiry and lease the value keeps; null to create the key */
  async write(key, replaced) {
    this.report('');
    this.awaitsConfirmation = true;
    const confirmed = await guard.confirm(this.choices, replaced ? `The value of “${key}” will be replaced.` : `The key “${key}” will be created.`);
    this.awaitsConfirmation = false;
    if (!confirmed) return;
    this.report('Waiting for the response…');
    const body = this.encoding.value === 'Base64' ? fromBase64(this.value.value) : this.value.value;
    if (body == null) {
      this.report('The value is not Base64. Correct it, or choose Text.', 'bad');
      return;
    }
    const condition = replaced ? { 'If-Match': `"${revisionOf(replaced)}"` } : { 'If-None-Match': '*' };
    const query = replaced && expiryOf(replaced) ? '?ttl=keep' : '';
    const { ok, status, json, problem } = await request('PUT', keyPath(key) + query, body, condition);
    if (ok) {
      this.seen = { ...replaced, ...json };
      this.report(`${json.acks > 0 ? `Confirmed by ${counted(json.acks, 'follower')}` : 'Written at the leader'} as ${describeEntry(this.seen)}.`, 'good');
      this.changed();
    } else if (status === 412) {
      await this.reportConflict(key, replaced);
    } else {
      this.report(problem, 'bad');
    }
  }

  /** Keeps the user's text, and lets the user decide. */
  async reportConflict(key, replaced) {
    const { ok, status, json, problem } = await readNewest(keyPath(key));
    if (ok) {
      this.report(`Not written: the key ${replaced ? 'has changed to' : 'already exists, with'} ${describeEntry(json)}.`, 'bad',
        this.action('Load that value', () => this.read(key)), this.action('Overwrite it', () => this.write(key, json)));
    } else if (status === 404) {
      this.report('Not written: the key has expired or was deleted.', 'bad', this.action('Create it without expiry', () => this.write(key, null)));
    } else {
      this.report(`Not written: the key has changed, and cannot be read: ${problem}`, 'bad');
    }
  }

  async confirmDelete(key) {
    const response = await readNewest(keyPath(key));
    if (!response.ok) {
      this.reportFailure(response);
      return;
    }
    const revision = revisionOf(response.json);
    const changed = this.seenOf(key) && revisionOf(this.seen) !== revision;
    this.report(`Delete “${key}”?${changed ? ' It has changed since you read it.' : ''}`, '',
      this.action('Delete it', () => this.remove(key, revision), 'bad'), button('Cancel', () => this.report('')));
  }

  async remove(key, revision) {
    if (guard.blocks(this.choices)) {
      this.report('');
      return;
    }
    const { ok, status, problem } = await request('DELETE', keyPath(key), undefined, { 'If-Match': `"${revision}"` });
    if (ok) this.seen = null;
    this.report(ok ? 'Deleted.' : status === 412 ? 'Not deleted: the key has changed meanwhile.' : problem, ok ? 'good' : 'bad');
    this.changed();
  }
}
