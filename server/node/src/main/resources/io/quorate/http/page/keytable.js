// Draws the key browser: the path to the open folder, and its folders and keys with their sizes.

import { byId, counted, element, inBytes } from './dom.js';
import { expiryOf } from './editor.js';
import { keyText } from './format.js';
import { LARGEST_FOLDERS } from './omissions.js';
import { render } from './render.js';
import { keysAddress } from './views.js';
import { withBar, withDetail } from './widgets.js';

/** @import { ListedKey, Size } from './types.js' */
/** @import { Usage } from './usage.js' */

/** @typedef {{folders: string[], keys: ListedKey[]}} Listing */
/** @typedef {{prefix: string, key: string}} Place the listed prefix, and the open key */
/** @typedef {{name: string, isFolder: boolean, detail: string, bytes: number | undefined}} Row */

/** @param {Place} place */
export function drawPath({ prefix, key }) {
  const names = prefix.match(/[^/]*\/|[^/]+$/g) ?? [];
  const steps = ['All keys', ...names].map((name, depth) => {
    const attributes = {
      href: keysAddress(names.slice(0, depth).join(''), key),
      'aria-current': depth === names.length && 'location',
      'data-id': `step ${depth}`,
    };
    const isPartial = depth > 0 && !name.endsWith('/');
    return element('a', attributes, keyText(isPartial ? `${name}…` : name));
  });
  render(byId('path'), ...steps);
}

/**
 * @param {Listing} listing
 * @param {Usage | null} usage null until the measurement is complete
 * @returns {Row[]}
 */
export function rowsByName({ folders, keys }, usage) {
  return [
    ...folders.map(folder => folderRow(folder, usage?.folders.get(folder))),
    ...keys.map(entry => {
      const expiry = expiryOf(entry);
      return { name: entry.key, isFolder: false, detail: expiry && `expires ${expiry}`, bytes: entry.size };
    }),
  ];
}

/**
 * The largest folders, and then the largest values at any depth.
 * @param {Usage} usage
 * @returns {Row[]}
 */
export function rowsBySize({ folders, largest }) {
  return [
    ...[...folders]
      .map(([folder, size]) => folderRow(folder, size))
      .toSorted((one, other) => (other.bytes ?? 0) - (one.bytes ?? 0))
      .slice(0, LARGEST_FOLDERS),
    ...largest.map(({ key, bytes }) => ({ name: key, isFolder: false, detail: '', bytes })),
  ];
}

/**
 * @param {string} name
 * @param {Size | undefined} size
 * @returns {Row}
 */
function folderRow(name, size) {
  return { name, isFolder: true, detail: size ? counted(size.keys, 'key') : '', bytes: size?.bytes };
}

/**
 * @param {Row[]} rows
 * @param {Place} place
 */
export function drawRows(rows, { prefix, key }) {
  const parent = prefix.slice(0, prefix.lastIndexOf('/') + 1);
  const largest = Math.max(1, ...rows.map(row => row.bytes ?? 0));
  const body = rows.map(({ name, isFolder, detail, bytes }) => {
    const link = element(
      'a',
      {
        href: isFolder ? keysAddress(name, key) : keysAddress(prefix, name),
        class: isFolder ? 'folder' : 'key',
        'aria-current': !isFolder && name === key && 'true',
        'data-id': `${isFolder ? 'folder' : 'key'} ${name}`,
      },
      element('span', { class: name !== parent && 'parent' }, keyText(parent)),
      keyText(name.slice(parent.length)),
    );
    const size = bytes === undefined ? 'unknown' : withBar(inBytes(bytes), bytes / largest);
    return element('tr', {}, element('td', {}, withDetail(link, detail)), element('td', {}, size));
  });
  const head = element('tr', {}, ...['name', 'size'].map(text => element('th', { scope: 'col' }, text)));
  const table = element('table', { class: 'ranking' }, element('thead', {}, head), element('tbody', {}, ...body));
  render(byId('listing'), rows.length > 0 ? table : null);
}
