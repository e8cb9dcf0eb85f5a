// Lists the earlier values of the open key, each with buttons to view it and to put it back.

import { byId, element, inBytes } from './dom.js';
import { printable, sentence } from './format.js';
import { guard } from './guard.js';
import { readPast } from './pastwrites.js';
import { bytesOf, excerpt, haveSameValue, revisionOf } from './values.js';
import { note, withDetail } from './widgets.js';

/** @import { Past, PastWrite } from './pastwrites.js' */
/** @import { Entry } from './types.js' */

/** @typedef {{view: (write: PastWrite) => void, putBack: (write: PastWrite) => void}} Actions */

export class EarlierValues {
  #actions;
  #search = new AbortController();

  /** @param {Actions} actions */
  constructor(actions) {
    this.#actions = actions;
  }

  clear() {
    this.#search.abort();
    byId('earlier-values').replaceChildren();
  }

  /**
   * @param {string} key
   * @param {Entry | null} seen the entry in the editor; null if the key is absent
   */
  async show(key, seen) {
    this.#search.abort();
    this.#search = new AbortController();
    const { signal } = this.#search;
    const revision = seen ? revisionOf(seen) : '';
    draw(note('Searching the history…'));
    const reply = await readPast(key, revision, signal);
    if (signal.aborted) {
      return;
    }
    if (!reply.ok) {
      draw(note(sentence(`the earlier values are not known: ${reply.problem}`)));
      return;
    }
    const rows = reply.body.writes.filter(write => !isSeen(write, seen)).map(write => this.#row(write, seen));
    draw(rows.length > 0 ? element('ul', {}, ...rows) : null, note(coverageOf(reply.body, rows.length)));
  }

  /**
   * @param {PastWrite} write
   * @param {Entry | null} seen
   */
  #row(write, seen) {
    const revision = `revision ${revisionOf(write)}`;
    const facts = [seen && write.version > seen.version ? `${revision}, newer than the one you read` : revision];
    if (write.isDelete) {
      return element('li', { class: 'quiet' }, withDetail(write.expired ? 'Expired' : 'Deleted', facts.join(' · ')));
    }
    facts.push(inBytes(bytesOf(write).length));
    if (write.lease !== undefined || write.expires_at_ms !== undefined) {
      facts.push(write.lease === undefined ? 'had a time to live' : 'had a lease');
    }
    const view = element(
      'button',
      { type: 'button', 'aria-label': `View ${revision}`, onclick: () => this.#actions.view(write) },
      'View',
    );
    const putBack = element(
      'button',
      { type: 'button', 'aria-label': `Put back ${revision}`, onclick: () => this.#actions.putBack(write) },
      'Put back',
    );
    guard.protect(putBack);
    return element(
      'li',
      {},
      withDetail(previewOf(write, seen), facts.join(' · ')),
      element('div', { class: 'tools' }, view, putBack),
    );
  }
}

/** @param {...(Node | null)} parts */
function draw(...parts) {
  byId('earlier-values').replaceChildren(element('h3', {}, 'Earlier values'), ...parts.filter(part => part !== null));
}

/**
 * Whether this write is the entry in the editor, or a later renewal of it.
 * @param {PastWrite} write
 * @param {Entry | null} seen
 */
function isSeen(write, seen) {
  if (seen === null || write.isDelete || write.version < seen.version) {
    return false;
  }
  return write.version === seen.version || haveSameValue(write, seen);
}

/**
 * @param {Entry} entry
 * @param {Entry | null} seen
 */
function previewOf({ value }, seen) {
  if (!value) {
    return element('em', {}, value === '' ? 'empty' : 'binary data');
  }
  return element('code', {}, printable(excerpt(value, seen?.value ?? '')));
}

/**
 * @param {Past} past
 * @param {number} shown
 */
function coverageOf({ from, hasMore, isComplete }, shown) {
  if (!isComplete) {
    return 'The search ended early, so later values may be missing. Select Read to search again.';
  }
  if (hasMore) {
    return 'For older values, run quorate history with the key.';
  }
  if (from) {
    return `This node's history begins at revision ${from}. For older values, run quorate history with the key.`;
  }
  return shown > 0 ? '' : 'This key has had no other value.';
}
