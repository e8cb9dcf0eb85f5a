// Small parts that several views share.

import { element, shape } from './dom.js';
import { keyText } from './format.js';
import { shortName } from './names.js';
import { keysAddress } from './views.js';

/** @import { GatheredNode } from './types.js' */
/** @typedef {Node | string | null} Content */

const ABSENCES = {
  unreachable: 'does not respond',
  refused: 'refused the request',
};

/** @param {string} text */
export function note(text) {
  return text ? element('p', { class: 'note' }, text) : null;
}

/**
 * A table whose first column is a name, and whose other columns are figures.
 * @param {string[]} headings
 * @param {Content[][]} rows
 * @param {string} whenEmpty
 */
export function table(headings, rows, whenEmpty) {
  if (rows.length === 0) {
    return note(whenEmpty);
  }
  const head = element('tr', {}, ...headings.map(text => element('th', { scope: 'col' }, text)));
  const body = rows.map(cells => element('tr', {}, ...cells.map(cell => element('td', {}, cell))));
  return element('table', { class: 'ranking' }, element('thead', {}, head), element('tbody', {}, ...body));
}

/**
 * @param {Content} title
 * @param {string} detail
 */
export function withDetail(title, detail) {
  return element('div', {}, title, detail ? element('small', { class: 'detail' }, detail) : null);
}

/**
 * @param {string} figure
 * @param {number} share of the bar's full width, from 0 to 1
 */
export function withBar(figure, share) {
  const filled = shape('rect', { width: `${(100 * Math.min(1, share || 0)).toFixed(1)}%`, height: '100%' });
  return element(
    'div',
    { class: 'share' },
    shape('svg', { 'aria-hidden': 'true' }, filled),
    element('span', {}, figure),
  );
}

/**
 * @param {string} label
 * @param {string} figure
 * @param {string} [detail]
 */
export function tile(label, figure, detail = '') {
  return element('div', {}, element('dt', {}, label), element('dd', {}, withDetail(figure, detail)));
}

/**
 * @param {string} key
 * @param {string} [id] tells several links to one key apart
 */
export function keyLink(key, id = key) {
  const folder = key.slice(0, key.lastIndexOf('/') + 1);
  return element('a', { href: keysAddress(folder, key), 'data-id': id }, keyText(key));
}

/** @param {string} prefix */
export function folderLink(prefix) {
  return element('a', { href: keysAddress(prefix), 'data-id': `folder ${prefix}` }, keyText(prefix) || 'all keys');
}

/**
 * Names the nodes that a gathered response lacks; empty if it has all.
 * @param {GatheredNode[]} nodes
 */
export function missingNodes(nodes) {
  const reasons = nodes.flatMap(({ id, state }) => (state === 'ok' ? [] : [`${shortName(id)} ${ABSENCES[state]}`]));
  for (const { id } of nodes.filter(node => node.membership)) {
    reasons.push(`${shortName(id)} is no member of a cluster, and reports only itself`);
  }
  return reasons.length > 0 ? `May be incomplete: ${reasons.join(', ')}.` : '';
}
