// Says what the key browser's list leaves out. Uses no DOM.

import { keyText } from './format.js';

/** How many folders "Largest first" lists. */
export const LARGEST_FOLDERS = 50;

const NAMED_FOLDERS = 3;

/**
 * The list shows its folders first, so they look complete, although a page ends at a name.
 * @param {string} next the name after which the next page begins; empty after the last page
 * @param {string[]} listed the folders in the list
 * @param {string[]} measured the folders that a measurement has found
 */
export function laterNamesText(next, listed, measured) {
  if (next === '') {
    return '';
  }
  const shown = new Set(listed);
  const later = measured.filter(folder => folder > next && !shown.has(folder)).toSorted();
  const names = later.slice(0, NAMED_FOLDERS).map(folder => `“${keyText(folder)}”`);
  const examples = names.length > 0 ? `, such as ${names.join(', ')}` : '';
  return `The list ends at “${keyText(next)}”. Select More for later keys and folders${examples}.`;
}

/** @param {number} folders how many a measurement has found */
export function largestText(folders) {
  const omitted = folders > LARGEST_FOLDERS ? ` Only ${LARGEST_FOLDERS} of the folders are shown.` : '';
  return `The largest folders, and then the largest values at any depth.${omitted}`;
}
