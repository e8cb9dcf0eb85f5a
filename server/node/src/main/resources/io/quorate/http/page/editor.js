// Reads, writes and deletes one key. Every change is conditional on the revision that the user has seen, or a renewal of it.

import { keyPath, readNewest, request } from './api.js';
import { attachedKeysText } from './deletion.js';
import { button, byId, counted, element, inLocalTime, setText } from './dom.js';
import { EarlierValues } from './earliervalues.js';
import { failureText, keyText, printable } from './format.js';
import { guard } from './guard.js';
import { wasOnlyRenewed } from './pastwrites.js';
import { inspect } from './poll.js';
import { changeDespiteRenewals } from './renewals.js';
import { ValueField } from './valuefield.js';
import { bytesOf, editableOf, outdatedText, revisionOf, valueFields } from './values.js';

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

/** Shows a value that the user has not read. */
function describeValue(entry) {
  const { text, isBase64 } = editableOf(entry);
  if (text === '') return [element('p', { class: 'note' }, 'That value is empty.')];
  return [element('p', { class: 'note' }, isBase64 ? 'That value, as Base64:' : 'That value:'), element('pre', { tabindex: 0 }, text)];
}

function ifMatch(entry) {
  return { 'If-Match': `"${revisionOf(entry)}"` };
}

/** @param replaced the entry whose expiry and lease the value keeps; null to create the key */
async function put(key, bytes, replaced) {
  if (!replaced) return { response: await request('PUT', keyPath(key), bytes, { 'If-None-Match': '*' }), entry: null };
  const path = keyPath(key) + (expiryOf(replaced) ? '?ttl=keep' : '');
  return changeDespiteRenewals(replaced, entry => request('PUT', path, bytes, ifMatch(entry)));
}

/** Only a key with a time to live can be a lease. */
async function attachedKeysOf({ key, expires_at_ms: expiresAt }) {
  return expiresAt ? attachedKeysText(await inspect('v1/holders', { key })) : '';
}

export class KeyEditor {
  /**
   * @param {Element} container
   * @param {() => void} changed called after a write or a delete
   * @param {(key: string) => void} selected called with the open key, and with '' while the user has only typed a name
   */
  constructor(container, changed, selected) {
    this.selected = selected;
    this.changed = changed;
    /** The key that `selected` has last received. */
    this.selectedKey = '';
    /** The entry that the user has last read or written; null if there is none. Invariant: its key is `name`. */
    this.seen = null;
    /** The key whose value, or absence, the field shows; null while the user has only typed a name. */
    this.shownKey = null;
    /** The bytes of the earlier value that was put into the field, which is no edit of the user's; null if there is none. */
    this.viewed = null;
    /** Counts the calls of `open`, so that only the latest of those that wait takes effect. */
    this.openings = 0;
    /** Whether a read for the mark of an outdated value is pending. Two such reads could end in the wrong order. */
    this.isComparing = false;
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
        guard.protect(this.action('Write', key => this.writeText(key, this.seen), 'main')),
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

  /** Clears the field once its value is not that of the named key. The user's edits stay, as not written yet. */
  forgetValue() {
    if (this.hasEdits) this.value.markSaved(new Uint8Array());
    else this.value.load(null);
    this.seen = this.source = this.viewed = null;
  }

  rename() {
    this.name = this.key.value;
    this.forgetValue();
    this.showKey(null);
    this.earlier.clear();
    this.report('');
  }

  /** Runs an action that replaces the text, once the user has agreed to lose any edits. */
  unlessEdited(run) {
    if (!this.hasEdits) {
      run();
      return;
    }
    // A link may already have put another key into the address.
    this.selected(this.selectedKey);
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
   * Marks the value while the key has another.
   * @param {string | undefined} revision the key's newest; undefined if it is absent
   */
  async noticeRevision(revision) {
    const { shownKey: key, seen } = this;
    if (key === null || this.key.readOnly || this.isComparing || revision === this.comparedRevision) return;
    this.isComparing = true;
    const { ok, status, json, local } = await readNewest(keyPath(key));
    this.isComparing = false;
    if (key !== this.shownKey || seen !== this.seen || this.key.readOnly || local || !(ok || status === 404)) return;
    this.comparedRevision = ok ? revisionOf(json) : undefined;
    const mark = outdatedText(seen, ok ? json : null);
    if (mark === this.outdated.textContent) return;
    setText(this.outdated, mark);
    this.earlier.show(key, seen);
  }

  /** Records that the field shows what the key has now; null if it shows no key. */
  showKey(key) {
    this.shownKey = key;
    this.comparedRevision = this.seen ? revisionOf(this.seen) : undefined;
    setText(this.outdated, '');
    this.select(key ?? '');
  }

  /** Reports only a change, so that a late response does not replace an address that the user has just chosen. */
  select(key) {
    if (key === this.selectedKey) return;
    this.selectedKey = key;
    this.selected(key);
  }

  /** @param {string} key */
  async open(key) {
    const opening = ++this.openings;
    await this.cancelUnconfirmedWrite();
    await this.running;
    if (opening !== this.openings) return;
    this.unlessEdited(async () => {
      this.name = this.key.value = key;
      this.earlier.clear();
      this.load(null);
      this.showKey(null);
      await this.perform(name => this.read(name));
      this.key.scrollIntoView({ block: 'nearest' });
    });
  }

  async read(key) {
    this.select(key);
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
    const replaced = this.seen;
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
    const { response, entry } = await put(key, bytes, replaced);
    const { ok, status, json } = response;
    if (ok) {
      this.seen = this.source = { key, ...valueFields(bytes), expires_at_ms: entry?.expires_at_ms, lease: entry?.lease, ...json };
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
    const { seen } = this;
    const entry = response.json;
    const isSeen = seen && (revisionOf(seen) === revisionOf(entry) || (await wasOnlyRenewed(seen, entry)));
    const attached = await attachedKeysOf(entry);
    const unseen = seen ? ' It has changed since you read it.' : ' You have not read its value.';
    this.report(`Delete “${keyText(key)}”?${isSeen ? '' : unseen} ${attached}`.trim(), '',
      guard.protect(this.action('Delete it', () => this.remove(entry, attached), 'bad')), button('Cancel', () => this.report('')));
    if (!isSeen) this.otherValue.append(...describeValue(entry));
    this.choices.scrollIntoView({ block: 'nearest' });
  }

  /** @param attached what the question said about the entry's attached keys */
  async remove(entry, attached) {
    const { key } = entry;
    if (guard.blocks(this.choices)) {
      this.report('');
      return;
    }
    const { response } = await changeDespiteRenewals(entry, async newest => {
      // Attaching a key leaves the lease's revision as it is, so the condition cannot notice that.
      if ((await attachedKeysOf(newest)) !== attached) return null;
      return request('DELETE', keyPath(key), undefined, ifMatch(newest));
    });
    if (response === null) {
      await this.confirmDelete(key);
      return;
    }
    const { ok, status } = response;
    if (ok) {
      this.forgetValue();
      this.showKey(key);
      this.earlier.show(key, null);
    }
    this.report(ok ? 'Deleted.' : status === 412 ? 'Not deleted: the key has changed meanwhile.' : describeFailedChange(response), ok ? 'good' : 'bad');
    this.changed();
  }
}
