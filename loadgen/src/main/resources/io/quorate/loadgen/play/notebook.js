// Keeps a student's work in the browser's storage, which survives reloads, new tabs and restarts of the playground.

import { storage } from './guard.js';

/**
 * What is kept of an exercise. A run is the time between two resets, and is named by its beginning.
 * @typedef {object} Notes
 * @property {string} prediction
 * @property {{runMs: number, curve: unknown}} start the quorum chart's curve from the exercise's start
 */

/** The title of the exercise that the student has last begun. */
const CURRENT = 'quorate-lab current';

/** @type {Map<string, string>} Stands in for a storage that is blocked or full. */
const unstored = new Map();

/** @param {string} name */
function load(name) {
  return unstored.get(name) ?? storage()?.getItem(name) ?? undefined;
}

/**
 * @param {string} name
 * @param {string} text
 */
function store(name, text) {
  try {
    localStorage.setItem(name, text);
    unstored.delete(name);
  } catch {
    unstored.set(name, text);
  }
}

/**
 * @template {keyof Notes} Field
 * @param {string} title
 * @param {Field} field
 * @returns {Notes[Field] | undefined}
 */
export function readNote(title, field) {
  const json = load(`quorate-lab ${field} ${title}`);
  /** @type {unknown} */
  const value = json === undefined ? undefined : JSON.parse(json);
  return /** @type {Notes[Field] | undefined} */ (value);
}

/**
 * Each field is an item of its own, so that one tab cannot overwrite what another has written.
 * @template {keyof Notes} Field
 * @param {string} title
 * @param {Field} field
 * @param {Notes[Field]} value
 */
export function writeNote(title, field, value) {
  store(`quorate-lab ${field} ${title}`, JSON.stringify(value));
}

/** Whether a reload would keep all notes. */
export function isAllStored() {
  return unstored.size === 0;
}

export function currentExercise() {
  return load(CURRENT);
}

/** @param {string} title */
export function beginExercise(title) {
  store(CURRENT, title);
}
