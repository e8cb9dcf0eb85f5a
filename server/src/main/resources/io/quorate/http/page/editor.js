// Reads, writes and deletes one key. Every change is conditional on the revision that the user has seen.

import { keyPath, readNewest, request } from './api.js';
import { button, counted, element, inLocalTime } from './dom.js';
import { EarlierValues } from './earliervalues.js';
import { printable } from './format.js';
import { guard } from './guard.js';
import { ValueField } from './valuefield.js';
import { bytesOf, revisionOf } from './values.js';

/**
 * When an entry expires; empty if it never does.
 * @param {{expires_at_ms?: number, lease?: string | null}} entry
 * @returns {string}
 */
export function expiryOf({ expires_at_ms: at, lease }) {
  return [at && inLocalTime(at), lease != null && `with lease ${lease}`].filter(Boolean).join(', or ');
}

function describeEntry(entry) {
  const expiry = expiryOf(entry);
  return `revision ${revisionOf(entry)}${expiry && `, which expires ${expiry}`}`;
}

/** A change may have reached the leader although its response is lost. */
function describeFailedChange({ status, json, problem }) {
  const isLost = status === 0 || (status >= 500 && json == null);
  return isLost ? `The outcome is unknown: ${problem.trim() || `status ${status}`}. Read the key to find out.` : problem;
}

export class KeyEditor {
  /**
   * @param {Element} container
   * @param {() => void} changed called after a write or a delete
   * @param {(key: string) => void} selected called with the key of each action, and with '' while the user types another
   */
  constructor(container, changed, selected) {
    this.selected = selected;
    this.changed = changed;
    /** The key and revision that the user has last read or written; null if there is none. */
    this.seen = null;
    /** The earlier value that was put into the field, which is no edit of the user's; null if there is none. */
    this.viewed = null;
    /** The entry or earlier value from which the text comes; null if the user has begun a new one. */
    this.source = null;
    this.key = element('input', { placeholder: 'key', 'aria-label': 'Key', oninput: () => this.rename() });
    this.key.addEventListener('keydown', event => event.key === 'Enter' && this.readUnlessEdited());
    /** The text of the key's field, with any line breaks that the field cannot hold. */
    this.name = '';
    this.value = new ValueField();
    this.earlier = new EarlierValues({
      view: write => this.unlessEdited(() => this.view(write)),
      putBack: write => this.unlessEdited(() => this.perform(key => this.putBack(key, write))),
    });
    this.feedback = element('p', { class: 'feedback', role: 'status' });
    this.choices = element('div', { class: 'row' });
    container.append(
      element('div', { class: 'row' }, element('div', { class: 'wide' }, this.key), button('Read', () => this.readUnlessEdited())),
      this.value.element,
      element('div', { class: 'row' },
        guard.protect(this.action('Write', key => this.writeText(key, this.seenOf(key)), 'main')),
        guard.protect(this.action('Delete', key => this.confirmDelete(key)))),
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

  reportFailure({ status, problem, local }) {
    const absent = local ? 'This node has no such key. No leader responded, so the key may exist.' : 'There is no such key.';
    this.report(status === 404 ? absent : problem, 'bad');
  }

  rename() {
    this.name = this.key.value;
    this.source = null;
    this.selected('');
    this.earlier.clear();
    this.report('');
  }

  /** Runs an action that replaces the text, once the user has agreed to lose any edits. */
  unlessEdited(run) {
    if (!this.value.isEdited || (this.viewed && this.value.holds(this.viewed))) {
      run();
      return;
    }
    this.selected(this.name);
    this.report('Your edits are not written yet.', '', button('Discard them', run, 'bad'), button('Keep editing', () => this.report('')));
    this.choices.scrollIntoView({ block: 'nearest' });
  }

  async readUnlessEdited() {
    await this.cancelUnconfirmedWrite();
    if (!this.key.readOnly) this.unlessEdited(() => this.perform(key => this.read(key)));
  }

  /** @param {string} key */
  async open(key) {
    await this.cancelUnconfirmedWrite();
    await this.running;
    this.unlessEdited(async () => {
      this.name = this.key.value = key;
      this.earlier.clear();
      this.load(null);
      await this.perform(() => this.read(key));
      this.key.scrollIntoView({ block: 'nearest' });
    });
  }

  seenOf(key) {
    return this.seen?.key === key ? this.seen : null;
  }

  async read(key) {
    const response = await readNewest(keyPath(key));
    const { ok, status, json, local } = response;
    if (ok || status === 404) {
      this.load(ok ? json : null);
      this.earlier.show(key, this.seen);
    }
    if (ok) this.report(`Read ${describeEntry(json)}.${local ? ' No leader responded, so it may be stale.' : ''}`, local ? '' : 'good');
    else this.reportFailure(response);
  }

  load(entry) {
    this.seen = this.source = entry;
    this.viewed = null;
    this.value.load(entry);
  }

  /** Shows an earlier value. A write still depends on the revision that the user has read. */
  view(write) {
    this.value.propose(write);
    this.source = write;
    this.viewed = this.value.content();
    this.report(`This is the value of revision ${revisionOf(write)}. Read shows the current one.`);
    this.key.scrollIntoView({ block: 'nearest' });
  }

  async putBack(key, earlier) {
    const replaced = this.seenOf(key);
    const keptExpiry = replaced && expiryOf(replaced);
    const effect = `“${key}” will get the value of revision ${revisionOf(earlier)} again${keptExpiry ? `, and still expire ${keptExpiry}` : ''}.`;
    await this.unlessExpiryIsLost(earlier, replaced, () => {
      this.view(earlier);
      return this.write(key, replaced, effect, bytesOf(earlier));
    });
  }

  writeText(key, replaced) {
    return this.unlessExpiryIsLost(this.source, replaced, () => this.write(key, replaced));
  }

  /** A value that once expired by itself, such as a lock, never becomes permanent without the user's consent. */
  async unlessExpiryIsLost(source, replaced, run) {
    if (guard.blocks(this.choices)) {
      this.report('');
    } else if (source && expiryOf(source) && !(replaced && expiryOf(replaced))) {
      this.report(`That value had ${source.lease == null ? 'a time to live' : 'a lease'}. If you write it now, it never expires.`, '',
        this.action('Write it without expiry', run, 'bad'), button('Cancel', () => this.report('')));
      this.choices.scrollIntoView({ block: 'nearest' });
    } else {
      await run();
    }
  }

  /**
   * @param replaced the entry whose expiry and lease the value keeps; null to create the key
   * @param [exactBytes] are written in place of the text, which the user may change while the question is open
   */
  async write(key, replaced, effect = replaced ? `The value of “${key}” will be replaced.` : `The key “${key}” will be created.`, exactBytes) {
    this.report('');
    const proposed = this.value.content();
    this.awaitsConfirmation = true;
    const confirmed = await guard.confirm(this.choices, printable(effect));
    this.awaitsConfirmation = false;
    if (!confirmed) return;
    this.report('Waiting for the response…');
    const { text, isBase64, bytes } = exactBytes ? { ...proposed, bytes: exactBytes } : this.value.content();
    if (bytes == null) {
      this.report('The value is not Base64. Correct it, or choose Text.', 'bad');
      return;
    }
    const condition = replaced ? { 'If-Match': `"${revisionOf(replaced)}"` } : { 'If-None-Match': '*' };
    const query = replaced && expiryOf(replaced) ? '?ttl=keep' : '';
    const response = await request('PUT', keyPath(key) + query, bytes, condition);
    const { ok, status, json } = response;
    if (ok) {
      this.seen = this.source = { key, value: isBase64 ? undefined : text, expires_at_ms: replaced?.expires_at_ms, lease: replaced?.lease, ...json };
      this.value.markSaved({ text, isBase64 });
      this.report(`${json.acks > 0 ? `Confirmed by ${counted(json.acks, 'follower')}` : 'Written at the leader'} as ${describeEntry(this.seen)}.`, 'good');
      this.earlier.show(key, this.seen);
      this.changed();
    } else if (status === 412) {
      await this.reportConflict(key, replaced);
    } else {
      this.report(describeFailedChange(response), 'bad');
    }
  }

  /** Keeps the user's text, and lets the user decide. */
  async reportConflict(key, replaced) {
    const { ok, status, json, problem } = await readNewest(keyPath(key));
    if (ok) {
      this.report(`Not written: the key ${replaced ? 'has changed to' : 'already exists, with'} ${describeEntry(json)}.`, 'bad',
        this.action('Load that value', () => this.read(key)), this.action('Overwrite it', () => this.writeText(key, json)));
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
      guard.protect(this.action('Delete it', () => this.remove(key, revision), 'bad')), button('Cancel', () => this.report('')));
  }

  async remove(key, revision) {
    if (guard.blocks(this.choices)) {
      this.report('');
      return;
    }
    const response = await request('DELETE', keyPath(key), undefined, { 'If-Match': `"${revision}"` });
    const { ok, status } = response;
    if (ok) {
      this.load(null);
      this.earlier.show(key, null);
    }
    this.report(ok ? 'Deleted.' : status === 412 ? 'Not deleted: the key has changed meanwhile.' : describeFailedChange(response), ok ? 'good' : 'bad');
    this.changed();
  }
}
