// Measures the open folder page by page.

import { byId, counted, inBytes, setText } from './dom.js';
import { clockTime, printable } from './format.js';
import { inspect } from './poll.js';
import { currentView } from './views.js';

/** @import { Reply, Size, UsagePage } from './types.js' */

const SHOWN_VALUES = 10;
const FOLDERS_PER_PAGE = 1000;

const RETRIES = 3;
const RETRY_MS = 1000;

/** The sum of the pages so far. */
export class Usage {
  total = { keys: 0, bytes: 0 };
  omittedFolders = 0;
  isComplete = false;
  mayBeBehind = false;

  /** @type {Map<string, Size>} */
  folders = new Map();

  /** @type {UsagePage['largest']} */
  largest = [];

  /** @param {UsagePage} page */
  add(page) {
    this.total = sum([this.total, page]);
    this.mayBeBehind ||= page.may_be_behind === true;
    this.omittedFolders += page.omitted_folders;
    for (const folder of page.folders) {
      const known = this.folders.get(folder.prefix);
      this.folders.set(folder.prefix, sum(known ? [known, folder] : [folder]));
    }
    this.largest = [...this.largest, ...page.largest]
      .toSorted((one, other) => other.bytes - one.bytes)
      .slice(0, SHOWN_VALUES);
  }
}

export class FolderSizes {
  #measured;

  /** The running or last measurement. A newer one ends it. */
  #usage = new Usage();

  /** @type {string | undefined} The prefix of that measurement; undefined if it was abandoned. */
  #prefix;

  /** @param {() => void} measured called when a measurement has ended */
  constructor(measured) {
    this.#measured = measured;
  }

  /**
   * @param {string} prefix
   * @returns {Usage | null} null unless a measurement of this prefix is complete
   */
  of(prefix) {
    return prefix === this.#prefix && this.#usage.isComplete ? this.#usage : null;
  }

  /** @param {string} prefix is measured unless it is shown already, because a measurement reads all its keys */
  show(prefix) {
    if (prefix !== this.#prefix) {
      void this.measure(prefix);
    }
  }

  /** @param {string} prefix */
  async measure(prefix) {
    const usage = new Usage();
    this.#usage = usage;
    this.#prefix = prefix;
    showProgress('Measuring…', 0);
    /** @type {string | null} */
    let after = '';
    while (after !== null) {
      /** @type {Reply<UsagePage>} */
      const reply = await loadPage(prefix, after);
      if (usage !== this.#usage) {
        return;
      }
      if (!reply.ok || currentView() !== 'keys') {
        this.#prefix = undefined;
        showProgress(reply.ok ? '' : `Not measured: ${printable(reply.problem)}`, 1);
        this.#measured();
        return;
      }
      usage.add(reply.body);
      after = reply.body.next;
      const done = usage.total.keys;
      showProgress(`Measuring: ${counted(done, 'key')} so far…`, done / Math.max(1, done + reply.body.remaining_keys));
    }
    const behind = usage.mayBeBehind ? ' This node has no working leader, so the sizes may be old.' : '';
    const omitted = usage.omittedFolders > 0 ? ' There are too many folders to measure each in full.' : '';
    showProgress(
      `${counted(usage.total.keys, 'key takes', 'keys take')} ${inBytes(usage.total.bytes)} of the store, measured at ${clockTime(Date.now())}.${behind}${omitted}`,
      1,
    );
    usage.isComplete = true;
    this.#measured();
  }
}

/**
 * Retries any page but the first, so that one failure does not discard a long measurement.
 * @param {string} prefix
 * @param {string} after
 * @returns {Promise<Reply<UsagePage>>}
 */
async function loadPage(prefix, after) {
  for (let retries = after ? RETRIES : 0; ; retries--) {
    /** @type {Reply<UsagePage>} */
    const reply = await inspect('v1/usage', { prefix, limit: String(FOLDERS_PER_PAGE), ...(after ? { after } : {}) });
    if (reply.ok || retries === 0) {
      return reply;
    }
    await new Promise(resolve => setTimeout(resolve, RETRY_MS));
  }
}

/**
 * The sum's `bytes` is what counts towards the store's limit.
 * @param {Size[]} sizes
 * @returns {Size}
 */
function sum(sizes) {
  return sizes.reduce(
    (total, size) => ({ keys: total.keys + size.keys, bytes: total.bytes + (size.store_bytes ?? size.bytes) }),
    {
      keys: 0,
      bytes: 0,
    },
  );
}

/**
 * @param {string} text
 * @param {number} share from 0 to 1
 */
function showProgress(text, share) {
  setText(byId('usage-text'), text);
  byId('usage-progress').setAttribute('value', String(share));
}
