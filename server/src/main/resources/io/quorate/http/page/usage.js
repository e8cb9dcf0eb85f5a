// Measures the open folder page by page, and shows its largest folders and values.

import { byId, counted, element, inBytes, setText } from './dom.js';
import { clockTime, printable } from './format.js';
import { inspect } from './poll.js';
import { render } from './render.js';
import { currentView } from './views.js';
import { folderLink, keyLink, table, withBar } from './widgets.js';

/** @import { Reply, Size, UsagePage } from './types.js' */

const SHOWN_FOLDERS = 8;
const SHOWN_VALUES = 5;

/** More than are shown here, so that the listing can give the size of each of its folders. */
const FOLDERS_PER_PAGE = 1000;

const RETRIES = 3;
const RETRY_MS = 1000;

/** The sum of the pages so far. */
class Usage {
  total = { keys: 0, bytes: 0 };
  direct = { keys: 0, bytes: 0 };
  omittedFolders = 0;

  /** @type {Map<string, Size>} */
  folders = new Map();

  /** @type {UsagePage['largest']} */
  largest = [];

  /** @param {UsagePage} page */
  add(page) {
    this.total = sum([this.total, page]);
    this.direct = sum([this.direct, { keys: page.direct_keys, bytes: page.direct_bytes }]);
    this.omittedFolders += page.omitted_folders;
    for (const folder of page.folders) {
      const known = this.folders.get(folder.prefix);
      this.folders.set(folder.prefix, known ? sum([known, folder]) : folder);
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

  /** @param {(folders: Map<string, Size>) => void} measured called with the complete sizes */
  constructor(measured) {
    this.#measured = measured;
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
        draw(new Usage());
        return;
      }
      usage.add(reply.body);
      after = reply.body.next;
      const done = usage.total.keys;
      showProgress(`Measuring: ${counted(done, 'key')} so far…`, done / Math.max(1, done + reply.body.remaining_keys));
      draw(usage);
    }
    const where = prefix ? ` under ${printable(prefix)}` : '';
    showProgress(
      `${inBytes(usage.total.bytes)} in ${counted(usage.total.keys, 'key')}${where}, measured at ${clockTime(Date.now())}.`,
      1,
    );
    this.#measured(usage.folders);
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
 * @param {Size[]} sizes
 * @returns {Size}
 */
function sum(sizes) {
  return sizes.reduce((total, size) => ({ keys: total.keys + size.keys, bytes: total.bytes + size.bytes }), {
    keys: 0,
    bytes: 0,
  });
}

/**
 * @param {string} text
 * @param {number} share from 0 to 1
 */
function showProgress(text, share) {
  setText(byId('usage-text'), text);
  byId('usage-progress').setAttribute('value', String(share));
}

/** @param {Usage} usage */
function draw({ total, direct, folders, omittedFolders, largest }) {
  /** @type {(name: Node, size: Size) => (Node | string)[]} */
  const row = (name, { keys, bytes }) => [
    name,
    keys.toLocaleString('en'),
    withBar(inBytes(bytes), bytes / total.bytes),
  ];
  const shown = [...folders].toSorted(([, one], [, other]) => other.bytes - one.bytes).slice(0, SHOWN_FOLDERS);
  const rows = shown.map(([prefix, size]) => row(folderLink(prefix), size));
  const others = folders.size + omittedFolders - shown.length;
  if (others > 0) {
    const listed = sum([direct, ...shown.map(([, size]) => size)]);
    const rest = { keys: total.keys - listed.keys, bytes: total.bytes - listed.bytes };
    rows.push(row(element('span', { class: 'quiet' }, counted(others, 'smaller folder')), rest));
  }
  if (direct.keys > 0 && shown.length > 0) {
    rows.push(row(element('span', { class: 'quiet' }, 'in no folder'), direct));
  }
  const values = largest.map(({ key, bytes }) => [keyLink(key), inBytes(bytes)]);
  render(byId('usage'), table(['largest folders', 'keys', 'size'], rows, ''));
  render(byId('largest'), table(['largest values', 'size'], values, ''));
}
