// Reads, writes and deletes one key. Every change is conditional on the revision that the user has seen.

import { keyPath, readNewest, request } from './api.js';
import { attachedKeysText } from './deletion.js';
import { button, byId, counted, element, inLocalTime, setText } from './dom.js';
import { EarlierValues } from './earliervalues.js';
import { failureText, keyText, printable } from './format.js';
import { guard } from './guard.js';
import { inspect } from './poll.js';
import { ValueField } from './valuefield.js';
import { bytesOf, editableOf, revisionOf, toText } from './values.js';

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

function describeFailedChange(response) {
  return failureText(response, 'Read the key to find out.');
}

function describeWrite(key, replaced, { isBase64 }) {
  const value = isBase64 ? 'the bytes that your Base64 encodes' : 'your text';
  return replaced ? `The value of “${keyText(key)}” will be replaced by ${value}.` : `The key “${keyText(key)}” will be created with ${value}.`;
}

/** Shows another writer's value. */
function describeValue(entry) {
  const { text, isBase64 } = editableOf(entry);
  if (text === '') return [element('p', { class: 'note' }, 'That value is empty.')];
  return [element('p', { class: 'note' }, isBase64 ? 'That value, as Base64:' : 'That value:'), element('pre', { tabindex: 0 }, text)];
}

/** Only a key with a time to live can be a lease. */
async function attachedKeysOf({ key, expires_at_ms: expiresAt }) {
  return expiresAt ? attachedKeysText(await inspect('v1/holders', { key })) : '';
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
    /** The key whose value, or absence, the field shows; null while the user has only typed a name. */
    this.shownKey = null;
    /** The bytes of the earlier value that was put into the field, which is no edit of the user's; null if there is none. */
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
    this.otherValue = element('div', { id: 'other-value' });
    this.choices = element('div', { class: 'row' });
    // In the heading, where the mark moves no button under the user's pointer.
    this.outdated = byId('outdated');
    addEventListener('beforeunload', event => this.hasEdits && event.preventDefault());
    container.append(
      element('div', { class: 'row' }, element('div', { class: 'wide' }, this.key), button('Read', () => this.readUnlessEdited())),
      this.value.element,
      element('div', { class: 'row' },
        guard.protect(this.action('Write', key => this.writeText(key, this.seenOf(key)), 'main')),
        guard.protect(this.action('Delete', key => this.confirmDelete(key)))),
      this.feedback,
      this.otherValue,
      this.choices);
  }

  get hasEdits() {
    return this.value.isEdited && !(this.viewed && this.value.holds(this.viewed));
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
    this.otherValue.replaceChildren();
    this.choices.replaceChildren(...choices);
  }

  reportFailure({ status, problem, local }) {
    const absent = local ? 'This node has no such key. No leader responded, so the key may exist.' : 'There is no such key.';
    this.report(status === 404 ? absent : problem, 'bad');
  }

  rename() {
    this.name = this.key.value;
    // Text typed over Base64 would be stored as other bytes.
    if (this.value.content().isBase64 && !this.hasEdits) this.load(null);
    this.source = null;
    this.showKey(null);
    this.selected('');
    this.earlier.clear();
    this.report('');
  }

  /** Runs an action that replaces the text, once the user has agreed to lose any edits. */
  unlessEdited(run) {
    if (!this.hasEdits) {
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

  /** Reads the open key again, unless that would replace an edit or a question. */
  refresh() {
    if (this.shownKey !== null && !this.hasEdits && !this.key.readOnly) this.perform(key => this.read(key));
  }

  /**
   * Marks the value once the key has another. A lock gets a new revision with each renewal, so the values decide.
   * @param {string | undefined} revision the key's newest; undefined if it is absent
   */
  async noticeRevision(revision) {
    const { shownKey: key, seen } = this;
    if (key === null || this.key.readOnly || this.outdated.textContent || revision === this.comparedRevision) return;
    const { ok, status, json, local } = await readNewest(keyPath(key));
    if (key !== this.shownKey || seen !== this.seen || this.key.readOnly || local || !(ok || status === 404)) return;
    this.comparedRevision = ok ? revisionOf(json) : undefined;
    if (ok ? seen && this.value.isSaved(bytesOf(json)) : !seen) return;
    const change = !ok ? 'Gone' : seen ? 'Changed' : 'Created';
    setText(this.outdated, `${change} since you read it`);
    this.earlier.show(key, seen);
  }

  /** Records that the field shows what the key has now; null if it shows no key. */
  showKey(key) {
    this.shownKey = key;
    this.comparedRevision = this.seen ? revisionOf(this.seen) : undefined;
    setText(this.outdated, '');
  }

  /** @param {string} key */
  async open(key) {
    await this.cancelUnconfirmedWrite();
    await this.running;
    this.unlessEdited(async () => {
      this.name = this.key.value = key;
      this.earlier.clear();
      this.load(null);
      this.showKey(null);
      await this.perform(() => this.read(key));
      this.key.scrollIntoView({ block: 'nearest' });
    });
  }

  seenOf(key) {
    return this.seen?.key === key ? this.seen : null;
  }

  async read(key) {
    const { text } = this.value.content();
    const response = await readNewest(keyPath(key));
    // The user may have typed while a slow node responded.
    if (text === this.value.content().text) this.showRead(key, response);
    else this.unlessEdited(() => this.showRead(key, response));
  }

  showRead(key, response) {
    const { ok, status, json, local } = response;
    if (ok || status === 404) {
      this.load(ok ? json : null);
      this.showKey(key);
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
    this.viewed = bytesOf(write);
    this.report(`This is the value of revision ${revisionOf(write)}. Read shows the current one.`);
    this.key.scrollIntoView({ block: 'nearest' });
  }

  async putBack(key, earlier) {
    const replaced = this.seenOf(key);
    const keptExpiry = replaced && expiryOf(replaced);
    const effect = `“${keyText(key)}” will get the value of revision ${revisionOf(earlier)} again${keptExpiry ? `, and still expire ${keptExpiry}` : ''}.`;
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
  async write(key, replaced, effect = describeWrite(key, replaced, this.value.content()), exactBytes) {
    this.report('');
    this.awaitsConfirmation = true;
    const confirmed = await guard.confirm(this.choices, printable(effect));
    this.awaitsConfirmation = false;
    if (!confirmed) return;
    this.report('Waiting for the response…');
    const bytes = exactBytes ?? this.value.content().bytes;
    if (bytes == null) {
      this.report('The value is not Base64. Correct it, or choose Text.', 'bad');
      return;
    }
    const condition = replaced ? { 'If-Match': `"${revisionOf(replaced)}"` } : { 'If-None-Match': '*' };
    const query = replaced && expiryOf(replaced) ? '?ttl=keep' : '';
    const response = await request('PUT', keyPath(key) + query, bytes, condition);
    const { ok, status, json } = response;
    if (ok) {
      this.seen = this.source = { key, value: toText(bytes) ?? undefined, expires_at_ms: replaced?.expires_at_ms, lease: replaced?.lease, ...json };
      this.value.markSaved(bytes);
      this.showKey(key);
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
        button('Load that value', () => this.readUnlessEdited()), this.action('Overwrite it', () => this.writeText(key, json)));
      this.otherValue.append(...describeValue(json));
      this.choices.scrollIntoView({ block: 'nearest' });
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
    const attached = await attachedKeysOf(response.json);
    this.report(`Delete “${keyText(key)}”?${changed ? ' It has changed since you read it.' : ''} ${attached}`.trim(), '',
      guard.protect(this.action('Delete it', () => this.remove(response.json, attached), 'bad')), button('Cancel', () => this.report('')));
  }

  /** @param attached what the question said about the entry's attached keys */
  async remove(entry, attached) {
    const { key } = entry;
    if (guard.blocks(this.choices)) {
      this.report('');
      return;
    }
    // Attaching a key leaves the lease's revision as it is, so the condition cannot notice that.
    if ((await attachedKeysOf(entry)) !== attached) {
      await this.confirmDelete(key);
      return;
    }
    const response = await request('DELETE', keyPath(key), undefined, { 'If-Match': `"${revisionOf(entry)}"` });
    const { ok, status } = response;
    if (ok) {
      if (this.hasEdits) this.value.markSaved(new Uint8Array());
      else this.load(null);
      this.seen = this.source = null;
      this.showKey(key);
      this.earlier.show(key, null);
    }
    this.report(ok ? 'Deleted.' : status === 412 ? 'Not deleted: the key has changed meanwhile.' : describeFailedChange(response), ok ? 'good' : 'bad');
    this.changed();
  }
}
